/*
 * Chooses what the chart plots: the latency, or a resource that runs out while the latency stays
 * flat.
 */
#ifndef LAB_TOOLS_LIMIT_SCREEN_SATURATION_H
#define LAB_TOOLS_LIMIT_SCREEN_SATURATION_H

#include "lab/tools/limit/screen/bottleneck_rounds.h"
#include "sim/engine/resource.h"

/* Returns false if the latency shows the limit better than any resource. */
bool saturation_find_resource(const struct finder *finder, enum resource_type *type);

/* Copies the run's busiest resources and returns their number.  The plotted resource is inserted
 * without an owner if the run used too little of it to be listed. */
int saturation_list_usages(const struct finder *finder, const struct limit_trial *run,
                           struct limit_usage usages[LIMIT_USAGES + 1]);

#endif
