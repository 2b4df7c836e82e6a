/*
 * Finds the backend to which a hashing policy would send a client now, without changing any state.
 */
#ifndef SIM_BALANCER_HASHING_H
#define SIM_BALANCER_HASHING_H

#include "sim/engine/world.h"

/* Returns the server's component, or 0 if none is usable or the policy does not hash addresses. */
uint32_t balancer_address_owner(const struct world *world, uint32_t id, uint32_t address);

/* For policy=consistent: the position of an address on the ring, and the owner of a position. */
uint32_t balancer_ring_hash(const struct world *world, uint32_t id, uint32_t address);
uint32_t balancer_ring_owner(const struct world *world, uint32_t id, uint32_t hash);
/* Whether a server has a point in this range of positions, which may wrap around. */
bool balancer_ring_has_point(const struct world *world, uint32_t id, uint32_t server,
                             uint32_t start, uint32_t length);

#endif
