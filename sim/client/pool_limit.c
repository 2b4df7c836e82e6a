/* Limits how many connections a client may open, and stalls reading on some of them. */
#include "sim/client/users.h"
#include "sim/client/places.h"
#include "sim/engine/minmax.h"

uint32_t pool_limit(const struct world *world, uint32_t id)
{
    return (uint32_t)parameter_get(world, id, CLIENT_CONNECTIONS);
}

/* Simulated users share `connections` evenly, and each gets at least one. */
static uint32_t target_limit(const struct world *world, uint32_t id)
{
    uint32_t user_count = client_of(world, id)->people.count, limit = pool_limit(world, id);
    return user_count != 0 ? (limit + user_count - 1) / user_count : limit;
}

/* Returns how many of the waiting requests a connection will serve once it is open. */
static uint64_t waiters_per_connection(const struct world *world, uint32_t id)
{
    if (parameter_get(world, id, CLIENT_KEEPALIVE) == 0)
        return 0; /* It already has its request. */
    if (client_publishes(world, id))
        return UINT32_MAX;
    return http_has_streams((enum http_version)parameter_get(world, id, CLIENT_HTTP)) ? H2_STREAMS
                                                                                      : 1;
}

bool target_needs_more(const struct world *world, uint32_t id, uint32_t i)
{
    const struct target *target = target_at(world, client_of(world, id), i);
    return target->connecting_count * waiters_per_connection(world, id) < target->waiting_count &&
           target->place_count < target_limit(world, id) && !world->region.full;
}

bool target_has_too_many(const struct world *world, uint32_t id, uint32_t i)
{
    const struct client *c = client_of(world, id);
    return target_at(world, c, i)->place_count > target_limit(world, id) ||
           (c->people.count != 0 && users_has_excess_connection(world, id, i));
}

/* In an overload, timeouts close connections so fast that the server's accept queue drops SYNs. If
 * those attempts kept all of the client's connections, the server would go idle, whereas real users
 * do not wait for each other. An attempt has lost its SYN if a later one was accepted. */
void pool_grow_after_lost_syn(struct world *world, uint32_t id, const struct place *attempt)
{
    const struct client *client = client_of(world, id);
    const uint64_t *file = arena_at(&world->region, component_at(world, id)->file);
    if (file[CLIENT_CONNECTIONS] != CLIENT_CONNECTIONS_AUTO ||
        parameter_get(world, id, CLIENT_OP) != CLIENT_OP_HTTP || client_closed_loop(world, id) ||
        client->people.count != 0)
        return;

    if (client->last_accepted_ns > attempt->since_ns &&
        client->first.waiting_count > pool_limit(world, id))
        parameter_put(world, id, CLIENT_CONNECTIONS,
                      min_u64(client->in_flight, client_parameters[CLIENT_CONNECTIONS].maximum));
}

void pool_stall(struct world *world, uint32_t id, uint32_t count)
{
    const struct client *c = client_of(world, id);
    for (uint32_t i = 1; i <= c->place_limit; i++) {
        const struct place *conn = place_at(world, c, i);
        if (conn->state != PLACE_OPEN || quic_is(conn->on.socket))
            continue;
        tcp_set_reading(world, conn->on.socket, id, count == 0);
        count -= count != 0;
    }
}
