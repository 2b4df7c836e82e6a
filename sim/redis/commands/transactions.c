/* Implements MULTI, EXEC and WATCH (multi.c of Redis 7.0). */
#include "sim/net/payload.h"
#include "sim/redis/commands/scripts.h"
#include "sim/redis/commands/tracking.h"

/* --- WATCH --------------------------------------------------------------------------------------
 */

static struct vector *watched_keys_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->visitors.watched;
}

static struct watched_key *watched_key_at(const struct world *world, uint32_t id, uint32_t i)
{
    return vector_at(&world->region, watched_keys_of(world, id), i);
}

static struct redis_client_state *watching_client(const struct world *world,
                                                  const struct watched_key *watched)
{
    return arena_at(&world->region, watched->client);
}

static bool watched_key_has_expired(const struct world *world, uint32_t id, uint32_t key)
{
    const struct keyspace *keys = &store_at(world, id)->keys;
    const struct key_row *entry = key_row(world, keys, key);
    uint64_t expire_ms = entry == NULL || entry->holds == 0 ? 0 : key_expire_ms(world, keys, entry);
    return expire_ms != 0 && expire_ms <= world->now_ns / MS_NS;
}

static void unwatch_all_keys(struct world *world, uint32_t id, struct redis_client_state *client)
{
    struct vector *watched_keys = watched_keys_of(world, id);
    client->dirty_cas = 0;
    for (uint32_t i = watched_keys->count; i-- > 0;) {
        if (watching_client(world, watched_key_at(world, id, i)) != client)
            continue;
        struct watched_key *last = watched_key_at(world, id, --watched_keys->count);
        *watched_key_at(world, id, i) = *last;
        *last = (struct watched_key){0};
    }
    if (watched_keys->count == 0 && watched_keys->at != 0)
        vector_clear(&world->region, watched_keys);
}

/* Called before the entry is applied. FLUSHALL does not change a key that does not exist, and
 * removing a key that had already expired at WATCH is not a change. */
void watch_touched(struct world *world, uint32_t id, const struct journal_entry *entry)
{
    bool is_removal = entry->op == OP_DEL || entry->op == OP_EXPIRED || entry->op == OP_EVICT ||
                      entry->op == OP_FLUSH;
    if (store_at(world, id)->visitors.tracked != 0)
        tracking_invalidate_entry(world, id, entry);
    for (uint32_t i = 0; i < watched_keys_of(world, id)->count; i++) {
        struct watched_key *watched = watched_key_at(world, id, i);
        const struct key_row *key = key_row(world, &store_at(world, id)->keys, watched->key);
        bool affects_key = entry->op == OP_FLUSH
                               ? key != NULL && key->holds != 0
                               : entry->op != OP_EXEC && watched->key == entry->key;
        if (affects_key && (watched->expired == 0 || !is_removal))
            watching_client(world, watched)->dirty_cas = 1;
        if (affects_key && is_removal)
            watched->expired = 0;
    }
}

static void watch_key(struct query *query, struct string name)
{
    struct world *world = query->world;
    const struct store_client *client = client_find(world, query->id, query->visitor->connection);
    uint32_t key = query_key(query, name, true);
    if (client == NULL || key == UINT32_MAX)
        return; /* The client state of `tell` ends with this command. */
    for (uint32_t i = 0; i < watched_keys_of(world, query->id)->count; i++) {
        const struct watched_key *watched = watched_key_at(world, query->id, i);
        if (watched->key == key && watched->client == client->state)
            return;
    }
    struct watched_key *row =
        vector_push(&world->region, watched_keys_of(world, query->id), sizeof(struct watched_key));
    if (row != NULL)
        *row = (struct watched_key){.key = key,
                                    .client = client->state,
                                    .expired = watched_key_has_expired(world, query->id, key)};
}

void redis_watch(struct query *query)
{
    if (query->visitor->multi != 0) {
        reply_error(query->reply, "ERR WATCH inside MULTI is not allowed");
        return;
    }
    for (uint32_t i = 1; i < query->count && query->visitor->dirty_cas == 0; i++)
        watch_key(query, query->words[i]);
    reply_status(query->reply, "OK");
}

void redis_unwatch(struct query *query)
{
    unwatch_all_keys(query->world, query->id, query->visitor);
    reply_status(query->reply, "OK");
}

/* Returns true if a watched key has expired but has not been removed yet. */
static bool has_expired_watched_key(const struct query *query)
{
    for (uint32_t i = 0; i < watched_keys_of(query->world, query->id)->count; i++) {
        const struct watched_key *watched = watched_key_at(query->world, query->id, i);
        if (watching_client(query->world, watched) == query->visitor && watched->expired == 0 &&
            watched_key_has_expired(query->world, query->id, watched->key))
            return true;
    }
    return false;
}

/* --- The queue -------------------------------------------------------------------------------- */

static void discard_queued_commands(struct world *world, struct redis_client_state *client)
{
    for (uint32_t i = 0; i < client->queue.count; i++) {
        const struct queued_command *queued = vector_at(&world->region, &client->queue, i);
        arena_give(&world->region, queued->packed_args, queued->bytes);
    }
    if (client->queue.at != 0)
        vector_clear(&world->region, &client->queue);
    client->multi = client->aborted = client->queued_flags = 0;
}

void transaction_discard(struct world *world, uint32_t id, struct redis_client_state *client)
{
    discard_queued_commands(world, client);
    unwatch_all_keys(world, id, client);
}

unsigned transaction_flags(const struct query *query)
{
    unsigned flags = query->command->flags;
    /* EXEC has COMMAND_LOADING only if all queued commands do. */
    if (query->command->run == redis_exec)
        return flags | (query->visitor->queued_flags ^ COMMAND_LOADING);
    return (flags & COMMAND_SCRIPT) != 0 ? script_command_flags(query) : flags;
}

bool transaction_try_queue(struct query *query)
{
    struct world *world = query->world;
    struct redis_client_state *client = query->visitor;
    if (client->multi != MULTI_QUEUING || (query->command->flags & COMMAND_NOT_QUEUED) != 0)
        return false;
    reply_status(query->reply, "QUEUED");
    if (client->aborted != 0 || client->dirty_cas != 0)
        return true; /* EXEC will fail, so the command is not stored. */
    uint32_t bytes = strings_packed_bytes(query->words, query->count);
    struct queued_command *queued = vector_push(&world->region, &client->queue, sizeof *queued);
    ref packed_args = queued == NULL ? 0 : arena_take(&world->region, bytes);
    if (packed_args == 0)
        return true;
    *queued = (struct queued_command){.packed_args = packed_args, .bytes = bytes};
    strings_pack(arena_at(&world->region, packed_args), query->words, query->count);
    client->queued_flags |= transaction_flags(query) ^ COMMAND_LOADING;
    uint32_t slot = cluster_query_slot(query);
    if (slot != SLOT_OF_NO_KEY && client->queued_slot != slot)
        client->queued_slot = client->queued_slot == SLOT_OF_NO_KEY ? slot : SLOT_CROSSSLOT;
    return true;
}

/* --- Commands --------------------------------------------------------------------------------- */

void transaction_abort(struct query *query, const char *error)
{
    transaction_discard(query->world, query->id, query->visitor);
    if (string_of(error).bytes > 4 && string_is((struct string){error, 4}, "ERR "))
        error += 4;
    reply_error_of(query->reply, "EXECABORT Transaction discarded because of: {0}",
                   string_of(error), string_of(""));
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
    transaction_discard(query->world, query->id, query->visitor);
    reply_status(query->reply, "OK");
}

static void run_queued_command(struct query *exec, const struct queued_command *queued)
{
    struct world *world = exec->world;
    struct message scratch = {0};
    const char *packed = arena_at(&world->region, queued->packed_args);
    uint32_t count = strings_unpack(packed, queued->bytes, NULL, 0);
    struct string *argv = payload_write(world, &scratch, count * (uint32_t)sizeof *argv);
    if (argv == NULL)
        return;
    strings_unpack(packed, queued->bytes, argv, count);
    struct query query = *exec;
    query.count = count;
    query.words = argv;
    query.command = command_resolve(argv, count);
    query.cost_ns = 0;
    query_call(&query);
}

void transaction_run(struct query *exec, uint32_t from)
{
    struct world *world = exec->world;
    struct redis_client_state *client = exec->visitor;
    for (uint32_t i = from; i < client->queue.count && store_is_up(world, exec->id); i++) {
        run_queued_command(exec, vector_at(&world->region, &client->queue, i));
        if (store_at(world, exec->id)->tools.stuck == SCRIPT_STUCK_NEW) {
            stuck_script_save_queue(exec, i + 1);
            return;
        }
    }
    change_exec(world, exec->id);
    discard_queued_commands(world, client);
}

void redis_exec(struct query *query)
{
    struct world *world = query->world;
    struct redis_client_state *client = query->visitor;
    if (client->multi == 0) {
        reply_error(query->reply, "ERR EXEC without MULTI");
        return;
    }
    if (client->aborted != 0 || client->dirty_cas != 0 || has_expired_watched_key(query)) {
        if (client->aborted != 0)
            reply_error(query->reply,
                        "EXECABORT Transaction discarded because of previous errors.");
        else
            reply_nil_array(query->reply);
        transaction_discard(world, query->id, client);
        return;
    }
    unwatch_all_keys(world, query->id, client);
    client->multi = MULTI_EXECUTING;
    reply_array(query->reply, client->queue.count);
    change_multi(world, query->id);
    transaction_run(query, 0);
}
