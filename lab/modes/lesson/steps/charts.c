/* Chooses the chart that a question is about, and feeds it to the live panel. */
#include "lab/modes/lesson/steps/charts.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/numbers/figures.h"
#include "lab/app/numbers/metric_labels.h"
#include "lab/app/view/picture.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/steps/frame.h"
#include "lab/pictures/picture.h"

/* A chart with a limit starts this long before the first event. */
#define LEAD_NS (5 * SECOND_NS)
/* A metric's description labels Watch's chart only if it also fits a phone. */
#define MAX_DESCRIPTION_COLUMNS 32

static bool is_at_risk(const struct chart *chart)
{
    return chart->metric.flags & METRIC_AT_RISK;
}

/* --- Samples ---------------------------------------------------------------------------------- */

static int64_t get_metric_value(const struct chart *metric, uint64_t time_ns)
{
    uint32_t index = look_sample_at(metric, time_ns);
    if (index < metric->first || metric->count == 0)
        return UI_NO_VALUE;
    return metric->samples[index < metric->count ? index : metric->count - 1];
}

static bool is_near_loss(int64_t at_risk, int64_t lost)
{
    return at_risk > 0 && 20 * llabs(at_risk - lost) <= lost;
}

static struct panel_sample read_metric_sample(const struct panel_run *run,
                                              const struct panel_chart *chart, uint32_t index)
{
    const struct lesson_series *series = run->samples;
    const struct chart *metric = series->metric;
    struct panel_sample sample = series->status.read(&series->status, chart, index);
    sample.limit = series->limit;
    sample.value = get_metric_value(metric, sample.time_ns);
    if (index + 1 == run->count && series->present && series->present->known)
        sample.value = series->present->value.number;
    /* A missing latency is recorded as 0, and opening the connections must not set the scale. */
    if (chart->shape == PANEL_LATENCY && (sample.value == 0 || sample.time_ns <= SECOND_NS))
        sample.value = UI_NO_VALUE;
    if (!is_at_risk(metric))
        return sample;
    /* The peak lies between two samples, so the loss gives its exact height. Afterwards, a data
     * store that is down keeps reporting the writes that it has lost. */
    if (index > 0 && sample.lost > 0) {
        const struct panel_sample earlier = series->status.read(&series->status, chart, index - 1);
        const int64_t previous = get_metric_value(metric, earlier.time_ns);
        if (sample.value == previous && is_near_loss(previous, sample.lost)) {
            sample.value = 0;
        } else if (earlier.lost == 0 && index + 1 < run->count &&
                   (is_near_loss(previous, sample.lost) ||
                    is_near_loss(sample.value, sample.lost))) {
            sample.value = sample.lost;
            sample.lost = 0;
        }
    }
    if (series->limit) /* The colors then show only where the limit was passed. */
        sample.lost = 0;
    sample.is_down &= sample.value == 0; /* An outage alone does not make any write safe. */
    return sample;
}

struct panel_run lesson_chart_make_run(const struct lesson_series *series)
{
    if (!series->metric)
        return series->status;
    return (struct panel_run){read_metric_sample, series, .count = series->status.count};
}

/* --- Choosing --------------------------------------------------------------------------------- */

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
        if (score > best_score && !session_hidden(frame->model->session, chart->name)) {
            best = chart;
            best_score = score;
        }
    }
    return best;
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

static void set_present_value(struct lesson_series *series, const struct look *snapshot,
                              const char *metric)
{
    const struct metric_name name = metric_name_of(metric);
    const struct code_fact *fact = flow_find_table_fact(snapshot, &name);
    series->present = look_figure(snapshot, metric);
    if (series->present || !fact)
        return;

    series->table_count = (struct figure){.known = true, .value.number = fact->value};
    series->present = &series->table_count;
}

/* Without a watched metric, this returns false and prepares the sides for a status chart. */
static bool choose_watched_chart(struct lesson_chart *to, struct frame_context *frame,
                                 const struct annotation *line)
{
    const struct chart *last = chart_of(frame, line, frame->sides - 1);
    bool is_watched = last && chart_of(frame, line, 0);
    for (unsigned side = 0; side < frame->sides; side++) {
        const struct look *snapshot = frame->looks[side];
        to->sides[side] = (struct lesson_series){
            .status = panel_make_status_run(&snapshot->status, &snapshot->tracks.status)};
        if (is_watched) {
            to->sides[side].metric = chart_of(frame, line, side);
            set_present_value(&to->sides[side], snapshot, last->name);
        }
    }
    if (is_watched) {
        to->chart = panel_make_metric_chart(last->name, (enum unit)last->unit);
        to->chart.label.in[frame->model->language] = heading_of(frame, line, last);
    }
    return is_watched;
}

bool lesson_chart_choose_for_why(struct lesson_chart *to, struct frame_context *frame,
                                 const struct annotation *line)
{
    if (frame->looks[0]->now_ns < LESSON_CHART_MIN_NS || !choose_watched_chart(to, frame, line))
        return false;
    for (unsigned side = 0; line && side < frame->sides; side++)
        if (lesson_chart_limit(line, to->chart.unit, &to->sides[side].limit))
            to->chart.limit_label = line->limit_label;
    return true;
}

static const struct annotation *find_chart_line(const struct model *model, enum lesson_step step)
{
    if (flow_of(model)->mode == FLOW_REVIEW)
        return NULL;
    return lesson_annotation(flow_text(model), ANNOTATION_CHART, step, flow_part(model, step), 0);
}

static const char *choose_watch_title(struct frame_context *frame, const struct chart *metric)
{
    char label[PANEL_LABEL_BYTES] = "";
    const char *description = heading_of(frame, NULL, metric);
    if (ui_width(description) <= MAX_DESCRIPTION_COLUMNS && strcmp(description, metric->name) != 0)
        return description;
    if (append_metric_label(&TEXT(label), frame->looks[0], &metric->metric, frame->model->language))
        return frame_context_print(frame, "%s", label);
    return metric->name;
}

/* Without a `chart` line of its own, Watch takes only the metric of Why's line, because that line's
 * heading and limit may give the answer away. */
bool lesson_chart_choose_for_watch(struct lesson_chart *to, struct frame_context *frame)
{
    const struct model *model = frame->model;
    const struct annotation *line = find_chart_line(model, STEP_WATCH);
    if (!frame->current.question || frame->unanswered || frame->picture->has_time_axis ||
        (frame->sides > 1 && frame->picture->draws_all_cases) ||
        flow_timeline_end(model) < LESSON_CHART_MIN_NS)
        return false;
    if (line)
        return choose_watched_chart(to, frame, line);
    const unsigned flags = flow_tally_metric(frame->current.question).flags;
    /* Why may chart the cause of an outage, but the question is about the requests served. */
    const bool asks_about_outage = flags & METRIC_DOWNTIME;
    if (choose_watched_chart(to, frame, find_chart_line(model, STEP_EXPLAIN)) &&
        (!asks_about_outage || (to->chart.metric_flags & METRIC_THROUGHPUT))) {
        to->chart.label.in[model->language] = choose_watch_title(frame, to->sides[0].metric);
        return true;
    }

    enum status_field field = STATUS_THROUGHPUT;
    if (flags & METRIC_LATENCY)
        field = STATUS_LATENCY;
    to->chart = panel_make_status_chart(frame->looks[0], field);
    to->sides[0].metric = to->sides[1].metric = NULL;
    return (flags & (METRIC_DOWNTIME | METRIC_OUTAGE)) ||
           (look_user(frame->looks[0]) && frame->picture != &picture_keys);
}

/* --- Drawing ---------------------------------------------------------------------------------- */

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
                               unsigned side)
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
    uint64_t start_ns = 0;
    if (i > 0) {
        const struct system_status *from = &history->samples[i - 1], *to = from + 1;
        start_ns = from->now_ns + (to->now_ns - from->now_ns) *
                                      (uint64_t)(surviving_writes - from->acked) /
                                      (uint64_t)(to->acked - from->acked);
    }
    if (start_ns + SECOND_NS > frame->fault_ns)
        return NULL;
    char length[32];
    ui_format_time(length, sizeof length, frame->fault_ns - start_ns, frame->model->language);
    return frame_context_print(
        frame, tr(frame->model->language, "data-loss window %s", "유실 구간 %s"), length);
}

/* The two halves match those of the picture. */
static struct rect case_area(const struct canvas *canvas, struct rect area, unsigned side)
{
    const int columns = (area.columns - (canvas->large ? 4 : 2)) / 2;
    return (struct rect){area.row, area.column + (side ? area.columns - columns : 0), area.rows,
                         columns};
}

void lesson_chart_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       struct panel *panel, const struct lesson_chart *chart, unsigned side_mask)
{
    const bool is_pair = frame->sides > 1 && side_mask == LESSON_ALL_SIDES;
    panel->charts[0] = chart->chart;
    panel->chart_count = 1;
    panel->run_count = (int)frame->sides;
    panel_draw_event_line(canvas, (struct rect){area.row, area.column, 1, area.columns}, panel);
    area.row++;
    area.rows--;

    for (unsigned side = 0; side < frame->sides; side++) {
        if (!(side_mask >> side & 1))
            continue;
        for (unsigned i = 0; i < frame->sides; i++) {
            panel->runs[i] = lesson_chart_make_run(&chart->sides[side ^ i]);
            panel->runs[i].baseline_ns = frame->fault_ns;
        }
        panel_draw_cards(canvas, is_pair ? case_area(canvas, area, side) : area, panel);
    }
}

void lesson_chart_draw_still(struct frame_context *frame, struct canvas *canvas, struct rect area,
                             const struct lesson_chart *chart, unsigned side_mask, bool names_cases)
{
    const struct schedule *schedule = &flow_of(frame->model)->schedule;
    const uint64_t first_ns = schedule->count ? schedule->events[0].time_ns : 0;
    struct panel panel = {.window.end_ns = frame->looks[0]->now_ns, .is_still = true};
    /* If the chart ends with its first event, then all that matters happened before it. */
    if (chart->chart.limit_label && first_ns > LEAD_NS && first_ns + LEAD_NS < panel.window.end_ns)
        panel.window.start_ns = (first_ns - LEAD_NS) / SECOND_NS * SECOND_NS;
    timeline_fill_panel(frame, &panel);
    for (unsigned side = 0; names_cases && side < frame->sides; side++) {
        if (!(side_mask >> side & 1))
            continue;
        const struct rect own = frame->sides > 1 && side_mask == LESSON_ALL_SIDES
                                    ? case_area(canvas, area, side)
                                    : area;
        const char *window = loss_window(frame, chart->sides[side].metric, side);
        int end = own.column + own.columns;
        int column = ui_text_ellipsis(canvas, own.row, own.column, end, STYLE_STRONG,
                                      frame->sides > 1 ? frame->case_names[side] : "");
        ui_right(canvas, own.row, end, STYLE_BAD, UI_FIT(end - column - 2, window));
    }
    area.row += names_cases;
    area.rows -= names_cases;
    lesson_chart_draw(frame, canvas, area, &panel, chart, side_mask);
}
