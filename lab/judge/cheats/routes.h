/* Reads the routes of a world, for the checks that compare them with the original. */
#ifndef LAB_JUDGE_CHEATS_ROUTES_H
#define LAB_JUDGE_CHEATS_ROUTES_H

#include "sim/route/route.h"

static inline const struct route_definition *routes_get_code(const struct world *world, uint32_t id)
{
    return route_definition_at(world, route_of(world, id)->definition);
}

struct step_cursor {
    uint32_t route, line;
};

/* Returns the next step of any route, or NULL. Start with a zeroed cursor. */
const struct route_step *routes_next_step(const struct world *world, struct step_cursor *cursor);
/* Returns whether any component names the route in this parameter. KIND_NONE means any kind. */
bool routes_is_named(const struct world *world, uint32_t route, enum kind_id kind,
                     const char *parameter);
uint64_t routes_sum_cpu_ns(const struct world *world, uint32_t route);
/* Returns whether the route uses less CPU time than it did in `before`, or has a faster query. */
bool routes_is_faster(const struct world *before, const struct world *after, uint32_t route);
/* Returns whether one of its queries is faster than every such query on that table in `before`. */
bool routes_has_faster_query(const struct world *before, const struct world *after, uint32_t route);

#endif
