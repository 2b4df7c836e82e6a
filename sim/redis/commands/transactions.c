/* Implements MULTI, EXEC and WATCH (multi.c of Redis 7.0). */
#include "sim/net/payload.h"
#include "sim/redis/commands/scripts.h"
#include "sim/redis/commands/tracking.h"

/* --- WATCH --------------------------------------------------------------------------------------
 */

static struct vector *watched_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->visitors.watched;
}

static struct watched *watched_at(const struct world *world, uint32_t id, uint32_t i)
{
    return vector_at(&world->region, watched_of(world, id), i);
}

static struct redis_client_state *watcher(const struct world *world, const struct watched *row)
{
    return arena_at(&world->region, row->visitor);
}

static bool watched_key_has_expired(const struct world *world, uint32_t id, uint32_t key)
{
    const struct keyspace *keys = &store_at(world, id)->keys;
    const struct key_row *row = key_row(world, keys, key);
    uint64_t expire_ms = row == NULL || row->holds == 0 ? 0 : key_expire_ms(world, keys, row);
    return expire_ms != 0 && expire_ms <= world->now_ns / MS_NS;
}

static void unwatch(struct world *world, uint32_t id, struct redis_client_state *visitor)
{
    struct vector *watched = watched_of(world, id);
    visitor->touched = 0;
    for (uint32_t i = watched->count; i-- > 0;) {
        if (watcher(world, watched_at(world, id, i)) != visitor)
            continue;
        struct watched *last = watched_at(world, id, --watched->count);
        *watched_at(world, id, i) = *last;
        *last = (struct watched){0};
    }
    if (watched->count == 0 && watched->at != 0)
        vector_clear(&world->region, watched);
}

/* Called before the entry is applied. FLUSHALL does not change a key that does not exist, and
 * removing a key that had already expired at WATCH is not a change. */
void watch_touched(struct world *world, uint32_t id, const struct journal_entry *entry)
{
    bool removes = entry->op == OP_DEL || entry->op == OP_EXPIRED || entry->op == OP_EVICT ||
                   entry->op == OP_FLUSH;
    if (store_at(world, id)->visitors.tracked != 0)
        tracking_changed(world, id, entry);
    for (uint32_t i = 0; i < watched_of(world, id)->count; i++) {
        struct watched *row = watched_at(world, id, i);
        const struct key_row *key = key_row(world, &store_at(world, id)->keys, row->key);
        bool affects_key = entry->op == OP_FLUSH ? key != NULL && key->holds != 0
                                                 : entry->op != OP_EXEC && row->key == entry->key;
        if (affects_key && (row->expired == 0 || !removes))
            watcher(world, row)->touched = 1;
        if (affects_key && removes)
            row->expired = 0;
    }
}

static void watch(struct query *query, struct string name)
{
    struct world *world = query->world;
    const struct store_client *client = client_find(world, query->id, query->visitor->connection);
    uint32_t key = query_key(query, name, true);
    if (client == NULL || key == UINT32_MAX)
        return; /* The client state of `tell` ends with this command. */
    for (uint32_t i = 0; i < watched_of(world, query->id)->count; i++) {
        const struct watched *row = watched_at(world, query->id, i);
        if (row->key == key && row->visitor == client->visitor)
            return;
    }
    struct watched *row =
        vector_push(&world->region, watched_of(world, query->id), sizeof(struct watched));
    if (row != NULL)
        *row = (struct watched){.key = key,
                                .visitor = client->visitor,
                                .expired = watched_key_has_expired(world, query->id, key)};
}

void redis_watch(struct query *query)
{
    if (query->visitor->multi != 0) {
        reply_error(query->reply, "ERR WATCH inside MULTI is not allowed");
        return;
    }
    for (uint32_t i = 1; i < query->count && query->visitor->touched == 0; i++)
        watch(query, query->words[i]);
    reply_status(query->reply, "OK");
}

void redis_unwatch(struct query *query)
{
    unwatch(query->world, query->id, query->visitor);
    reply_status(query->reply, "OK");
}

/* Returns true if a watched key has expired but has not been removed yet. */
static bool watches_expired(const struct query *query)
{
    for (uint32_t i = 0; i < watched_of(query->world, query->id)->count; i++) {
        const struct watched *row = watched_at(query->world, query->id, i);
        if (watcher(query->world, row) == query->visitor && row->expired == 0 &&
            watched_key_has_expired(query->world, query->id, row->key))
            return true;
    }
    return false;
}

/* --- The queue -------------------------------------------------------------------------------- */

static void queue_forget(struct world *world, struct redis_client_state *visitor)
{
    for (uint32_t i = 0; i < visitor->queue.count; i++) {
        const struct queued *queued = vector_at(&world->region, &visitor->queue, i);
        arena_give(&world->region, queued->words, queued->bytes);
    }
    if (visitor->queue.at != 0)
        vector_clear(&world->region, &visitor->queue);
    visitor->multi = visitor->aborted = visitor->queued_flags = 0;
}

void transaction_forget(struct world *world, uint32_t id, struct redis_client_state *visitor)
{
    queue_forget(world, visitor);
    unwatch(world, id, visitor);
}

unsigned transaction_flags(const struct query *query)
{
    unsigned flags = query->row->flags;
    /* EXEC has COMMAND_LOADING only if all queued commands do. */
    if (query->row->run == redis_exec)
        return flags | (query->visitor->queued_flags ^ COMMAND_LOADING);
    return (flags & COMMAND_SCRIPT) != 0 ? script_command_flags(query) : flags;
}

bool transaction_try_queue(struct query *query)
{
    struct world *world = query->world;
    struct redis_client_state *visitor = query->visitor;
    if (visitor->multi != MULTI_QUEUING || (query->row->flags & COMMAND_AT_ONCE) != 0)
        return false;
    reply_status(query->reply, "QUEUED");
    if (visitor->aborted != 0 || visitor->touched != 0)
        return true; /* EXEC will fail, so the command is not stored. */
    uint32_t bytes = strings_packed_bytes(query->words, query->count);
    struct queued *queued = vector_push(&world->region, &visitor->queue, sizeof *queued);
    ref words = queued == NULL ? 0 : arena_take(&world->region, bytes);
    if (words == 0)
        return true;
    *queued = (struct queued){.words = words, .bytes = bytes};
    strings_pack(arena_at(&world->region, words), query->words, query->count);
    visitor->queued_flags |= transaction_flags(query) ^ COMMAND_LOADING;
    uint32_t slot = cluster_query_slot(query);
    if (slot != SLOT_OF_NO_KEY && visitor->queued_slot != slot)
        visitor->queued_slot = visitor->queued_slot == SLOT_OF_NO_KEY ? slot : SLOT_CROSSSLOT;
    return true;
}

/* --- Commands --------------------------------------------------------------------------------- */

void transaction_abort(struct query *query, const char *why)
{
    transaction_forget(query->world, query->id, query->visitor);
    if (string_of(why).bytes > 4 && string_is((struct string){why, 4}, "ERR "))
        why += 4;
    reply_error_of(query->reply, "EXECABORT Transaction discarded because of: {0}", string_of(why),
                   string_of(""));
}

void redis_multi(struct query *query)
{
    if (query->visitor->multi != 0) {
        reply_error(query->reply, "ERR MULTI calls can not be nested");
        return;
    }
    query->visitor->multi = MULTI_QUEUING;
    query->visitor->queued_slot = SLOT_OF_NO_KEY;
    reply_status(query->reply, "OK");
}

void redis_discard(struct query *query)
{
    if (query->visitor->multi == 0) {
        reply_error(query->reply, "ERR DISCARD without MULTI");
        return;
    }
    transaction_forget(query->world, query->id, query->visitor);
    reply_status(query->reply, "OK");
}

static void queued_run(struct query *exec, const struct queued *queued)
{
    struct world *world = exec->world;
    struct message scratch = {0};
    const char *packed = arena_at(&world->region, queued->words);
    uint32_t count = strings_unpack(packed, queued->bytes, NULL, 0);
    struct string *words = payload_write(world, &scratch, count * (uint32_t)sizeof *words);
    if (words == NULL)
        return;
    strings_unpack(packed, queued->bytes, words, count);
    struct query query = *exec;
    query.count = count;
    query.words = words;
    query.row = command_resolve(words, count);
    query.cost_ns = 0;
    query_call(&query);
}

void transaction_run(struct query *exec, uint32_t from)
{
    struct world *world = exec->world;
    struct redis_client_state *visitor = exec->visitor;
    for (uint32_t i = from; i < visitor->queue.count && store_is_up(world, exec->id); i++) {
        queued_run(exec, vector_at(&world->region, &visitor->queue, i));
        if (store_at(world, exec->id)->tools.stuck == STUCK_NEW) {
            stuck_save_queue(exec, i + 1);
            return;
        }
    }
    change_exec(world, exec->id);
    queue_forget(world, visitor);
}

void redis_exec(struct query *query)
{
    struct world *world = query->world;
    struct redis_client_state *visitor = query->visitor;
    if (visitor->multi == 0) {
        reply_error(query->reply, "ERR EXEC without MULTI");
        return;
    }
    if (visitor->aborted != 0 || visitor->touched != 0 || watches_expired(query)) {
        if (visitor->aborted != 0)
            reply_error(query->reply,
                        "EXECABORT Transaction discarded because of previous errors.");
        else
            reply_nil_array(query->reply);
        transaction_forget(world, query->id, visitor);
        return;
    }
    unwatch(world, query->id, visitor);
    visitor->multi = MULTI_EXECUTING;
    reply_array(query->reply, visitor->queue.count);
    change_multi(world, query->id);
    transaction_run(query, 0);
}
