/* Chooses the key and the route of each client request. A request keeps both across retries. */
#ifndef SIM_CLIENT_IDENTITY_H
#define SIM_CLIENT_IDENTITY_H

#include "sim/route/mix.h"

struct request;

struct workload {
    /* A separate random stream, so that changing the mix does not change the keys. */
    struct stream routes;
    uint64_t decay; /* 2^-skew, with 32 fraction bits. */
    struct route_mix mix;
    uint32_t
        last_dequeued_write; /* With keys=oldest, no write up to this number is left to delete. */
};

/* Reads `route=` and `skew=` when the process starts and after each change. */
void workload_configure(struct world *world, uint32_t id);
/* Sets the key, ID and route of a new request whose type, user and write are already set. */
void request_identify(struct world *world, uint32_t id, struct request *request);
/* Records the end of an attempt if the request is being traced. `refusal` is 0 after a success. */
void request_trace_attempt(const struct world *world, const struct request *request,
                           unsigned refusal);

#endif
