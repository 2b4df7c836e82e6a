/* Lays out a chart of limits on a canvas and as plain text. See capacity_chart.h. */
#include "lab/modes/explore/capacity_chart.h"

#include <string.h>

#include "sim/engine/minmax.h"

enum {
    CAPACITY_CHART_GAP = 2,
    CAPACITY_CHART_FIGURE_COLUMNS = 8,
    CAPACITY_CHART_MIN_BAR_COLUMNS = 16, /* The heading of the figures may not take these. */
    CAPACITY_CHART_TEXT_BAR_COLUMNS = 30
};

struct capacity_chart_columns {
    int figure_end, bar_start, bar_columns;
};

const char *capacity_chart_get_heading(enum language language)
{
    return tr(language, "What runs out", "바닥나는 자원");
}

/* The scale is linear, and any number gets at least one column. */
static int capacity_chart_scale(const struct capacity_chart *chart, uint64_t users, int columns)
{
    uint64_t max = max_u64(1, chart->own_users);
    for (int i = 0; i < chart->count; i++)
        max = max_u64(max, chart->bars[i].users);
    return ui_max(1, (int)((users * (uint64_t)columns + max / 2) / max));
}

/* A limit below the learner's own number must end before its line, however close the two are. */
static int capacity_chart_measure_bar(const struct capacity_chart *chart, int index, int columns)
{
    const uint64_t users = chart->bars[index].users;
    const int length = capacity_chart_scale(chart, users, columns);
    if (users >= chart->own_users)
        return length;
    return ui_min(length, capacity_chart_scale(chart, chart->own_users, columns) - 1);
}

static struct capacity_chart_columns capacity_chart_divide(const struct capacity_chart *chart,
                                                           int columns)
{
    if (chart->is_stacked)
        return (struct capacity_chart_columns){columns - 1, 1, columns - 2};

    const int heading = ui_width(capacity_chart_get_heading(chart->language));
    int label = ui_max(chart->min_label_columns, heading);
    int figure = CAPACITY_CHART_FIGURE_COLUMNS;
    for (int i = 0; i < chart->count; i++) {
        label = ui_max(label, ui_width(chart->bars[i].label));
        figure = ui_max(figure, ui_width(chart->bars[i].figure));
    }

    int end = 1 + label + 1 + figure;
    const int heading_end = 1 + heading + CAPACITY_CHART_GAP + ui_width(chart->figure_heading);
    if (heading_end + CAPACITY_CHART_MIN_BAR_COLUMNS <= columns)
        end = ui_max(end, heading_end);
    return (struct capacity_chart_columns){end, end + CAPACITY_CHART_GAP,
                                           columns - end - CAPACITY_CHART_GAP - 1};
}

static void capacity_chart_append_own_users(struct text *to, const struct capacity_chart *chart)
{
    text_printf(to, tr(chart->language, "your %s", "내 사용자 %s명"), GROUPED(chart->own_users));
}

/* --- The screen ------------------------------------------------------------------------------- */

static void capacity_chart_draw_pointer(struct canvas *canvas, struct rect line, int column,
                                        const struct capacity_chart *chart)
{
    char label[EXPLORE_LABEL_BYTES] = "";
    capacity_chart_append_own_users(&TEXT(label), chart);
    ui_text(canvas, line.row, column, 0, STYLE_TEXT, "▼");
    if (column + 2 + ui_width(label) <= line.column + line.columns)
        ui_text(canvas, line.row, column + 2, 0, STYLE_TEXT, label);
    else if (column - 1 - ui_width(label) >= line.column)
        ui_right(canvas, line.row, column - 1, STYLE_TEXT, label);
}

static void capacity_chart_draw_bar(struct canvas *canvas, struct rect area,
                                    const struct capacity_chart *chart, int index)
{
    const struct capacity_chart_columns columns = capacity_chart_divide(chart, area.columns);
    const struct capacity_chart_bar *bar = &chart->bars[index];
    const int bar_row = area.row + chart->is_stacked;
    enum style label_style = STYLE_TEXT;
    enum style figure_style = bar->style;
    if (bar->style == STYLE_FLOW)
        figure_style = STYLE_TEXT;
    if (index == chart->selected) {
        ui_fill_panel(canvas,
                      (struct rect){area.row, area.column, 1 + chart->is_stacked, area.columns},
                      STYLE_SURFACE, false);
        ui_text(canvas, area.row, area.column, 0, STYLE_TEXT, UI_YOU("▌"));
        label_style = STYLE_STRONG;
        figure_style |= STYLE_BOLD;
    }

    const int figure_start =
        ui_right(canvas, area.row, area.column + ui_min(columns.figure_end, area.columns),
                 figure_style, bar->figure);
    ui_text_ellipsis(canvas, area.row, area.column + 1, figure_start - 1, label_style, bar->label);
    if (chart->first_item)
        canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                    (struct spot){SPOT_ITEM, chart->first_item + index});
    if (columns.bar_columns < 1)
        return;

    const int start = area.column + columns.bar_start;
    const int length = capacity_chart_measure_bar(chart, index, columns.bar_columns);
    const int own = capacity_chart_scale(chart, chart->own_users, columns.bar_columns);
    ui_repeat(canvas, bar_row, start, length, bar->style, "━");
    if (!chart->own_users)
        return;
    for (int row = bar_row; row < area.row + area.rows; row++)
        ui_text(canvas, row, start + own - 1, 0, STYLE_MUTED, "│");
    if (length >= own)
        ui_text(canvas, bar_row, start + own - 1, 0, STYLE_MUTED, "┼");
}

void capacity_chart_draw(struct canvas *canvas, struct rect area,
                         const struct capacity_chart *chart)
{
    const struct capacity_chart_columns columns = capacity_chart_divide(chart, area.columns);
    const int end = area.row + area.rows;
    if (area.rows < 1)
        return;

    const int used = ui_text(canvas, area.row, area.column + 1, 0, STYLE_MUTED,
                             capacity_chart_get_heading(chart->language));
    const int figure_end = area.column + ui_min(columns.figure_end, area.columns);
    ui_right(canvas, area.row, figure_end, STYLE_MUTED,
             UI_FIT(figure_end - used - 1, chart->figure_heading));

    int row = area.row + chart->is_stacked;
    if (chart->own_users && columns.bar_columns > 0 && row < end) {
        const struct rect line = {row, area.column + columns.bar_start, 1, columns.bar_columns};
        const int own = capacity_chart_scale(chart, chart->own_users, line.columns);
        capacity_chart_draw_pointer(canvas, line, line.column + own - 1, chart);
    }

    row++;
    for (int i = 0; i < chart->count && row + chart->is_stacked < end; i++) {
        const int rows = ui_min(chart->bar_rows, end - row);
        capacity_chart_draw_bar(canvas, (struct rect){row, area.column, rows, area.columns}, chart,
                                i);
        row += rows;
    }
}

/* --- Plain text ------------------------------------------------------------------------------- */

static void capacity_chart_repeat(struct text *to, int count, const char *glyph)
{
    for (int i = 0; i < count; i++)
        text_add(to, glyph);
}

static void capacity_chart_append_label(struct text *to, const char *label, const char *figure,
                                        int end)
{
    char plain[EXPLORE_LABEL_BYTES] = "";
    lesson_plain(&TEXT(plain), label, label + strlen(label));
    text_add(to, plain);
    capacity_chart_repeat(to, end - ui_width(plain) - ui_width(figure), " ");
    text_add(to, figure);
}

void capacity_chart_append_text(struct text *to, const struct capacity_chart *chart)
{
    const int end = capacity_chart_divide(chart, INT16_MAX).figure_end;
    const int own = capacity_chart_scale(chart, chart->own_users, CAPACITY_CHART_TEXT_BAR_COLUMNS);
    capacity_chart_append_label(to, capacity_chart_get_heading(chart->language),
                                chart->figure_heading, end);
    if (chart->own_users) {
        capacity_chart_repeat(to, CAPACITY_CHART_GAP + own - 1, " ");
        text_add(to, "▼ ");
        capacity_chart_append_own_users(to, chart);
    }
    text_add(to, "\n");

    for (int i = 0; i < chart->count; i++) {
        const int length = capacity_chart_measure_bar(chart, i, CAPACITY_CHART_TEXT_BAR_COLUMNS);
        capacity_chart_append_label(to, chart->bars[i].label, chart->bars[i].figure, end);
        capacity_chart_repeat(to, CAPACITY_CHART_GAP, " ");
        if (!chart->own_users) {
            capacity_chart_repeat(to, length, "━");
        } else if (length < own) {
            capacity_chart_repeat(to, length, "━");
            capacity_chart_repeat(to, own - 1 - length, " ");
            text_add(to, "│");
        } else {
            capacity_chart_repeat(to, own - 1, "━");
            text_add(to, "┼");
            capacity_chart_repeat(to, length - own, "━");
        }
        text_add(to, "\n");
    }
}
