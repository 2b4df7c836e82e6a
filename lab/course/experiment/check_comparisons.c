/* Runs the scenes and the cells of the trade-off table. See check_comparisons.h. */
#include "lab/course/experiment/check_comparisons.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/course/experiment/tradeoffs.h"

#define MAX_COMPARED_RUNS                                                                          \
    (EXPERIMENT_QUESTIONS * TRADEOFFS_CELLS + EXPERIMENT_SCENES * EXPERIMENT_VALUES)

struct comparison_check {
    const struct experiment *experiment;
    experiment_mistake_handler *handler, *warning_handler;
    void *user;
    struct experiment_run runs[MAX_COMPARED_RUNS]; /* Cells, claims and scenes share many plans. */
    int run_count;
};

static const struct experiment_result *run_plan_once(struct comparison_check *check,
                                                     struct experiment_plan plan)
{
    for (int i = 0; i < check->run_count; i++)
        if (plan_equals(check->experiment, &check->runs[i].plan, &plan))
            return &check->runs[i].result;
    assert(check->run_count < MAX_COMPARED_RUNS);
    struct experiment_run *run = &check->runs[check->run_count++];
    run->plan = plan;
    experiment_compute_result(check->experiment, &plan, &run->result);
    if (run->result.error.id)
        check->handler(check->user, &run->result.error, &plan);
    return &run->result;
}

static void report_comparison_error(const struct comparison_check *check, struct error *error,
                                    uint32_t line)
{
    error->line = line;
    error->column = 1;
    check->handler(check->user, error, NULL);
}

static void check_scene_rows_differ(struct comparison_check *check,
                                    const struct experiment_scene *scene)
{
    const struct experiment_control *control = &check->experiment->controls[scene->tab];
    const struct experiment_result *first = run_plan_once(check, scene->plan);
    struct experiment_plan plan = scene->plan;
    struct error error;
    for (int i = 0; i < control->value_count && !control->values[i].is_typed; i++) {
        plan.values[scene->tab] = (uint8_t)i;
        if (first->error.id ||
            experiment_results_differ(check->experiment, &scene->plan, scene->tab, first,
                                      run_plan_once(check, plan)))
            return;
    }
    error_set(&error, ERROR_EXPLORE_SAME_ROWS, 0, control->name);
    report_comparison_error(check, &error, scene->line);
}

/* A sentence's condition may be false, but it must be valid. */
static void check_claim(const struct comparison_check *check, const struct tradeoffs *table,
                        const struct experiment_result *results[][TRADEOFFS_COLUMNS],
                        const struct tradeoffs_claim *claim, bool must_hold)
{
    struct error error;
    if (!tradeoffs_verify_claim(table, claim, results[claim->left.option][claim->left.column],
                                results[claim->right.option][claim->right.column], &error) &&
        (must_hold || error.id != ERROR_EXPLORE_EXPECT))
        report_comparison_error(check, &error, claim->line);
}

static void check_tradeoffs_table(struct comparison_check *check, const struct tradeoffs *table)
{
    const struct experiment_result *results[TRADEOFFS_OPTIONS][TRADEOFFS_COLUMNS] = {{0}};
    struct error error;
    for (int option = 0; option < table->option_total; option++)
        for (int column = 0; column < table->column_total; column++) {
            const struct tradeoffs_cell cell = {option, column};
            const struct experiment_plan plan = tradeoffs_make_plan(table, cell);
            results[option][column] = run_plan_once(check, plan);
            if (!tradeoffs_verify_run(table, cell, results[option][column], &error)) {
                check->handler(check->user, &error, NULL);
                return;
            }
            if (tradeoffs_describe_stall(check->experiment, &table->columns[column],
                                         results[option][column], &error))
                check->warning_handler(check->user, &error, &plan);
        }
    for (int i = 0; i < table->claim_count; i++)
        check_claim(check, table, results, &table->claims[i], true);
    for (int i = 0; i < table->recommendation_count + table->sentence_count; i++) {
        const struct tradeoffs_sentence *sentence =
            i < table->sentence_count ? &table->answers[i]
                                      : &table->recommendations[i - table->sentence_count];
        for (int k = 0; k < sentence->condition_count; k++)
            check_claim(check, table, results, &sentence->conditions[k], false);
    }
}

void experiment_check_comparisons(const struct experiment *experiment,
                                  experiment_mistake_handler *handler,
                                  experiment_mistake_handler *warning_handler, void *user)
{
    struct comparison_check *check = xcalloc(1, sizeof *check);
    check->experiment = experiment;
    check->handler = handler;
    check->warning_handler = warning_handler;
    check->user = user;
    for (int i = 0; i < experiment->question_count; i++)
        if (experiment->questions[i].table)
            check_tradeoffs_table(check, experiment->questions[i].table);
    for (int i = 0; i < experiment->scene_count; i++)
        check_scene_rows_differ(check, &experiment->scenes[i]);
    free(check);
}
