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
struct cut {
    bool by_score, by_word; /* The keys to compare. With neither, all members count as equal. */
    bool behind;            /* The boundary comes after the equal members instead of before them. */
    uint64_t score;
    struct string word;
};

static inline const struct member *
zset_member(const struct region *region, const struct object *zset, struct sequence_place place)
{
    return sequence_item(region, &zset->order, place);
}
static inline struct string member_word(const struct region *region, const struct member *member)
{
    return (struct string){arena_at(region, member->at), member->bytes};
}

/* Returns false if `element` is not a member. */
bool zset_score(const struct region *region, const struct object *zset, struct string word,
                uint64_t *score);
bool member_before(const struct region *region, const struct member *member, const struct cut *cut);
/* Returns the number of members before a bound. */
uint32_t zset_before(const struct region *region, const struct object *zset, const struct cut *cut);
/* Moves to the next member, or to the previous one if `reverse` is set. Returns false if there
 * is none. */
bool zset_step(const struct region *region, const struct object *zset, struct sequence_place *place,
               bool back);

/* Adds or updates a member, as ZADD does. It also works on a set without a key, such as the
 * result of ZUNION. The object's type must already be set. */
void zset_put(struct region *region, struct object *zset, uint64_t score, struct string word);
void zset_clear(struct region *region, struct object *zset);

#endif
