/*
 * Implements maxIdleTime and evictInBackground for a client's HTTP connections. See
 * sim/outbound/idle.h.
 */
#ifndef SIM_CLIENT_POOL_IDLE_H
#define SIM_CLIENT_POOL_IDLE_H

#include "sim/client/client.h"

static inline bool pool_limits_idle_time(const struct world *world, uint32_t id)
{
    return parameter_get(world, id, CLIENT_HTTP_POOL + IDLE_MAX_TIME) != 0 &&
           parameter_get(world, id, CLIENT_OP) == CLIENT_OP_HTTP;
}

/* Checks the connection that a request is about to use.  Returns true if it has been closed. */
bool pool_evict_idle_connection_on_acquire(struct world *world, uint32_t id, uint32_t index);
void pool_evict_idle_in_background(struct world *world, uint32_t id);

#endif
