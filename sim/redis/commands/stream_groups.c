/* Implements the consumer group commands XGROUP, XACK and XPENDING (Redis 7.0). */
#include "sim/redis/commands/streams.h"

/* --- Propagation ------------------------------------------------------------------------------ */

bool stream_propagate_begin(struct query *query)
{
    bool is_outermost = store_at(query->world, query->id)->asked.open == 0;
    if (is_outermost)
        change_multi(query->world, query->id);
    return is_outermost;
}

void stream_propagate_end(struct query *query, bool opened)
{
    if (opened)
        change_exec(query->world, query->id);
}

void stream_propagate(struct query *query, struct string key, const struct xcommand *command)
{
    struct string argv[3 + XCOMMAND_ARGS_MAX] = {string_of("XGROUP")};
    const char *name = edit_command(command->op), *subcommand = strchr(name, '-');
    uint32_t count = subcommand != NULL;
    argv[count++] = string_of(subcommand == NULL ? name : subcommand + 1);
    argv[count++] = key;
    memcpy(argv + count, command->args, command->count * sizeof *argv);
    query_log_as(query, argv, count + command->count - (command->op == EDIT_XGROUP_CREATECONSUMER));
    query_edit(query, key, command->op, command->args, command->count, 0);
    query->log_bytes = 0;
}

struct xconsumer *xconsumer_touch(struct query *query, struct string key, struct xgroup *group,
                                  struct string name)
{
    const struct region *region = &query->world->region;
    if (name_index_find(region, &group->consumers, name) == NULL) {
        struct xcommand command = {.op = EDIT_XGROUP_CREATECONSUMER,
                                   .count = 3,
                                   .args = {name_key_string(region, &group->name), name}};
        command.args[2] = xnumber_to_string((int64_t)query_clock_ms(query), command.buffers[0]);
        stream_propagate(query, key, &command);
    }
    struct xconsumer *consumer = name_index_find(region, &group->consumers, name);
    if (consumer != NULL)
        consumer->seen_ms = query_clock_ms(query);
    return consumer;
}

struct xgroup *query_lookup_xgroup(struct query *query, struct object **object)
{
    if (!query_object(query, 1, OBJECT_STREAM, object))
        return NULL;
    struct xgroup *group = xgroup_find(&query->world->region, *object, query->words[2]);
    if (group == NULL)
        reply_error_of(query->reply, "NOGROUP No such key '{0}' or consumer group '{1}'",
                       query->words[1], query->words[2]);
    return group;
}

void reply_no_xgroup(struct query *query)
{
    reply_error_of(query->reply, "NOGROUP No such consumer group '{0}' for key name '{1}'",
                   query->words[3], query->words[2]);
}

/* --- XGROUP ----------------------------------------------------------------------------------- */

struct target {
    struct object *object;
    struct xgroup *group;
    bool mkstream;
    int64_t entries_read;
};

static bool lookup_xgroup_target(struct query *query, struct target *target, bool needs_group)
{
    *target = (struct target){.entries_read = XREAD_UNKNOWN};
    for (uint32_t i = 5; i < query->count; i++) {
        if (query_is(query, 1, "CREATE") && query_is(query, i, "MKSTREAM")) {
            target->mkstream = true;
        } else if (i + 1 == query->count || !query_is(query, i, "ENTRIESREAD")) {
            reply_subcommand_syntax_error(query);
            return false;
        } else if (!query_number(query, ++i, &target->entries_read)) {
            return false;
        } else if (target->entries_read < XREAD_UNKNOWN) {
            return query_refuse(query, "ERR value for ENTRIESREAD must be positive or -1");
        }
    }
    if (!query_object(query, 2, OBJECT_STREAM, &target->object))
        return false;
    if (target->object == NULL && !target->mkstream)
        return query_refuse(query, "ERR The XGROUP subcommand requires the key to exist. Note that "
                                   "for CREATE you may want to use the MKSTREAM option to create "
                                   "an empty stream automatically.");
    target->group = xgroup_find(&query->world->region, target->object, query->words[3]);
    if (target->group == NULL && needs_group)
        reply_no_xgroup(query);
    return target->group != NULL || !needs_group;
}

/* Implements XGROUP CREATE and SETID. */
void redis_xgroup_set(struct query *query)
{
    bool is_create = query_is(query, 1, "CREATE");
    struct target target;
    struct xcommand command;
    struct xid last = XID_FIRST;
    if (!lookup_xgroup_target(query, &target, !is_create))
        return;
    if (query->count > (is_create ? 8u : 7u)) {
        reply_subcommand_syntax_error(query);
        return;
    }
    if (query_is(query, 4, "$"))
        last = target.object == NULL ? last
                                     : xstream_of(&query->world->region, target.object)->last_id;
    else if (!is_create && (query_is(query, 4, "+") || query_is(query, 4, "-")))
        last = query_is(query, 4, "+") ? XID_LAST : XID_FIRST;
    else if (!query_parse_xid(query, 4, &last))
        return;
    if (is_create && target.group != NULL) {
        reply_error(query->reply, "BUSYGROUP Consumer Group name already exists");
        return;
    }
    xcommand_group(&command, is_create ? EDIT_XGROUP_CREATE : EDIT_XGROUP_SETID, query->words[3],
                   last, target.entries_read);
    if (target.mkstream)
        command.args[command.count++] = string_of("MKSTREAM");
    query_edit(query, query->words[2], command.op, command.args, command.count, 0);
    reply_status(query->reply, "OK");
}

void redis_xgroup_destroy(struct query *query)
{
    struct target target;
    if (!lookup_xgroup_target(query, &target, false))
        return;
    if (target.group != NULL)
        query_edit(query, query->words[2], EDIT_XGROUP_DESTROY, query->words + 3, 1, 0);
    reply_integer(query->reply, target.group != NULL);
}

/* Implements XGROUP CREATECONSUMER and DELCONSUMER. */
void redis_xgroup_consumer(struct query *query)
{
    struct target target;
    if (!lookup_xgroup_target(query, &target, true))
        return;
    const struct xconsumer *consumer =
        name_index_find(&query->world->region, &target.group->consumers, query->words[4]);
    if (query_is(query, 1, "CREATECONSUMER")) {
        reply_integer(query->reply, consumer == NULL);
        if (consumer == NULL)
            xconsumer_touch(query, query->words[2], target.group, query->words[4]);
        return;
    }
    reply_integer(query->reply, consumer == NULL ? 0 : consumer->pending.items.count);
    if (consumer != NULL)
        query_edit(query, query->words[2], EDIT_XGROUP_DELCONSUMER, query->words + 3, 2, 0);
}

/* --- XACK ------------------------------------------------------------------------------------- */

void redis_xack(struct query *query)
{
    const struct region *region = &query->world->region;
    struct object *object;
    struct xid id;
    bool any_pending = false;
    if (!query_object(query, 1, OBJECT_STREAM, &object))
        return;
    const struct xgroup *group = xgroup_find(region, object, query->words[2]);
    if (group != NULL && !query_check_xids(query, 3))
        return;
    for (uint32_t i = 3; group != NULL && i < query->count && !any_pending; i++)
        any_pending =
            query_parse_xid(query, i, &id) && id_index_find(region, &group->pending, id) != NULL;
    uint32_t acked = any_pending ? group->pending.items.count : 0;
    if (any_pending) {
        query_edit(query, query->words[1], EDIT_XACK, query->words + 2, query->count - 2, 0);
        acked -= group->pending.items.count;
        query_set_dirty(query, acked);
    }
    reply_integer(query->reply, acked);
}

/* --- XPENDING --------------------------------------------------------------------------------- */

static void reply_pending_summary(struct query *query, const struct xgroup *group)
{
    const struct region *region = &query->world->region;
    const struct xid *first = id_index_ceiling(region, &group->pending, XID_FIRST);
    const struct xid *last = id_index_floor(region, &group->pending, XID_LAST);
    reply_array(query->reply, 4);
    reply_integer(query->reply, group->pending.items.count);
    if (first == NULL) {
        reply_nil(query->reply);
        reply_nil(query->reply);
        reply_nil_array(query->reply);
        return;
    }
    reply_xid(query, *first);
    reply_xid(query, *last);
    uint32_t reply_start = reply_array_begin(query->reply), count = 0;
    for (const struct xconsumer *consumer = name_index_next(region, &group->consumers, NULL);
         consumer != NULL; consumer = name_index_next(region, &group->consumers, &consumer->name)) {
        if (consumer->pending.items.count == 0)
            continue;
        reply_array(query->reply, 2);
        reply_word(query->reply, name_key_string(region, &consumer->name));
        reply_number_word(query->reply, consumer->pending.items.count);
        count++;
    }
    reply_array_end(query->reply, reply_start, count);
}

struct span {
    struct xid from, to;
    int64_t max_count, min_idle_ms;
    uint32_t consumer_arg; /* The index of the optional consumer argument. */
};

static bool parse_pending_range(struct query *query, struct span *span)
{
    uint32_t i = query_is(query, 3, "IDLE") ? 5 : 3;
    if (query->count < 6 || query->count > 9)
        return query_refuse(query, syntax_error);
    if (i == 5 && !query_number(query, 4, &span->min_idle_ms))
        return false;
    span->consumer_arg = i + 3;
    return (query->count >= i + 3 || query_refuse(query, syntax_error)) &&
           query_number(query, i + 2, &span->max_count) &&
           query_parse_xid_bound(query, i, false, &span->from) &&
           query_parse_xid_bound(query, i + 1, true, &span->to);
}

static void reply_pending_range(struct query *query, const struct xgroup *group,
                                const struct span *span)
{
    const struct region *region = &query->world->region;
    const struct id_index *index = &group->pending;
    if (span->consumer_arg < query->count) {
        const struct xconsumer *consumer =
            name_index_find(region, &group->consumers, query->words[span->consumer_arg]);
        index = consumer == NULL ? NULL : &consumer->pending;
    }
    uint32_t reply_start = reply_array_begin(query->reply), count = 0;
    for (const struct xid *id = index == NULL ? NULL : id_index_ceiling(region, index, span->from);
         id != NULL && count < span->max_count && !xid_before(span->to, *id);
         id = id_index_next(region, index, *id)) {
        const struct xpending *pending = id_index_find(region, &group->pending, *id);
        query->cost_ns += REPLY_ELEMENT_NS;
        if (query_idle_ms(query, pending->time_ms) < span->min_idle_ms)
            continue;
        reply_array(query->reply, 4);
        reply_xid(query, *id);
        reply_word(query->reply, name_key_string(region, arena_at(region, pending->consumer)));
        reply_integer(query->reply, query_idle_ms(query, pending->time_ms));
        reply_integer(query->reply, (int64_t)pending->deliveries);
        count++;
    }
    reply_array_end(query->reply, reply_start, count);
}

void redis_xpending(struct query *query)
{
    struct span span = {0};
    struct object *object;
    if (query->count != 3 && !parse_pending_range(query, &span))
        return;
    const struct xgroup *group = query_lookup_xgroup(query, &object);
    if (group != NULL && query->count == 3)
        reply_pending_summary(query, group);
    else if (group != NULL)
        reply_pending_range(query, group, &span);
}
