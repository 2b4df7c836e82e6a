/*
 * Manages blocked commands, which run again once they can be answered (blocked.c of Redis 7.0).
 *
 * An app's connection is not read while it is blocked. For `tell`, the reply is written to the log
 * as redis-cli would print it, together with the time that it took.
 */
#include "sim/net/payload.h"
#include "sim/redis/object/sorted.h"
#include "sim/redis/commands/tracking.h"

static struct visitors *visitors_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->visitors;
}

static struct waiting *waiting_at(const struct world *world, ref at)
{
    return arena_at(&world->region, at);
}

static ref row_at(const struct world *world, uint32_t id, uint32_t i)
{
    return *(ref *)vector_at(&world->region, &visitors_of(world, id)->waiting, i);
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

static ref waiting_new(struct query *query)
{
    struct world *world = query->world;
    uint32_t bytes = strings_packed_bytes(query->words, query->count);
    ref words = arena_take(&world->region, bytes);
    ref at = arena_take(&world->region, sizeof(struct waiting));
    ref *row = vector_push(&world->region, &visitors_of(world, query->id)->waiting, sizeof(ref));
    if (words == 0 || at == 0 || row == NULL)
        return 0;
    strings_pack(arena_at(&world->region, words), query->words, query->count);
    *row = at;
    *waiting_at(world, at) = (struct waiting){.words = words,
                                              .bytes = bytes,
                                              .connection = query->visitor->connection,
                                              .database = query->visitor->database,
                                              .asked_ns = world->now_ns};
    query->visitor->waits++;
    if (query->visitor->connection != 0)
        loop_block(world, query->id, query->visitor->connection);
    return at;
}

/* A command that was already blocked for another reason keeps its position in the list. */
static struct waiting *wait_for(struct query *query, enum waits why, uint64_t until_ns)
{
    query->waits = true;
    query->waited = query->waited != 0 ? query->waited : waiting_new(query);
    if (query->waited == 0)
        return NULL;
    struct waiting *waiting = waiting_at(query->world, query->waited);
    waiting->why = why;
    waiting->until_ns = until_ns;
    return waiting;
}

bool query_wait(struct query *query, uint32_t first, uint32_t count, enum object_type type,
                uint64_t until_ns)
{
    struct world *world = query->world;
    struct visitors *visitors = visitors_of(world, query->id);
    if (query->visitor->multi != 0)
        return false;
    if (query->came != 0) {
        query->waits = true; /* The command is already in its keys' wait queues. */
        return true;
    }
    struct waiting *waiting = wait_for(query, WAITS_KEYS, until_ns);
    ref keys = waiting == NULL ? 0 : arena_take(&world->region, count * sizeof(uint32_t));
    if (keys == 0)
        return true;
    waiting->type = type;
    waiting->first_key = first;
    waiting->key_count = count;
    waiting->keys = keys;
    uint32_t *numbers = arena_at(&world->region, keys);
    for (uint32_t i = 0; i < count; i++) {
        numbers[i] = query_key(query, query->words[first + i], true);
        awaited_add(world, query->id, numbers[i], query->waited);
    }
    if (visitors->until_ns == 0 || until_ns < visitors->until_ns)
        visitors->until_ns = until_ns;
    return true;
}

void query_pause(struct query *query)
{
    wait_for(query, WAITS_PAUSE, TIME_NEVER);
}

void query_wait_script(struct query *query)
{
    wait_for(query, WAITS_SCRIPT, TIME_NEVER);
}

bool query_wait_replicas(struct query *query, uint64_t timeout_ms)
{
    struct store *store = store_at(query->world, query->id);
    uint64_t now_ns = query->world->now_ns;
    uint64_t asked_ns =
        query->waited == 0 ? now_ns : waiting_at(query->world, query->waited)->asked_ns;
    if (query->visitor->multi != 0 || (timeout_ms != 0 && asked_ns + timeout_ms * MS_NS <= now_ns))
        return false;
    wait_for(query, WAITS_REPLICAS, TIME_NEVER);
    store->visitors.for_replicas = 1;
    store->commands--; /* The command is counted when it is answered. */
    return true;
}

bool query_queue_if_blocked(struct query *query)
{
    if (query->visitor->waits == 0)
        return false;
    wait_for(query, WAITS_TURN, TIME_NEVER);
    return true;
}

/* --- Unblocking a command --------------------------------------------------------------------- */

static void waiting_remove(struct world *world, uint32_t id, ref at)
{
    struct vector *rows = &visitors_of(world, id)->waiting;
    const struct waiting waiting = *waiting_at(world, at);
    const uint32_t *keys = arena_at(&world->region, waiting.keys);
    for (uint32_t i = 0; i < waiting.key_count; i++)
        awaited_remove(world, id, keys[i], at);
    if (waiting.key_count != 0)
        arena_give(&world->region, waiting.keys, waiting.key_count * sizeof *keys);
    if (waiting.ids != 0)
        arena_give(&world->region, waiting.ids, waiting.key_count * sizeof(struct xid));
    arena_give(&world->region, waiting.words, waiting.bytes);
    arena_give(&world->region, at, sizeof waiting);
    ref *first = vector_at(&world->region, rows, 0);
    uint32_t i = 0;
    while (first[i] != at)
        i++;
    rows->count--;
    memmove(first + i, first + i + 1, (rows->count - i) * sizeof *first);
    first[rows->count] = 0;
    if (rows->count == 0)
        vector_clear(&world->region, rows);
}

void waiting_forget(struct world *world, uint32_t id, uint32_t connection)
{
    struct visitors *visitors = visitors_of(world, id);
    struct redis_client_state *visitor =
        connection == UINT32_MAX ? NULL : redis_client_state_of(world, id, connection);
    if (connection != UINT32_MAX && (visitor == NULL || visitor->waits == 0))
        return;
    for (uint32_t i = visitors->waiting.count; i-- > 0;)
        if (connection == UINT32_MAX ||
            waiting_at(world, row_at(world, id, i))->connection == connection)
            waiting_remove(world, id, row_at(world, id, i));
    if (visitor != NULL) {
        visitor->waits = 0;
        return;
    }
    if (visitors->came.at != 0)
        vector_clear(&world->region, &visitors->came);
    if (visitors->released.at != 0)
        vector_clear(&world->region, &visitors->released);
}

static void log_tell_reply(struct world *world, uint32_t id, const struct waiting *waiting,
                           const struct reply *reply)
{
    char line[150];
    struct text text = TEXT_CLEARED(line);
    struct string word = {0};
    const char *at = arena_at(&world->region, waiting->words), *end = at + waiting->bytes;
    const struct redis_command *row = NULL;
    while (string_next(&at, end, &word)) {
        row = text.used == 0 ? command_find(word) : row;
        text_add(&text, text.used == 0 ? "" : " ");
        text_add_bytes(&text, word.at, word.bytes);
    }
    text_add(&text, ": ");
    reply_show(&text, reply_bytes(reply), reply->used,
               row != NULL && (row->flags & COMMAND_PLAIN) != 0);
    text_add(&text, " after ");
    text_add_fixed(&text, (int64_t)((world->now_ns - waiting->asked_ns) / (MS_NS / 10)), 1);
    text_add(&text, " ms");
    component_log(world, id, line);
}

/* Sends the reply and releases the connection. Its later commands run only after all other
 * blocked clients have been served. */
static void reply_to_blocked_command(struct world *world, uint32_t id, ref at, struct reply *reply)
{
    const struct waiting waiting = *waiting_at(world, at);
    if (waiting.connection == 0)
        log_tell_reply(world, id, &waiting, reply);
    waiting_remove(world, id, at);
    struct redis_client_state *visitor = redis_client_state_of(world, id, waiting.connection);
    if (waiting.connection == 0 || visitor == NULL)
        return;
    visitor->waits--;
    uint32_t *row =
        vector_push(&world->region, &visitors_of(world, id)->released, sizeof(uint32_t));
    if (row != NULL)
        *row = waiting.connection;
    if (reply->used != 0)
        query_send(world, id, waiting.connection, reply);
}

/* Runs a blocked command again, either because the key at argument `ready_key_arg` is ready or
 * because it may now proceed. Returns false if it stays blocked. */
static bool waiting_run(struct world *world, uint32_t id, ref at, uint32_t came)
{
    const struct waiting waiting = *waiting_at(world, at);
    struct store *store = store_at(world, id);
    struct message scratch = {0};
    struct redis_client_state tell_client = {.protocol = 2, .database = waiting.database},
                              *visitor = &tell_client;
    const char *packed = arena_at(&world->region, waiting.words);
    uint32_t count = strings_unpack(packed, waiting.bytes, NULL, 0);
    struct string *words = payload_write(world, &scratch, count * (uint32_t)sizeof *words);
    if (waiting.connection != 0)
        visitor = redis_client_state_of(world, id, waiting.connection);
    if (words == NULL || visitor == NULL)
        return false;
    strings_unpack(packed, waiting.bytes, words, count);
    struct reply reply = {.world = world, .protocol = visitor->protocol};
    struct query query = {.world = world,
                          .id = id,
                          .count = count,
                          .words = words,
                          .visitor = visitor,
                          .reply = &reply,
                          .waited = at,
                          .came = came};
    store->asked = (struct asked){.guest = visitor->guest};
    if (came != 0) {
        query.row = command_find(words[0]);
        store->commands--; /* Count the command only once. */
        query_call(&query);
    } else {
        query_dispatch(&query);
    }
    bool answered = !query.waits && store_is_up(world, id);
    if (answered)
        reply_to_blocked_command(world, id, at, &reply);
    store->asked = (struct asked){0};
    reply_release(&reply);
    return answered;
}

static void waiting_end(struct world *world, uint32_t id, ref at, const char *error)
{
    const struct redis_client_state *visitor =
        redis_client_state_of(world, id, waiting_at(world, at)->connection);
    struct reply reply = {.world = world, .protocol = visitor == NULL ? 2 : visitor->protocol};
    if (error == NULL)
        reply_nil_array(&reply);
    else
        reply_error(&reply, error);
    reply_to_blocked_command(world, id, at, &reply);
    reply_release(&reply);
}

/* --- Serving blocked clients ------------------------------------------------------------------ */

/* Returns the index of the blocked command's argument that names this key. */
static uint32_t key_argument_index(const struct world *world, const struct waiting *waiting,
                                   uint32_t key)
{
    const uint32_t *keys = arena_at(&world->region, waiting->keys);
    uint32_t i = 0;
    while (keys[i] != key)
        i++;
    return waiting->first_key + i;
}

/* Serves the clients that are blocked on a key, longest waiting first, while the key has data. */
static void serve_clients_blocked_on_key(struct world *world, uint32_t id, uint32_t key)
{
    const struct vector *line;
    for (uint32_t i = 0; (line = awaited_by(world, id, key)) != NULL && i < line->count;) {
        const struct keyspace *keys = &store_at(world, id)->keys;
        enum object_type type = key_type(world, keys, change_lookup(world, id, key));
        ref at = *(ref *)vector_at(&world->region, line, i);
        const struct waiting *waiting = waiting_at(world, at);
        if (type == OBJECT_NONE && waiting->type != OBJECT_STREAM)
            return;
        if (waiting->type != type && waiting->needs_key != 0)
            waiting_end(world, id, at, "UNBLOCKED the stream key no longer exists");
        else if (waiting->type != type ||
                 !waiting_run(world, id, at, key_argument_index(world, waiting, key)))
            i++;
        if (!store_is_up(world, id))
            return;
    }
}

/* Runs the commands that arrived on a connection behind a blocked one, and then resumes reading. */
static void resume_unblocked_connection(struct world *world, uint32_t id, uint32_t connection)
{
    const struct vector *rows = &visitors_of(world, id)->waiting;
    const struct redis_client_state *visitor = redis_client_state_of(world, id, connection);
    if (visitor != NULL && visitor->closes != 0)
        waiting_forget(world, id, connection);
    if (visitor != NULL && visitor->waits == 0)
        loop_unblock(world, id, connection);
    if (visitor == NULL || visitor->waits == 0)
        return;
    for (uint32_t i = 0; i < rows->count; i++) {
        ref at = row_at(world, id, i);
        if (waiting_at(world, at)->connection != connection)
            continue;
        if (waiting_at(world, at)->why == WAITS_TURN)
            waiting_run(world, id, at, 0); /* Its reply releases the connection again. */
        return;
    }
}

void waiting_serve(struct world *world, uint32_t id)
{
    struct visitors *visitors = visitors_of(world, id);
    while (store_is_up(world, id)) {
        if (visitors->came.count != 0 && store_at(world, id)->tools.stuck == STUCK_NO)
            serve_clients_blocked_on_key(world, id, pop_first_number(world, &visitors->came));
        else if (visitors->released.count != 0)
            resume_unblocked_connection(world, id, pop_first_number(world, &visitors->released));
        else
            return;
    }
}

/* Runs every command that is blocked for this reason once, oldest first. */
static void rerun_blocked_commands(struct world *world, uint32_t id, enum waits why)
{
    const struct vector *rows = &visitors_of(world, id)->waiting;
    for (uint32_t left = rows->count, i = 0; left > 0 && i < rows->count; left--) {
        ref at = row_at(world, id, i);
        if (waiting_at(world, at)->why != why || !waiting_run(world, id, at, 0))
            i++;
        if (!store_is_up(world, id))
            return;
    }
    waiting_serve(world, id);
}

void waiting_resume_paused(struct world *world, uint32_t id)
{
    rerun_blocked_commands(world, id, WAITS_PAUSE);
}

void waiting_replicas(struct world *world, uint32_t id)
{
    if (visitors_of(world, id)->for_replicas == 0)
        return;
    visitors_of(world, id)->for_replicas = 0;
    rerun_blocked_commands(world, id, WAITS_REPLICAS);
}

void waiting_check(struct world *world, uint32_t id)
{
    struct visitors *visitors = visitors_of(world, id);
    waiting_serve(world, id);
    if (visitors->tracked != 0)
        tracking_send(world, id, true);
    if (visitors->slots_left != 0)
        shards_leave(world, id);
    if (visitors->waiting.count == 0 || world->now_ns < visitors->until_ns ||
        store_at(world, id)->tools.stuck != STUCK_NO)
        return;
    visitors->until_ns = TIME_NEVER;
    for (uint32_t i = 0; i < visitors->waiting.count;) {
        ref at = row_at(world, id, i);
        uint64_t until_ns = waiting_at(world, at)->until_ns;
        if (until_ns <= world->now_ns) {
            waiting_end(world, id, at, NULL);
            continue;
        }
        visitors->until_ns = until_ns < visitors->until_ns ? until_ns : visitors->until_ns;
        i++;
    }
    waiting_serve(world, id);
}

/* --- Forced unblocking ------------------------------------------------------------------------ */

bool waiting_unblock(struct world *world, uint32_t id, uint32_t connection, bool with_error)
{
    for (uint32_t i = 0; i < visitors_of(world, id)->waiting.count; i++) {
        ref at = row_at(world, id, i);
        if (waiting_at(world, at)->connection != connection ||
            waiting_at(world, at)->why != WAITS_KEYS)
            continue;
        waiting_end(world, id, at,
                    with_error ? "UNBLOCKED client unblocked via CLIENT UNBLOCK" : NULL);
        return true;
    }
    return false;
}

void waiting_script_over(struct world *world, uint32_t id, struct reply *reply)
{
    for (uint32_t i = 0; i < visitors_of(world, id)->waiting.count; i++) {
        if (waiting_at(world, row_at(world, id, i))->why == WAITS_SCRIPT) {
            reply_to_blocked_command(world, id, row_at(world, id, i), reply);
            return;
        }
    }
}

void waiting_disconnect(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < visitors_of(world, id)->waiting.count;) {
        ref at = row_at(world, id, i);
        struct redis_client_state *visitor =
            redis_client_state_of(world, id, waiting_at(world, at)->connection);
        if (waiting_at(world, at)->why != WAITS_KEYS &&
            waiting_at(world, at)->why != WAITS_REPLICAS) {
            i++;
            continue;
        }
        if (visitor != NULL)
            visitor->closes = 1;
        waiting_end(world, id, at,
                    "UNBLOCKED force unblock from blocking operation, instance state changed "
                    "(master -> replica?)");
    }
    waiting_serve(world, id);
}
