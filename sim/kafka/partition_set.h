/* A set of partitions, by their places.  Going through it takes time only for those in it. */
#ifndef SIM_KAFKA_PARTITION_SET_H
#define SIM_KAFKA_PARTITION_SET_H

#include <stdbool.h>
#include <stdint.h>

#define PLACES_MOST 1024u /* __consumer_offsets, and the most partitions of a topic */
#define PLACES_END  UINT32_MAX

/* Zero is an empty one. */
struct places {
    uint32_t count;
    uint32_t used; /* a bit for each of `words` that is not 0 */
    uint64_t words[PLACES_MOST / 64];
};

static inline bool places_has(const struct places *set, uint32_t place)
{
    return (set->words[place / 64] >> place % 64 & 1) != 0;
}

static inline void places_add(struct places *set, uint32_t place)
{
    set->count += !places_has(set, place);
    set->words[place / 64] |= 1ull << place % 64;
    set->used |= 1u << place / 64;
}

static inline void places_drop(struct places *set, uint32_t place)
{
    if (!places_has(set, place))
        return;
    set->count--;
    set->words[place / 64] &= ~(1ull << place % 64);
    if (set->words[place / 64] == 0)
        set->used &= ~(1u << place / 64);
}

static inline void places_put(struct places *set, uint32_t place, bool in)
{
    if (in)
        places_add(set, place);
    else
        places_drop(set, place);
}

static inline void places_clear(struct places *set)
{
    for (; set->used != 0; set->used &= set->used - 1)
        set->words[__builtin_ctz(set->used)] = 0;
    set->count = 0;
}

/* Returns the smallest member >= `from`, or PLACES_END.  `from` must be below PLACES_MOST. */
static inline uint32_t places_from(const struct places *set, uint32_t from)
{
    uint64_t rest = set->words[from / 64] >> from % 64;
    if (rest != 0)
        return from + (uint32_t)__builtin_ctzll(rest);
    uint32_t later = set->used & ~1u << from / 64;
    if (later == 0)
        return PLACES_END;
    uint32_t word = (uint32_t)__builtin_ctz(later);
    return word * 64 + (uint32_t)__builtin_ctzll(set->words[word]);
}

/* In rising order.  The set may change meanwhile. */
#define PLACES_EACH(place, set)                                                                    \
    for (uint32_t place = places_from(set, 0); place != PLACES_END;                                \
         place = places_from(set, place + 1))

#endif
