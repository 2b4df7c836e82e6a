/*
 * Resolves the resilience settings into `struct mitigation_rules`. Most settings have two names,
 * Resilience4j's and a short one (maxAttempts=3, retry=2). Resilience4j's takes precedence if it is
 * given, until the short one is changed later.
 */
#include "sim/resilience/mitigation_parameters.h"
#include "sim/resilience/gate.h"

#define YES         UINT64_MAX /* rate_limit=yes or bulkhead=yes: use the Resilience4j settings. */
#define JITTER_FULL UINT64_MAX
#define WORD_BYTES  128
_Static_assert(MITIGATION_PARAMETERS <= 32, "`overruled` has a bit for each");

static bool is_given(const struct world *world, uint32_t id, enum mitigation_parameter which)
{
    const struct mitigations *all = mitigations_of(world, id);
    return parameter_is_written(world, id, all->first + (unsigned)which) &&
           (all->overruled >> which & 1) == 0;
}

static uint64_t retry_get(const struct world *world, uint32_t id,
                          enum mitigation_retry_parameter which)
{
    return parameter_get(world, id, mitigations_of(world, id)->first_retry + (unsigned)which);
}

static bool retry_is_given(const struct world *world, uint32_t id,
                           enum mitigation_retry_parameter which)
{
    return parameter_is_written(world, id,
                                mitigations_of(world, id)->first_retry + (unsigned)which);
}

/* Resilience4j applies a factor only with its enable flag, and the flag only with waitDuration.
 * A factor without its flag works here too, because existing scenarios rely on that. */
static bool factor_applies(const struct world *world, uint32_t id, enum mitigation_parameter factor,
                           enum mitigation_parameter enable)
{
    if (!is_given(world, id, enable))
        return is_given(world, id, factor);
    return mitigation_setting(world, id, enable) != 0 &&
           (is_given(world, id, factor) || is_given(world, id, MITIGATION_WAIT) ||
            retry_is_given(world, id, MITIGATION_RETRY_DELAY));
}

static void backoff_read(const struct world *world, uint32_t id, struct mitigation_rules *rules)
{
    bool doubles = retry_get(world, id, MITIGATION_BACKOFF) != 0;
    bool grows = factor_applies(world, id, MITIGATION_MULTIPLIER, MITIGATION_ENABLE_BACKOFF);
    bool varies = factor_applies(world, id, MITIGATION_RANDOMIZED, MITIGATION_ENABLE_RANDOMIZED);
    rules->multiplier = grows     ? mitigation_setting(world, id, MITIGATION_MULTIPLIER)
                        : doubles ? 2 * FACTOR_ONE
                                  : 0;
    rules->jitter = varies ? mitigation_setting(world, id, MITIGATION_RANDOMIZED) *
                                 (MITIGATION_ALL / FACTOR_ONE)
                           : retry_get(world, id, MITIGATION_JITTER);
    /* Resilience4j applies the maximum only if every factor in use is set explicitly. */
    bool limited = is_given(world, id, MITIGATION_MAX_WAIT) &&
                   mitigation_setting(world, id, MITIGATION_MAX_WAIT) != 0 &&
                   (grows ? is_given(world, id, MITIGATION_MULTIPLIER) : doubles) &&
                   (!varies || is_given(world, id, MITIGATION_RANDOMIZED));
    rules->wait_max_ns =
        limited ? mitigation_setting(world, id, MITIGATION_MAX_WAIT) * MS_NS : UINT64_MAX;
    /* The default of retry_delay_max belongs to backoff=exponential.  Resilience4j has none. */
    rules->backoff_max_ns =
        retry_is_given(world, id, MITIGATION_RETRY_DELAY_MAX) || (doubles && !limited)
            ? retry_get(world, id, MITIGATION_RETRY_DELAY_MAX)
            : MITIGATION_YEAR_NS;
}

static uint64_t ignored_read(const struct world *world, uint32_t id,
                             enum mitigation_parameter which)
{
    char word[WORD_BYTES];
    uint64_t bits;
    exceptions_read(string_at(world, (ref)mitigation_setting(world, id, which)), &bits, word,
                    sizeof word);
    return bits;
}

/* Returns true if any of Resilience4j's Retry settings is given. */
static bool retry_read(const struct world *world, uint32_t id, struct mitigation_rules *rules)
{
    bool any = false;
    for (unsigned i = MITIGATION_ATTEMPTS; i <= MITIGATION_MAX_WAIT; i++)
        any = any || is_given(world, id, (enum mitigation_parameter)i);
    bool uses_max_attempts = is_given(world, id, MITIGATION_ATTEMPTS) ||
                             (any && !retry_is_given(world, id, MITIGATION_RETRY));
    rules->retries = uses_max_attempts ? mitigation_setting(world, id, MITIGATION_ATTEMPTS) - 1
                                       : retry_get(world, id, MITIGATION_RETRY);
    rules->delay_ns = retry_get(world, id, MITIGATION_RETRY_DELAY);
    if (is_given(world, id, MITIGATION_WAIT) ||
        (uses_max_attempts && !retry_is_given(world, id, MITIGATION_RETRY_DELAY)))
        rules->delay_ns = mitigation_setting(world, id, MITIGATION_WAIT) * MS_NS;
    backoff_read(world, id, rules);
    return any;
}

/* The period for a rate is a second, a minute or an hour: the first for which the rate is a
 * whole number of calls. */
static void limiter_read(const struct world *world, uint32_t id, struct mitigation_rules *rules)
{
    uint64_t rate = mitigation_setting(world, id, MITIGATION_RATE_LIMIT);
    bool is_short = rate != 0 && rate != YES;
    bool limit = is_given(world, id, MITIGATION_LIMIT_FOR_PERIOD);
    bool period = is_given(world, id, MITIGATION_LIMIT_PERIOD);
    uint64_t seconds = rate % RATE_ONE == 0 ? 1 : rate % (RATE_ONE / 60) == 0 ? 60 : 3600;
    rules->limit = is_short && !limit ? rate / (RATE_ONE / seconds)
                                      : mitigation_setting(world, id, MITIGATION_LIMIT_FOR_PERIOD);
    rules->period_ns = is_short && !period ? seconds * SECOND_NS
                                           : mitigation_setting(world, id, MITIGATION_LIMIT_PERIOD);
    rules->limit_wait_ns = is_short && !is_given(world, id, MITIGATION_LIMIT_WAIT)
                               ? 0
                               : mitigation_setting(world, id, MITIGATION_LIMIT_WAIT) * MS_NS;
    if (rate == 0 && !limit && !period)
        rules->limit = 0;
}

static uint64_t bulkhead_read(const struct world *world, uint32_t id)
{
    uint64_t slots = mitigation_setting(world, id, MITIGATION_BULKHEAD);
    if (slots == YES || is_given(world, id, MITIGATION_CONCURRENT) ||
        (slots == 0 && !is_given(world, id, MITIGATION_BULKHEAD) &&
         is_given(world, id, MITIGATION_BULKHEAD_WAIT)))
        return mitigation_setting(world, id, MITIGATION_CONCURRENT);
    return slots != 0 ? slots : UINT64_MAX;
}

static void rules_read(struct world *world, uint32_t id)
{
    struct mitigations *all = mitigations_of(world, id);
    struct mitigation_rules *rules = &all->rules;
    bool retries = retry_read(world, id, rules) ||
                   (rules->retries != 0 && component_at(world, id)->kind != KIND_CLIENT);
    limiter_read(world, id, rules);
    rules->concurrent = bulkhead_read(world, id);
    uint64_t both = ignored_read(world, id, MITIGATION_IGNORE);
    rules->ignored = both | ignored_read(world, id, MITIGATION_RETRY_IGNORE);
    rules->unrecorded = both | ignored_read(world, id, MITIGATION_BREAKER_IGNORE);
    all->on = retries || rules->limit != 0 || rules->concurrent != UINT64_MAX ||
              rules->ignored != 0 || mitigation_setting(world, id, MITIGATION_BREAKER) != 0 ||
              mitigation_setting(world, id, MITIGATION_BUDGET) != BUDGET_NONE;
}

void mitigations_init(struct world *world, uint32_t id, unsigned first, unsigned first_retry,
                      unsigned event)
{
    struct mitigations *all = mitigations_of(world, id);
    all->first = (uint16_t)first;
    all->first_retry = (uint16_t)first_retry;
    all->event = (uint8_t)event;
    all->jitter = stream_of(world->seed, component_at(world, id)->name, "retries");
    mitigations_start(world, id);
}

bool mitigations_check(const struct world *world, const uint64_t *values, unsigned first,
                       struct error *error)
{
    char word[WORD_BYTES];
    uint64_t bits;
    static const unsigned lists[] = {MITIGATION_IGNORE, MITIGATION_RETRY_IGNORE,
                                     MITIGATION_BREAKER_IGNORE};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        unsigned row = first + lists[i];
        if (!exceptions_read(string_at(world, (ref)values[row]), &bits, word, sizeof word))
            return error_set(error, ERROR_CURE_EXCEPTION, (uint16_t)row, word);
    }
    return true;
}

static void restart_limiter_periods(struct world *world, uint32_t id)
{
    mitigations_of(world, id)->period_ns = world->now_ns;
    for (uint32_t gate = 1; gate <= mitigations_of(world, id)->gates.count; gate++)
        gate_at(world, id, gate)->cycle = gate_at(world, id, gate)->taken = 0;
}

void mitigations_start(struct world *world, uint32_t id)
{
    rules_read(world, id);
    restart_limiter_periods(world, id);
}

/* Returns the bits of the Resilience4j settings that this short setting overrides. */
static uint32_t overridden_settings(const struct world *world, uint32_t id, unsigned parameter)
{
    static const uint32_t overridden_by_retry[MITIGATION_RETRY_PARAMETERS] = {
        [MITIGATION_RETRY] = 1u << MITIGATION_ATTEMPTS,
        [MITIGATION_RETRY_DELAY] = 1u << MITIGATION_WAIT,
        [MITIGATION_BACKOFF] = 1u << MITIGATION_MULTIPLIER | 1u << MITIGATION_ENABLE_BACKOFF,
        [MITIGATION_RETRY_DELAY_MAX] = 1u << MITIGATION_MAX_WAIT,
        [MITIGATION_JITTER] = 1u << MITIGATION_RANDOMIZED | 1u << MITIGATION_ENABLE_RANDOMIZED};
    const struct mitigations *all = mitigations_of(world, id);
    if (parameter == all->first_retry + (unsigned)MITIGATION_BACKOFF &&
        retry_get(world, id, MITIGATION_BACKOFF) != 0)
        return 0; /* backoff=exponential works with any multiplier. */
    if (parameter - all->first_retry < MITIGATION_RETRY_PARAMETERS)
        return overridden_by_retry[parameter - all->first_retry];
    if (parameter - all->first == MITIGATION_RATE_LIMIT)
        return 1u << MITIGATION_LIMIT_FOR_PERIOD | 1u << MITIGATION_LIMIT_PERIOD;
    return parameter - all->first == MITIGATION_BULKHEAD ? 1u << MITIGATION_CONCURRENT : 0;
}

void mitigations_changed(struct world *world, uint32_t id, unsigned parameter)
{
    struct mitigations *all = mitigations_of(world, id);
    const struct mitigation_rules before = all->rules;
    all->overruled |= overridden_settings(world, id, parameter);
    if (parameter - all->first < MITIGATION_PARAMETERS)
        all->overruled &= ~(1u << (parameter - all->first));
    rules_read(world, id);
    if (before.limit == 0 || before.period_ns != all->rules.period_ns)
        restart_limiter_periods(world, id);
    for (uint32_t gate = 1; gate <= all->gates.count; gate++) {
        breaker_changed(world, id, gate);
        bulkhead_admit(world, id, gate);
    }
}

/* Full jitter picks a delay between 0 and `delay_ns`. A percentage varies it by up to that share
 * in either direction. */
static uint64_t delay_jittered(struct stream *jitter, uint64_t share, uint64_t delay_ns)
{
    if (share == 0)
        return delay_ns;
    if (share == JITTER_FULL)
        return stream_below(jitter, delay_ns + 1);
    uint64_t max_ns =
        delay_ns / MITIGATION_ALL * share + delay_ns % MITIGATION_ALL * share / MITIGATION_ALL;
    return delay_ns - max_ns + stream_below(jitter, 2 * max_ns + 1);
}

uint64_t mitigation_retry_delay(const struct world *world, uint32_t id, struct stream *jitter,
                                uint64_t tries)
{
    const struct mitigation_rules *rules = &mitigations_of(world, id)->rules;
    uint64_t delay_ns = rules->delay_ns, before_ns = 0, growth = rules->multiplier;
    uint64_t max_ns = rules->backoff_max_ns;
    for (uint64_t i = 1; growth != 0 && i < tries && delay_ns > before_ns && delay_ns < max_ns;
         i++) {
        before_ns = delay_ns;
        delay_ns = delay_ns / FACTOR_ONE * growth + delay_ns % FACTOR_ONE * growth / FACTOR_ONE;
    }
    delay_ns =
        delay_jittered(jitter, rules->jitter, growth != 0 && delay_ns > max_ns ? max_ns : delay_ns);
    return delay_ns < rules->wait_max_ns ? delay_ns : rules->wait_max_ns;
}
