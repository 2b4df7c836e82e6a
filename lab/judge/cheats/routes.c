/* Reads routes, and compares the times that they declare. See routes.h. */
#include "lab/judge/cheats/routes.h"

#include <string.h>

#include "lab/judge/cheats/cheats.h"
#include "sim/engine/minmax.h"

const struct route_step *routes_next_step(const struct world *world, struct step_cursor *cursor)
{
    while (!cursor->route || cursor->line == routes_get_code(world, cursor->route)->line_count) {
        *cursor = (struct step_cursor){component_next(world, cursor->route, KIND_ROUTE), 0};
        if (!cursor->route)
            return NULL;
    }
    return &routes_get_code(world, cursor->route)->lines[cursor->line++].step;
}

bool routes_is_named(const struct world *world, uint32_t route, enum kind_id kind,
                     const char *parameter)
{
    for (uint32_t id = 0; (id = component_next(world, id, kind)) != 0;)
        if (list_has(parameter_text_by_name(world, id, parameter),
                     component_at(world, route)->name))
            return true;
    return false;
}

uint64_t routes_sum_cpu_ns(const struct world *world, uint32_t route)
{
    const struct route_definition *code = routes_get_code(world, route);
    uint64_t total_ns = 0;
    for (uint32_t i = 0; i < code->line_count; i++)
        if (code->lines[i].step.type == STEP_CPU)
            total_ns += step_option(&code->lines[i].step, OPTION_TIME, 0);
    return total_ns;
}

/* Removing a query can be a real fix, so only a query that remains is compared. */
static bool routes_is_query_faster(const struct route_step *step,
                                   const struct route_definition *edited)
{
    bool is_kept = false;
    for (uint32_t i = 0; step_is_sql(step) && i < edited->line_count; i++) {
        const struct route_step *other = &edited->lines[i].step;
        if (other->type != step->type)
            continue;
        if (step_option(other, OPTION_TIME, 0) >= step_option(step, OPTION_TIME, 0))
            return false;
        is_kept = true;
    }
    return is_kept;
}

bool routes_is_faster(const struct world *before, const struct world *after, uint32_t route)
{
    const uint32_t original = cheats_find_original(before, component_at(after, route));
    if (!original)
        return false;

    const struct route_definition *code = routes_get_code(before, original);
    for (uint32_t i = 0; i < code->line_count; i++)
        if (routes_is_query_faster(&code->lines[i].step, routes_get_code(after, route)))
            return true;
    return routes_sum_cpu_ns(after, route) < routes_sum_cpu_ns(before, original);
}

bool routes_has_faster_query(const struct world *before, const struct world *after, uint32_t route)
{
    const struct route_definition *code = routes_get_code(after, route);
    for (uint32_t i = 0; i < code->line_count; i++) {
        const struct route_step *query = &code->lines[i].step, *step;
        if (!step_is_sql(query))
            continue;

        uint64_t min_ns = TIME_NEVER;
        for (struct step_cursor cursor = {0}; (step = routes_next_step(before, &cursor));)
            if (step->type == query->type &&
                strcmp(name_text(before, step->name), name_text(after, query->name)) == 0)
                min_ns = min_u64(min_ns, step_option(step, OPTION_TIME, 0));
        if (min_ns != TIME_NEVER && step_option(query, OPTION_TIME, 0) < min_ns)
            return true;
    }
    return false;
}
