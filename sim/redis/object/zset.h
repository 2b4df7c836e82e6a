/*
 * The interface through which commands access sorted sets. Members are ordered by score, and
 * members with equal scores are ordered by their bytes.
 */
#ifndef SIM_REDIS_OBJECT_ZSET_H
#define SIM_REDIS_OBJECT_ZSET_H

#include "sim/redis/object/object.h"
#include "sim/redis/object/score.h"

/* An item of the object's `sequence`. It shares its string with the member's entry in the dict. */
struct member {
    uint64_t score;
    ref at;
    uint32_t bytes;
};

/* A boundary between members. Smaller members precede it, and so do equal ones if `after_equal`
 * is set. */
struct zset_bound {
    bool by_score, by_element; /* The keys to compare. With neither, all members count as equal. */
    bool after_equal; /* The boundary comes after the equal members instead of before them. */
    uint64_t score;
    struct string element;
};

static inline const struct member *zset_member(const struct region *region,
                                               const struct object *zset,
                                               struct sequence_position position)
{
    return sequence_item(region, &zset->order, position);
}
static inline struct string zset_member_string(const struct region *region,
                                               const struct member *member)
{
    return (struct string){arena_at(region, member->at), member->bytes};
}

/* Returns false if `element` is not a member. */
bool zset_score(const struct region *region, const struct object *zset, struct string element,
                uint64_t *score);
bool zset_member_precedes(const struct region *region, const struct member *member,
                          const struct zset_bound *bound);
/* Returns the number of members before a bound. */
uint32_t zset_count_before(const struct region *region, const struct object *zset,
                           const struct zset_bound *bound);
/* Moves to the next member, or to the previous one if `reverse` is set. Returns false if there
 * is none. */
bool zset_step(const struct region *region, const struct object *zset,
               struct sequence_position *position, bool reverse);

/* Adds or updates a member, as ZADD does. It also works on a set without a key, such as the
 * result of ZUNION. The object's type must already be set. */
void zset_put(struct region *region, struct object *zset, uint64_t score, struct string element);
void zset_clear(struct region *region, struct object *zset);

#endif
