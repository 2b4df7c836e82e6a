/*
 * A HyperLogLog stored in a string, in the format of Redis 7.0: "HYLL", the encoding, three unused
 * bytes, an eight-byte cached count, and 16,384 registers. The dense encoding uses six bits per
 * register. The sparse encoding uses one or two bytes per run of equal registers.
 */
#ifndef SIM_REDIS_OBJECT_HYPERLOGLOG_H
#define SIM_REDIS_OBJECT_HYPERLOGLOG_H

#include "sim/net/redis_string.h"

#define HLL_REGISTERS    16384u
#define HLL_HEADER_BYTES 16u
#define HLL_DENSE_BYTES  (HLL_HEADER_BYTES + HLL_REGISTERS * 6 / 8)

/* A mutable copy. */
struct hll {
    uint8_t *data;
    uint32_t bytes;
};
enum hll_result { HLL_UNCHANGED, HLL_CHANGED, HLL_CORRUPT };

/* Checks that the value is a HyperLogLog. The other functions require a value that passes. */
bool hll_is_valid(struct string value);
bool hll_is_dense(struct string value);
/* Returns false if the cached count is stale. */
bool hll_get_cached_count(struct string value, uint64_t *count);
/* Raises each register to at least that of the value. Returns false if the value is corrupt. */
bool hll_merge(uint8_t registers[HLL_REGISTERS], struct string value);
uint64_t hll_count(const uint8_t registers[HLL_REGISTERS]);

/* Returns the buffer size that a copy of the value needs, whatever is added to it. */
uint32_t hll_buffer_bytes(struct string value);
/* An empty value gives an empty HyperLogLog. */
struct hll hll_copy(void *buffer, struct string value);
static inline struct string hll_value(const struct hll *hll)
{
    return (struct string){(const char *)hll->data, hll->bytes};
}
enum hll_result hll_add(struct hll *hll, struct string element);
enum hll_result hll_raise_register(struct hll *hll, uint32_t index, uint8_t rank);
bool hll_make_dense(struct hll *hll); /* Returns false if the value is corrupt. */
void hll_invalidate_count(struct hll *hll);
/* Computes the count and caches it in the header. Returns false if the value is corrupt. */
bool hll_cache_count(struct hll *hll);

#endif
