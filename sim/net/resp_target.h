/* Determines whether the target of a call uses Redis's protocol, RESP. */
#ifndef SIM_NET_RESP_TARGET_H
#define SIM_NET_RESP_TARGET_H

#include "sim/engine/world.h"

/* Returns whether the component is Redis, or a TCP balancer in front of Redis. */
bool resp_is_target(const struct world *world, uint32_t id);

#endif
