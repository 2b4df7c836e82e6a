/* Follows a request's `id` through routes to an `insert`.  See stored_id.h. */
#include "sim/warnings/stored_id.h"

#include <assert.h>

#include "sim/ids.h"
#include "sim/route/definition.h"
#include "sim/route/route.h"

#define CALL_DEPTH_MAX 4u

/* Bit i of `variables` is set if variable i may hold the `id`.  In a worker, `key` is the term that
 * was published, which may be the `id`. */
static bool operand_may_be_request_id(const struct route_term *term, unsigned variables,
                                      bool is_passed_on)
{
    return term->type == TERM_ID || (term->type == TERM_KEY && is_passed_on) ||
           (term->type == TERM_VARIABLE && (variables >> term->number & 1) != 0);
}

static const struct route_definition *find_route_definition(const struct world *world,
                                                            uint32_t route)
{
    if (route == 0 || component_at(world, route)->kind != KIND_ROUTE ||
        route_of(world, route)->definition == 0)
        return NULL;
    return route_definition_at(world, route_of(world, route)->definition);
}

static bool route_inserts_request_id(const struct world *world,
                                     const struct route_definition *definition, uint32_t table,
                                     bool is_passed_on)
{
    unsigned variables = 0;
    for (unsigned i = 0; definition != NULL && i < 2 * definition->line_count; i++) {
        const struct route_line *line = &definition->lines[i / 2];
        const struct route_step *step = definition_step(definition, i);
        const bool has_id = operand_may_be_request_id(&step->key, variables, is_passed_on);
        if (step->type == STEP_INSERT && route_step_target(world, step) == table && has_id)
            return true;
        const bool returns_id =
            step->type == STEP_INSERT
                ? has_id
                : step->type == STEP_ASSIGN &&
                      operand_may_be_request_id(&step->value.left, variables, is_passed_on);
        assert(line->variable <= ROUTE_VARIABLES_MAX);
        if (line->variable != 0 && returns_id)
            variables |= 1u << (line->variable - 1);
    }
    return false;
}

static bool any_route_inserts_request_id(const struct world *world, uint32_t table)
{
    for (uint32_t route = 0; (route = component_next(world, route, KIND_ROUTE)) != 0;)
        if (route_inserts_request_id(world, find_route_definition(world, route), table, true))
            return true;
    return false;
}

static bool route_or_callee_inserts_request_id(const struct world *world, uint32_t route,
                                               uint32_t table, unsigned depth)
{
    const struct route_definition *definition = find_route_definition(world, route);
    if (route_inserts_request_id(world, definition, table, false))
        return true;
    for (unsigned i = 0; definition != NULL && i < 2 * definition->line_count; i++) {
        const struct route_step *step = definition_step(definition, i);
        const bool is_known_call = step->route != 0 && depth < CALL_DEPTH_MAX;
        /* The settings of other components decide which route continues such a request. */
        const bool passes_on = step->type == STEP_CALL || step->type == STEP_PUBLISH;
        if (is_known_call ? route_or_callee_inserts_request_id(world, step->route, table, depth + 1)
                          : passes_on && any_route_inserts_request_id(world, table))
            return true;
    }
    return false;
}

bool route_may_store_request_id(const struct world *world, uint32_t route, uint32_t table)
{
    return route_or_callee_inserts_request_id(world, route, table, 0);
}
