/*
 * Runs one trial: injects the faults into a copy of the warmed-up world, gives it time to recover,
 * and judges it.
 */
#include <stdlib.h>

#include "lab/session/runner/runner.h"
#include "lab/tools/spof/trial.h"

static int64_t count_lost_writes(struct world *world)
{
    int64_t lost = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));)
        lost += metric_by_name(world, id, "acked_lost");
    return lost;
}

/* Requests may fail during the time allowed for failover, but acknowledged writes must not be
 * lost even then. */
static void judge_losses(struct goals_judgment *judgment, int64_t lost)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < judgment->count; i++)
        if (judgment->violations[i].kind != GOAL_LOST)
            judgment->violations[kept++] = judgment->violations[i];
    judgment->count = kept;
    if (lost <= 0)
        return;
    judgment->count += kept < GOALS_VIOLATIONS_MAX;
    judgment->violations[judgment->count - 1] =
        (struct goal_violation){.kind = GOAL_LOST, .actual = lost};
}

static bool fail_trial(struct worst_trial *trial, const char *location)
{
    trial->failed = true;
    trial->error_location = location;
    return true;
}

/* Aims for the next fault, or for the end of the recovery time after the last one. */
static void schedule_fault(const struct worst_search *search, struct worst_trial *trial)
{
    const struct worst_set *set = trial->set;
    trial->phase = trial->fault < set->count ? TRIAL_FAULTS : TRIAL_RECOVERING;
    trial->until_ns = trial->phase == TRIAL_FAULTS
                          ? search->result->taken_ns + set->faults[trial->fault].after_ns
                          : session_now(trial->session) + set->settle_ns;
}

static void judge_trial(const struct worst_search *search, struct worst_trial *trial,
                        struct world *world)
{
    struct worst_set *set = trial->set;
    goals_judge(&trial->measurement, trial->session, &set->judgment);
    goals_end(&trial->measurement);
    const struct client_counts end = spof_read_counts(world);
    set->availability = spof_availability_between(&trial->recovered_counts, &end);
    const struct impact impact = impact_read(world);
    set->impact = impact_between(&trial->initial_impact, &impact);
    if (!search->result->goals.count)
        judge_losses(&set->judgment, count_lost_writes(world) - trial->lost_before);
}

void worst_trial_begin(struct worst_trial *trial, struct worst_set *set)
{
    *trial = (struct worst_trial){.set = set, .session = trial->session};
}

bool worst_trial_step(const struct worst_search *search, struct worst_trial *trial,
                      uint64_t max_events)
{
    const char *file = search->options->spof->file;
    if (trial->phase == TRIAL_NEW) {
        const struct session_options options = {.alone = true, .spare = trial->session};
        if (!(trial->session = session_copy(search->warm_session, 0, &options, &trial->error)))
            return fail_trial(trial, file);
    } else if (!session_approach(trial->session, trial->until_ns, max_events)) {
        return false;
    } else if (!spof_go_to(trial->session, trial->until_ns, &trial->error)) {
        return fail_trial(trial, file);
    }
    struct world *world = session_variant(trial->session, 0)->world;
    switch (trial->phase) {
    case TRIAL_NEW:
        trial->initial_impact = impact_read(world);
        trial->lost_before = count_lost_writes(world);
        schedule_fault(search, trial);
        return false;
    /* A component may have died with its machine, so only --with commands have to succeed. */
    case TRIAL_FAULTS:
        if (!session_line(trial->session, trial->set->faults[trial->fault++].line, &trial->error) &&
            trial->set == &search->given_set)
            return fail_trial(trial, "--with");
        schedule_fault(search, trial);
        return false;
    case TRIAL_RECOVERING:
        trial->recovered_counts = spof_read_counts(world);
        if (!goals_begin(&trial->measurement, &search->result->goals, trial->session))
            abort();
        trial->phase = TRIAL_FIRST_HALF;
        trial->until_ns = session_now(trial->session) + SPOF_GOES_ON_NS / 2;
        return false;
    case TRIAL_FIRST_HALF:
        goals_mark_halfway(&trial->measurement, trial->session);
        trial->phase = TRIAL_SECOND_HALF;
        trial->until_ns += SPOF_GOES_ON_NS / 2;
        return false;
    case TRIAL_SECOND_HALF:
        judge_trial(search, trial, world);
    }
    return true;
}

void worst_trial_release(struct worst_trial *trial)
{
    goals_end(&trial->measurement);
    session_close(trial->session);
}

bool worst_trial(struct worst_search *search, struct worst_set *set)
{
    struct worst_trial trial = {.set = set};
    while (worst_should_continue(search) && !worst_trial_step(search, &trial, RUNNER_SLICE_EVENTS))
        continue;
    if (trial.failed)
        worst_fail(search, trial.error_location, &trial.error);
    worst_trial_release(&trial);
    return !search->ended;
}

bool worst_warm_up_until(struct worst_search *search, uint64_t until_ns)
{
    struct error error;
    while (worst_should_continue(search))
        if (session_approach(search->warm_session, until_ns, RUNNER_SLICE_EVENTS))
            return spof_go_to(search->warm_session, until_ns, &error) ||
                   worst_fail(search, search->options->spof->file, &error);
    return false;
}
