/*
 * Runs an incident to check that the page fires, that the signs are visible, and that each
 * mitigation ends as the author claims.
 */
#include "lab/base/errors.h"
#include "lab/course/incident/check.h"

#include <stdlib.h>
#include <string.h>

#define RINGS_WITHIN_NS (300 * SECOND_NS)
#define ANSWER_BYTES    65536
/* Opening an incident with this many events takes about a second. */
#define EVENTS_MOST (2 * LESSON_EVENTS_A_WAIT)

/* The state for checking an incident with one seed. */
struct night {
    struct incident_check *check;
    const struct incident *incident;
    char seed[24];
    struct session *page;  /* The session at the moment of the page. */
    struct session *quiet; /* The session at the same instant without the fault. */
    uint64_t fault_ns;
};

static void fail(const struct night *night, uint32_t line, const char *word,
                 const struct error_code *id, const char *a, const char *b)
{
    check_fail(&night->check->check, incident_spot(night->check, line, word), id, a, b, NULL);
}

/* --- Running the incident --------------------------------------------------------------------- */

static void run_failed(const struct night *night, struct session *session, const struct error *why,
                       const struct command *at)
{
    struct spot spot = incident_spot(night->check, why->line ? why->line : 1, NULL);
    const struct command *command = at;
    if (!command && session && session_failed_command(session)->count)
        command = session_failed_command(session);
    if (command) {
        spot.line = command->line ? language_line(command, why) : 0;
        spot.column = language_column(command, why);
    }
    check_fail_error(&night->check->check, spot, why);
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
static bool quiet_run(struct night *night, uint64_t seed)
{
    struct session_options options = {.language = night->check->check.language,
                                      .seed = seed,
                                      .events_max = EVENTS_MOST,
                                      .file = night->incident->path};
    struct error error;
    const char *script = night->incident->script;
    night->quiet = session_open(script, before_fault(night->incident), &options, &error);
    enum session_state state =
        night->quiet ? session_finish(night->quiet, TIME_NEVER) : SESSION_FAILED;
    if (state != SESSION_FAILED && state != SESSION_OVER)
        return true;
    run_failed(night, night->quiet, night->quiet ? session_error(night->quiet) : &error, NULL);
    return false;
}

/* Continues a copy of that session through the fault, up to the page. */
static bool page_run(struct night *night)
{
    struct session_options options = {.language = night->check->check.language,
                                      .events_max = 2 * EVENTS_MOST};
    struct command command;
    struct error error;
    uint32_t number = night->incident->fault_line;
    night->page = session_copy(night->quiet, 0, &options, &error);
    if (!night->page)
        return run_failed(night, NULL, &error, NULL), false;
    for (const char *at = night->incident->script + before_fault(night->incident); *at; number++) {
        char line[COMMAND_BYTES * 2];
        size_t bytes = strcspn(at, "\n");
        text_add_bytes(&TEXT(line), at, bytes);
        at += bytes + (at[bytes] == '\n');
        if (language_split(&command, line, number, &error) &&
            session_command(night->page, &command, &error))
            continue;
        run_failed(night, night->page, &error, &command);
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
static void alerts_check(const struct night *night)
{
    const struct world *world = session_variant(night->page, 0)->world;
    uint32_t page_line = night->incident->page_line;
    bool any = false, rang = false, noise = false;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const char *name = component_at(world, id)->name;
        struct value value;
        if (!is_alert(world, id))
            continue;
        any = true;
        noise = noise ||
                (figure(night->quiet, name, "state", &value) && strcmp(value.words, "firing") == 0);
        if (figure(night->quiet, name, "pages", &value) && value.number > 0)
            fail(night, page_line, NULL, ERROR_INCIDENT_FALSE_PAGE, name, night->seed);
        else if (figure(night->page, name, "pages", &value) && value.number > 0)
            rang = true;
    }
    if (any && !rang)
        fail(night, page_line, NULL, ERROR_INCIDENT_NO_PAGE, night->seed, NULL);
    if (any && !noise)
        fail(night, page_line, NULL, ERROR_INCIDENT_NO_NOISE, NULL, NULL);
}

static void late_check(const struct night *night)
{
    char after[40] = "";
    struct value value = {.unit = UNIT_DURATION,
                          .number = (int64_t)(session_now(night->page) - night->fault_ns)};
    if ((uint64_t)value.number <= RINGS_WITHIN_NS)
        return;
    value_add_screen(&TEXT(after), &value);
    fail(night, night->incident->page_line, NULL, ERROR_INCIDENT_LATE, after, night->seed);
}

/* --- The signs -------------------------------------------------------------------------------- */

static void answer_take(void *user, int variant, const char *words)
{
    (void)variant;
    text_add(user, words);
}

/* Returns whether the output of the sign's command contains its word. The command runs in a copy
 * of the session, because it may have side effects. */
static bool sign_there(const struct night *night, const struct session *session,
                       const struct incident_sign *sign)
{
    char *words = malloc(ANSWER_BYTES);
    struct text answer = {words, ANSWER_BYTES, 0, false};
    struct session_options options = {.language = night->check->check.language,
                                      .output = {.user = &answer, .text = answer_take}};
    struct error error;
    struct session *copy = words ? session_copy(session, 0, &options, &error) : NULL;
    if (!copy)
        abort();
    text_clear(&answer);
    bool asked = session_line(copy, sign->command, &error);
    bool found = asked && strstr(words, sign->word) != NULL;
    if (!asked)
        check_fail_error(&night->check->check, incident_spot(night->check, sign->line, NULL),
                         &error);
    session_close(copy);
    free(words);
    return found;
}

static void signs_check(const struct night *night)
{
    const struct incident *incident = night->incident;
    bool only_then = false;
    for (uint32_t i = 0; i < incident->sign_count; i++) {
        const struct incident_sign *sign = &incident->signs[i];
        if (!sign_there(night, night->page, sign))
            fail(night, sign->line, sign->word, ERROR_INCIDENT_SIGN, sign->word, night->seed);
        only_then = only_then || !sign_there(night, night->quiet, sign);
    }
    if (incident->sign_count && !only_then)
        fail(night, incident->signs[0].line, NULL, ERROR_INCIDENT_ALWAYS, night->seed, NULL);
}

/* --- The mitigations -------------------------------------------------------------------------- */

/* Returns the first goal that is missed, or NULL. */
static const struct incident_goal *missed(const struct incident *incident,
                                          const struct incident_losses *losses)
{
    for (uint32_t i = 0; i < incident->goal_count; i++)
        if (!incident_goal_met(&incident->goals[i], losses))
            return &incident->goals[i];
    return NULL;
}

static void misses(const struct night *night, const struct incident_way *way,
                   const struct incident_goal *goal, const struct incident_losses *losses)
{
    char sentence[200], found[40];
    struct text words = TEXT_CLEARED(sentence), number = TEXT_CLEARED(found);
    struct value value = {.unit = goal->loss == INCIDENT_DARK ? UNIT_DURATION : UNIT_COUNT,
                          .number = goal->condition ? 0 : losses->of[goal->loss]};
    struct error error;
    incident_goal_add(&words, goal, night->check->check.language);
    value_add_screen(&number, &value);
    if (goal->condition)
        error_set(&error, ERROR_INCIDENT_UNMET, 0, way->name, sentence, night->seed);
    else
        error_set(&error, ERROR_INCIDENT_MISSES, 0, way->name, sentence, found, night->seed);
    check_fail_error(&night->check->check, incident_spot(night->check, way->line, way->name),
                     &error);
}

static void way_check(const struct night *night, const struct incident_row *row,
                      const struct incident_losses *looking)
{
    struct incident_losses losses = row->losses;
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        losses.of[loss] += looking->of[loss];
    const struct incident_goal *goal = missed(night->incident, &losses);
    if (row->refused_line) {
        struct spot spot = incident_spot(night->check, row->refused_line, NULL);
        spot.column = row->refused.column;
        check_fail_error(&night->check->check, spot, &row->refused);
    } else if (row->way->right && goal) {
        misses(night, row->way, goal, &losses);
    } else if (!row->way->right && !goal) {
        fail(night, row->way->line, row->way->name, ERROR_INCIDENT_MEETS, row->way->name,
             night->seed);
    }
}

/* Checks that each goal's condition can be evaluated. All components still exist before the
 * fault. */
static void conditions_check(const struct night *night)
{
    for (uint32_t i = 0; i < night->incident->goal_count; i++) {
        const struct incident_goal *goal = &night->incident->goals[i];
        struct value found;
        struct error error;
        bool held;
        if (goal->condition && !session_holds(night->quiet, goal->condition, &held, &found, &error))
            check_fail_error(&night->check->check, incident_spot(night->check, goal->line, NULL),
                             &error);
    }
}

/* Runs each mitigation as the author wrote it. The losses during the initial investigation count
 * too. */
static void ways_check(const struct night *night)
{
    const struct incident *incident = night->incident;
    struct incident_losses before, looking;
    struct error error;
    incident_count_from(incident, night->page, &before);
    session_advance(night->page, session_now(night->page) + incident->look_ns, 0);
    incident_count_from(incident, night->page, &looking);
    incident_since(&looking, &before);
    struct incident_trial *trial =
        incident_trial_open(incident, night->page, 0, night->check->check.language, &error);
    if (!trial) {
        check_fail_error(&night->check->check, incident_spot(night->check, 1, NULL), &error);
        return;
    }
    incident_trial_verdicts(trial, &looking);
    incident_trial_go_on(trial, 0);
    for (uint32_t i = 0; i < incident->way_count; i++)
        way_check(night, incident_trial_row(trial, i), &looking);
    incident_trial_close(trial);
}

void incident_check_run(struct incident_check *check, uint64_t seed)
{
    struct night night = {.check = check, .incident = check->incident};
    text_add_u64(&TEXT(night.seed), seed ? seed : check->incident->seed);
    if (quiet_run(&night, seed)) {
        night.fault_ns = session_now(night.quiet);
        conditions_check(&night);
        if (page_run(&night)) {
            session_advance(night.quiet, session_now(night.page), 0);
            late_check(&night);
            alerts_check(&night);
            signs_check(&night);
            ways_check(&night);
        }
    }
    session_close(night.quiet);
    session_close(night.page);
}
