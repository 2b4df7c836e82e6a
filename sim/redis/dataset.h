/*
 * A Redis of production size, whose keys and writes are counted instead of stored.
 *
 * `dataset=` creates a counted range of keys (key_range.c). `overwrites=` writes to random keys of
 * that range, and one journal entry stands for a batch of those writes. A batch takes one event
 * loop iteration, copies pages during a fork, and goes to the AOF and to replicas as its commands
 * would. It changes no value that a client can read.
 */
#ifndef SIM_REDIS_DATASET_H
#define SIM_REDIS_DATASET_H

#include "sim/engine/world.h"

struct overwrites {
    event_id timer;
    uint64_t accrued_ns; /* The writes due before this time are in `waiting` or already done. */
    uint64_t waiting;
    /* Writes that were applied during a fork but have not copied any pages yet. */
    uint64_t unsampled;
    /* The writes in the batch of the current event loop iteration. */
    uint32_t in_turn;
    /* Writes that were applied, but whose loop iteration is still waiting for the disk. */
    uint32_t unacknowledged;
    struct stream keys;
};

/* What the last restart lost. Unlike a client's `acked_lost`, this is not changed by later
 * writes. */
struct recovery {
    /* Both are measured at the exit of the previous process. */
    uint64_t keys_before, unacknowledged;
    uint64_t lost_keys, lost_writes;
};

bool dataset_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);
/* Fills an empty server with `dataset=`, and writes the data to its disk as if it had been
 * saved. */
void dataset_create(struct world *world, uint32_t id);

/* Call this when the process is ready, and after `overwrites=` has changed. */
void overwrites_start(struct world *world, uint32_t id);
void overwrites_stop(struct world *world, uint32_t id);
void overwrites_due(struct world *world, uint32_t id);
/* Moves a batch of waiting writes into the loop iteration that is starting, and charges their
 * CPU time. */
void overwrites_begin_turn(struct world *world, uint32_t id);
void overwrites_run(struct world *world, uint32_t id);
/* Applies a batch, which comes from the server itself or from its master. */
void overwrites_apply(struct world *world, uint32_t id, uint32_t count);
/* Counts the acknowledged overwrites that the server holds after `position`. */
uint64_t overwrites_count_above(const struct world *world, uint32_t id, uint64_t position);

#endif
