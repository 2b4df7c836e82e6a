/* What the files of the cures share: the state before one target. */
#ifndef SIM_RESILIENCE_GATE_H
#define SIM_RESILIENCE_GATE_H

#include "sim/resilience/mitigation.h"

#define BUDGET_NONE    UINT64_MAX /* the words of retry_budget; else thousandths of a percent */
#define BUDGET_ENVOY   2000001
#define BUDGET_GRPC    2000002
#define BUDGET_SECONDS 10 /* Finagle's deposits last so long */

/* Errors are counted by enum refusal; a half-open breaker has words of its own. */
enum { GATE_HALF_OPEN_ERROR = REFUSAL_COUNT, GATE_ERRORS };

struct results {
    uint32_t calls, failed, slow, slow_failed;
};

struct breaker {
    ref ring;      /* struct results[size]: one for each call, or second */
    uint32_t size; /* 0: no result yet */
    uint32_t by_time;
    uint32_t state; /* enum breaker_state */
    uint64_t head;  /* the call or the second that came last */
    struct results sum;
    uint64_t minimum; /* of results for a decision */
    uint64_t permits; /* given out while half-open */
    uint64_t not_permitted;
    uint64_t since_ns; /* in this state */
    event_id timer;
};

struct gate {
    char name[NAME_BYTES];
    struct breaker breaker;
    uint64_t cycle;        /* of the rate limiter: the period, ... */
    uint64_t taken;        /* ... and its permits that are gone, with those of later ones */
    uint32_t inside;       /* attempts that have a place in the bulkhead */
    uint32_t retrying;     /* calls that are past their first attempt */
    uint32_t timed;        /* attempts that are under way or wait for a place */
    uint32_t tokens_gone;  /* thousandths, of gRPC's ten */
    struct row_list queue; /* calls before the bulkhead */
    uint64_t second;
    int64_t balance[BUDGET_SECONDS]; /* thousandths of a percent of a retry */
    uint64_t errors[GATE_ERRORS];
};

static inline struct gate *gate_at(const struct world *world, uint32_t id, uint32_t gate)
{
    return vector_at_sized(&world->region, &mitigations_of(world, id)->gates, gate - 1,
                           sizeof(struct gate));
}
static inline uint64_t cure_get(const struct world *world, uint32_t id,
                                enum mitigation_parameter which)
{
    return parameter_get(world, id, mitigations_of(world, id)->first + (unsigned)which);
}

/* breaker.c.  Its timer's event has the gate in u32[1]. */
bool breaker_permits(struct world *world, uint32_t id, uint32_t gate);
void breaker_record(struct world *world, uint32_t id, uint32_t gate, bool failed, uint64_t took_ns);
void breaker_timer(struct world *world, uint32_t id, uint32_t gate);
void breaker_changed(struct world *world, uint32_t id, uint32_t gate);
void breaker_forget(struct world *world, uint32_t id, uint32_t gate);

/* limits.c.  False: the call is refused, but only after its wait. */
bool limiter_reserve(const struct world *world, uint32_t id, struct gate *gate, uint64_t *wait_ns);
void budget_deposit(const struct world *world, uint32_t id, struct gate *gate);
void budget_record(struct gate *gate, bool failed);
bool budget_withdraw(const struct world *world, uint32_t id, struct gate *gate);

/* calls.c: who waits before the bulkhead gets the places that are free. */
void bulkhead_admit(struct world *world, uint32_t id, uint32_t gate);

/* descriptions.c */
void gate_log_error(struct world *world, uint32_t id, uint32_t gate, unsigned error);
/* The bits of the refusals that a list of exceptions names; false: `word` is unknown. */
bool exceptions_read(const char *list, uint64_t *bits, char *word, size_t room);

#endif
