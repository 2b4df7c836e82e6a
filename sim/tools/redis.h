/* What the tools ask of a store. */
#ifndef SIM_TOOLS_REDIS_H
#define SIM_TOOLS_REDIS_H

#include "sim/engine/world.h"

/* It is a store, and answers a read or a write with an error now. */
bool redis_refuses(const struct world *world, uint32_t id, bool writes);

#endif
