/*
 * Runs an incident to check that the page fires, that the signs are visible, and that each
 * mitigation ends as the author claims.
 */
#include "lab/base/errors.h"
#include "lab/course/incident/check.h"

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
    struct session *page;  /* The session at the moment of the page. */
    struct session *quiet; /* The session at the same instant without the fault. */
    uint64_t fault_ns;
};

static void fail(const struct seed_check *seed_check, uint32_t line, const char *word,
                 const struct error_code *id, const char *a, const char *b)
{
    check_fail(&seed_check->check->check, incident_spot(seed_check->check, line, word), id, a, b,
               NULL);
}

/* --- Running the incident --------------------------------------------------------------------- */

static void run_failed(const struct seed_check *seed_check, struct session *session,
                       const struct error *why, const struct command *at)
{
    struct spot spot = incident_spot(seed_check->check, why->line ? why->line : 1, NULL);
    const struct command *command = at;
    if (!command && session && session_failed_command(session)->count)
        command = session_failed_command(session);
    if (command) {
        spot.line = command->line ? language_line(command, why) : 0;
        spot.column = language_column(command, why);
    }
    check_fail_error(&seed_check->check->check, spot, why);
}

/* Returns the length of the script before its fault. */
static size_t before_fault(const struct incident *incident)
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
    seed_check->quiet = session_open(script, before_fault(seed_check->incident), &options, &error);
    enum session_state state =
        seed_check->quiet ? session_finish(seed_check->quiet, TIME_NEVER) : SESSION_FAILED;
    if (state != SESSION_FAILED && state != SESSION_OVER)
        return true;
    run_failed(seed_check, seed_check->quiet,
               seed_check->quiet ? session_error(seed_check->quiet) : &error, NULL);
    return false;
}

/* Continues a copy of that session through the fault, up to the page. */
static bool run_until_page(struct seed_check *seed_check)
{
    struct session_options options = {.language = seed_check->check->check.language,
                                      .events_max = 2 * MAX_INCIDENT_EVENTS};
    struct command command;
    struct error error;
    uint32_t number = seed_check->incident->fault_line;
    seed_check->page = session_copy(seed_check->quiet, 0, &options, &error);
    if (!seed_check->page)
        return run_failed(seed_check, NULL, &error, NULL), false;
    for (const char *at = seed_check->incident->script + before_fault(seed_check->incident); *at;
         number++) {
        char line[COMMAND_BYTES * 2];
        size_t bytes = strcspn(at, "\n");
        text_add_bytes(&TEXT(line), at, bytes);
        at += bytes + (at[bytes] == '\n');
        if (language_split(&command, line, number, &error) &&
            session_command(seed_check->page, &command, &error))
            continue;
        run_failed(seed_check, seed_check->page, &error, &command);
        return false;
    }
    return true;
}

/* --- The page --------------------------------------------------------------------------------- */

static bool figure(struct session *session, const char *part, const char *metric,
                   struct value *value)
{
    char name[NAME_BYTES + 32];
    text_printf(&TEXT(name), "%s.%s", part, metric);
    return session_figure(session, name, value);
}

static bool is_alert(const struct world *world, uint32_t id)
{
    return strcmp(component_kind(world, id)->name, "alert") == 0;
}

/* Checks that an alert paged for the fault, that none paged without it, and that one fires even
 * without it, as noise. */
static void alerts_check(const struct seed_check *seed_check)
{
    const struct world *world = session_variant(seed_check->page, 0)->world;
    uint32_t page_line = seed_check->incident->page_line;
    bool any = false, paged = false, noise = false;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const char *name = component_at(world, id)->name;
        struct value value;
        if (!is_alert(world, id))
            continue;
        any = true;
        noise = noise || (figure(seed_check->quiet, name, "state", &value) &&
                          strcmp(value.words, "firing") == 0);
        if (figure(seed_check->quiet, name, "pages", &value) && value.number > 0)
            fail(seed_check, page_line, NULL, ERROR_INCIDENT_FALSE_PAGE, name, seed_check->seed);
        else if (figure(seed_check->page, name, "pages", &value) && value.number > 0)
            paged = true;
    }
    if (any && !paged)
        fail(seed_check, page_line, NULL, ERROR_INCIDENT_NO_PAGE, seed_check->seed, NULL);
    if (any && !noise)
        fail(seed_check, page_line, NULL, ERROR_INCIDENT_NO_NOISE, NULL, NULL);
}

static void late_check(const struct seed_check *seed_check)
{
    char after[40] = "";
    struct value value = {.unit = UNIT_DURATION,
                          .number =
                              (int64_t)(session_now(seed_check->page) - seed_check->fault_ns)};
    if ((uint64_t)value.number <= MAX_PAGE_DELAY_NS)
        return;
    value_add_screen(&TEXT(after), &value);
    fail(seed_check, seed_check->incident->page_line, NULL, ERROR_INCIDENT_LATE, after,
         seed_check->seed);
}

/* --- The signs -------------------------------------------------------------------------------- */

static void append_command_output(void *user, int variant, const char *words)
{
    (void)variant;
    text_add(user, words);
}

/* Returns whether the output of the sign's command contains its word. The command runs in a copy
 * of the session, because it may have side effects. */
static bool is_sign_visible(const struct seed_check *seed_check, const struct session *session,
                            const struct incident_sign *sign)
{
    char *words = malloc(ANSWER_BYTES);
    struct text answer = {words, ANSWER_BYTES, 0, false};
    struct session_options options = {.language = seed_check->check->check.language,
                                      .output = {.user = &answer, .text = append_command_output}};
    struct error error;
    struct session *copy = words ? session_copy(session, 0, &options, &error) : NULL;
    if (!copy)
        abort();
    text_clear(&answer);
    bool succeeded = session_line(copy, sign->command, &error);
    bool found = succeeded && strstr(words, sign->word) != NULL;
    if (!succeeded)
        check_fail_error(&seed_check->check->check,
                         incident_spot(seed_check->check, sign->line, NULL), &error);
    session_close(copy);
    free(words);
    return found;
}

static void signs_check(const struct seed_check *seed_check)
{
    const struct incident *incident = seed_check->incident;
    bool only_then = false;
    for (uint32_t i = 0; i < incident->sign_count; i++) {
        const struct incident_sign *sign = &incident->signs[i];
        if (!is_sign_visible(seed_check, seed_check->page, sign))
            fail(seed_check, sign->line, sign->word, ERROR_INCIDENT_SIGN, sign->word,
                 seed_check->seed);
        only_then = only_then || !is_sign_visible(seed_check, seed_check->quiet, sign);
    }
    if (incident->sign_count && !only_then)
        fail(seed_check, incident->signs[0].line, NULL, ERROR_INCIDENT_ALWAYS, seed_check->seed,
             NULL);
}

/* --- The mitigations -------------------------------------------------------------------------- */

/* Returns the first goal that is missed, or NULL. */
static const struct incident_goal *first_missed_goal(const struct incident *incident,
                                                     const struct incident_losses *losses)
{
    for (uint32_t i = 0; i < incident->goal_count; i++)
        if (!incident_goal_met(&incident->goals[i], losses))
            return &incident->goals[i];
    return NULL;
}

static void report_missed_goal(const struct seed_check *seed_check, const struct incident_way *way,
                               const struct incident_goal *goal,
                               const struct incident_losses *losses)
{
    char sentence[200], found[40];
    struct text words = TEXT_CLEARED(sentence), number = TEXT_CLEARED(found);
    struct value value = {.unit = goal->loss == INCIDENT_DOWNTIME ? UNIT_DURATION : UNIT_COUNT,
                          .number = goal->condition ? 0 : losses->of[goal->loss]};
    struct error error;
    incident_goal_add(&words, goal, seed_check->check->check.language);
    value_add_screen(&number, &value);
    if (goal->condition)
        error_set(&error, ERROR_INCIDENT_UNMET, 0, way->name, sentence, seed_check->seed);
    else
        error_set(&error, ERROR_INCIDENT_MISSES, 0, way->name, sentence, found, seed_check->seed);
    check_fail_error(&seed_check->check->check,
                     incident_spot(seed_check->check, way->line, way->name), &error);
}

static void way_check(const struct seed_check *seed_check, const struct incident_row *row,
                      const struct incident_losses *investigation_losses)
{
    struct incident_losses losses = row->losses;
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        losses.of[loss] += investigation_losses->of[loss];
    const struct incident_goal *goal = first_missed_goal(seed_check->incident, &losses);
    if (row->refused_line) {
        struct spot spot = incident_spot(seed_check->check, row->refused_line, NULL);
        spot.column = row->refused.column;
        check_fail_error(&seed_check->check->check, spot, &row->refused);
    } else if (row->way->right && goal) {
        report_missed_goal(seed_check, row->way, goal, &losses);
    } else if (!row->way->right && !goal) {
        fail(seed_check, row->way->line, row->way->name, ERROR_INCIDENT_MEETS, row->way->name,
             seed_check->seed);
    }
}

/* Checks that each goal's condition can be evaluated. All components still exist before the
 * fault. */
static void conditions_check(const struct seed_check *seed_check)
{
    for (uint32_t i = 0; i < seed_check->incident->goal_count; i++) {
        const struct incident_goal *goal = &seed_check->incident->goals[i];
        struct value found;
        struct error error;
        bool held;
        if (goal->condition &&
            !session_holds(seed_check->quiet, goal->condition, &held, &found, &error))
            check_fail_error(&seed_check->check->check,
                             incident_spot(seed_check->check, goal->line, NULL), &error);
    }
}

/* Runs each mitigation as the author wrote it. The losses during the initial investigation count
 * too. */
static void ways_check(const struct seed_check *seed_check)
{
    const struct incident *incident = seed_check->incident;
    struct incident_losses before, investigation_losses;
    struct error error;
    incident_count_from(incident, seed_check->page, &before);
    session_advance(seed_check->page, session_now(seed_check->page) + incident->look_ns, 0);
    incident_count_from(incident, seed_check->page, &investigation_losses);
    incident_losses_subtract(&investigation_losses, &before);
    struct incident_trial *trial = incident_trial_open(incident, seed_check->page, 0,
                                                       seed_check->check->check.language, &error);
    if (!trial) {
        check_fail_error(&seed_check->check->check, incident_spot(seed_check->check, 1, NULL),
                         &error);
        return;
    }
    incident_trial_verdicts(trial, &investigation_losses);
    incident_trial_advance(trial, 0);
    for (uint32_t i = 0; i < incident->way_count; i++)
        way_check(seed_check, incident_trial_row(trial, i), &investigation_losses);
    incident_trial_close(trial);
}

void incident_check_run(struct incident_check *check, uint64_t seed)
{
    struct seed_check seed_check = {.check = check, .incident = check->incident};
    text_add_u64(&TEXT(seed_check.seed), seed ? seed : check->incident->seed);
    if (run_until_fault(&seed_check, seed)) {
        seed_check.fault_ns = session_now(seed_check.quiet);
        conditions_check(&seed_check);
        if (run_until_page(&seed_check)) {
            session_advance(seed_check.quiet, session_now(seed_check.page), 0);
            late_check(&seed_check);
            alerts_check(&seed_check);
            signs_check(&seed_check);
            ways_check(&seed_check);
        }
    }
    session_close(seed_check.quiet);
    session_close(seed_check.page);
}
