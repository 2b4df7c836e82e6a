/* Finds the measurements in which two variants really differ. */
#include "lab/app/compare/variant_text.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/model/guide.h"
#include "lab/app/numbers/figures.h"
#include "lab/app/numbers/metric_labels.h"
#include "lab/app/snapshot/variant_snapshots.h"
#include "lab/base/files/alloc.h"
#include "lab/output/price/price.h"
#include "lab/session/snapshot/metric_history.h"
#include "sim/engine/ascii.h"

#define COMPARISON_MIN_PERCENT         2
#define COMPARISON_MIN_LATENCY_PERCENT 20
#define COMPARISON_MIN_SAMPLES         4

static const struct look *comparison_snapshot(const struct model *model, unsigned side)
{
    return &model->twins.looks[twins_variant(model, side)];
}

struct impact comparison_get_impact(const struct model *model, uint32_t variant)
{
    struct impact impact = impact_between(&variants_get_split(model)->impact,
                                          &model->twins.looks[variant].status.impact);
    impact.is_down = false;
    return impact;
}

static bool differs_by_percent(double a, double b, int percent)
{
    return 100 * a < (100 - percent) * b || 100 * b < (100 - percent) * a;
}

/* Random arrivals vary a count by its square root, and a difference within twice that is noise. */
static bool differs_beyond_chance(int64_t a, int64_t b)
{
    const double gap = (double)a - (double)b;
    if (gap * gap <= 4 * ((double)a + (double)b))
        return false;
    return differs_by_percent((double)a, (double)b, COMPARISON_MIN_PERCENT);
}

/* --- The summary ------------------------------------------------------------------------------ */

/* Returns the difference in harm, which is 0 for the downtime, or -1 if chance explains it. */
static double weigh_difference(const struct impact impacts[2], enum impact_figure figure)
{
    /* The downtime counts in tenths of a second, so that a shift of a few requests is no news. */
    const uint64_t step = figure == IMPACT_DOWNTIME ? SECOND_NS / 10 : 1;
    const int64_t a = (int64_t)(impact_get(&impacts[0], figure) / step);
    const int64_t b = (int64_t)(impact_get(&impacts[1], figure) / step);
    /* A single lost or wrong record counts if the other variant has none. */
    const bool breaks_guarantee = (figure == IMPACT_LOST || figure == IMPACT_WRONG) && !a != !b;
    if (!breaks_guarantee && !differs_beyond_chance(a, b))
        return -1;

    const double gap =
        impact_figure_harm(&impacts[0], figure) - impact_figure_harm(&impacts[1], figure);
    return gap < 0 ? -gap : gap;
}

static unsigned list_impact_differences(const struct model *model, struct comparison_item *items)
{
    const struct impact impacts[2] = {comparison_get_impact(model, twins_variant(model, 0)),
                                      comparison_get_impact(model, twins_variant(model, 1))};
    double weights[IMPACT_FIGURES];
    for (enum impact_figure figure = 0; figure < IMPACT_FIGURES; figure++)
        weights[figure] = weigh_difference(impacts, figure);

    for (unsigned count = 0;; count++) {
        enum impact_figure largest = 0;
        for (enum impact_figure figure = 0; figure < IMPACT_FIGURES; figure++)
            if (weights[figure] > weights[largest])
                largest = figure;
        if (weights[largest] < 0)
            return count;

        struct comparison_item *item = &items[count];
        weights[largest] = -1;
        text_add(&TEXT(item->label), impact_labels[largest].title.in[model->language]);
        item->label[0] = ascii_lower(item->label[0]);
        for (unsigned side = 0; side < 2; side++)
            impact_append_value(&TEXT(item->values[side]), &impacts[side], largest,
                                model->language);
    }
}

/* --- A watched metric, the latency and the cost ----------------------------------------------- */

/* A route has no figures in a snapshot, so its metric comes from the chart. */
static bool read_watched_value(const struct look *snapshot, const char *name, struct value *value)
{
    const struct figure *figure = look_figure(snapshot, name);
    const struct chart *chart = snapshot->charts;
    if (figure) {
        *value = figure->value;
        return figure->known && !figure->hidden;
    }
    if (!snapshot->chart_count || chart->hidden || strcmp(chart->name, name) != 0)
        return false;

    value->unit = (enum unit)chart->unit;
    return track_at(&(struct track){.chart = chart, .unit = chart->unit},
                    (uint32_t)(snapshot->now_ns / chart->step_ns) - 1, &value->number);
}

/* A lesson's question, or else a file's first watched metric, says what the variants are about. */
static bool make_watched_item(const struct model *model, struct comparison_item *item)
{
    const char *asked = model->guide ? model->guide->metric(model) : NULL;
    const char *name = asked ? asked : session_watched_name(model->session, 0);
    if (!name)
        return false;

    /* The summary covers the clients, and a counter would include the time before the split. */
    const struct look *snapshot = comparison_snapshot(model, 0);
    const struct metric_name metric = metric_name_of(name);
    const struct metric *row = metric_name_row(snapshot, &metric);
    const struct part *owner = look_part_of(snapshot, name);
    if (!asked && ((owner && part_is_user(owner)) ||
                   (variants_get_split(model)->time_ns && (!row || row->type == METRIC_COUNTER))))
        return false;

    struct value values[2];
    for (unsigned side = 0; side < 2; side++)
        if (!read_watched_value(comparison_snapshot(model, side), name, &values[side]))
            return false;
    if (!append_metric_label(&TEXT(item->label), snapshot, &metric, model->language))
        text_add(&TEXT(item->label), name);
    for (unsigned side = 0; side < 2; side++)
        figures_add_beside(&TEXT(item->values[side]), model, &values[side], &values[!side]);
    /* A gauge, such as the sum of a few rows, does not vary like a count of requests. */
    return differs_by_percent((double)values[0].number, (double)values[1].number,
                              COMPARISON_MIN_PERCENT);
}

static int compare_latencies(const void *a, const void *b)
{
    const int64_t left = *(const int64_t *)a, right = *(const int64_t *)b;
    return (left > right) - (left < right);
}

/* Returns the median of each second's p99 since the split, or 0 if there are too few. A median
 * ignores the spike of a fault, which the summary counts. */
static int64_t find_typical_p99_ns(const struct look *snapshot, uint64_t split_ns)
{
    const struct status_history *history = &snapshot->tracks.status;
    const uint32_t end = status_history_until(history, snapshot->now_ns);
    int64_t *latencies_ns = xmalloc((end + 1) * sizeof *latencies_ns);
    size_t count = 0;
    for (uint32_t i = status_history_until(history, split_ns); i < end; i++)
        if (history->samples[i].response == STATUS_RESPONDING)
            latencies_ns[count++] = history->samples[i].values[STATUS_LATENCY];

    qsort(latencies_ns, count, sizeof *latencies_ns, compare_latencies);
    const int64_t median_ns = count >= COMPARISON_MIN_SAMPLES ? latencies_ns[count / 2] : 0;
    free(latencies_ns);
    return median_ns;
}

static bool make_latency_item(const struct model *model, struct comparison_item *item)
{
    int64_t p99_ns[2];
    text_add(&TEXT(item->label), tr(model->language, "typical p99", "평상시 p99"));
    for (unsigned side = 0; side < 2; side++) {
        p99_ns[side] = find_typical_p99_ns(comparison_snapshot(model, side),
                                           variants_get_split(model)->time_ns);
        figures_add_result(&TEXT(item->values[side]),
                           &(struct value){.unit = UNIT_DURATION, .number = p99_ns[side]},
                           model->language);
    }
    return p99_ns[0] && p99_ns[1] &&
           differs_by_percent((double)p99_ns[0], (double)p99_ns[1], COMPARISON_MIN_LATENCY_PERCENT);
}

static bool make_cost_item(const struct model *model, struct comparison_item *item)
{
    struct cost costs[2];
    text_add(&TEXT(item->label), tr(model->language, "monthly cost", "월 비용"));
    for (unsigned side = 0; side < 2; side++) {
        costs[side] = cost_of_snapshot(prices_get(), comparison_snapshot(model, side));
        money_add_dollars(&TEXT(item->values[side]), costs[side].monthly.cents);
    }
    return costs[0].monthly.cents != costs[1].monthly.cents && !costs[0].too_large_count &&
           !costs[1].too_large_count;
}

unsigned comparison_list_differences(const struct model *model,
                                     struct comparison_item items[COMPARISON_ITEMS_MAX])
{
    /* Any figure of the summary could give away the answer to an open guess. */
    const bool is_shown = !session_hides(model->session);
    unsigned count = is_shown ? list_impact_differences(model, items) : 0;
    /* A file's own variants were written to show its watched metric, unlike a later split. */
    const bool is_from_start = variants_get_split(model)->time_ns == 0;
    count += is_from_start && make_watched_item(model, &items[count]);
    count += is_shown && make_latency_item(model, &items[count]);
    count += make_cost_item(model, &items[count]);
    return count + (!is_from_start && make_watched_item(model, &items[count]));
}
