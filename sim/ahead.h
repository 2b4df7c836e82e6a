/* Worlds that do not fit the processor's caches: memory is asked for before events need it. */
#ifndef SIM_AHEAD_H
#define SIM_AHEAD_H

#include "sim/engine/world.h"
#include "sim/net/quic/quic.h"

#define COMPONENTS_MANY 1500 /* in a smaller world, asking costs more than it saves */

static inline bool event_is_of_tcp(const struct event *event)
{
    return event->kind >> 8 == KIND_NETWORK && event_what(event) < QUIC_EVENT_FIRST;
}

void ahead_of_parts(const struct world *world);

/* Before each event, for those that follow it. */
static inline void ask_ahead(const struct world *world)
{
    if (world->region.slabs[SLAB_COMPONENT].live >= COMPONENTS_MANY)
        ahead_of_parts(world);
}

#endif
