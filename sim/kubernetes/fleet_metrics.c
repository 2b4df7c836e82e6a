/* Combines the metrics of a fleet's instances. See fleet_metrics.h. */
#include "sim/kubernetes/fleet_metrics.h"

#include "sim/kubernetes/fleet.h"

static bool describes_whole_fleet(const struct metric *row)
{
    return row->read == fleet_read_updated || row->read == fleet_read_old ||
           row->read == fleet_read_unavailable;
}

static bool is_additive(const struct metric *row)
{
    if (row->type == METRIC_COUNTER)
        return true;
    return (row->unit == UNIT_COUNT || row->unit == UNIT_FACTOR) && row->read != metric_read_up;
}

static bool pod_has_server(const struct world *world, const struct pod *pod)
{
    return pod->server != 0 && component_at(world, pod->server)->kind == KIND_SERVER;
}

static bool read_fleet_sum(struct world *world, const struct fleet *fleet, unsigned metric,
                           metric_reader *read, struct value *value)
{
    int64_t sum = 0;
    bool is_known = false;
    if (fleet->retained_counters != 0)
        sum = ((const int64_t *)arena_at(&world->region, fleet->retained_counters))[metric];

    for (uint32_t i = 0; i < fleet->pods.count; i++) {
        const struct pod *pod = pod_at(world, fleet, i);
        if (pod_has_server(world, pod) && read(world, pod->server, metric, value)) {
            sum += value->number;
            is_known = true;
        }
    }
    value->number = sum;
    return is_known;
}

static bool read_worst_instance(struct world *world, const struct fleet *fleet, unsigned metric,
                                metric_reader *read, struct value *value)
{
    const bool is_less_worse = catalog[KIND_SERVER]->metrics[metric].sense == SENSE_BENEFIT;
    bool is_known = false;
    for (uint32_t i = 0; i < fleet->pods.count; i++) {
        const struct pod *pod = pod_at(world, fleet, i);
        struct value own;
        if (pod->state != POD_RUNNING || !pod_has_server(world, pod) ||
            !read(world, pod->server, metric, &own))
            continue;
        if (!is_known || (is_less_worse ? own.number < value->number : own.number > value->number))
            *value = own;
        is_known = true;
    }
    return is_known || read(world, fleet->first, metric, value);
}

bool fleet_read_metric(struct world *world, uint32_t id, unsigned metric, metric_reader *read,
                       struct value *value)
{
    const struct fleet *fleet = fleet_led_by(world, id);
    if (fleet == NULL || describes_whole_fleet(&catalog[KIND_SERVER]->metrics[metric]))
        return read(world, id, metric, value);
    if (is_additive(&catalog[KIND_SERVER]->metrics[metric]))
        return read_fleet_sum(world, fleet, metric, read, value);
    return read_worst_instance(world, fleet, metric, read, value);
}

void fleet_retain_counters(struct world *world, uint32_t id)
{
    const struct kind *kind = catalog[KIND_SERVER];
    struct fleet *fleet = fleet_containing(world, id);
    if (fleet == NULL || fleet->first == id)
        return;
    if (fleet->retained_counters == 0)
        fleet->retained_counters =
            arena_take(&world->region, kind_metric_count(kind) * sizeof(int64_t));

    for (unsigned i = 0; i < kind_metric_count(kind) && fleet->retained_counters != 0; i++) {
        struct value value;
        if (kind->metrics[i].type == METRIC_COUNTER && metric_read(world, id, i, &value))
            ((int64_t *)arena_at(&world->region, fleet->retained_counters))[i] += value.number;
    }
}
