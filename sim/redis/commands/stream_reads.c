/*
 * Implements XREAD and XREADGROUP (Redis 7.0).
 *
 * A group's deliveries are propagated as XCLAIM or, with NOACK, as XGROUP SETID. If those records
 * are lost, the group delivers the entries again.
 */
#include "sim/redis/commands/streams.h"

#define BLOCKED_DEFAULT_COUNT 1000

struct xread_options {
    bool is_xreadgroup, blocking, no_ack;
    uint32_t group_arg; /* The index of the group argument. The consumer's name is next. */
    /* The index of the first key and the number of keys. The IDs follow the keys. */
    uint32_t first_key, stream_count;
    int64_t max_count; /* COUNT, or 0 for no limit. */
    uint64_t deadline_ns;
};

/* --- Parsing ---------------------------------------------------------------------------------- */

static bool parse_block_option(struct query *query, uint32_t i, struct xread_options *options)
{
    int64_t ms;
    if (query->from_script) {
        reply_error_of(query->reply,
                       "ERR {0} command is not allowed with BLOCK option from scripts",
                       query->words[0], string_of(""));
        return false;
    }
    if (!query_parse_integer_or_fail(query, i, &ms,
                                     "ERR timeout is not an integer or out of range"))
        return false;
    options->blocking = true;
    options->deadline_ns = ms <= 0 || (uint64_t)ms > TIME_NEVER / MS_NS / 2
                               ? TIME_NEVER
                               : query->world->now_ns + (uint64_t)ms * MS_NS;
    return ms >= 0 || query_refuse(query, "ERR timeout is negative");
}

static bool check_group_option(struct query *query, const struct xread_options *options,
                               const char *option)
{
    if (!options->is_xreadgroup)
        reply_error_of(
            query->reply,
            "ERR The {0} option is only supported by XREADGROUP. You called XREAD instead.",
            string_of(option), string_of(""));
    return options->is_xreadgroup;
}

static bool parse_xread_options(struct query *query, struct xread_options *options)
{
    bool is_valid = true;
    for (uint32_t i = 1; is_valid && i < query->count && options->first_key == 0; i++) {
        uint32_t remaining = query->count - i - 1;
        if (remaining > 0 && query_is(query, i, "BLOCK") && query->from_script) {
            reply_error_of(query->reply,
                           "ERR {0} command is not allowed with BLOCK option from scripts",
                           query->words[0], query->words[0]);
            is_valid = false;
        } else if (remaining > 0 && query_is(query, i, "BLOCK")) {
            is_valid = parse_block_option(query, ++i, options);
        } else if (remaining > 0 && query_is(query, i, "COUNT")) {
            is_valid = query_number(query, ++i, &options->max_count);
        } else if (remaining > 0 && query_is(query, i, "STREAMS")) {
            options->first_key = i + 1;
            options->stream_count = remaining / 2;
            is_valid =
                remaining % 2 == 0 ||
                query_refuse(query, "ERR Unbalanced XREAD list of streams: for each stream key "
                                    "an ID or '$' must be specified.");
        } else if (remaining > 1 && query_is(query, i, "GROUP")) {
            is_valid = check_group_option(query, options, "GROUP");
            options->group_arg = i + 1;
            i += 2;
        } else if (query_is(query, i, "NOACK")) {
            is_valid = options->no_ack = check_group_option(query, options, "NOACK");
        } else {
            is_valid = query_refuse(query, syntax_error);
        }
    }
    if (options->max_count <= 0)
        options->max_count = query->ready_key_arg != 0 ? BLOCKED_DEFAULT_COUNT : 0;
    return is_valid && (options->first_key != 0 || query_refuse(query, syntax_error)) &&
           (!options->is_xreadgroup || options->group_arg != 0 ||
            query_refuse(query, "ERR Missing GROUP option for XREADGROUP"));
}

/* Checks the key at argument `i` and its ID. */
static bool check_stream_argument(struct query *query, const struct xread_options *options,
                                  uint32_t i)
{
    struct object *object;
    struct xid id;
    if (!query_object(query, i, OBJECT_STREAM, &object))
        return false;
    struct string group = query->words[options->group_arg];
    if (options->is_xreadgroup && xgroup_find(&query->world->region, object, group) == NULL) {
        reply_error_of(
            query->reply,
            query->ready_key_arg != 0
                ? "NOGROUP the consumer group this client was blocked on no longer exists"
                : "NOGROUP No such key '{0}' or consumer group '{1}' in XREADGROUP with "
                  "GROUP option",
            query->words[i], group);
        return false;
    }
    if (query_is(query, i + options->stream_count, "$"))
        return !options->is_xreadgroup ||
               query_refuse(query,
                            "ERR The $ ID is meaningless in the context of XREADGROUP: you "
                            "want to read the history of this consumer by specifying a proper "
                            "ID, or use the > ID to get new messages. The $ ID would just "
                            "return an empty result set.");
    if (query_is(query, i + options->stream_count, ">"))
        return options->is_xreadgroup ||
               query_refuse(query, "ERR The > ID can be specified only when calling XREADGROUP "
                                   "using the GROUP <group> <consumer> option.");
    return query_parse_xid(query, i + options->stream_count, &id);
}

/* --- Reading one stream ----------------------------------------------------------------------- */

struct source {
    struct object *object;
    struct xgroup *group;
    struct xid after;
    bool reads_history;
};

static struct blocked_command *blocked_command_of(const struct query *query)
{
    return arena_at(&query->world->region, query->blocked_entry);
}

/* Returns false if the stream has nothing for this reader. */
static bool find_stream_source(struct query *query, const struct xread_options *options, uint32_t i,
                               struct source *source)
{
    const struct region *region = &query->world->region;
    const struct key_row *entry = query_lookup_key(query, query->words[i], NULL);
    struct object *object =
        entry == NULL ? NULL : key_object(query->world, query_keys(query), entry);
    *source = (struct source){.object = object};
    bool has_explicit_id = xid_parse(query->words[i + options->stream_count], 0, &source->after);
    if (!has_explicit_id)
        source->after = XID_FIRST;
    if (object == NULL)
        return false;
    if (options->is_xreadgroup) {
        source->group = xgroup_find(region, object, query->words[options->group_arg]);
        source->reads_history = has_explicit_id && !xid_equals(source->after, XID_LAST);
        if (source->reads_history)
            return true;
        source->after = source->group->last_id;
    } else if (query->ready_key_arg != 0 && blocked_command_of(query)->ids != 0) {
        const struct xid *ids = arena_at(region, blocked_command_of(query)->ids);
        source->after = ids[i - options->first_key];
    } else if (!has_explicit_id) {
        source->after = xstream_of(region, object)->last_id;
    }
    return object->length != 0 &&
           xid_before(source->after, xentry_floor(region, object, XID_LAST)->id);
}

/* Replies with a consumer's pending entries. Redis does not propagate this, although it counts
 * as a delivery. */
static void reply_pending_history(struct query *query, const struct xread_options *options,
                                  const struct source *source, const struct xconsumer *consumer)
{
    const struct region *region = &query->world->region;
    uint32_t reply_start = reply_array_begin(query->reply), count = 0;
    for (const struct xid *id = id_index_next(region, &consumer->pending, source->after);
         id != NULL && (options->max_count == 0 || count < options->max_count);
         id = id_index_next(region, &consumer->pending, *id), count++) {
        const struct xentry *entry = xentry_find(region, source->object, *id);
        if (entry == NULL) {
            reply_array(query->reply, 2);
            reply_xid(query, *id);
            reply_nil_array(query->reply);
            continue;
        }
        struct xpending *pending = id_index_find(region, &source->group->pending, *id);
        pending->time_ms = query_clock_ms(query);
        pending->deliveries++;
        reply_xentry(query, entry);
    }
    reply_array_end(query->reply, reply_start, count);
}

static void reply_new_entries(struct query *query, const struct xread_options *options,
                              const struct source *source, struct string key)
{
    const struct region *region = &query->world->region;
    const struct string *names = query->words + options->group_arg;
    struct xpending pending = {
        .id = source->after, .time_ms = query_clock_ms(query), .deliveries = 1};
    struct xcommand command;
    int64_t entries_read = source->group->entries_read;
    uint32_t reply_start = reply_array_begin(query->reply), count = 0;
    for (; (options->max_count == 0 || count < options->max_count) &&
           !xid_equals(pending.id, XID_LAST);
         count++) {
        const struct xentry *entry = xentry_ceiling(region, source->object, xid_after(pending.id));
        if (entry == NULL)
            break;
        reply_xentry(query, entry);
        pending.id = entry->id;
        if (options->no_ack) {
            entries_read =
                xgroup_next_entries_read(region, source->object, entries_read, entry->id);
        } else {
            xcommand_claim(&command, names[0], names[1], &pending, &pending.id);
            stream_propagate(query, key, &command);
        }
    }
    reply_array_end(query->reply, reply_start, count);
    if (options->no_ack) {
        xcommand_group(&command, EDIT_XGROUP_SETID, names[0], pending.id, entries_read);
        stream_propagate(query, key, &command);
    }
}

/* Returns the number of changes to count. */
static uint64_t reply_stream_entries(struct query *query, const struct xread_options *options,
                                     const struct source *source, struct string key)
{
    if (query->reply->protocol == 2)
        reply_array(query->reply, 2);
    reply_word(query->reply, key);
    if (source->group == NULL) {
        reply_xrange(query, source->object, xid_after(source->after), XID_LAST,
                     (uint64_t)options->max_count, false);
        return 0;
    }
    uint32_t consumers = source->group->consumers.count;
    const struct xconsumer *consumer =
        xconsumer_touch(query, key, source->group, query->words[options->group_arg + 1]);
    if (source->reads_history && consumer != NULL)
        reply_pending_history(query, options, source, consumer);
    else
        reply_new_entries(query, options, source, key);
    return (uint64_t)(query->ready_key_arg == 0) + source->group->consumers.count - consumers;
}

/* --- Reading all streams ---------------------------------------------------------------------- */

/* `$` means the last ID at the moment when the command blocked. */
static void block_on_streams(struct query *query, const struct xread_options *options)
{
    struct region *region = &query->world->region;
    struct source source;
    if (!options->blocking || !query_block_on_keys(query, options->first_key, options->stream_count,
                                                   OBJECT_STREAM, options->deadline_ns)) {
        reply_nil_array(query->reply);
        return;
    }
    if (query->ready_key_arg != 0 || query->blocked_entry == 0 ||
        blocked_command_of(query)->key_count == 0)
        return;
    blocked_command_of(query)->needs_key = options->is_xreadgroup;
    ref ids = arena_take(region, options->stream_count * sizeof(struct xid));
    for (uint32_t i = 0; ids != 0 && i < options->stream_count; i++) {
        find_stream_source(query, options, options->first_key + i, &source);
        ((struct xid *)arena_at(region, ids))[i] = source.after;
    }
    blocked_command_of(query)->ids = ids;
}

/* RESP3 uses a map where RESP2 uses an array of pairs. */
static void end_streams_reply(struct reply *reply, uint32_t reply_start, uint32_t count)
{
    reply_array_end(reply, reply_start, count);
    if (reply->protocol == 3 && reply->at != 0)
        ((char *)arena_at(&reply->world->region, reply->at))[reply_start] = '%';
}

void redis_xread(struct query *query)
{
    struct xread_options options = {.is_xreadgroup = query_is(query, 0, "XREADGROUP")};
    struct source source;
    uint32_t reply_start = 0, count = 0;
    uint64_t changes = 0;
    bool opened = false;
    if (!parse_xread_options(query, &options))
        return;
    for (uint32_t i = options.first_key; i < options.first_key + options.stream_count; i++)
        if (query_key_is_ready(query, i) && !check_stream_argument(query, &options, i))
            return;
    for (uint32_t i = options.first_key; i < options.first_key + options.stream_count; i++) {
        if (!query_key_is_ready(query, i) || !find_stream_source(query, &options, i, &source))
            continue;
        if (count++ == 0) {
            reply_start = reply_array_begin(query->reply);
            opened = options.is_xreadgroup && stream_propagate_begin(query);
        }
        changes += reply_stream_entries(query, &options, &source, query->words[i]);
    }
    if (count == 0) {
        block_on_streams(query, &options);
        return;
    }
    end_streams_reply(query->reply, reply_start, count);
    stream_propagate_end(query, opened);
    if (options.is_xreadgroup)
        query_set_dirty(query, changes);
}
