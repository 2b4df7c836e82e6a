/*
 * Implements XCLAIM and XAUTOCLAIM (Redis 7.0), with which a consumer takes over another consumer's
 * pending entries.
 */
#include "sim/redis/commands/streams.h"

#define AUTO_COUNT    100
#define AUTO_ATTEMPTS 10 /* The attempts per requested entry. */

struct claiming {
    struct object *object;
    struct xgroup *group;
    int64_t idle_ms, time_ms;
    int64_t deliveries; /* The new delivery count, or negative to increment it. */
    bool forces, only_ids;
    struct xid last;
};

enum claimed { CLAIMED_NOT, CLAIMED, CLAIMED_DELETED };

/* An entry that has been deleted from the stream is removed from the pending list. */
static enum claimed claim(struct query *query, const struct claiming *claiming, struct xid id)
{
    const struct region *region = &query->world->region;
    const struct xentry *entry = xentry_find(region, claiming->object, id);
    const struct xpending *before = by_id_find(region, &claiming->group->pending, id);
    struct xcommand command = {.op = EDIT_XACK, .count = 2, .words = {query->words[2]}};
    query->cost_ns += REPLY_ELEMENT_NS;
    if (entry == NULL && before != NULL) {
        command.words[1] = xid_word(id, command.room[0]);
        xlog(query, query->words[1], &command);
        return CLAIMED_DELETED;
    }
    if (entry == NULL ||
        (before == NULL ? !claiming->forces
                        : query_idle_ms(query, before->time_ms) < claiming->idle_ms))
        return CLAIMED_NOT;
    struct xpending pending = {.id = id,
                               .time_ms = (uint64_t)claiming->time_ms,
                               .deliveries =
                                   (before == NULL ? 1 : before->deliveries) + !claiming->only_ids};
    if (claiming->deliveries >= 0)
        pending.deliveries = (uint64_t)claiming->deliveries;
    xconsumer_seen(query, query->words[1], claiming->group, query->words[3]);
    xcommand_claim(&command, query->words[2], query->words[3], &pending, &claiming->group->last);
    xlog(query, query->words[1], &command);
    if (claiming->only_ids)
        reply_xid(query, id);
    else
        reply_xentry(query, entry);
    return CLAIMED;
}

/* --- XCLAIM ----------------------------------------------------------------------------------- */

static bool options_read(struct query *query, uint32_t i, struct claiming *claiming)
{
    int64_t now_ms = (int64_t)query_clock_ms(query), idle_ms = 0;
    bool good = true;
    for (; good && i < query->count; i++) {
        bool more = i + 1 < query->count;
        if (query_is(query, i, "FORCE")) {
            claiming->forces = true;
        } else if (query_is(query, i, "JUSTID")) {
            claiming->only_ids = true;
        } else if (more && query_is(query, i, "IDLE")) {
            good = query_number_or(query, ++i, &idle_ms,
                                   "ERR Invalid IDLE option argument for XCLAIM");
            claiming->time_ms = idle_ms < 0 ? now_ms : now_ms - idle_ms;
        } else if (more && query_is(query, i, "TIME")) {
            good = query_number_or(query, ++i, &claiming->time_ms,
                                   "ERR Invalid TIME option argument for XCLAIM");
        } else if (more && query_is(query, i, "RETRYCOUNT")) {
            good = query_number_or(query, ++i, &claiming->deliveries,
                                   "ERR Invalid RETRYCOUNT option argument for XCLAIM");
        } else if (more && query_is(query, i, "LASTID")) {
            good = query_xid(query, ++i, &claiming->last);
        } else {
            reply_error_of(query->reply, "ERR Unrecognized XCLAIM option '{0}'", query->words[i],
                           string_of(""));
            good = false;
        }
    }
    if (claiming->time_ms < 0 || claiming->time_ms > now_ms)
        claiming->time_ms = now_ms;
    return good;
}

void redis_xclaim(struct query *query)
{
    struct claiming claiming = {.time_ms = -1, .deliveries = -1};
    struct xid id;
    uint32_t end = 5, count = 0;
    while (end < query->count && xid_read(query->words[end], 0, &id))
        end++;
    claiming.group = query_xgroup(query, &claiming.object);
    if (claiming.group == NULL ||
        !query_number_or(query, 4, &claiming.idle_ms,
                         "ERR Invalid min-idle-time argument for XCLAIM") ||
        !options_read(query, end, &claiming))
        return;
    bool opened = xlog_begin(query);
    if (xid_before(claiming.group->last, claiming.last)) {
        struct xcommand command;
        xcommand_group(&command, EDIT_XGROUP_SETID, query->words[2], claiming.last,
                       claiming.group->read);
        xlog(query, query->words[1], &command);
    }
    uint32_t begun = reply_array_begin(query->reply);
    for (uint32_t i = 5; i < end; i++)
        count += query_xid(query, i, &id) && claim(query, &claiming, id) == CLAIMED;
    reply_array_end(query->reply, begun, count);
    xlog_end(query, opened);
}

/* --- XAUTOCLAIM ------------------------------------------------------------------------------- */

static bool auto_read(struct query *query, struct claiming *claiming, struct xid *from,
                      int64_t *most)
{
    static const char bad_count[] = "ERR COUNT must be > 0";
    if (!query_number_or(query, 4, &claiming->idle_ms,
                         "ERR Invalid min-idle-time argument for XAUTOCLAIM") ||
        !query_xbound(query, 5, false, from))
        return false;
    for (uint32_t i = 6; i < query->count; i++) {
        if (query_is(query, i, "JUSTID"))
            claiming->only_ids = true;
        else if (i + 1 == query->count || !query_is(query, i, "COUNT"))
            return query_refuse(query, syntax_error);
        else if (!query_number_or(query, ++i, most, bad_count))
            return false;
        else if (*most < 1 || *most > INT64_MAX / (int64_t)sizeof *from)
            return query_refuse(query, bad_count);
    }
    return true;
}

/* The reply starts with the next cursor, which is only known at the end, so its two lists are
 * built separately. */
void redis_xautoclaim(struct query *query)
{
    const struct region *region = &query->world->region;
    struct claiming claiming = {.time_ms = (int64_t)query_clock_ms(query), .deliveries = -1};
    struct reply *reply = query->reply, lists[2];
    uint32_t counts[2] = {0, 0};
    struct xid id;
    char room[XID_BYTES];
    int64_t most = AUTO_COUNT;
    if (!auto_read(query, &claiming, &id, &most))
        return;
    claiming.group = query_xgroup(query, &claiming.object);
    if (claiming.group == NULL)
        return;
    lists[0] = lists[1] = (struct reply){.world = query->world, .protocol = reply->protocol};
    query->reply = &lists[0];
    bool opened = xlog_begin(query);
    const struct xid *next = by_id_from(region, &claiming.group->pending, id);
    for (int64_t left = most * AUTO_ATTEMPTS;
         next != NULL && left > 0 && counts[0] + counts[1] < most; left--) {
        id = *next;
        enum claimed claimed = claim(query, &claiming, id);
        counts[0] += claimed == CLAIMED;
        counts[1] += claimed == CLAIMED_DELETED;
        if (claimed == CLAIMED_DELETED)
            reply_word(&lists[1], xid_word(id, room));
        next = by_id_behind(region, &claiming.group->pending, id);
    }
    query->reply = reply;
    reply_array(reply, 3);
    reply_xid(query, next == NULL ? XID_FIRST : *next);
    for (unsigned i = 0; i < 2; i++) {
        reply_array(reply, counts[i]);
        reply_raw(reply, reply_bytes(&lists[i]), lists[i].used);
        reply_release(&lists[i]);
    }
    xlog_end(query, opened);
}
