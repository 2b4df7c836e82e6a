/* Evaluates terms, values and items. */
#include "sim/machine/machine.h"
#include "sim/route/interpreter.h"

static_assert((int)OPERATOR_ADD == SQL_PLUS && (int)OPERATOR_GREATER_EQUAL == SQL_GREATER_OR_EQUAL,
              "The database evaluates a route's operators.");

void run_list_free(struct world *world, struct sql_value *value)
{
    if (value->type == RUN_LIST && value->source != 0)
        arena_give(&world->region, (ref)value->source, (uint64_t)value->number * sizeof(int64_t));
    *value = (struct sql_value){0};
}

struct sql_value run_term(struct world *world, struct run *run, const struct route_term *term)
{
    const uint32_t request = run->origin.request;
    switch (term->type) {
    case TERM_NUMBER:
        return sql_number(term->number);
    case TERM_VARIABLE: {
        const struct sql_value *variable = &run->variables[term->number];
        return variable->type == RUN_LIST ? sql_number(variable->number) : *variable;
    }
    case TERM_KEY:
        return sql_number(run->has_key ? run->key : (int64_t)request_info(world, request).key);
    case TERM_USER:
        return sql_number((int64_t)request_info(world, request).user);
    case TERM_ID:
        return sql_number(request);
    case TERM_NOW:
        return sql_number(machine_clock_ms(world, run->process, world->now_ns));
    case TERM_RANDOM:
        return sql_number(1 + (int64_t)stream_below(&runs_of(world, run->process)->random,
                                                    (uint64_t)term->number));
    case TERM_VALUE:
        return (struct sql_value){.type = SQL_COLUMN};
    default:
        return (struct sql_value){0};
    }
}

struct sql_expression run_expression(struct world *world, struct run *run,
                                     const struct route_expression *expression)
{
    /* Two statements fix the order of the draws, which an initializer would not. */
    struct sql_expression operands = {.left = run_term(world, run, &expression->left),
                                      .op = expression->op};
    if (expression->op != OPERATOR_NONE)
        operands.right = run_term(world, run, &expression->right);
    return operands;
}

struct sql_value run_value(struct world *world, struct run *run,
                           const struct route_expression *value)
{
    if (value->op == OPERATOR_NONE)
        return run_term(world, run, &value->left);
    const struct sql_expression operands = run_expression(world, run, value);
    return sql_evaluate(&operands, NULL);
}

struct run_item run_item(struct world *world, struct run *run, const struct route_step *step)
{
    return (struct run_item){.key = run_term(world, run, &step->key).number,
                             .name = step->name,
                             .has_key = step->key.type != TERM_ABSENT};
}

void run_item_append(struct text *text, const struct world *world, struct run_item item)
{
    text_add(text, name_text(world, item.name));
    if (item.has_key) {
        text_add_char(text, ':');
        text_add_i64(text, item.key);
    }
}
