/* A bit set of partition indexes. Iterating takes time only for its members. */
#ifndef SIM_KAFKA_PARTITION_SET_H
#define SIM_KAFKA_PARTITION_SET_H

#include <stdint.h>

#define PARTITION_SET_MAX 1024u /* __consumer_offsets plus a topic's maximum partitions */
#define PARTITION_SET_END UINT32_MAX

/* A zeroed struct is an empty set. */
struct partition_set {
    uint32_t count;
    uint32_t used; /* one bit for each nonzero element of `words` */
    uint64_t words[PARTITION_SET_MAX / 64];
};

static inline bool partition_set_has(const struct partition_set *set, uint32_t partition)
{
    return (set->words[partition / 64] >> partition % 64 & 1) != 0;
}

static inline void partition_set_add(struct partition_set *set, uint32_t partition)
{
    set->count += !partition_set_has(set, partition);
    set->words[partition / 64] |= 1ull << partition % 64;
    set->used |= 1u << partition / 64;
}

static inline void partition_set_remove(struct partition_set *set, uint32_t partition)
{
    if (!partition_set_has(set, partition))
        return;
    set->count--;
    set->words[partition / 64] &= ~(1ull << partition % 64);
    if (set->words[partition / 64] == 0)
        set->used &= ~(1u << partition / 64);
}

static inline void partition_set_put(struct partition_set *set, uint32_t partition, bool is_member)
{
    if (is_member)
        partition_set_add(set, partition);
    else
        partition_set_remove(set, partition);
}

static inline void partition_set_clear(struct partition_set *set)
{
    for (; set->used != 0; set->used &= set->used - 1)
        set->words[__builtin_ctz(set->used)] = 0;
    set->count = 0;
}

/* Returns the smallest member >= `from`, or PARTITION_SET_END. `from` must be below
 * PARTITION_SET_MAX. */
static inline uint32_t partition_set_next(const struct partition_set *set, uint32_t from)
{
    uint64_t rest = set->words[from / 64] >> from % 64;
    if (rest != 0)
        return from + (uint32_t)__builtin_ctzll(rest);
    uint32_t later = set->used & ~1u << from / 64;
    if (later == 0)
        return PARTITION_SET_END;
    uint32_t word = (uint32_t)__builtin_ctz(later);
    return word * 64 + (uint32_t)__builtin_ctzll(set->words[word]);
}

/* Iterates in ascending order. The set may be modified during the loop. */
#define PARTITION_SET_EACH(partition, set)                                                         \
    for (uint32_t partition = partition_set_next(set, 0); partition != PARTITION_SET_END;          \
         partition = partition_set_next(set, partition + 1))

#endif
