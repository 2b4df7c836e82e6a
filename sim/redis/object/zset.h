/*
 * Sorted sets as commands read them: members in the order of their scores, and those with the same
 * score in the order of their bytes.
 */
#ifndef SIM_REDIS_OBJECT_ZSET_H
#define SIM_REDIS_OBJECT_ZSET_H

#include "sim/redis/object/object.h"
#include "sim/redis/object/score.h"

/* An item of the object's order.  Its word is the one of its row in the object's dict. */
struct member {
    uint64_t score;
    ref at;
    uint32_t bytes;
};

/* A cut between members.  Those before it are smaller, or the same when it stands behind them. */
struct cut {
    bool by_score, by_word; /* what is compared; neither: the cut stands before all members */
    bool behind;            /* of those that are the same; with neither, behind all */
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

/* False: it is no member. */
bool zset_score(const struct region *region, const struct object *zset, struct string word,
                uint64_t *score);
bool member_before(const struct region *region, const struct member *member, const struct cut *cut);
/* How many members stand before a cut. */
uint32_t zset_before(const struct region *region, const struct object *zset, const struct cut *cut);
/* To the next member, or the one before; false: there is none. */
bool zset_step(const struct region *region, const struct object *zset, struct sequence_place *place,
               bool back);

/* What ZADD does; also into a set that no key has, the result of ZUNION.  Its type is set before.
 */
void zset_put(struct region *region, struct object *zset, uint64_t score, struct string word);
void zset_clear(struct region *region, struct object *zset);

#endif
