/*
 * Implements the circuit breaker: a sliding window of results and three states
 * (CircuitBreakerStateMachine.java).
 */
#include "sim/resilience/mitigation_parameters.h"
#include "sim/resilience/gate.h"

static const char *const state_names[] = {"CLOSED", "HALF_OPEN", "OPEN"};

/* --- Sliding window --------------------------------------------------------------------------- */

static void breaker_clear_window(struct world *world, struct breaker *b)
{
    if (b->ring != 0)
        arena_give(&world->region, b->ring, b->size * sizeof(struct call_counts));
    b->ring = 0;
    b->size = 0;
    b->sum = (struct call_counts){0, 0, 0, 0};
}

/* Sizes the window for the current state and settings. If its size or type changes, it starts
 * empty. */
static bool breaker_resize_window(struct world *world, uint32_t id, struct breaker *b)
{
    bool is_half_open = b->state == BREAKER_HALF_OPEN;
    uint32_t size = (uint32_t)mitigation_setting(
        world, id, is_half_open ? MITIGATION_HALF_OPEN_CALLS : MITIGATION_WINDOW_SIZE);
    uint32_t by_time = !is_half_open && mitigation_setting(world, id, MITIGATION_WINDOW_TYPE) != 0;
    b->minimum_calls = mitigation_setting(world, id, MITIGATION_MINIMUM_CALLS);
    if (!by_time && b->minimum_calls > size)
        b->minimum_calls = size;
    if (b->size == size && b->is_time_based == by_time)
        return true;
    breaker_clear_window(world, b);
    b->ring = arena_take(&world->region, size * sizeof(struct call_counts));
    b->size = b->ring != 0 ? size : 0;
    b->is_time_based = by_time;
    b->head = world->now_ns / SECOND_NS;
    return b->ring != 0;
}

static void results_add(struct call_counts *to, bool failed, bool slow)
{
    to->calls++;
    to->failed += failed;
    to->slow += slow;
    to->slow_failed += slow && failed;
}

static void results_subtract(struct call_counts *from, struct call_counts old)
{
    from->calls -= old.calls;
    from->failed -= old.failed;
    from->slow -= old.slow;
    from->slow_failed -= old.slow_failed;
}

static void window_add(struct world *world, struct breaker *b, bool failed, bool slow)
{
    struct call_counts *ring = arena_at(&world->region, b->ring);
    uint64_t head = b->is_time_based ? world->now_ns / SECOND_NS : b->head + 1;
    for (uint64_t i = b->head + 1; i <= head && b->sum.calls != 0; i++) {
        results_subtract(&b->sum, ring[i % b->size]);
        ring[i % b->size] = (struct call_counts){0, 0, 0, 0};
    }
    b->head = head;
    results_add(&ring[head % b->size], failed, slow);
    results_add(&b->sum, failed, slow);
}

/* --- States ----------------------------------------------------------------------------------- */

static uint64_t open_until_ns(const struct world *world, uint32_t id, const struct breaker *b)
{
    return b->since_ns + mitigation_setting(world, id, MITIGATION_OPEN_WAIT) * MS_NS;
}

static void arm_breaker_timer(struct world *world, uint32_t id, uint32_t gate)
{
    struct breaker *b = &gate_at(world, id, gate)->breaker;
    const struct payload payload = {.u32 = {0, gate}};
    world_cancel_timer(world, &b->timer);
    if (b->state != BREAKER_OPEN || mitigation_setting(world, id, MITIGATION_AUTOMATIC) == 0)
        return;
    uint64_t at_ns = open_until_ns(world, id, b);
    b->timer = world_at(world, at_ns > world->now_ns ? at_ns : world->now_ns, id,
                        mitigations_of(world, id)->event, &payload);
}

/* Enters a state. An open breaker keeps the results that opened it. */
static void breaker_enter(struct world *world, uint32_t id, uint32_t gate, enum breaker_state state)
{
    struct breaker *b = &gate_at(world, id, gate)->breaker;
    if (b->state == BREAKER_OPEN)
        mitigations_of(world, id)->open_ns += world->now_ns - b->since_ns;
    if (state == BREAKER_OPEN) {
        mitigations_of(world, id)->opened++;
    } else {
        breaker_clear_window(world, b);
        b->not_permitted = 0;
    }
    b->state = state;
    b->since_ns = world->now_ns;
    b->permits = 0;
    arm_breaker_timer(world, id, gate);
}

static void breaker_transition(struct world *world, uint32_t id, uint32_t gate,
                               enum breaker_state state)
{
    static const enum trace_id traces[] = {TRACE_BREAKER_CLOSED, TRACE_BREAKER_HALF_OPEN,
                                           TRACE_BREAKER_OPEN};
    const struct gate *g = gate_at(world, id, gate);
    const char *const arguments[4] = {g->name, state_names[g->breaker.state], state_names[state]};
    struct text line = TEXT((char[160]){0});
    text_add_template(&line, "CircuitBreaker '{0}' changed state from {1} to {2}", arguments);
    component_log(world, id, line.at);
    trace(world, id, traces[state], component_find(world, g->name), 0);
    breaker_enter(world, id, gate, state);
}

bool breaker_permits(struct world *world, uint32_t id, uint32_t gate)
{
    struct breaker *b = &gate_at(world, id, gate)->breaker;
    if (b->state == BREAKER_OPEN && world->now_ns >= open_until_ns(world, id, b))
        breaker_transition(world, id, gate, BREAKER_HALF_OPEN);
    if (b->state == BREAKER_CLOSED)
        return true;
    if (b->state == BREAKER_HALF_OPEN &&
        b->permits < mitigation_setting(world, id, MITIGATION_HALF_OPEN_CALLS)) {
        b->permits++;
        return true;
    }
    b->not_permitted++;
    return false;
}

static bool rate_reaches_threshold(uint64_t count, uint64_t total, uint64_t threshold)
{
    return count * MITIGATION_100_PERCENT >= total * threshold;
}

/* A result counts toward the current state, regardless of when its call started. */
void breaker_record(struct world *world, uint32_t id, uint32_t gate, bool failed,
                    uint64_t elapsed_ns)
{
    struct breaker *b = &gate_at(world, id, gate)->breaker;
    if (mitigation_setting(world, id, MITIGATION_BREAKER) == 0 ||
        (b->state == BREAKER_OPEN ? b->size == 0 : !breaker_resize_window(world, id, b)))
        return;
    window_add(world, b, failed,
               elapsed_ns > mitigation_setting(world, id, MITIGATION_SLOW_DURATION) * MS_NS);
    if (b->state == BREAKER_OPEN || b->sum.calls < b->minimum_calls)
        return;
    if (rate_reaches_threshold(b->sum.failed, b->sum.calls,
                               mitigation_setting(world, id, MITIGATION_FAILURE_RATE)) ||
        rate_reaches_threshold(b->sum.slow, b->sum.calls,
                               mitigation_setting(world, id, MITIGATION_SLOW_RATE)))
        breaker_transition(world, id, gate, BREAKER_OPEN);
    else if (b->state == BREAKER_HALF_OPEN)
        breaker_transition(world, id, gate, BREAKER_CLOSED);
}

void breaker_on_timer(struct world *world, uint32_t id, uint32_t gate)
{
    gate_at(world, id, gate)->breaker.timer = 0;
    /* If the process is paused, the next call makes the transition. */
    if (!component_at(world, id)->paused)
        breaker_transition(world, id, gate, BREAKER_HALF_OPEN);
}

void breaker_apply_settings(struct world *world, uint32_t id, uint32_t gate)
{
    struct breaker *b = &gate_at(world, id, gate)->breaker;
    if (mitigation_setting(world, id, MITIGATION_BREAKER) == 0)
        breaker_reset(world, id, gate);
    else if (b->state == BREAKER_HALF_OPEN && b->size != 0 &&
             b->size != mitigation_setting(world, id, MITIGATION_HALF_OPEN_CALLS))
        /* The window restarts empty, so the permits must be reset too. */
        breaker_enter(world, id, gate, BREAKER_HALF_OPEN);
    else
        arm_breaker_timer(world, id, gate);
}

void breaker_reset(struct world *world, uint32_t id, uint32_t gate)
{
    breaker_enter(world, id, gate, BREAKER_CLOSED);
}

/* --- Metrics and the actuator endpoint -------------------------------------------------------- */

/* Returns the worst state among the component's breakers. */
static enum breaker_state worst_breaker_state(const struct world *world, uint32_t id)
{
    uint32_t worst = BREAKER_CLOSED;
    for (uint32_t gate = 1; gate <= mitigations_of(world, id)->gates.count; gate++)
        if (gate_at(world, id, gate)->breaker.state > worst)
            worst = gate_at(world, id, gate)->breaker.state;
    return (enum breaker_state)worst;
}

bool mitigation_read_state(struct world *world, uint32_t id, struct value *value)
{
    value->number = worst_breaker_state(world, id);
    text_add_lower(&TEXT(value->words), state_names[value->number]);
    return true;
}

bool mitigation_read_open_time(struct world *world, uint32_t id, struct value *value)
{
    uint64_t open_ns = mitigations_of(world, id)->open_ns;
    for (uint32_t gate = 1; gate <= mitigations_of(world, id)->gates.count; gate++)
        if (gate_at(world, id, gate)->breaker.state == BREAKER_OPEN)
            open_ns += world->now_ns - gate_at(world, id, gate)->breaker.since_ns;
    return metric_result(value, open_ns);
}

/* Appends a rate, given in thousandths of a percent, with at least one decimal, as Java prints
 * it. */
static void append_breaker_rate(struct text *text, const char *name, int64_t rate)
{
    text_add(text, name);
    text_add_decimal(text, rate, 3);
    text_add(text, rate % (int64_t)PERCENT_ONE == 0 ? ".0%\"," : "%\",");
}

/* Returns the rate, or -1% until the window has the minimum number of calls. */
static int64_t rate_of(const struct breaker *b, uint64_t count)
{
    if (b->sum.calls == 0 || b->sum.calls < b->minimum_calls)
        return -(int64_t)PERCENT_ONE;
    return (int64_t)(count * MITIGATION_100_PERCENT / b->sum.calls);
}

static void append_breaker_details(struct text *text, const struct world *world, uint32_t id,
                                   const struct breaker *b)
{
    static const char *const names[] = {
        "\"bufferedCalls\":", ",\"failedCalls\":", ",\"slowCalls\":", ",\"slowFailedCalls\":",
        ",\"notPermittedCalls\":"};
    const uint64_t counts[] = {b->sum.calls, b->sum.failed, b->sum.slow, b->sum.slow_failed,
                               b->not_permitted};
    append_breaker_rate(text, "{\"failureRate\":\"", rate_of(b, b->sum.failed));
    append_breaker_rate(text, "\"slowCallRate\":\"", rate_of(b, b->sum.slow));
    append_breaker_rate(text, "\"failureRateThreshold\":\"",
                        (int64_t)mitigation_setting(world, id, MITIGATION_FAILURE_RATE));
    append_breaker_rate(text, "\"slowCallRateThreshold\":\"",
                        (int64_t)mitigation_setting(world, id, MITIGATION_SLOW_RATE));
    for (unsigned i = 0; i < sizeof names / sizeof names[0]; i++)
        text_printf(text, "%s%" PRIu64, names[i], counts[i]);
    text_printf(text, ",\"state\":\"%s\"}", state_names[b->state]);
}

void mitigations_add_actuator(struct text *text, const struct world *world, uint32_t id)
{
    uint32_t count = mitigation_setting(world, id, MITIGATION_BREAKER) != 0
                         ? mitigations_of(world, id)->gates.count
                         : 0;
    text_add(text, "{\"circuitBreakers\":{");
    for (uint32_t gate = 1; gate <= count; gate++) {
        text_printf(text, "%s%s\":", gate == 1 ? "\"" : ",\"", gate_at(world, id, gate)->name);
        append_breaker_details(text, world, id, &gate_at(world, id, gate)->breaker);
    }
    text_add(text, "}}\n");
}
