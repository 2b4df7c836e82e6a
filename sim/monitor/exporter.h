/*
 * What the exporter beside a part would tell a monitor that asked now.
 */
#ifndef SIM_MONITOR_EXPORTER_H
#define SIM_MONITOR_EXPORTER_H

#include "sim/engine/buckets.h"
#include "sim/engine/world.h"

#define SCRAPED_METRICS 256u                        /* of one part at most */
#define EXPORTED_MOST   (SCRAPED_METRICS + BUCKETS) /* values in one answer */

struct exported {
    uint16_t metric, bucket; /* the metric's place in its kind's table; of a histogram, from 1 on */
    uint32_t unused;
    double value; /* seconds, bytes, counts (sample_value) */
};

/* Fills `values`, which has room for EXPORTED_MOST: how many.  0: the part lets no exporter in. */
uint32_t exporter_values(struct world *world, uint32_t part, struct exported *values);

#endif
