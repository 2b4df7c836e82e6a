/* Draws one chart's plot: its scale, its bars and its limit. */
#include <string.h>

#include "lab/app/panel/series.h"

#define ROW_STEPS     8
#define SCALE_COLUMNS 6 /* Most top values fit, so a new scale does not move the bars. */

struct plot_view {
    struct canvas *canvas;
    struct rect area;
    const struct panel_chart *chart;
    enum language language;
    struct panel_scale scale;
    struct panel_series series;
};

/* The top of the scale is in the middle of the first row, where its label is. */
static int count_bar_steps(const struct plot_view *view, int64_t value)
{
    int steps = ROW_STEPS * view->area.rows - ROW_STEPS / 2;
    if (value <= 0 || value == UI_NO_RESPONSE)
        return 1;
    if (value >= view->scale.top)
        return steps;
    return ui_max(1, (int)((double)value / (double)view->scale.top * steps + 0.499));
}

static int find_value_row(const struct plot_view *view, int64_t value)
{
    return view->area.row + view->area.rows - 1 - (count_bar_steps(view, value) - 1) / ROW_STEPS;
}

static void draw_plot_bars(const struct plot_view *view)
{
    static const char *const eighths[] = {"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    for (int i = 0; i < view->series.count; i++) {
        struct panel_point point = view->series.points[i];
        int row = find_value_row(view, 0), column = view->area.column + i;
        int steps = count_bar_steps(view, point.value);
        if (point.value == UI_NO_RESPONSE)
            canvas_write(view->canvas, row, column, 0, STYLE_BAD, "×");
        if (point.value == UI_NO_RESPONSE || point.value == UI_NO_VALUE)
            continue;
        if (point.style == STYLE_FLOW)
            point.style = point.value > 0 ? STYLE_FLOW_SOFT : STYLE_LINE;
        else if (point.value > 0) /* Even without color, a small loss must differ from none. */
            steps = ui_max(steps, 2);
        for (; steps > 0; steps -= ROW_STEPS)
            canvas_write(view->canvas, row--, column, 0, point.style,
                         eighths[ui_min(steps, ROW_STEPS) - 1]);
    }
}

/* --- Labels ----------------------------------------------------------------------------------- */

static void append_plot_value(struct text *to, const struct plot_view *view, int64_t value)
{
    panel_append_amount(to, view->chart, value, view->language);
    if (view->scale.is_rate)
        text_add(to, "/s");
}

/* Writes a label unless it would cover a bar or another label. It may interrupt the limit's line.
 */
static bool place_plot_label(const struct plot_view *view, int row, int index, enum style style,
                             const char *label)
{
    const struct canvas *canvas = view->canvas;
    const int column = view->area.column + index, width = ui_width(label);
    if (index < 0 || index + width > view->area.columns || row < view->area.row ||
        row >= canvas->rows || column + width > canvas->columns)
        return false;

    for (int i = column; i < column + width; i++) {
        const struct cell *cell = &canvas->cells[row * canvas->columns + i];
        if (strcmp(cell->bytes, " ") != 0 && cell->style != STYLE_WARN_SOFT)
            return false;
    }

    ui_repeat(view->canvas, row, column, width, STYLE_TEXT, " ");
    ui_text(view->canvas, row, column, 0, style, label);
    return true;
}

static void label_crosses(const struct plot_view *view)
{
    const char *label = tr(view->language, "down", "중단");
    int end = view->series.count;
    while (end > 0 && view->series.points[end - 1].value != UI_NO_RESPONSE)
        end--;
    int first = end;
    while (first > 0 && view->series.points[first - 1].value == UI_NO_RESPONSE)
        first--;

    if (end - first >= ui_width(label))
        place_plot_label(view, find_value_row(view, 0) - 1, (first + end - ui_width(label)) / 2,
                         STYLE_BAD, label);
}

/* --- The limit -------------------------------------------------------------------------------- */

/* Demand sets the scale and colors the bars, so it needs no line. */
static bool has_limit_line(const struct plot_view *view, int64_t limit)
{
    return limit && limit <= view->scale.top &&
           (view->chart->sense != SENSE_BENEFIT || view->chart->limit_label ||
            view->chart->has_threshold);
}

static void draw_limit_steps(const struct plot_view *view)
{
    for (int i = 0; i < view->area.columns; i++) {
        const int64_t limit = view->series.points[ui_min(i, view->series.count - 1)].limit;
        if (has_limit_line(view, limit))
            canvas_write(view->canvas, find_value_row(view, limit), view->area.column + i, 0,
                         STYLE_WARN_SOFT, "─");
    }
}

static void label_limit_line(const struct plot_view *view)
{
    const int64_t limit = view->series.points[view->series.count - 1].limit;
    if (!has_limit_line(view, limit))
        return;

    const char *name = tr(view->language, "limit", "한도");
    if (view->chart->limit_label)
        name = view->chart->limit_label;
    else if (view->chart->shape == PANEL_LATENCY)
        name = tr(view->language, "goal", "목표");

    char label[PANEL_LABEL_BYTES] = "";
    struct text text = TEXT(label);
    text_printf(&text, " %s ", name);
    if (limit != view->scale.top && !view->chart->limit_label) {
        append_plot_value(&text, view, limit);
        text_add(&text, " ");
    }

    int first = view->series.count - 1;
    while (first > 0 && view->series.points[first - 1].limit == limit)
        first--;
    const int line_row = find_value_row(view, limit);
    for (int row = line_row; row >= line_row - 1; row--)
        for (int i = first; i < view->area.columns; i++)
            if (place_plot_label(view, row, i, STYLE_MUTED, label))
                return;

    /* Bars hide the line, so an author's label moves above them and states its value. */
    if (!view->chart->limit_label)
        return;
    text_add(&text, "= ");
    append_plot_value(&text, view, limit);
    for (int row = line_row - 2; row >= view->area.row; row--)
        for (int i = 0; i < view->area.columns; i++)
            if (place_plot_label(view, row, i, STYLE_MUTED, label))
                return;
}

/* Values are meant to cross a threshold, so its line continues in front of the bars that fill its
 * row. Its name is beside the line, and the scale states its value. */
static void draw_threshold(const struct plot_view *view)
{
    const int64_t threshold = view->series.points[view->series.count - 1].limit;
    if (!has_limit_line(view, threshold))
        return;

    const int line_row = find_value_row(view, threshold);
    for (int i = 0; i < view->area.columns; i++) {
        const struct panel_point *point = &view->series.points[i];
        const int column = view->area.column + i;
        if (i >= view->series.count || point->value <= threshold) {
            canvas_write(view->canvas, line_row, column, 0, STYLE_TEXT, "╌");
        } else if (!view->canvas->flat && find_value_row(view, point->value) < line_row) {
            canvas_fill(view->canvas, line_row, column, 1, 1, point->style);
            canvas_write(view->canvas, line_row, column, 0, STYLE_BASE, "╌");
        }
    }

    /* The right end comes first, because on the left the name would be next to another value. */
    const char *label = tr(view->language, "threshold", "임계치");
    const int right = view->area.columns - ui_width(label);
    for (int row = line_row - 1; row <= ui_min(line_row + 1, find_value_row(view, 0)); row += 2)
        if (place_plot_label(view, row, right, STYLE_TEXT, label) ||
            place_plot_label(view, row, 0, STYLE_TEXT, label))
            return;
}

/* --- The plot --------------------------------------------------------------------------------- */

/* An author's label names the limit, so the scale states its value. */
static void draw_plot_scale(const struct plot_view *view, const char *top, int columns)
{
    const int64_t limit = view->series.points[view->series.count - 1].limit;
    const int end = view->area.column - 1;
    int limit_row = view->area.row;
    if ((view->chart->limit_label || view->chart->has_threshold) && has_limit_line(view, limit))
        limit_row = find_value_row(view, limit);

    ui_right(view->canvas, view->area.row, end, STYLE_MUTED, UI_FIT(columns, top));
    if (limit_row != find_value_row(view, 0))
        ui_right(view->canvas, find_value_row(view, 0), end, STYLE_MUTED, "0");
    if (limit_row != view->area.row) {
        char amount[48] = "";
        append_plot_value(&TEXT(amount), view, limit);
        ui_right(view->canvas, limit_row, end, STYLE_TEXT, UI_FIT(columns, amount));
    }
}

struct rect panel_draw_plot(struct canvas *canvas, struct rect area, const struct panel *panel,
                            const struct panel_chart *chart)
{
    struct plot_view view = {canvas, area, chart, panel->language,
                             .scale = panel_choose_scale(panel, chart)};
    char top[48] = "";
    if (view.scale.top)
        append_plot_value(&TEXT(top), &view, view.scale.top);

    const int scale_columns = ui_min(ui_max(SCALE_COLUMNS, ui_width(top)), area.columns / 2);
    view.area.column += scale_columns + 1;
    view.area.columns = ui_min(area.columns - scale_columns - 1, PANEL_MAX_COLUMNS);
    if (panel->run_count)
        panel_build_series(&view.series, panel, chart, panel->runs, view.area.columns);
    if (!view.series.count)
        return view.area;

    draw_plot_scale(&view, top, scale_columns);
    draw_limit_steps(&view);
    draw_plot_bars(&view);
    label_crosses(&view);
    if (chart->has_threshold)
        draw_threshold(&view);
    else
        label_limit_line(&view);
    return view.area;
}
