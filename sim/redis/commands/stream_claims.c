/*
 * Implements XCLAIM and XAUTOCLAIM (Redis 7.0), with which a consumer takes over another consumer's
 * pending entries.
 */
#include "sim/redis/commands/streams.h"

#define AUTOCLAIM_DEFAULT_COUNT 100
#define AUTOCLAIM_ATTEMPTS      10 /* The attempts per requested entry. */

struct claim_options {
    struct object *object;
    struct xgroup *group;
    int64_t min_idle_ms, time_ms;
    int64_t deliveries; /* The new delivery count, or negative to increment it. */
    bool force, only_ids;
    struct xid last_id;
};

enum claim_result { CLAIM_SKIPPED, CLAIM_SUCCEEDED, CLAIM_ENTRY_DELETED };

/* An entry that has been deleted from the stream is removed from the pending list. */
static enum claim_result claim_entry(struct query *query, const struct claim_options *options,
                                     struct xid id)
{
    const struct region *region = &query->world->region;
    const struct xentry *entry = xentry_find(region, options->object, id);
    const struct xpending *existing = id_index_find(region, &options->group->pending, id);
    struct xcommand command = {.op = EDIT_XACK, .count = 2, .args = {query->words[2]}};
    query->cost_ns += REPLY_ELEMENT_NS;
    if (entry == NULL && existing != NULL) {
        command.args[1] = xid_to_string(id, command.buffers[0]);
        stream_propagate(query, query->words[1], &command);
        return CLAIM_ENTRY_DELETED;
    }
    if (entry == NULL ||
        (existing == NULL ? !options->force
                          : query_idle_ms(query, existing->time_ms) < options->min_idle_ms))
        return CLAIM_SKIPPED;
    struct xpending pending = {.id = id,
                               .time_ms = (uint64_t)options->time_ms,
                               .deliveries = (existing == NULL ? 1 : existing->deliveries) +
                                             !options->only_ids};
    if (options->deliveries >= 0)
        pending.deliveries = (uint64_t)options->deliveries;
    xconsumer_touch(query, query->words[1], options->group, query->words[3]);
    xcommand_claim(&command, query->words[2], query->words[3], &pending, &options->group->last_id);
    stream_propagate(query, query->words[1], &command);
    if (options->only_ids)
        reply_xid(query, id);
    else
        reply_xentry(query, entry);
    return CLAIM_SUCCEEDED;
}

/* --- XCLAIM ----------------------------------------------------------------------------------- */

static bool parse_xclaim_options(struct query *query, uint32_t i, struct claim_options *options)
{
    int64_t now_ms = (int64_t)query_clock_ms(query), idle_ms = 0;
    bool is_valid = true;
    for (; is_valid && i < query->count; i++) {
        bool has_value = i + 1 < query->count;
        if (query_is(query, i, "FORCE")) {
            options->force = true;
        } else if (query_is(query, i, "JUSTID")) {
            options->only_ids = true;
        } else if (has_value && query_is(query, i, "IDLE")) {
            is_valid = query_parse_integer_or_fail(query, ++i, &idle_ms,
                                                   "ERR Invalid IDLE option argument for XCLAIM");
            options->time_ms = idle_ms < 0 ? now_ms : now_ms - idle_ms;
        } else if (has_value && query_is(query, i, "TIME")) {
            is_valid = query_parse_integer_or_fail(query, ++i, &options->time_ms,
                                                   "ERR Invalid TIME option argument for XCLAIM");
        } else if (has_value && query_is(query, i, "RETRYCOUNT")) {
            is_valid =
                query_parse_integer_or_fail(query, ++i, &options->deliveries,
                                            "ERR Invalid RETRYCOUNT option argument for XCLAIM");
        } else if (has_value && query_is(query, i, "LASTID")) {
            is_valid = query_parse_xid(query, ++i, &options->last_id);
        } else {
            reply_error_of(query->reply, "ERR Unrecognized XCLAIM option '{0}'", query->words[i],
                           string_of(""));
            is_valid = false;
        }
    }
    if (options->time_ms < 0 || options->time_ms > now_ms)
        options->time_ms = now_ms;
    return is_valid;
}

void redis_xclaim(struct query *query)
{
    struct claim_options options = {.time_ms = -1, .deliveries = -1};
    struct xid id;
    uint32_t end = 5, count = 0;
    while (end < query->count && xid_parse(query->words[end], 0, &id))
        end++;
    options.group = query_lookup_xgroup(query, &options.object);
    if (options.group == NULL ||
        !query_parse_integer_or_fail(query, 4, &options.min_idle_ms,
                                     "ERR Invalid min-idle-time argument for XCLAIM") ||
        !parse_xclaim_options(query, end, &options))
        return;
    bool opened = stream_propagate_begin(query);
    if (xid_before(options.group->last_id, options.last_id)) {
        struct xcommand command;
        xcommand_group(&command, EDIT_XGROUP_SETID, query->words[2], options.last_id,
                       options.group->entries_read);
        stream_propagate(query, query->words[1], &command);
    }
    uint32_t reply_start = reply_array_begin(query->reply);
    for (uint32_t i = 5; i < end; i++)
        count +=
            query_parse_xid(query, i, &id) && claim_entry(query, &options, id) == CLAIM_SUCCEEDED;
    reply_array_end(query->reply, reply_start, count);
    stream_propagate_end(query, opened);
}

/* --- XAUTOCLAIM ------------------------------------------------------------------------------- */

static bool parse_xautoclaim_options(struct query *query, struct claim_options *options,
                                     struct xid *from, int64_t *max_count)
{
    static const char bad_count[] = "ERR COUNT must be > 0";
    if (!query_parse_integer_or_fail(query, 4, &options->min_idle_ms,
                                     "ERR Invalid min-idle-time argument for XAUTOCLAIM") ||
        !query_parse_xid_bound(query, 5, false, from))
        return false;
    for (uint32_t i = 6; i < query->count; i++) {
        if (query_is(query, i, "JUSTID"))
            options->only_ids = true;
        else if (i + 1 == query->count || !query_is(query, i, "COUNT"))
            return query_refuse(query, syntax_error);
        else if (!query_parse_integer_or_fail(query, ++i, max_count, bad_count))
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
    struct claim_options options = {.time_ms = (int64_t)query_clock_ms(query), .deliveries = -1};
    struct reply *reply = query->reply, lists[2];
    uint32_t counts[2] = {0, 0};
    struct xid id;
    char buffer[XID_BYTES];
    int64_t max_count = AUTOCLAIM_DEFAULT_COUNT;
    if (!parse_xautoclaim_options(query, &options, &id, &max_count))
        return;
    options.group = query_lookup_xgroup(query, &options.object);
    if (options.group == NULL)
        return;
    lists[0] = lists[1] = (struct reply){.world = query->world, .protocol = reply->protocol};
    query->reply = &lists[0];
    bool opened = stream_propagate_begin(query);
    const struct xid *next = id_index_ceiling(region, &options.group->pending, id);
    for (int64_t attempts_left = max_count * AUTOCLAIM_ATTEMPTS;
         next != NULL && attempts_left > 0 && counts[0] + counts[1] < max_count; attempts_left--) {
        id = *next;
        enum claim_result result = claim_entry(query, &options, id);
        counts[0] += result == CLAIM_SUCCEEDED;
        counts[1] += result == CLAIM_ENTRY_DELETED;
        if (result == CLAIM_ENTRY_DELETED)
            reply_word(&lists[1], xid_to_string(id, buffer));
        next = id_index_next(region, &options.group->pending, id);
    }
    query->reply = reply;
    reply_array(reply, 3);
    reply_xid(query, next == NULL ? XID_FIRST : *next);
    for (unsigned i = 0; i < 2; i++) {
        reply_array(reply, counts[i]);
        reply_raw(reply, reply_bytes(&lists[i]), lists[i].used);
        reply_release(&lists[i]);
    }
    stream_propagate_end(query, opened);
}
