/* Describes the options of Fix to the table of fixes: their first goal, cost and verdict. */
#include "lab/modes/lesson/fix/fix.h"

#define GOAL_FIGURE_COLUMNS 7
#define COST_FIGURE_COLUMNS 6

/* --- Cells ------------------------------------------------------------------------------------ */

/* Returns the first failing goal from the column `from` on, or -1. */
static int find_failing_goal(const struct fix_table *table, const struct trial *trial,
                             uint32_t from)
{
    for (uint32_t i = from; i < table->column_count; i++)
        if (fix_cell_style(&table->columns[i], trial, &trial->measurements[i]) == STYLE_BAD)
            return (int)i;
    return -1;
}

static int cost_column(const struct fix_table *table, const struct trial *trial)
{
    int failing = find_failing_goal(table, trial, 1);
    /* If the first goal fails, a missed minimum (too few successes) only repeats that failure,
     * so it is not shown as the option's cost. */
    if (failing >= 0 && find_failing_goal(table, trial, 0) == 0 &&
        table->columns[failing].goal.op == OP_GREATER_EQUAL)
        return -1;
    for (uint32_t i = 1; failing < 0 && i < table->column_count; i++)
        if (!table->columns[i].condition)
            return (int)i;
    return failing;
}

struct label fix_cost(const struct model *model, const struct trial *trial)
{
    const struct fix_table *table = fix_of(model)->table;
    const int index = cost_column(table, trial);
    struct label label = {""};
    if (index < 0 || !trial_has_result(trial))
        return label;

    const struct fix_column *column = &table->columns[index];
    const bool is_failing = fix_cell_style(column, trial, &trial->measurements[index]) == STYLE_BAD;
    text_printf(&TEXT(label.text), is_failing ? UI_BAD("%s %s") : UI_MUTED("%s ") "%s",
                fix_heading(model, column).text,
                fix_cell(column, trial, &trial->measurements[index], model->language).text);
    return label;
}

/* --- Rows ------------------------------------------------------------------------------------- */

static void fill_trial_figures(struct ui_comparison_row *row, const struct model *model,
                               const struct trial *trial)
{
    const struct fix_column *goal = &fix_of(model)->table->columns[0];
    const struct measurement *measurement = &trial->measurements[0];
    if (trial->state == TRIAL_RUNNING && trial->progress.state == MEASURED) {
        measurement = &trial->progress;
    } else if (!trial_has_result(trial)) {
        if (trial->state != TRIAL_REFUSED)
            text_add(&TEXT(row->figures[0]), trial_is_active(trial) ? UI_MUTED("...") : UI_HIDDEN);
        return;
    }

    const bool is_failing = fix_cell_style(goal, trial, measurement) == STYLE_BAD;
    text_printf(&TEXT(row->figures[0]), is_failing ? UI_BAD("%s") : "%s",
                fix_cell(goal, trial, measurement, model->language).text);
    text_add(&TEXT(row->figures[1]), fix_cost(model, trial).text);
    if (measurement->state == MEASURED || measurement->state == MEASURED_AT_LEAST)
        row->amount = fix_amount(goal, measurement);
    row->bar_style = measurement->met ? STYLE_FLOW : STYLE_BAD;
}

static void fill_trial_row(struct ui_comparison_row *row, const struct model *model,
                           const struct trial *trial, bool is_phone)
{
    const struct fix_table *table = fix_of(model)->table;
    const bool is_best = table_recommends(table, trial);
    const struct row_verdict verdict = fix_get_verdict(trial, is_best, model->language);
    *row = (struct ui_comparison_row){.short_note = ""};
    text_add(&TEXT(row->label), fix_label(model, &trial->change).text);
    if (trial > &table->trials[table->option_count])
        row->max_label_width = FIX_LABEL_COLUMNS;

    if (verdict.grade != FIX_GRADE_NONE) {
        const char style = UI_LETTER(fix_grade_get_style(verdict.grade) | is_best * STYLE_BOLD);
        const char *mark = fix_grade_get_mark(verdict.grade);
        text_printf(&TEXT(row->verdict), UI_STYLED("%s %s"), style, mark, verdict.word);
        text_printf(&TEXT(row->short_verdict), UI_STYLED("%s"), style, mark);
    }

    if (table->column_count)
        fill_trial_figures(row, model, trial);
    /* A phone has no column for the cost, which may be the only reason why a row fails. */
    if (is_phone && find_failing_goal(table, trial, 0) > 0)
        text_add(&TEXT(row->note), row->figures[1]);
}

/* --- The table -------------------------------------------------------------------------------- */

static void add_goal_columns(struct ui_comparison *table, const struct model *model)
{
    static struct label heading;
    const struct fix_table *trials = fix_of(model)->table;
    heading = fix_capitalize(fix_heading(model, &trials->columns[0]).text);
    table->figures[0] = (struct ui_comparison_column){heading.text, GOAL_FIGURE_COLUMNS};
    table->figure_count = ui_min(2, (int)trials->column_count);
    table->min_scale = fix_goal_amount(&trials->columns[0], &trials->trials[0].measurements[0]);

    for (uint32_t i = 1; i < trials->column_count; i++)
        table->figures[1].min_width = ui_max(
            table->figures[1].min_width,
            ui_width(fix_heading(model, &trials->columns[i]).text) + 1 + COST_FIGURE_COLUMNS);
    for (int i = 0; i < table->row_count; i++)
        if (table->rows[i].figures[1][0])
            table->figures[1].heading = tr(model->language, "Cost", "비용");
}

void fix_draw_table(const struct model *model, struct canvas *canvas, struct rect area)
{
    /* They are too large for the stack. The last one is for the edit that is being made. */
    static struct ui_comparison_row rows[1 + FIX_MAX_OPTIONS + FIX_MAX_ADDED + 1];
    const struct fix *fix = fix_of(model);
    struct ui_comparison table = {.verdicts.min_width = ui_width("✓ pass"),
                                  .short_verdict_width = 1,
                                  .rows = rows,
                                  .row_count = (int)fix->table->trial_count,
                                  .selected = (int)fix->selected};
    struct fix_list list = {&table,
                            rows,
                            model->language,
                            .is_choosing = fix_is_choosing(fix),
                            .ignores_clicks = fix->code_session != NULL,
                            .has_named_costs = true,
                            .checkbox_count = fix->is_combining * (int)fix->table->option_count,
                            .checked = (uint64_t)fix->combination.sources << 1};
    for (int i = 0; i < table.row_count; i++) {
        fill_trial_row(&rows[i], model, &fix->table->trials[i], canvas->phone);
        list.finished |= (uint64_t)trial_has_result(&fix->table->trials[i]) << i;
    }
    if (fix->table->column_count)
        add_goal_columns(&table, model);

    struct change edit;
    if (fix_pending_edit(model, &edit)) {
        table.selected = table.row_count++;
        rows[table.selected] = (struct ui_comparison_row){.max_label_width = FIX_LABEL_COLUMNS};
        text_add(&TEXT(rows[table.selected].label), fix_label(model, &edit).text);
    } else if (fix->code_session) {
        table.selected = UI_NO_SELECTION;
    }
    fix_list_draw(canvas, area, &list);
}
