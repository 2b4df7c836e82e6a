/* Measures an incident's losses, and runs each of its mitigations from the same instant. */
#include "lab/course/incident/incident.h"
#include "lab/base/files/alloc.h"

#include <stdlib.h>

/* How often a running mitigation is checked for a missed goal. */
#define VERDICT_EVERY_NS (5 * SECOND_NS)

struct incident_trial {
    const struct incident *incident;
    struct session_options options;
    struct session *start_session; /* A copy of the session from which every mitigation starts. */
    struct incident_losses baseline;
    uint64_t start_ns, length_ns;
    struct incident_trial_result *results;
    uint32_t mitigation_index; /* The index of the running mitigation. */
    uint32_t step_index;       /* The index of its next command. */
    uint64_t last_command_ns;  /* The time at which its previous command took effect. */
    struct session *run;       /* Its session, or NULL if it has not started. */
    bool verdict_only;
    /* The losses before the trial started, which count toward the verdict. */
    struct incident_losses earlier_losses;
};

/* --- Measuring losses ------------------------------------------------------------------------- */

/* For clients with persistent connections, each failed connection attempt also counts as a
 * failure. If the author has a goal for failures, only that goal's metric counts. */
static int64_t failed_connects(const struct incident *incident, struct session *session)
{
    struct world *world = session_variant(session, 0)->world;
    int64_t sum = 0;
    for (uint32_t i = 0; i < incident->goal_count; i++)
        if (!incident->goals[i].condition && incident->goals[i].loss == INCIDENT_FAILED)
            return 0;
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        const struct kind *kind = component_kind(world, id);
        int index = metric_find(kind, "connect_failures");
        struct value value = {0};
        if (index >= 0 && kind->asks && (kind->asks(world, id) & ASKS_STAYS) &&
            metric_read(world, id, (unsigned)index, &value))
            sum += value.number;
    }
    return sum;
}

void incident_measure_losses(const struct incident *incident, struct session *session,
                             struct incident_losses *losses)
{
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++) {
        struct value value;
        bool known = session_figure(session, incident->loss_metrics[loss], &value);
        losses->totals[loss] = known ? value.number : 0;
    }
    losses->totals[INCIDENT_FAILED] += failed_connects(incident, session);
    losses->unmet_goals = 0;
    for (uint32_t i = 0; i < incident->goal_count; i++) {
        const struct incident_goal *goal = &incident->goals[i];
        struct value found;
        struct error error; /* If the component no longer exists, the condition is not met. */
        bool passed = false;
        if (goal->condition &&
            !(session_holds(session, goal->condition, &passed, &found, &error) && passed))
            losses->unmet_goals |= 1u << goal->index;
    }
}

void incident_measure_baseline(const struct incident *incident, struct session *session,
                               struct incident_losses *losses)
{
    incident_measure_losses(incident, session, losses);
    if (incident->counts_earlier_losses)
        losses->totals[INCIDENT_LOST] = 0;
}

void incident_losses_subtract(struct incident_losses *losses, const struct incident_losses *before)
{
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++) {
        losses->totals[loss] -= before->totals[loss];
        if (losses->totals[loss] < 0) /* Lost writes reappeared when their data store recovered. */
            losses->totals[loss] = 0;
    }
}

bool incident_goal_met(const struct incident_goal *goal, const struct incident_losses *losses)
{
    return goal->condition ? !(losses->unmet_goals & 1u << goal->index)
                           : losses->totals[goal->loss] <= goal->max;
}

/* --- Running one mitigation ------------------------------------------------------------------- */

static void finish_mitigation(struct incident_trial *trial)
{
    const struct incident *incident = trial->incident;
    struct incident_trial_result *result = &trial->results[trial->mitigation_index];
    incident_measure_losses(incident, trial->run, &result->losses);
    incident_losses_subtract(&result->losses, &trial->baseline);
    result->done = result->goals_met = true;
    for (uint32_t i = 0; i < incident->goal_count; i++)
        result->goals_met =
            result->goals_met && incident_goal_met(&incident->goals[i], &result->losses);
    session_close(trial->run);
    trial->run = NULL;
    trial->mitigation_index++;
}

/* Records the first failed command. The mitigation continues, because the player's earlier
 * changes may have made the command redundant. */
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
    const struct world *world = session_variant(trial->run, 0)->world;
    uint64_t due_ns = trial->start_ns + step->after_ns +
                      incident_command_delay(trial->incident, world, &step->command);
    return due_ns > trial->last_command_ns ? due_ns : trial->last_command_ns;
}

static void run_due_commands(struct incident_trial *trial)
{
    const struct incident_mitigation *mitigation =
        &trial->incident->mitigations[trial->mitigation_index];
    for (; next_command_ns(trial) <= session_now(trial->run); trial->step_index++) {
        const struct command *command = &mitigation->steps[trial->step_index].command;
        struct error error;
        trial->last_command_ns = session_now(trial->run);
        if (!session_command(trial->run, command, &error))
            record_command_error(&trial->results[trial->mitigation_index], command, &error);
    }
}

/* Returns the time of the next command, the end of the mitigation or the next goal check,
 * whichever comes first. */
static uint64_t next_stop(const struct incident_trial *trial)
{
    uint64_t command_ns = next_command_ns(trial), end_ns = trial->start_ns + trial->length_ns;
    uint64_t stop_ns = command_ns < end_ns ? command_ns : end_ns,
             check_ns = session_now(trial->run);
    if (!trial->verdict_only)
        return stop_ns;
    check_ns += VERDICT_EVERY_NS;
    return check_ns < stop_ns ? check_ns : stop_ns;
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
    incident_measure_losses(incident, trial->run, &losses);
    incident_losses_subtract(&losses, &trial->baseline);
    for (uint32_t i = 0; i < incident->goal_count; i++) {
        const struct incident_goal *goal = &incident->goals[i];
        if (!goal->condition && goal->loss != INCIDENT_LOST &&
            losses.totals[goal->loss] + trial->earlier_losses.totals[goal->loss] > goal->max)
            return true;
    }
    return false;
}

/* Returns false if the event budget runs out. */
static bool advance_mitigation(struct incident_trial *trial, uint64_t budget)
{
    while (session_now(trial->run) < trial->start_ns + trial->length_ns) {
        run_due_commands(trial);
        if (is_decided(trial))
            break;
        uint64_t stop_ns = next_stop(trial);
        bool reached_stop = session_advance(trial->run, stop_ns, budget);
        enum session_state state = session_state(trial->run);
        if (!reached_stop && state != SESSION_FAILED)
            return false;
        if (state == SESSION_FAILED && session_error(trial->run)->id == ERROR_NO_MEMORY)
            break; /* End the mitigation here, with the losses so far. */
    }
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
    trial->start_ns = session_now(trial->start_session);
    incident_measure_baseline(incident, trial->start_session, &trial->baseline);
    return trial;
}

void incident_trial_verdicts_only(struct incident_trial *trial,
                                  const struct incident_losses *earlier_losses)
{
    trial->verdict_only = true;
    trial->earlier_losses = *earlier_losses;
}

bool incident_trial_advance(struct incident_trial *trial, uint64_t budget)
{
    struct error error;
    while (trial->mitigation_index < trial->incident->mitigation_count) {
        if (!trial->run) {
            trial->run = session_copy(trial->start_session, 0, &trial->options, &error);
            trial->step_index = 0;
            trial->last_command_ns = 0;
        }
        /* There is no memory for another session, so this mitigation is skipped. */
        if (!trial->run) {
            trial->results[trial->mitigation_index++].error = error;
            continue;
        }
        if (!advance_mitigation(trial, budget))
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
    if (trial->run && trial->length_ns)
        current_percent = (session_now(trial->run) - trial->start_ns) * 100 / trial->length_ns;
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
    session_close(trial->run);
    session_close(trial->start_session);
    free(trial->results);
    free(trial);
}
