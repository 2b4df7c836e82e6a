/* A lesson's script run without a screen, and what is read from it. */
#include "lab/course/lesson/run.h"

#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/course/lesson/annotations.h"
#include "lab/judge/condition.h"
#include "lab/session/departures.h"
#include "sim/engine/minmax.h"

bool lesson_apply(struct session *session, const char *line, struct error *error)
{
    char command[COMMAND_BYTES];
    while (lesson_next_command(&line, TEXT(command)))
        if (!session_line(session, command, error))
            return false;
    return true;
}

static void ignore_warning(void *user, const struct warning *warning)
{
    (void)user, (void)warning;
}

struct session *lesson_run_built(const struct lesson_run *run, struct error *error)
{
    struct session_options options = {.language = run->language,
                                      .seed = run->seed,
                                      .events_max = run->events_max,
                                      .file = run->file};
    /* A session looks for warnings only if it has a listener. */
    options.output.warning = run->keeps_warnings ? ignore_warning : NULL;
    struct session *session = session_open(run->script, strlen(run->script), &options, error);
    if (!session)
        return NULL;
    session_build(session);
    for (const char *const *change = run->changes; change && *change; change++)
        if (!lesson_apply(session, *change, error)) {
            session_close(session);
            return NULL;
        }
    return session;
}

/* Hides what the act's questions hide, and returns the time of their first fault. A setting that
 * changes after it could give an answer away. */
static uint64_t hide_asked_departures(struct departures *departures, struct session *session,
                                      const struct lesson_text *text, uint32_t act)
{
    uint64_t fault_ns = TIME_NEVER;
    for (uint32_t i = 0; i < text->question_count; i++) {
        const struct question *question = &text->questions[i];
        if (question->part != act)
            continue;
        fault_ns = min_u64(fault_ns, session_first(session, &question->fault));
        for (char *const *name = question->hides; *name; name++)
            departures_hide(departures, strchr(*name, ':') ? strchr(*name, ':') + 1 : *name);
    }
    return fault_ns;
}

const char *lesson_get_departures(struct lesson *lesson, enum lesson_step step, uint32_t part,
                                  enum language language)
{
    char **lines = lesson->departures[step == STEP_VARY ? LESSON_PARTS : part];
    if (lines[language])
        return lines[language];
    char *script = or_abort(lesson_script(lesson, step, part, 0));
    struct departures *departures = departures_open(script);
    struct session *session =
        departures ? lesson_run_built(&(struct lesson_run){.script = script}, &(struct error){0})
                   : NULL;
    if (session && session_state(session) != SESSION_FAILED) {
        uint64_t until_ns = TIME_NEVER;
        if (step == STEP_PREDICT)
            until_ns = hide_asked_departures(departures, session, &lesson->text[LANGUAGE_EN], part);
        departures_add_cases(departures, session, until_ns);
    }
    session_close(session);
    free(script);
    departures_finish(departures, lines);
    return lines[language];
}

/* --- what is read from it --------------------------------------------------------------------- */

struct world *lesson_world_of(struct session *session, const char **name)
{
    size_t before = strcspn(*name, ":.");
    if ((*name)[before] != ':')
        return session_variant(session, 0)->world;
    for (uint32_t i = 0; i < session_variants(session); i++) {
        struct variant *variant = session_variant(session, i);
        if (strlen(variant->name) == before && memcmp(variant->name, *name, before) == 0) {
            *name += before + 1;
            return variant->world;
        }
    }
    return NULL;
}

static bool has_unreachable_writes(struct world *world)
{
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        struct value value = {0};
        if (metric_read_by_name(world, id, "unreachable", &value) && value.number > 0)
            return true;
    }
    return false;
}

bool lesson_losses_unknown(struct session *session)
{
    for (uint32_t i = 0; i < session_variants(session); i++)
        if (has_unreachable_writes(session_variant(session, i)->world))
            return true;
    return false;
}

static bool parameter_place(const struct world *world, const char *name, struct value *value)
{
    const char *dot = strrchr(name, '.');
    char owner[NAME_BYTES];
    text_add_bytes(&TEXT(owner), name, dot ? (size_t)(dot - name) : 0);
    uint32_t id = component_find(world, owner);
    int row = id ? parameter_find(component_kind(world, id), dot + 1) : -1;
    if (row < 0)
        return false;
    const struct parameter *parameter = &component_kind(world, id)->parameters[row];
    value->unit = parameter->unit;
    value->number = (int64_t)parameter_get(world, id, (unsigned)row);
    parameter_add(&TEXT(value->words), world, parameter, (uint64_t)value->number);
    return true;
}

enum told_place lesson_place(struct session *session, const char *name, struct value *value)
{
    const char *whole = name;
    struct world *world = lesson_world_of(session, &name);
    struct metric_ref metric;
    struct error error;
    memset(value, 0, sizeof *value);
    if (!world)
        return TOLD_NONE;
    if (world_metric(world, name, &metric, &error)) {
        /* A peak or a growth since a mark: the session counts it from its past when asked. */
        if (metric.form != METRIC_NOW && session_figure(session, whole, value))
            return TOLD_KNOWN;
        return world_read(world, metric, value) ? TOLD_KNOWN : TOLD_SILENT;
    }
    if (metric_name_of(name).scope == OWNER_SEARCH && session_figure(session, name, value))
        return TOLD_KNOWN;
    return parameter_place(world, name, value) ? TOLD_KNOWN : TOLD_NONE;
}

/* A question may be asked in ms of a metric that is kept in ns: how many of its own make one. */
static int64_t scale_of(const struct question *question, uint32_t unit)
{
    int64_t scale;
    if (unit == UNIT_RATE)
        return (int64_t)RATE_ONE;
    if (unit == UNIT_FACTOR)
        return (int64_t)FACTOR_ONE;
    if (unit == UNIT_REDIS || unit == UNIT_JVM)
        unit = UNIT_SIZE;
    return lesson_unit(question, &scale) == (enum unit)unit ? scale : 1;
}

bool lesson_within(const struct question *question, const struct value *answer, int64_t *within)
{
    uint64_t read = 0, size = (uint64_t)(answer->number < 0 ? -answer->number : answer->number);
    struct error error;
    size_t length = strlen(question->within);
    bool percent = length && question->within[length - 1] == '%';
    *within = 0;
    if (!length)
        return true;
    if (percent) {
        if (!value_parse(question->within, UNIT_PERCENT, NULL, &read, &error))
            return false;
        *within = (int64_t)(size / (100 * PERCENT_ONE) * read +
                            size % (100 * PERCENT_ONE) * read / (100 * PERCENT_ONE));
        return true;
    }
    bool plain = value_parse(question->within, UNIT_COUNT, NULL, &read, &error);
    if (!plain && !value_parse(question->within, (enum unit)answer->unit, NULL, &read, &error))
        return false;
    *within = (int64_t)read / (plain ? 1 : scale_of(question, answer->unit));
    return true;
}

/* Parts of a map: as the answer lists them, or as a metric's words do; what cannot be marked (a
 * link) is left out. */
static bool count_map(struct session *session, const struct question *question,
                      struct value *counted)
{
    const char *names[LESSON_MARKS], *list = question->answer;
    unsigned count = lesson_marks(question, session_variant(session, 0)->world, names);
    char condition[120];
    struct judge_reading reading;
    if (question->metric.scope !=
        OWNER_NONE) { /* read as conditions are: the lab's own metrics, too */
        text_printf(&TEXT(condition), "%s == none", list);
        reading = judge_check(session, condition);
        if (reading.error.id)
            return false;
        list = reading.value.words;
    }
    *counted = (struct value){.unit = UNIT_COUNT};
    counted->number = lesson_marks_among(list, names, count);
    return true;
}

bool lesson_count(struct session *session, const struct question *question, struct value *counted)
{
    if (question->answer_choice) {
        *counted = (struct value){.unit = UNIT_COUNT, .number = question->answer_choice - 'a'};
        return true;
    }
    if (question->form == QUESTION_MAP)
        return count_map(session, question, counted);
    if (!question->answer[0] || lesson_place(session, question->answer, counted) != TOLD_KNOWN)
        return false;
    int64_t scale = scale_of(question, counted->unit);
    int64_t half = (counted->number < 0 ? -scale : scale) / 2;
    if (counted->number / scale >= 100) /* the lesson's words cut it, too: 523 ms */
        half = 0;
    counted->number = (counted->number + half) / scale;
    return true;
}

bool lesson_right(const struct question *question, const struct value *counted, int64_t guess)
{
    int64_t within = 0, apart = guess - counted->number;
    if (question->form == QUESTION_NUMBER && !lesson_within(question, counted, &within))
        return false;
    return (apart < 0 ? -apart : apart) <= within;
}
