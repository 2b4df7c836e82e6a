/* Asks for the memory of a client before a request needs it (sim/ahead.c). */
#ifndef SIM_CLIENT_CLIENT_AHEAD_H
#define SIM_CLIENT_CLIENT_AHEAD_H

#include "sim/engine/world.h"

void client_ask_ahead(const struct world *world, uint32_t id, unsigned step);

#endif
