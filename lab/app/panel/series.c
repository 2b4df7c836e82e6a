/* Divides a run's samples among the columns, and chooses the scale that all runs share. */
#include "lab/app/panel/series.h"

#include <assert.h>

#define NEAR_LIMIT_FACTOR 4  /* A limit is on the scale once a quarter of it is used. */
#define LATENCY_HEADROOM  3  /* A normal latency takes at most a third of the height. */
#define SURVEY_COLUMNS    60 /* The scale and the worst chart do not depend on the screen. */
#define JITTER_DIVISOR    50 /* An excess of 2% does not change the scale. */

static int64_t pick_larger(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

static bool outranks_point(const struct panel_chart *chart, struct panel_point point,
                           struct panel_point other)
{
    if (point.value == UI_NO_VALUE || other.value == UI_NO_VALUE)
        return point.value != UI_NO_VALUE;
    if (point.style != other.style)
        return point.style > other.style;
    return chart->sense == SENSE_BENEFIT ? point.value < other.value : point.value > other.value;
}

/* Before its first sample, a run starts with nothing at 0 s. */
static struct panel_sample read_previous_sample(const struct panel_run *run,
                                                const struct panel_chart *chart, uint32_t index)
{
    return index ? run->read(run, chart, index - 1) : (struct panel_sample){0};
}

/* Returns the growth of a total in the second up to a sample, so that a bar's height does not
 * depend on the width of the screen. */
static int64_t measure_spike(struct panel_series *series, const struct panel_chart *chart,
                             const struct panel_run *run, uint32_t index,
                             const struct panel_sample *sample)
{
    int64_t base = sample->value;
    for (uint32_t i = index + 1; i-- > 0;) {
        const struct panel_sample earlier = read_previous_sample(run, chart, i);
        int64_t total = pick_larger(earlier.value, 0);
        uint64_t age_ns = sample->time_ns - earlier.time_ns;
        if (age_ns > SECOND_NS && i < index) {
            series->is_rate |= total < base;
            return sample->value - base;
        }
        if (age_ns > SECOND_NS) /* The samples of a very long run are too sparse for a rate. */
            return sample->value - total;
        base = total < base ? total : base;
    }
    return sample->value;
}

/* An outage outranks the latencies of its column, so a peak that it hides takes the next free bar.
 */
static void restore_latency_peak(struct panel_series *series, struct panel_point peak, int column)
{
    if (series->points[column].value != UI_NO_RESPONSE)
        return;
    for (int i = ui_max(0, column - 1); i <= column + 1 && i < series->count; i++)
        if (series->points[i].value != UI_NO_RESPONSE && series->points[i].value != UI_NO_VALUE) {
            series->points[i] = peak;
            return;
        }
}

/* Returns where one sample's bars end and the next one's begin. That is at an event between them,
 * because its effect would otherwise appear to the left of its marker. */
static uint64_t find_sample_boundary_ns(const struct panel *panel, uint64_t earlier_ns,
                                        uint64_t later_ns)
{
    uint64_t boundary_ns = later_ns;
    for (int i = 0; i < panel->event_count; i++)
        if (panel->events[i].time_ns >= earlier_ns && panel->events[i].time_ns < boundary_ns)
            boundary_ns = panel->events[i].time_ns;
    return boundary_ns < later_ns ? boundary_ns : earlier_ns;
}

/* The first second after an outage contains the requests that had waited for it to end. */
static bool follows_outage(const struct panel_run *run, const struct panel_chart *chart,
                           uint32_t index, const struct panel_sample *earlier)
{
    return index > 0 && index + 1 < run->count &&
           (earlier->is_down || read_previous_sample(run, chart, index - 1).is_down);
}

/* Iterates backwards, because a loss colors the writes at risk that had piled up before it, and
 * because data that was missing for a while but came back was never lost. */
void panel_build_series(struct panel_series *to, const struct panel *panel,
                        const struct panel_chart *chart, const struct panel_run *run, int columns)
{
    assert(run->count > 0 && columns > 0 && columns <= PANEL_MAX_COLUMNS);
    const struct panel_sample present = run->read(run, chart, run->count - 1);
    struct panel_sample sample = present, next = present;
    int64_t baseline = panel_find_baseline(chart, run);
    struct panel_point peak = {0};
    int peak_column = 0;
    bool was_lost = false;
    uint64_t until_ns = present.time_ns;
    to->count = present.is_hidden ? 0 : panel_find_column(panel, columns, present.time_ns) + 1;
    to->is_rate = false;
    for (int i = 0; i < to->count; i++)
        to->points[i] = (struct panel_point){UI_NO_VALUE, .style = STYLE_FLOW};
    for (uint32_t i = run->count; i-- > 0 && sample.time_ns > panel->window.start_ns;) {
        struct panel_sample earlier = read_previous_sample(run, chart, i);
        struct panel_point point =
            panel_make_point(chart, &sample, sample.time_ns > run->baseline_ns ? baseline : 0);
        int last = ui_min(to->count - 1,
                          panel_find_column(panel, columns, until_ns - (i + 1 < run->count)));
        until_ns = find_sample_boundary_ns(panel, earlier.time_ns, sample.time_ns);
        point.is_transient =
            chart->shape == PANEL_LATENCY && follows_outage(run, chart, i, &earlier);
        if (chart->shape == PANEL_SPIKES) {
            point = (struct panel_point){0, .style = STYLE_FLOW};
            if (sample.value > pick_larger(earlier.value, 0))
                point = (struct panel_point){measure_spike(to, chart, run, i, &sample),
                                             .style = STYLE_BAD};
            else
                earlier.value = sample.value;
        } else if (chart->unit == UNIT_PER_SECOND && sample.time_ns < SECOND_NS &&
                   present.time_ns >= SECOND_NS) {
            break; /* A rate needs a whole second. */
        } else if (sample.is_down && !present.is_down) {
            /* The playhead must not show an outage beside the figure of a recovered system. */
            last = ui_min(last, to->count - 2);
        }
        was_lost = (chart->metric_flags & METRIC_AT_RISK) && point.value > 0 &&
                   (next.lost > sample.lost || (was_lost && point.value <= next.value));
        if (was_lost)
            point.style = STYLE_BAD;
        for (int column = panel_find_column(panel, columns, until_ns);
             column <= last && earlier.time_ns <= panel->window.end_ns; column++) {
            if (outranks_point(chart, point, to->points[column]))
                to->points[column] = point;
            if (point.value > peak.value && point.value != UI_NO_RESPONSE) {
                peak = point;
                peak_column = column;
            }
        }
        next = sample;
        sample = earlier;
    }
    if (chart->shape == PANEL_LATENCY && peak.value)
        restore_latency_peak(to, peak, peak_column);
}

/* The steps are coarse, because every change of the scale redraws the whole chart. */
static int64_t round_top_up(int64_t value)
{
    static const int tenths[] = {10, 15, 20, 30, 40, 50, 60, 80};
    for (int64_t power = 1; power < INT64_MAX / 100; power *= 10)
        for (size_t i = 0; i < sizeof tenths / sizeof *tenths; i++)
            if (power * tenths[i] / 10 >= value)
                return power * tenths[i] / 10;
    return value;
}

static int64_t choose_scale_top(const struct panel_chart *chart, int64_t min, int64_t max,
                                int64_t limit)
{
    bool is_demand = limit && chart->sense == SENSE_BENEFIT && !chart->limit_label;
    if (is_demand && chart->unit == UNIT_PER_SECOND) /* A draining backlog would dwarf the load. */
        return round_top_up(limit - limit / JITTER_DIVISOR);
    if (limit >= max && (is_demand || chart->limit_label || chart->has_threshold ||
                         max >= limit / NEAR_LIMIT_FACTOR))
        return limit;
    if (chart->shape == PANEL_LATENCY && min < (int64_t)SECOND_NS)
        max = pick_larger(max, LATENCY_HEADROOM * min);
    return max ? round_top_up(max) : 0;
}

struct panel_scale panel_choose_scale(const struct panel *panel, const struct panel_chart *chart)
{
    struct panel_series series;
    int64_t max = 0, min = INT64_MAX, limit = 0, figure = 0;
    bool is_rate = chart->unit == UNIT_PER_SECOND;

    for (int i = 0; i < panel->run_count; i++) {
        panel_build_series(&series, panel, chart, &panel->runs[i], SURVEY_COLUMNS);
        is_rate |= series.is_rate;

        /* A column keeps its lowest rate, which hides a load that has only just risen. */
        const struct panel_run *run = &panel->runs[i];
        const struct panel_sample present = run->read(run, chart, run->count - 1);
        const struct panel_point latest = panel_make_point(chart, &present, 0);
        if (series.count && chart->unit == UNIT_PER_SECOND)
            limit = pick_larger(limit, latest.limit);
        if (series.count && chart->shape != PANEL_SPIKES && latest.value != UI_NO_RESPONSE)
            figure = pick_larger(figure, latest.value);

        for (const struct panel_point *point = series.points; point < series.points + series.count;
             point++) {
            limit = pick_larger(limit, point->limit);
            if (point->value <= 0 || point->value == UI_NO_RESPONSE || point->is_transient)
                continue;
            max = pick_larger(max, point->value);
            min = point->value < min ? point->value : min;
        }
    }

    /* A past peak may be cut off, but the figure above the plot must be on its scale. */
    int64_t top = choose_scale_top(chart, min, max, limit);
    if (figure - figure / JITTER_DIVISOR > top)
        top = round_top_up(figure);
    return (struct panel_scale){pick_larger(top, chart->min_top), is_rate};
}

int64_t panel_find_top(const struct panel *panel, const struct panel_chart *chart)
{
    return panel_choose_scale(panel, chart).top;
}

int panel_find_worst_chart(const struct panel *panel)
{
    struct panel_series series;
    int worst = ui_max(0, panel->chart_count - 1), max_score = 0;
    for (int i = panel->run_count ? panel->chart_count : 0; i-- > 0;) {
        int score = 0;
        panel_build_series(&series, panel, &panel->charts[i], panel->runs, SURVEY_COLUMNS);
        for (int k = 0; k < series.count; k++)
            score +=
                series.points[k].style != STYLE_FLOW && series.points[k].value != UI_NO_RESPONSE;
        if (score && panel->charts[i].counts_loss)
            return i;
        /* A clear lead is required, so that two similar charts do not alternate. */
        if (score > 2 * max_score + 2) {
            max_score = score;
            worst = i;
        }
    }
    return worst;
}
