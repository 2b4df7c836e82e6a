/* A balancer's servers for who looks at the world: how their checks go, and who waits for them. */
#ifndef SIM_BALANCER_BACKEND_VIEW_H
#define SIM_BALANCER_BACKEND_VIEW_H

#include "sim/engine/world.h"

struct backend_view {
    uint32_t balancer, server; /* components */
    bool up;                   /* as the balancer believes */
    bool silent;               /* the last check ended by its timeout */
    uint32_t against;          /* checks in a row that say otherwise than `up` */
    uint32_t connecting;       /* requests that wait for a connection to it ... */
    uint64_t connects_ns;      /* ... the first of them for so long */
    uint64_t checks_ns;        /* a check is under way for so long; 0: none is */
    uint64_t changed_ns;       /* when it was taken out, or in */
};

/* Returns how many rows were filled. */
uint32_t backend_views(const struct world *world, uint32_t balancer, struct backend_view *rows,
                       uint32_t most);

#endif
