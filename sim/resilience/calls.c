/*
 * Moves each call through the circuit breaker, the rate limiter and the bulkhead, and schedules its
 * retries.
 */
#include <string.h>

#include "sim/resilience/gate.h"

/* Minimum delay before an application retries after an immediate exception. */
#define IMMEDIATE_RETRY_DELAY_NS (100 * US_NS)

/* The next step of a call. */
enum phase {
    PHASE_CHECK_BREAKER,  /* Ask the circuit breaker for a permit. */
    PHASE_RATE_LIMITED,   /* Reject the call because of the rate limiter. */
    PHASE_START_TIMEOUT,  /* Start the timeout. */
    PHASE_ENTER_BULKHEAD, /* Ask the bulkhead for a slot. */
    PHASE_QUEUED,         /* The call is waiting for a bulkhead slot. */
    PHASE_BULKHEAD_FULL,  /* Reject the call because the bulkhead is full. */
    PHASE_RUNNING         /* The call holds a bulkhead slot. */
};

struct call {
    uint32_t prev, next; /* Links in the ready list, the free list or the gate's queue. */
    uint32_t gate, attempts;
    uint8_t phase;         /* enum phase */
    uint8_t is_ready;      /* 1 if the call is in the ready list. */
    uint8_t is_retry;      /* 1 if the call is counted in its gate's `retrying`. */
    uint8_t is_trial;      /* 1 if the call holds a permit of a half-open breaker. */
    uint32_t breaker_only; /* 1 if retries, the rate limiter and the bulkhead do not apply. */
    uint64_t caller;
    uint64_t attempt_started_ns; /* Start of the current attempt. */
    event_id timer;
};

static struct call *call_at(const struct world *world, uint32_t id, uint32_t call)
{
    return vector_at_sized(&world->region, &mitigations_of(world, id)->calls, call - 1,
                           sizeof(struct call));
}

static struct row_links mitigation_call_links(const struct world *world, uint32_t id)
{
    return ROW_LINKS(struct call, prev, call_at(world, id, 1));
}

/* --- Waiting ---------------------------------------------------------------------------------- */

/* Schedules the call to continue with `phase` after `wait_ns`. */
static void call_schedule_phase(struct world *world, uint32_t id, uint32_t call, enum phase phase,
                                uint64_t wait_ns)
{
    struct call *c = call_at(world, id, call);
    const struct payload payload = {.u32 = {call}};
    c->phase = (uint8_t)phase;
    c->is_ready = wait_ns == 0;
    if (wait_ns != 0)
        c->timer = world_after(world, wait_ns, id, mitigations_of(world, id)->event, &payload);
    else if (phase == PHASE_CHECK_BREAKER) /* Attempts in progress take priority over new ones. */
        row_list_put_last(mitigation_call_links(world, id), &mitigations_of(world, id)->ready,
                          call);
    else
        row_list_put_first(mitigation_call_links(world, id), &mitigations_of(world, id)->ready,
                           call);
}

static void call_stop_waiting(struct world *world, uint32_t id, uint32_t call)
{
    struct call *c = call_at(world, id, call);
    world_cancel(world, c->timer);
    if (c->is_ready)
        row_list_take_out(mitigation_call_links(world, id), &mitigations_of(world, id)->ready,
                          call);
    else if (c->phase == PHASE_QUEUED)
        row_list_take_out(mitigation_call_links(world, id), &gate_at(world, id, c->gate)->queue,
                          call);
    c->timer = 0;
    c->is_ready = 0;
}

void mitigations_event(struct world *world, uint32_t id, const struct event *event)
{
    uint32_t call = event->payload.u32[0];
    if (call == 0) {
        breaker_on_timer(world, id, event->payload.u32[1]);
        return;
    }
    struct call *c = call_at(world, id, call);
    c->timer = 0;
    call_stop_waiting(world, id, call);
    call_schedule_phase(world, id, call,
                        c->phase == PHASE_QUEUED ? PHASE_BULKHEAD_FULL : (enum phase)c->phase, 0);
}

void bulkhead_admit(struct world *world, uint32_t id, uint32_t gate)
{
    struct gate *g = gate_at(world, id, gate);
    while (g->queue.first != 0 &&
           g->bulkhead_used < mitigations_of(world, id)->rules.max_concurrent) {
        uint32_t call = g->queue.first;
        call_stop_waiting(world, id, call);
        g->bulkhead_used++;
        call_schedule_phase(world, id, call, PHASE_RUNNING, 0);
    }
}

/* --- Starting and finishing calls ------------------------------------------------------------- */

uint32_t mitigation_gate(struct world *world, uint32_t id, const char *name)
{
    struct mitigations *mitigations = mitigations_of(world, id);
    for (uint32_t gate = 1; gate <= mitigations->gates.count; gate++)
        if (strncmp(gate_at(world, id, gate)->name, name, NAME_BYTES - 1) == 0)
            return gate;
    struct gate *new_gate = vector_push(&world->region, &mitigations->gates, sizeof *new_gate);
    if (new_gate == NULL)
        return 0;
    text_add(&TEXT(new_gate->name), name);
    return mitigations->gates.count;
}

uint32_t mitigation_call(struct world *world, uint32_t id, uint32_t gate, uint64_t caller,
                         uint32_t attempts)
{
    struct mitigations *mitigations = mitigations_of(world, id);
    uint32_t call = mitigations->free.first;
    if (gate == 0)
        return 0;
    if (call != 0)
        row_list_take_out(mitigation_call_links(world, id), &mitigations->free, call);
    else if (vector_push(&world->region, &mitigations->calls, sizeof(struct call)) != NULL)
        call = mitigations->calls.count;
    else
        return 0;
    *call_at(world, id, call) = (struct call){.gate = gate, .caller = caller, .attempts = attempts};
    budget_deposit(world, id, gate_at(world, id, gate));
    call_schedule_phase(world, id, call, PHASE_CHECK_BREAKER, 0);
    return call;
}

uint32_t mitigation_call_breaker_only(struct world *world, uint32_t id, uint32_t gate,
                                      uint64_t caller)
{
    uint32_t call = mitigation_call(world, id, gate, caller, 0);
    if (call != 0)
        call_at(world, id, call)->breaker_only = 1;
    return call;
}

/* An attempt that records no result returns its permit to the half-open breaker. */
static void permit_release(struct world *world, uint32_t id, const struct call *c)
{
    struct breaker *breaker = &gate_at(world, id, c->gate)->breaker;
    if (c->is_trial && breaker->permits != 0 && c->attempt_started_ns >= breaker->since_ns)
        breaker->permits--;
}

/* Releases everything that the call's current attempt holds. */
static void attempt_release_resources(struct world *world, uint32_t id, uint32_t call)
{
    struct call *c = call_at(world, id, call);
    struct gate *g = gate_at(world, id, c->gate);
    call_stop_waiting(world, id, call);
    g->active_attempts -= c->phase >= PHASE_ENTER_BULKHEAD;
    g->bulkhead_used -= c->phase == PHASE_RUNNING;
    g->retrying -= c->is_retry;
    c->phase = PHASE_CHECK_BREAKER;
    c->is_retry = c->is_trial = 0;
    bulkhead_admit(world, id, c->gate);
}

void mitigation_drop(struct world *world, uint32_t id, uint32_t call)
{
    permit_release(world, id, call_at(world, id, call));
    attempt_release_resources(world, id, call);
    row_list_put_first(mitigation_call_links(world, id), &mitigations_of(world, id)->free, call);
}

/* Applies Retry, the outermost decorator: schedules another attempt or fails the call. */
static enum mitigation_end call_failed(struct world *world, uint32_t id, uint32_t call,
                                       unsigned refusal)
{
    struct mitigations *mitigations = mitigations_of(world, id);
    struct call *c = call_at(world, id, call);
    struct gate *g = gate_at(world, id, c->gate);
    bool wants_retry = !c->breaker_only && c->attempts <= mitigations->rules.retries &&
                       (mitigations->rules.not_retried >> refusal & 1) == 0;
    if (wants_retry && budget_withdraw(world, id, g)) {
        uint64_t delay_ns = mitigation_retry_delay(world, id, &mitigations->jitter, c->attempts);
        c->is_retry = 1;
        g->retrying++;
        call_schedule_phase(world, id, call, PHASE_CHECK_BREAKER,
                            c->attempt_started_ns == world->now_ns &&
                                    delay_ns < IMMEDIATE_RETRY_DELAY_NS
                                ? IMMEDIATE_RETRY_DELAY_NS
                                : delay_ns);
        return MITIGATION_RETRIED;
    }
    bool half_open = refusal == REFUSED_BREAKER && g->breaker.state == BREAKER_HALF_OPEN;
    unsigned error = half_open ? GATE_HALF_OPEN_ERROR : refusal;
    mitigations->withheld += wants_retry;
    g->errors[error]++;
    if ((refusal >= REFUSED_BREAKER && refusal <= REFUSED_BUDGET) ||
        refusal == REFUSED_TIMED_OUT) /* The owner logs other errors. */
        gate_log_error(world, id, c->gate, error);
    mitigation_drop(world, id, call);
    return wants_retry ? MITIGATION_WITHHELD : MITIGATION_FINISHED;
}

/* The breaker records every exception of a call that it has permitted. That includes those of the
 * rate limiter and the bulkhead, and a breaker's rejection of a call inside a transaction. */
enum mitigation_end mitigation_attempt_ended(struct world *world, uint32_t id, uint32_t call,
                                             unsigned refusal)
{
    const struct call *c = call_at(world, id, call);
    bool ignored = (mitigations_of(world, id)->rules.not_recorded >> refusal & 1) != 0;
    bool rejected = refusal == REFUSED_BREAKER && c->phase == PHASE_CHECK_BREAKER;
    if (ignored)
        permit_release(world, id, c);
    attempt_release_resources(world, id, call);
    if (!rejected && !ignored)
        breaker_record(world, id, c->gate, refusal != 0, world->now_ns - c->attempt_started_ns);
    budget_record(gate_at(world, id, c->gate), refusal != 0);
    if (refusal != 0)
        return call_failed(world, id, call, refusal);
    mitigation_drop(world, id, call);
    return MITIGATION_FINISHED;
}

/* --- Steps, which return true when the owner has to handle `action` --------------------------- */

static bool step_refuse(struct world *world, uint32_t id, struct mitigation_action *action,
                        enum refusal refusal, uint64_t *counter)
{
    ++*counter;
    action->why = refusal;
    action->step = mitigation_attempt_ended(world, id, action->call, refusal) == MITIGATION_RETRIED
                       ? MITIGATION_AGAIN
                       : MITIGATION_FAILED;
    return true;
}

static bool step_begin(struct world *world, uint32_t id, struct mitigation_action *action)
{
    struct call *c = call_at(world, id, action->call);
    struct gate *g = gate_at(world, id, c->gate);
    uint64_t wait_ns = 0;
    action->tries = ++c->attempts;
    c->attempt_started_ns = world->now_ns;
    if (!breaker_permits(world, id, c->gate))
        return step_refuse(world, id, action, REFUSED_BREAKER,
                           &mitigations_of(world, id)->not_permitted);
    c->is_trial = g->breaker.state == BREAKER_HALF_OPEN;
    bool permitted = c->breaker_only || limiter_reserve(world, id, g, &wait_ns);
    call_schedule_phase(world, id, action->call,
                        permitted ? PHASE_START_TIMEOUT : PHASE_RATE_LIMITED, wait_ns);
    return false;
}

static void step_enter_bulkhead(struct world *world, uint32_t id, uint32_t call)
{
    struct gate *g = gate_at(world, id, call_at(world, id, call)->gate);
    uint64_t wait_ns = mitigation_setting(world, id, MITIGATION_BULKHEAD_WAIT) * MS_NS;
    if (g->bulkhead_used < mitigations_of(world, id)->rules.max_concurrent ||
        call_at(world, id, call)->breaker_only) {
        g->bulkhead_used++;
        call_schedule_phase(world, id, call, PHASE_RUNNING, 0);
        return;
    }
    call_schedule_phase(world, id, call, wait_ns != 0 ? PHASE_QUEUED : PHASE_BULKHEAD_FULL,
                        wait_ns);
    if (wait_ns != 0)
        row_list_put_last(mitigation_call_links(world, id), &g->queue, call);
}

static bool run_next_step(struct world *world, uint32_t id, struct mitigation_action *action)
{
    struct mitigations *mitigations = mitigations_of(world, id);
    const struct call *c = call_at(world, id, action->call);
    switch ((enum phase)c->phase) {
    case PHASE_CHECK_BREAKER:
        return step_begin(world, id, action);
    case PHASE_RATE_LIMITED:
        return step_refuse(world, id, action, REFUSED_RATE_LIMITER, &mitigations->rate_limited);
    case PHASE_START_TIMEOUT:
        gate_at(world, id, c->gate)->active_attempts++;
        call_schedule_phase(world, id, action->call, PHASE_ENTER_BULKHEAD, 0);
        action->step = MITIGATION_TIMED;
        return true;
    case PHASE_ENTER_BULKHEAD:
        step_enter_bulkhead(world, id, action->call);
        return false;
    case PHASE_QUEUED:
    case PHASE_BULKHEAD_FULL:
        return step_refuse(world, id, action, REFUSED_BULKHEAD, &mitigations->bulkhead_full);
    case PHASE_RUNNING:
        break;
    }
    mitigations->attempts += !c->breaker_only;
    action->step = MITIGATION_SEND;
    return true;
}

bool mitigation_next(struct world *world, uint32_t id, struct mitigation_action *action)
{
    while (mitigation_has_next(world, id)) {
        uint32_t call = mitigations_of(world, id)->ready.first;
        const struct call *c = call_at(world, id, call);
        call_stop_waiting(world, id, call);
        *action =
            (struct mitigation_action){.caller = c->caller, .call = call, .tries = c->attempts};
        if (run_next_step(world, id, action))
            return true;
    }
    return false;
}

/* --- Process exit and removal ----------------------------------------------------------------- */

/* The counters belong to the simulator, not to the process, so they are kept. */
void mitigations_gone(struct world *world, uint32_t id)
{
    struct mitigations *mitigations = mitigations_of(world, id);
    for (uint32_t call = 1; call <= mitigations->calls.count; call++)
        if (call_at(world, id, call)->timer != 0)
            world_cancel(world, call_at(world, id, call)->timer);
    vector_clear(&world->region, &mitigations->calls);
    mitigations->ready = mitigations->free = (struct row_list){0, 0};
    for (uint32_t gate = 1; gate <= mitigations->gates.count; gate++) {
        const size_t from = offsetof(struct gate, breaker), to = offsetof(struct gate, errors);
        breaker_reset(world, id, gate);
        memset((char *)gate_at(world, id, gate) + from, 0, to - from);
    }
}

void mitigations_removed(struct world *world, uint32_t id)
{
    mitigations_gone(world, id);
    vector_clear(&world->region, &mitigations_of(world, id)->gates);
    vector_clear(&world->region, &mitigations_of(world, id)->failures);
}
