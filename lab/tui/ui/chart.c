/* Sparklines, charts and the guess bar, which share their ticks and markers. */
#include "lab/tui/ui/chart.h"

#include <stdlib.h>

#include "sim/engine/text.h"

#define NS_PER_MS     INT64_C(1000000)
#define NS_PER_SECOND (1000 * NS_PER_MS)
#define NS_PER_MINUTE (60 * NS_PER_SECOND)
#define LABEL_BYTES   64

/* Maps the values from `min` to `max` onto columns. */
struct axis {
    int column, columns;
    int64_t min, max;
};

static int axis_column(const struct axis *axis, int64_t value)
{
    if (value <= axis->min || axis->max <= axis->min)
        return axis->column;
    double fraction =
        value >= axis->max ? 1 : (double)(value - axis->min) / (double)(axis->max - axis->min);
    return axis->column + (int)(fraction * (axis->columns - 1) + 0.5);
}

int64_t ui_round_up(int64_t value)
{
    int64_t power = 1;
    while (power < INT64_MAX / 100 && 5 * power < value)
        power *= 10;
    return value <= power ? power : value <= 2 * power ? 2 * power : 5 * power;
}

static void format_in_unit(char *to, size_t bytes, int64_t time_ns, int64_t unit_ns,
                           enum language language)
{
    struct text text = {to, bytes, 0, false};
    text_add_decimal(&text, (time_ns + unit_ns / 20) / (unit_ns / 10), 1);
    text_add(&text, unit_ns == NS_PER_MS       ? " ms"
                    : unit_ns == NS_PER_SECOND ? tr(language, " s", "초")
                                               : tr(language, " min", "분"));
}

void ui_format_time(char *to, size_t bytes, uint64_t time_ns, enum language language)
{
    int64_t ns = (int64_t)(time_ns < INT64_MAX / 2 ? time_ns : INT64_MAX / 2);
    format_in_unit(to, bytes, ns,
                   ns && ns < NS_PER_SECOND   ? NS_PER_MS
                   : ns >= 10 * NS_PER_MINUTE ? NS_PER_MINUTE
                                              : NS_PER_SECOND,
                   language);
}

/* --- Ticks and markers ------------------------------------------------------------------------ */

/* Centers a label on its tick unless it would touch the one before or pass `end`, and returns the
 * first column that the next label may use. */
static int draw_tick_label(struct canvas *canvas, int row, const struct axis *axis, int64_t value,
                           const char *label, int first_free_column, int end)
{
    int width = ui_width(label);
    int column = ui_min(ui_max(axis->column, axis_column(axis, value) - width / 2),
                        axis->column + axis->columns - width);
    if (column < first_free_column || column + width > end)
        return first_free_column;
    return ui_text(canvas, row, column, 0, STYLE_MUTED, label) + 2;
}

static void draw_time_ticks(struct canvas *canvas, int row, const struct axis *axis, int max_ticks,
                            enum language language)
{
    int64_t span = axis->max - axis->min,
            min_step = span / ui_max(1, ui_min(max_ticks, axis->columns / 10));
    int64_t unit = span < 2 * NS_PER_SECOND    ? NS_PER_MS
                   : span > 10 * NS_PER_MINUTE ? NS_PER_MINUTE
                                               : NS_PER_SECOND;
    int64_t step = ui_round_up((min_step + unit - 1) / unit) * unit;
    if (step == 50 * NS_PER_SECOND)
        step = min_step <= 30 * NS_PER_SECOND ? 30 * NS_PER_SECOND : NS_PER_MINUTE;
    int first_free_column = axis->column;
    for (int64_t time = (axis->min + step - 1) / step * step; time <= axis->max; time += step) {
        char label[LABEL_BYTES];
        format_in_unit(label, sizeof label, time, unit, language);
        first_free_column = draw_tick_label(canvas, row, axis, time, label, first_free_column,
                                            axis->column + axis->columns);
    }
}

/* The ways to label a marker, from the best to the worst. */
enum { LONG_RIGHT, LONG_LEFT, SHORT_RIGHT, SHORT_LEFT, UNLABELLED, PLACEMENT_COUNT };

struct placed_marker {
    const struct ui_marker *marker;
    int column, placement;
    /* The score and predecessor of the best layout so far, or a score of -1 if there is none. */
    int score[PLACEMENT_COUNT], previous[PLACEMENT_COUNT];
};

static const char *placement_label(const struct placed_marker *placed, int placement)
{
    return placement == UNLABELLED  ? NULL
           : placement <= LONG_LEFT ? placed->marker->label
                                    : placed->marker->short_label;
}

/* The columns that a label takes on one side of its triangle, with the spaces around it. */
static int label_extent(const struct placed_marker *placed, int placement, bool left)
{
    int width = ui_width(placement_label(placed, placement));
    return width && (placement % 2 == 1) == left ? width + 2 : 0;
}

static int compare_markers(const void *a, const void *b)
{
    const struct ui_marker *first = ((const struct placed_marker *)a)->marker,
                           *second = ((const struct placed_marker *)b)->marker;
    return first->at != second->at ? (first->at > second->at ? 1 : -1)
                                   : (first > second) - (first < second);
}

/* A label that ends close to an unlabelled marker would seem to belong to that marker too. */
static bool is_ambiguous(int before, int after, int gap)
{
    return gap < 5 &&
           (before == UNLABELLED ? after % 2 == 1 : after == UNLABELLED && before % 2 == 0);
}

static bool mixes_forms(int before, int after)
{
    return before != UNLABELLED && after != UNLABELLED &&
           (before <= LONG_LEFT) != (after <= LONG_LEFT);
}

/* Finds the layout that shows the most labels, by dynamic programming from left to right. */
static void score_placements(struct placed_marker *placed, int count, int left, int right)
{
    static const int points[PLACEMENT_COUNT] = {21, 20, 15, 14, 0};
    for (int i = 0; i < count; i++)
        for (int p = 0; p < PLACEMENT_COUNT; p++) {
            int start = placed[i].column - label_extent(&placed[i], p, true);
            bool fits =
                p == UNLABELLED || (ui_width(placement_label(&placed[i], p)) && start + 1 >= left &&
                                    placed[i].column + label_extent(&placed[i], p, false) <= right);
            placed[i].score[p] = fits && i == 0 ? points[p] : -1;
            for (int q = 0; fits && i > 0 && q < PLACEMENT_COUNT; q++) {
                const struct placed_marker *before = &placed[i - 1];
                int gap = start - before->column - label_extent(before, q, false);
                int score = before->score[q] + points[p] - (is_ambiguous(q, p, gap) ? 7 : 0) -
                            (mixes_forms(q, p) ? 7 : 0);
                if (before->score[q] >= 0 && gap > 0 && score > placed[i].score[p]) {
                    placed[i].score[p] = score;
                    placed[i].previous[p] = q;
                }
            }
        }
}

/* Sorts the markers into `placed`, chooses their placements and returns their number.  Labels may
 * extend from the column `left` to `end`, which can be outside the axis. */
static int place_markers(struct placed_marker placed[UI_MAX_MARKERS], const struct axis *axis,
                         int left, int end, const struct ui_marker *markers, int count)
{
    int right = axis->column + axis->columns, best = UNLABELLED;
    count = ui_min(count, ui_min(UI_MAX_MARKERS, axis->columns));
    if (count < 1)
        return 0;
    for (int i = 0; i < count; i++)
        placed[i] = (struct placed_marker){.marker = &markers[i]};
    qsort(placed, (size_t)count, sizeof *placed, compare_markers);
    for (int i = 0; i < count; i++) /* Markers of the same column move apart. */
        placed[i].column = ui_min(
            ui_max(axis_column(axis, placed[i].marker->at), i ? placed[i - 1].column + 1 : 0),
            right - count + i);
    score_placements(placed, count, left, end);
    for (int p = 0; p < PLACEMENT_COUNT; p++)
        best = placed[count - 1].score[p] > placed[count - 1].score[best] ? p : best;
    for (int i = count - 1; i >= 0; best = placed[i--].previous[best])
        placed[i].placement = best;
    return count;
}

/* Copies the markers except those whose label has no room, because a bare triangle explains
 * nothing. */
static int copy_labelled_markers(struct ui_marker to[UI_MAX_MARKERS], const struct axis *axis,
                                 int left, const struct ui_marker *markers, int count)
{
    struct placed_marker placed[UI_MAX_MARKERS];
    int copied = 0;
    count = place_markers(placed, axis, left, axis->column + axis->columns, markers, count);
    for (int i = 0; i < count; i++)
        if (placed[i].placement != UNLABELLED || !ui_width(placed[i].marker->label))
            to[copied++] = *placed[i].marker;
    return copied;
}

/* Returns whether every marker has its long label. */
static bool draw_markers(struct canvas *canvas, int row, const struct axis *axis, int left, int end,
                         const struct ui_marker *markers, int count)
{
    struct placed_marker placed[UI_MAX_MARKERS];
    bool complete = true;
    for (int i = place_markers(placed, axis, left, end, markers, count); i-- > 0;) {
        int best = placed[i].placement;
        complete = complete && best <= LONG_LEFT;
        const char *label = placement_label(&placed[i], best);
        enum style style = placed[i].marker->style;
        int start = placed[i].column - label_extent(&placed[i], best, true);
        if (label) {
            start += best % 2 == 0;
            canvas_fill(canvas, row, ui_max(start, left), 1, ui_width(label) + 2 - (start < left),
                        STYLE_BASE);
            ui_text(canvas, row, start + 1, 0, style, label);
        }
        canvas_write(canvas, row, placed[i].column, 0, style, "▼");
    }
    return complete;
}

/* --- Series ----------------------------------------------------------------------------------- */

int ui_column_sample(const struct ui_series *series, int column, int columns)
{
    int64_t span = ui_max(series->span, series->count);
    int first = (int)(column * span / columns), end = (int)((column + 1) * span / columns),
        worst = -1;
    for (int i = first; i < ui_min(series->count, ui_max(end, first + 1)); i++) {
        int64_t value = series->values[i];
        if (value != UI_NO_VALUE &&
            (worst < 0 || (series->low_is_worse ? value < series->values[worst]
                                                : value > series->values[worst])))
            worst = i;
    }
    return worst;
}

static enum style sample_style(const struct ui_series *series, int index)
{
    enum style style = series->styles ? (enum style)series->styles[index] : series->style;
    return style ? style : STYLE_FLOW;
}

/* An exact half rounds down, so that a round value is no taller than its neighbors just below. */
static int scale_to_steps(int64_t value, int64_t max, int steps)
{
    return value <= 0     ? 0
           : value >= max ? steps
                          : (int)((double)value / (double)max * steps + 0.499);
}

void ui_sparkline(struct canvas *canvas, int row, int column, int columns,
                  const struct ui_series *series)
{
    static const char *const eighths[] = {"▁", "▁", "▂", "▃", "▄", "▅", "▆", "▇"};
    for (int i = 0; i < columns; i++) {
        int sample = ui_column_sample(series, i, columns);
        if (sample < 0)
            continue;
        int64_t value = series->values[sample];
        enum style style = sample_style(series, sample);
        if (value > 0)
            style = style == STYLE_BAD    ? STYLE_BAD_SOFT
                    : style == STYLE_WARN ? STYLE_WARN_SOFT
                                          : STYLE_FLOW_SOFT;
        else if (style != STYLE_BAD || !(series->styles || series->low_is_worse))
            style = STYLE_LINE;
        canvas_write(canvas, row, column + i, 0, style,
                     eighths[scale_to_steps(value, series->max, 7)]);
    }
}

static void draw_bars(struct canvas *canvas, struct rect plot, const struct ui_chart *chart,
                      int64_t max)
{
    for (int i = 0; i < plot.columns; i++) {
        int sample = ui_column_sample(&chart->series, i, plot.columns),
            axis_row = plot.row + plot.rows;
        int64_t value = sample < 0 ? 0 : chart->series.values[sample];
        if (value <= 0)
            continue;
        int halves = scale_to_steps(value, max, 2 * plot.rows);
        enum style style = sample_style(&chart->series, sample);
        canvas_write(canvas, axis_row, plot.column + i, 0, style, halves ? "┸" : "━");
        for (int row = 1; row <= halves / 2; row++)
            canvas_write(canvas, axis_row - row, plot.column + i, 0, style,
                         halves > 2 * row ? "┃" : "╻");
        if (value > max)
            canvas_write(canvas, plot.row, plot.column + i, 0, style, "↑");
    }
}

static int64_t series_max(const struct ui_series *series)
{
    int64_t max = series->max;
    for (int i = 0; series->max <= 0 && i < series->count; i++)
        max = series->values[i] > max ? series->values[i] : max;
    return max;
}

/* A gridline's value has one significant digit, or is 1.5 or 2.5 times a power of ten.  A `tight`
 * scale uses two digits, so that the tallest bar ends at the top gridline. */
static int64_t gridline_step(int64_t max, int intervals, bool tight)
{
    int64_t power = 1, step = max > 0 ? (max - 1) / intervals + 1 : 1;
    while (step / power >= 10)
        power *= 10;
    int64_t granularity = power < 10         ? power
                          : tight            ? power / 10
                          : step < 3 * power ? power / 2
                                             : power;
    return step > INT64_MAX / 8 ? step - 1 : (step + granularity - 1) / granularity * granularity;
}

static bool is_all_zero(const struct ui_series *series)
{
    bool measured = false;
    for (int i = 0; i < series->count; i++) {
        if (series->values[i] != 0 && series->values[i] != UI_NO_VALUE)
            return false;
        measured = measured || series->values[i] == 0;
    }
    return measured;
}

struct rect ui_chart(struct canvas *canvas, struct rect area, const struct ui_chart *chart)
{
    char labels[4][LABEL_BYTES];
    int height = area.rows - 2, intervals = height % 3 == 0 ? 3 : 2, gutter = 0;
    if (height < 2)
        return (struct rect){0};
    int64_t max = series_max(&chart->series);
    /* Bars must stay out of the markers' row, so the plot moves down or its scale grows. */
    if (chart->marker_count && height % intervals == 0 &&
        scale_to_steps(max, intervals * gridline_step(max, intervals, height == 2), 2 * height) ==
            2 * height) {
        if (height > 2)
            intervals = --height % 3 == 0 ? 3 : 2;
        else
            max += max / 3 + 1;
    }
    height -= height % intervals; /* Gridlines must fall on whole rows. */
    int unused_rows = area.rows - 2 - height;
    /* Two rows have only four bar heights, which is too few to leave one unused. */
    int64_t step = gridline_step(max, intervals, height == 2);
    for (int i = 0; i <= intervals; i++) {
        if (chart->format && i > 0)
            chart->format(labels[i], LABEL_BYTES, i * step, chart->user);
        else
            text_add_grouped(&TEXT(labels[i]), (uint64_t)(i * step));
        gutter = ui_max(gutter, ui_width(labels[i]) + 1);
    }
    struct rect plot = {area.row + unused_rows, area.column + gutter, height,
                        area.columns - gutter};
    struct axis axis = {plot.column, plot.columns, (int64_t)chart->start_ns,
                        (int64_t)chart->end_ns};
    if (plot.columns < 4)
        return (struct rect){0};
    for (int i = 0; i <= intervals; i++) {
        int row = plot.row + height - i * height / intervals;
        ui_right(canvas, row, plot.column - 1, STYLE_MUTED, labels[i]);
        ui_repeat(canvas, row, plot.column, plot.columns,
                  i && !canvas->flat ? STYLE_RAISED : STYLE_LINE, i ? "╌" : "─");
    }
    /* Above the top gridline, a label may also use the gutter. */
    struct ui_marker markers[UI_MAX_MARKERS];
    int left = unused_rows ? area.column : plot.column;
    int marker_count =
        copy_labelled_markers(markers, &axis, left, chart->markers, chart->marker_count);
    for (int i = 0; i < marker_count; i++)
        for (int row = area.row + 1; row < plot.row + height; row++)
            canvas_write(canvas, row, axis_column(&axis, markers[i].at), 0, STYLE_LINE, "┊");
    draw_bars(canvas, plot, chart, intervals * step);
    if (is_all_zero(&chart->series)) /* An empty plot would look like a failure to draw. */
        ui_text(canvas, plot.row + height - 1, plot.column, 0, STYLE_TEXT,
                UI_FIT(plot.columns, chart->series.count < chart->series.span
                                         ? tr(chart->language, " 0 so far ", " 지금까지 0 ")
                                         : tr(chart->language, " always 0 ", " 항상 0 ")));
    draw_markers(canvas, area.row, &axis, left, plot.column + plot.columns, markers, marker_count);
    draw_time_ticks(canvas, area.row + area.rows - 1, &axis, 9, chart->language);
    return plot;
}

/* --- The guess bar ---------------------------------------------------------------------------- */

bool ui_guess_bar(struct canvas *canvas, int row, int column, int columns,
                  const struct ui_guess_bar *bar)
{
    struct axis axis = {column, columns, 0, bar->max > 0 ? bar->max : 1};
    struct grouped_digits max = grouped_digits((uint64_t)axis.max);
    /* The last label ends with the bar, just as the first one begins with it. */
    const char *unit = UI_FIT(columns / 2 - 2 * ui_width(max.digits), bar->unit);
    int number_end = column + columns - ui_width(unit);
    int filled = bar->value > 0 ? axis_column(&axis, bar->value) + 1 - column : 0;
    ui_repeat(canvas, row + 1, column, filled, bar->style, "▀");
    ui_repeat(canvas, row + 1, column + filled, columns - filled,
              canvas->flat ? STYLE_LINE : STYLE_RAISED, canvas->flat || canvas->ascii ? "─" : "▀");
    bool complete =
        draw_markers(canvas, row, &axis, column, column + columns, bar->guesses, bar->guess_count);
    ui_text(canvas, row + 2, number_end, 0, STYLE_MUTED, unit);
    int last = ui_right(canvas, row + 2, number_end, STYLE_MUTED,
                        UI_FIT(number_end - column - 3, max.digits));
    int64_t step =
        columns < 90 && axis.max % 2 == 0 ? axis.max / 2 : ui_round_up((axis.max + 5) / 6);
    /* If the last label leaves no room for the tick before it, the others would look uneven. */
    if (axis.max % 2 == 0 &&
        axis_column(&axis, (axis.max - 1) / step * step) + ui_width(max.digits) / 2 + 3 > last)
        step = axis.max / 2;
    int first_free_column = column;
    for (int64_t value = 0; value < axis.max; value += step)
        first_free_column = draw_tick_label(canvas, row + 2, &axis, value, GROUPED((uint64_t)value),
                                            first_free_column, last - 2);
    return complete;
}
