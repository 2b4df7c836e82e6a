/*
 * Implements RENAME, RENAMENX, COPY and MOVE (db.c of Redis 7.0).
 *
 * The destination's value is rebuilt with ordinary edits, so the AOF, replication and loading need
 * no special support. All of those edits belong to one command, which is logged as the client sent
 * it.
 */
#include "sim/redis/key_use.h"
#include "sim/redis/commands/streams.h"

static const char no_such_key[] = "ERR no such key";
static const char same_objects[] = "ERR source and destination objects are the same";

static void copy_object_to_key(struct query *query, const struct object *object, struct string to,
                               uint16_t last_flags)
{
    const struct object_kind *kind = object_kinds[object->type];
    struct object_batch piece;
    piece.next = 0;
    while (kind->next_batch(&query->world->region, object, &piece)) {
        bool has_more = piece.next < object_count(object);
        query_edit(query, to, kind->insert_op, piece.args, piece.count,
                   has_more ? ENTRY_MORE : last_flags);
        query->cost_ns += piece.count * (uint64_t)REPLY_ELEMENT_NS;
    }
}

/* Copies a value together with its TTL. `flags` applies to the last entry. */
static void copy_value_to_key(struct query *query, const struct key_row *source, struct string to,
                              uint16_t flags)
{
    struct world *world = query->world;
    uint64_t expire_ms = key_expire_ms(world, query_keys(query), source);
    const struct object *object = key_object(world, query_keys(query), source);
    uint16_t last_flags = expire_ms == 0 ? flags : ENTRY_MORE;
    if (object != NULL && object->type == OBJECT_STREAM)
        xstream_copy_to_key(query, object, to, last_flags);
    else if (object != NULL)
        copy_object_to_key(query, object, to, last_flags);
    else
        query_set(query, to, key_string(world, query_keys(query), source), last_flags | ENTRY_SAID);
    if (expire_ms != 0)
        change_time_said(world, query->id, query_key(query, to, true), expire_ms, flags,
                         query_logged_bytes(query));
}

/* Redis moves the value's object, which holds its access history. */
static void inherit_key_use(struct query *query, struct string name, uint32_t use)
{
    struct key_row *row = query_find_key(query, name, NULL);
    if (row != NULL)
        key_use_inherit(row, use);
}

/* RENAME and RENAMENX. */
void redis_rename(struct query *query)
{
    struct string from = query->words[1], to = query->words[2];
    const struct key_row *source = query_lookup_key(query, from, NULL);
    bool is_nx = query->command->arity == 3 && query->command->name[6] == 'N', moved;
    if (source == NULL) {
        reply_error(query->reply, no_such_key);
        return;
    }
    const uint32_t use = source->use;
    moved = !string_equals(from, to);
    if (moved && query_lookup_key(query, to, NULL) != NULL) {
        moved = !is_nx;
        if (moved)
            query_delete(query, to, ENTRY_MORE);
    }
    if (moved) {
        copy_value_to_key(query, source, to, ENTRY_MORE);
        inherit_key_use(query, to, use);
        query_delete(query, from, 0);
        query_set_dirty(query, 1);
    }
    if (is_nx)
        reply_integer(query->reply, moved);
    else
        reply_status(query->reply, "OK");
}

static bool parse_copy_options(struct query *query, bool *replace, uint32_t *database)
{
    for (uint32_t i = 3; i < query->count; i++) {
        if (query_is(query, i, "REPLACE")) {
            *replace = true;
        } else if (query_is(query, i, "DB") && i + 1 < query->count) {
            if (!query_parse_database(query, ++i, database))
                return false;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    return true;
}

/* Returns false if the source does not exist, or if `to` exists and must not be replaced. */
static bool try_copy_key(struct query *query, struct string to, uint32_t database, bool replace,
                         uint16_t flags)
{
    uint32_t original_database = query->visitor->database;
    const struct key_row *source = query_lookup_key(query, query->words[1], NULL);
    query->visitor->database = database;
    bool target_exists = source != NULL && query_lookup_key(query, to, NULL) != NULL;
    bool copied = source != NULL && (!target_exists || replace);
    if (copied && target_exists)
        query_delete(query, to, ENTRY_MORE);
    if (copied)
        copy_value_to_key(query, source, to, flags);
    query->visitor->database = original_database;
    return copied;
}

void redis_copy(struct query *query)
{
    uint32_t database = query->visitor->database;
    bool replace = false;
    if (!parse_copy_options(query, &replace, &database))
        return;
    if (database == query->visitor->database && string_equals(query->words[1], query->words[2])) {
        reply_error(query->reply, same_objects);
        return;
    }
    bool copied = try_copy_key(query, query->words[2], database, replace, 0);
    if (copied)
        query_set_dirty(query, 1);
    reply_integer(query->reply, copied);
}

void redis_move(struct query *query)
{
    uint32_t database;
    if (store_at(query->world, query->id)->cluster != 0) {
        reply_error(query->reply, "ERR MOVE is not allowed in cluster mode");
        return;
    }
    if (!query_parse_database(query, 2, &database))
        return;
    if (database == query->visitor->database) {
        reply_error(query->reply, same_objects);
        return;
    }
    bool moved = try_copy_key(query, query->words[1], database, false, ENTRY_MORE);
    if (moved) {
        query_delete(query, query->words[1], 0);
        query_set_dirty(query, 1);
    }
    reply_integer(query->reply, moved);
}
