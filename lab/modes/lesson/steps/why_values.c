/* Runs the scenario with the user's own values, and formats the results. */
#include "lab/modes/lesson/steps/why_values.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/numbers/figures.h"
#include "lab/modes/lesson/flow/background_run.h"
#include "lab/modes/lesson/flow/flow.h"

bool values_are_available(const struct model *model)
{
    return flow_active(model) && own_of(flow_text(model), flow_of(model)->act).block;
}

bool values_are_loaded(const struct model *model)
{
    return flow_active(model) && values_of(model)->lesson == flow_of(model)->lesson;
}

struct own values_own(const struct model *model)
{
    return own_of(flow_text(model), values_of(model)->act);
}

static uint32_t question_index(const struct model *model, const struct own *own)
{
    return (uint32_t)(own->question - flow_text(model)->questions);
}

/* The caller frees the script. */
static struct lesson_run make_act_run(const struct model *model)
{
    const struct lesson *lesson = flow_of(model)->lesson;
    return (struct lesson_run){.script =
                                   lesson_script(lesson, STEP_PREDICT, values_of(model)->act, 0),
                               .file = lesson->world_path,
                               .language = model->language};
}

static void show_error(struct model *model, const struct error *error)
{
    error_add(&TEXT(model->message), error, model->language);
    model->redraw = true;
}

/* Returns the end of a word, which may have spaces inside quotes. */
static const char *word_end(const char *word)
{
    for (bool quoted = false; *word && (quoted || *word != ' '); word++)
        quoted = quoted != (*word == '"');
    return word;
}

/* Calls `visit` with each NAME=VALUE of a line, and with the component that it sets. */
typedef void setting_visitor(void *user, const char *component, const char *name,
                             const char *value);
static void for_each_setting(const char *line, setting_visitor *visit, void *user)
{
    while (line) {
        char command[COMMAND_BYTES], *component = NULL, *next = command;
        line = learner_settings_next_command(line, command, sizeof command);
        for (int index = 0; *(next += strspn(next, " ")); index++) {
            char *word = next;
            next += word_end(word) - word;
            if (*next)
                *next++ = 0;
            char *equals = strchr(word, '=');
            if (index == 1)
                component = word;
            if (index > 1 && equals) {
                *equals = 0;
                visit(user, component, word, equals + 1);
            }
        }
    }
}

static void record_original_setting(void *user, const char *component, const char *name,
                                    const char *value)
{
    struct values *values = user;
    if (values->setting_count == VALUES_SETTINGS_MAX)
        return;
    struct values_setting *setting = &values->settings[values->setting_count++];
    snprintf(setting->component, sizeof setting->component, "%s", component);
    snprintf(setting->name, sizeof setting->name, "%s", name);
    snprintf(setting->original, sizeof setting->original, "%s", value);
    field_set(&setting->field, value);
}

/* The snapshot has no entry for a table or a route, so the metric is looked up in the world. */
static const struct metric *find_metric(struct session *session, const char *name)
{
    const struct world *world = lesson_world_of(session, &name);
    struct metric_ref metric;
    return world && world_metric(world, name, &metric, &(struct error){0})
               ? world_metric_row(world, metric)
               : NULL;
}

bool values_load(struct model *model)
{
    struct values *values = values_of(model);
    const struct flow *flow = flow_of(model);
    struct error error = {0};
    if (values_are_loaded(model) && values->act == flow->act)
        return true;
    *values = (struct values){.act = flow->act};
    struct own own = values_own(model);
    values->original_known = own.question && flow->counted_known[question_index(model, &own)];
    if (values->original_known)
        values->original.result = flow->counted[question_index(model, &own)];
    struct lesson_run run = make_act_run(model);
    bool ok = run.script && own.block && own_line(&run, &own, &TEXT(values->original.line), &error);
    free((char *)run.script);
    if (!ok) {
        show_error(model, &error);
        return false;
    }
    values->lesson = flow->lesson;
    values->metric = find_metric(model->session, own.metric);
    for_each_setting(values->original.line, record_original_setting, values);
    return true;
}

static void record_values_run(struct values *values, const struct value *result)
{
    if (values->count == VALUES_RUNS_MAX)
        memmove(values->runs, values->runs + 1, --values->count * sizeof *values->runs);
    struct values_run *run = &values->runs[values->count++];
    snprintf(run->line, sizeof run->line, "%s", values->pending_line);
    run->result = *result;
    values->total++;
}

static void run_next(struct model *model);

static void on_run_ended(struct model *model, struct session *session)
{
    struct values *values = values_of(model);
    struct own own = values_own(model);
    struct error error = {0};
    struct value result;
    if (!session)
        return;
    if (!learner_settings_measure(session, &own, &result, &error)) {
        show_error(model, &error);
    } else if (values->original_known) {
        record_values_run(values, &result);
    } else {
        values->original_known = true;
        values->original.result = result;
        run_next(model);
    }
}

/* The lesson's own values run first if no question has measured them. */
static void run_next(struct model *model)
{
    const struct values *values = values_of(model);
    struct own own = values_own(model);
    struct lesson_run run = make_act_run(model);
    struct error error = {0};
    struct session *session = learner_settings_build(
        &run, &own, values->original_known ? values->pending_line : values->original.line, &error);
    free((char *)run.script);
    if (session)
        background_run_start(model, session, own.question ? own.question->answer : own.metric,
                             on_run_ended);
    else
        show_error(model, &error);
}

bool values_run(struct model *model, const char *line)
{
    struct values *values = values_of(model);
    uint32_t previous_total = values->total;
    snprintf(values->pending_line, sizeof values->pending_line, "%s", line);
    model->message[0] = 0;
    model->redraw = true;
    run_next(model);
    return values->total != previous_total;
}

/* --- Results ---------------------------------------------------------------------------------- */

const char *values_subject(const struct model *model)
{
    const struct own own = values_own(model);
    const struct metric *metric = values_of(model)->metric;
    const enum metric_scope scope = metric_name_of(own.metric).scope;
    if (own.question)
        return own.question->words;
    if (scope == OWNER_SEARCH)
        return tr(model->language, "Single points of failure", "단일 장애 지점(SPOF)");
    return metric && scope == OWNER_COMPONENT ? tr(model->language, metric->en, metric->ko)
                                              : metric_words_in(model, &model->look, own.metric);
}

void values_append_result(struct text *to, const struct model *model, const struct value *result)
{
    const struct own own = values_own(model);
    if (own.question)
        flow_value_add(to, model, question_index(model, &own), result->number);
    else
        value_add_screen(to, result);
}

bool values_get_guess(const struct model *model, uint32_t person, struct value *guess)
{
    const struct own own = values_own(model);
    const struct guess *entered =
        own.question ? &flow_of(model)->guesses[question_index(model, &own)][person] : NULL;
    *guess = (struct value){.number = entered ? entered->number : 0};
    return entered && entered->locked;
}

struct changes {
    const struct values *values;
    struct text *to;
    unsigned count;
};

static void append_if_changed(void *user, const char *component, const char *name,
                              const char *value)
{
    struct changes *changes = user;
    for (uint32_t i = 0; i < changes->values->setting_count; i++) {
        const struct values_setting *setting = &changes->values->settings[i];
        if (strcmp(setting->component, component) == 0 && strcmp(setting->name, name) == 0 &&
            strcmp(setting->original, value) == 0)
            return;
    }
    text_printf(changes->to, "%s%s=%s", changes->count++ ? " " : "", name, value);
}

void values_append_changes(struct text *to, const struct model *model, const char *line)
{
    struct changes changes = {values_of(model), to, 0};
    for_each_setting(line, append_if_changed, &changes);
    if (changes.count == 0)
        text_add(to, tr(model->language, "the lesson's values", "강의 값 그대로"));
}
