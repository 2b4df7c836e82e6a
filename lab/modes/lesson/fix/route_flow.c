/* Follows a route's variables from line to line. See route_flow.h. */
#include "lab/modes/lesson/fix/route_flow.h"

#include <string.h>

#include "lab/judge/cheats/routes.h"
#include "sim/engine/hash.h"

/* `row` is what the term `value` stands for. */
struct flow_scope {
    struct flow_sources variables[ROUTE_VARIABLES_MAX], row;
};

static struct flow_sources route_flow_merge(struct flow_sources a, struct flow_sources b)
{
    return (struct flow_sources){a.inputs | b.inputs, a.data | b.data, INT64_MIN,
                                 a.is_computed || b.is_computed};
}

static struct flow_sources route_flow_term(const struct flow_scope *scope,
                                           const struct route_term *term)
{
    switch (term->type) {
    case TERM_VARIABLE:
        return scope->variables[term->number];
    case TERM_VALUE:
        return scope->row;
    case TERM_ID:
        return (struct flow_sources){.inputs = FLOW_ID};
    case TERM_NOW:
        return (struct flow_sources){.inputs = FLOW_CLOCK};
    case TERM_RANDOM:
        if (term->number == 1)
            break;
        return (struct flow_sources){.inputs = FLOW_VARYING | FLOW_RANDOM};
    case TERM_KEY:
        return (struct flow_sources){.inputs = FLOW_VARYING | FLOW_KEY};
    case TERM_USER:
        return (struct flow_sources){.inputs = FLOW_VARYING | FLOW_USER};
    case TERM_ABSENT:
    case TERM_NUMBER:
    case TERM_NIL:
        break;
    }
    return (struct flow_sources){.constant = term->number};
}

static bool route_flow_equals(const struct flow_sources *sources, int64_t number)
{
    return route_flow_is_constant(sources) && sources->constant == number;
}

static struct flow_sources route_flow_expression(const struct flow_scope *scope,
                                                 const struct route_expression *expression)
{
    const struct flow_sources left = route_flow_term(scope, &expression->left);
    const struct flow_sources right = route_flow_term(scope, &expression->right);
    const bool has_same_terms = expression->left.type == expression->right.type &&
                                expression->left.number == expression->right.number;
    const enum route_operator op = expression->op;
    if (op == OPERATOR_NONE)
        return left;
    if ((op == OPERATOR_MULTIPLY &&
         (route_flow_equals(&left, 0) || route_flow_equals(&right, 0))) ||
        (op == OPERATOR_REMAINDER && route_flow_equals(&right, 1)) ||
        (op == OPERATOR_SUBTRACT && has_same_terms))
        return (struct flow_sources){0};

    struct flow_sources result = route_flow_merge(left, right);
    result.is_computed = true;
    if (op == OPERATOR_REMAINDER && result.inputs)
        result.inputs |= FLOW_VARYING;
    return result;
}

/* A duplicate key or a conflict says something about the data, whereas these errors do not. */
static bool route_flow_catches_outage(const struct route_line *line)
{
    return line->caught_error == NAME_ERROR || line->caught_error == NAME_TIMEOUT ||
           line->caught_error == NAME_LOCK_TIMEOUT || line->caught_error == NAME_REFUSED;
}

/* A cache may fail, because the route then reads the database. */
static bool route_flow_ignores_failure(const struct route_line *line)
{
    return route_flow_catches_outage(line) && step_class_of(line->step.type) != STEP_CLASS_REDIS &&
           line->handler.type != STEP_THROW && !step_has_trait(line->handler.type, TRAIT_WRITES);
}

static bool route_flow_is_access(enum step_type type)
{
    return type == STEP_CALL || step_has_trait(type, TRAIT_READS) ||
           (step_has_trait(type, TRAIT_WRITES) && type != STEP_DEL && type != STEP_DELETE &&
            type != STEP_EXPIRE);
}

/* Returns what the step's result depends on. */
static struct flow_sources route_flow_read_step(struct flow_access *access,
                                                struct flow_scope *scope, const struct world *world,
                                                const struct route_step *step)
{
    *access = (struct flow_access){.step = step,
                                   .target = name_text(world, step->targets),
                                   .object = name_text(world, step->name),
                                   .key = route_flow_term(scope, &step->key),
                                   .is_write = step_has_trait(step->type, TRAIT_WRITES)};
    const uint32_t table = component_find(world, access->object);
    access->is_cached_row = step_class_of(step->type) == STEP_CLASS_REDIS && table &&
                            component_at(world, table)->kind == KIND_TABLE;

    const uint64_t hash = hash_add_bytes(HASH_START, access->object, strlen(access->object));
    scope->row = (struct flow_sources){.data = UINT64_C(1) << hash % 64};
    access->value = route_flow_expression(scope, &step->value);
    if (step_is_sql(step) && (step->limit || step->key.type == TERM_ABSENT))
        access->key = (struct flow_sources){.inputs = FLOW_ANY_ROWS};
    return step->type == STEP_ASSIGN ? access->value : scope->row;
}

void route_flow_trace(struct route_flow *flow, const struct world *world, uint32_t route)
{
    const struct route_definition *definition = routes_get_code(world, route);
    struct flow_scope scope = {0};
    bool may_have_returned = false;
    unsigned transaction = 0;
    flow->count = flow->hard_coded_conditions = 0;
    flow->updates_cache = flow->renames_success = false;

    for (const struct route_line *line = definition->lines;
         line < definition->lines + definition->line_count; line++) {
        if (world->now_ns && !line->stats.executions)
            continue;
        const struct flow_sources condition = route_flow_expression(&scope, &line->condition);
        const bool is_conditional = line->condition.left.type != TERM_ABSENT;
        const bool is_arbitrary = is_conditional && !condition.data;
        flow->hard_coded_conditions +=
            is_arbitrary && condition.inputs && !(condition.inputs & FLOW_VARYING);
        may_have_returned |= (is_arbitrary && line->step.type == STEP_RETURN) ||
                             (route_flow_catches_outage(line) && line->handler.type == STEP_RETURN);
        flow->renames_success |= !is_conditional && line->step.type == STEP_RETURN &&
                                 line->step.name >= NAME_FIRST_CUSTOM;
        if (line->step.type == STEP_BEGIN)
            transaction = line->step.partner;
        else if (line->step.type == STEP_COMMIT)
            transaction = 0;

        if (line->iterator)
            scope.variables[line->iterator - 1] = route_flow_term(&scope, &line->list);
        struct flow_access access;
        struct flow_sources result = route_flow_read_step(&access, &scope, world, &line->step);
        access.is_optional = is_arbitrary || may_have_returned || route_flow_ignores_failure(line);
        access.is_listener = line->listener != LISTENER_NONE;
        access.transaction = transaction;
        access.is_repeated = line->iterator || line->step.key.is_list;
        flow->updates_cache |= access.is_cached_row && access.is_write;
        if (route_flow_is_access(line->step.type))
            flow->accesses[flow->count++] = access;

        if (!line->variable)
            continue;
        if (is_conditional)
            result = route_flow_merge(result, scope.variables[line->variable - 1]);
        scope.variables[line->variable - 1] = result;
    }
}
