/* Finds the routes that a server or worker runs, and the components that their steps call. */
#ifndef SIM_ROUTE_PROCESS_ROUTES_H
#define SIM_ROUTE_PROCESS_ROUTES_H

#include "sim/engine/depend.h"
#include "sim/route/definition.h"

/* Lists, in the order of their definition, the process's `route=` and `scheduled=`, and the routes
 * that clients and `call` steps request from it, also through balancers.  Returns their number. */
uint32_t routes_served(const struct world *world, uint32_t id, uint32_t routes[ROUTES_MAX]);

#define ROUTE_TARGETS_MAX 64u

/* The targets of those routes' steps. Each target appears once. */
struct route_targets {
    uint32_t count;
    bool has_writes; /* A step changes data in a database, Redis or a queue. */
    struct route_target {
        const char *names;
        bool optional; /* Every step that uses it catches all errors. */
    } items[ROUTE_TARGETS_MAX];
};
void route_targets_of(const struct world *world, uint32_t id, struct route_targets *targets);

/* Implements the kind's `leads_to`. Returns the target component with index *i. If there are too
 * few, subtracts their number from *i and returns 0. */
uint32_t routes_destination(const struct world *world, uint32_t id, uint32_t *i);
void routes_add_dependencies(const struct world *world, uint32_t id, struct dependencies *list);

/* For the kind's `check`: the parameter's new value must be empty or name a route. */
bool route_parameter_check(const struct world *world, const uint64_t *values, uint16_t parameter,
                           struct error *error);

#endif
