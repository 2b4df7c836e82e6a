/* What TCP calls of the wire: one call where a segment enters its way, one where it leaves it. */
#ifndef SIM_NET_WIRE_INSIDE_H
#define SIM_NET_WIRE_INSIDE_H

#include "sim/net/tcp/tcp_state.h"
#include "sim/net/way.h"
#include "sim/net/wire.h"

static inline bool wire_is_heard(const struct world *world)
{
    return world->outside != NULL && world->outside->wire != NULL;
}

/* The segment was sent; `trip` says what became of it. */
void wire_sent(struct world *world, const struct segment *segment, uint32_t way_index,
               const struct trip *trip, bool again);

/* It came out of its way and was dealt with; `fate` is what way_delivers said. */
void wire_came(struct world *world, const struct segment *segment, uint32_t way_index,
               unsigned fate);

#endif
