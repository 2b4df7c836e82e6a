/* What the commands of streams share. */
#ifndef SIM_REDIS_COMMANDS_STREAMS_H
#define SIM_REDIS_COMMANDS_STREAMS_H

#include "sim/redis/object/xstream.h"
#include "sim/redis/commands/query.h"

/* --- streams.c: false says that the answer is an error ---------------------------------------- */

bool query_xid(struct query *query, uint32_t i, struct xid *id);
bool query_xids(struct query *query, uint32_t first); /* all words from there on are IDs */
/* An end of a range: also -, + and (id. */
bool query_xbound(struct query *query, uint32_t i, bool is_end, struct xid *id);
bool query_number_or(struct query *query, uint32_t i, int64_t *number, const char *error);

void reply_xid(struct query *query, struct xid id);
void reply_xentry(struct query *query, const struct xentry *entry);
/* An array of the entries from one ID to another; `most` 0: all of them. */
void reply_xrange(struct query *query, const struct object *object, struct xid from, struct xid to,
                  uint64_t most, bool backwards);

/* Another key gets the same stream.  flags: of the last edit. */
void xstream_give(struct query *query, const struct object *object, struct string to,
                  uint16_t flags);

/* --- stream_groups.c -------------------------------------------------------------------------- */

/* What a command does to groups is logged as other commands, in one transaction.  xlog_end takes
 * what xlog_begin returned. */
bool xlog_begin(struct query *query);
void xlog(struct query *query, struct string key, const struct xcommand *command);
void xlog_end(struct query *query, bool opened);
/* It is made if it is new, and was seen just now.  NULL: the region is full. */
struct xconsumer *xconsumer_seen(struct query *query, struct string key, struct xgroup *group,
                                 struct string name);
/* The group that the word 2 names, of the stream that the word 1 names; NULL: an error says why. */
struct xgroup *query_xgroup(struct query *query, struct object **object);
void reply_no_xgroup(struct query *query); /* of XGROUP and XINFO */

static inline int64_t query_idle_ms(const struct query *query, uint64_t since_ms)
{
    return query_clock_ms(query) < since_ms ? 0 : (int64_t)(query_clock_ms(query) - since_ms);
}

#endif
