/*
 * Reports the current usage of every limited resource that can become a bottleneck, for all kinds
 * of components (`report walls`).
 */
#ifndef SIM_SATURATION_H
#define SIM_SATURATION_H

#include "sim/engine/world.h"

/* The usage of one limited resource of a component. */
struct resource_usage {
    const char *const *label; /* The resource's label in each language. */
    /* The parameter that raises the limit, or one of the BOTTLENECK_* strings below. */
    const char *setting;
    const char *target;   /* The name of a pool's target, or "". */
    uint64_t used, limit; /* The limit is UINT64_MAX if there is none. */
    uint32_t unit;
    bool is_saturated;
    uint64_t waiting;  /* The number currently waiting for the resource. */
    uint64_t failures; /* Total failures caused by the limit. */
};

#define BOTTLENECK_ONE_CORE   "one core"
#define BOTTLENECK_LOCKS      "locks"
#define BOTTLENECK_ROUTE_LOCK "route locks"
#define BOTTLENECK_DISK       "disk"

#define RESOURCE_USAGES_MAX 64

/* Fills in the resources of a component or machine and returns their number. Entries that come
 * from a server's own table (server_walls_of) have no label. */
unsigned component_resource_usage(const struct world *world, uint32_t id,
                                  struct resource_usage usages[RESOURCE_USAGES_MAX]);

extern const struct kind_report walls_report;

#endif
