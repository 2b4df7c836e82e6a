/* Runs each of an incident's mitigations from the page. */
#include "lab/modes/on_call/rules/scorecard.h"
#include "lab/base/files/alloc.h"
#include "lab/judge/run.h"
#include "sim/engine/minmax.h"

#include <stdlib.h>

/* How often a running mitigation is checked for a missed goal. */
#define VERDICT_EVERY_NS (5 * SECOND_NS)

struct incident_trial {
    const struct incident *incident;
    struct session_options options;
    struct session *start_session; /* A copy of the session from which every mitigation starts. */
    struct scorecard *start_scorecard,
        *scorecard;               /* The scorecards of that session and of `run`. */
    uint64_t start_ns, length_ns; /* The period after the investigation. */
    struct incident_trial_result *results;
    uint32_t mitigation_index; /* The index of the running mitigation. */
    uint32_t step_index;       /* The index of its next command. */
    uint64_t last_command_ns;  /* The time at which its previous command took effect. */
    uint64_t decision_ns;      /* When it next runs a command or checks the goals. */
    struct judge_run run;      /* Its session is NULL if it has not started. */
    bool verdict_only;
    uint64_t accepted_defects;
};

/* --- Running one mitigation ------------------------------------------------------------------- */

static void finish_mitigation(struct incident_trial *trial)
{
    const struct incident *incident = trial->incident;
    struct incident_trial_result *result = &trial->results[trial->mitigation_index];
    scorecard_measure(trial->scorecard, trial->run.session, &result->losses);
    result->done = true;
    result->all_defects = result->losses.defects;
    if (result->mitigation->is_correct)
        trial->accepted_defects |= result->losses.defects;
    for (struct incident_trial_result *row = trial->results; row <= result; row++) {
        row->losses.defects &= ~trial->accepted_defects;
        row->goals_met = row->done && scorecard_passes(incident, &row->losses);
    }
    scorecard_close(trial->scorecard);
    trial->scorecard = NULL;
    judge_run_close(&trial->run);
    trial->mitigation_index++;
}

/* Records the first failed command. The mitigation continues, as a player would. */
static void record_command_error(struct incident_trial_result *result,
                                 const struct command *command, const struct error *error)
{
    if (result->error_line)
        return;
    result->error_line = command->line;
    result->error = *error;
    result->error.column = language_column(command, error);
}

/* Returns the time at which the next command takes effect, or TIME_NEVER if there is none. */
static uint64_t next_command_ns(const struct incident_trial *trial)
{
    const struct incident_mitigation *mitigation =
        &trial->incident->mitigations[trial->mitigation_index];
    if (trial->step_index == mitigation->step_count)
        return TIME_NEVER;
    const struct incident_step *step = &mitigation->steps[trial->step_index];
    const struct world *world = session_variant(trial->run.session, 0)->world;
    uint64_t due_ns = trial->start_ns + step->after_ns +
                      incident_command_delay(trial->incident, world, &step->command);
    return due_ns > trial->last_command_ns ? due_ns : trial->last_command_ns;
}

static void run_due_commands(struct incident_trial *trial)
{
    const struct incident_mitigation *mitigation =
        &trial->incident->mitigations[trial->mitigation_index];
    for (; next_command_ns(trial) <= session_now(trial->run.session); trial->step_index++) {
        const struct command *command = &mitigation->steps[trial->step_index].command;
        struct error error;
        trial->last_command_ns = session_now(trial->run.session);
        if (!scorecard_command(trial->scorecard, trial->run.session, command, &error))
            record_command_error(&trial->results[trial->mitigation_index], command, &error);
    }
}

/* Returns whether the mitigation has irreversibly missed a goal. Failures and downtime are
 * permanent, but lost writes may reappear when their data store recovers. A mitigation keeps
 * running if it has commands left, which may still fail, or if it is marked as correct, because
 * its full losses are reported. */
static bool is_decided(const struct incident_trial *trial)
{
    const struct incident *incident = trial->incident;
    const struct incident_mitigation *mitigation = &incident->mitigations[trial->mitigation_index];
    struct incident_losses losses;
    if (!trial->verdict_only || mitigation->is_correct ||
        trial->step_index < mitigation->step_count)
        return false;
    scorecard_measure(trial->scorecard, trial->run.session, &losses);
    for (uint32_t i = 0; i < incident->goal_count; i++) {
        const struct incident_goal *goal = &incident->goals[i];
        if (!goal->condition && goal->loss != INCIDENT_LOST &&
            losses.totals[goal->loss] > goal->max)
            return true;
    }
    return false;
}

/* Past the author's duration, a mitigation that has restored the service has no further losses. */
static bool has_recovered(const struct incident_trial *trial)
{
    uint64_t elapsed_ns = session_now(trial->run.session) - trial->start_ns;
    struct incident_losses losses;
    if (elapsed_ns < trial->incident->length_ns || elapsed_ns % VERDICT_EVERY_NS)
        return false;
    scorecard_measure(trial->scorecard, trial->run.session, &losses);
    return !losses.defects && !losses.unmet_goals;
}

/* The run stops for each command, each check of the goals and each second's observation. */
static uint64_t act_at_stop(void *user)
{
    struct incident_trial *trial = user;
    const uint64_t now_ns = session_now(trial->run.session),
                   end_ns = trial->start_ns + trial->length_ns;
    if (now_ns >= end_ns)
        return JUDGE_NO_STOP;

    if (now_ns >= trial->decision_ns) {
        run_due_commands(trial);
        if (is_decided(trial) || has_recovered(trial))
            return JUDGE_NO_STOP;
        const uint64_t check_ns =
            now_ns + VERDICT_EVERY_NS - (now_ns - trial->start_ns) % VERDICT_EVERY_NS;
        trial->decision_ns = min_u64(min_u64(next_command_ns(trial), check_ns), end_ns);
    }
    return min_u64(trial->decision_ns,
                   scorecard_observe_when_due(trial->scorecard, trial->run.session));
}

/* Returns false if there is no memory for another session. */
static bool start_mitigation(struct incident_trial *trial)
{
    const struct judge_trial mitigation = {.origin = trial->start_session,
                                           .options = trial->options,
                                           .owner = trial,
                                           .on_stop = act_at_stop,
                                           .ignores_failure = judge_ignore_failure};
    if (!judge_run_open(&trial->run, &mitigation))
        return false;
    trial->scorecard = scorecard_copy(trial->start_scorecard);
    trial->step_index = 0;
    trial->last_command_ns = trial->decision_ns = 0;
    return true;
}

/* --- Running all mitigations ------------------------------------------------------------------ */

struct incident_trial *incident_trial_open(const struct incident *incident,
                                           const struct session *from, uint64_t length_ns,
                                           enum language language, struct error *error)
{
    struct incident_trial *trial = xcalloc(1, sizeof *trial);
    struct incident_trial_result *results =
        xcalloc(incident->mitigation_count + 1, sizeof *results);
    trial->incident = incident;
    trial->results = results;
    trial->options.language = language;
    trial->length_ns = length_ns ? length_ns : incident->length_ns;
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        results[i].mitigation = &incident->mitigations[i];
    trial->start_session = session_copy(from, 0, &trial->options, error);
    if (!trial->start_session) {
        incident_trial_close(trial);
        return NULL;
    }
    trial->start_ns = session_now(trial->start_session) + incident->investigation_ns;
    trial->start_scorecard = scorecard_open(incident, trial->start_session);
    return trial;
}

void incident_trial_verdicts_only(struct incident_trial *trial)
{
    trial->verdict_only = true;
}

struct incident_losses incident_trial_investigation_losses(const struct incident_trial *trial)
{
    struct incident_losses losses;
    struct scorecard *scorecard = scorecard_copy(trial->start_scorecard);
    scorecard_measure(scorecard, trial->start_session, &losses);
    scorecard_close(scorecard);
    return losses;
}

uint64_t incident_trial_accepted_defects(const struct incident_trial *trial)
{
    return trial->accepted_defects;
}

bool incident_trial_advance(struct incident_trial *trial, uint64_t budget)
{
    if (!scorecard_advance(trial->start_scorecard, trial->start_session, trial->start_ns, budget) &&
        session_state(trial->start_session) != SESSION_FAILED)
        return true;
    while (trial->mitigation_index < trial->incident->mitigation_count) {
        if (!trial->run.session && !start_mitigation(trial)) {
            trial->results[trial->mitigation_index++].error = trial->run.error;
            continue;
        }
        if (!judge_run_step(&trial->run, budget))
            return true;
        finish_mitigation(trial);
        if (budget)
            break;
    }
    return trial->mitigation_index < trial->incident->mitigation_count;
}

unsigned incident_trial_percent(const struct incident_trial *trial)
{
    uint64_t total = trial->incident->mitigation_count, current_percent = 0;
    if (trial->run.session && trial->length_ns)
        current_percent =
            (session_now(trial->run.session) - trial->start_ns) * 100 / trial->length_ns;
    return total ? (unsigned)((trial->mitigation_index * 100 + current_percent) / total) : 100;
}

const struct incident_trial_result *incident_trial_get_result(const struct incident_trial *trial,
                                                              uint32_t mitigation)
{
    return &trial->results[mitigation];
}

void incident_trial_close(struct incident_trial *trial)
{
    if (!trial)
        return;
    judge_run_close(&trial->run);
    session_close(trial->start_session);
    scorecard_close(trial->scorecard);
    scorecard_close(trial->start_scorecard);
    free(trial->results);
    free(trial);
}
