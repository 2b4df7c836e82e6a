/*
 * Determines whether a component is reachable, and which error a command-line client prints if it
 * is not.
 *
 * The client is assumed to run outside all simulated machines. A machine is unreachable if it is
 * powered off or partitioned from all other machines.
 */
#ifndef SIM_REACHABILITY_H
#define SIM_REACHABILITY_H

#include "sim/engine/world.h"

enum reachability_status {
    REACHABILITY_OK,
    /* The machine is powered off, so the last router reports the host as unreachable. */
    REACHABILITY_NO_ROUTE,
    REACHABILITY_TIMED_OUT, /* The network drops packets sent to the machine. */
    REACHABILITY_REFUSED,   /* The machine is up, but the process is not. */
    /* The process is paused. Its kernel accepts the connection, but no response follows. */
    REACHABILITY_NO_RESPONSE
};

struct reachability {
    enum reachability_status status;
    uint64_t delay_ns; /* The time until the client reports the error, or TIME_NEVER if it hangs. */
};

struct reachability reachability_check(const struct world *world, uint32_t id);

/* Appends the error as the real client prints it. For example, redis-cli prints "Could not
 * connect to Redis at redis-1:6379: No route to host". Appends nothing for REACHABILITY_OK and
 * REACHABILITY_NO_RESPONSE. */
void reachability_append_error(struct text *text, const struct world *world, uint32_t id,
                               enum reachability_status status);

#endif
