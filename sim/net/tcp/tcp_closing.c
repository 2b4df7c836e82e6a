/*
 * Spaces out the closes of a process. See tcp_closing.h.
 */
#include "sim/net/tcp/tcp_closing.h"

#include "sim/net/tcp/tcp_inside.h"

#define SOCKET_CLOSE_NS 8500u /* TRUTH net.close.many */
/* This many closes take only about half a millisecond together, which is not worth an event for
 * each. */
#define IMMEDIATE_CLOSES 64u

bool tcp_closing_defer(struct world *world, uint32_t connection, unsigned e, bool send_reset)
{
    struct socket_owner *owner =
        tcp_owner_need(world, tcp_at(world, connection)->ends[e].component);
    if (owner == NULL)
        return false;
    if (owner->last_close_ns < world->now_ns) {
        owner->last_close_ns = world->now_ns;
        owner->immediate_closes = 0;
    }
    if (owner->immediate_closes < IMMEDIATE_CLOSES) {
        owner->immediate_closes++;
        return false;
    }
    const struct payload payload = {.u32 = {connection, e, send_reset}};
    owner->last_close_ns += SOCKET_CLOSE_NS;
    if (world_at(world, owner->last_close_ns, world->network, TCP_EVENT_CLOSE, &payload) == 0)
        return false;
    tcp_at(world, connection)->in_flight++; /* The connection must outlive the event. */
    return true;
}

void tcp_closing_handle_event(struct world *world, const struct event *event)
{
    const uint32_t connection = event->payload.u32[0];
    tcp_end_close_now(world, connection, event->payload.u32[1], event->payload.u32[2] != 0);
    tcp_at(world, connection)->in_flight--;
    tcp_release(world, connection);
}
