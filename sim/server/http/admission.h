/*
 * Load shedding and warm-up of a server, and the injected faults that fail or delay its responses.
 */
#ifndef SIM_SERVER_ADMIT_H
#define SIM_SERVER_ADMIT_H

#include "sim/engine/world.h"

/* Special values of concurrency_limit=. */
#define LIMIT_NONE      0u
#define LIMIT_GRADIENT2 UINT64_MAX

/* Gradient2Limit of Netflix's concurrency-limits (TRUTH cures.shed.gradient2). */
struct gradient {
    uint64_t limit;      /* In millionths. */
    uint64_t average_ns; /* Long-term average of the response time. */
    uint64_t sum_ns;     /* Sum of the first samples, which use a simple average. */
    uint64_t samples;
};

void gradient_init(struct gradient *gradient);
/* Records a response time. `in_flight` is the number of requests in progress when the request
 * arrived, including itself. */
void gradient_sample(struct gradient *gradient, uint64_t latency_ns, uint64_t in_flight);
uint64_t gradient_limit(const struct gradient *gradient);

struct admission {
    uint64_t useless, shed;
    uint64_t in_flight; /* Admitted requests that have not finished. */
    uint64_t started;   /* Requests that this process has started. */
    struct gradient gradient;
    event_id timer; /* Timeout of the request that has waited longest. */
    uint64_t timer_ns;
};

/* The fail-answers and slow-answers faults. Like a bug, they survive a restart. */
struct spoiled {
    uint64_t fail_share, fail_status;
    uint64_t slow_share, slow_ns;
    struct stream draws;
};

struct job;
struct job_queue;

/* --- admission.c ------------------------------------------------------------------------------ */

void admit_begin(struct world *world, uint32_t id); /* Called when the process starts. */
void admit_end(struct world *world, uint32_t id);
/* Returns the current limit, or 0 if there is none. */
uint64_t admission_limit(const struct world *world, uint32_t id);
/* Returns false if the request is shed. */
bool admit_request(struct world *world, uint32_t id, struct job *job);
void admit_request_finished(struct world *world, uint32_t id, const struct job *job);
/* Responds with 503 to the first queued request if it has waited for queue_timeout, and
 * returns true if so. */
bool admit_expire_first(struct world *world, uint32_t id, struct job_queue *queue);
/* Returns the CPU time of the next request, given that a warm process needs `cost_ns`. */
uint64_t warmup_cost(struct world *world, uint32_t id, uint64_t cost_ns);

/* --- injected_faults.c ------------------------------------------------------------------------ */

/* Returns the status for a response that would otherwise be 200. */
uint32_t injected_fault_status(struct world *world, uint32_t id);
uint64_t injected_fault_delay(struct world *world, uint32_t id);
const struct spoiled *injected_faults_of(const struct world *world, uint32_t id);

#endif
