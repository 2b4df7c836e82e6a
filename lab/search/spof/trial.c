/*
 * Runs one trial: injects the faults into a copy of the warmed-up world, gives it time to recover,
 * and judges it.
 */
#include <stdlib.h>

#include "lab/search/spof/trial.h"
#include "lab/session/runner/runner.h"

static struct client_counts read_client_counts(struct world *world)
{
    struct client_counts rows[2];
    spof_read_counts(world, &(struct islands){.count = 1}, true, rows);
    return rows[0];
}

static int64_t clients_lost(struct world *world)
{
    int64_t lost = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));)
        lost += metric_by_name(world, id, "acked_lost");
    return lost;
}

/* Requests may fail during the time allowed for failover, but acknowledged writes must not be
 * lost even then. */
static void losses_judge(struct goals_judged *judged, int64_t lost)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < judged->count; i++)
        if (judged->broken[i].kind != GOAL_LOST)
            judged->broken[kept++] = judged->broken[i];
    judged->count = kept;
    if (lost <= 0)
        return;
    judged->count += kept < GOALS_BROKEN_MAX;
    judged->broken[judged->count - 1] = (struct goal_broken){.kind = GOAL_LOST, .found = lost};
}

static bool try_fail(struct worst_try *try, const char *place)
{
    try->failed = true;
    try->failed_place = place;
    return true;
}

/* Aims for the next fault, or for the end of the recovery time after the last one. */
static void schedule_fault(const struct worst_search *search, struct worst_try *try)
{
    const struct worst_set *set = try->set;
    try->phase = try->fault < set->count ? TRY_FAULTS : TRY_SETTLING;
    try->until_ns = try->phase == TRY_FAULTS
                        ? search->worst->taken_ns + set->faults[try->fault].after_ns
                        : session_now(try->session) + set->settle_ns;
}

static void judge(const struct worst_search *search, struct worst_try *try, struct world *world)
{
    struct worst_set *set = try->set;
    goals_judge(&try->count, try->session, &set->judged);
    goals_end(&try->count);
    const struct client_counts end = read_client_counts(world);
    set->availability = spof_availability_between(&try->settled, &end);
    set->acked_lost = end.lost > try->first.lost ? (uint64_t)(end.lost - try->first.lost) : 0;
    if (!search->worst->goals.count)
        losses_judge(&set->judged, clients_lost(world) - try->lost_before);
}

void worst_try_begin(struct worst_try *try, struct worst_set *set)
{
    *try = (struct worst_try){.set = set, .session = try->session};
}

bool worst_try_step(const struct worst_search *search, struct worst_try *try, uint64_t max_events)
{
    const char *file = search->options->spof->file;
    if (try->phase == TRY_NEW) {
        const struct session_options options = {.alone = true, .spare = try->session};
        if (!(try->session = session_copy(search->settled, 0, &options, &try->error)))
            return try_fail(try, file);
    } else if (!session_approach(try->session, try->until_ns, max_events)) {
        return false;
    } else if (!spof_go_to(try->session, try->until_ns, &try->error)) {
        return try_fail(try, file);
    }
    struct world *world = session_variant(try->session, 0)->world;
    switch (try->phase) {
    case TRY_NEW:
        try->first = read_client_counts(world);
        try->lost_before = clients_lost(world);
        schedule_fault(search, try);
        return false;
    /* A component may have died with its machine, so only --with commands have to succeed. */
    case TRY_FAULTS:
        if (!session_line(try->session, try->set->faults[try->fault++].line, &try->error) &&
            try->set == &search->given)
            return try_fail(try, "--with");
        schedule_fault(search, try);
        return false;
    case TRY_SETTLING:
        try->settled = read_client_counts(world);
        if (!goals_begin(&try->count, &search->worst->goals, try->session))
            abort();
        try->phase = TRY_FIRST_HALF;
        try->until_ns = session_now(try->session) + SPOF_GOES_ON_NS / 2;
        return false;
    case TRY_FIRST_HALF:
        goals_half(&try->count, try->session);
        try->phase = TRY_SECOND_HALF;
        try->until_ns += SPOF_GOES_ON_NS / 2;
        return false;
    case TRY_SECOND_HALF:
        judge(search, try, world);
    }
    return true;
}

void worst_try_release(struct worst_try *try)
{
    goals_end(&try->count);
    session_close(try->session);
}

bool worst_try(struct worst_search *search, struct worst_set *set)
{
    struct worst_try try = {.set = set};
    while (worst_should_continue(search) && !worst_try_step(search, &try, RUNNER_SLICE_EVENTS))
        continue;
    if (try.failed)
        worst_fail(search, try.failed_place, &try.error);
    worst_try_release(&try);
    return !search->ended;
}

bool worst_settle_until(struct worst_search *search, uint64_t until_ns)
{
    struct error error;
    while (worst_should_continue(search))
        if (session_approach(search->settled, until_ns, RUNNER_SLICE_EVENTS))
            return spof_go_to(search->settled, until_ns, &error) ||
                   worst_fail(search, search->options->spof->file, &error);
    return false;
}
