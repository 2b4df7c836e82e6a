/* Draws one chart: its bars, its top value, its limit and its peak. */
#include <string.h>

#include "lab/app/panel/series.h"

#define ROW_STEPS   8
#define STRIP_STEPS 7 /* The last eighth separates a strip from the one above it. */

struct plot_view {
    struct canvas *canvas;
    struct rect area;
    const struct panel_chart *chart;
    enum language language;
    int64_t top;
    struct panel_series series;
};

/* The top of the scale is in the middle of the first row, where its gridline is. */
static int count_bar_steps(const struct plot_view *view, int64_t value)
{
    int steps = view->area.rows > 1 ? ROW_STEPS * view->area.rows - ROW_STEPS / 2 : STRIP_STEPS;
    if (value <= 0 || value == UI_NO_RESPONSE)
        return 1;
    if (value >= view->top)
        return steps;
    return ui_max(1, (int)((double)value / (double)view->top * steps + 0.499));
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
    if (view->series.is_rate || view->chart->unit == UNIT_PER_SECOND)
        text_add(to, "/s");
}

/* A label may cover lines, but neither bars nor another label. */
static bool has_room_for_label(const struct plot_view *view, int row, int column, int width)
{
    const struct canvas *canvas = view->canvas;
    int end = ui_min(view->area.column + view->area.columns, canvas->columns);
    if (column < view->area.column || column + width > end || row >= canvas->rows)
        return false;
    for (int i = ui_max(column - 1, view->area.column); i < ui_min(column + width + 1, end); i++) {
        const struct cell *cell = &canvas->cells[row * canvas->columns + i];
        if (strcmp(cell->bytes, " ") != 0 && cell->style != STYLE_RAISED &&
            cell->style != STYLE_WARN_SOFT)
            return false;
    }
    return true;
}

static void write_plot_label(const struct plot_view *view, int row, int column, enum style style,
                             const char *label)
{
    int first = ui_max(column - 1, view->area.column);
    int end = ui_min(column + ui_width(label) + 1, view->area.column + view->area.columns);
    ui_repeat(view->canvas, row, first, end - first, STYLE_TEXT, " ");
    ui_text(view->canvas, row, column, 0, style, label);
}

/* Writes a label beside or above a value, at most `reach` columns from its point. */
static bool place_plot_label(const struct plot_view *view, int index, int64_t value, int reach,
                             enum style style, const char *label)
{
    int width = ui_width(label), centered = view->area.column + index - width / 2;
    for (int row = find_value_row(view, value); row >= view->area.row; row--)
        for (int i = 0; i <= width + 2 * reach; i++) {
            int column = centered + (i % 2 ? (i + 1) / 2 : -i / 2);
            if (has_room_for_label(view, row, column, width)) {
                write_plot_label(view, row, column, style, label);
                return true;
            }
        }
    return false;
}

/* Returns the column of the highest value, or of the lowest unhealthy one, or -1. */
static int find_extreme_point(const struct panel_series *series, bool is_lowest)
{
    int best = -1;
    for (int i = 0; i < series->count; i++) {
        int64_t value = series->points[i].value;
        if (value == UI_NO_RESPONSE ||
            (is_lowest ? series->points[i].style == STYLE_FLOW : value <= 0))
            continue;
        if (best < 0 ||
            (is_lowest ? value < series->points[best].value : value > series->points[best].value))
            best = i;
    }
    return best;
}

/* The scale and the present figure describe such bars, so their peak needs no label. */
static bool is_healthy_and_flat(const struct panel_series *series)
{
    int peak = find_extreme_point(series, false);
    for (int i = 0; peak >= 0 && i < series->count; i++) {
        const struct panel_point *point = &series->points[i];
        if (point->value == UI_NO_VALUE || point->value == UI_NO_RESPONSE)
            continue;
        if (point->style != STYLE_FLOW || point->value < series->points[peak].value / 2)
            return false;
    }
    return true;
}

static void label_extreme_point(const struct plot_view *view, bool is_lowest)
{
    int index = find_extreme_point(&view->series, is_lowest);
    if (index < 0)
        return;
    const struct panel_point *point = &view->series.points[index];
    enum style style = point->style == STYLE_FLOW ? STYLE_MUTED : point->style | STYLE_BOLD;
    char amount[48] = "", label[64] = "";
    /* Where more is better, a peak matters only if the scale cuts it off. */
    if (!is_lowest && view->chart->sense == SENSE_BENEFIT &&
        point->value <= view->top + view->top / 4)
        return;
    append_plot_value(&TEXT(amount), view, point->value);
    const char *prefix =
        is_lowest ? tr(view->language, "low ", "최저 ") : tr(view->language, "peak ", "최대 ");
    if (!point->value || (view->chart->shape == PANEL_SPIKES && !view->series.is_rate))
        prefix = "";
    text_printf(&TEXT(label), "%s%s", prefix, amount);
    int width = ui_width(label),
        column =
            view->area.column + ui_max(0, ui_min(index - width / 2, view->area.columns - width));
    if (place_plot_label(view, index, point->value, 5, style, label) ||
        place_plot_label(view, index, point->value, 3, style, amount))
        return;
    /* The bars leave no room, so the label covers their tips. */
    if (width <= view->area.columns && (point->value != view->top || point->style != STYLE_FLOW) &&
        is_lowest == (view->chart->sense == SENSE_BENEFIT))
        write_plot_label(view, view->area.row, column, style, label);
}

static void label_crosses(const struct plot_view *view)
{
    int end = view->series.count;
    while (end > 0 && view->series.points[end - 1].value != UI_NO_RESPONSE)
        end--;
    int first = end;
    while (first > 0 && view->series.points[first - 1].value == UI_NO_RESPONSE)
        first--;
    if (end - first > 4) /* A shorter outage leaves the room to the peak beside it. */
        place_plot_label(view, first + 3, 0, 0, STYLE_BAD, tr(view->language, "down", "중단"));
}

/* --- The limit -------------------------------------------------------------------------------- */

static bool shows_demand(const struct panel_chart *chart)
{
    return chart->sense == SENSE_BENEFIT && !chart->limit_label;
}

/* Demand is drawn only where it was not met, because it otherwise equals the bars. Returns the
 * first column of the line's latest level, or -1. */
static int draw_limit_steps(const struct plot_view *view)
{
    bool is_demand = shows_demand(view->chart);
    int count = view->series.count, start = -1, previous_row = -1;
    for (int i = 0; count && i < (is_demand ? count : view->area.columns); i++) {
        const struct panel_point *point = &view->series.points[ui_min(i, count - 1)];
        int row = find_value_row(view, point->limit);
        if (!point->limit || (is_demand ? point->style == STYLE_FLOW : point->limit > view->top))
            continue;
        canvas_write(view->canvas, row, view->area.column + i, 0, STYLE_WARN_SOFT, "─");
        start = row == previous_row ? start : i;
        previous_row = row;
    }
    return start;
}

static void label_limit_line(const struct plot_view *view, int start)
{
    const struct panel_chart *chart = view->chart;
    int64_t limit = view->series.points[view->series.count - 1].limit;
    char label[PANEL_LABEL_BYTES] = "";
    struct text text = TEXT(label);
    /* Above a gap in the bars, a label for the demand would seem to name the lowest value. */
    if (shows_demand(chart))
        return;
    if (chart->limit_label)
        text_add(&text, chart->limit_label);
    else if (chart->shape == PANEL_LATENCY)
        text_add(&text, tr(view->language, "goal", "목표"));
    else
        text_add(&text, tr(view->language, "limit", "한도"));
    if (!chart->limit_label && limit != view->top) {
        text_add(&text, " ");
        append_plot_value(&text, view, limit);
    }
    if (chart->limit_label && find_value_row(view, limit) > view->area.row) {
        char amount[48] = "";
        append_plot_value(&TEXT(amount), view, limit);
        ui_right(view->canvas, find_value_row(view, limit), view->area.column - 1, STYLE_TEXT,
                 amount);
    }
    if (limit && limit <= view->top)
        place_plot_label(view, start + ui_width(label) / 2 + 2, limit, view->area.columns,
                         STYLE_MUTED, label);
}

/* --- Charts and strips ------------------------------------------------------------------------ */

void panel_draw_plot(struct canvas *canvas, struct rect area, const struct panel *panel,
                     const struct panel_chart *chart)
{
    struct plot_view view = {canvas,
                             {area.row, panel->plot_column, area.rows, panel->plot_columns},
                             chart,
                             panel->language,
                             .top = panel_choose_top(panel, chart)};
    char top[48] = "";
    panel_build_series(&view.series, panel, chart, panel->runs);
    if (view.top && view.series.count)
        append_plot_value(&TEXT(top), &view, view.top);
    ui_right(canvas, area.row, panel->plot_column - 1, STYLE_MUTED,
             UI_FIT(panel->plot_column - 1 - area.column, top));
    ui_repeat(canvas, area.row, panel->plot_column, panel->plot_columns, STYLE_RAISED, "╌");
    for (const struct panel_event *event = panel->events;
         event < panel->events + panel->event_count; event++)
        for (int row = area.row; event->kind != PANEL_NOTE && row < area.row + area.rows; row++)
            canvas_write(canvas, row, panel->plot_column + panel_find_column(panel, event->time_ns),
                         0, STYLE_RAISED, "┊");
    int limit_start = draw_limit_steps(&view);
    draw_plot_bars(&view);
    if (chart->sense == SENSE_BENEFIT)
        label_extreme_point(&view, true);
    label_crosses(&view);
    if (panel->is_still || !is_healthy_and_flat(&view.series))
        label_extreme_point(&view, false);
    if (limit_start >= 0)
        label_limit_line(&view, limit_start);
}

void panel_draw_strips(struct canvas *canvas, const struct panel *panel,
                       const struct panel_chart *chart, const int rows[])
{
    struct plot_view view = {.canvas = canvas, .top = panel_choose_top(panel, chart)};
    for (int i = 0; i < panel->run_count; i++) {
        if (rows[i] < 0)
            continue;
        view.area = (struct rect){rows[i], panel->plot_column, 1, panel->plot_columns};
        panel_build_series(&view.series, panel, chart, &panel->runs[i]);
        draw_plot_bars(&view);
    }
}
