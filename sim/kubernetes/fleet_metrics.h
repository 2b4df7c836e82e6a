/*
 * Combines the metrics of a fleet's instances, because the first server's name is also the name of
 * the whole fleet.
 *
 * Counters and gauges that count things are summed. Any other gauge, such as a size, a share or a
 * latency, is that of the worst running instance.
 */
#ifndef SIM_KUBERNETES_FLEET_METRICS_H
#define SIM_KUBERNETES_FLEET_METRICS_H

#include "sim/engine/world.h"

/* Reads a metric of one component, as metric_read does. */
typedef bool metric_reader(struct world *world, uint32_t id, unsigned metric, struct value *value);

/* Reads a metric of the fleet that `id` leads, or else of the component alone. */
bool fleet_read_metric(struct world *world, uint32_t id, unsigned metric, metric_reader *read,
                       struct value *value);

/* Keeps the counters of an instance that is about to be removed, so that its fleet's counters do
 * not fall. It does nothing for other components. */
void fleet_retain_counters(struct world *world, uint32_t id);

#endif
