/*
 * Implements XREAD and XREADGROUP (Redis 7.0).
 *
 * A group's deliveries are propagated as XCLAIM or, with NOACK, as XGROUP SETID. If those records
 * are lost, the group delivers the entries again.
 */
#include "sim/redis/commands/streams.h"

#define COUNT_AFTER_WAITING 1000

struct reading {
    bool grouped, blocks, no_ack;
    uint32_t group; /* The index of the group argument. The consumer's name is next. */
    /* The index of the first key and the number of keys. The IDs follow the keys. */
    uint32_t keys, streams;
    int64_t max_count; /* COUNT, or 0 for no limit. */
    uint64_t until_ns;
};

/* --- Parsing ---------------------------------------------------------------------------------- */

static bool block_read(struct query *query, uint32_t i, struct reading *reading)
{
    int64_t ms;
    if (query->scripted) {
        reply_error_of(query->reply,
                       "ERR {0} command is not allowed with BLOCK option from scripts",
                       query->words[0], string_of(""));
        return false;
    }
    if (!query_number_or(query, i, &ms, "ERR timeout is not an integer or out of range"))
        return false;
    reading->blocks = true;
    reading->until_ns = ms <= 0 || (uint64_t)ms > TIME_NEVER / MS_NS / 2
                            ? TIME_NEVER
                            : query->world->now_ns + (uint64_t)ms * MS_NS;
    return ms >= 0 || query_refuse(query, "ERR timeout is negative");
}

static bool group_option(struct query *query, const struct reading *reading, const char *option)
{
    if (!reading->grouped)
        reply_error_of(
            query->reply,
            "ERR The {0} option is only supported by XREADGROUP. You called XREAD instead.",
            string_of(option), string_of(""));
    return reading->grouped;
}

static bool options_read(struct query *query, struct reading *reading)
{
    bool is_valid = true;
    for (uint32_t i = 1; is_valid && i < query->count && reading->keys == 0; i++) {
        uint32_t more = query->count - i - 1;
        if (more > 0 && query_is(query, i, "BLOCK") && query->scripted) {
            reply_error_of(query->reply,
                           "ERR {0} command is not allowed with BLOCK option from scripts",
                           query->words[0], query->words[0]);
            is_valid = false;
        } else if (more > 0 && query_is(query, i, "BLOCK")) {
            is_valid = block_read(query, ++i, reading);
        } else if (more > 0 && query_is(query, i, "COUNT")) {
            is_valid = query_number(query, ++i, &reading->max_count);
        } else if (more > 0 && query_is(query, i, "STREAMS")) {
            reading->keys = i + 1;
            reading->streams = more / 2;
            is_valid =
                more % 2 == 0 ||
                query_refuse(query, "ERR Unbalanced XREAD list of streams: for each stream key "
                                    "an ID or '$' must be specified.");
        } else if (more > 1 && query_is(query, i, "GROUP")) {
            is_valid = group_option(query, reading, "GROUP");
            reading->group = i + 1;
            i += 2;
        } else if (query_is(query, i, "NOACK")) {
            is_valid = reading->no_ack = group_option(query, reading, "NOACK");
        } else {
            is_valid = query_refuse(query, syntax_error);
        }
    }
    if (reading->max_count <= 0)
        reading->max_count = query->came != 0 ? COUNT_AFTER_WAITING : 0;
    return is_valid && (reading->keys != 0 || query_refuse(query, syntax_error)) &&
           (!reading->grouped || reading->group != 0 ||
            query_refuse(query, "ERR Missing GROUP option for XREADGROUP"));
}

/* Checks the key at argument `i` and its ID. */
static bool stream_check(struct query *query, const struct reading *reading, uint32_t i)
{
    struct object *object;
    struct xid id;
    if (!query_object(query, i, OBJECT_STREAM, &object))
        return false;
    struct string group = query->words[reading->group];
    if (reading->grouped && xgroup_find(&query->world->region, object, group) == NULL) {
        reply_error_of(
            query->reply,
            query->came != 0
                ? "NOGROUP the consumer group this client was blocked on no longer exists"
                : "NOGROUP No such key '{0}' or consumer group '{1}' in XREADGROUP with "
                  "GROUP option",
            query->words[i], group);
        return false;
    }
    if (query_is(query, i + reading->streams, "$"))
        return !reading->grouped ||
               query_refuse(query,
                            "ERR The $ ID is meaningless in the context of XREADGROUP: you "
                            "want to read the history of this consumer by specifying a proper "
                            "ID, or use the > ID to get new messages. The $ ID would just "
                            "return an empty result set.");
    if (query_is(query, i + reading->streams, ">"))
        return reading->grouped ||
               query_refuse(query, "ERR The > ID can be specified only when calling XREADGROUP "
                                   "using the GROUP <group> <consumer> option.");
    return query_xid(query, i + reading->streams, &id);
}

/* --- Reading one stream ----------------------------------------------------------------------- */

struct source {
    struct object *object;
    struct xgroup *group;
    struct xid after;
    bool history;
};

static struct waiting *waiting_of(const struct query *query)
{
    return arena_at(&query->world->region, query->waited);
}

/* Returns false if the stream has nothing for this reader. */
static bool source_find(struct query *query, const struct reading *reading, uint32_t i,
                        struct source *source)
{
    const struct region *region = &query->world->region;
    const struct key_row *row = query_row(query, query->words[i], NULL);
    struct object *object = row == NULL ? NULL : key_object(query->world, query_keys(query), row);
    *source = (struct source){.object = object};
    bool given = xid_read(query->words[i + reading->streams], 0, &source->after);
    if (!given)
        source->after = XID_FIRST;
    if (object == NULL)
        return false;
    if (reading->grouped) {
        source->group = xgroup_find(region, object, query->words[reading->group]);
        source->history = given && !xid_equals(source->after, XID_LAST);
        if (source->history)
            return true;
        source->after = source->group->last;
    } else if (query->came != 0 && waiting_of(query)->ids != 0) {
        const struct xid *ids = arena_at(region, waiting_of(query)->ids);
        source->after = ids[i - reading->keys];
    } else if (!given) {
        source->after = xstream_of(region, object)->last;
    }
    return object->length != 0 &&
           xid_before(source->after, xentry_upto(region, object, XID_LAST)->id);
}

/* Replies with a consumer's pending entries. Redis does not propagate this, although it counts
 * as a delivery. */
static void history_reply(struct query *query, const struct reading *reading,
                          const struct source *source, const struct xconsumer *consumer)
{
    const struct region *region = &query->world->region;
    uint32_t begun = reply_array_begin(query->reply), count = 0;
    for (const struct xid *id = by_id_after(region, &consumer->pending, source->after);
         id != NULL && (reading->max_count == 0 || count < reading->max_count);
         id = by_id_after(region, &consumer->pending, *id), count++) {
        const struct xentry *entry = xentry_find(region, source->object, *id);
        if (entry == NULL) {
            reply_array(query->reply, 2);
            reply_xid(query, *id);
            reply_nil_array(query->reply);
            continue;
        }
        struct xpending *pending = by_id_find(region, &source->group->pending, *id);
        pending->time_ms = query_clock_ms(query);
        pending->deliveries++;
        reply_xentry(query, entry);
    }
    reply_array_end(query->reply, begun, count);
}

static void reply_new_entries(struct query *query, const struct reading *reading,
                              const struct source *source, struct string key)
{
    const struct region *region = &query->world->region;
    const struct string *names = query->words + reading->group;
    struct xpending pending = {
        .id = source->after, .time_ms = query_clock_ms(query), .deliveries = 1};
    struct xcommand command;
    int64_t read = source->group->read;
    uint32_t begun = reply_array_begin(query->reply), count = 0;
    for (; (reading->max_count == 0 || count < reading->max_count) &&
           !xid_equals(pending.id, XID_LAST);
         count++) {
        const struct xentry *entry = xentry_from(region, source->object, xid_after(pending.id));
        if (entry == NULL)
            break;
        reply_xentry(query, entry);
        pending.id = entry->id;
        if (reading->no_ack) {
            read = xgroup_read_with(region, source->object, read, entry->id);
        } else {
            xcommand_claim(&command, names[0], names[1], &pending, &pending.id);
            xlog(query, key, &command);
        }
    }
    reply_array_end(query->reply, begun, count);
    if (reading->no_ack) {
        xcommand_group(&command, EDIT_XGROUP_SETID, names[0], pending.id, read);
        xlog(query, key, &command);
    }
}

/* Returns the number of changes to count. */
static uint64_t source_reply(struct query *query, const struct reading *reading,
                             const struct source *source, struct string key)
{
    if (query->reply->protocol == 2)
        reply_array(query->reply, 2);
    reply_word(query->reply, key);
    if (source->group == NULL) {
        reply_xrange(query, source->object, xid_after(source->after), XID_LAST,
                     (uint64_t)reading->max_count, false);
        return 0;
    }
    uint32_t consumers = source->group->consumers.count;
    const struct xconsumer *consumer =
        xconsumer_seen(query, key, source->group, query->words[reading->group + 1]);
    if (source->history && consumer != NULL)
        history_reply(query, reading, source, consumer);
    else
        reply_new_entries(query, reading, source, key);
    return (uint64_t)(query->came == 0) + source->group->consumers.count - consumers;
}

/* --- Reading all streams ---------------------------------------------------------------------- */

/* `$` means the last ID at the moment when the command blocked. */
static void wait_begin(struct query *query, const struct reading *reading)
{
    struct region *region = &query->world->region;
    struct source source;
    if (!reading->blocks ||
        !query_wait(query, reading->keys, reading->streams, OBJECT_STREAM, reading->until_ns)) {
        reply_nil_array(query->reply);
        return;
    }
    if (query->came != 0 || query->waited == 0 || waiting_of(query)->key_count == 0)
        return;
    waiting_of(query)->needs_key = reading->grouped;
    ref at = arena_take(region, reading->streams * sizeof(struct xid));
    for (uint32_t i = 0; at != 0 && i < reading->streams; i++) {
        source_find(query, reading, reading->keys + i, &source);
        ((struct xid *)arena_at(region, at))[i] = source.after;
    }
    waiting_of(query)->ids = at;
}

/* RESP3 uses a map where RESP2 uses an array of pairs. */
static void streams_end(struct reply *reply, uint32_t begun, uint32_t count)
{
    reply_array_end(reply, begun, count);
    if (reply->protocol == 3 && reply->at != 0)
        ((char *)arena_at(&reply->world->region, reply->at))[begun] = '%';
}

void redis_xread(struct query *query)
{
    struct reading reading = {.grouped = query_is(query, 0, "XREADGROUP")};
    struct source source;
    uint32_t begun = 0, count = 0;
    uint64_t changes = 0;
    bool opened = false;
    if (!options_read(query, &reading))
        return;
    for (uint32_t i = reading.keys; i < reading.keys + reading.streams; i++)
        if (query_key_is_ready(query, i) && !stream_check(query, &reading, i))
            return;
    for (uint32_t i = reading.keys; i < reading.keys + reading.streams; i++) {
        if (!query_key_is_ready(query, i) || !source_find(query, &reading, i, &source))
            continue;
        if (count++ == 0) {
            begun = reply_array_begin(query->reply);
            opened = reading.grouped && xlog_begin(query);
        }
        changes += source_reply(query, &reading, &source, query->words[i]);
    }
    if (count == 0) {
        wait_begin(query, &reading);
        return;
    }
    streams_end(query->reply, begun, count);
    xlog_end(query, opened);
    if (reading.grouped)
        query_changed(query, changes);
}
