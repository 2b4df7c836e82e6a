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

static void fail_trial(struct worst_trial *trial, const char *location)
{
    trial->failed = true;
    trial->error_location = location;
}

static void judge_trial(struct worst_trial *trial, struct world *world)
{
    struct worst_set *set = trial->set;
    goals_judge(&trial->measurement, trial->run.session, &set->judgment);
    goals_end(&trial->measurement);
    const struct client_counts end = spof_read_counts(world);
    set->availability = spof_availability_between(&trial->recovered_counts, &end);
    set->impact = judge_run_read_impact(&trial->run);
    if (!trial->search->result->goals.count)
        judge_losses(&set->judgment, count_lost_writes(world) - trial->lost_before);
}

/* Returns the time of the next fault, or the end of the recovery time after the last one. */
static uint64_t schedule_fault(struct worst_trial *trial)
{
    const struct worst_set *set = trial->set;
    if (trial->fault < set->count) {
        trial->phase = TRIAL_FAULTS;
        return trial->search->result->taken_ns + set->faults[trial->fault].after_ns;
    }
    trial->phase = TRIAL_RECOVERING;
    return session_now(trial->run.session) + set->settle_ns;
}

static uint64_t end_trial_phase(void *user)
{
    struct worst_trial *trial = user;
    struct session *session = trial->run.session;
    struct world *world = judge_run_world(&trial->run);
    switch (trial->phase) {
    case TRIAL_NEW:
        trial->lost_before = count_lost_writes(world);
        return schedule_fault(trial);
    /* A component may have died with its machine, so only --with commands have to succeed. */
    case TRIAL_FAULTS:
        if (session_line(session, trial->set->faults[trial->fault++].line, &trial->error) ||
            trial->set != &trial->search->given_set)
            return schedule_fault(trial);
        fail_trial(trial, "--with");
        break;
    case TRIAL_RECOVERING:
        trial->recovered_counts = spof_read_counts(world);
        if (!goals_begin(&trial->measurement, &trial->search->result->goals, session))
            abort();
        trial->phase = TRIAL_FIRST_HALF;
        return session_now(session) + SPOF_GOES_ON_NS / 2;
    case TRIAL_FIRST_HALF:
        goals_mark_halfway(&trial->measurement, session);
        trial->phase = TRIAL_SECOND_HALF;
        return session_now(session) + SPOF_GOES_ON_NS / 2;
    case TRIAL_SECOND_HALF:
        judge_trial(trial, world);
    }
    return JUDGE_NO_STOP;
}

void worst_trial_begin(struct worst_trial *trial, struct worst_set *set)
{
    *trial = (struct worst_trial){.set = set, .run.session = trial->run.session};
}

bool worst_trial_step(const struct worst_search *search, struct worst_trial *trial,
                      uint64_t max_events)
{
    if (!trial->search) {
        trial->search = search;
        judge_run_open(&trial->run, &(struct judge_trial){.origin = search->warm_session,
                                                          .options.alone = true,
                                                          .owner = trial,
                                                          .on_stop = end_trial_phase,
                                                          .ignores_failure = judge_ignore_failure});
    }
    if (!judge_run_step(&trial->run, max_events))
        return false;

    if (trial->run.verdict != JUDGE_PASSED) {
        trial->error = trial->run.error;
        fail_trial(trial, search->options->spof->file);
    }
    return true;
}

void worst_trial_release(struct worst_trial *trial)
{
    goals_end(&trial->measurement);
    judge_run_close(&trial->run);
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
