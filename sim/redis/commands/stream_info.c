/* Implements XINFO STREAM, GROUPS and CONSUMERS (Redis 7.0). */
#include "sim/redis/commands/streams.h"

#define FULL_COUNT 10

static void number_field(struct query *query, const char *name, int64_t number, bool known)
{
    reply_words(query->reply, name);
    if (known)
        reply_integer(query->reply, number);
    else
        reply_nil(query->reply);
}

static void id_field(struct query *query, const char *name, struct xid id)
{
    reply_words(query->reply, name);
    reply_xid(query, id);
}

/* Begins a map whose first field is "name". */
static void named_map(struct query *query, const struct named *name, uint32_t pairs)
{
    reply_map(query->reply, pairs);
    reply_words(query->reply, "name");
    reply_word(query->reply, named_word(&query->world->region, name));
}

static void progress_fields(struct query *query, const struct object *object,
                            const struct xgroup *group)
{
    int64_t lag;
    bool known = xgroup_lag(&query->world->region, object, group, &lag);
    id_field(query, "last-delivered-id", group->last);
    number_field(query, "entries-read", group->read, group->read != XREAD_UNKNOWN);
    number_field(query, "lag", lag, known);
}

/* Returns NULL after an error reply. */
static const struct object *stream_find(struct query *query)
{
    struct object *object;
    if (query_object(query, 2, OBJECT_STREAM, &object) && object == NULL)
        reply_error(query->reply, "ERR no such key");
    return object;
}

void redis_xinfo_groups(struct query *query)
{
    const struct region *region = &query->world->region;
    const struct object *object = stream_find(query);
    if (object == NULL)
        return;
    const struct sequence *groups = &xstream_of(region, object)->groups;
    reply_array(query->reply, groups->count);
    for (const struct xgroup *group = by_name_next(region, groups, NULL); group != NULL;
         group = by_name_next(region, groups, &group->name)) {
        named_map(query, &group->name, 6);
        number_field(query, "consumers", group->consumers.count, true);
        number_field(query, "pending", group->pending.items.count, true);
        progress_fields(query, object, group);
    }
}

void redis_xinfo_consumers(struct query *query)
{
    const struct region *region = &query->world->region;
    const struct object *object = stream_find(query);
    const struct xgroup *group = xgroup_find(region, object, query->words[3]);
    if (object != NULL && group == NULL)
        reply_no_xgroup(query);
    if (group == NULL)
        return;
    reply_array(query->reply, group->consumers.count);
    for (const struct xconsumer *consumer_entry = by_name_next(region, &group->consumers, NULL);
         consumer_entry != NULL;
         consumer_entry = by_name_next(region, &group->consumers, &consumer_entry->name)) {
        named_map(query, &consumer_entry->name, 3);
        number_field(query, "pending", consumer_entry->pending.items.count, true);
        number_field(query, "idle", query_idle_ms(query, consumer_entry->seen_ms), true);
    }
}

/* --- STREAM ----------------------------------------------------------------------------------- */

/* `index` is the pending list of the group, or that of a consumer, whose name is then omitted. */
static void pending_fields(struct query *query, const struct xgroup *group,
                           const struct by_id *index, int64_t max_count)
{
    const struct region *region = &query->world->region;
    uint32_t count =
        max_count == 0 || max_count > index->items.count ? index->items.count : (uint32_t)max_count;
    const struct xid *id = by_id_from(region, index, XID_FIRST);
    number_field(query, "pel-count", index->items.count, true);
    reply_words(query->reply, "pending");
    reply_array(query->reply, count);
    for (; count > 0; count--, id = by_id_after(region, index, *id)) {
        const struct xpending *pending = by_id_find(region, &group->pending, *id);
        reply_array(query->reply, index == &group->pending ? 4 : 3);
        reply_xid(query, *id);
        if (index == &group->pending)
            reply_word(query->reply, named_word(region, arena_at(region, pending->consumer)));
        reply_integer(query->reply, (int64_t)pending->time_ms);
        reply_integer(query->reply, (int64_t)pending->deliveries);
    }
}

static void full_fields(struct query *query, const struct object *object, int64_t max_count)
{
    const struct region *region = &query->world->region;
    const struct sequence *groups = &xstream_of(region, object)->groups;
    reply_words(query->reply, "entries");
    reply_xrange(query, object, XID_FIRST, XID_LAST, (uint64_t)max_count, false);
    reply_words(query->reply, "groups");
    reply_array(query->reply, groups->count);
    for (const struct xgroup *group = by_name_next(region, groups, NULL); group != NULL;
         group = by_name_next(region, groups, &group->name)) {
        named_map(query, &group->name, 7);
        progress_fields(query, object, group);
        pending_fields(query, group, &group->pending, max_count);
        reply_words(query->reply, "consumers");
        reply_array(query->reply, group->consumers.count);
        for (const struct xconsumer *consumer_entry = by_name_next(region, &group->consumers, NULL);
             consumer_entry != NULL;
             consumer_entry = by_name_next(region, &group->consumers, &consumer_entry->name)) {
            named_map(query, &consumer_entry->name, 4);
            number_field(query, "seen-time", (int64_t)consumer_entry->seen_ms, true);
            pending_fields(query, group, &consumer_entry->pending, max_count);
        }
    }
}

static void entry_field(struct query *query, const char *name, const struct xentry *entry)
{
    reply_words(query->reply, name);
    if (entry == NULL)
        reply_nil(query->reply);
    else
        reply_xentry(query, entry);
}

void redis_xinfo_stream(struct query *query)
{
    const struct region *region = &query->world->region;
    const struct object *object = stream_find(query);
    bool full = query->count > 3, counted = query->count == 6 && query_is(query, 4, "COUNT");
    int64_t max_count = FULL_COUNT;
    if (object == NULL)
        return;
    if (full && (!query_is(query, 3, "FULL") || (query->count != 4 && !counted))) {
        reply_subcommand_syntax_error(query);
        return;
    }
    if (counted && !query_number(query, 5, &max_count))
        return;
    const struct xstream *stream = xstream_of(region, object);
    reply_map(query->reply, full ? 9 : 10);
    number_field(query, "length", object->length, true);
    number_field(query, "radix-tree-keys", stream->nodes.items.count, true);
    number_field(query, "radix-tree-nodes", (int64_t)stream->nodes.branches + 1, true);
    id_field(query, "last-generated-id", stream->last);
    id_field(query, "max-deleted-entry-id", stream->most_deleted);
    number_field(query, "entries-added", (int64_t)stream->added, true);
    id_field(query, "recorded-first-entry-id", xstream_first(region, object));
    if (full) {
        full_fields(query, object, max_count < 0 ? FULL_COUNT : max_count);
        return;
    }
    number_field(query, "groups", stream->groups.count, true);
    entry_field(query, "first-entry", xentry_from(region, object, XID_FIRST));
    entry_field(query, "last-entry", xentry_upto(region, object, XID_LAST));
}
