/* Helpers shared by the stream commands. */
#ifndef SIM_REDIS_COMMANDS_STREAMS_H
#define SIM_REDIS_COMMANDS_STREAMS_H

#include "sim/redis/object/xstream.h"
#include "sim/redis/commands/query.h"

/* --- streams.c: a result of false means that an error has been sent --------------------------- */

bool query_parse_xid(struct query *query, uint32_t i, struct xid *id);
/* Checks that all arguments from `first` onward are IDs. */
bool query_check_xids(struct query *query, uint32_t first);
/* Parses a range bound, which may also be -, + or (id. */
bool query_parse_xid_bound(struct query *query, uint32_t i, bool is_end, struct xid *id);
bool query_parse_integer_or_fail(struct query *query, uint32_t i, int64_t *number,
                                 const char *error);

void reply_xid(struct query *query, struct xid id);
void reply_xentry(struct query *query, const struct xentry *entry);
/* Replies with the entries from one ID to another, up to `max_count` of them unless that is 0. */
void reply_xrange(struct query *query, const struct object *object, struct xid from, struct xid to,
                  uint64_t max_count, bool backwards);

/* Copies a stream to another key. `flags` applies to the last edit. */
void xstream_copy_to_key(struct query *query, const struct object *object, struct string to,
                         uint16_t flags);

/* --- stream_groups.c -------------------------------------------------------------------------- */

/* A command's effects on groups are propagated as other commands, in one transaction. Pass the
 * result of stream_propagate_begin to stream_propagate_end. */
bool stream_propagate_begin(struct query *query);
void stream_propagate(struct query *query, struct string key, const struct xcommand *command);
void stream_propagate_end(struct query *query, bool opened);
/* Finds or creates the consumer, and updates its seen time. Returns NULL if the region is full. */
struct xconsumer *xconsumer_touch(struct query *query, struct string key, struct xgroup *group,
                                  struct string name);
/* Finds the group named by argument 2 in the stream named by argument 1. Returns NULL after an
 * error reply. */
struct xgroup *query_lookup_xgroup(struct query *query, struct object **object);
void reply_no_xgroup(struct query *query); /* The NOGROUP error of XGROUP and XINFO. */

static inline int64_t query_idle_ms(const struct query *query, uint64_t since_ms)
{
    return query_clock_ms(query) < since_ms ? 0 : (int64_t)(query_clock_ms(query) - since_ms);
}

#endif
