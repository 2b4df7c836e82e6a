/* The share of the clients and of external apps in the figures of sim/impact_figures.h. */
#ifndef SIM_CLIENT_CLIENT_IMPACT_H
#define SIM_CLIENT_CLIENT_IMPACT_H

#include "sim/engine/world.h"

/* A success that takes longer than this is slow. */
#define SLOW_RESPONSE_NS SECOND_NS

struct client_impact {
    uint64_t lost, duplicated; /* These two count a chat's deliveries. */
    uint64_t failed, logged_out, slow;
};

/* Sums all clients since 0 s, including those that were removed. */
struct client_impact client_impact_total(const struct world *world);
/* Keeps the figures of a client or an external app that is about to be removed. */
void client_impact_retain(struct world *world, uint32_t id);

#endif
