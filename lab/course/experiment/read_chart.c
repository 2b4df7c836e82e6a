/* Reads the `tradeoffs` lines that show an answer as a chart of limits. */
#include <string.h>

#include "lab/course/experiment/loader.h"
#include "lab/course/experiment/tradeoffs.h"

#define CHART_REASON_WIDTH 156

static const struct error_code CHART_NEEDS_SEARCH[1] = {
    {.message = {{"`tradeoffs chart` needs a `capacity` column above it, and a listed option whose "
                  "settings have `relieves=`",
                  "`tradeoffs chart` 위에 `capacity` 열이 있어야 하고, 지정한 선택지는 표에 "
                  "나오며 `relieves=` 설정을 써야 합니다"}}}};

bool loader_read_tradeoffs_chart(struct experiment_loader *loader, struct tradeoffs *table)
{
    struct tradeoffs_chart *chart = &table->chart;
    const char *name;
    if (table->has_chart)
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, "tradeoffs chart", NULL);
    if (!loader_read_word(loader, &name))
        return false;

    /* Later lines may still move the unlisted entries, so only listed ones can be named. */
    chart->cell = (struct tradeoffs_cell){tradeoffs_find_option(table, name), 0};
    while (chart->cell.column < table->column_count &&
           table->columns[chart->cell.column].kind != TRADEOFFS_CAPACITY)
        chart->cell.column++;
    if (chart->cell.option == EXPERIMENT_NONE || chart->cell.option >= table->option_count ||
        chart->cell.column == table->column_count)
        return loader_fail_with_error(loader, CHART_NEEDS_SEARCH, NULL, NULL);

    chart->plan = tradeoffs_make_plan(table, chart->cell);
    chart->plan.lists_limits = true;
    if (!loader_read_changes(loader, &chart->plan, &(uint32_t){0}, &(int){0}))
        return false;
    if (chart->plan.fault_count)
        return loader_fail_with_error(loader, ERROR_TRADEOFFS_CAPACITY_FAULT, NULL, NULL);
    table->has_chart = experiment_is_tuned(loader->experiment, &chart->plan);
    return table->has_chart || loader_fail_with_error(loader, CHART_NEEDS_SEARCH, NULL, NULL);
}

static bool parse_chart_change(struct experiment_loader *loader, const char *name, int *control)
{
    *control = plan_parse_control_name(loader->experiment, name, &loader->error);
    if (*control == EXPERIMENT_NONE)
        return loader_fail_at_last_word(loader);
    return loader->experiment->controls[*control].relieves ||
           loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, name, "control ... relieves=");
}

bool loader_read_tradeoffs_limit(struct experiment_loader *loader, struct tradeoffs *table)
{
    struct tradeoffs_chart *chart = &table->chart;
    const char *name;
    if (!table->has_chart)
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs limit",
                                      "tradeoffs chart");
    if (!loader_check_list_capacity(loader, chart->text_count, TRADEOFFS_LIMIT_TEXTS,
                                    "tradeoffs limit") ||
        !loader_read_word(loader, &name))
        return false;
    const int cause = loader_parse_cause(loader, name, true);
    if (cause == EXPERIMENT_NONE)
        return false;

    struct tradeoffs_limit_text *text = &chart->texts[chart->text_count++];
    const char *change = loader_accept_option(loader, "for");
    text->cause = (enum capacity_cause)cause;
    text->control = EXPERIMENT_NONE;
    return (!change || parse_chart_change(loader, change, &text->control)) &&
           loader_read_label(loader, &text->label) &&
           loader_read_text(loader, CHART_REASON_WIDTH, &text->reason);
}

bool loader_read_tradeoffs_raise(struct experiment_loader *loader, struct tradeoffs *table)
{
    const char *name;
    int control;
    if (!table->has_chart)
        return loader_fail_with_error(loader, ERROR_EXPLORE_ORDER, "tradeoffs raise",
                                      "tradeoffs chart");
    if (!loader_read_word(loader, &name) || !parse_chart_change(loader, name, &control))
        return false;
    if (table->chart.settings[control].code)
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, name, NULL);

    return loader_read_highlight(loader,
                                 &table->options[table->chart.cell.option].change_advice[control],
                                 1, &table->chart.settings[control]);
}
