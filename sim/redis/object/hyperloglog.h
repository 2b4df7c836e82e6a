/*
 * A HyperLogLog in the bytes of a string, as Redis 7.0 keeps it: "HYLL", the encoding, three unused
 * bytes, the last count in eight, and 16,384 registers.  Dense, each register has six bits; sparse,
 * runs of equal registers take one or two bytes.
 */
#ifndef SIM_REDIS_OBJECT_HYPERLOGLOG_H
#define SIM_REDIS_OBJECT_HYPERLOGLOG_H

#include "sim/net/redis_string.h"

#define HLL_REGISTERS   16384u
#define HLL_HEAD_BYTES  16u
#define HLL_DENSE_BYTES (HLL_HEAD_BYTES + HLL_REGISTERS * 6 / 8)

/* A copy that can be changed. */
struct hll {
    uint8_t *at;
    uint32_t bytes;
};
enum hll_result { HLL_SAME, HLL_CHANGED, HLL_DAMAGED };

/* All other functions take only values of which this is true. */
bool hll_is(struct string value);
bool hll_is_dense(struct string value);
/* False: it changed since it was counted. */
bool hll_cached(struct string value, uint64_t *count);
/* Raises each register to that of the value.  False: the value is damaged. */
bool hll_merge(uint8_t registers[HLL_REGISTERS], struct string value);
uint64_t hll_count(const uint8_t registers[HLL_REGISTERS]);

/* Bytes that a copy of the value needs, whatever is added to it. */
uint32_t hll_room(struct string value);
/* A value of no bytes gives an empty HyperLogLog. */
struct hll hll_copy(void *room, struct string value);
static inline struct string hll_value(const struct hll *hll)
{
    return (struct string){(const char *)hll->at, hll->bytes};
}
enum hll_result hll_add(struct hll *hll, struct string element);
enum hll_result hll_raise(struct hll *hll, uint32_t index, uint8_t rank);
bool hll_make_dense(struct hll *hll); /* false: it is damaged */
void hll_forget_count(struct hll *hll);
/* Counts, and keeps the count in the head.  False: it is damaged. */
bool hll_keep_count(struct hll *hll);

#endif
