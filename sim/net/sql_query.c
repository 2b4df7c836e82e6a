/* Evaluates the expressions of statements, for the database and for the routes that send them. */
#include "sim/net/sql_query.h"

static const struct sql_value *resolve_operand(const struct sql_value *term,
                                               const struct sql_value *row)
{
    return term->type == SQL_COLUMN && row != NULL ? row : term;
}

/* C leaves INT64_MIN / -1 undefined, so a division by -1 is a negation that wraps around. */
static int64_t divide(int64_t dividend, int64_t divisor, bool wants_remainder)
{
    if (divisor == -1)
        return wants_remainder ? 0 : (int64_t)(0 - (uint64_t)dividend);
    return wants_remainder ? dividend % divisor : dividend / divisor;
}

struct sql_value sql_evaluate(const struct sql_expression *value, const struct sql_value *row)
{
    const struct sql_value *left = resolve_operand(&value->left, row),
                           *right = resolve_operand(&value->right, row);
    if (value->op == SQL_NO_OPERATOR)
        return *left;
    const uint64_t a = (uint64_t)left->number, b = (uint64_t)right->number;
    struct sql_value result = right == row || left->source == 0 ? *right : *left;
    result.type = SQL_NUMBER;
    if (value->op == SQL_PLUS)
        result.number = (int64_t)(a + b);
    else if (value->op <= SQL_TIMES)
        result.number = (int64_t)(value->op == SQL_MINUS ? a - b : a * b);
    else if (b != 0)
        result.number = divide(left->number, right->number, value->op == SQL_REMAINDER);
    else
        result = (struct sql_value){.source = result.source, .depth = result.depth};
    return result;
}

bool sql_is_true(const struct sql_expression *condition, const struct sql_value *row)
{
    const struct sql_value *a = resolve_operand(&condition->left, row);
    const struct sql_value *b = resolve_operand(&condition->right, row);
    const uint64_t op = condition->op;
    if (op == SQL_EQUAL || op == SQL_NOT_EQUAL)
        return (a->type == b->type && a->number == b->number) == (op == SQL_EQUAL);
    if (op == SQL_NO_OPERATOR || a->type == SQL_NULL || b->type == SQL_NULL)
        return op == SQL_NO_OPERATOR;
    if (a->number == b->number)
        return op == SQL_LESS_OR_EQUAL || op == SQL_GREATER_OR_EQUAL;
    return (a->number < b->number) == (op == SQL_LESS || op == SQL_LESS_OR_EQUAL);
}
