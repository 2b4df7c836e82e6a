/* Sends a chat user's heartbeats, and gives up a silent connection. See heartbeat.h. */
#include "sim/client/heartbeat.h"

#include "sim/client/crowd.h"
#include "sim/net/tcp/tcp_tell.h"

#define CLIENT_HEARTBEAT_TOLERANCE 2 /* This is stompjs's heartbeatToleranceMultiplier. */

struct client_heartbeat {
    event_id timer;
    uint64_t interval_ns;
};

static struct client_heartbeat *client_heartbeat_at(const struct world *world, uint32_t id,
                                                    uint32_t number)
{
    return vector_at(&world->region, &client_of(world, id)->crowd.heartbeats, number - 1);
}

void client_heartbeat_start(struct world *world, uint32_t id, uint32_t number, uint64_t interval_ns)
{
    if (interval_ns == 0 || !vector_reach(&world->region, &client_of(world, id)->crowd.heartbeats,
                                          number - 1, sizeof(struct client_heartbeat)))
        return;

    struct client_heartbeat *heartbeat = client_heartbeat_at(world, id, number);
    heartbeat->interval_ns = interval_ns;
    heartbeat->timer = world_after(world, interval_ns, id, CLIENT_EVENT_HEARTBEAT,
                                   &(struct payload){.u32 = {number}});
}

void client_heartbeat_stop(struct world *world, uint32_t id, uint32_t number)
{
    if (number <= client_of(world, id)->crowd.heartbeats.count)
        world_cancel_timer(world, &client_heartbeat_at(world, id, number)->timer);
}

void client_heartbeat_on_timer(struct world *world, uint32_t id, uint32_t number)
{
    static const struct message frame = {.bytes = WS_MASKED_HEARTBEAT_BYTES, .type = WS_HEARTBEAT};
    const struct client *client = client_of(world, id);
    const uint32_t socket = member_at(world, client, number)->socket;
    const uint64_t interval_ns = client_heartbeat_at(world, id, number)->interval_ns;

    client_heartbeat_start(world, id, number, interval_ns);
    if (client->state != CLIENT_RUNNING)
        return;

    tcp_send(world, socket, id, &frame);
    if (tcp_silence_ns(world, socket, id) > CLIENT_HEARTBEAT_TOLERANCE * interval_ns)
        member_abandon(world, id, number);
}

void client_heartbeat_clear(struct world *world, uint32_t id)
{
    struct vector *heartbeats = &client_of(world, id)->crowd.heartbeats;
    for (uint32_t number = 1; number <= heartbeats->count; number++)
        client_heartbeat_stop(world, id, number);
    vector_clear(&world->region, heartbeats);
}
