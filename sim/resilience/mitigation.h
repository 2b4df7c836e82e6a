/*
 * What a caller puts around its calls, by the rules of Resilience4j 2.3 and in Spring Boot's order:
 * Retry ( CircuitBreaker ( RateLimiter ( time-out ( Bulkhead ( call ))))).
 *
 * Client, server and worker have `struct mitigations` at the start of their state (in `struct
 * pools`), and in it a gate for each target.  While mitigations_are_on, the owner hands each call
 * to mitigation_call, and at the end of each event does what mitigation_next says until that is
 * false; it sends, keeps the time-out, and tells mitigation_answered.  Nothing calls back, and
 * nothing moves but in mitigation_next: a paused process does not ask.  While they are off, it
 * sends by itself and counts `attempts`.
 */
#ifndef SIM_RESILIENCE_MITIGATION_H
#define SIM_RESILIENCE_MITIGATION_H

#include "sim/engine/random.h"
#include "sim/engine/row_list.h"
#include "sim/engine/trace.h"
#include "sim/engine/world.h"

/* The order of MITIGATION_PARAMETER_ROWS (mitigation_parameters.h). */
enum mitigation_parameter {
    MITIGATION_BREAKER,
    MITIGATION_WINDOW_TYPE,
    MITIGATION_WINDOW_SIZE,
    MITIGATION_MINIMUM_CALLS,
    MITIGATION_FAILURE_RATE,
    MITIGATION_SLOW_DURATION,
    MITIGATION_SLOW_RATE,
    MITIGATION_OPEN_WAIT,
    MITIGATION_HALF_OPEN_CALLS,
    MITIGATION_AUTOMATIC,
    MITIGATION_RATE_LIMIT,
    MITIGATION_LIMIT_FOR_PERIOD,
    MITIGATION_LIMIT_PERIOD,
    MITIGATION_LIMIT_WAIT,
    MITIGATION_BULKHEAD,
    MITIGATION_CONCURRENT,
    MITIGATION_BULKHEAD_WAIT,
    MITIGATION_BUDGET,
    MITIGATION_IGNORE,
    MITIGATION_ATTEMPTS,
    MITIGATION_WAIT,
    MITIGATION_MULTIPLIER,
    MITIGATION_RANDOMIZED,
    MITIGATION_ENABLE_BACKOFF,
    MITIGATION_ENABLE_RANDOMIZED,
    MITIGATION_MAX_WAIT,
    MITIGATION_RETRY_IGNORE,
    MITIGATION_BREAKER_IGNORE,
    MITIGATION_PARAMETERS
};
/* The order of MITIGATION_RETRY_ROWS, and of a client's own rows. */
enum mitigation_retry_parameter {
    MITIGATION_RETRY,
    MITIGATION_RETRY_DELAY,
    MITIGATION_BACKOFF,
    MITIGATION_RETRY_DELAY_MAX,
    MITIGATION_JITTER,
    MITIGATION_RETRY_PARAMETERS
};

enum breaker_state { BREAKER_CLOSED, BREAKER_HALF_OPEN, BREAKER_OPEN };
#define BREAKER_STATES "closed|half_open|open" /* for a kind's metric_named */

/* What the words of both spellings come to. */
struct mitigation_rules {
    uint64_t retries;                         /* UINT64_MAX: unlimited */
    uint64_t delay_ns, multiplier, jitter;    /* thousandths, 0 none; thousandths of a percent */
    uint64_t limit, period_ns, limit_wait_ns; /* limit 0: no rate limiter */
    uint64_t concurrent;                      /* UINT64_MAX: no bulkhead */
    uint64_t ignored;                         /* a bit for each enum refusal that is not retried */
    uint64_t unrecorded;                      /* The same, for those that the breaker ignores. */
    uint64_t backoff_max_ns, wait_max_ns;     /* Limits of a delay before and after its jitter. */
};

struct mitigations {
    uint64_t attempts, opened, not_permitted, rate_limited, bulkhead_full, withheld;
    uint64_t open_ns;   /* of breakers that are open no more */
    uint64_t period_ns; /* the rate limiters count their periods from here */
    struct mitigation_rules rules;
    struct stream jitter;
    struct vector gates, calls;
    struct vector failures;      /* Failed requests that no gate has counted (descriptions.c). */
    struct row_list ready, free; /* of the calls */
    uint16_t first, first_retry;
    uint8_t event, on;
    uint16_t status; /* Of the last HTTP response that was an error. */
    uint32_t
        overruled; /* a bit for each enum mitigation_parameter whose short word was set after it */
    uint32_t unused;
};

static inline struct mitigations *mitigations_of(const struct world *world, uint32_t id)
{
    return (struct mitigations *)component_state(world, id);
}
/* Some word asks for them.  A client's plain `retry=` does not: it retries by itself. */
static inline bool mitigations_are_on(const struct world *world, uint32_t id)
{
    return mitigations_of(world, id)->on != 0;
}

/* --- from the owner's `struct kind` ----------------------------------------------------------- */

/* Where its two groups of rows begin, and the number of the events that go to mitigations_event.
 * After pools_init, which clears this state. */
void mitigations_init(struct world *world, uint32_t id, unsigned first, unsigned first_retry,
                      unsigned event);
bool mitigations_check(const struct world *world, const uint64_t *values, unsigned first,
                       struct error *error);
void mitigations_start(struct world *world, uint32_t id);
void mitigations_changed(struct world *world, uint32_t id,
                         unsigned parameter); /* any of the owner's */
void mitigations_event(struct world *world, uint32_t id, const struct event *event);
void mitigations_gone(struct world *world,
                      uint32_t id); /* all calls are forgotten, breakers closed */
void mitigations_removed(struct world *world, uint32_t id);

/* --- calls ------------------------------------------------------------------------------------ */

/* The gate before the target of this name, made at first use; 0: the region is full. */
uint32_t mitigation_gate(struct world *world, uint32_t id, const char *name);
/* A call with all its attempts, `tries` of which were made before; 0: the region is full. */
uint32_t mitigation_call(struct world *world, uint32_t id, uint32_t gate, uint64_t caller,
                         uint32_t tries);
/* A single attempt that passes only the circuit breaker; 0: the region is full. */
uint32_t mitigation_call_breaker_only(struct world *world, uint32_t id, uint32_t gate,
                                      uint64_t caller);

enum mitigation_step {
    MITIGATION_TIMED, /* the time-out of an attempt begins; one of the next three follows */
    MITIGATION_SEND,  /* the attempt goes out */
    MITIGATION_AGAIN, /* it was refused here: its time-out is off, and there will be another attempt
                       */
    MITIGATION_FAILED, /* it was refused here for good: the call is no more */
};
struct cure_turn {
    uint64_t caller;
    uint32_t call;
    uint32_t tries; /* with this one */
    enum mitigation_step step;
    enum refusal why; /* of the last two steps */
};
bool mitigation_next(struct world *world, uint32_t id, struct cure_turn *turn);
static inline bool mitigation_has_next(const struct world *world, uint32_t id)
{
    return mitigations_of(world, id)->ready.first != 0;
}

enum mitigation_end {
    MITIGATION_OVER,     /* the call is no more */
    MITIGATION_WITHHELD, /* the same, because the budget had no retry for it */
    MITIGATION_RETRIED   /* mitigation_next will bring its next attempt */
};
/* An attempt has ended, at any time after MITIGATION_TIMED.  why: 0 well, or an enum refusal. */
enum mitigation_end mitigation_answered(struct world *world, uint32_t id, uint32_t call,
                                        unsigned why);
/* Its caller wants it no more, wherever it is; it counts as nothing. */
void mitigation_drop(struct world *world, uint32_t id, uint32_t call);

/* The wait after so many attempts. */
uint64_t mitigation_retry_delay(const struct world *world, uint32_t id, struct stream *jitter,
                                uint64_t tries);

/* --- what people see -------------------------------------------------------------------------- */

/* The answer of GET /actuator/circuitbreakers, with a newline: of the gates that were made. */
void mitigations_add_actuator(struct text *text, const struct world *world, uint32_t id);
/* Rows of `report errors`: what its callers got in the end, from the target `only` (NULL: any).
 * `heading` comes before the first; false: there is none. */
bool mitigations_add_errors(struct text *text, const struct world *world, uint32_t id,
                            const char *only, const char *heading);
/* Counts a request to `target` that failed for good, for `report errors`.  Its HTTP status is the
 * one last stored in `status`.  If it went through mitigation_call (`gated`), only a status is new.
 */
void mitigations_count_failure(struct world *world, uint32_t id, const char *target, unsigned why,
                               bool gated);

bool mitigation_read_state(struct world *world, uint32_t id, struct value *value);
bool mitigation_read_open_time(struct world *world, uint32_t id, struct value *value);

#endif
