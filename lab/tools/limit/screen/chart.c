/* Draws the chart of the runs against their load. See chart.h. */
#include "lab/tools/limit/screen/chart.h"

#include <string.h>

#include "lab/app/view/status_bar.h"
#include "lab/session/snapshot/status.h"
#include "lab/tools/limit/screen/saturation.h"
#include "lab/tui/ui/diagram.h"

#define GUTTER    8
#define INTERVALS 3
/* A guess that is off from every run by more than this factor is pinned to the end of the axis. */
#define MAX_GUESS_FACTOR 8

struct plot {
    struct frame_context *frame;
    struct canvas *canvas;
    const struct finder *finder;
    struct rect area; /* From the top gridline to the row above the x axis. */
    int marker_row;
    double low, high;    /* The range of the x axis, as log2 of the load. */
    bool shows_resource; /* The bars are the utilization of `resource` instead of the p99. */
    enum resource_type resource;
    int intervals;      /* The number of intervals between the gridlines. */
    int64_t step, goal; /* In percent or in nanoseconds.  A goal of 0 has no line. */
    const struct limit_trial *runs[LIMIT_TRIALS_MAX];
    int columns[LIMIT_TRIALS_MAX], count;
};

/* Computes log2 bit by bit, because the program does not always link the math library. */
static double load_log2(uint64_t load)
{
    double rest = load ? (double)load : 1, result = 0, bit = 1;
    for (; rest >= 2; result++)
        rest /= 2;
    for (int i = 0; i < 12; i++) {
        rest *= rest;
        bit /= 2;
        result += rest >= 2 ? bit : 0;
        rest /= rest >= 2 ? 2 : 1;
    }
    return result;
}

static int column_of(const struct plot *plot, uint64_t load)
{
    double share = (load_log2(load) - plot->low) / (plot->high - plot->low);
    share = share < 0 ? 0 : share > 1 ? 1 : share;
    return plot->area.column + (int)(share * (plot->area.columns - 1) + 0.5);
}

static int64_t get_bar_value(const struct plot *plot, const struct limit_trial *run)
{
    return plot->shows_resource ? run->max_percent[plot->resource] : run->judgment.p99_ns;
}

static const char *format_bar_value(const struct plot *plot, int64_t value)
{
    return plot->shows_resource ? frame_context_print(plot->frame, "%d%%", (int)value)
                                : findings_format_latency(plot->frame, value);
}

static bool is_latency_unbounded(const struct plot *plot, const struct limit_trial *run)
{
    return !plot->shows_resource && run_is_overloaded(run);
}

static void compute_scale(struct plot *plot)
{
    const struct finder *finder = plot->finder;
    uint64_t start = limit_result(finder->search)->load_setting.start;
    uint64_t min = plot->count && plot->runs[0]->load < start ? plot->runs[0]->load : start;
    uint64_t max = plot->count ? plot->runs[plot->count - 1]->load : 0;
    max = max > 2 * start ? max : 2 * start;
    uint64_t floor = min / MAX_GUESS_FACTOR, ceiling = max * MAX_GUESS_FACTOR;
    for (uint32_t i = 0; i < finder->guesses.count; i++) {
        uint64_t guess = (uint64_t)finder->guesses.items[i].number;
        min = guess < min && guess >= floor ? guess : min;
        max = guess > max && guess <= ceiling ? guess : max;
    }
    plot->low = load_log2(min) - 0.5;
    plot->high = load_log2(max) + 0.5;
    int64_t slowest_ns = 2 * MS_NS;
    for (int i = 0; i < plot->count; i++) {
        if (plot->runs[i]->has_passed && plot->runs[i]->judgment.p99_ns > slowest_ns)
            slowest_ns = plot->runs[i]->judgment.p99_ns;
        /* Runs near the limit differ by less than a column, so they are spread apart. */
        plot->columns[i] =
            ui_min(ui_max(column_of(plot, plot->runs[i]->load), i ? plot->columns[i - 1] + 1 : 0),
                   plot->area.column + plot->area.columns - plot->count + i);
    }
    plot->goal = plot->shows_resource ? 0 : finder_latency_goal_ns(finder);
    plot->step = plot->shows_resource ? 100 / plot->intervals
                 : plot->goal > 1     ? plot->goal / 2
                                      : ui_round_up(slowest_ns / 2);
}

/* Writes the label only over gridlines and blanks, and returns whether it did. */
static bool try_draw_label(const struct plot *plot, int row, int column, enum style style,
                           const char *text)
{
    const struct canvas *canvas = plot->canvas;
    int end = column + ui_width(text), right = plot->area.column + plot->area.columns;
    if (!*text || column < plot->area.column || end > right || row < plot->marker_row)
        return false;
    int first = ui_max(column - 1, plot->area.column), last = ui_min(end, right - 1);
    for (int i = first; i <= last; i++) {
        const struct cell *cell = &canvas->cells[row * canvas->columns + i];
        if (strcmp(cell->bytes, " ") != 0 && strcmp(cell->bytes, "╌") != 0 &&
            strcmp(cell->bytes, "┊") != 0 && (!canvas->ascii || strcmp(cell->bytes, "-") != 0))
            return false;
    }
    canvas_fill(plot->canvas, row, first, 1, last - first + 1, STYLE_BASE);
    ui_text(plot->canvas, row, column, 0, style, text);
    return true;
}

static bool draw_label_beside(const struct plot *plot, int row, int column, enum style style,
                              const char *text)
{
    return try_draw_label(plot, row, column - 1 - ui_width(text), style, text) ||
           try_draw_label(plot, row, column + 2, style, text);
}

/* The label must stay beside its bar, because anywhere else it would seem to belong to another
 * run. */
static void draw_arrow_label(const struct plot *plot, int row, int column, const char *text)
{
    if (!try_draw_label(plot, row, column - 3 - ui_width(text), STYLE_STRONG,
                        frame_context_print(plot->frame, "%s →", text)))
        try_draw_label(plot, row, column + 2, STYLE_STRONG,
                       frame_context_print(plot->frame, "← %s", text));
}

static void draw_axes(const struct plot *plot)
{
    struct canvas *canvas = plot->canvas;
    struct rect area = plot->area;
    int bottom = area.row + area.rows;
    for (int i = 0; i <= plot->intervals; i++) {
        int row = bottom - i * area.rows / plot->intervals;
        ui_right(canvas, row, area.column - 1, STYLE_MUTED,
                 i ? format_bar_value(plot, i * plot->step) : "0");
        ui_repeat(canvas, row, area.column, area.columns,
                  !i                     ? STYLE_LINE
                  : i == 2 && plot->goal ? STYLE_WARN_SOFT
                                         : STYLE_RAISED,
                  i ? "╌" : "─");
    }
    ui_right(canvas, bottom + 1, area.column - 1, STYLE_MUTED,
             tr(plot->frame->model->language, "runs", "결과"));
    /* A narrow range would have only one tick of the series 1, 2, 5. */
    static const uint64_t tenths[] = {10, 20, 50, 15, 30, 40, 70};
    for (int i = 0; i < (plot->high - plot->low < 4 ? 7 : 3); i++)
        for (uint64_t tick = tenths[i] % 10 ? tenths[i] : tenths[i] / 10;
             load_log2(tick) <= plot->high; tick *= 10) {
            const char *text = findings_format_short_load(plot->frame, plot->finder, tick);
            if (load_log2(tick) >= plot->low)
                try_draw_label(plot, bottom + 2, column_of(plot, tick) - ui_width(text) / 2,
                               STYLE_MUTED, text);
        }
}

/* Returns the row of the bar's top. */
static int bar(const struct plot *plot, int index)
{
    const struct limit_trial *run = plot->runs[index];
    int bottom = plot->area.row + plot->area.rows, column = plot->columns[index];
    int64_t value = get_bar_value(plot, run), top = plot->intervals * plot->step;
    bool is_off_scale = is_latency_unbounded(plot, run) || value > top;
    int half_rows = is_off_scale ? 2 * plot->area.rows
                    : value > 0  ? (int)((double)value / (double)top * 2 * plot->area.rows + 0.5)
                                 : 0;
    bool is_near_limit = plot->shows_resource ? ui_utilization_style(value, 100) != STYLE_FLOW
                                              : plot->goal && value >= STATUS_SLOW_NS(plot->goal);
    enum style style = !run->has_passed ? STYLE_BAD : is_near_limit ? STYLE_WARN : STYLE_FLOW;
    canvas_write(plot->canvas, bottom, column, 0, style, half_rows ? "┸" : "━");
    for (int i = 1; i <= half_rows / 2; i++)
        canvas_write(plot->canvas, bottom - i, column, 0, style, half_rows > 2 * i ? "┃" : "╻");
    if (is_off_scale)
        canvas_write(plot->canvas, plot->area.row, column, 0, style, "↑");
    bool selected = run == finder_selected_run(plot->finder);
    if (selected)
        canvas_fill(plot->canvas, bottom + 1, column, 1, 1, STYLE_YOU);
    canvas_write(plot->canvas, bottom + 1, column, 0,
                 selected          ? STYLE_BASE
                 : run->has_passed ? STYLE_GOOD
                                   : STYLE_BAD,
                 run->has_passed ? "✓" : "×");
    return bottom - half_rows / 2;
}

struct marker {
    uint64_t load;
    const char *name;
    enum style style;
};

static int collect_load_markers(const struct plot *plot,
                                struct marker markers[LIMIT_GUESSES_MAX + 1])
{
    const struct finder *finder = plot->finder;
    enum language language = plot->frame->model->language;
    int count = 0;
    for (uint32_t i = 0; i < finder->guesses.count; i++)
        markers[count++] =
            (struct marker){(uint64_t)finder->guesses.items[i].number,
                            finder->guesses.count == 1 && !finder->guesses.items[i].name[0]
                                ? tr(language, "your guess", "내 예측")
                                : limit_guesses_name(&finder->guesses, i),
                            STYLE_YOU | STYLE_BOLD};
    markers[count++] = (struct marker){limit_result(finder->search)->load_setting.start,
                                       finder->round ? tr(language, "previous limit", "이전 한계")
                                                     : tr(language, "current load", "현재 부하"),
                                       STYLE_MUTED};
    return count;
}

static void draw_annotations(const struct plot *plot, const int *tops)
{
    struct frame_context *frame = plot->frame;
    enum language language = frame->model->language;
    const struct limit_trial *selected = finder_selected_run(plot->finder);
    if (plot->goal)
        try_draw_label(plot, plot->area.row + plot->area.rows / INTERVALS, plot->area.column + 2,
                       STYLE_WARN, tr(language, "goal", "목표"));
    /* The selected run is labelled first, and a low chart has no room for other labels. */
    for (int pass = 0; pass < 1 + (plot->area.rows > INTERVALS); pass++)
        for (int i = 0; i < plot->count; i++) {
            const struct limit_trial *run = plot->runs[i];
            if ((run == selected) == pass || is_latency_unbounded(plot, run) ||
                get_bar_value(plot, run) <= 0)
                continue;
            const char *text = format_bar_value(plot, get_bar_value(plot, run));
            int row = ui_max(tops[i] - 1, plot->area.row + 1), column = plot->columns[i];
            if (run->load == finder_limit(plot->finder) && plot->area.rows > INTERVALS)
                text = frame_context_print(frame, tr(language, "%s at the limit", "한계에서 %s"),
                                           text);
            else if (!pass) /* The label may touch another bar too, so it includes the load. */
                text = frame_context_print(
                    frame, "%s: %s", findings_format_short_load(frame, plot->finder, run->load),
                    text);
            if (pass)
                try_draw_label(plot, row, column - ui_width(text) / 2, STYLE_MUTED, text);
            else
                draw_arrow_label(plot, ui_min(tops[i], plot->area.row + plot->area.rows - 1),
                                 column, text);
        }
    if (plot->count && run_is_overloaded(plot->runs[plot->count - 1]))
        try_draw_label(plot, plot->area.row + (plot->area.rows + 1) / 2,
                       plot->columns[plot->count - 1] + 2, STYLE_BAD,
                       tr(language, "overloaded", "과부하"));
}

const char *limit_chart_title(struct frame_context *frame, const struct finder *finder)
{
    enum language language = frame->model->language;
    enum resource_type type;
    if (!saturation_find_resource(finder, &type))
        return tr(language, "p99 latency by load", "부하별 지연 시간 p99");
    return frame_context_print(frame, tr(language, "Utilization of %s by load", "부하별 %s 사용률"),
                               resource_name(type, language));
}

void limit_chart_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                      const struct finder *finder)
{
    struct marker markers[LIMIT_GUESSES_MAX + 1];
    int tops[LIMIT_TRIALS_MAX];
    struct plot plot = {.frame = frame, .canvas = canvas, .finder = finder};
    plot.shows_resource = saturation_find_resource(finder, &plot.resource);
    plot.intervals = plot.shows_resource ? 2 : INTERVALS;
    /* Bars often reach 100%, so the markers get a row above that gridline. */
    int reserved = plot.shows_resource;
    int spare = reserved + (area.rows - 3 - reserved) % plot.intervals;
    plot.area = (struct rect){area.row + spare, area.column + GUTTER, area.rows - 3 - spare,
                              area.columns - GUTTER};
    plot.marker_row = area.row + ui_max(0, spare - 1);
    plot.count = ui_min(finder_list_runs(finder, plot.runs), plot.area.columns);
    compute_scale(&plot);
    draw_axes(&plot);
    int count = collect_load_markers(&plot, markers);
    for (int i = 0; i < count; i++)
        for (int row = plot.marker_row + 1; row < plot.area.row + plot.area.rows; row++)
            canvas_write(canvas, row, column_of(&plot, markers[i].load), 0, STYLE_LINE, "┊");
    for (int i = 0; i < plot.count; i++)
        tops[i] = bar(&plot, i);
    for (int i = count; i-- > 0;)
        canvas_write(canvas, plot.marker_row, column_of(&plot, markers[i].load), 0,
                     markers[i].style, "▼");
    for (int i = 0; i < count; i++) {
        const struct marker *marker = &markers[i];
        const char *text = frame_context_print(
            frame, "%s %s", marker->name, findings_format_short_load(frame, finder, marker->load));
        int column = column_of(&plot, marker->load);
        if (!draw_label_beside(&plot, plot.marker_row, column, marker->style, text) &&
            !draw_label_beside(&plot, plot.marker_row + 1, column, marker->style, text))
            draw_label_beside(&plot, plot.marker_row, column, marker->style, marker->name);
    }
    draw_annotations(&plot, tops);
}
