/*
 * Implements XCLAIM and XAUTOCLAIM (Redis 7.0), with which a consumer takes over another consumer's
 * pending entries.
 */
#include "sim/redis/commands/streams.h"

#define AUTO_COUNT    100
#define AUTO_ATTEMPTS 10 /* The attempts per requested entry. */

struct claim_options {
    struct object *object;
    struct xgroup *group;
    int64_t idle_ms, time_ms;
    int64_t deliveries; /* The new delivery count, or negative to increment it. */
    bool forces, only_ids;
    struct xid last;
};

enum claimed { CLAIMED_NOT, CLAIMED, CLAIMED_DELETED };

/* An entry that has been deleted from the stream is removed from the pending list. */
static enum claimed claim(struct query *query, const struct claim_options *claim_options,
                          struct xid id)
{
    const struct region *region = &query->world->region;
    const struct xentry *entry = xentry_find(region, claim_options->object, id);
    const struct xpending *before = by_id_find(region, &claim_options->group->pending, id);
    struct xcommand command = {.op = EDIT_XACK, .count = 2, .words = {query->words[2]}};
    query->cost_ns += REPLY_ELEMENT_NS;
    if (entry == NULL && before != NULL) {
        command.words[1] = xid_word(id, command.room[0]);
        xlog(query, query->words[1], &command);
        return CLAIMED_DELETED;
    }
    if (entry == NULL ||
        (before == NULL ? !claim_options->forces
                        : query_idle_ms(query, before->time_ms) < claim_options->idle_ms))
        return CLAIMED_NOT;
    struct xpending pending = {.id = id,
                               .time_ms = (uint64_t)claim_options->time_ms,
                               .deliveries = (before == NULL ? 1 : before->deliveries) +
                                             !claim_options->only_ids};
    if (claim_options->deliveries >= 0)
        pending.deliveries = (uint64_t)claim_options->deliveries;
    xconsumer_seen(query, query->words[1], claim_options->group, query->words[3]);
    xcommand_claim(&command, query->words[2], query->words[3], &pending,
                   &claim_options->group->last);
    xlog(query, query->words[1], &command);
    if (claim_options->only_ids)
        reply_xid(query, id);
    else
        reply_xentry(query, entry);
    return CLAIMED;
}

/* --- XCLAIM ----------------------------------------------------------------------------------- */

static bool options_read(struct query *query, uint32_t i, struct claim_options *claim_options)
{
    int64_t now_ms = (int64_t)query_clock_ms(query), idle_ms = 0;
    bool is_valid = true;
    for (; is_valid && i < query->count; i++) {
        bool more = i + 1 < query->count;
        if (query_is(query, i, "FORCE")) {
            claim_options->forces = true;
        } else if (query_is(query, i, "JUSTID")) {
            claim_options->only_ids = true;
        } else if (more && query_is(query, i, "IDLE")) {
            is_valid = query_number_or(query, ++i, &idle_ms,
                                       "ERR Invalid IDLE option argument for XCLAIM");
            claim_options->time_ms = idle_ms < 0 ? now_ms : now_ms - idle_ms;
        } else if (more && query_is(query, i, "TIME")) {
            is_valid = query_number_or(query, ++i, &claim_options->time_ms,
                                       "ERR Invalid TIME option argument for XCLAIM");
        } else if (more && query_is(query, i, "RETRYCOUNT")) {
            is_valid = query_number_or(query, ++i, &claim_options->deliveries,
                                       "ERR Invalid RETRYCOUNT option argument for XCLAIM");
        } else if (more && query_is(query, i, "LASTID")) {
            is_valid = query_xid(query, ++i, &claim_options->last);
        } else {
            reply_error_of(query->reply, "ERR Unrecognized XCLAIM option '{0}'", query->words[i],
                           string_of(""));
            is_valid = false;
        }
    }
    if (claim_options->time_ms < 0 || claim_options->time_ms > now_ms)
        claim_options->time_ms = now_ms;
    return is_valid;
}

void redis_xclaim(struct query *query)
{
    struct claim_options claim_options = {.time_ms = -1, .deliveries = -1};
    struct xid id;
    uint32_t end = 5, count = 0;
    while (end < query->count && xid_read(query->words[end], 0, &id))
        end++;
    claim_options.group = query_xgroup(query, &claim_options.object);
    if (claim_options.group == NULL ||
        !query_number_or(query, 4, &claim_options.idle_ms,
                         "ERR Invalid min-idle-time argument for XCLAIM") ||
        !options_read(query, end, &claim_options))
        return;
    bool opened = xlog_begin(query);
    if (xid_before(claim_options.group->last, claim_options.last)) {
        struct xcommand command;
        xcommand_group(&command, EDIT_XGROUP_SETID, query->words[2], claim_options.last,
                       claim_options.group->read);
        xlog(query, query->words[1], &command);
    }
    uint32_t begun = reply_array_begin(query->reply);
    for (uint32_t i = 5; i < end; i++)
        count += query_xid(query, i, &id) && claim(query, &claim_options, id) == CLAIMED;
    reply_array_end(query->reply, begun, count);
    xlog_end(query, opened);
}

/* --- XAUTOCLAIM ------------------------------------------------------------------------------- */

static bool auto_read(struct query *query, struct claim_options *claim_options, struct xid *from,
                      int64_t *max_count)
{
    static const char bad_count[] = "ERR COUNT must be > 0";
    if (!query_number_or(query, 4, &claim_options->idle_ms,
                         "ERR Invalid min-idle-time argument for XAUTOCLAIM") ||
        !query_xbound(query, 5, false, from))
        return false;
    for (uint32_t i = 6; i < query->count; i++) {
        if (query_is(query, i, "JUSTID"))
            claim_options->only_ids = true;
        else if (i + 1 == query->count || !query_is(query, i, "COUNT"))
            return query_refuse(query, syntax_error);
        else if (!query_number_or(query, ++i, max_count, bad_count))
            return false;
        else if (*max_count < 1 || *max_count > INT64_MAX / (int64_t)sizeof *from)
            return query_refuse(query, bad_count);
    }
    return true;
}

/* The reply starts with the next cursor, which is only known at the end, so its two lists are
 * built separately. */
void redis_xautoclaim(struct query *query)
{
    const struct region *region = &query->world->region;
    struct claim_options claim_options = {.time_ms = (int64_t)query_clock_ms(query),
                                          .deliveries = -1};
    struct reply *reply = query->reply, lists[2];
    uint32_t counts[2] = {0, 0};
    struct xid id;
    char room[XID_BYTES];
    int64_t max_count = AUTO_COUNT;
    if (!auto_read(query, &claim_options, &id, &max_count))
        return;
    claim_options.group = query_xgroup(query, &claim_options.object);
    if (claim_options.group == NULL)
        return;
    lists[0] = lists[1] = (struct reply){.world = query->world, .protocol = reply->protocol};
    query->reply = &lists[0];
    bool opened = xlog_begin(query);
    const struct xid *next = by_id_from(region, &claim_options.group->pending, id);
    for (int64_t left = max_count * AUTO_ATTEMPTS;
         next != NULL && left > 0 && counts[0] + counts[1] < max_count; left--) {
        id = *next;
        enum claimed claimed = claim(query, &claim_options, id);
        counts[0] += claimed == CLAIMED;
        counts[1] += claimed == CLAIMED_DELETED;
        if (claimed == CLAIMED_DELETED)
            reply_word(&lists[1], xid_word(id, room));
        next = by_id_after(region, &claim_options.group->pending, id);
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
