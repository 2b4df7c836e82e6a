/* Measures an incident's losses, and runs each of its mitigations from the same instant. */
#include "lab/course/incident/incident.h"
#include "lab/base/files/alloc.h"

#include <stdlib.h>

/* How often a running mitigation is checked for a missed goal. */
#define VERDICT_EVERY_NS (5 * SECOND_NS)

struct incident_trial {
    const struct incident *incident;
    struct session_options options;
    struct session *from; /* A copy of the session from which every mitigation starts. */
    struct incident_losses before;
    uint64_t start_ns, length_ns;
    struct incident_row *rows;
    uint32_t way;        /* The index of the running mitigation. */
    uint32_t act;        /* The index of its next command. */
    uint64_t acted_ns;   /* The time at which its previous command took effect. */
    struct session *run; /* Its session, or NULL if it has not started. */
    bool verdict_only;
    /* The losses before the trial started, which count toward the verdict. */
    struct incident_losses already;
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
        int row = metric_find(kind, "connect_failures");
        struct value value = {0};
        if (row >= 0 && kind->asks && (kind->asks(world, id) & ASKS_STAYS) &&
            metric_read(world, id, (unsigned)row, &value))
            sum += value.number;
    }
    return sum;
}

void incident_count(const struct incident *incident, struct session *session,
                    struct incident_losses *losses)
{
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++) {
        struct value value;
        bool known = session_figure(session, incident->counted[loss], &value);
        losses->of[loss] = known ? value.number : 0;
    }
    losses->of[INCIDENT_FAILED] += failed_connects(incident, session);
    losses->unmet = 0;
    for (uint32_t i = 0; i < incident->goal_count; i++) {
        const struct incident_goal *goal = &incident->goals[i];
        struct value found;
        struct error error; /* If the component no longer exists, the condition is not met. */
        bool held = false;
        if (goal->condition &&
            !(session_holds(session, goal->condition, &held, &found, &error) && held))
            losses->unmet |= 1u << goal->index;
    }
}

void incident_count_from(const struct incident *incident, struct session *session,
                         struct incident_losses *losses)
{
    incident_count(incident, session, losses);
    if (incident->lost_in_all)
        losses->of[INCIDENT_LOST] = 0;
}

void incident_losses_subtract(struct incident_losses *losses, const struct incident_losses *before)
{
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++) {
        losses->of[loss] -= before->of[loss];
        if (losses->of[loss] < 0) /* Lost writes reappeared when their data store recovered. */
            losses->of[loss] = 0;
    }
}

bool incident_goal_met(const struct incident_goal *goal, const struct incident_losses *losses)
{
    return goal->condition ? !(losses->unmet & 1u << goal->index)
                           : losses->of[goal->loss] <= goal->most;
}

/* --- Running one mitigation ------------------------------------------------------------------- */

static void row_end(struct incident_trial *trial)
{
    const struct incident *incident = trial->incident;
    struct incident_row *row = &trial->rows[trial->way];
    incident_count(incident, trial->run, &row->losses);
    incident_losses_subtract(&row->losses, &trial->before);
    row->done = row->met = true;
    for (uint32_t i = 0; i < incident->goal_count; i++)
        row->met = row->met && incident_goal_met(&incident->goals[i], &row->losses);
    session_close(trial->run);
    trial->run = NULL;
    trial->way++;
}

/* Records the first failed command. The mitigation continues, because the player's earlier
 * changes may have made the command redundant. */
static void refused(struct incident_row *row, const struct command *command,
                    const struct error *error)
{
    if (row->refused_line)
        return;
    row->refused_line = command->line;
    row->refused = *error;
    row->refused.column = language_column(command, error);
}

/* Returns the time at which the next command takes effect, or TIME_NEVER if there is none. */
static uint64_t next_act(const struct incident_trial *trial)
{
    const struct incident_way *way = &trial->incident->ways[trial->way];
    if (trial->act == way->act_count)
        return TIME_NEVER;
    const struct incident_act *act = &way->acts[trial->act];
    const struct world *world = session_variant(trial->run, 0)->world;
    uint64_t due_ns = trial->start_ns + act->after_ns +
                      incident_command_delay(trial->incident, world, &act->command);
    return due_ns > trial->acted_ns ? due_ns : trial->acted_ns;
}

static void run_due_way_commands(struct incident_trial *trial)
{
    const struct incident_way *way = &trial->incident->ways[trial->way];
    for (; next_act(trial) <= session_now(trial->run); trial->act++) {
        const struct command *command = &way->acts[trial->act].command;
        struct error error;
        trial->acted_ns = session_now(trial->run);
        if (!session_command(trial->run, command, &error))
            refused(&trial->rows[trial->way], command, &error);
    }
}

/* Returns the time of the next command, the end of the mitigation or the next goal check,
 * whichever comes first. */
static uint64_t next_stop(const struct incident_trial *trial)
{
    uint64_t act_ns = next_act(trial), end_ns = trial->start_ns + trial->length_ns;
    uint64_t stop_ns = act_ns < end_ns ? act_ns : end_ns, check_ns = session_now(trial->run);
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
    const struct incident_way *way = &incident->ways[trial->way];
    struct incident_losses losses;
    if (!trial->verdict_only || way->right || trial->act < way->act_count)
        return false;
    incident_count(incident, trial->run, &losses);
    incident_losses_subtract(&losses, &trial->before);
    for (uint32_t i = 0; i < incident->goal_count; i++) {
        const struct incident_goal *goal = &incident->goals[i];
        if (!goal->condition && goal->loss != INCIDENT_LOST &&
            losses.of[goal->loss] + trial->already.of[goal->loss] > goal->most)
            return true;
    }
    return false;
}

/* Returns false if the event budget runs out. */
static bool advance_way(struct incident_trial *trial, uint64_t budget)
{
    while (session_now(trial->run) < trial->start_ns + trial->length_ns) {
        run_due_way_commands(trial);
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
    struct incident_row *rows = xcalloc(incident->way_count + 1, sizeof *rows);
    trial->incident = incident;
    trial->rows = rows;
    trial->options.language = language;
    trial->length_ns = length_ns ? length_ns : incident->length_ns;
    for (uint32_t i = 0; i < incident->way_count; i++)
        rows[i].way = &incident->ways[i];
    trial->from = session_copy(from, 0, &trial->options, error);
    if (!trial->from) {
        incident_trial_close(trial);
        return NULL;
    }
    trial->start_ns = session_now(trial->from);
    incident_count_from(incident, trial->from, &trial->before);
    return trial;
}

void incident_trial_verdicts(struct incident_trial *trial, const struct incident_losses *already)
{
    trial->verdict_only = true;
    trial->already = *already;
}

bool incident_trial_advance(struct incident_trial *trial, uint64_t budget)
{
    struct error error;
    while (trial->way < trial->incident->way_count) {
        if (!trial->run) {
            trial->run = session_copy(trial->from, 0, &trial->options, &error);
            trial->act = 0;
            trial->acted_ns = 0;
        }
        /* There is no memory for another session, so this mitigation is skipped. */
        if (!trial->run) {
            trial->rows[trial->way++].refused = error;
            continue;
        }
        if (!advance_way(trial, budget))
            return true;
        row_end(trial);
        if (budget)
            break;
    }
    return trial->way < trial->incident->way_count;
}

unsigned incident_trial_percent(const struct incident_trial *trial)
{
    uint64_t ways = trial->incident->way_count, part = 0;
    if (trial->run && trial->length_ns)
        part = (session_now(trial->run) - trial->start_ns) * 100 / trial->length_ns;
    return ways ? (unsigned)((trial->way * 100 + part) / ways) : 100;
}

const struct incident_row *incident_trial_row(const struct incident_trial *trial, uint32_t way)
{
    return &trial->rows[way];
}

void incident_trial_close(struct incident_trial *trial)
{
    if (!trial)
        return;
    session_close(trial->run);
    session_close(trial->from);
    free(trial->rows);
    free(trial);
}
