/* Creates and frees the state of clients that use the full RESP protocol. See client_state.h. */
#include "sim/redis/commands/tracking.h"

struct redis_client_state *redis_client_state_of(const struct world *world, uint32_t id,
                                                 uint32_t connection)
{
    const struct store_client *client = client_find(world, id, connection);
    return client == NULL || client->state == 0 ? NULL : arena_at(&world->region, client->state);
}

struct redis_client_state *redis_client_ensure(struct world *world, uint32_t id,
                                               uint32_t connection)
{
    struct store_client *client = client_find(world, id, connection);
    if (client == NULL)
        return NULL;
    if (client->state == 0) {
        uint32_t peer = tcp_peer(world, connection, id);
        client->state = arena_take(&world->region, sizeof(struct redis_client_state));
        if (client->state == 0)
            return NULL;
        *(struct redis_client_state *)arena_at(&world->region, client->state) =
            (struct redis_client_state){.connection = connection,
                                        .writer = peer,
                                        .client_id = client->client_id,
                                        .protocol = 2};
    }
    return arena_at(&world->region, client->state);
}

static void free_redis_client_state(struct world *world, uint32_t id, ref at)
{
    struct redis_client_state *state = arena_at(&world->region, at);
    transaction_discard(world, id, state);
    unsubscribe_all(world, id, state);
    tracker_disable(world, id, state);
    store_at(world, id)->visitors.monitors -= state->is_monitor;
    if (state->name_bytes != 0)
        arena_give(&world->region, state->name, (uint64_t)state->name_bytes + 1);
    arena_give(&world->region, at, sizeof *state);
}

void redis_client_close(struct world *world, uint32_t id, uint32_t connection)
{
    struct store_client *client = client_find(world, id, connection);
    blocked_discard(world, id, connection);
    if (client == NULL || client->state == 0)
        return;
    free_redis_client_state(world, id, client->state);
    client->state = 0;
}

void redis_clients_free_state(struct world *world, uint32_t id)
{
    struct store *redis = store_at(world, id);
    for (uint32_t i = 0; i < redis->clients.count; i++) {
        struct store_client *client = vector_at(&world->region, &redis->clients, i);
        if (client->state != 0)
            free_redis_client_state(world, id, client->state);
        client->state = 0;
    }
    blocked_discard(world, id, UINT32_MAX);
    shard_channels_unsubscribe_removed(world, id); /* This frees the slot bitmap. */
    redis->visitors = (struct visitors){0};
}
