/* Compares two variants on measurements that are aggregated over all clients and hosts. */
#include "lab/app/compare/variant_text.h"

#include <stdio.h>

#include "lab/app/numbers/figures.h"

#define TENTH_PERCENT (PERCENT_ONE / 10)

enum aggregation {
    SUM_OF_CLIENTS,
    MAX_OF_CLIENTS,
    SHARE_OF_CLIENTS,
    SUM_OF_MACHINES,
    COUNT_OF_MACHINES
};

/* The measurements in display order, except that larger differences are listed first. */
static const struct cost_metric {
    enum aggregation aggregation;
    const char *metric;
    const char *label[LANGUAGES];
} cost_metrics[] = {{SUM_OF_CLIENTS, "refused", {"refused", "거절"}},
                    {SHARE_OF_CLIENTS, "acked", {"success rate", "성공률"}},
                    {SUM_OF_CLIENTS, "timed_out", {"timed out", "타임아웃"}},
                    {MAX_OF_CLIENTS, "latency_p99", {"overall p99", "전체 p99"}},
                    {MAX_OF_CLIENTS, "latency_p50", {"overall p50", "전체 p50"}},
                    {SUM_OF_MACHINES, "disk_written", {"disk writes", "디스크 쓰기"}},
                    {SUM_OF_CLIENTS, "bytes", {"network traffic", "네트워크 전송량"}},
                    {COUNT_OF_MACHINES, "", {"hosts", "호스트"}}};

_Static_assert(sizeof cost_metrics / sizeof *cost_metrics + 1 == COMPARISON_ITEMS_MAX,
               "the number comes before them");

static bool is_aggregated_component(const struct part *component, enum aggregation aggregation)
{
    return aggregation < SUM_OF_MACHINES ? part_is_user(component)
                                         : component->kind == KIND_MACHINE;
}

/* Reads one component's metric. Returns false if it is unknown or hidden. */
static bool read_component_metric(const struct look *snapshot, const struct part *component,
                                  const char *metric, struct value *value)
{
    const struct figure *figure = look_figure_of(snapshot, component, metric);
    bool known = figure && figure->known && !figure->hidden;
    *value = known ? figure->value : (struct value){0};
    return known;
}

/* Computes the success rate of all finished requests and messages. It is rounded down to 0.1%,
 * so 100% means that none failed. */
static bool compute_success_rate(const struct look *snapshot, struct value *value)
{
    static const char *const outcomes[] = {"acked", "deliveries", "refused", "timed_out", "missed"};
    int64_t succeeded = 0, total = 0;
    for (uint32_t i = 0; i < snapshot->part_count; i++)
        for (size_t k = 0;
             part_is_user(&snapshot->parts[i]) && k < sizeof outcomes / sizeof *outcomes; k++) {
            int64_t number = look_number(snapshot, &snapshot->parts[i], outcomes[k]);
            if (metric_is_hidden(snapshot, &snapshot->parts[i], outcomes[k]))
                return false;
            succeeded += k < 2 ? number : 0;
            total += number;
        }
    *value = (struct value){.unit = UNIT_PERCENT};
    if (total > 0)
        value->number = succeeded * (int64_t)(100 * PERCENT_ONE / TENTH_PERCENT) / total *
                        (int64_t)TENTH_PERCENT;
    return total > 0;
}

static bool aggregate_cost_metric(const struct look *snapshot,
                                  const struct cost_metric *cost_metric, struct value *value)
{
    bool known = false;
    *value = (struct value){.unit = UNIT_COUNT};
    if (cost_metric->aggregation == SHARE_OF_CLIENTS)
        return compute_success_rate(snapshot, value);
    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        const struct part *component = &snapshot->parts[i];
        struct value component_value;
        if (!is_aggregated_component(component, cost_metric->aggregation))
            continue;
        if (metric_is_hidden(snapshot, component, cost_metric->metric))
            return false;
        if (cost_metric->aggregation == COUNT_OF_MACHINES)
            component_value = (struct value){.unit = UNIT_COUNT, .number = 1};
        else if (!read_component_metric(snapshot, component, cost_metric->metric, &component_value))
            continue;
        known = true;
        value->unit = component_value.unit;
        if (cost_metric->aggregation != MAX_OF_CLIENTS)
            value->number += component_value.number;
        else if (component_value.number > value->number)
            value->number = component_value.number;
    }
    return known;
}

static int64_t absolute_difference(const struct model *model, const struct part *component,
                                   const char *metric)
{
    const struct look *other = comparison_snapshot(model, 1);
    int64_t a = look_number(comparison_snapshot(model, 0), component, metric);
    int64_t b = look_number(other, look_part(other, component->name), metric);
    return a < b ? b - a : a - b;
}

/* Lists the clients that account for the difference, such as "batch". The list is left empty if
 * all of them do. */
static void append_differing_clients(const struct model *model, const char *metric, struct text *to)
{
    const struct look *snapshot = comparison_snapshot(model, 0);
    uint32_t differing_count = 0, client_count = 0;
    int64_t total = 0;
    for (uint32_t i = 0; i < snapshot->part_count; i++)
        if (part_is_user(&snapshot->parts[i]))
            total += absolute_difference(model, &snapshot->parts[i], metric);
    for (uint32_t i = 0; i < snapshot->part_count && total; i++) {
        const struct part *component = &snapshot->parts[i];
        if (!part_is_user(component))
            continue;
        client_count++;
        if (absolute_difference(model, component, metric) < total / 10 + 1)
            continue;
        text_add(to, differing_count++ ? ", " : "");
        text_add(to, component->name);
    }
    if (differing_count == client_count)
        text_clear(to);
}

/* A difference of more than 25%, or from zero, is large. For the success rate, the failure rates
 * are compared. */
static enum difference_size classify_difference(const struct cost_metric *cost_metric,
                                                const struct value values[2])
{
    int64_t full_rate =
        cost_metric->aggregation == SHARE_OF_CLIENTS ? (int64_t)(100 * PERCENT_ONE) : 0;
    int64_t a = full_rate ? full_rate - values[0].number : values[0].number;
    int64_t b = full_rate ? full_rate - values[1].number : values[1].number;
    int64_t min = a < b ? a : b, max = a < b ? b : a;
    return min == max ? DIFFERENCE_NONE : max > min + min / 4 ? DIFFERENCE_LARGE : DIFFERENCE_SMALL;
}

static bool make_cost_item(const struct model *model, const struct cost_metric *cost_metric,
                           struct comparison_item *item)
{
    struct value values[2];
    struct text clients = TEXT(item->clients);
    for (unsigned side = 0; side < 2; side++)
        if (!aggregate_cost_metric(comparison_snapshot(model, side), cost_metric, &values[side]))
            return false;
    /* Omit a measurement that is 0 in both variants. */
    if (values[0].number == 0 && values[1].number == 0)
        return false;
    for (unsigned side = 0; side < 2; side++) {
        struct text value_text = TEXT_CLEARED(item->values[side]);
        figures_add_beside(&value_text, model, &values[side], &values[!side]);
    }
    text_clear(&clients);
    if (cost_metric->aggregation == SUM_OF_CLIENTS || cost_metric->aggregation == MAX_OF_CLIENTS)
        append_differing_clients(model, cost_metric->metric, &clients);
    snprintf(item->label, sizeof item->label, "%s", cost_metric->label[model->language]);
    item->difference = classify_difference(cost_metric, values);
    item->metric = cost_metric->metric;
    return true;
}

/* Disk writes are omitted while any component hides its metrics, because a disk with no writes
 * would reveal the answer about what is persisted. */
static bool is_cost_metric_hidden(const struct model *model, const struct cost_metric *cost_metric)
{
    const struct look *snapshot = comparison_snapshot(model, 0);
    for (uint32_t i = 0; i < snapshot->part_count && cost_metric->aggregation == SUM_OF_MACHINES;
         i++)
        if (snapshot->parts[i].hides)
            return true;
    return false;
}

unsigned comparison_list_costs(const struct model *model, struct comparison_item *items)
{
    static const enum difference_size order[] = {DIFFERENCE_LARGE, DIFFERENCE_SMALL,
                                                 DIFFERENCE_NONE};
    struct comparison_item unsorted[COMPARISON_ITEMS_MAX];
    unsigned found = 0, count = 0;
    for (size_t i = 0; i < sizeof cost_metrics / sizeof *cost_metrics; i++)
        found += !is_cost_metric_hidden(model, &cost_metrics[i]) &&
                 make_cost_item(model, &cost_metrics[i], &unsorted[found]);
    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        for (unsigned k = 0; k < found; k++)
            if (unsorted[k].difference == order[i])
                items[count++] = unsorted[k];
    return count;
}

void comparison_set_loss_clients(const struct model *model, struct comparison_item *item)
{
    struct text clients = TEXT_CLEARED(item->clients);
    append_differing_clients(model, "lost", &clients);
}
