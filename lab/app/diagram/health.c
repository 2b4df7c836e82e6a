/*
 * Determines which components are unhealthy from their state, their metrics and the network
 * partitions.
 */
#include "lab/app/diagram/health.h"

#define SLOW_LATENCY_FACTOR 10

/* A component is slow if it is saturated, or if its recent p99 latency is at least 10 times its
 * overall median. */
static bool is_slow(const struct look *snapshot, const struct part *component)
{
    if (component->hides)
        return false;
    int64_t recent_p99 = look_number(snapshot, component, "last_latency_p99");
    int64_t median = look_number(snapshot, component, "latency_p50");
    return component->full || (median > 0 && recent_p99 >= SLOW_LATENCY_FACTOR * median);
}

enum health health_of(const struct look *snapshot, const struct part *component)
{
    const struct part *machine = look_part_id(snapshot, component->machine);
    if (machine && !machine->up)
        return HEALTH_NO_POWER;
    if (!component->up)
        return HEALTH_DOWN;
    if (component->paused)
        return HEALTH_PAUSED;
    if (component->dark && !component->hides)
        return HEALTH_UNAVAILABLE;
    return is_slow(snapshot, component) ? HEALTH_SLOW : HEALTH_OK;
}

bool health_has_problem(const struct look *snapshot, const struct part *component)
{
    for (uint32_t i = 0; i < snapshot->call_count; i++) {
        const struct look_call *call = &snapshot->calls[i];
        const struct part *to = look_part_id(snapshot, call->to);
        if (call->cut && call->from == component->id && to && health_of(snapshot, to) < HEALTH_DOWN)
            return true;
    }
    return health_of(snapshot, component) != HEALTH_OK;
}
