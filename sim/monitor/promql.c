/*
 * Evaluates a PromQL expression at one instant.
 *
 * Rows are visited label by label, in target order. The operators follow engine.go of Prometheus
 * 2.42.
 */
#include "sim/monitor/promql_ast.h"

/* --- Operators -------------------------------------------------------------------------------- */

/* Returns the value of the operand that matches a row with these labels. */
static bool promql_operand_value(const struct question *question, uint16_t node,
                                 struct labels labels, double *value)
{
    unsigned type = question->expression->node[node].type;
    return type == TYPE_SCALAR || type == TYPE_ONE ? node_one(question, node, value)
                                                   : node_value(question, node, labels, value);
}

static bool apply_comparison(unsigned sign, double left, double right)
{
    switch ((enum operator)sign) {
    case OPERATOR_EQUAL:
        return left == right;
    case OPERATOR_NOT_EQUAL:
        return left != right;
    case OPERATOR_GREATER:
        return left > right;
    case OPERATOR_GREATER_EQUAL:
        return left >= right;
    case OPERATOR_LESS:
        return left < right;
    default:
        return left <= right;
    }
}

static double apply_arithmetic(unsigned sign, double left, double right)
{
    switch ((enum operator)sign) {
    case OPERATOR_ADD:
        return left + right;
    case OPERATOR_SUBTRACT:
        return left - right;
    case OPERATOR_MULTIPLY:
        return left * right;
    default:
        return left / right;
    }
}

static bool has_rows(const struct question *question, uint16_t node)
{
    struct promql_row row;
    struct row_walk walk = rows_begin(question, node, 0, (struct labels){0});
    return node_rows_next(question, node, &walk, &row);
}

static bool set_operator_value(const struct question *question, const struct node *node,
                               struct labels labels, double *value)
{
    const struct node *all = question->expression->node;
    if (node->what == OPERATOR_OR) {
        if (node->type == TYPE_ONE)
            return node_one(question, node->left, value) || node_one(question, node->right, value);
        return node_value(question, node->left, labels, value) ||
               node_value(question, node->right, labels, value);
    }
    double ignored;
    if (!promql_operand_value(question, node->left, labels, value))
        return false;
    bool one = all[node->left].type == TYPE_ONE && all[node->right].type == TYPE_MANY;
    bool other = one ? has_rows(question, node->right)
                     : promql_operand_value(question, node->right, labels, &ignored);
    return other == (node->what == OPERATOR_AND);
}

static bool operator_value(const struct question *question, const struct node *node,
                           struct labels labels, double *value)
{
    double left, right;
    if (operator_is_set(node->what))
        return set_operator_value(question, node, labels, value);
    if (!promql_operand_value(question, node->left, labels, &left) ||
        !promql_operand_value(question, node->right, labels, &right))
        return false;
    if (!operator_compares(node->what)) {
        *value = apply_arithmetic(node->what, left, right);
        return true;
    }
    bool holds = apply_comparison(node->what, left, right);
    /* A comparison keeps the vector's value, on whichever side it is. */
    *value = question->expression->node[node->left].type == TYPE_SCALAR ? right : left;
    if (node->boolean)
        *value = holds;
    return holds || node->boolean;
}

/* --- Aggregations and function calls ---------------------------------------------------------- */

static bool is_infinite(double number)
{
    return number == number && number - number != 0;
}

static void aggregate(unsigned what, uint32_t count, double next, double *value)
{
    switch ((enum aggregation)what) {
    case AGGREGATION_SUM:
        *value += next;
        break;
    case AGGREGATION_AVG:
        if (!is_infinite(*value) || next != next ||
            (is_infinite(next) && (*value > 0) != (next > 0)))
            *value += next / count - *value / count;
        break;
    case AGGREGATION_MAX:
        if (*value < next || *value != *value)
            *value = next;
        break;
    case AGGREGATION_MIN:
        if (*value > next || *value != *value)
            *value = next;
        break;
    default:
        break;
    }
}

static bool aggregation_value(const struct question *question, const struct node *node,
                              struct labels labels, double *value)
{
    struct row_walk walk = rows_begin(question, node->left, node->by, labels);
    struct promql_row row;
    uint32_t count = 0;
    while (node_rows_next(question, node->left, &walk, &row))
        if (++count == 1)
            *value = row.value;
        else
            aggregate(node->what, count, row.value, value);
    if (node->what == AGGREGATION_COUNT)
        *value = count;
    return count > 0;
}

static bool quantile_value(const struct question *question, const struct node *node,
                           struct labels labels, double *value)
{
    double quantile, counts[BUCKETS] = {0};
    bool has[BUCKETS] = {false}, any = false;
    struct row_walk walk = rows_begin(question, node->right, LABEL_NAME, labels);
    struct promql_row row;
    while (node_rows_next(question, node->right, &walk, &row)) {
        if (row.bucket == 0)
            continue;
        counts[row.bucket - 1] = row.value;
        has[row.bucket - 1] = any = true;
    }
    if (!any || !node_one(question, node->left, &quantile))
        return false;
    *value = bucket_quantile(quantile, counts, has);
    return true;
}

/* --- Selectors -------------------------------------------------------------------------------- */

/* Finds the series for a row's labels. Returns false if the selector does not match it. */
static bool selector_series(const struct question *question, const struct selector *selector,
                            struct labels labels, struct series_name *series)
{
    const struct expression *expression = question->expression;
    if (labels.target == 0 || (selector->part.bytes && labels.target != selector->target))
        return false;
    const char *name = samples_target_name(question->world, question->samples, labels.target);
    for (unsigned i = 0; i < selector->excluded_count; i++)
        if (strcmp(PIECE_COPY(expression, selector->excluded[i]), name) == 0)
            return false;
    unsigned kind = samples_target_kind(question->world, question->samples, labels.target);
    *series = (struct series_name){labels.target, selector->row[kind], (uint16_t)labels.bucket};
    return series->metric != NO_ROW;
}

static bool selector_value(const struct question *question, const struct selector *selector,
                           struct labels labels, double *value)
{
    struct series_name series;
    struct sample sample;
    if (selector->offset_ns > question->at_ns ||
        !selector_series(question, selector, labels, &series) ||
        !samples_last(question->world, question->samples, series,
                      question->at_ns - selector->offset_ns, &sample))
        return false;
    *value = sample.value;
    return true;
}

static bool call_value(const struct question *question, const struct node *node,
                       struct labels labels, double *value)
{
    const struct expression *expression = question->expression;
    struct series_name series;
    switch ((enum call)node->what) {
    case CALL_VECTOR:
        return node_one(question, node->left, value);
    case CALL_ABSENT:
        *value = 1;
        return !has_rows(question, node->left);
    case CALL_HISTOGRAM_QUANTILE:
        return quantile_value(question, node, labels, value);
    default:
        break;
    }
    const struct selector *selector = &expression->selector[expression->node[node->left].selector];
    return selector_series(question, selector, labels, &series) &&
           window_value(question, (enum call)node->what, selector, series, value);
}

/* --- Nodes and rows --------------------------------------------------------------------------- */

static bool value_of(const struct question *question, const struct node *node, struct labels labels,
                     double *value)
{
    switch ((enum node_kind)node->kind) {
    case NODE_SELECTOR:
        return selector_value(question, &question->expression->selector[node->selector], labels,
                              value);
    case NODE_CALL:
        return call_value(question, node, labels, value);
    case NODE_AGGREGATION:
        return aggregation_value(question, node, labels, value);
    case NODE_OPERATOR:
        return operator_value(question, node, labels, value);
    case NODE_NEGATIVE:
        if (!promql_operand_value(question, node->left, labels, value))
            return false;
        *value = -*value;
        return true;
    default:
        *value = node->number;
        return true;
    }
}

/* Returns the labels of a TYPE_ONE node. */
static struct labels labels_of(const struct question *question, const struct node *node)
{
    return (struct labels){node->named ? question->expression->selector[node->named].target : 0,
                           node->bucket};
}

bool node_one(const struct question *question, uint16_t node, double *value)
{
    struct node *one = &question->expression->node[node];
    if (!one->asked) {
        bool known = value_of(question, one, labels_of(question, one), value);
        one->number = known ? *value : 0;
        one->asked = known ? 2 : 1;
    }
    *value = one->number;
    return one->asked == 2;
}

bool node_value(const struct question *question, uint16_t node, struct labels labels, double *value)
{
    const struct node *of = &question->expression->node[node];
    unsigned shape = (labels.target ? LABEL_NAME : 0) | (labels.bucket ? LABEL_LE : 0);
    if (of->type != TYPE_ONE)
        return (of->shapes & 1u << shape) && value_of(question, of, labels, value);
    struct labels own = labels_of(question, of);
    return own.target == labels.target && own.bucket == labels.bucket &&
           node_one(question, node, value);
}

/* Computes the first and last value that a label can take. The value 0 means that the label is
 * absent. */
static void range_set(unsigned shapes, unsigned label, uint32_t only, uint32_t max_value,
                      uint32_t *first, uint32_t *last)
{
    bool with = false, without = false;
    for (unsigned shape = 0; shape < SHAPES; shape++)
        if (shapes & 1u << shape)
            *((shape & label) ? &with : &without) = true;
    *first = without ? 0 : only ? only : 1;
    *last = !with ? 0 : only ? only : max_value;
}

struct row_walk rows_begin(const struct question *question, uint16_t node, unsigned fixed,
                           struct labels of)
{
    const struct node *rows = &question->expression->node[node];
    struct row_walk walk = {.fixed = fixed, .of = of};
    uint32_t named = rows->named ? question->expression->selector[rows->named].target : 0;
    range_set(rows->shapes, LABEL_NAME, named, question->samples->targets.count, &walk.first.target,
              &walk.last.target);
    range_set(rows->shapes, LABEL_LE, rows->bucket, BUCKETS, &walk.first.bucket, &walk.last.bucket);
    if (rows->type == TYPE_ONE)
        walk.first = walk.last = labels_of(question, rows);
    else if (fixed & LABEL_NAME)
        walk.first.target = walk.last.target = of.target;
    if (rows->type != TYPE_ONE && fixed & LABEL_LE)
        walk.first.bucket = walk.last.bucket = of.bucket;
    walk.next = walk.first;
    return walk;
}

bool node_rows_next(const struct question *question, uint16_t node, struct row_walk *walk,
                    struct promql_row *row)
{
    while (walk->next.target <= walk->last.target) {
        struct labels labels = walk->next;
        if (++walk->next.bucket > walk->last.bucket) {
            walk->next.bucket = walk->first.bucket;
            walk->next.target++;
        }
        if (((walk->fixed & LABEL_NAME) && labels.target != walk->of.target) ||
            ((walk->fixed & LABEL_LE) && labels.bucket != walk->of.bucket) ||
            !node_value(question, node, labels, &row->value))
            continue;
        row->target = labels.target;
        row->bucket = labels.bucket;
        return true;
    }
    return false;
}

/* --- Public interface ------------------------------------------------------------------------- */

bool promql_check(const struct world *world, const char *words, struct error *error)
{
    struct expression expression;
    return expression_read(&expression, words, error) &&
           expression_resolve(world, NULL, &expression, error);
}

static bool question_begin(struct question *question, struct expression *expression,
                           const char *words)
{
    struct error ignored;
    question->expression = expression;
    question->at_ns -= question->at_ns % MS_NS;
    return expression_read(expression, words, &ignored) &&
           expression_resolve(question->world, question->samples, expression, &ignored);
}

uint32_t promql_evaluate(const struct world *world, const struct samples *samples,
                         const char *words, uint64_t at_ns, promql_found *found, void *user)
{
    struct expression expression;
    struct question question = {world, samples, NULL, at_ns};
    struct promql_row row;
    uint32_t count = 0;
    if (!question_begin(&question, &expression, words))
        return 0;
    struct row_walk walk = rows_begin(&question, expression.root, 0, (struct labels){0});
    while (node_rows_next(&question, expression.root, &walk, &row)) {
        count++;
        if (row.value != row.value) /* Use Go's NaN bit pattern, so that all builds agree. */
            memcpy(&row.value, &(uint64_t){0x7ff8000000000001ull}, sizeof row.value);
        if (found)
            found(user, &row);
    }
    return count;
}

/* Returns the main comparison, which is the leftmost operand of any `and`, `or` or `unless`. */
static uint16_t comparison_of(const struct expression *expression)
{
    uint16_t node = expression->root;
    while (expression->node[node].kind == NODE_OPERATOR &&
           operator_is_set(expression->node[node].what))
        node = expression->node[node].left;
    return node;
}

bool promql_compared(const struct world *world, const struct samples *samples, const char *words,
                     uint64_t at_ns, double *value)
{
    struct expression expression;
    struct question question = {world, samples, NULL, at_ns};
    struct promql_row row;
    double limit = 0;
    bool any = false;
    if (!question_begin(&question, &expression, words))
        return false;
    uint16_t node = comparison_of(&expression);
    unsigned sign = expression.node[node].what;
    bool compared = expression.node[node].kind == NODE_OPERATOR && operator_compares(sign);
    uint16_t of = node;
    if (compared) {
        of = expression.node[node].left;
        if (expression.node[of].type == TYPE_SCALAR)
            of = expression.node[node].right;
    }
    bool prefers_lowest = sign == OPERATOR_LESS || sign == OPERATOR_LESS_EQUAL;
    struct row_walk walk = rows_begin(&question, of, 0, (struct labels){0});
    while (node_rows_next(&question, of, &walk, &row)) {
        if (row.value != row.value) /* NaN, as from 0 / 0 */
            continue;
        bool better = !any || (prefers_lowest ? row.value < limit : row.value > limit);
        limit = better ? row.value : limit;
        any = true;
    }
    *value = limit;
    return any;
}

uint64_t promql_reach_ns(const char *words)
{
    struct expression expression;
    struct error ignored;
    uint64_t max_ns = LOOK_BACK_NS;
    if (!expression_read(&expression, words, &ignored))
        return max_ns;
    for (uint16_t i = 1; i <= expression.selectors; i++) {
        const struct selector *selector = &expression.selector[i];
        uint64_t reach_ns =
            selector->offset_ns + (selector->window_ns ? selector->window_ns : LOOK_BACK_NS);
        max_ns = reach_ns > max_ns ? reach_ns : max_ns;
    }
    return max_ns;
}
