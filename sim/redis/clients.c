/*
 * Accepts a Redis server's client connections, and tracks the pending output of each.
 *
 * This follows acceptCommonHandler, addReply and closeClientOnOutputBufferLimitReached of Redis 7.0
 * (networking.c).
 */
#include "sim/redis/config_file.h"
#include "sim/redis/store_state.h"

/* Each client has a fixed reply buffer, and only output beyond it uses more memory
 * (PROTO_REPLY_CHUNK_BYTES). */
#define FIXED_REPLY_BUFFER_BYTES 16384u

/* The bits of a connection's cookie from this one upward hold the client's index plus 1. The
 * lower bits belong to the event loop. */
#define COOKIE_INDEX_SHIFT 8u

static struct store_client *client_at(const struct world *world, const struct store *redis,
                                      uint32_t i)
{
    return vector_at_sized(&world->region, &redis->clients, i, sizeof(struct store_client));
}

HOT struct store_client *client_of(const struct world *world, const struct store *redis,
                                   uint32_t id, uint32_t connection)
{
    uint64_t slot = connection == 0 ? 0 : tcp_cookie(world, connection, id) >> COOKIE_INDEX_SHIFT;
    if (slot - 1 >= redis->clients.count)
        return NULL;
    struct store_client *client = client_at(world, redis, (uint32_t)slot - 1);
    return client->connection == connection ? client : NULL;
}

struct store_client *client_find(const struct world *world, uint32_t id, uint32_t connection)
{
    return client_of(world, store_at(world, id), id, connection);
}

bool store_is_master_of_client(const struct world *world, uint32_t id, uint32_t process)
{
    if (component_at(world, id)->kind != KIND_STORE || !store_is_up(world, id) ||
        !component_kind(world, id)->keeps->takes_writes(world, id))
        return false;

    const struct store *redis = store_at(world, id);
    for (uint32_t i = 0; i < redis->clients.count; i++)
        if (tcp_peer(world, client_at(world, redis, i)->connection, id) == process)
            return true;
    return false;
}

/* --- Accepting and removing clients ----------------------------------------------------------- */

static void client_refuse(struct world *world, uint32_t id, uint32_t connection)
{
    const struct message reply = {.bytes = resp_answer_bytes(RESP_MAXCLIENTS, 0),
                                  .type = RESP_MAXCLIENTS};
    store_at(world, id)->rejected++;
    tcp_send_last(world, connection, id, &reply);
}

bool store_is_full(const struct world *world, uint32_t store)
{
    return store_at(world, store)->clients.count >= parameter_get(world, store, STORE_MAXCLIENTS);
}

/* As in createClient, tcp-keepalive 300 sends three probes, 100 s apart, after 300 s of silence. */
void client_accept(struct world *world, uint32_t id, uint32_t connection)
{
    struct store *redis = store_at(world, id);
    if (tcp_port(world, connection, id) == BUS_PORT) {
        tcp_set_option(world, connection, id, TCP_OPTION_NODELAY, 1);
        tcp_set_cookie(world, connection, id, COOKIE_BUS);
        return;
    }
    if (store_is_full(world, id)) {
        client_refuse(world, id, connection);
        return;
    }
    const uint32_t peer = redis->is_protected ? tcp_peer(world, connection, id) : 0;
    if (peer != 0 && config_file_denies_machine(world, id, component_at(world, peer)->machine)) {
        redis->rejected++;
        tcp_close(world, connection, id);
        return;
    }
    tcp_set_option(world, connection, id, TCP_OPTION_NODELAY, 1);
    tcp_set_option(world, connection, id, TCP_OPTION_KEEPIDLE, 300 * SECOND_NS);
    tcp_set_option(world, connection, id, TCP_OPTION_KEEPINTVL, 100 * SECOND_NS);
    tcp_set_option(world, connection, id, TCP_OPTION_KEEPCNT, 3);
    tcp_set_option(world, connection, id, TCP_OPTION_KEEPALIVE, 1);
    redis->connections_received++;
    redis->connected++;
    struct store_client *client = vector_push(&world->region, &redis->clients, sizeof *client);
    if (client == NULL)
        return;
    *client = (struct store_client){.connection = connection,
                                    .client_id = (uint32_t)redis->connections_received + 2,
                                    .connected_s = (uint32_t)clock_s(world),
                                    .heard_s = (uint32_t)clock_s(world)};
    tcp_set_cookie(world, connection, id, (uint64_t)redis->clients.count << COOKIE_INDEX_SHIFT);
}

/* The last client moves into the freed slot. */
void client_remove(struct world *world, uint32_t id, uint32_t connection)
{
    struct store *redis = store_at(world, id);
    struct store_client *client = client_find(world, id, connection);
    if (client == NULL)
        return;
    redis_client_close(world, id, connection);
    client_output(world, id, connection, -(int64_t)client->output);
    uint64_t slot = tcp_cookie(world, connection, id) >> COOKIE_INDEX_SHIFT;
    struct store_client *last = client_at(world, redis, redis->clients.count - 1);
    uint32_t moved = last->connection;
    *client = *last;
    *last = (struct store_client){0};
    redis->clients.count--;
    uint64_t cookie = tcp_cookie(world, moved, id) & ((1u << COOKIE_INDEX_SHIFT) - 1);
    if (moved != connection)
        tcp_set_cookie(world, moved, id, cookie | slot << COOKIE_INDEX_SHIFT);
}

void client_record_command(struct world *world, uint32_t id, uint32_t connection, uint32_t type)
{
    struct store_client *client = client_find(world, id, connection);
    if (client == NULL)
        return;
    client->heard_s = (uint32_t)clock_s(world);
    client->last_command = type;
}

void clients_clear(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    redis_clients_free_state(world, id);
    vector_clear(&world->region, &redis->clients);
    redis->output_bytes = 0;
}

/* --- Output buffers --------------------------------------------------------------------------- */

static uint64_t bytes_beyond_fixed_buffer(uint64_t bytes)
{
    return bytes > FIXED_REPLY_BUFFER_BYTES ? bytes - FIXED_REPLY_BUFFER_BYTES : 0;
}

bool client_output(struct world *world, uint32_t id, uint32_t connection, int64_t delta)
{
    struct store *redis = store_at(world, id);
    struct store_client *client = client_of(world, redis, id, connection);
    if (client == NULL)
        return false;
    uint64_t before = client->output, after = before + (uint64_t)delta;
    client->output = after;
    if (before <= FIXED_REPLY_BUFFER_BYTES && after <= FIXED_REPLY_BUFFER_BYTES)
        return false;
    redis->output_bytes += bytes_beyond_fixed_buffer(after) - bytes_beyond_fixed_buffer(before);
    return after > FIXED_REPLY_BUFFER_BYTES;
}

void client_limit_check(struct world *world, uint32_t id, uint32_t connection)
{
    struct store_client *client = client_find(world, id, connection);
    if (client == NULL || bytes_beyond_fixed_buffer(client->output) == 0 ||
        repl_replica_of(world, id, connection) != NULL)
        return;
    struct output_limit limits[OUTPUT_CLASSES];
    output_limits_read(parameter_text(world, id, STORE_OUTPUT_BUFFER_LIMIT), limits);
    const struct redis_client_state *state = redis_client_state_of(world, id, connection);
    bool is_subscriber = pubsub_is_subscriber(world, id, connection) ||
                         (state != NULL && redis_client_is_subscribed(state));
    const struct output_limit *limit = &limits[is_subscriber ? OUTPUT_PUBSUB : OUTPUT_NORMAL];
    if (!output_limit_exceeded(world, limit, bytes_beyond_fixed_buffer(client->output),
                               &client->soft_limit_reached_s))
        return;
    if (limit == &limits[OUTPUT_PUBSUB])
        trace(world, id, TRACE_SUBSCRIBER_CUT, tcp_peer(world, connection, id),
              bytes_beyond_fixed_buffer(client->output));
    client_limit_log(world, id, connection, client->output);
    pubsub_mark_slow_subscriber(world, id, connection);
    loop_closed(world, id, connection);
    tcp_close(world, connection, id);
}

/* As in clientsCron, a soft limit can also expire without any new reply. */
void clients_cron(struct world *world, uint32_t id)
{
    const struct store *redis = store_at(world, id);
    if (redis->output_bytes == 0)
        return;
    for (uint32_t i = redis->clients.count; i-- > 0;)
        client_limit_check(world, id, client_at(world, redis, i)->connection);
}

bool clients_sums_agree(const struct world *world, uint32_t id)
{
    const struct store *redis = store_at(world, id);
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < redis->clients.count; i++) {
        const struct store_client *client = client_at(world, redis, i);
        if (client->output != loop_output(world, id, client->connection))
            return false;
        bytes += bytes_beyond_fixed_buffer(client->output);
    }
    return bytes == redis->output_bytes;
}
