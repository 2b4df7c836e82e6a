/* Connections that only one end still knows of. */
#ifndef SIM_NET_TCP_TCP_HALF_OPEN_H
#define SIM_NET_TCP_TCP_HALF_OPEN_H

#include "sim/engine/world.h"

/* The component's end is established and has nothing to send, and the other end is gone. */
bool tcp_half_open(const struct world *world, uint32_t connection, uint32_t component);

#endif
