/* A read-only view of the requests in a route, for screens and reports. */
#ifndef SIM_ROUTE_VIEW_H
#define SIM_ROUTE_VIEW_H

#include "sim/engine/world.h"

/* What a request on a line is doing. */
enum run_wait : uint8_t {
    RUN_WAIT_NONE, /* The request is using the CPU, or its statement or command is in flight. */
    RUN_WAIT_POOL,
    RUN_WAIT_LOCK,
    RUN_WAIT_ROW_LOCK,
    RUN_WAIT_CACHE_FILL,
    RUN_WAIT_SLEEP,
    RUN_WAIT_RESPONSE, /* Waiting for another server or a broker. */
    RUN_WAIT_RETRY,    /* A retry delay, a rate limiter or a bulkhead. */
    RUN_WAITS_COUNT
};

struct line_view {
    uint32_t requests;                 /* Requests on the line now, in all processes. */
    uint32_t waiting[RUN_WAITS_COUNT]; /* The same requests, by what they are doing. */
    uint64_t executions;               /* How often the line has finished. */
    uint64_t mean_ns;                  /* The mean time of those executions. */
    uint64_t iterations;               /* The mean number of iterations of `for`, rounded. */
};

/* Fills one entry for each line of a definition, and returns their number (at most 32). The
 * definition is a route's current one or a process's shorthand, and an edit keeps the figures of
 * unchanged lines. sim/ledger/anomalies.h has the anomalies of each line. */
uint32_t route_view(const struct world *world, ref definition, struct line_view *lines);

struct process_view {
    /* The process's requests. A row lock wait counts as running. */
    uint32_t waiting[RUN_WAITS_COUNT];
    /* The progress of the oldest request in a `for` loop of calls.  The total is 0 without one. */
    uint32_t calls_done, calls_total;
    /* The result of the latest `select` of the request that is furthest into its transaction. */
    int64_t value_read;
    bool has_read;
};

/* Returns false if the component cannot run routes now. */
bool route_view_process(const struct world *world, uint32_t id, struct process_view *view);

/* Returns the name of a route's outcome `index` and how many runs ended with it, or NULL after the
 * last one.  Index 0 is `ok`. */
const char *route_outcome_at(const struct world *world, uint32_t id, unsigned index,
                             uint64_t *runs);

#endif
