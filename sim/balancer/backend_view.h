/*
 * A read-only snapshot of a load balancer's backends: their health checks and the requests that are
 * waiting to connect.
 */
#ifndef SIM_BALANCER_BACKEND_VIEW_H
#define SIM_BALANCER_BACKEND_VIEW_H

#include "sim/engine/world.h"

struct backend_view {
    uint32_t balancer, server;  /* Component IDs. */
    bool up;                    /* The health as the balancer sees it. */
    bool check_timed_out;       /* The last health check timed out. */
    uint32_t contrary_checks;   /* Consecutive checks whose result contradicts `up`. */
    uint32_t connecting;        /* Requests that are waiting for a connection. */
    uint64_t oldest_connect_ns; /* How long the oldest of those requests has waited. */
    uint64_t check_age_ns;      /* The age of the check in progress, or 0 if there is none. */
    uint64_t changed_ns;        /* When the backend was last marked up or down. */
};

/* Returns how many rows were filled. */
uint32_t backend_views_fill(const struct world *world, uint32_t balancer, struct backend_view *rows,
                            uint32_t max_rows);

#endif
