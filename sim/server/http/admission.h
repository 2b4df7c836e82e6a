/*
 * What a server does about too many requests, and the faults that spoil its answers.
 */
#ifndef SIM_SERVER_ADMIT_H
#define SIM_SERVER_ADMIT_H

#include "sim/engine/world.h"

/* Values of concurrency_limit= that are no numbers. */
#define LIMIT_NONE      0u
#define LIMIT_GRADIENT2 UINT64_MAX

/* Gradient2Limit of Netflix's concurrency-limits (TRUTH cures.shed.gradient2). */
struct gradient {
    uint64_t limit;    /* in millionths */
    uint64_t usual_ns; /* the long average of the answers' times */
    uint64_t sum_ns;   /* of the first answers, which are averaged plainly */
    uint64_t samples;
};

void gradient_begin(struct gradient *gradient);
/* An answer took so long; `in_flight` were under way when its request came, itself included. */
void gradient_sample(struct gradient *gradient, uint64_t took_ns, uint64_t in_flight);
uint64_t gradient_limit(const struct gradient *gradient);

struct admission {
    uint64_t useless, shed;
    uint64_t in_flight; /* requests that were let in and are not over */
    uint64_t worked;    /* requests that this process has begun */
    struct gradient gradient;
    event_id timer; /* for the request that waits the longest */
    uint64_t timer_ns;
};

/* fail-answers and slow-answers: they outlive the process, as a bug does. */
struct spoiled {
    uint64_t fail_share, status;
    uint64_t slow_share, slow_ns;
    struct stream draws;
};

struct job;
struct job_queue;

/* --- admission.c
 * ---------------------------------------------------------------------------------- */

void admit_begin(struct world *world, uint32_t id); /* the process starts */
void admit_end(struct world *world, uint32_t id);
uint64_t admit_limit(const struct world *world, uint32_t id);          /* now; 0: none */
bool admit_request(struct world *world, uint32_t id, struct job *job); /* false: it is shed */
void admit_over(struct world *world, uint32_t id, const struct job *job);
/* Answers the first of the queue 503 when it has waited for queue_timeout; true: it did. */
bool admit_expires(struct world *world, uint32_t id, struct job_queue *queue);
/* The CPU time of the next request, which takes a warm process `cost_ns`. */
uint64_t warmup_cost(struct world *world, uint32_t id, uint64_t cost_ns);

/* --- injected_faults.c
 * -------------------------------------------------------------------------------- */

uint32_t spoiled_status(struct world *world, uint32_t id); /* of an answer that would be 200 */
uint64_t spoiled_delay(struct world *world, uint32_t id);
const struct spoiled *spoiled_of(const struct world *world, uint32_t id);

#endif
