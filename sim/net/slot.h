/*
 * Maps keys to the 16,384 hash slots of Redis Cluster, and defines the slot ranges that nodes
 * serve.
 */
#ifndef SIM_NET_SLOT_H
#define SIM_NET_SLOT_H

#include <stddef.h>
#include <stdint.h>

#define SLOTS 16384u

/* Returns the CRC16 of the key modulo 16384. If the key's first pair of braces is not empty,
 * only that hash tag is hashed (TRUTH redis.cluster-slots.1). */
uint32_t slot_of(const char *key, size_t bytes);
/* Returns the slot of the key k:NUMBER, which simulated clients use. */
uint32_t slot_of_number(uint64_t number);

/* Consecutive slots with one owner. The reply to CLUSTER SLOTS is a list of these. */
struct slot_range {
    uint16_t first, last;
    uint32_t node; /* component ID */
};

#endif
