/* Draws a bar chart that highlights where a metric passed its limit. */
#include "lab/tui/ui/chart.h"

#include "sim/engine/text.h"

#define LABEL_BYTES 64
#define COLUMNS_MAX 256

struct limit_plot {
    struct rect bars; /* The axis is the row below. */
    int64_t top;
    int limit_rows;          /* The limit's height above the axis. */
    int halves[COLUMNS_MAX]; /* Each bar's height in half rows, or -1 without a sample. */
};

/* Rounds up to two significant digits. */
static int64_t round_up_scale(int64_t value)
{
    int64_t granularity = 1;
    while (value / granularity >= 100)
        granularity *= 10;
    return value > INT64_MAX / 2 ? value : (value + granularity - 1) / granularity * granularity;
}

/* The limit must fall on a whole row, so the parts below and above it each have their own scale. */
static int bar_halves(const struct limit_plot *plot, int64_t limit, int64_t value)
{
    if (value <= limit)
        return value <= 0 ? 0 : (int)((double)value / (double)limit * 2 * plot->limit_rows + 0.499);
    const double fraction =
        value >= plot->top ? 1 : (double)(value - limit) / (double)(plot->top - limit);
    return 2 * plot->limit_rows +
           (int)(fraction * 2 * (plot->bars.rows - plot->limit_rows) + 0.499);
}

static void measure_bars(struct limit_plot *plot, const struct ui_limit_chart *limit_chart)
{
    const struct ui_chart *chart = &limit_chart->chart;
    for (int i = 0; i < plot->bars.columns; i++) {
        const int sample = ui_column_sample(&chart->series, i, plot->bars.columns);
        const bool is_exact = chart->exact.time_ns == chart->end_ns && i + 1 == plot->bars.columns;
        plot->halves[i] = is_exact ? bar_halves(plot, limit_chart->limit, chart->exact.value)
                          : sample < 0
                              ? -1
                              : bar_halves(plot, limit_chart->limit, chart->series.values[sample]);
    }
}

static void draw_limit_bars(struct canvas *canvas, const struct limit_plot *plot, bool low_is_worse)
{
    const int axis_row = plot->bars.row + plot->bars.rows;
    for (int i = 0; i < plot->bars.columns; i++) {
        const int halves = plot->halves[i], column = plot->bars.column + i;
        const bool is_below_limit = low_is_worse && halves < 2 * plot->limit_rows;
        for (int row = 0; halves >= 0 && row <= halves / 2; row++) {
            const bool is_above_limit = !low_is_worse && row > plot->limit_rows;
            const char *glyph = row == 0 ? (halves ? "┸" : "━") : halves > 2 * row ? "┃" : "╻";
            canvas_write(canvas, axis_row - row, column, 0,
                         is_above_limit || is_below_limit ? STYLE_WARN : STYLE_LINE, glyph);
        }
    }
}

/* Writes a label where no bar reaches its height, or else over the first bars. */
static void draw_plot_label(struct canvas *canvas, const struct limit_plot *plot, int height,
                            enum style style, const char *label)
{
    if (!label)
        return;
    const int width = ui_min(ui_width(label) + 2, plot->bars.columns);
    const int row = plot->bars.row + plot->bars.rows - height;
    int column = plot->bars.column;
    for (int i = 0, clear_columns = 0; i < plot->bars.columns && clear_columns < width; i++) {
        clear_columns = plot->halves[i] < 2 * height ? clear_columns + 1 : 0;
        column = clear_columns == width ? plot->bars.column + i + 1 - width : column;
    }
    canvas_fill(canvas, row, column, 1, width, STYLE_BASE);
    ui_text_ellipsis(canvas, row, column + 1, plot->bars.column + plot->bars.columns, style, label);
}

static void format_value(char to[LABEL_BYTES], const struct ui_chart *chart, int64_t value)
{
    if (chart->format)
        chart->format(to, LABEL_BYTES, value, chart->user);
    else
        text_add_grouped(&(struct text){to, LABEL_BYTES, 0, false}, (uint64_t)value);
}

void ui_limit_chart(struct canvas *canvas, struct rect area,
                    const struct ui_limit_chart *limit_chart)
{
    const struct ui_chart *chart = &limit_chart->chart;
    char top_value[LABEL_BYTES] = "", limit_value[LABEL_BYTES];
    struct limit_plot plot = {.top = round_up_scale(chart->series.max)};
    /* A scale that only makes room for the labels above the limit needs no number at its top. */
    if (chart->series.max > limit_chart->limit + limit_chart->limit / 3)
        format_value(top_value, chart, plot.top);
    else
        plot.top = limit_chart->limit + limit_chart->limit / 3 + 1;
    format_value(limit_value, chart, limit_chart->limit);
    const int gutter = ui_max(ui_width(top_value), ui_width(limit_value)) + 1;
    plot.bars = (struct rect){area.row + 1, area.column + gutter, area.rows - 3,
                              ui_min(area.columns - gutter, COLUMNS_MAX)};
    if (area.rows < UI_LIMIT_CHART_MIN_ROWS || plot.bars.columns < 4)
        return;
    plot.limit_rows = (int)((double)limit_chart->limit / (double)plot.top * plot.bars.rows + 0.5);
    plot.limit_rows = ui_max(1, ui_min(plot.limit_rows, plot.bars.rows - 2));
    const int axis_row = plot.bars.row + plot.bars.rows, limit_row = axis_row - plot.limit_rows;
    ui_right(canvas, plot.bars.row, plot.bars.column - 1, STYLE_MUTED, top_value);
    ui_right(canvas, limit_row, plot.bars.column - 1, STYLE_TEXT, limit_value);
    ui_right(canvas, axis_row, plot.bars.column - 1, STYLE_MUTED, "0");
    ui_chart_time_labels(canvas, plot.bars, chart);
    ui_repeat(canvas, limit_row, plot.bars.column, plot.bars.columns, STYLE_MUTED, "╌");
    ui_repeat(canvas, axis_row, plot.bars.column, plot.bars.columns, STYLE_LINE, "─");
    measure_bars(&plot, limit_chart);
    draw_limit_bars(canvas, &plot, chart->series.low_is_worse);
    draw_plot_label(canvas, &plot, plot.bars.rows, STYLE_MUTED, limit_chart->heading);
    draw_plot_label(canvas, &plot, plot.limit_rows + 1, STYLE_TEXT, limit_chart->limit_label);
}
