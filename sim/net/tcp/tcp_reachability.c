/* Inspects the far end of a connection. See tcp_reachability.h. */
#include "sim/net/tcp/tcp_reachability.h"

#include "sim/net/tcp/tcp_state.h"
#include "sim/net/way.h"

bool tcp_is_unreachable(const struct world *world, uint32_t socket)
{
    const struct connection *connection = tcp_at(world, socket);
    const struct component *peer = component_at(world, connection->ends[1].component);
    return !peer->up || peer->paused || way_at(world, connection->ways[0])->cut != 0 ||
           way_at(world, connection->ways[1])->cut != 0;
}

static bool tcp_end_is_gone(const struct tcp_end *end)
{
    return end->state == TCP_CLOSED || (end->flags & END_FORGOTTEN) != 0;
}

bool tcp_is_half_open(const struct world *world, uint32_t socket)
{
    return tcp_end_is_gone(&tcp_at(world, socket)->ends[1]);
}

bool tcp_has_lost_opener(const struct world *world, uint32_t socket)
{
    return tcp_end_is_gone(&tcp_at(world, socket)->ends[0]);
}
