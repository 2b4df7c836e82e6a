/* What has really become of the end that accepted a connection, which the other cannot know. */
#ifndef SIM_NET_TCP_TCP_REACHABILITY_H
#define SIM_NET_TCP_TCP_REACHABILITY_H

#include "sim/engine/world.h"

/* Returns whether its process is down or frozen, or the network is cut in either direction. */
bool tcp_is_unreachable(const struct world *world, uint32_t socket);
/* Returns whether its host or a firewall has forgotten the connection, which is permanent. */
bool tcp_is_half_open(const struct world *world, uint32_t socket);
/* Returns the same for the end that opened the connection, as when a proxy has lost power. */
bool tcp_has_lost_opener(const struct world *world, uint32_t socket);

#endif
