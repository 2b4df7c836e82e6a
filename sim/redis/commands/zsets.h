/* Helpers shared by the sorted set commands. */
#ifndef SIM_REDIS_COMMANDS_ZSETS_H
#define SIM_REDIS_COMMANDS_ZSETS_H

#include "sim/redis/object/zset.h"
#include "sim/redis/commands/query.h"

void reply_score(struct reply *reply, uint64_t score);

/* A run of `count` members that starts at rank `first`, and goes backward if `reverse` is set. */
struct zset_span {
    uint32_t first, count; /* The span is empty if `count` is 0. */
    bool reverse;
};
void reply_zset_span(struct query *query, const struct object *zset, struct zset_span span,
                     bool with_scores);
/* Removes the span from a key's value and counts the changes. The key is deleted with its last
 * member. */
void zset_remove_span(struct query *query, struct string name, const struct object *zset,
                      struct zset_span span);

/* Stores the result in the key named by the first argument, replacing any previous value.
 * Replies with the number of members, and frees `result`. */
void zset_store(struct query *query, struct object *result);

#endif
