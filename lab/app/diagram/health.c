/*
 * Determines which components are unhealthy from their state, their metrics and the network
 * partitions.
 */
#include "lab/app/diagram/health.h"

#include <string.h>

#define SLOW_LATENCY_FACTOR 10

/* A component is slow if it is saturated, or if its recent p99 latency is at least 10 times its
 * overall median. */
static bool is_slow(const struct look *look, const struct part *part)
{
    if (part->hides)
        return false;
    int64_t now = look_number(look, part, "last_latency_p99");
    int64_t usual = look_number(look, part, "latency_p50");
    return part->full || (usual > 0 && now >= SLOW_LATENCY_FACTOR * usual);
}

enum health health_of(const struct look *look, const struct part *part)
{
    const struct part *machine = look_part_id(look, part->machine);
    if (machine && !machine->up)
        return HEALTH_POWER;
    if (!part->up)
        return HEALTH_DOWN;
    if (part->paused)
        return HEALTH_PAUSED;
    if (part->dark && !part->hides)
        return HEALTH_UNAVAILABLE;
    return is_slow(look, part) ? HEALTH_SLOW : HEALTH_OK;
}

static bool event_involves_component(const struct look *look, const struct news *news,
                                     const struct part *part)
{
    const struct part *machine = look_part_id(look, part->machine);
    const char *names[] = {part->name, machine ? machine->name : part->name};
    for (int i = 0; i < 2; i++)
        if (strcmp(news->who, names[i]) == 0 || strcmp(news->whom, names[i]) == 0)
            return true;
    return false;
}

/* Returns the time of the latest partition that involves either component or its machine, or 0. */
static uint64_t cut_since(const struct model *model, const struct part *a, const struct part *b)
{
    for (uint32_t i = model->news_count; i-- > 0;) {
        const struct news *news = &model->news[i];
        if (news->what == TRACE_CUT && news->time_ns <= model->look.now_ns &&
            (event_involves_component(&model->look, news, a) ||
             event_involves_component(&model->look, news, b)))
            return news->time_ns;
    }
    return 0;
}

static void insert_health_problem(struct illness *problems, unsigned *count, struct illness problem)
{
    unsigned at = *count;
    if (at == HEALTH_PROBLEMS_MAX)
        return;
    for (; at > 0 && problems[at - 1].since_ns < problem.since_ns; at--)
        problems[at] = problems[at - 1];
    problems[at] = problem;
    ++*count;
}

unsigned health_find(const struct model *model, struct illness problems[HEALTH_PROBLEMS_MAX])
{
    const struct look *look = &model->look;
    unsigned count = 0;
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        if (catalog[part->kind]->role == ROLE_GROUND)
            continue;
        enum health health = health_of(look, part);
        if (health != HEALTH_OK)
            insert_health_problem(
                problems, &count,
                (struct illness){part, NULL, health, health < HEALTH_CUT ? 0 : part->stopped_ns});
    }
    for (uint32_t i = 0; i < look->call_count; i++) {
        const struct part *from = look_part_id(look, look->calls[i].from);
        const struct part *to = look_part_id(look, look->calls[i].to);
        if (look->calls[i].cut && from && to && health_of(look, from) < HEALTH_DOWN &&
            health_of(look, to) < HEALTH_DOWN)
            insert_health_problem(
                problems, &count,
                (struct illness){from, to, HEALTH_CUT, cut_since(model, from, to)});
    }
    return count;
}
