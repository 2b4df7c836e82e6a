/*
 * Draws the Fix table: each row's mark, option, config or code (its `config` line), first goal and
 * cost.
 */
#include "lab/screens/lesson/fix/fix.h"
#include "lab/tui/ui/diagram.h"
#include "lab/tui/ui/table.h"

/* The label width that lesson authors may use. It keeps the columns alike in all lessons. */
#define OPTION_COLUMNS     28
#define MIN_OPTION_COLUMNS 20
#define COST_COLUMNS       20
#define FIGURE_COLUMNS     5
#define MIN_STRIP_COLUMNS  12
#define MAX_STRIP_COLUMNS  60
#define BAR_COLUMNS        10
/* The larger of the "No change" value and the goal fills this much of the bar. */
#define BAR_FILL_PERCENT 80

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

/* Formats a column's value, in red if it misses its goal. If `with_heading` is set, the column's
 * heading precedes the value. */
static struct label format_cell_value(const struct model *model, const struct trial *trial,
                                      int index, bool with_heading)
{
    const struct fix_table *table = fix_of(model)->table;
    struct label label = {""};
    if (index < 0 || (uint32_t)index >= table->column_count || !trial_has_result(trial))
        return label;
    const struct fix_column *column = &table->columns[index];
    bool is_failing = fix_cell_style(column, trial, &trial->measurements[index]) == STYLE_BAD;
    struct text text = TEXT(label.text);
    if (with_heading)
        text_printf(&text, UI_STYLED("%s "), UI_LETTER(is_failing ? STYLE_BAD : STYLE_MUTED),
                    fix_heading(model, column).text);
    text_printf(&text, UI_STYLED("%s"), UI_LETTER(is_failing ? STYLE_BAD : STYLE_TEXT),
                fix_cell(column, trial, &trial->measurements[index], model->language).text);
    return label;
}

struct label fix_cost(const struct model *model, const struct trial *trial)
{
    return format_cell_value(model, trial, cost_column(fix_of(model)->table, trial), true);
}

static const char *trial_status_mark(const struct fix *fix, uint32_t index)
{
    const struct trial *trial = &fix->table->trials[index];
    if (fix->is_combining && change_option(&trial->change) >= 0)
        return fix->combination.sources & trial->change.sources ? UI_YOU("■") : UI_MUTED("○");
    switch (trial->state) {
    case TRIAL_PASSED:
        return UI_GOOD_BOLD("✓");
    case TRIAL_FAILED:
        return UI_BAD_BOLD("×");
    case TRIAL_REFUSED:
        return UI_WARN_BOLD("!");
    case TRIAL_UNTRIED:
        return UI_LINE("○");
    default:
        return UI_FLOW("●");
    }
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* The widths of the columns. An omitted column has a width of 0. */
struct table_widths {
    int option, config, bar, value, heading, cost;
};

static struct table_widths measure_column_widths(const struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    struct table_widths widths = {.bar = BAR_COLUMNS, .value = FIGURE_COLUMNS};
    if (table->column_count)
        widths.heading = ui_width(fix_heading(model, &table->columns[0]).text);
    /* Reserve space for the cost before any row has run, so that the columns rarely move. */
    for (uint32_t i = 1; i < table->column_count; i++)
        widths.cost = ui_max(widths.cost, ui_width(fix_heading(model, &table->columns[i]).text) +
                                              1 + FIGURE_COLUMNS);
    for (uint32_t i = 0; i < table->trial_count; i++) {
        const struct trial *trial = &table->trials[i];
        int label = ui_width(fix_label(model, &trial->change).text);
        widths.option =
            ui_max(widths.option, i <= table->option_count ? label : ui_min(label, OPTION_COLUMNS));
        widths.config = ui_max(widths.config, ui_width(fix_config_text(model, &trial->change)));
        widths.value =
            ui_max(widths.value, ui_width(format_cell_value(model, trial, 0, false).text));
        widths.cost = ui_max(widths.cost, ui_width(fix_cost(model, trial).text));
    }
    return widths;
}

static int goal_columns(const struct table_widths *widths)
{
    return ui_max(widths->heading, widths->value + (widths->bar ? widths->bar + 2 : 0));
}

/* Returns the columns that are left over, which is negative if the table is too wide. */
static int spare_columns(const struct table_widths *widths, int columns)
{
    return columns - widths->option - (widths->config ? widths->config + 2 : 0) - 2 -
           goal_columns(widths) - (widths->cost ? widths->cost + 3 : 0);
}

/* The strips take the spare columns, and those of the config column if they would be too short. */
static bool lay_out_strips(struct table_layout *layout, struct table_widths widths, int columns)
{
    widths.bar = 0;
    if (spare_columns(&widths, columns) < 2 * MIN_STRIP_COLUMNS)
        widths.config = 0;
    int spare = spare_columns(&widths, columns) - 1 - !widths.cost;
    if (spare < MIN_STRIP_COLUMNS)
        return false;
    layout->config = widths.config ? layout->option + widths.option + 2 : 0;
    layout->bar = ui_max(layout->config + widths.config, layout->option + widths.option) + 2;
    layout->option_end = layout->bar - 1;
    layout->strip_columns = ui_min(spare, MAX_STRIP_COLUMNS);
    layout->value_end = layout->bar + layout->strip_columns + 1 + goal_columns(&widths);
    layout->cost = widths.cost ? layout->value_end + 3 : 0;
    return true;
}

/* If the table is too wide, the layout drops the config column, then the bar, and then truncates
 * the labels. */
struct table_layout fix_table_layout(const struct model *model, const struct canvas *canvas,
                                     int columns)
{
    struct table_layout layout = {.option = canvas->phone ? 4 : canvas->large ? 7 : 6};
    if (canvas->phone)
        return layout;
    struct table_widths widths = measure_column_widths(model);
    int available = columns - layout.option;
    if (canvas->columns < CANVAS_LARGE_COLUMNS || spare_columns(&widths, available) < 0)
        widths.config = 0;
    if (fix_of(model)->table->trial_count <= PANEL_RUNS &&
        fix_choose_chart(&(struct panel_chart){0}, model) &&
        lay_out_strips(&layout, widths, available))
        return layout;
    if (spare_columns(&widths, available) < 0)
        widths.bar = 0;
    if (spare_columns(&widths, available) < 0)
        widths.option =
            ui_max(MIN_OPTION_COLUMNS, widths.option + spare_columns(&widths, available));
    if (spare_columns(&widths, available) < 0)
        widths.cost = ui_max(0, widths.cost + spare_columns(&widths, available));
    if (widths.cost && widths.cost < COST_COLUMNS)
        widths.cost = ui_min(COST_COLUMNS, widths.cost + spare_columns(&widths, available));
    int spare = ui_max(0, spare_columns(&widths, available));
    int padding = ui_max(0, ui_min(spare, OPTION_COLUMNS + 1 - widths.option));
    layout.config = widths.config ? layout.option + widths.option + padding + 2 : 0;
    layout.value_end = columns - (widths.cost ? widths.cost + 3 : 1);
    /* Without a config column, the values stay near their labels. */
    if (!widths.config)
        layout.value_end -= ui_max(0, spare - padding - OPTION_COLUMNS / 2);
    layout.cost = widths.cost ? layout.value_end + 3 : 0;
    layout.bar = widths.bar ? layout.value_end - widths.value - 2 - widths.bar : 0;
    layout.option_end = (layout.bar ? layout.bar : layout.value_end - widths.value) - 1;
    return layout;
}

void fix_header_draw(const struct model *model, struct canvas *canvas, struct rect line,
                     const struct table_layout *layout)
{
    const struct fix_table *table = fix_of(model)->table;
    enum language language = model->language;
    ui_text(canvas, line.row, line.column + layout->option, 0, STYLE_MUTED,
            tr(language, "OPTION", "대응책"));
    if (layout->config)
        ui_text(canvas, line.row, line.column + layout->config, 0, STYLE_MUTED,
                tr(language, "CONFIG OR CODE", "설정 또는 코드"));
    struct panel_chart chart;
    if (layout->strip_columns && fix_choose_chart(&chart, model))
        ui_text(canvas, line.row, line.column + layout->bar, 0, STYLE_MUTED,
                fix_uppercase(UI_FIT(layout->strip_columns - 1, chart.label.in[language],
                                     chart.short_label.in[language]))
                    .text);
    if (table->column_count)
        ui_right(canvas, line.row, line.column + layout->value_end, STYLE_MUTED,
                 fix_uppercase(fix_heading(model, &table->columns[0]).text).text);
    if (layout->cost)
        ui_text(canvas, line.row, line.column + layout->cost, 0, STYLE_MUTED,
                tr(language, "COST", "비용"));
}

/* --- Rows ------------------------------------------------------------------------------------- */

/* The scale depends only on "No change" and the goal, so a bar never changes with other rows. */
static void goal_bar_draw(const struct fix_table *table, struct canvas *canvas, int row, int column,
                          const struct trial *trial)
{
    const struct fix_column *goal = &table->columns[0];
    const struct measurement *measurement = &trial->measurements[0];
    int64_t baseline = fix_amount(goal, &table->trials[0].measurements[0]);
    int64_t limit = fix_goal_amount(goal, measurement), amount = fix_amount(goal, measurement);
    double scale = (double)(baseline > limit ? baseline : limit > 0 ? limit : 1);
    double cells = (double)amount / scale * BAR_COLUMNS * BAR_FILL_PERCENT / 100;
    bool overflows = cells > BAR_COLUMNS;
    struct ui_meter bar = {.used = overflows ? BAR_COLUMNS : ui_max(amount > 0, (int)(cells + 0.5)),
                           .total = BAR_COLUMNS,
                           .style = measurement->met ? STYLE_FLOW : STYLE_BAD};
    if (measurement->state != MEASURED && measurement->state != MEASURED_AT_LEAST)
        return;
    ui_meter(canvas, row, column, BAR_COLUMNS, &bar);
    if (overflows)
        ui_text(canvas, row, column + BAR_COLUMNS - 1, 0, bar.style, "▶");
}

static enum style option_style(const struct fix *fix, uint32_t index)
{
    bool is_option = index >= 1 && index <= fix->table->option_count;
    if (index == fix->selected && !fix->code_session)
        return STYLE_YOU | STYLE_BOLD;
    return index == 0 || (fix->is_combining && !is_option) ? STYLE_MUTED : STYLE_TEXT;
}

/* On a phone, a row shows one value. If space is short, the value's heading is dropped before
 * the label is truncated. */
static void phone_row_draw(const struct model *model, struct canvas *canvas, struct rect line,
                           const struct table_layout *layout, uint32_t index)
{
    const struct fix *fix = fix_of(model);
    const struct trial *trial = &fix->table->trials[index];
    struct label label = fix_label(model, &trial->change);
    int column = line.column + layout->option, end = line.column + line.columns - 1;
    int goal_index = ui_max(0, find_failing_goal(fix->table, trial, 0));
    struct label value = format_cell_value(model, trial, goal_index, true);
    if (column + ui_width(label.text) + 1 + ui_width(value.text) > end)
        value = format_cell_value(model, trial, goal_index, false);
    /* The longest labels also need the padding and the screen's margin. */
    end = ui_max(end,
                 ui_min(column + ui_width(label.text) + 1 + ui_width(value.text), canvas->columns));
    if (value.text[0])
        end = ui_right(canvas, line.row, end, STYLE_TEXT, value.text) - 1;
    ui_text_ellipsis(canvas, line.row, column, end, option_style(fix, index), label.text);
}

static void row_number_draw(struct canvas *canvas, struct rect line,
                            const struct table_layout *layout, uint32_t number)
{
    ui_right(canvas, line.row, line.column + layout->option - 4 + (number > FIX_MAX_NUMBERED),
             number <= FIX_MAX_NUMBERED ? STYLE_YOU | STYLE_BOLD : STYLE_MUTED, GROUPED(number));
}

static void table_row_draw(const struct model *model, struct canvas *canvas, struct rect line,
                           const struct table_layout *layout, uint32_t index)
{
    const struct fix *fix = fix_of(model);
    const struct trial *trial = &fix->table->trials[index];
    const char *config = layout->config ? fix_config_text(model, &trial->change) : "";
    int left = line.column;
    ui_text(canvas, line.row, left + layout->option - 2, 0, STYLE_TEXT,
            trial_status_mark(fix, index));
    if (canvas->phone) {
        phone_row_draw(model, canvas, line, layout, index);
        return;
    }
    if (index >= 1 && index <= fix_numbered_rows(model))
        row_number_draw(canvas, line, layout, index);
    ui_text_ellipsis(canvas, line.row, left + layout->option,
                     left + (config[0] ? layout->config - 1 : layout->option_end),
                     option_style(fix, index), fix_label(model, &trial->change).text);
    ui_text(canvas, line.row, left + layout->config, 0, STYLE_CODE, config);
    if (!trial_has_result(trial) || !fix->table->column_count)
        return;
    if (layout->bar && !layout->strip_columns)
        goal_bar_draw(fix->table, canvas, line.row, left + layout->bar, trial);
    ui_right(canvas, line.row, left + layout->value_end, STYLE_TEXT,
             format_cell_value(model, trial, 0, false).text);
    if (layout->cost)
        ui_text_ellipsis(canvas, line.row, left + layout->cost, left + line.columns, STYLE_TEXT,
                         fix_cost(model, trial).text);
}

/* Shows the edit that is being made as the row that it will become. */
static void pending_row_draw(const struct model *model, struct canvas *canvas, struct rect line,
                             const struct table_layout *layout, const struct change *change)
{
    int column = line.column + layout->option;
    row_number_draw(canvas, line, layout, fix_of(model)->table->trial_count);
    ui_text(canvas, line.row, column - 2, 0, STYLE_LINE, "○");
    ui_text_ellipsis(canvas, line.row, column, line.column + line.columns, STYLE_YOU | STYLE_BOLD,
                     fix_label(model, change).text);
}

void fix_rows_draw(const struct model *model, struct canvas *canvas, struct rect area,
                   const struct table_layout *layout, int pitch)
{
    const struct fix *fix = fix_of(model);
    struct change edit;
    bool pending = fix_pending_edit(model, &edit);
    int count = (int)fix->table->trial_count + pending, available = (area.rows + pitch - 1) / pitch;
    int selected = pending ? count - 1 : (int)fix->selected;
    int visible = count <= available ? count : ui_max(1, available - 1);
    int first = ui_max(0, ui_min(selected - visible / 2, count - visible));
    struct rect line = {area.row, area.column, 1, area.columns};
    for (int i = first; i < first + visible; i++, line.row += pitch) {
        if (i == selected && (pending || !fix->code_session)) {
            ui_fill_panel(canvas, line, STYLE_SURFACE, pitch > 1);
            ui_selection(canvas, line);
        }
        if (pending && i == selected)
            pending_row_draw(model, canvas, line, layout, &edit);
        else
            table_row_draw(model, canvas, line, layout, (uint32_t)i);
    }
    int rows[PANEL_RUNS];
    for (int i = 0; i < PANEL_RUNS; i++)
        rows[i] = i >= first && i < first + visible ? area.row + (i - first) * pitch : -1;
    if (layout->strip_columns)
        fix_strips_draw(model, canvas, area.column + layout->bar, layout->strip_columns, rows);
    /* Register the click targets last, because the selected row's padding would erase those of
     * its neighbors. */
    for (int i = 0; !fix->code_session && i < visible; i++)
        canvas_spot(canvas, area.row + i * pitch - (pitch - 1) / 2, area.column, pitch,
                    area.columns, spot_row(first + i - selected));
    if (visible == count)
        return;
    int below = count - first - visible;
    ui_hidden_rows(canvas, line.row, area.column + layout->option, first, below, model->language);
    canvas_spot(canvas, line.row, area.column, 1, area.columns, spot_key(below ? "Down" : "Up"));
}
