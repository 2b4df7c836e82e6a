/* The charts of the Why step: one watched metric of the run, with the scheduled events. */
#include "lab/screens/lesson/steps/why.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/numbers/figures.h"
#include "lab/course/lesson/annotations.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/frame.h"

#define MIN_SAMPLES 8
/* A chart with a limit starts this long before the first event. */
#define LEAD_NS (5 * SECOND_NS)

static bool is_at_risk(const struct chart *chart)
{
    return chart->metric.flags & METRIC_AT_RISK;
}

/* Scores how well a watched metric explains the answer, for a lesson without a `chart` line. */
static int chart_relevance(const struct question *question, const struct chart *chart)
{
    const struct metric_name *question_metric = &question->metric;
    if (is_at_risk(chart) &&
        ((question_metric->flags & METRIC_DATA_LOSS) || strcmp(question_metric->name, "keys") == 0))
        return 3;
    if (strcmp(chart->name, question_metric->path) == 0)
        return 2;
    for (unsigned i = 0; question->hides[i]; i++)
        if (strcmp(question->hides[i], chart->name) == 0)
            return 1;
    return 0;
}

/* If the author gave any part of the explanation a chart, a part without one is assumed to omit
 * it on purpose. */
static bool has_chart_annotation(const struct lesson_text *text)
{
    for (uint32_t part = 0; part < text->part_count[STEP_EXPLAIN]; part++)
        if (lesson_annotation(text, ANNOTATION_CHART, STEP_EXPLAIN, part, 0))
            return true;
    return false;
}

static const struct chart *chart_of(const struct frame_context *frame,
                                    const struct annotation *annotation, unsigned side)
{
    const struct metric_name wanted = metric_name_of(annotation ? annotation->text : "");
    const struct look *snapshot = frame->looks[side];
    const struct chart *best = NULL;
    int best_score = 0;
    if (!annotation && has_chart_annotation(flow_text(frame->model)))
        return NULL;
    for (const struct chart *chart = snapshot->charts;
         chart < snapshot->charts + snapshot->chart_count; chart++) {
        int score = annotation                ? strcmp(wanted.path, chart->name) == 0
                    : frame->current.question ? chart_relevance(frame->current.question, chart)
                                              : 0;
        if (score > best_score && chart->count >= MIN_SAMPLES &&
            !session_hidden(frame->model->session, chart->name)) {
            best = chart;
            best_score = score;
        }
    }
    return best;
}

bool why_has_chart(const struct frame_context *frame, const struct annotation *annotation)
{
    return chart_of(frame, annotation, 0) && chart_of(frame, annotation, frame->sides - 1);
}

static const char *heading_of(struct frame_context *frame, const struct annotation *annotation,
                              const struct chart *chart)
{
    if (annotation && annotation->detail)
        return annotation->detail;
    if (is_at_risk(chart))
        return tr(frame->model->language, "Acknowledged writes at risk", "유실 위험이 있는 쓰기");
    const char *label = metric_words_in(frame->model, frame->looks[0], chart->name);
    return label[0] ? frame_context_print(frame, "%.*s", metric_words_short(label), label)
                    : chart->name;
}

struct gridline_format {
    enum unit unit;
    enum language language;
    bool in_gibibytes; /* A heap is sized in GiB, so its values are scaled to 10^9 per GiB. */
};

static void format_gridline(char *to, size_t bytes, int64_t value, const void *user)
{
    const struct gridline_format *format = user;
    if (format->in_gibibytes)
        snprintf(to, bytes, "%g GiB", (double)value / 1e9);
    else if (format->unit == UNIT_DURATION && value >= (int64_t)MS_NS)
        ui_format_time(to, bytes, (uint64_t)value, format->language);
    else if (format->unit == UNIT_PERCENT)
        snprintf(to, bytes, "%g%%", (double)value / PERCENT_ONE);
    else
        value_add_screen(&(struct text){to, bytes, 0, false},
                         &(struct value){.unit = format->unit, .number = value});
}

/* The first second, in which connections open, does not widen the scale. */
static int64_t max_until(const struct chart *chart, uint64_t end_ns)
{
    int64_t max = 0;
    for (uint32_t i = look_sample_at(chart, SECOND_NS) + 1;
         i < chart->count && i < look_sample_at(chart, end_ns); i++)
        max = i >= chart->first && chart->samples[i] > max ? chart->samples[i] : max;
    return max;
}

static void copy_chart_samples(const struct chart *chart, int64_t max, int64_t *values)
{
    for (uint32_t i = 0; i < chart->count; i++) {
        bool is_startup_spike = i <= look_sample_at(chart, SECOND_NS) && chart->samples[i] > max;
        values[i] = i < chart->first || is_startup_spike ? UI_NO_VALUE : chart->samples[i];
    }
}

/* A data store that is down keeps reporting the writes it had at risk, but those writes are
 * already lost, so this zeroes them. Returns whether they were lost at the fault itself. */
static bool clear_lost_writes(const struct chart *chart, uint64_t fault_ns, int64_t lost,
                              int64_t *values)
{
    uint32_t first = look_sample_at(chart, fault_ns + 1);
    bool at_fault = false;
    for (uint32_t i = first + 1; lost > 0 && i < chart->count; i++)
        if (chart->samples[i] == chart->samples[i - 1] &&
            20 * llabs(chart->samples[i] - lost) <= lost) {
            values[i] = 0;
            at_fault |= i == first + 1;
        }
    if (at_fault)
        values[first] = 0;
    return at_fault;
}

static bool is_low_worse(const struct chart *chart)
{
    return chart->metric.sense == SENSE_BENEFIT;
}

/* Returns whether the fault itself, and not a later event, lost the writes that the chart shows
 * at risk. */
static bool fault_caused_loss(const struct frame_context *frame, const struct chart *chart,
                              unsigned side)
{
    const struct look *snapshot = frame->looks[side];
    const struct status_history *history = &snapshot->tracks.status;
    uint32_t after = status_history_until(history, frame->fault_ns);
    int64_t lost = snapshot->status.values[STATUS_LOST];
    return is_at_risk(chart) && lost != 0 && after > 0 && after < history->count &&
           100 * history->samples[after].values[STATUS_LOST] >= 99 * lost;
}

/* The data-loss window is the time before the fault in which the lost writes were acknowledged.
 * It is interpolated between samples, so a window under a second is omitted. */
static const char *loss_window(struct frame_context *frame, const struct chart *chart,
                               unsigned side, struct ui_span *window)
{
    const struct look *snapshot = frame->looks[side];
    const struct status_history *history = &snapshot->tracks.status;
    uint32_t after = status_history_until(history, frame->fault_ns), i = after;
    int64_t lost = snapshot->status.values[STATUS_LOST];
    if (!fault_caused_loss(frame, chart, side))
        return NULL;
    int64_t surviving_writes = history->samples[after].acked - lost;
    while (i > 0 && history->samples[i - 1].acked > surviving_writes)
        i--;
    *window = (struct ui_span){0, frame->fault_ns, STYLE_BAD};
    if (i > 0) {
        const struct system_status *from = &history->samples[i - 1], *to = from + 1;
        window->start_ns = from->now_ns + (to->now_ns - from->now_ns) *
                                              (uint64_t)(surviving_writes - from->acked) /
                                              (uint64_t)(to->acked - from->acked);
    }
    if (window->start_ns + SECOND_NS > window->end_ns)
        return NULL;
    char length[32];
    ui_format_time(length, sizeof length, window->end_ns - window->start_ns,
                   frame->model->language);
    return frame_context_print(
        frame, tr(frame->model->language, "data-loss window %s", "유실 구간 %s"), length);
}

/* The chart of one case, with the memory that it refers to. */
struct case_chart {
    const struct chart *recorded;
    struct gridline_format format;
    struct ui_marker markers[UI_MAX_MARKERS];
    int64_t values[LOOK_SAMPLES];
    struct ui_chart chart;
};

static int64_t plotted_value(const struct gridline_format *format, int64_t value)
{
    return format->in_gibibytes && value != UI_NO_VALUE ? (int64_t)((double)value * 1e9 / (1 << 30))
                                                        : value;
}

static void case_chart_init(struct case_chart *plot, struct frame_context *frame,
                            const struct chart *chart, unsigned side, int64_t max)
{
    const uint64_t end_ns = chart->count * chart->step_ns;
    const int64_t lost = frame->looks[side]->status.values[STATUS_LOST];
    int marker_count = timeline_markers(frame, plot->markers);
    plot->recorded = chart;
    plot->format = (struct gridline_format){(enum unit)chart->unit, frame->model->language,
                                            chart->metric.flags & METRIC_HEAP};
    while (marker_count > 0 && (uint64_t)plot->markers[marker_count - 1].at > end_ns)
        marker_count--;
    copy_chart_samples(chart, max, plot->values);
    bool lost_at_fault =
        is_at_risk(chart) && clear_lost_writes(chart, frame->fault_ns, lost, plot->values);
    if (lost_at_fault && marker_count > 1 && plot->markers[marker_count - 1].style == STYLE_GOOD)
        marker_count--; /* The restart changes nothing here, and has no room for its label. */
    for (int i = 0; i < marker_count; i++)
        plot->markers[i].label =
            plot->markers[i].short_label; /* The axis already gives the time. */
    for (uint32_t i = 0; i < chart->count; i++)
        plot->values[i] = plotted_value(&plot->format, plot->values[i]);
    bool ends_at_loss = lost_at_fault || fault_caused_loss(frame, chart, side);
    plot->chart = (struct ui_chart){.series = {.values = plot->values,
                                               .count = (int)chart->count,
                                               .max = plotted_value(&plot->format, max),
                                               .style = is_at_risk(chart) ? STYLE_WARN : STYLE_FLOW,
                                               .low_is_worse = is_low_worse(chart)},
                                    .end_ns = end_ns,
                                    .markers = plot->markers,
                                    .marker_count = marker_count,
                                    .exact = {ends_at_loss ? frame->fault_ns : 0, lost},
                                    .format = format_gridline,
                                    .user = &plot->format,
                                    .language = plot->format.language};
}

/* Crops the chart to start shortly before the first event. A chart of writes at risk ends when
 * they are lost. */
static void crop_to_events(struct case_chart *plot)
{
    struct ui_chart *chart = &plot->chart;
    const uint64_t step_ns = plot->recorded->step_ns;
    if (chart->exact.time_ns && chart->exact.time_ns <= chart->end_ns) {
        chart->end_ns = chart->exact.time_ns;
        chart->series.count = (int)look_sample_at(plot->recorded, chart->end_ns) + 1;
    }
    while (chart->marker_count > 0 &&
           (uint64_t)plot->markers[chart->marker_count - 1].at > chart->end_ns)
        chart->marker_count--;
    const uint64_t first_ns = chart->marker_count ? (uint64_t)plot->markers[0].at : 0;
    /* If the chart ends with its first event, then all that matters happened before it. */
    if (first_ns > LEAD_NS && first_ns + SECOND_NS < chart->end_ns) {
        const uint64_t skipped = (first_ns - LEAD_NS) / SECOND_NS * SECOND_NS / step_ns;
        chart->start_ns = skipped * step_ns;
        chart->series.values += skipped;
        chart->series.count -= (int)skipped;
    }
    for (int i = 0; i < chart->marker_count; i++)
        plot->markers[i].style = STYLE_TEXT; /* Only the bars have a color. */
}

static void draw_plain_chart(struct frame_context *frame, struct case_chart *plot, unsigned side,
                             struct canvas *canvas, struct rect area)
{
    struct ui_chart *chart = &plot->chart;
    /* The headroom keeps the bars out of the rows of the event labels and the bracket. */
    if (plot->recorded->unit != UNIT_PERCENT)
        chart->series.max += chart->series.max / (is_at_risk(plot->recorded) ? 3 : 6);
    chart->bracket_label = loss_window(frame, plot->recorded, side, &chart->bracket);
    ui_chart(canvas, area, chart);
}

/* The two halves match those of the picture. */
static struct rect case_area(const struct canvas *canvas, struct rect area, unsigned side)
{
    const int columns = (area.columns - (canvas->large ? 4 : 2)) / 2;
    return (struct rect){area.row, area.column + (side ? area.columns - columns : 0), area.rows,
                         columns};
}

void why_chart_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                    const struct annotation *annotation, unsigned side_mask, bool shows_headings)
{
    const struct chart *first = chart_of(frame, annotation, 0);
    const char *heading = heading_of(frame, annotation, first);
    const bool is_pair = frame->sides > 1 && side_mask == WHY_ALL_SIDES;
    int64_t max = 1, limit = 0;
    /* Half of a phone's width has no room for the labels inside a chart with a limit. */
    const bool has_limit = annotation &&
                           lesson_chart_limit(annotation, (enum unit)first->unit, &limit) &&
                           !(is_pair && canvas->phone) && area.rows > UI_LIMIT_CHART_MIN_ROWS;
    for (unsigned side = 0; side < frame->sides; side++) {
        int64_t own =
            side_mask >> side & 1 ? max_until(chart_of(frame, annotation, side), TIME_NEVER) : 0;
        max = own > max ? own : max;
    }
    if (!has_limit) {
        ui_text_ellipsis(canvas, area.row++, area.column, area.column + area.columns, STYLE_MUTED,
                         heading);
        area.rows--;
    }
    for (unsigned side = 0; side < frame->sides; side++) {
        struct rect own = is_pair ? case_area(canvas, area, side) : area;
        struct case_chart plot;
        if (!(side_mask >> side & 1))
            continue;
        if (is_pair && shows_headings) {
            ui_text_ellipsis(canvas, own.row++, own.column, own.column + own.columns, STYLE_TEXT,
                             frame->case_names[side]);
            own.rows--;
        }
        case_chart_init(&plot, frame, chart_of(frame, annotation, side), side, max);
        if (!has_limit) {
            draw_plain_chart(frame, &plot, side, canvas, own);
            continue;
        }
        const bool has_labels = !is_pair || side == 0;
        crop_to_events(&plot);
        ui_limit_chart(canvas, own,
                       &(struct ui_limit_chart){plot.chart, plotted_value(&plot.format, limit),
                                                has_labels ? heading : NULL,
                                                has_labels ? annotation->limit_label : NULL});
    }
}
