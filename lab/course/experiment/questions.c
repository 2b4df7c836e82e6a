/* Lists and selects the questions of an experiment. See questions.h. */
#include "lab/course/experiment/questions.h"

#include <assert.h>
#include <string.h>

#include "lab/course/experiment/plan.h"

struct experiment *experiment_get_root(const struct experiment *experiment)
{
    return experiment->parent ? experiment->parent : (struct experiment *)experiment;
}

static const struct experiment_question *get_question(const struct experiment *experiment,
                                                      int index)
{
    assert(index >= 0 && index < questions_count(experiment));
    return &experiment_get_root(experiment)->questions[index];
}

int questions_count(const struct experiment *experiment)
{
    return experiment_get_root(experiment)->question_count;
}

const char *questions_get_name(const struct experiment *experiment, int index)
{
    return get_question(experiment, index)->name;
}

const struct tradeoffs *questions_get_table(const struct experiment *experiment, int index)
{
    const struct experiment_question *question = get_question(experiment, index);
    return question->included ? question->included->tradeoffs : question->table;
}

int questions_parse_name(const struct experiment *experiment, const char *name, struct error *error)
{
    char names[sizeof error->arguments[0]] = "";
    struct text list = TEXT(names);
    for (int i = 0; i < questions_count(experiment); i++) {
        if (strcmp(questions_get_name(experiment, i), name) == 0)
            return i;
        text_printf(&list, "%s%s", i ? ", " : "", questions_get_name(experiment, i));
    }
    if (names[0])
        error_set(error, ERROR_TRADEOFFS_QUESTION, 0, name, names);
    else
        error_set(error, ERROR_TRADEOFFS_NONE, 0, experiment->name);
    return EXPERIMENT_NONE;
}

int questions_find_selected(const struct experiment *experiment)
{
    for (int i = 0; i < questions_count(experiment); i++)
        if (questions_get_table(experiment, i) == experiment->tradeoffs)
            return i;
    return 0;
}

int questions_find_default(const struct experiment *experiment)
{
    for (int i = 0; i < questions_count(experiment); i++)
        if (get_question(experiment, i)->is_default)
            return i;
    for (int i = 0; i < questions_count(experiment); i++)
        if (!get_question(experiment, i)->included)
            return i;
    return 0;
}

int questions_find_matching(const struct experiment *experiment, const struct experiment_plan *plan,
                            int tab)
{
    for (int i = 0; i < questions_count(experiment); i++) {
        const struct experiment_question *question = get_question(experiment, i);
        if (question->has_filter &&
            plan_meets_filter(experiment_get_root(experiment), plan, tab, &question->when))
            return i;
    }
    return 0;
}

int questions_find_with_fields(const struct experiment *experiment)
{
    for (int i = 0; i < questions_count(experiment); i++) {
        const struct experiment *included = get_question(experiment, i)->included;
        if ((included ? included : experiment_get_root(experiment))->fields.count)
            return i;
    }
    return EXPERIMENT_NONE;
}

struct experiment *questions_select(const struct experiment *experiment, int index)
{
    const struct experiment_question *question = get_question(experiment, index);
    if (question->included)
        return question->included;
    experiment_get_root(experiment)->tradeoffs = question->table;
    return experiment_get_root(experiment);
}

void questions_append_arguments(struct text *to, const struct experiment *experiment,
                                char separator)
{
    int selected = questions_find_selected(experiment);
    if (experiment->parent ||
        (experiment->tradeoffs && selected != questions_find_default(experiment)))
        text_printf(to, "%c" QUESTION_WORD "%s", separator,
                    questions_get_name(experiment, selected));
    script_fields_append_changes(to, &experiment->fields, separator);
}
