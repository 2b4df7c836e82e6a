/* Computes the charts, figures and strips of a live row from its samples. See charts.h. */
#include "lab/app/explore/live/charts.h"

#include <assert.h>

#include "lab/app/numbers/figures.h"
#include "lab/tui/ui/diagram.h"
#include "sim/engine/minmax.h"

#define MAX_COLUMN_NS     (1500 * MS_NS) /* Wider columns would hide a short outage. */
#define SLOW_FACTOR       2 /* Above this multiple of its baseline, a latency is amber. */
#define BASELINE_HEADROOM 2 /* The scale leaves room above a normal latency. */
#define AXIS_MARGIN       2 /* These columns stay visible to the left of the playhead. */

/* --- The axis --------------------------------------------------------------------------------- */

/* A column holds whole samples, so the bars keep their shape while the axis scrolls. */
static uint64_t choose_column_ns(const struct player *player, int columns)
{
    const struct experiment_plan *plan = &player->rows[0]->run.plan;
    uint64_t settle_ns = plan->fault_count || player->has_outcome
                             ? plan_get_settle_ns(player->experiment, plan)
                             : player->experiment->settle_ns;
    uint64_t column_ns =
        max_u64(min_u64(player->experiment->length_ns / 2 / (uint64_t)columns, MAX_COLUMN_NS),
                settle_ns * 4 / 3 / (uint64_t)columns);
    if (column_ns <= LIVE_TICK_NS)
        return LIVE_TICK_NS;
    if (column_ns <= LOOK_SAMPLE_NS / 2)
        return LOOK_SAMPLE_NS / 2;
    return (column_ns + LOOK_SAMPLE_NS - 1) / LOOK_SAMPLE_NS * LOOK_SAMPLE_NS;
}

struct live_axis live_axis_make(const struct player *player, int columns)
{
    assert(columns > 0 && columns <= STATUS_POINTS_MAX);
    struct live_axis axis = {.column_ns = choose_column_ns(player, columns), .count = columns};
    int first = ui_min(live_axis_find_column(&axis, max_u64(player->axis_ns, player->shown_ns)) -
                           (columns - 1 - columns / 12),
                       live_axis_find_column(&axis, player->shown_ns) - AXIS_MARGIN);
    axis.first = ui_max(first, 0);
    return axis;
}

int live_axis_find_column(const struct live_axis *axis, uint64_t time_ns)
{
    return (int)((int64_t)(time_ns / axis->column_ns) - axis->first);
}

/* --- Choosing --------------------------------------------------------------------------------- */

static int find_plot_line(const struct explore *explore, enum plot_slot slot)
{
    const struct experiment *experiment = explore->experiment;
    for (int i = experiment->plot_count; i-- > 0;)
        if (experiment->plots[i].slot == slot &&
            plan_meets_filter(experiment, &explore->position.plan, explore->position.tab,
                              &experiment->plots[i].when))
            return i;
    return EXPERIMENT_NONE;
}

static bool can_lose_data(const struct look *snapshot)
{
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if ((part_is_user(component) && component->writes) || component->kept.acked > 0)
            return true;
    return snapshot->status.values[STATUS_LOST] > 0 ||
           snapshot->status.lost_unit == STATUS_DELIVERIES;
}

static struct live_chart choose_status_chart(const struct look *snapshot, enum plot_slot slot)
{
    enum { FAILED = PLOT_CHARTS, WRONG, DELIVERED };
    static const struct live_chart charts[] = {
        [PLOT_LOST] = {LIVE_CHART_SPIKES, EXPERIMENT_NONE, STATUS_LOST, .counts_loss = true,
                       .label = {{"Data lost", "데이터 유실"}}, .short_label = {{"Lost", "유실"}}},
        [PLOT_LATENCY] = {LIVE_CHART_LATENCY, EXPERIMENT_NONE, STATUS_LATENCY,
                          .label = {{"Latency p99", "지연 시간 p99"}},
                          .short_label = {{"p99", "지연 p99"}}},
        [PLOT_CAPACITY] = {LIVE_CHART_LEVEL, EXPERIMENT_NONE, STATUS_THROUGHPUT, SENSE_BENEFIT,
                           .label = {{"Requests served", "처리한 요청"}},
                           .short_label = {{"Served", "처리량"}}},
        [FAILED] = {LIVE_CHART_SPIKES, EXPERIMENT_NONE, STATUS_FAILURES,
                    .label = {{"Failed requests", "실패한 요청"}},
                    .short_label = {{"Failed", "실패"}}},
        [WRONG] = {LIVE_CHART_SPIKES, EXPERIMENT_NONE, STATUS_LOST,
                   .label = {{"Wrong data", "정합성 오류"}}, .short_label = {{"Wrong", "오류"}}},
        [DELIVERED] = {LIVE_CHART_LEVEL, EXPERIMENT_NONE, STATUS_THROUGHPUT, SENSE_BENEFIT,
                       .label = {{"Deliveries", "메시지 전달"}},
                       .short_label = {{"Deliveries", "전달"}}}};
    if (snapshot && slot == PLOT_LOST && status_is_wrong(&snapshot->status))
        return charts[WRONG];
    if (snapshot && slot == PLOT_LOST && !can_lose_data(snapshot))
        return charts[FAILED];
    if (snapshot && slot == PLOT_CAPACITY && look_user(snapshot) && look_user(snapshot)->stays)
        return charts[DELIVERED];
    return charts[slot];
}

bool live_chart_choose(struct live_chart *chart, const struct explore *explore, enum plot_slot slot)
{
    const struct look *snapshot =
        explore->player.snapshot ? &explore->player.snapshot->current : NULL;
    int index = find_plot_line(explore, slot);
    for (int other = PLOT_CHARTS; slot == PLOT_STRIP && index == EXPERIMENT_NONE && other-- > 0;)
        if (live_chart_choose(chart, explore, (enum plot_slot)other))
            return true;
    if (index == EXPERIMENT_NONE) {
        *chart = choose_status_chart(snapshot, slot == PLOT_STRIP ? PLOT_CAPACITY : slot);
        bool has_user = !snapshot;
        for (uint32_t i = 0; snapshot && i < snapshot->part_count; i++)
            has_user |= part_is_user(&snapshot->parts[i]);
        return has_user;
    }
    const struct experiment_plot *plot = &explore->experiment->plots[index];
    if (plot->probe == EXPERIMENT_NONE)
        return false;
    const struct metric_name metric =
        metric_name_of(explore->experiment->probes[plot->probe].metric);
    *chart = (struct live_chart){LIVE_CHART_LEVEL,      index,
                                 .sense = metric.sense, .metric_flags = metric.flags,
                                 .label = plot->label,  .short_label = plot->label};
    chart->counts_loss =
        (metric.flags & METRIC_DATA_LOSS) || word_listed(metric.name, "lost missed");
    if (slot == PLOT_LOST)
        chart->shape = LIVE_CHART_SPIKES;
    else if (slot == PLOT_LATENCY || (metric.flags & METRIC_LATENCY))
        chart->shape = LIVE_CHART_LATENCY;
    return true;
}

/* --- Values ----------------------------------------------------------------------------------- */

static int64_t get_raw_value(const struct live_chart *chart, const struct live_sample *sample)
{
    return chart->plot == EXPERIMENT_NONE ? sample->status[chart->field]
                                          : sample->values[chart->plot];
}

/* Rates cover the last second, so early in an outage they would still describe the time before
 * it. Likewise, a Redis server that is down still reports the writes that it had at risk. */
static int64_t get_chart_value(const struct live_chart *chart, const struct live_sample *sample)
{
    bool is_status = chart->plot == EXPERIMENT_NONE;
    int64_t value = get_raw_value(chart, sample);
    if (chart->shape == LIVE_CHART_LATENCY) {
        bool is_unknown =
            value == UI_NO_VALUE || (is_status && sample->response != STATUS_RESPONDING);
        bool is_silent = sample->response > STATUS_RESPONDING && sample->offered > 0;
        if (sample->is_down || (is_unknown && is_silent))
            return UI_NO_RESPONSE;
        return is_unknown ? UI_NO_VALUE : value;
    }
    if (chart->shape == LIVE_CHART_LEVEL && sample->is_down &&
        (is_status || (chart->metric_flags & (METRIC_AT_RISK | METRIC_THROUGHPUT))))
        return 0;
    return value;
}

/* Returns 0 if the chart has no total. */
static int64_t get_chart_total(const struct live_chart *chart, const struct live_sample *sample)
{
    if (chart->shape != LIVE_CHART_LEVEL)
        return 0;
    int64_t total = chart->plot == EXPERIMENT_NONE ? sample->offered : sample->totals[chart->plot];
    return total > 0 ? total : 0;
}

/* Returns the value just before the first fault, or 0. */
static int64_t find_baseline_value(const struct live_chart *chart, const struct live_row *row)
{
    const struct experiment_plan *plan = &row->shown.plan;
    uint64_t count = plan->fault_count ? plan->faults[0].time_ns / LOOK_SAMPLE_NS : 0;
    int64_t value =
        count ? get_chart_value(chart, live_row_get_sample(row, (uint32_t)count - 1)) : 0;
    return value == UI_NO_VALUE || value == UI_NO_RESPONSE ? 0 : value;
}

static enum style get_chart_style(const struct live_chart *chart, const struct live_sample *sample,
                                  int64_t baseline)
{
    int64_t value = get_chart_value(chart, sample), total = get_chart_total(chart, sample);
    if (value == UI_NO_VALUE || (chart->metric_flags & METRIC_AT_RISK))
        return STYLE_FLOW;
    if (chart->shape == LIVE_CHART_SPIKES || value == UI_NO_RESPONSE)
        return value > 0 ? STYLE_BAD : STYLE_FLOW;
    if (chart->shape == LIVE_CHART_LATENCY)
        return value >= (int64_t)SECOND_NS || (baseline && value / SLOW_FACTOR > baseline)
                   ? STYLE_WARN
                   : STYLE_FLOW;
    if (value == 0 && sample->is_down && chart->sense != SENSE_HARM)
        return STYLE_BAD;
    if (chart->plot == EXPERIMENT_NONE)
        return sample->is_underserving ? STYLE_WARN : STYLE_FLOW;
    if (chart->sense == SENSE_BENEFIT)
        return value < (total ? total - total / 10 : baseline / 2) ? STYLE_WARN : STYLE_FLOW;
    return total ? ui_utilization_style(value, total) : STYLE_FLOW;
}

int64_t live_chart_find_max_at_risk(const struct explore *explore)
{
    const struct player *player = &explore->player;
    struct live_chart strip;
    int64_t max = 0;
    if (!live_chart_choose(&strip, explore, PLOT_STRIP) || !(strip.metric_flags & METRIC_AT_RISK))
        return 0;
    for (int i = 0; i < player->row_count; i++)
        for (uint32_t k = 0;
             player_shows_row(player, player->rows[i]) && k <= player->rows[i]->shown_sample_count;
             k++) {
            int64_t value = get_chart_value(&strip, live_row_get_sample(player->rows[i], k));
            max = value > max ? value : max;
        }
    return max;
}

/* --- Figures ---------------------------------------------------------------------------------- */

static void append_chart_amount(struct text *to, const struct live_chart *chart,
                                const struct live_row *row, int64_t number, enum language language)
{
    struct value value = {.unit = chart->shape == LIVE_CHART_LATENCY ? UNIT_DURATION : UNIT_COUNT,
                          .number = number};
    if (chart->plot != EXPERIMENT_NONE && row->units[chart->plot] != UNIT_PER_SECOND)
        value.unit = row->units[chart->plot];
    explore_append_metric_value(to, chart->metric_flags, value, language);
}

static const char *describe_missing_value(const struct live_sample *sample, int64_t value,
                                          enum language language)
{
    if (value == UI_NO_VALUE)
        return UI_MUTED("-");
    if (sample->response == STATUS_ONLY_ERRORS)
        return tr(language, UI_BAD_BOLD("only errors"), UI_BAD_BOLD("모두 에러"));
    return tr(language, UI_BAD_BOLD("no response"), UI_BAD_BOLD("응답 없음"));
}

void live_chart_append_figure(struct text *to, const struct live_chart *chart,
                              const struct live_row *row, int columns, enum language language)
{
    /* Each has a long and a short form, in which {0} is the figure and {1} what it is compared
     * with. */
    enum { PLAIN, TOTAL, CURRENT, CHANGED, RATE, RATE_SHARE, SHARE };
    static const struct words forms[][2] = {
        [PLAIN] = {{{"{0}", "{0}"}}, {{"{0}", "{0}"}}},
        [TOTAL] = {{{"{0} in total", "누적 {0}건"}}, {{"{0}", "{0}건"}}},
        [CURRENT] = {{{"{0} now", "현재 {0}"}}, {{"{0}", "{0}"}}},
        [CHANGED] = {{{"{0}, was {1}", "{0} (이전 {1})"}}, {{"{0}", "{0}"}}},
        [RATE] = {{{"{0} a second", "초당 {0}건"}}, {{"{0}/s", "{0}/s"}}},
        [RATE_SHARE] = {{{"{0} of {1} a second", "초당 {1}건 중 {0}건"}},
                        {{"{0} of {1}/s", "초당 {0}건"}}},
        [SHARE] = {{{"{0} of {1}", "{0} / {1}"}}, {{"{0}", "{0}"}}}};
    int64_t value = get_chart_value(chart, &row->latest),
            baseline = find_baseline_value(chart, row);
    int64_t total = get_chart_total(chart, &row->latest);
    enum style style = get_chart_style(chart, &row->latest, baseline);
    char amount[64] = "", styled[80] = "", other[64] = "",
         candidates[2][EXPLORE_LABEL_BYTES] = {"", ""};
    int form = total ? SHARE : PLAIN;
    if (value == UI_NO_VALUE || value == UI_NO_RESPONSE) {
        text_add(to, describe_missing_value(&row->latest, value, language));
        return;
    }
    if (chart->shape == LIVE_CHART_SPIKES)
        form = TOTAL;
    else if (chart->shape == LIVE_CHART_LATENCY)
        form = baseline && value / SLOW_FACTOR > baseline ? CHANGED : CURRENT;
    else if (chart->plot == EXPERIMENT_NONE || row->units[chart->plot] == UNIT_PER_SECOND)
        form =
            total && value <= total ? RATE_SHARE : RATE; /* A draining backlog exceeds the load. */
    else if (row->units[chart->plot] == UNIT_PERCENT)
        form = PLAIN;
    append_chart_amount(&TEXT(amount), chart, row, value, language);
    append_chart_amount(&TEXT(other), chart, row, form == CHANGED ? baseline : total, language);
    text_printf(&TEXT(styled), UI_STYLED("%s"),
                UI_LETTER(style == STYLE_FLOW ? STYLE_STRONG : style | STYLE_BOLD), amount);
    for (int i = 0; i < 2; i++)
        TEXT_TEMPLATE(&TEXT(candidates[i]), forms[form][i].in[language], styled, other);
    const char *fitting = UI_FIT(columns, candidates[0], candidates[1]);
    text_add(to, fitting[0] ? fitting : styled);
    if (!fitting[0] && form == RATE_SHARE)
        text_add(to, "/s");
}

/* --- Series ----------------------------------------------------------------------------------- */

/* Data that was missing for a while but came back was never lost, so each total is capped at the
 * lowest later total. */
static void build_spike_series(struct status_series *to, const struct live_chart *chart,
                               const struct live_row *row, const struct live_axis *axis)
{
    int64_t later = get_raw_value(chart, &row->latest);
    memset(to->values, 0, sizeof to->values);
    for (uint32_t i = row->shown_sample_count + 1; later > 0 && i-- > 0;) {
        int64_t earlier = i ? get_raw_value(chart, &row->samples[i - 1]) : 0;
        int column = live_axis_find_column(axis, i * LOOK_SAMPLE_NS);
        earlier = earlier > 0 ? earlier : 0;
        if (column < 0)
            break;
        if (earlier >= later)
            continue;
        to->values[column] += later - earlier;
        to->styles[column] = STYLE_BAD;
        later = earlier;
    }
}

static bool is_worse_point(const struct status_series *series, int column, int64_t value,
                           enum style style)
{
    int64_t other = series->values[column];
    if (value == UI_NO_VALUE || other == UI_NO_VALUE)
        return value != UI_NO_VALUE;
    if (style != series->styles[column])
        return style > series->styles[column];
    return series->series.low_is_worse ? value < other : value > other;
}

/* Iterates backwards, because a loss colors the writes at risk that had piled up before it. */
static void build_level_series(struct status_series *to, const struct live_chart *chart,
                               const struct live_row *row, const struct live_axis *axis)
{
    int64_t baseline = find_baseline_value(chart, row);
    int playhead = to->series.count - 1;
    bool was_lost = false;
    for (uint32_t i = row->shown_sample_count + 1; i-- > 0;) {
        const struct live_sample *sample = live_row_get_sample(row, i),
                                 *next = live_row_get_sample(row, i + 1);
        int64_t value = get_chart_value(chart, sample);
        int last = live_axis_find_column(axis, sample->time_ns - (sample != &row->latest));
        if (last < 0 || (i == 0 && row->shown_sample_count > 1)) /* A rate needs a whole second. */
            break;
        was_lost = (chart->metric_flags & METRIC_AT_RISK) && value > 0 &&
                   (next->status[STATUS_LOST] > sample->status[STATUS_LOST] ||
                    (was_lost && value <= get_chart_value(chart, next)));
        enum style style = was_lost ? STYLE_BAD : get_chart_style(chart, sample, baseline);
        /* The playhead's column must not show an outage beside the figure of a recovered system. */
        if (sample->is_down && !row->latest.is_down)
            last = ui_min(last, playhead - 1);
        for (int column = ui_max(0, live_axis_find_column(axis, i * LOOK_SAMPLE_NS));
             column <= last; column++)
            if (is_worse_point(to, column, value, style)) {
                to->values[column] = value;
                to->styles[column] = (uint8_t)style;
            }
    }
}

static int64_t compute_square_root(int64_t value)
{
    int64_t root = value;
    for (int64_t next = (value + 1) / 2; next < root; next = (root + value / root) / 2)
        root = next;
    return root;
}

/* Latencies get a square-root scale, so that one slow second does not flatten the rest, and a small
 * loss stays visible beside a large one. */
static void scale_chart_series(struct status_series *to, const struct live_chart *chart)
{
    int64_t min = INT64_MAX, *max = &to->series.max;
    for (int64_t *value = to->values; value < to->values + to->series.count; value++) {
        if (*value <= 0 || *value == UI_NO_RESPONSE)
            continue;
        if (chart->shape == LIVE_CHART_LATENCY)
            *value = compute_square_root(*value);
        min = *value < min ? *value : min;
        *max = *value > *max ? *value : *max;
    }
    if (chart->shape == LIVE_CHART_LATENCY && min != INT64_MAX && *max < BASELINE_HEADROOM * min)
        *max = BASELINE_HEADROOM * min;
    for (int i = 0; chart->shape == LIVE_CHART_SPIKES && i < to->series.count; i++)
        if (to->values[i] > 0 && to->values[i] < *max / 3)
            to->values[i] = *max / 3;
}

void live_chart_build_series(struct status_series *to, const struct live_chart *chart,
                             const struct live_row *row, const struct live_axis *axis)
{
    int count = live_axis_find_column(axis, row->latest.time_ns) + 1;
    assert(count > 0 && count <= axis->count);
    to->series = (struct ui_series){.values = to->values,
                                    .count = count,
                                    .span = axis->count,
                                    .max = get_chart_total(chart, &row->latest),
                                    .styles = to->styles,
                                    .low_is_worse = chart->sense == SENSE_BENEFIT};
    for (int i = 0; i < count; i++) {
        to->values[i] = UI_NO_VALUE;
        to->styles[i] = STYLE_FLOW;
    }
    if (chart->shape == LIVE_CHART_SPIKES)
        build_spike_series(to, chart, row, axis);
    else
        build_level_series(to, chart, row, axis);
    scale_chart_series(to, chart);
}
