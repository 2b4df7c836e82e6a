/*
 * Times a goal that has a `within` line. Each of its conditions is sampled every second, and the
 * goal is reached at the first sample from which on all of them hold until the run ends.
 */
#include "lab/modes/brief/rules/internal.h"

/* A system that flaps can look healthy in its last seconds by chance. */
#define RECOVERY_MIN_LATE_NS (3 * SECOND_NS)

static uint64_t recovery_measure(const struct brief_requirement *requirement, uint64_t since_ns)
{
    if (since_ns == TIME_NEVER)
        return TIME_NEVER;
    if (since_ns <= requirement->fault_ns)
        return 0;
    return (since_ns - requirement->fault_ns) / SECOND_NS * SECOND_NS;
}

bool recovery_sample(struct recovery *recovery, const struct brief_requirement *requirement,
                     const struct watch *watch, struct world *world, struct brief_finding *finding)
{
    const uint64_t now_ns = world->now_ns;
    struct value value;
    const bool is_known = watch_read(watch, world, &value);
    if (watch->terms[0].form == METRIC_SINCE) {
        const int64_t total = value.number;
        value.number -= recovery->total;
        recovery->total = total;
    }
    if (now_ns <= requirement->fault_ns)
        return false;

    const bool holds =
        is_known && condition_compare(value.number, watch->condition.number, &watch->condition);
    if (!holds && recovery->holds_since_ns != TIME_NEVER)
        finding->since_ns = now_ns;
    if (!holds)
        recovery->holds_since_ns = TIME_NEVER;
    else if (recovery->holds_since_ns == TIME_NEVER)
        recovery->holds_since_ns = now_ns;

    /* A condition that came true too late keeps the last value with which it failed. */
    finding->passed =
        recovery_measure(requirement, recovery->holds_since_ns) <= requirement->within_ns;
    if (finding->passed)
        finding->since_ns = TIME_NEVER;
    if (finding->passed || !holds) {
        finding->measured = value;
        finding->known = is_known;
    }
    return !holds;
}

void recovery_finish_goal(const struct brief *brief, uint32_t goal,
                          const struct recovery *recoveries, struct brief_finding *findings)
{
    const struct brief_requirement *requirement = &brief->requirements[goal];
    uint64_t since_ns = 0;
    uint32_t end = goal;
    do {
        if (recoveries[end].holds_since_ns > since_ns)
            since_ns = recoveries[end].holds_since_ns;
    } while (++end < brief->requirement_count && brief->requirements[end].continues_goal);

    uint64_t recovery_ns = recovery_measure(requirement, since_ns);
    if (recovery_ns != TIME_NEVER && recovery_ns > requirement->within_ns &&
        requirement->check_ns - since_ns < RECOVERY_MIN_LATE_NS)
        recovery_ns = TIME_NEVER;
    for (uint32_t i = goal; i < end; i++)
        findings[i].recovery_ns = recovery_ns;
}
