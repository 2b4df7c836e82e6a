/*
 * Implements the rate limiter (AtomicRateLimiter.java) and the retry budgets of Finagle, Envoy and
 * gRPC.
 */
#include "sim/resilience/mitigation_parameters.h"
#include "sim/resilience/gate.h"

#define FINAGLE_MIN_RETRIES_PER_SECOND 10 /* Retries per second that are always allowed. */
#define ENVOY_PERCENT                  20
#define ENVOY_MIN_RETRIES              3
#define GRPC_TOKEN                     1000u
#define GRPC_TOKENS                    (10 * GRPC_TOKEN)
#define GRPC_RATIO                     100u

bool limiter_reserve(const struct world *world, uint32_t id, struct gate *gate, uint64_t *wait_ns)
{
    const struct mitigations *mitigations = mitigations_of(world, id);
    const struct mitigation_rules *rules = &mitigations->rules;
    *wait_ns = 0;
    if (rules->limit == 0)
        return true;
    uint64_t age_ns = world->now_ns - mitigations->period_origin_ns,
             cycle = age_ns / rules->period_ns;
    uint64_t elapsed_cycles = cycle - gate->cycle;
    gate->permits_used = elapsed_cycles > gate->permits_used / rules->limit
                             ? 0
                             : gate->permits_used - elapsed_cycles * rules->limit;
    gate->cycle = cycle;
    uint64_t cycles_ahead =
        gate->permits_used / rules->limit; /* Periods until a permit is available. */
    if (cycles_ahead != 0)
        *wait_ns = cycles_ahead * rules->period_ns - age_ns % rules->period_ns;
    if (*wait_ns > rules->limit_wait_ns) {
        *wait_ns = rules->limit_wait_ns;
        return false;
    }
    gate->permits_used++;
    return true;
}

/* Returns the entry for the current second, after expiring those older than BUDGET_SECONDS. */
static int64_t *current_balance(const struct world *world, struct gate *gate)
{
    uint64_t second = world->now_ns / SECOND_NS;
    for (uint64_t i = 1; i <= second - gate->second && i <= BUDGET_SECONDS; i++)
        gate->balance[(gate->second + i) % BUDGET_SECONDS] = 0;
    gate->second = second;
    return &gate->balance[second % BUDGET_SECONDS];
}

void budget_deposit(const struct world *world, uint32_t id, struct gate *gate)
{
    uint64_t budget = mitigation_setting(world, id, MITIGATION_BUDGET);
    if (budget < BUDGET_ENVOY)
        *current_balance(world, gate) += (int64_t)budget;
}

void budget_record(struct gate *gate, bool failed)
{
    if (failed)
        gate->tokens_spent += GRPC_TOKEN;
    else
        gate->tokens_spent -= gate->tokens_spent < GRPC_RATIO ? gate->tokens_spent : GRPC_RATIO;
    if (gate->tokens_spent > GRPC_TOKENS)
        gate->tokens_spent = GRPC_TOKENS;
}

bool budget_withdraw(const struct world *world, uint32_t id, struct gate *gate)
{
    const int64_t retry_cost = (int64_t)MITIGATION_100_PERCENT;
    uint64_t budget = mitigation_setting(world, id, MITIGATION_BUDGET);
    if (budget == BUDGET_NONE)
        return true;
    if (budget == BUDGET_GRPC)
        return gate->tokens_spent < GRPC_TOKENS / 2;
    if (budget == BUDGET_ENVOY)
        return gate->retrying < ENVOY_MIN_RETRIES ||
               gate->retrying < (uint64_t)gate->active_attempts * ENVOY_PERCENT / 100;
    int64_t *current = current_balance(world, gate),
            sum = retry_cost * FINAGLE_MIN_RETRIES_PER_SECOND * BUDGET_SECONDS;
    for (unsigned i = 0; i < BUDGET_SECONDS; i++)
        sum += gate->balance[i];
    if (sum < retry_cost)
        return false;
    *current -= retry_cost;
    return true;
}
