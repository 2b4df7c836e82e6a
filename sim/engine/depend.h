/*
 * Describes which other components a component depends on, according to its current settings.
 *
 * A component has requirements, numbered from 0. Any one of the components listed for a requirement
 * satisfies it. All requirements must be satisfied except the optional ones, without which the
 * component still responds.
 */
#ifndef SIM_ENGINE_DEPEND_H
#define SIM_ENGINE_DEPEND_H

#include "sim/engine/world.h"

#define DEPENDENCIES_MAX 256 /* A balancer has up to 128 servers, each with a standby. */

struct dependency {
    uint32_t part;
    uint16_t need;
    bool optional;
};
struct dependencies {
    struct dependency at[DEPENDENCIES_MAX];
    uint32_t count;
};

/* Lists a component's dependencies. The list is empty if its kind defines none. */
void dependencies_of(const struct world *world, uint32_t id, struct dependencies *list);

/* For use in a kind's `depends` callback. Adds a component (0 is ignored) and the standby that
 * can take over its address. */
void dependency_add(const struct world *world, struct dependencies *list,
                    struct dependency dependency);
/* Adds a component together with its replicas and its primary, because any of them may be
 * promoted. */
void dependency_add_replicas(const struct world *world, struct dependencies *list,
                             struct dependency dependency);

#endif
