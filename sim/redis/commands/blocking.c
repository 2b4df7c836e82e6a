/*
 * Manages blocked commands, which run again once they can be answered (blocked.c of Redis 7.0).
 *
 * An app's connection is not read while it is blocked. For `tell`, the reply is written to the log
 * as redis-cli would print it, together with the time that it took.
 */
#include "sim/net/payload.h"
#include "sim/redis/object/sorted.h"
#include "sim/redis/commands/tracking.h"
#include "sim/redis/server_log.h"

static struct visitors *client_registry_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->visitors;
}

static struct blocked_command *blocked_command_at(const struct world *world, ref at)
{
    return arena_at(&world->region, at);
}

static ref blocked_ref_at(const struct world *world, uint32_t id, uint32_t i)
{
    return *(ref *)vector_at(&world->region, &client_registry_of(world, id)->waiting, i);
}

/* Removes and returns the first number of a vector. */
static uint32_t pop_first_number(struct world *world, struct vector *numbers)
{
    uint32_t *at = vector_at(&world->region, numbers, 0), first = *at;
    numbers->count--;
    memmove(at, at + 1, numbers->count * sizeof *at);
    at[numbers->count] = 0;
    if (numbers->count == 0)
        vector_clear(&world->region, numbers);
    return first;
}

/* --- Blocking a command ----------------------------------------------------------------------- */

static ref create_blocked_command(struct query *query)
{
    struct world *world = query->world;
    uint32_t bytes = strings_packed_bytes(query->words, query->count);
    ref packed_args = arena_take(&world->region, bytes);
    ref at = arena_take(&world->region, sizeof(struct blocked_command));
    ref *slot =
        vector_push(&world->region, &client_registry_of(world, query->id)->waiting, sizeof(ref));
    if (packed_args == 0 || at == 0 || slot == NULL)
        return 0;
    strings_pack(arena_at(&world->region, packed_args), query->words, query->count);
    *slot = at;
    *blocked_command_at(world, at) =
        (struct blocked_command){.packed_args = packed_args,
                                 .bytes = bytes,
                                 .connection = query->visitor->connection,
                                 .database = query->visitor->database,
                                 .blocked_ns = world->now_ns};
    query->visitor->blocked_count++;
    if (query->visitor->connection != 0)
        loop_block(world, query->id, query->visitor->connection);
    return at;
}

/* A command that was already blocked for another reason keeps its position in the list. */
static struct blocked_command *block_command(struct query *query, enum block_reason reason,
                                             uint64_t deadline_ns)
{
    query->waits = true;
    query->blocked_entry =
        query->blocked_entry != 0 ? query->blocked_entry : create_blocked_command(query);
    if (query->blocked_entry == 0)
        return NULL;
    struct blocked_command *blocked = blocked_command_at(query->world, query->blocked_entry);
    blocked->reason = reason;
    blocked->deadline_ns = deadline_ns;
    return blocked;
}

bool query_block_on_keys(struct query *query, uint32_t first, uint32_t count, enum object_type type,
                         uint64_t deadline_ns)
{
    struct world *world = query->world;
    struct visitors *registry = client_registry_of(world, query->id);
    if (query->visitor->multi != 0)
        return false;
    if (query->ready_key_arg != 0) {
        query->waits = true; /* The command is already in its keys' wait queues. */
        return true;
    }
    struct blocked_command *blocked = block_command(query, BLOCKED_ON_KEYS, deadline_ns);
    ref keys = blocked == NULL ? 0 : arena_take(&world->region, count * sizeof(uint32_t));
    if (keys == 0)
        return true;
    blocked->type = type;
    blocked->first_key = first;
    blocked->key_count = count;
    blocked->keys = keys;
    uint32_t *numbers = arena_at(&world->region, keys);
    for (uint32_t i = 0; i < count; i++) {
        numbers[i] = query_key(query, query->words[first + i], true);
        blocking_keys_add(world, query->id, numbers[i], query->blocked_entry);
    }
    if (registry->next_deadline_ns == 0 || deadline_ns < registry->next_deadline_ns)
        registry->next_deadline_ns = deadline_ns;
    return true;
}

void query_pause(struct query *query)
{
    block_command(query, BLOCKED_BY_PAUSE, TIME_NEVER);
}

void query_block_on_script(struct query *query)
{
    block_command(query, BLOCKED_ON_SCRIPT, TIME_NEVER);
}

bool query_wait_replicas(struct query *query, uint64_t timeout_ms)
{
    struct store *redis = store_at(query->world, query->id);
    uint64_t now_ns = query->world->now_ns;
    uint64_t blocked_ns = query->blocked_entry == 0
                              ? now_ns
                              : blocked_command_at(query->world, query->blocked_entry)->blocked_ns;
    if (query->visitor->multi != 0 ||
        (timeout_ms != 0 && blocked_ns + timeout_ms * MS_NS <= now_ns))
        return false;
    block_command(query, BLOCKED_ON_REPLICAS, TIME_NEVER);
    redis->visitors.for_replicas = 1;
    redis->commands--; /* The command is counted when it is answered. */
    return true;
}

bool query_queue_if_blocked(struct query *query)
{
    if (query->visitor->blocked_count == 0)
        return false;
    block_command(query, BLOCKED_BY_EARLIER_COMMAND, TIME_NEVER);
    return true;
}

/* --- Unblocking a command --------------------------------------------------------------------- */

static void remove_blocked_command(struct world *world, uint32_t id, ref at)
{
    struct vector *list = &client_registry_of(world, id)->waiting;
    const struct blocked_command blocked = *blocked_command_at(world, at);
    const uint32_t *keys = arena_at(&world->region, blocked.keys);
    for (uint32_t i = 0; i < blocked.key_count; i++)
        blocking_keys_remove(world, id, keys[i], at);
    if (blocked.key_count != 0)
        arena_give(&world->region, blocked.keys, blocked.key_count * sizeof *keys);
    if (blocked.ids != 0)
        arena_give(&world->region, blocked.ids, blocked.key_count * sizeof(struct xid));
    arena_give(&world->region, blocked.packed_args, blocked.bytes);
    arena_give(&world->region, at, sizeof blocked);
    ref *handles = vector_at(&world->region, list, 0);
    uint32_t i = 0;
    while (handles[i] != at)
        i++;
    list->count--;
    memmove(handles + i, handles + i + 1, (list->count - i) * sizeof *handles);
    handles[list->count] = 0;
    if (list->count == 0)
        vector_clear(&world->region, list);
}

void blocked_discard(struct world *world, uint32_t id, uint32_t connection)
{
    struct visitors *registry = client_registry_of(world, id);
    struct redis_client_state *client =
        connection == UINT32_MAX ? NULL : redis_client_state_of(world, id, connection);
    if (connection != UINT32_MAX && (client == NULL || client->blocked_count == 0))
        return;
    for (uint32_t i = registry->waiting.count; i-- > 0;)
        if (connection == UINT32_MAX ||
            blocked_command_at(world, blocked_ref_at(world, id, i))->connection == connection)
            remove_blocked_command(world, id, blocked_ref_at(world, id, i));
    if (client != NULL) {
        client->blocked_count = 0;
        return;
    }
    if (registry->came.at != 0)
        vector_clear(&world->region, &registry->came);
    if (registry->released.at != 0)
        vector_clear(&world->region, &registry->released);
}

static void log_tell_reply(struct world *world, uint32_t id, const struct blocked_command *blocked,
                           const struct reply *reply)
{
    char line[150];
    struct text text = TEXT_CLEARED(line);
    struct string arg = {0};
    const char *at = arena_at(&world->region, blocked->packed_args), *end = at + blocked->bytes;
    const struct redis_command *command = NULL;
    while (string_next(&at, end, &arg)) {
        command = text.used == 0 ? command_find(arg) : command;
        text_add(&text, text.used == 0 ? "" : " ");
        text_add_bytes(&text, arg.at, arg.bytes);
    }
    text_add(&text, ": ");
    reply_format(&text, reply_bytes(reply), reply->used,
                 command != NULL && (command->flags & COMMAND_RAW_REPLY) != 0);
    text_add(&text, " after ");
    text_add_fixed(&text, (int64_t)((world->now_ns - blocked->blocked_ns) / (MS_NS / 10)), 1);
    text_add(&text, " ms");
    redis_log_notice(world, id, "%s", line);
}

/* Sends the reply and releases the connection. Its later commands run only after all other
 * blocked clients have been served. */
static void reply_to_blocked_command(struct world *world, uint32_t id, ref at, struct reply *reply)
{
    const struct blocked_command blocked = *blocked_command_at(world, at);
    if (blocked.connection == 0)
        log_tell_reply(world, id, &blocked, reply);
    remove_blocked_command(world, id, at);
    struct redis_client_state *client = redis_client_state_of(world, id, blocked.connection);
    if (blocked.connection == 0 || client == NULL)
        return;
    client->blocked_count--;
    uint32_t *slot =
        vector_push(&world->region, &client_registry_of(world, id)->released, sizeof(uint32_t));
    if (slot != NULL)
        *slot = blocked.connection;
    if (reply->used != 0)
        query_send(world, id, blocked.connection, reply);
}

/* Runs a blocked command again, either because the key at argument `ready_key_arg` is ready or
 * because it may now proceed. Returns false if it stays blocked. */
static bool retry_blocked_command(struct world *world, uint32_t id, ref at, uint32_t ready_key_arg)
{
    const struct blocked_command blocked = *blocked_command_at(world, at);
    struct store *redis = store_at(world, id);
    struct message scratch = {0};
    struct redis_client_state tell_client = {.protocol = 2, .database = blocked.database},
                              *client = &tell_client;
    const char *packed = arena_at(&world->region, blocked.packed_args);
    uint32_t count = strings_unpack(packed, blocked.bytes, NULL, 0);
    struct string *argv = payload_write(world, &scratch, count * (uint32_t)sizeof *argv);
    if (blocked.connection != 0)
        client = redis_client_state_of(world, id, blocked.connection);
    if (argv == NULL || client == NULL)
        return false;
    strings_unpack(packed, blocked.bytes, argv, count);
    struct reply reply = {.world = world, .protocol = client->protocol};
    struct query query = {.world = world,
                          .id = id,
                          .count = count,
                          .words = argv,
                          .visitor = client,
                          .reply = &reply,
                          .blocked_entry = at,
                          .ready_key_arg = ready_key_arg};
    redis->asked = (struct asked){.guest = client->writer};
    if (ready_key_arg != 0) {
        query.command = command_find(argv[0]);
        redis->commands--; /* Count the command only once. */
        query_call(&query);
    } else {
        query_dispatch(&query);
    }
    bool answered = !query.waits && store_is_up(world, id);
    if (answered)
        reply_to_blocked_command(world, id, at, &reply);
    redis->asked = (struct asked){0};
    reply_release(&reply);
    return answered;
}

static void abort_blocked_command(struct world *world, uint32_t id, ref at, const char *error)
{
    const struct redis_client_state *client =
        redis_client_state_of(world, id, blocked_command_at(world, at)->connection);
    struct reply reply = {.world = world, .protocol = client == NULL ? 2 : client->protocol};
    if (error == NULL)
        reply_nil_array(&reply);
    else
        reply_error(&reply, error);
    reply_to_blocked_command(world, id, at, &reply);
    reply_release(&reply);
}

/* --- Serving blocked clients ------------------------------------------------------------------ */

/* Returns the index of the blocked command's argument that names this key. */
static uint32_t key_argument_index(const struct world *world, const struct blocked_command *blocked,
                                   uint32_t key)
{
    const uint32_t *keys = arena_at(&world->region, blocked->keys);
    uint32_t i = 0;
    while (keys[i] != key)
        i++;
    return blocked->first_key + i;
}

/* Serves the clients that are blocked on a key, longest waiting first, while the key has data. */
static void serve_clients_blocked_on_key(struct world *world, uint32_t id, uint32_t key)
{
    const struct vector *wait_queue;
    for (uint32_t i = 0;
         (wait_queue = blocking_keys_find(world, id, key)) != NULL && i < wait_queue->count;) {
        const struct keyspace *keys = &store_at(world, id)->keys;
        enum object_type type = key_type(world, keys, change_lookup(world, id, key));
        ref at = *(ref *)vector_at(&world->region, wait_queue, i);
        const struct blocked_command *blocked = blocked_command_at(world, at);
        if (type == OBJECT_NONE && blocked->type != OBJECT_STREAM)
            return;
        if (blocked->type != type && blocked->needs_key != 0)
            abort_blocked_command(world, id, at, "UNBLOCKED the stream key no longer exists");
        else if (blocked->type != type ||
                 !retry_blocked_command(world, id, at, key_argument_index(world, blocked, key)))
            i++;
        if (!store_is_up(world, id))
            return;
    }
}

/* Runs the commands that arrived on a connection behind a blocked one, and then resumes reading. */
static void resume_unblocked_connection(struct world *world, uint32_t id, uint32_t connection)
{
    const struct vector *list = &client_registry_of(world, id)->waiting;
    const struct redis_client_state *client = redis_client_state_of(world, id, connection);
    if (client != NULL && client->closes != 0)
        blocked_discard(world, id, connection);
    if (client != NULL && client->blocked_count == 0)
        loop_unblock(world, id, connection);
    if (client == NULL || client->blocked_count == 0)
        return;
    for (uint32_t i = 0; i < list->count; i++) {
        ref at = blocked_ref_at(world, id, i);
        if (blocked_command_at(world, at)->connection != connection)
            continue;
        if (blocked_command_at(world, at)->reason == BLOCKED_BY_EARLIER_COMMAND)
            retry_blocked_command(world, id, at, 0); /* Its reply releases the connection again. */
        return;
    }
}

void blocked_serve_ready(struct world *world, uint32_t id)
{
    struct visitors *registry = client_registry_of(world, id);
    while (store_is_up(world, id)) {
        if (registry->came.count != 0 && store_at(world, id)->tools.stuck == STUCK_NO)
            serve_clients_blocked_on_key(world, id, pop_first_number(world, &registry->came));
        else if (registry->released.count != 0)
            resume_unblocked_connection(world, id, pop_first_number(world, &registry->released));
        else
            return;
    }
}

/* Runs every command that is blocked for this reason once, oldest first. */
static void rerun_blocked_commands(struct world *world, uint32_t id, enum block_reason reason)
{
    const struct vector *list = &client_registry_of(world, id)->waiting;
    for (uint32_t remaining = list->count, i = 0; remaining > 0 && i < list->count; remaining--) {
        ref at = blocked_ref_at(world, id, i);
        if (blocked_command_at(world, at)->reason != reason ||
            !retry_blocked_command(world, id, at, 0))
            i++;
        if (!store_is_up(world, id))
            return;
    }
    blocked_serve_ready(world, id);
}

void waiting_resume_paused(struct world *world, uint32_t id)
{
    rerun_blocked_commands(world, id, BLOCKED_BY_PAUSE);
}

void waiting_replicas(struct world *world, uint32_t id)
{
    if (client_registry_of(world, id)->for_replicas == 0)
        return;
    client_registry_of(world, id)->for_replicas = 0;
    rerun_blocked_commands(world, id, BLOCKED_ON_REPLICAS);
}

void waiting_check(struct world *world, uint32_t id)
{
    struct visitors *registry = client_registry_of(world, id);
    blocked_serve_ready(world, id);
    if (registry->tracked != 0)
        tracking_send(world, id, true);
    if (registry->slots_left != 0)
        shard_channels_unsubscribe_removed(world, id);
    if (registry->waiting.count == 0 || world->now_ns < registry->next_deadline_ns ||
        store_at(world, id)->tools.stuck != STUCK_NO)
        return;
    registry->next_deadline_ns = TIME_NEVER;
    for (uint32_t i = 0; i < registry->waiting.count;) {
        ref at = blocked_ref_at(world, id, i);
        uint64_t deadline_ns = blocked_command_at(world, at)->deadline_ns;
        if (deadline_ns <= world->now_ns) {
            abort_blocked_command(world, id, at, NULL);
            continue;
        }
        registry->next_deadline_ns =
            deadline_ns < registry->next_deadline_ns ? deadline_ns : registry->next_deadline_ns;
        i++;
    }
    blocked_serve_ready(world, id);
}

/* --- Forced unblocking ------------------------------------------------------------------------ */

bool blocked_unblock_client(struct world *world, uint32_t id, uint32_t connection, bool with_error)
{
    for (uint32_t i = 0; i < client_registry_of(world, id)->waiting.count; i++) {
        ref at = blocked_ref_at(world, id, i);
        if (blocked_command_at(world, at)->connection != connection ||
            blocked_command_at(world, at)->reason != BLOCKED_ON_KEYS)
            continue;
        abort_blocked_command(world, id, at,
                              with_error ? "UNBLOCKED client unblocked via CLIENT UNBLOCK" : NULL);
        return true;
    }
    return false;
}

void blocked_reply_to_script(struct world *world, uint32_t id, struct reply *reply)
{
    for (uint32_t i = 0; i < client_registry_of(world, id)->waiting.count; i++) {
        if (blocked_command_at(world, blocked_ref_at(world, id, i))->reason == BLOCKED_ON_SCRIPT) {
            reply_to_blocked_command(world, id, blocked_ref_at(world, id, i), reply);
            return;
        }
    }
}

void waiting_disconnect(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < client_registry_of(world, id)->waiting.count;) {
        ref at = blocked_ref_at(world, id, i);
        struct redis_client_state *client =
            redis_client_state_of(world, id, blocked_command_at(world, at)->connection);
        if (blocked_command_at(world, at)->reason != BLOCKED_ON_KEYS &&
            blocked_command_at(world, at)->reason != BLOCKED_ON_REPLICAS) {
            i++;
            continue;
        }
        if (client != NULL)
            client->closes = 1;
        abort_blocked_command(
            world, id, at,
            "UNBLOCKED force unblock from blocking operation, instance state changed "
            "(master -> replica?)");
    }
    blocked_serve_ready(world, id);
}
