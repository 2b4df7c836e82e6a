/* Returns the metrics that a component's exporter would serve if it were scraped now. */
#ifndef SIM_MONITOR_EXPORTER_H
#define SIM_MONITOR_EXPORTER_H

#include "sim/engine/buckets.h"
#include "sim/engine/world.h"

#define SCRAPED_METRICS_MAX 256u /* maximum per component */
#define EXPORTED_VALUES_MAX                                                                        \
    (SCRAPED_METRICS_MAX + BUCKET_COUNT) /* maximum values in one response */

struct exported_value {
    uint16_t metric, bucket; /* index in the kind's metric table; histogram buckets start at 1 */
    uint32_t unused;
    double value; /* in seconds, bytes or counts (sample_value) */
};

/* Fills `values`, which must have room for EXPORTED_VALUES_MAX, and returns their number.
 * Returns 0 if the component rejects the exporter's connection. */
uint32_t exporter_values(struct world *world, uint32_t component, struct exported_value *values);

#endif
