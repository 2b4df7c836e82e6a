/* Creates and frees the state of clients that use the full RESP protocol. See client_state.h. */
#include "sim/redis/commands/tracking.h"

struct redis_client_state *redis_client_state_of(const struct world *world, uint32_t id,
                                                 uint32_t connection)
{
    const struct store_client *client = client_find(world, id, connection);
    return client == NULL || client->visitor == 0 ? NULL
                                                  : arena_at(&world->region, client->visitor);
}

struct redis_client_state *redis_client_ensure(struct world *world, uint32_t id,
                                               uint32_t connection)
{
    struct store_client *client = client_find(world, id, connection);
    if (client == NULL)
        return NULL;
    if (client->visitor == 0) {
        uint32_t peer = tcp_peer(world, connection, id);
        client->visitor = arena_take(&world->region, sizeof(struct redis_client_state));
        if (client->visitor == 0)
            return NULL;
        *(struct redis_client_state *)arena_at(&world->region, client->visitor) =
            (struct redis_client_state){
                .connection = connection, .guest = peer, .number = client->number, .protocol = 2};
    }
    return arena_at(&world->region, client->visitor);
}

static void free_redis_client_state(struct world *world, uint32_t id, ref at)
{
    struct redis_client_state *visitor = arena_at(&world->region, at);
    transaction_forget(world, id, visitor);
    subscriptions_forget(world, id, visitor);
    tracker_forget(world, id, visitor);
    store_at(world, id)->visitors.monitors -= visitor->monitors;
    if (visitor->name_bytes != 0)
        arena_give(&world->region, visitor->name, (uint64_t)visitor->name_bytes + 1);
    arena_give(&world->region, at, sizeof *visitor);
}

void redis_client_close(struct world *world, uint32_t id, uint32_t connection)
{
    struct store_client *client = client_find(world, id, connection);
    waiting_forget(world, id, connection);
    if (client == NULL || client->visitor == 0)
        return;
    free_redis_client_state(world, id, client->visitor);
    client->visitor = 0;
}

void redis_clients_free_state(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    for (uint32_t i = 0; i < store->clients.count; i++) {
        struct store_client *client = vector_at(&world->region, &store->clients, i);
        if (client->visitor != 0)
            free_redis_client_state(world, id, client->visitor);
        client->visitor = 0;
    }
    waiting_forget(world, id, UINT32_MAX);
    shards_leave(world, id); /* This frees the slot bitmap. */
    store->visitors = (struct visitors){0};
}
