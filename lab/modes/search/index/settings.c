/* Compares the labels of settings, values and options with a query. See settings.h. */
#include "lab/modes/search/index/settings.h"

#include <string.h>

#include "lab/course/experiment/plan.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/path/home_experiments.h"

#define SETTINGS_MIN_SHARE 0.5 /* A query names a label if it has this share of its tokens. */

struct settings_matcher {
    const struct ranking *ranking;
    /* The words of the result's title led to the result, and say nothing about a setting. */
    struct token_set title;
    double best_score;
    bool is_tied;
};

/* Returns whether the label matches better than every earlier one. */
static bool settings_try_label(struct settings_matcher *matcher, const char *label)
{
    const struct ranking *ranking = matcher->ranking;
    struct token_set tokens;
    double score = 0;
    unsigned shared_count = 0;
    if (!label)
        return false;

    tokens_collect(&tokens, label, strlen(label));
    for (unsigned i = 0; i < ranking->query.count; i++) {
        const struct token *token = &ranking->query.items[i];
        if (!tokens_contain(&tokens, token->hash))
            continue;
        shared_count++;
        if (!tokens_contain(&matcher->title, token->hash))
            score += token->weight * ranking->idfs[i];
    }
    if (score == 0 || shared_count < SETTINGS_MIN_SHARE * tokens.count)
        return false;

    /* Of two labels with the same words of the query, the shorter one is meant. */
    score *= (double)shared_count / tokens.count;
    if (score < matcher->best_score)
        return false;

    matcher->is_tied = score == matcher->best_score;
    matcher->best_score = score;
    return !matcher->is_tied;
}

static void settings_match_option(struct found_row *row, const struct tradeoffs *table,
                                  const struct ranking *ranking)
{
    struct settings_matcher matcher = {.ranking = ranking};
    const char *question = table->question.in[ranking->language];
    tokens_collect(&matcher.title, question, strlen(question));

    for (int i = 0; i < table->option_count; i++)
        if (settings_try_label(&matcher, table->options[i].label.in[ranking->language]))
            row->option_number = i + 1;
    if (matcher.is_tied)
        row->option_number = 0;
}

static void settings_match_control(struct found_row *row, const struct experiment *experiment,
                                   const struct ranking *ranking)
{
    struct settings_matcher matcher = {.ranking = ranking};
    const char *title = experiment->title.in[ranking->language];
    tokens_collect(&matcher.title, title, strlen(title));

    for (int i = 0; i < experiment->control_count; i++) {
        const struct experiment_control *control = &experiment->controls[i];
        if (bitset_contains(experiment->unlisted.controls, i))
            continue;
        if (settings_try_label(&matcher, control->label.in[ranking->language])) {
            row->control_number = i + 1;
            row->value_number = 0;
        }

        for (int k = 0; k < control->value_count; k++) {
            const struct experiment_value *value = &control->values[k];
            if (value->is_typed || bitset_contains(experiment->unlisted.values[i], k) ||
                !settings_try_label(&matcher, value->label.in[ranking->language]))
                continue;
            row->control_number = i + 1;
            row->value_number = k + 1;
        }
    }

    /* A query with two values asks for their comparison, which the setting's table is. */
    if (matcher.is_tied)
        row->value_number = 0;
}

void settings_match_row(struct found_row *row, const struct model *model,
                        const struct ranking *ranking)
{
    if (row->kind != FOUND_ANSWER && (row->kind != FOUND_EXPERIMENT || row->scene_number))
        return;

    const struct experiment *experiment = home_get_experiments(model)->items[row->experiment];
    if (row->kind == FOUND_ANSWER)
        settings_match_option(row, questions_get_table(experiment, row->question), ranking);
    else
        settings_match_control(row, experiment, ranking);
}

struct experiment_plan settings_make_plan(const struct found_row *row,
                                          const struct experiment *experiment)
{
    const int index = row->control_number - 1;
    const struct experiment_control *control = &experiment->controls[index];
    struct experiment_plan plan = experiment->defaults;

    plan_adjust_to_meet_filter(experiment, &plan, &control->when);
    if (row->value_number)
        plan_choose_value(experiment, &plan, index, control->values[row->value_number - 1].name,
                          &(struct error){0});
    return plan;
}
