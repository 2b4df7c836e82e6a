/*
 * Builds the time series of the status fields for sparklines, and draws the charts on tall screens.
 */
#include "lab/app/view/status_bar.h"

#include <stdio.h>

#include "lab/tui/ui/controls.h"
#include "lab/tui/ui/diagram.h"

#define ROWS_ABOVE_CHART 35 /* The rows of a 120x40 screen without the status bar. */
#define LABEL_COLUMNS    22
/* The width of every chart's gridline labels, so that all charts share one time axis. */
#define GUTTER   8
#define MIN_ROWS 3 /* Two gridlines and the zero line. */

/* --- Series ----------------------------------------------------------------------------------- */

static int64_t point_value(const struct system_status *sample, const struct system_status *previous,
                           enum status_field field)
{
    if (field == STATUS_LATENCY && sample->response != STATUS_RESPONDING)
        return sample->response > STATUS_RESPONDING ? INT64_MAX : 0;
    if (field != STATUS_FAILURES)
        return sample->values[field];
    uint64_t span_ns = sample->now_ns - (previous ? previous->now_ns : 0);
    int64_t added = sample->values[field] - (previous ? previous->values[field] : 0);
    /* The current time may be just after a sample, where a single failure would look like a high
     * rate. */
    span_ns = span_ns < SECOND_NS / 2 ? SECOND_NS / 2 : span_ns;
    return added > 0 ? ((int64_t)SECOND_NS * added + (int64_t)span_ns - 1) / (int64_t)span_ns : 0;
}

/* The scale leaves room above a healthy value, so that it looks low and a failure stands out. */
static int64_t scale_of(const struct status_series *series, enum status_field field)
{
    int64_t max = 1;
    for (int i = 0; i < series->series.count; i++)
        if (series->values[i] != INT64_MAX && series->values[i] > max)
            max = series->values[i];
    if (field == STATUS_LATENCY)
        return max > 1 && max < 50 * (int64_t)MS_NS ? 4 * max
               : max < 200 * (int64_t)MS_NS         ? 200 * (int64_t)MS_NS
                                                    : max;
    return field == STATUS_CAPACITY ? 100 : field == STATUS_THROUGHPUT ? max * 3 / 2 : max;
}

void status_series_build(struct status_series *to, const struct status_bar *bar, unsigned side,
                         enum status_field field, uint64_t end_ns, int count)
{
    const struct system_status *now = bar->cases[side].status, *previous = NULL;
    const struct status_history *history = bar->cases[side].history;
    uint32_t samples = history && now->now_ns ? status_history_until(history, now->now_ns - 1) : 0;
    int filled = 0;
    count = ui_max(1, ui_min(count, STATUS_POINTS_MAX));
    uint32_t first = samples && bar->start_ns ? status_history_until(history, bar->start_ns) : 0;
    first = first < samples ? first : samples;
    previous = first ? &history->samples[first - 1] : NULL;
    for (uint32_t i = first; i <= samples; i++) {
        const struct system_status *sample = i < samples ? &history->samples[i] : now;
        int64_t value = point_value(sample, previous, field);
        /* Data that was missing while a data store was down, but has since come back, was never
         * lost. */
        if (field == STATUS_LOST && value > now->values[field])
            value = now->values[field];
        if (field == STATUS_LOST && status_is_wrong(now) && sample->lost_unit != now->lost_unit)
            value = 0; /* That sample counted a different unit than the label shows. */
        enum style style = field <= STATUS_FAILURES && value == 0
                               ? STYLE_STRONG
                               : status_sample_style(bar, sample, history, field);
        int last = sample->now_ns >= end_ns ? count - 1
                                            : (int)((double)(sample->now_ns - bar->start_ns) /
                                                    (double)(end_ns - bar->start_ns) * count);
        /* A busy pool is often exhausted for an instant, so each point averages two samples. */
        if (field == STATUS_CAPACITY && sample != now) {
            value = previous ? (value + previous->values[field]) / 2 : value;
            style = ui_utilization_style(value, 100);
        }
        bool is_worse = last < filled && (field == STATUS_THROUGHPUT ? value < to->values[last]
                                                                     : value > to->values[last]);
        /* A rate needs a whole second of data. The last point always equals the value shown
         * beside the series. */
        if (field == STATUS_THROUGHPUT && sample->now_ns < SECOND_NS && sample != now)
            continue;
        if (is_worse || (sample == now && last < filled && field != STATUS_FAILURES))
            filled = last;
        for (; filled <= last; filled++) {
            to->values[filled] = value;
            to->styles[filled] = (uint8_t)(style == STYLE_STRONG ? STYLE_FLOW : style);
        }
        previous = sample;
    }
    to->series = (struct ui_series){.values = to->values,
                                    .count = filled,
                                    .span = count,
                                    .styles = to->styles,
                                    .low_is_worse = field == STATUS_THROUGHPUT};
    to->series.max = scale_of(to, field);
}

/* --- Charts ----------------------------------------------------------------------------------- */

struct axis_format {
    enum status_field field;
    enum language language;
};

static void format_gridline(char *to, size_t bytes, int64_t value, const void *user)
{
    const struct axis_format *format = user;
    char label[32];
    if (format->field == STATUS_LATENCY)
        ui_format_time(label, sizeof label, (uint64_t)value, format->language);
    else
        snprintf(label, sizeof label, "%s%s", GROUPED((uint64_t)value),
                 format->field == STATUS_CAPACITY ? "%"
                 : format->field == STATUS_LOST   ? ""
                                                  : "/s");
    snprintf(to, bytes, "%*s%s", ui_max(0, GUTTER - ui_width(label)), "", label);
}

static uint64_t end_of(const struct status_bar *bar)
{
    uint64_t now_ns = bar->cases[0].status->now_ns;
    return bar->end_ns > now_ns ? bar->end_ns : now_ns > SECOND_NS ? now_ns : SECOND_NS;
}

/* The highest value of either case, and the number of points at which the field was unhealthy. */
struct extent {
    int64_t max;
    int unhealthy_points;
    bool has_data;
};

static struct extent extent_of(const struct status_bar *bar, enum status_field field)
{
    struct extent extent = {0};
    struct status_series series;
    for (unsigned side = 0; side < bar->case_count && !bar->cases[side].status->hidden[field];
         side++) {
        status_series_build(&series, bar, side, field, end_of(bar), STATUS_POINTS_MAX);
        int64_t max =
            field == STATUS_THROUGHPUT ? series.series.max * 2 / 3 + 1 : series.series.max;
        extent.max = max > extent.max ? max : extent.max;
        for (int i = 0; i < series.series.count; i++) {
            extent.has_data = extent.has_data || series.values[i] > 0;
            extent.unhealthy_points += series.styles[i] != STYLE_FLOW;
        }
    }
    return extent;
}

static void draw_field_chart(struct canvas *canvas, struct rect plot, const struct status_bar *bar,
                             unsigned side, enum status_field field, int64_t max, bool labelled)
{
    /* With three intervals between the gridlines, a percentage would go up to 120. */
    if (field == STATUS_CAPACITY && plot.rows > 5 && (plot.rows - 2) % 3 == 0)
        plot.row++, plot.rows--;
    struct axis_format format = {field, bar->language};
    struct ui_marker markers[UI_MAX_MARKERS];
    struct status_series series;
    status_series_build(&series, bar, side, field, end_of(bar), plot.columns - GUTTER - 1);
    for (int i = 0; i < series.series.count; i++)
        series.styles[i] = series.styles[i] == STYLE_FLOW ? STYLE_FLOW_SOFT : series.styles[i];
    series.series.max = max;
    /* In the sandbox, a full bar would be read as a latency, although nothing was measured. */
    bool unmeasured[STATUS_POINTS_MAX] = {false};
    for (int i = 0; bar->shows_component_names && i < series.series.count; i++) {
        unmeasured[i] = series.values[i] == INT64_MAX;
        series.values[i] = unmeasured[i] ? UI_NO_VALUE : series.values[i];
    }
    for (int i = 0; field == STATUS_LATENCY && i < series.series.count; i++)
        if (series.values[i] == 0) /* No request has been measured. */
            series.values[i] = UI_NO_VALUE;
    int count = ui_min(bar->event_count, UI_MAX_MARKERS);
    for (int i = 0; i < count; i++)
        markers[i] =
            labelled ? bar->events[i]
                     : (struct ui_marker){.at = bar->events[i].at, .style = bar->events[i].style};
    plot = ui_chart(canvas, plot,
                    &(struct ui_chart){.series = series.series,
                                       .start_ns = bar->start_ns,
                                       .end_ns = end_of(bar),
                                       .markers = markers,
                                       .marker_count = count,
                                       .format = format_gridline,
                                       .user = &format,
                                       .language = bar->language});
    for (int i = 0; i < plot.columns; i++) {
        int point = i * series.series.span / plot.columns;
        if (unmeasured[point])
            canvas_write(canvas, plot.row + plot.rows, plot.column + i, 0, STYLE_BAD, "×");
    }
}

void status_chart_draw(struct canvas *canvas, struct rect area, const struct status_bar *bar,
                       unsigned side, enum status_field field, bool labelled)
{
    draw_field_chart(canvas, area, bar, side, field, extent_of(bar, field).max, labelled);
}

/* Distributes the rows among the fields. A field that stayed at zero gets one line of text, and
 * the field that was unhealthy the longest gets a taller chart. */
static void distribute_chart_rows(int rows[STATUS_FIELDS],
                                  const struct extent extents[STATUS_FIELDS], int available,
                                  bool fill_available)
{
    int worst = STATUS_LATENCY;
    for (int i = 0; i < STATUS_FIELDS; i++) {
        rows[i] = extents[i].has_data ? MIN_ROWS : 1;
        available -= rows[i] + 1;
        worst = extents[i].unhealthy_points > extents[worst].unhealthy_points ? i : worst;
    }
    for (int i = -2; i < STATUS_FIELDS && available >= 2; i++) {
        int field = i < 0 ? worst : i;
        if (extents[field].has_data && (i < 0 || field != worst)) {
            rows[field] += 2;
            available -= 2;
        }
    }
    /* The sandbox gives its charts more rows than a lesson does. */
    for (int i = 0; fill_available && i < 3 * STATUS_FIELDS && available >= 2; i++) {
        int added = 2 * extents[i % STATUS_FIELDS].has_data;
        rows[i % STATUS_FIELDS] += added;
        available -= added;
    }
}

static void draw_case_charts(struct canvas *canvas, struct rect area, const struct status_bar *bar,
                             unsigned side, const struct extent extents[STATUS_FIELDS])
{
    int rows[STATUS_FIELDS], row = area.row + 1, last = -1;
    ui_heading(canvas, area.row, area.column, area.columns,
               bar->case_count > 1 ? bar->cases[side].name
                                   : tr(bar->language, "Status over time", "시간에 따른 상태"),
               NULL);
    distribute_chart_rows(rows, extents, area.rows - 1, bar->shows_component_names);
    for (int i = 0; i < STATUS_FIELDS; row += rows[i++] + 1) {
        enum status_field field = (enum status_field)i;
        bool charted = extents[i].has_data;
        int end = ui_text(canvas, row, area.column, 0, STYLE_MUTED,
                          field == STATUS_LOST ? status_bar_lost_label(bar)
                                               : status_label(field, bar->language));
        status_value_draw(canvas, row + charted, charted ? area.column : end + 2,
                          charted ? LABEL_COLUMNS : 2 * LABEL_COLUMNS, bar, bar->cases[side].status,
                          field);
        if (!charted)
            continue;
        if (last >= 0) /* Only the last chart keeps its time labels. */
            canvas_fill(canvas, last, area.column, 1, area.columns, STYLE_BASE);
        draw_field_chart(canvas,
                         (struct rect){row, area.column + LABEL_COLUMNS, rows[i] + 1,
                                       area.columns - LABEL_COLUMNS},
                         bar, side, field, extents[i].max, last < 0);
        last = row + rows[i];
    }
}

void status_charts_draw(struct canvas *canvas, struct rect area, const struct status_bar *bar)
{
    struct extent extents[STATUS_FIELDS];
    int columns = bar->case_count > 1 ? (area.columns - 4) / 2 : area.columns;
    /* A blank row separates the charts from the content above. */
    if (area.rows > STATUS_CHART_ROWS)
        area.row++, area.rows--;
    for (int i = 0; i < STATUS_FIELDS; i++)
        extents[i] = extent_of(bar, (enum status_field)i);
    for (unsigned side = 0; side < bar->case_count; side++)
        draw_case_charts(canvas,
                         (struct rect){area.row, area.column + (int)side * (area.columns - columns),
                                       area.rows, columns},
                         bar, side, extents);
}

int status_bar_rows(const struct canvas *screen)
{
    if (!screen->large)
        return 2;
    return screen->rows - ROWS_ABOVE_CHART >= STATUS_CHART_ROWS ? screen->rows - ROWS_ABOVE_CHART
                                                                : STATUS_BAND_ROWS;
}

int status_bar_case_rows(const struct canvas *screen, unsigned case_count)
{
    return screen->large ? ui_max(STATUS_BAND_ROWS, 3 + (int)case_count) : 1 + (int)case_count;
}
