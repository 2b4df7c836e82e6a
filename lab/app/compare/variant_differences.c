/* Compares two variants on measurements that are aggregated over all clients and hosts. */
#include "lab/app/compare/variant_text.h"

#include <stdio.h>

#include "lab/app/numbers/figures.h"

#define TENTH (PERCENT_ONE / 10)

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

_Static_assert(sizeof cost_metrics / sizeof *cost_metrics + 1 == TWINS_ITEMS,
               "the number comes before them");

static bool is_aggregated_component(const struct part *part, enum aggregation aggregation)
{
    return aggregation < SUM_OF_MACHINES ? part_is_user(part) : part->kind == KIND_MACHINE;
}

/* Reads one component's metric. Returns false if it is unknown or hidden. */
static bool read_component_metric(const struct look *look, const struct part *part,
                                  const char *metric, struct value *value)
{
    const struct figure *figure = look_figure_of(look, part, metric);
    bool known = figure && figure->known && !figure->hidden;
    *value = known ? figure->value : (struct value){0};
    return known;
}

/* Computes the success rate of all finished requests and messages. It is rounded down to 0.1%,
 * so 100% means that none failed. */
static bool compute_success_rate(const struct look *look, struct value *value)
{
    static const char *const outcomes[] = {"acked", "deliveries", "refused", "timed_out", "missed"};
    int64_t succeeded = 0, all = 0;
    for (uint32_t i = 0; i < look->part_count; i++)
        for (size_t k = 0; part_is_user(&look->parts[i]) && k < sizeof outcomes / sizeof *outcomes;
             k++) {
            int64_t number = look_number(look, &look->parts[i], outcomes[k]);
            if (metric_is_hidden(look, &look->parts[i], outcomes[k]))
                return false;
            succeeded += k < 2 ? number : 0;
            all += number;
        }
    *value = (struct value){.unit = UNIT_PERCENT};
    if (all > 0)
        value->number = succeeded * (int64_t)(100 * PERCENT_ONE / TENTH) / all * (int64_t)TENTH;
    return all > 0;
}

static bool aggregate_cost_metric(const struct look *look, const struct cost_metric *cost_metric,
                                  struct value *value)
{
    bool known = false;
    *value = (struct value){.unit = UNIT_COUNT};
    if (cost_metric->aggregation == SHARE_OF_CLIENTS)
        return compute_success_rate(look, value);
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        struct value own;
        if (!is_aggregated_component(part, cost_metric->aggregation))
            continue;
        if (metric_is_hidden(look, part, cost_metric->metric))
            return false;
        if (cost_metric->aggregation == COUNT_OF_MACHINES)
            own = (struct value){.unit = UNIT_COUNT, .number = 1};
        else if (!read_component_metric(look, part, cost_metric->metric, &own))
            continue;
        known = true;
        value->unit = own.unit;
        if (cost_metric->aggregation != MAX_OF_CLIENTS)
            value->number += own.number;
        else if (own.number > value->number)
            value->number = own.number;
    }
    return known;
}

static int64_t apart(const struct model *model, const struct part *part, const char *metric)
{
    const struct look *other = twins_look_of(model, 1);
    int64_t a = look_number(twins_look_of(model, 0), part, metric);
    int64_t b = look_number(other, look_part(other, part->name), metric);
    return a < b ? b - a : a - b;
}

/* Lists the clients that account for the difference, such as "batch". The list is left empty if
 * all of them do. */
static void append_differing_clients(const struct model *model, const char *metric, struct text *to)
{
    const struct look *look = twins_look_of(model, 0);
    uint32_t differ = 0, users = 0;
    int64_t all = 0;
    for (uint32_t i = 0; i < look->part_count; i++)
        if (part_is_user(&look->parts[i]))
            all += apart(model, &look->parts[i], metric);
    for (uint32_t i = 0; i < look->part_count && all; i++) {
        const struct part *part = &look->parts[i];
        if (!part_is_user(part))
            continue;
        users++;
        if (apart(model, part, metric) < all / 10 + 1)
            continue;
        text_add(to, differ++ ? ", " : "");
        text_add(to, part->name);
    }
    if (differ == users)
        text_clear(to);
}

/* A difference of more than 25%, or from zero, is large. For the success rate, the failure rates
 * are compared. */
static enum twins_apart classify_difference(const struct cost_metric *cost_metric,
                                            const struct value values[2])
{
    int64_t all = cost_metric->aggregation == SHARE_OF_CLIENTS ? (int64_t)(100 * PERCENT_ONE) : 0;
    int64_t a = all ? all - values[0].number : values[0].number;
    int64_t b = all ? all - values[1].number : values[1].number;
    int64_t min = a < b ? a : b, max = a < b ? b : a;
    return min == max ? APART_SAME : max > min + min / 4 ? APART_FAR : APART_NEAR;
}

static bool make_cost_item(const struct model *model, const struct cost_metric *cost_metric,
                           struct twins_item *item)
{
    struct value values[2];
    struct text who = TEXT(item->who);
    for (unsigned side = 0; side < 2; side++)
        if (!aggregate_cost_metric(twins_look_of(model, side), cost_metric, &values[side]))
            return false;
    /* Omit a measurement that is 0 in both variants. */
    if (values[0].number == 0 && values[1].number == 0)
        return false;
    for (unsigned side = 0; side < 2; side++) {
        struct text words = TEXT_CLEARED(item->words[side]);
        figures_add_beside(&words, model, &values[side], &values[!side]);
    }
    text_clear(&who);
    if (cost_metric->aggregation == SUM_OF_CLIENTS || cost_metric->aggregation == MAX_OF_CLIENTS)
        append_differing_clients(model, cost_metric->metric, &who);
    snprintf(item->label, sizeof item->label, "%s", cost_metric->label[model->language]);
    item->apart = classify_difference(cost_metric, values);
    item->metric = cost_metric->metric;
    return true;
}

/* Disk writes are omitted while any component hides its metrics, because a disk with no writes
 * would reveal the answer about what is persisted. */
static bool is_cost_metric_hidden(const struct model *model, const struct cost_metric *cost_metric)
{
    const struct look *look = twins_look_of(model, 0);
    for (uint32_t i = 0; i < look->part_count && cost_metric->aggregation == SUM_OF_MACHINES; i++)
        if (look->parts[i].hides)
            return true;
    return false;
}

unsigned twins_costs(const struct model *model, struct twins_item *items)
{
    static const enum twins_apart order[] = {APART_FAR, APART_NEAR, APART_SAME};
    struct twins_item all[TWINS_ITEMS];
    unsigned found = 0, count = 0;
    for (size_t i = 0; i < sizeof cost_metrics / sizeof *cost_metrics; i++)
        found += !is_cost_metric_hidden(model, &cost_metrics[i]) &&
                 make_cost_item(model, &cost_metrics[i], &all[found]);
    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        for (unsigned k = 0; k < found; k++)
            if (all[k].apart == order[i])
                items[count++] = all[k];
    return count;
}

void twins_who_lost(const struct model *model, struct twins_item *item)
{
    struct text who = TEXT_CLEARED(item->who);
    append_differing_clients(model, "lost", &who);
}
