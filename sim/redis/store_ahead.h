/* Asks for the memory of a store before a command needs it (sim/ahead.c). */
#ifndef SIM_REDIS_STORE_AHEAD_H
#define SIM_REDIS_STORE_AHEAD_H

#include "sim/engine/world.h"

void store_ask_ahead(const struct world *world, uint32_t id, unsigned step);

#endif
