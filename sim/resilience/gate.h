/*
 * Declarations shared by the files in sim/resilience. A gate holds a caller's circuit breaker, rate
 * limiter, bulkhead and retry budget for one target.
 */
#ifndef SIM_RESILIENCE_GATE_H
#define SIM_RESILIENCE_GATE_H

#include "sim/resilience/mitigation.h"

/* Special values of retry_budget. Any other value is in thousandths of a percent. */
#define BUDGET_NONE    UINT64_MAX
#define BUDGET_ENVOY   2000001
#define BUDGET_GRPC    2000002
#define BUDGET_SECONDS 10 /* Lifetime of a deposit in Finagle's budget. */

/* Errors are counted by enum refusal. A half-open breaker has its own message, so it has an
 * extra slot. */
enum { GATE_HALF_OPEN_ERROR = REFUSAL_COUNT, GATE_ERRORS };

struct call_counts {
    uint32_t calls, failed, slow, slow_failed;
};

struct breaker {
    ref ring;      /* struct call_counts[size], with one entry per call or per second. */
    uint32_t size; /* 0 until the first result. */
    uint32_t is_time_based;
    enum breaker_state state;
    uint64_t head; /* Number of the latest call or second. */
    struct call_counts sum;
    uint64_t minimum_calls; /* Results needed before the breaker can change state. */
    uint64_t permits;       /* Permits issued while half-open. */
    uint64_t not_permitted;
    uint64_t since_ns; /* When the current state was entered. */
    event_id timer;
};

struct gate {
    char name[NAME_BYTES];
    struct breaker breaker;
    uint64_t cycle;           /* Current period of the rate limiter. */
    uint64_t permits_used;    /* Permits used in that period, including those reserved from later
                                 periods. */
    uint32_t bulkhead_used;   /* Attempts that hold a bulkhead slot. */
    uint32_t retrying;        /* Calls that are past their first attempt. */
    uint32_t active_attempts; /* Attempts that are in flight or waiting for a bulkhead slot. */
    uint32_t tokens_spent;    /* Spent part of gRPC's 10 tokens, in thousandths of a token. */
    struct row_list queue;    /* Calls waiting for the bulkhead. */
    uint64_t second;
    int64_t balance[BUDGET_SECONDS]; /* In thousandths of a percent of a retry. */
    uint64_t errors[GATE_ERRORS];
};

static inline struct gate *gate_at(const struct world *world, uint32_t id, uint32_t gate)
{
    return vector_at_sized(&world->region, &mitigations_of(world, id)->gates, gate - 1,
                           sizeof(struct gate));
}
static inline uint64_t mitigation_setting(const struct world *world, uint32_t id,
                                          enum mitigation_parameter setting)
{
    return parameter_get(world, id, mitigations_of(world, id)->first_parameter + (unsigned)setting);
}

/* breaker.c. The breaker's timer event carries the gate in u32[1]. */
bool breaker_permits(struct world *world, uint32_t id, uint32_t gate);
void breaker_record(struct world *world, uint32_t id, uint32_t gate, bool failed,
                    uint64_t elapsed_ns);
void breaker_on_timer(struct world *world, uint32_t id, uint32_t gate);
void breaker_apply_settings(struct world *world, uint32_t id, uint32_t gate);
void breaker_reset(struct world *world, uint32_t id, uint32_t gate);

/* limits.c. limiter_reserve returns false if the call is rejected, which takes effect only after
 * *wait_ns. */
bool limiter_reserve(const struct world *world, uint32_t id, struct gate *gate, uint64_t *wait_ns);
void budget_deposit(const struct world *world, uint32_t id, struct gate *gate);
void budget_record(struct gate *gate, bool failed);
bool budget_withdraw(const struct world *world, uint32_t id, struct gate *gate);

/* calls.c. Assigns free bulkhead slots to the waiting calls. */
void bulkhead_admit(struct world *world, uint32_t id, uint32_t gate);

void gate_log_error(struct world *world, uint32_t id, uint32_t gate, unsigned error);
/* Parses a list of exception names into one bit per enum refusal. Returns false if a name is
 * unknown, and leaves that name in `name`. */
bool exceptions_parse(const char *list, uint64_t *bits, char *word, size_t capacity);

#endif
