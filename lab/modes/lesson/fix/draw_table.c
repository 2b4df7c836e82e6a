/* Describes the options of Fix to the comparison table: their first goal, cost and verdict. */
#include "lab/app/input/choice_list.h"
#include "lab/modes/lesson/fix/fix.h"
#include "lab/tui/ui/comparison_table.h"

/* The label width that lesson authors may use, to which a learner's own change is shortened. */
#define OPTION_COLUMNS      28
#define GOAL_FIGURE_COLUMNS 7
#define COST_FIGURE_COLUMNS 6

struct fix_table_view {
    struct ui_comparison table;
    /* The last row is for the edit that is being made. */
    struct ui_comparison_row rows[1 + FIX_MAX_OPTIONS + FIX_MAX_ADDED + 1];
    struct label goal_heading;
};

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

/* A phone has no column for the verdicts, so they replace the numbers. */
static void fill_trial_marks(struct ui_comparison_row *row, const struct model *model,
                             uint32_t index, bool is_phone)
{
    static const struct {
        const char *mark;
        struct words word;
    } verdicts[] = {[TRIAL_PASSED] = {UI_GOOD("✓"), {{UI_GOOD("pass"), UI_GOOD("통과")}}},
                    [TRIAL_FAILED] = {UI_BAD("×"), {{UI_BAD("fail"), UI_BAD("실패")}}},
                    [TRIAL_REFUSED] = {UI_WARN("!"), {{UI_WARN("error"), UI_WARN("오류")}}}};
    const struct fix *fix = fix_of(model);
    const struct trial *trial = &fix->table->trials[index];
    const char *verdict = verdicts[trial->state].mark;
    struct text mark = TEXT(row->mark);
    if (verdict && !is_phone) {
        const char *word = verdicts[trial->state].word.in[model->language];
        if (table_recommends(fix->table, trial))
            word = tr(model->language, UI_GOOD_BOLD("best"), UI_GOOD_BOLD("추천"));
        text_printf(&TEXT(row->verdict), "%s %s", verdict, word);
        text_add(&TEXT(row->short_verdict), verdict);
    }

    const bool shows_number = !is_phone || (!verdict && !fix->is_combining);
    if (shows_number && index >= 1 && index <= fix_numbered_rows(model))
        text_printf(&mark, index == fix->selected ? UI_YOU("%u") : "%u", index);
    else if (shows_number)
        text_add(&mark, " ");
    if (fix->is_combining && index >= 1 && index <= fix->table->option_count)
        text_printf(&mark, "%s%s", mark.used ? " " : "",
                    fix->combination.sources & trial->change.sources ? UI_YOU("■") : "○");
    else if (is_phone && verdict)
        text_add(&mark, verdict);
}

static void add_trial_row(struct fix_table_view *view, const struct model *model, bool is_phone)
{
    const struct fix *fix = fix_of(model);
    const int index = view->table.row_count++;
    const struct trial *trial = &fix->table->trials[index];
    struct ui_comparison_row *row = &view->rows[index];
    *row = (struct ui_comparison_row){.short_note = ""};
    if (!fix->code_session)
        row->target = choice_list_make_spot(index);
    if (index > (int)fix->table->option_count)
        row->max_label_width = OPTION_COLUMNS;

    text_add(&TEXT(row->label), fix_label(model, &trial->change).text);
    fill_trial_marks(row, model, (uint32_t)index, is_phone);
    if (fix->table->column_count)
        fill_trial_figures(row, model, trial);
    if (row->figures[1][0])
        view->table.figures[1].heading = tr(model->language, "Cost", "비용");
    /* A phone has no column for the cost, which may be the only reason why a row fails. */
    if (is_phone && find_failing_goal(fix->table, trial, 0) > 0)
        text_add(&TEXT(row->note), row->figures[1]);
}

/* Shows the edit that is being made as the row that it will become. */
static void add_pending_row(struct fix_table_view *view, const struct model *model)
{
    struct change edit;
    if (!fix_pending_edit(model, &edit))
        return;

    view->table.selected = view->table.row_count++;
    struct ui_comparison_row *row = &view->rows[view->table.selected];
    *row = (struct ui_comparison_row){.max_label_width = OPTION_COLUMNS};
    text_printf(&TEXT(row->mark), UI_YOU("%d"), view->table.selected);
    text_add(&TEXT(row->label), fix_label(model, &edit).text);
}

/* --- The table -------------------------------------------------------------------------------- */

static void add_goal_columns(struct fix_table_view *view, const struct model *model, bool is_phone)
{
    const struct fix_table *trials = fix_of(model)->table;
    struct ui_comparison *table = &view->table;
    view->goal_heading = fix_title(model, &trials->columns[0]);
    table->figures[table->figure_count++] =
        (struct ui_comparison_column){view->goal_heading.text, GOAL_FIGURE_COLUMNS};
    table->min_scale = fix_goal_amount(&trials->columns[0], &trials->trials[0].measurements[0]);
    if (is_phone || trials->column_count == 1)
        return;

    int width = 0;
    for (uint32_t i = 1; i < trials->column_count; i++)
        width = ui_max(width, ui_width(fix_heading(model, &trials->columns[i]).text));
    table->figures[table->figure_count++].min_width = width + 1 + COST_FIGURE_COLUMNS;
}

/* The result lasts until the next call. */
static const struct ui_comparison *describe_fix_table(const struct model *model, bool is_phone)
{
    static struct fix_table_view view; /* It is too large for the stack. */
    const struct fix *fix = fix_of(model);
    view.table = (struct ui_comparison){
        .labels.heading = tr(model->language, "Option", "대응책"),
        .verdicts = {tr(model->language, "Result", "결과"), ui_width("✓ pass")},
        .short_verdict_width = !is_phone,
        .rows = view.rows,
        .selected = (int)fix->selected};
    if (fix->code_session || fix_next_action(model) == FIX_SELECT_FIRST)
        view.table.selected = UI_NO_SELECTION;

    if (fix->table->column_count)
        add_goal_columns(&view, model, is_phone);
    for (uint32_t i = 0; i < fix->table->trial_count; i++)
        add_trial_row(&view, model, is_phone);
    add_pending_row(&view, model);
    return &view.table;
}

int fix_measure_labels(const struct model *model, const struct canvas *canvas, int columns)
{
    return ui_comparison_measure_labels(canvas, columns, describe_fix_table(model, canvas->phone));
}

void fix_draw_table(const struct model *model, struct canvas *canvas, struct rect area)
{
    if (canvas->phone) /* The longest labels need the screen's margins too. */
        area = (struct rect){area.row, 0, area.rows, canvas->columns};
    ui_comparison_draw(canvas, area, describe_fix_table(model, canvas->phone));
}
