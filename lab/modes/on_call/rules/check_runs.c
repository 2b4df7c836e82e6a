/*
 * Runs an incident to check that the page fires, that the signs are visible, and that each
 * mitigation ends as the author claims.
 */
#include "lab/base/errors.h"
#include "lab/judge/condition.h"
#include "lab/modes/on_call/rules/check.h"
#include "lab/modes/on_call/rules/scorecard.h"
#include "lab/session/language/script.h"

#include <stdlib.h>
#include <string.h>

#define MAX_PAGE_DELAY_NS (300 * SECOND_NS)
#define ANSWER_BYTES      65536
/* Opening an incident with this many events takes about a second. */
#define MAX_INCIDENT_EVENTS (2 * LESSON_EVENTS_A_WAIT)

/* The state for checking an incident with one seed. */
struct seed_check {
    struct incident_check *check;
    const struct incident *incident;
    char seed[24];
    struct session *paged_session;   /* The session at the moment of the page. */
    struct session *healthy_session; /* The session at the same instant without the fault. */
    uint64_t fault_ns;
};

/* --- Running the incident --------------------------------------------------------------------- */

static void report_run_failure(const struct seed_check *seed_check, struct session *session,
                               const struct error *error, const struct command *failed_command)
{
    struct spot location = incident_spot(seed_check->check, error->line ? error->line : 1, NULL);
    const struct command *command = failed_command;
    if (!command && session && session_failed_command(session)->count)
        command = session_failed_command(session);
    if (command) {
        location.line = command->line ? language_line(command, error) : 0;
        location.column = language_column(command, error);
    }
    check_fail_error(&seed_check->check->check, location, error);
}

/* Returns the length of the script before its fault. */
static size_t length_before_fault(const struct incident *incident)
{
    const char *at = incident->script;
    for (uint32_t line = 1; line < incident->fault_line && *at; line++)
        at += strcspn(at, "\n") + 1;
    return (size_t)(at - incident->script);
}

/* Runs the normal period before the fault. */
static bool run_until_fault(struct seed_check *seed_check, uint64_t seed)
{
    struct session_options options = {.language = seed_check->check->check.language,
                                      .seed = seed,
                                      .events_max = MAX_INCIDENT_EVENTS,
                                      .file = seed_check->incident->path};
    struct error error;
    const char *script = seed_check->incident->script;
    seed_check->healthy_session =
        session_open(script, length_before_fault(seed_check->incident), &options, &error);
    enum session_state state = seed_check->healthy_session
                                   ? session_finish(seed_check->healthy_session, TIME_NEVER)
                                   : SESSION_FAILED;
    if (state != SESSION_FAILED && state != SESSION_OVER)
        return true;
    report_run_failure(
        seed_check, seed_check->healthy_session,
        seed_check->healthy_session ? session_error(seed_check->healthy_session) : &error, NULL);
    return false;
}

/* Continues a copy of that session through the fault, up to the page. */
static bool run_until_page(struct seed_check *seed_check)
{
    struct session_options options = {.language = seed_check->check->check.language,
                                      .events_max = 2 * MAX_INCIDENT_EVENTS};
    const struct incident *incident = seed_check->incident;
    struct script_cursor cursor = {incident->script + length_before_fault(incident),
                                   incident->fault_line - 1};
    struct error error;
    seed_check->paged_session = session_copy(seed_check->healthy_session, 0, &options, &error);
    if (!seed_check->paged_session)
        return report_run_failure(seed_check, NULL, &error, NULL), false;
    for (struct script_line line; script_next(&cursor, &line);) {
        if (session_command(seed_check->paged_session, &line.whole, &error))
            continue;
        report_run_failure(seed_check, seed_check->paged_session, &error, &line.whole);
        return false;
    }
    return true;
}

/* --- The page --------------------------------------------------------------------------------- */

static bool figure(struct session *session, const char *component, const char *metric,
                   struct value *value)
{
    char name[NAME_BYTES + 32];
    text_printf(&TEXT(name), "%s.%s", component, metric);
    return session_figure(session, name, value);
}

static bool is_alert(const struct world *world, uint32_t id)
{
    return strcmp(component_kind(world, id)->name, "alert") == 0;
}

/* Checks that an alert paged for the fault, that none paged without it, and that one fires even
 * without it, as noise. */
static void check_alerts(const struct seed_check *seed_check)
{
    const struct world *world = session_variant(seed_check->paged_session, 0)->world;
    uint32_t page_line = seed_check->incident->page_line;
    bool has_alerts = false, paged = false, has_noise = false;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const char *name = component_at(world, id)->name;
        struct value value;
        if (!is_alert(world, id))
            continue;
        has_alerts = true;
        has_noise = has_noise || (figure(seed_check->healthy_session, name, "state", &value) &&
                                  strcmp(value.words, "firing") == 0);
        if (figure(seed_check->healthy_session, name, "pages", &value) && value.number > 0)
            incident_fail_world(seed_check->check, page_line, NULL, ERROR_INCIDENT_FALSE_PAGE, name,
                                seed_check->seed);
        else if (figure(seed_check->paged_session, name, "pages", &value) && value.number > 0)
            paged = true;
    }
    if (has_alerts && !paged)
        incident_fail_world(seed_check->check, page_line, NULL, ERROR_INCIDENT_NO_PAGE,
                            seed_check->seed, NULL);
    if (has_alerts && !has_noise)
        incident_fail_world(seed_check->check, page_line, NULL, ERROR_INCIDENT_NO_NOISE, NULL,
                            NULL);
}

static void check_page_delay(const struct seed_check *seed_check)
{
    char delay[40] = "";
    struct value value = {
        .unit = UNIT_DURATION,
        .number = (int64_t)(session_now(seed_check->paged_session) - seed_check->fault_ns)};
    if ((uint64_t)value.number <= MAX_PAGE_DELAY_NS)
        return;
    value_add_screen(&TEXT(delay), &value);
    incident_fail_world(seed_check->check, seed_check->incident->page_line, NULL,
                        ERROR_INCIDENT_LATE, delay, seed_check->seed);
}

/* --- The signs -------------------------------------------------------------------------------- */

static void append_command_output(void *user, int, const char *text)
{
    text_add(user, text);
}

/* Returns whether the output of the sign's command contains its word. The command runs in a copy
 * of the session, because it may have side effects. */
static bool is_sign_visible(const struct seed_check *seed_check, const struct session *session,
                            const struct incident_sign *sign)
{
    char *buffer = malloc(ANSWER_BYTES);
    struct text output = {buffer, ANSWER_BYTES, 0, false};
    struct session_options options = {.language = seed_check->check->check.language,
                                      .output = {.user = &output, .text = append_command_output}};
    struct error error;
    struct session *copy = buffer ? session_copy(session, 0, &options, &error) : NULL;
    if (!copy)
        abort();
    text_clear(&output);
    bool succeeded = session_line(copy, sign->command, &error);
    bool found = succeeded && strstr(buffer, sign->word) != NULL;
    if (!succeeded)
        check_fail_error(&seed_check->check->check,
                         incident_spot(seed_check->check, sign->line, NULL), &error);
    session_close(copy);
    free(buffer);
    return found;
}

static void check_signs(const struct seed_check *seed_check)
{
    const struct incident *incident = seed_check->incident;
    bool has_new_sign = false;
    for (uint32_t i = 0; i < incident->sign_count; i++) {
        const struct incident_sign *sign = &incident->signs[i];
        if (!is_sign_visible(seed_check, seed_check->paged_session, sign))
            incident_fail_world(seed_check->check, sign->line, sign->word, ERROR_INCIDENT_SIGN,
                                sign->word, seed_check->seed);
        has_new_sign =
            has_new_sign || !is_sign_visible(seed_check, seed_check->healthy_session, sign);
    }
    if (incident->sign_count && !has_new_sign)
        incident_fail_world(seed_check->check, incident->signs[0].line, NULL, ERROR_INCIDENT_ALWAYS,
                            seed_check->seed, NULL);
}

/* --- The mitigations -------------------------------------------------------------------------- */

/* Returns the first goal that is missed, or NULL. */
static const struct incident_goal *first_missed_goal(const struct incident *incident,
                                                     const struct incident_losses *losses)
{
    for (uint32_t i = 0; i < incident->goal_count; i++)
        if (!scorecard_goal_met(incident, i, losses))
            return &incident->goals[i];
    return NULL;
}

static void report_missed_goal(const struct seed_check *seed_check,
                               const struct incident_mitigation *mitigation,
                               const struct incident_goal *goal,
                               const struct incident_losses *losses)
{
    char sentence[200], found[40];
    struct text sentence_text = TEXT_CLEARED(sentence), number = TEXT_CLEARED(found);
    struct value value = {.unit = goal->loss == INCIDENT_DOWNTIME ? UNIT_DURATION : UNIT_COUNT,
                          .number = goal->condition ? 0 : losses->totals[goal->loss]};
    struct error error;
    incident_goal_add(&sentence_text, goal, seed_check->check->check.language);
    value_add_screen(&number, &value);
    if (goal->condition)
        error_set(&error, ERROR_INCIDENT_UNMET, 0, mitigation->name, sentence, seed_check->seed);
    else
        error_set(&error, ERROR_INCIDENT_MISSES, 0, mitigation->name, sentence, found,
                  seed_check->seed);
    check_fail_error(&seed_check->check->check,
                     incident_spot(seed_check->check, mitigation->line, mitigation->name), &error);
}

/* A correct mitigation may miss a standard goal, unless an incorrect one fails for no other reason.
 * `deciding_defects` has the defects of such incorrect mitigations. */
static void check_mitigation(const struct seed_check *seed_check,
                             const struct incident_trial_result *row, uint64_t deciding_defects)
{
    const struct incident_losses losses = row->losses;
    const struct incident_goal *goal = first_missed_goal(seed_check->incident, &losses);
    if (row->error_line) {
        struct spot location = incident_spot(seed_check->check, row->error_line, NULL);
        location.column = row->error.column;
        check_fail_error(&seed_check->check->check, location, &row->error);
    } else if (row->mitigation->is_correct && goal) {
        report_missed_goal(seed_check, row->mitigation, goal, &losses);
    } else if (row->mitigation->is_correct && (row->all_defects & deciding_defects)) {
        char sentence[200];
        bool is_monitoring = row->all_defects & deciding_defects & DEFECTS_MONITORING;
        scorecard_goal_add(&TEXT_CLEARED(sentence), seed_check->incident,
                           seed_check->incident->goal_count + is_monitoring,
                           seed_check->check->check.language);
        check_fail(&seed_check->check->check,
                   incident_spot(seed_check->check, row->mitigation->line, row->mitigation->name),
                   ERROR_INCIDENT_UNMET, row->mitigation->name, sentence, seed_check->seed);
    } else if (!row->mitigation->is_correct && !goal && !row->all_defects) {
        incident_fail_world(seed_check->check, row->mitigation->line, row->mitigation->name,
                            ERROR_INCIDENT_MEETS, row->mitigation->name, seed_check->seed);
    }
}

/* Checks that each goal's condition can be evaluated. All components still exist before the
 * fault. */
static void check_goal_conditions(const struct seed_check *seed_check,
                                  const struct incident_goal *goals, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        const struct incident_goal *goal = &goals[i];
        struct error error;
        if (goal->condition && !judge_accepts(seed_check->healthy_session, goal->condition, &error))
            check_fail_error(&seed_check->check->check,
                             incident_spot(seed_check->check, goal->line, NULL), &error);
    }
}

/* Runs each mitigation as the author wrote it. The losses during the initial investigation count
 * too. */
static void check_mitigations(const struct seed_check *seed_check)
{
    const struct incident *incident = seed_check->incident;
    struct error error;
    struct incident_trial *trial = incident_trial_open(incident, seed_check->paged_session, 0,
                                                       seed_check->check->check.language, &error);
    if (!trial) {
        check_fail_error(&seed_check->check->check, incident_spot(seed_check->check, 1, NULL),
                         &error);
        return;
    }
    incident_trial_verdicts_only(trial);
    incident_trial_advance(trial, 0);
    uint64_t deciding_defects = 0;
    for (uint32_t i = 0; i < incident->mitigation_count; i++) {
        const struct incident_trial_result *row = incident_trial_get_result(trial, i);
        if (!row->mitigation->is_correct && row->goals_met)
            deciding_defects |= row->all_defects;
    }
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        check_mitigation(seed_check, incident_trial_get_result(trial, i), deciding_defects);
    incident_trial_close(trial);
}

void incident_check_run(struct incident_check *check, uint64_t seed)
{
    struct seed_check seed_check = {.check = check, .incident = check->incident};
    text_add_u64(&TEXT(seed_check.seed), seed ? seed : check->incident->seed);
    if (run_until_fault(&seed_check, seed)) {
        seed_check.fault_ns = session_now(seed_check.healthy_session);
        check_goal_conditions(&seed_check, seed_check.incident->goals,
                              seed_check.incident->goal_count);
        check_goal_conditions(&seed_check, seed_check.incident->lasting_goals,
                              seed_check.incident->lasting_goal_count);
        if (run_until_page(&seed_check)) {
            session_advance(seed_check.healthy_session, session_now(seed_check.paged_session), 0);
            check_page_delay(&seed_check);
            check_alerts(&seed_check);
            check_signs(&seed_check);
            check_mitigations(&seed_check);
        }
    }
    session_close(seed_check.healthy_session);
    session_close(seed_check.paged_session);
}
