/*
 * The hook that supplies world.cost and the related metrics. Prices are in a file, which the
 * program can read but the simulator cannot.
 */
#ifndef SIM_PRICING_H
#define SIM_PRICING_H

#include "sim/engine/world.h"

/* The figures of a monthly bill. */
enum pricing_figure {
    PRICING_HOST_CENTS,
    PRICING_TRAFFIC_BYTES,
    PRICING_TRAFFIC_CENTS,
    PRICING_TOTAL_CENTS
};

/* Returns false if the figure is unknown. Any thread may call it. */
typedef bool pricing_function(const struct world *world, enum pricing_figure figure,
                              uint64_t *amount);

/* Call this before the first world runs. Without it, those metrics have no value. */
void pricing_set(pricing_function *function);

#endif
