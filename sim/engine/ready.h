/* Reports whether a component may receive new requests, according to its probes (sim/probe). */
#ifndef SIM_ENGINE_READY_H
#define SIM_ENGINE_READY_H

#include "sim/engine/world.h"

/* Returns true if the component has a readinessProbe or startupProbe, and either that probe is
 * not passing or the process has exited. Balancers check this whenever they pick a backend. */
static inline bool component_is_unready(const struct world *world, uint32_t id)
{
    return component_at(world, id)->restart.unready != 0;
}

/* The Kubernetes Ready condition: the process is running and its probes, if any, pass. */
static inline bool component_is_ready(const struct world *world, uint32_t id)
{
    return component_at(world, id)->up && !component_is_unready(world, id);
}

#endif
