/* Implements XINFO STREAM, GROUPS and CONSUMERS (Redis 7.0). */
#include "sim/redis/commands/streams.h"

#define FULL_DEFAULT_COUNT 10

static void reply_number_field(struct query *query, const char *name, int64_t number, bool known)
{
    reply_words(query->reply, name);
    if (known)
        reply_integer(query->reply, number);
    else
        reply_nil(query->reply);
}

static void reply_id_field(struct query *query, const char *name, struct xid id)
{
    reply_words(query->reply, name);
    reply_xid(query, id);
}

/* Begins a map whose first field is "name". */
static void begin_named_map(struct query *query, const struct name_key *name, uint32_t pairs)
{
    reply_map(query->reply, pairs);
    reply_words(query->reply, "name");
    reply_word(query->reply, name_key_string(&query->world->region, name));
}

static void reply_progress_fields(struct query *query, const struct object *object,
                                  const struct xgroup *group)
{
    int64_t lag;
    bool known = xgroup_lag(&query->world->region, object, group, &lag);
    reply_id_field(query, "last-delivered-id", group->last_id);
    reply_number_field(query, "entries-read", group->entries_read,
                       group->entries_read != XREAD_UNKNOWN);
    reply_number_field(query, "lag", lag, known);
}

/* Returns NULL after an error reply. */
static const struct object *lookup_stream(struct query *query)
{
    struct object *object;
    if (query_object(query, 2, OBJECT_STREAM, &object) && object == NULL)
        reply_error(query->reply, "ERR no such key");
    return object;
}

void redis_xinfo_groups(struct query *query)
{
    const struct region *region = &query->world->region;
    const struct object *object = lookup_stream(query);
    if (object == NULL)
        return;
    const struct sequence *groups = &xstream_of(region, object)->groups;
    reply_array(query->reply, groups->count);
    for (const struct xgroup *group = name_index_next(region, groups, NULL); group != NULL;
         group = name_index_next(region, groups, &group->name)) {
        begin_named_map(query, &group->name, 6);
        reply_number_field(query, "consumers", group->consumers.count, true);
        reply_number_field(query, "pending", group->pending.items.count, true);
        reply_progress_fields(query, object, group);
    }
}

void redis_xinfo_consumers(struct query *query)
{
    const struct region *region = &query->world->region;
    const struct object *object = lookup_stream(query);
    const struct xgroup *group = xgroup_find(region, object, query->words[3]);
    if (object != NULL && group == NULL)
        reply_no_xgroup(query);
    if (group == NULL)
        return;
    reply_array(query->reply, group->consumers.count);
    for (const struct xconsumer *consumer = name_index_next(region, &group->consumers, NULL);
         consumer != NULL; consumer = name_index_next(region, &group->consumers, &consumer->name)) {
        begin_named_map(query, &consumer->name, 3);
        reply_number_field(query, "pending", consumer->pending.items.count, true);
        reply_number_field(query, "idle", query_idle_ms(query, consumer->seen_ms), true);
    }
}

/* --- STREAM ----------------------------------------------------------------------------------- */

/* `index` is the pending list of the group, or that of a consumer, whose name is then omitted. */
static void reply_pending_fields(struct query *query, const struct xgroup *group,
                                 const struct id_index *index, int64_t max_count)
{
    const struct region *region = &query->world->region;
    uint32_t count =
        max_count == 0 || max_count > index->items.count ? index->items.count : (uint32_t)max_count;
    const struct xid *id = id_index_ceiling(region, index, XID_FIRST);
    reply_number_field(query, "pel-count", index->items.count, true);
    reply_words(query->reply, "pending");
    reply_array(query->reply, count);
    for (; count > 0; count--, id = id_index_next(region, index, *id)) {
        const struct xpending *pending = id_index_find(region, &group->pending, *id);
        reply_array(query->reply, index == &group->pending ? 4 : 3);
        reply_xid(query, *id);
        if (index == &group->pending)
            reply_word(query->reply, name_key_string(region, arena_at(region, pending->consumer)));
        reply_integer(query->reply, (int64_t)pending->time_ms);
        reply_integer(query->reply, (int64_t)pending->deliveries);
    }
}

static void reply_full_fields(struct query *query, const struct object *object, int64_t max_count)
{
    const struct region *region = &query->world->region;
    const struct sequence *groups = &xstream_of(region, object)->groups;
    reply_words(query->reply, "entries");
    reply_xrange(query, object, XID_FIRST, XID_LAST, (uint64_t)max_count, false);
    reply_words(query->reply, "groups");
    reply_array(query->reply, groups->count);
    for (const struct xgroup *group = name_index_next(region, groups, NULL); group != NULL;
         group = name_index_next(region, groups, &group->name)) {
        begin_named_map(query, &group->name, 7);
        reply_progress_fields(query, object, group);
        reply_pending_fields(query, group, &group->pending, max_count);
        reply_words(query->reply, "consumers");
        reply_array(query->reply, group->consumers.count);
        for (const struct xconsumer *consumer = name_index_next(region, &group->consumers, NULL);
             consumer != NULL;
             consumer = name_index_next(region, &group->consumers, &consumer->name)) {
            begin_named_map(query, &consumer->name, 4);
            reply_number_field(query, "seen-time", (int64_t)consumer->seen_ms, true);
            reply_pending_fields(query, group, &consumer->pending, max_count);
        }
    }
}

static void reply_entry_field(struct query *query, const char *name, const struct xentry *entry)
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
    const struct object *object = lookup_stream(query);
    bool full = query->count > 3, has_count = query->count == 6 && query_is(query, 4, "COUNT");
    int64_t max_count = FULL_DEFAULT_COUNT;
    if (object == NULL)
        return;
    if (full && (!query_is(query, 3, "FULL") || (query->count != 4 && !has_count))) {
        reply_subcommand_syntax_error(query);
        return;
    }
    if (has_count && !query_number(query, 5, &max_count))
        return;
    const struct xstream *stream = xstream_of(region, object);
    reply_map(query->reply, full ? 9 : 10);
    reply_number_field(query, "length", object->length, true);
    reply_number_field(query, "radix-tree-keys", stream->nodes.items.count, true);
    reply_number_field(query, "radix-tree-nodes", (int64_t)stream->nodes.branches + 1, true);
    reply_id_field(query, "last-generated-id", stream->last_id);
    reply_id_field(query, "max-deleted-entry-id", stream->max_deleted_id);
    reply_number_field(query, "entries-added", (int64_t)stream->entries_added, true);
    reply_id_field(query, "recorded-first-entry-id", xstream_first(region, object));
    if (full) {
        reply_full_fields(query, object, max_count < 0 ? FULL_DEFAULT_COUNT : max_count);
        return;
    }
    reply_number_field(query, "groups", stream->groups.count, true);
    reply_entry_field(query, "first-entry", xentry_ceiling(region, object, XID_FIRST));
    reply_entry_field(query, "last-entry", xentry_floor(region, object, XID_LAST));
}
