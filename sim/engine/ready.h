/* Whether a part may be given new requests, as its probes say (sim/probe). */
#ifndef SIM_ENGINE_READY_H
#define SIM_ENGINE_READY_H

#include "sim/engine/world.h"

/* It has a readinessProbe or a startupProbe that does not pass now, or its process has ended.
 * Never true of a part without them.  Balancers ask whenever they choose. */
static inline bool part_is_unready(const struct world *world, uint32_t id)
{
    return component_at(world, id)->restart.unready != 0;
}

/* Kubernetes's Ready: it runs, and its probes, if it has any, pass. */
static inline bool part_is_ready(const struct world *world, uint32_t id)
{
    return component_at(world, id)->up && !part_is_unready(world, id);
}

#endif
