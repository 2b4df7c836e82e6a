/* Detects half-open connections, which only one end still knows about. */
#ifndef SIM_NET_TCP_TCP_HALF_OPEN_H
#define SIM_NET_TCP_TCP_HALF_OPEN_H

#include "sim/engine/world.h"

/* Returns whether the component's end is established and has nothing to send while the other end
 * no longer exists. */
bool tcp_half_open(const struct world *world, uint32_t connection, uint32_t component);

#endif
