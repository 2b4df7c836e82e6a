/* What has really become of the end that accepted a connection. The other end cannot know this. */
#ifndef SIM_NET_TCP_TCP_REACHABILITY_H
#define SIM_NET_TCP_TCP_REACHABILITY_H

#include "sim/engine/world.h"

/* Returns whether its process is down or frozen, or the network is cut in either direction. */
bool tcp_is_unreachable(const struct world *world, uint32_t socket);
/* Returns whether its host or a firewall has forgotten the connection, which is permanent. */
bool tcp_is_half_open(const struct world *world, uint32_t socket);

#endif
