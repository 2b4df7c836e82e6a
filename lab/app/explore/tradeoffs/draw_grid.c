/* Draws the trade-off table with a column for each metric. */
#include <string.h>

#include "lab/app/explore/tradeoffs/view.h"

#define HEADING_ROWS         3
#define MIN_FIGURE_WIDTH     8 /* It keeps most columns in place while their figures arrive. */
#define MAX_COLUMN_GAP       5
#define EXPANDED_OPTION_ROWS 2 /* These rows hold the label and the option's use case. */

struct grid_heading {
    char lines[HEADING_ROWS][EXPLORE_LABEL_BYTES];
    int count, width;
};

struct tradeoffs_grid {
    struct grid_heading headings[TRADEOFFS_COLUMNS];
    int starts[TRADEOFFS_COLUMNS], ends[TRADEOFFS_COLUMNS]; /* A start includes the gap. */
    int cause_widths[TRADEOFFS_COLUMNS]; /* A capacity is followed by its cause. */
    int heading_rows;
    bool is_expanded; /* Every option has a second row, with its use case and its notes. */
};

/* --- Layout ----------------------------------------------------------------------------------- */

/* Returns false if the text needs more than `max_rows` lines of this width. */
static bool wrap_grid_heading(struct grid_heading *heading, const char *text, int width,
                              int max_rows)
{
    *heading = (struct grid_heading){.count = 1, .width = width};
    struct text line = TEXT(heading->lines[0]);
    while (*text) {
        size_t bytes = strcspn(text, " ");
        int cells = (int)text_cells(text, bytes);
        bool needs_break = line.used && ui_width(line.at) + 1 + cells > width;
        if (cells > width || (needs_break && heading->count == max_rows))
            return false;
        if (needs_break) {
            line = TEXT(heading->lines[heading->count]);
            heading->count++;
        }
        text_printf(&line, "%s%.*s", line.used ? " " : "", (int)bytes, text);
        text += bytes + strspn(text + bytes, " ");
    }
    return true;
}

/* These columns reserve the width of any result in advance, because their results arrive slowly. */
static int measure_widest_verdict(enum language language)
{
    int width = 0;
    for (enum capacity_outcome outcome = 0; outcome < CAPACITY_OUTCOMES; outcome++)
        width = ui_max(width, ui_width(tradeoffs_get_outcome_label(outcome, language)));
    return ui_width("× ") + width;
}

static int measure_widest_cause(enum language language)
{
    int width = 0;
    for (enum capacity_cause cause = 0; cause <= CAPACITY_CAUSES; cause++)
        width = ui_max(width, ui_width(tradeoffs_get_cause_label(cause, language)));
    return ui_width(" ()") + width;
}

static void fit_grid_column(struct tradeoffs_grid *grid, const struct tradeoffs_report *report,
                            int index, int max_rows)
{
    const struct tradeoffs_column *column = &report->table->columns[index];
    struct grid_heading *heading = &grid->headings[index];
    char label[EXPLORE_LABEL_BYTES];
    int width = MIN_FIGURE_WIDTH;
    if (column->kind == TRADEOFFS_VERDICT)
        width = measure_widest_verdict(report->language);
    if (column->kind == TRADEOFFS_CAPACITY)
        width += grid->cause_widths[index] = measure_widest_cause(report->language);
    ui_unstyled(label, sizeof label, column->measure.label.in[report->language]);
    while (!wrap_grid_heading(heading, label, width, max_rows))
        width++;
    for (int i = 0; i < report->table->option_count; i++)
        width = ui_max(width, tradeoffs_measure_figure(&report->figures[i][index]));
    for (int i = 0; grid->is_expanded && i < column->note_count; i++)
        if (!column->notes[i].replaces_value)
            width = ui_max(width, ui_width(column->notes[i].text.in[report->language]));
    heading->width = width;
    grid->heading_rows = ui_max(grid->heading_rows, heading->count);
}

static bool has_notes_below_figures(const struct tradeoffs_column *column)
{
    for (int i = 0; i < column->note_count; i++)
        if (!column->notes[i].replaces_value)
            return true;
    return false;
}

/* An option's use case may extend under the figures, up to the first column that has notes. */
static bool use_cases_fit(const struct tradeoffs_grid *grid, const struct tradeoffs_report *report)
{
    const struct tradeoffs *table = report->table;
    for (int column = 0; column < table->column_count; column++)
        for (int i = 0; has_notes_below_figures(&table->columns[column]) && i < table->option_count;
             i++)
            if (1 + ui_width(table->options[i].use_case.in[report->language]) + 2 >
                grid->ends[column] - grid->headings[column].width)
                return false;
    return true;
}

static bool lay_out_grid(struct tradeoffs_grid *grid, const struct tradeoffs_drawing *drawing,
                         bool is_expanded, int max_heading_rows)
{
    const struct tradeoffs_report *report = &drawing->report;
    const struct tradeoffs *table = report->table;
    int label_end = 0;
    *grid = (struct tradeoffs_grid){.is_expanded = is_expanded};
    for (int i = 0; i < table->option_count; i++)
        label_end = ui_max(label_end, 1 + ui_width(table->options[i].label.in[report->language]));
    for (int i = 0; i < table->column_count; i++)
        fit_grid_column(grid, report, i, max_heading_rows);
    for (int gap = MAX_COLUMN_GAP; gap >= TRADEOFFS_BRACKET_COLUMNS; gap--) {
        int end = drawing->canvas->columns - TRADEOFFS_BRACKET_COLUMNS;
        for (int i = table->column_count; i-- > 0;) {
            grid->ends[i] = end;
            grid->starts[i] = end -= grid->headings[i].width + gap;
        }
        if (end >= label_end && (!is_expanded || use_cases_fit(grid, report)))
            return true;
    }
    return false;
}

/* --- Drawing ---------------------------------------------------------------------------------- */

static void draw_grid_headings(const struct tradeoffs_drawing *drawing,
                               const struct tradeoffs_grid *grid)
{
    int end = drawing->top + grid->heading_rows;
    const struct tradeoffs *table = drawing->report.table;
    const enum language language = drawing->report.language;
    if (grid->is_expanded || table->is_cumulative)
        ui_text(drawing->canvas, end - 1, 1, 0, STYLE_MUTED,
                UI_FIT(grid->starts[0],
                       table->is_cumulative
                           ? tradeoffs_get_option_heading(table, language)
                           : tr(language, "Option, and what it suits", "선택지와 적합한 경우")));
    for (int column = 0; column < table->column_count; column++) {
        const struct grid_heading *heading = &grid->headings[column];
        for (int i = 0; i < heading->count; i++) {
            int width = table->columns[column].kind == TRADEOFFS_METRIC
                            ? ui_width(heading->lines[i])
                            : heading->width;
            ui_text(drawing->canvas, end - heading->count + i, grid->ends[column] - width, 0,
                    STYLE_MUTED, heading->lines[i]);
        }
    }
    ui_rule(drawing->canvas, end, 0, drawing->canvas->columns);
}

/* All cells of a search show the same run, so they have no cursor of their own. */
static void draw_grid_cell(const struct tradeoffs_drawing *drawing,
                           const struct tradeoffs_grid *grid, struct tradeoffs_cell cell, int row)
{
    const struct tradeoffs_column *column = &drawing->report.table->columns[cell.column];
    const struct tradeoffs_figure *figure = &drawing->report.figures[cell.option][cell.column];
    int end = grid->ends[cell.column] - grid->cause_widths[cell.column];
    if (column->kind == TRADEOFFS_VERDICT)
        end -= grid->headings[cell.column].width - tradeoffs_measure_figure(figure);
    tradeoffs_draw_figure(drawing, cell, row, end, column->kind == TRADEOFFS_METRIC);
    if (figure->note && column->kind == TRADEOFFS_CAPACITY)
        ui_printf(drawing->canvas, row, end + 1, 0, STYLE_MUTED, "(%s)", figure->note);
    else if (grid->is_expanded)
        ui_right(drawing->canvas, row + 1, end, STYLE_MUTED, figure->note);
}

static void draw_grid_option(struct tradeoffs_drawing *drawing, const struct tradeoffs_grid *grid,
                             int index, int row)
{
    const struct tradeoffs_report *report = &drawing->report;
    const struct tradeoffs_option *option = &report->table->options[index];
    struct canvas *canvas = drawing->canvas;
    bool is_selected = index == drawing->view->cursor.option;
    int rows = 1 + grid->is_expanded;
    if (is_selected) {
        ui_fill_panel(canvas, (struct rect){row, 0, rows, canvas->columns}, STYLE_SURFACE,
                      grid->is_expanded && !drawing->is_dense);
        drawing->cursor_end = row + rows;
    }
    ui_text(canvas, row, 1, 0, is_selected || grid->is_expanded ? STYLE_STRONG : STYLE_TEXT,
            option->label.in[report->language]);
    if (grid->is_expanded)
        ui_text(canvas, row + 1, 1, 0, STYLE_MUTED, option->use_case.in[report->language]);
    for (int i = 0; i < report->table->column_count; i++)
        draw_grid_cell(drawing, grid, (struct tradeoffs_cell){index, i}, row);
    canvas_spot(canvas, row, 0, rows, canvas->columns,
                (struct spot){SPOT_ITEM, EXPLORE_FIRST_OPTION + index});
    for (int i = 0; i < report->table->column_count; i++)
        canvas_spot(canvas, row, grid->starts[i] + TRADEOFFS_BRACKET_COLUMNS, rows,
                    grid->ends[i] - grid->starts[i],
                    tradeoffs_get_cell_spot((struct tradeoffs_cell){index, i}));
}

/* Draws the selected option's use case, and the note of the selected figure. */
static int draw_grid_footer(const struct tradeoffs_drawing *drawing, int row)
{
    const struct tradeoffs_report *report = &drawing->report;
    const struct tradeoffs_cell cursor = drawing->view->cursor;
    const struct tradeoffs_figure *figure = &report->figures[cursor.option][cursor.column];
    struct canvas *canvas = drawing->canvas;
    char footer[EXPLORE_TEXT_BYTES] = "";
    struct text text = TEXT(footer);
    text_printf(&text, UI_MUTED("%s:") " %s",
                tradeoffs_get_use_case_heading(report->table, report->language),
                report->table->options[cursor.option].use_case.in[report->language]);
    if (figure->note && report->table->columns[cursor.column].kind == TRADEOFFS_METRIC)
        text_printf(&text, "\n" UI_MUTED("%s:") " %s (%s)",
                    report->table->columns[cursor.column].measure.label.in[report->language],
                    figure->text, figure->note);
    return row + ui_paragraph(canvas,
                              (struct rect){row, 1, canvas->rows - row, canvas->columns - 1}, 0,
                              STYLE_TEXT, footer);
}

int tradeoffs_draw_grid(struct tradeoffs_drawing *drawing)
{
    struct tradeoffs_grid grid;
    if (!(drawing->canvas->large && lay_out_grid(&grid, drawing, true, 2)) &&
        !lay_out_grid(&grid, drawing, false, 2) &&
        !lay_out_grid(&grid, drawing, false, HEADING_ROWS))
        return 0;
    const int gap = grid.is_expanded && !drawing->is_dense;
    int row = drawing->top + grid.heading_rows + 1;
    draw_grid_headings(drawing, &grid);
    for (int i = 0; i < drawing->report.table->option_count; i++) {
        draw_grid_option(drawing, &grid, i, row + gap);
        row += gap + (grid.is_expanded ? EXPANDED_OPTION_ROWS : 1);
    }
    if (grid.is_expanded)
        return row + gap;
    bool has_blank_row = !drawing->is_compact && !drawing->report.table->warning.in[LANGUAGE_EN];
    return drawing->cursor_end = draw_grid_footer(drawing, row + has_blank_row);
}
