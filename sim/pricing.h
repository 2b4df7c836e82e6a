/*
 * The hook that supplies the metric world.cost. Prices are in a file, which the program can read
 * but the simulator cannot.
 */
#ifndef SIM_PRICING_H
#define SIM_PRICING_H

#include "sim/engine/world.h"

/* Returns false if the monthly cost is unknown. Any thread may call it. */
typedef bool pricing_function(const struct world *world, uint64_t *cents);

/* Call this before the first world runs. Without it, world.cost has no value. */
void pricing_set(pricing_function *function);

#endif
