/*
 * What commands on sorted sets share.
 */
#ifndef SIM_REDIS_COMMANDS_ZSETS_H
#define SIM_REDIS_COMMANDS_ZSETS_H

#include "sim/redis/object/zset.h"
#include "sim/redis/commands/query.h"

void reply_score(struct reply *reply, uint64_t score);

/* So many members from a place of the order on, or back from it. */
struct zset_span {
    uint32_t first, count; /* of no members when count is 0 */
    bool back;
};
void span_reply(struct query *query, const struct object *zset, struct zset_span span,
                bool with_scores);
/* Removes them from the value of a key, which goes with the last one, and counts the changes. */
void span_remove(struct query *query, struct string name, const struct object *zset,
                 struct zset_span span);

/* The key that the command's first word names holds this now, whatever it held before.  Answers how
 * many members there are; `result` is given back. */
void zset_store(struct query *query, struct object *result);

#endif
