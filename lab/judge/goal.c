/* Samples goals. See goal.h. */
#include "lab/judge/goal.h"

#include <assert.h>

#include "sim/engine/minmax.h"

/* A system that flaps can look healthy in its last seconds by chance. */
#define RECOVERY_MIN_LATE_NS (3 * SECOND_NS)

bool judge_goal_open(struct judge_goal *goal, struct world *world, const char *condition,
                     struct error *error)
{
    goal->failing_since_ns = TIME_NEVER;
    return judge_sum_resolve(&goal->sum, world, condition, error);
}

static uint64_t judge_goal_time_after_fault(const struct judge_goal *goal, uint64_t time_ns)
{
    if (time_ns == TIME_NEVER)
        return TIME_NEVER;
    if (time_ns <= goal->fault_ns)
        return 0;
    return (time_ns - goal->fault_ns) / SECOND_NS * SECOND_NS;
}

static void judge_goal_sample_value(struct judge_goal *goal, struct world *world)
{
    struct value value;
    const bool is_known = judge_sum_read(&goal->sum, world, &value);
    if (!goal->sum.is_peak ||
        (is_known && (!goal->is_known || value.number > goal->measured.number))) {
        goal->measured = value;
        goal->is_known = is_known;
    }

    goal->passed = goal->is_known && judge_sum_holds(&goal->sum, goal->measured);
    if (goal->failing_since_ns == TIME_NEVER)
        goal->failing_since_ns = world->now_ns;
}

static void judge_goal_sample_recovery(struct judge_goal *goal, struct world *world)
{
    struct value value;
    const bool is_known = judge_sum_read(&goal->sum, world, &value);
    if (goal->sum.terms[0].form == METRIC_SINCE) {
        const int64_t total = value.number;
        value.number -= goal->previous_total;
        goal->previous_total = total;
    }
    if (world->now_ns <= goal->fault_ns)
        return;

    const bool holds = is_known && judge_sum_holds(&goal->sum, value);
    if (!holds && goal->holds_since_ns != TIME_NEVER)
        goal->failing_since_ns = world->now_ns;
    if (!holds)
        goal->holds_since_ns = TIME_NEVER;
    else if (goal->holds_since_ns == TIME_NEVER)
        goal->holds_since_ns = world->now_ns;

    /* A condition that came true too late keeps the last value with which it failed. */
    goal->passed = judge_goal_time_after_fault(goal, goal->holds_since_ns) <= goal->within_ns;
    if (goal->passed || !holds) {
        goal->measured = value;
        goal->is_known = is_known;
    }
}

void judge_goal_sample(struct judge_goal *goal, struct world *world)
{
    assert(world->now_ns <= goal->check_ns);
    const bool is_counted = world->now_ns > goal->from_ns;
    if (goal->within_ns)
        judge_goal_sample_recovery(goal, world);
    else if (is_counted)
        judge_goal_sample_value(goal, world);

    if (goal->passed) {
        goal->failing_since_ns = TIME_NEVER;
        return;
    }
    if (is_counted)
        judge_cause_sample(&goal->tally, &goal->sum, world);
    if (world->now_ns == goal->check_ns)
        goal->cause = judge_cause_find(&goal->tally, &goal->sum, world);
}

uint64_t judge_goal_measure_recovery(const struct judge_goal *goals, uint32_t count)
{
    uint64_t since_ns = 0;
    for (uint32_t i = 0; i < count; i++)
        since_ns = max_u64(since_ns, goals[i].holds_since_ns);

    const uint64_t recovery_ns = judge_goal_time_after_fault(goals, since_ns);
    if (recovery_ns != TIME_NEVER && recovery_ns > goals->within_ns &&
        goals->check_ns - since_ns < RECOVERY_MIN_LATE_NS)
        return TIME_NEVER;
    return recovery_ns;
}
