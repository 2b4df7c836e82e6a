/*
 * Determines which components are unhealthy from their state, their metrics and the network
 * partitions.
 */
#include "lab/app/diagram/health.h"

#include <string.h>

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

static bool event_involves_component(const struct look *snapshot, const struct news *event,
                                     const struct part *component)
{
    const struct part *machine = look_part_id(snapshot, component->machine);
    const char *names[] = {component->name, machine ? machine->name : component->name};
    for (int i = 0; i < 2; i++)
        if (strcmp(event->who, names[i]) == 0 || strcmp(event->whom, names[i]) == 0)
            return true;
    return false;
}

/* Returns the time of the latest partition that involves either component or its machine, or 0. */
static uint64_t partition_start_ns(const struct model *model, const struct part *a,
                                   const struct part *b)
{
    for (uint32_t i = model->news_count; i-- > 0;) {
        const struct news *event = &model->news[i];
        if (event->what == TRACE_CUT && event->time_ns <= model->look.now_ns &&
            (event_involves_component(&model->look, event, a) ||
             event_involves_component(&model->look, event, b)))
            return event->time_ns;
    }
    return 0;
}

static void insert_health_problem(struct health_problem *problems, unsigned *count,
                                  struct health_problem problem)
{
    unsigned at = *count;
    if (at == HEALTH_PROBLEMS_MAX)
        return;
    for (; at > 0 && problems[at - 1].since_ns < problem.since_ns; at--)
        problems[at] = problems[at - 1];
    problems[at] = problem;
    ++*count;
}

unsigned health_find_problems(const struct model *model,
                              struct health_problem problems[HEALTH_PROBLEMS_MAX])
{
    const struct look *snapshot = &model->look;
    unsigned count = 0;
    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        const struct part *component = &snapshot->parts[i];
        if (catalog[component->kind]->role == ROLE_GROUND)
            continue;
        enum health health = health_of(snapshot, component);
        if (health != HEALTH_OK)
            insert_health_problem(
                problems, &count,
                (struct health_problem){component, NULL, health,
                                        health < HEALTH_PARTITIONED ? 0 : component->stopped_ns});
    }
    for (uint32_t i = 0; i < snapshot->call_count; i++) {
        const struct part *from = look_part_id(snapshot, snapshot->calls[i].from);
        const struct part *to = look_part_id(snapshot, snapshot->calls[i].to);
        if (snapshot->calls[i].cut && from && to && health_of(snapshot, from) < HEALTH_DOWN &&
            health_of(snapshot, to) < HEALTH_DOWN)
            insert_health_problem(problems, &count,
                                  (struct health_problem){from, to, HEALTH_PARTITIONED,
                                                          partition_start_ns(model, from, to)});
    }
    return count;
}
