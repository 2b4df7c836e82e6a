/* Runs the trials of a plan that searches for a capacity. See run.h. */
#include "lab/course/experiment/run.h"

#include "lab/session/snapshot/metric_name.h"

bool experiment_run_open_trial(struct experiment_run *run, struct capacity_trial *trial,
                               const struct experiment *experiment,
                               const struct experiment_plan *plan, uint64_t users,
                               struct session_options options)
{
    const struct experiment_probe *probe = &experiment->probes[plan->capacity_probe];
    *trial = (struct capacity_trial){0};
    if (!experiment_run_open(run, experiment, plan, options))
        return false;
    if (capacity_trial_begin(trial, run->session, metric_name_of(probe->metric).owner, users,
                             &run->result.error))
        return true;
    run->result.error.line = probe->line;
    run->result.error.column = 1;
    return false;
}

void experiment_run_finish_trial(struct experiment_run *run, struct capacity_trial *trial,
                                 struct experiment_result *result)
{
    struct capacity_search *search = &result->capacity;
    struct error error = run->result.error;
    if (!error.id && session_state(run->session) == SESSION_FAILED)
        error = *session_error(run->session);
    if (!error.id) {
        capacity_search_record(search, &trial->verdict);
    } else {
        /* A browser may lack the memory for more users, but the trials that passed remain valid. */
        search->is_done = true;
        search->failed.users = 0;
        if (!search->max_passed)
            result->error = error;
    }
    capacity_trial_end(trial);
}

void experiment_search_capacity(const struct experiment *experiment,
                                const struct experiment_plan *plan,
                                struct experiment_result *result)
{
    *result = (struct experiment_result){0};
    while (!result->capacity.is_done) {
        struct experiment_run run;
        struct capacity_trial trial;
        if (experiment_run_open_trial(&run, &trial, experiment, plan, result->capacity.next_users,
                                      (struct session_options){0}))
            capacity_trial_advance(&trial, 0);
        experiment_run_finish_trial(&run, &trial, result);
        session_close(run.session);
    }
}
