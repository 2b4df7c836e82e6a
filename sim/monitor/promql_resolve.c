/*
 * Resolves the names in an expression and infers which rows each node can produce. This needs no
 * samples, so an invalid expression is rejected immediately.
 */
#include "sim/monitor/promql_ast.h"

#include <string.h>

#include "sim/engine/need.h"

const char *source_span_copy(const struct expression *expression, struct source_span span, char *to,
                             size_t capacity)
{
    struct text text = {to, capacity, 0, false};
    text_clear(&text);
    text_add_bytes(&text, expression->source + span.at, span.bytes);
    return to;
}

bool expression_fail(const struct expression *expression, const struct error_code *id,
                     struct source_span span, const char *detail, struct error *error)
{
    error_set(error, id, 0, SOURCE_SPAN_COPY(expression, span), detail);
    error->byte = span.at;
    return false;
}

/* --- Names ------------------------------------------------------------------------------------ */

static bool fail_unknown_component(const struct world *world, const struct expression *expression,
                                   struct source_span component, struct error *error)
{
    const char *name = SOURCE_SPAN_COPY(expression, component), *best = NULL;
    unsigned distance = 99;
    for (uint32_t id = component_next(world, 0, KIND_NONE); id;
         id = component_next(world, id, KIND_NONE))
        if (kind_is_scraped(component_kind(world, id)))
            nearest_try(name, component_at(world, id)->name, &best, &distance);
    return expression_fail(expression, best ? ERROR_UNKNOWN_NAME : ERROR_NOTHING_NAMED, component,
                           best, error);
}

static bool fail_unknown_metric(const struct expression *expression,
                                const struct selector *selector, const struct kind *only_kind,
                                struct error *error)
{
    const char *name = SOURCE_SPAN_COPY(expression, selector->metric), *best = NULL;
    unsigned distance = 99;
    nearest_try(name, "up", &best, &distance);
    for (unsigned kind = 1; kind < KIND_COUNT; kind++)
        for (unsigned i = 0;
             (only_kind ? only_kind == catalog[kind] : !kind_is_scraped_by_name(catalog[kind])) &&
             kind_is_scraped(catalog[kind]) && i < kind_metric_count(catalog[kind]);
             i++)
            nearest_try(name, catalog[kind]->metrics[i].name, &best, &distance);
    /* PromQL reads a hyphen as a minus sign, so the outcome sold-out is written sold_out. */
    char outcome[NAME_BYTES] = "";
    const char *typed = expression->source + selector->metric.at;
    for (size_t i = 0; only_kind && only_kind->own_metric && typed[selector->metric.bytes] == '-' &&
                       i < sizeof outcome - 1 && typed[i] &&
                       strchr("abcdefghijklmnopqrstuvwxyz0123456789_-", typed[i]);
         i++) {
        outcome[i] = (char)(typed[i] == '-' ? '_' : typed[i]);
        best = outcome;
    }
    if (!only_kind)
        return expression_fail(expression, ERROR_PROMQL_METRIC, selector->metric,
                               best ? best : "up", error);
    error_set(error, ERROR_UNKNOWN_METRIC, 0, name, only_kind->name, best ? best : "up");
    error->byte = selector->metric.at;
    return false;
}

/* Returns the kind of the named component. If it was removed, returns the kind that it was
 * scraped as. */
static unsigned kind_of_named_component(const struct world *world, const struct samples *samples,
                                        const char *name)
{
    uint32_t id = component_find(world, name);
    if (id)
        return component_at(world, id)->kind;
    for (unsigned kind = 1; samples && kind < KIND_COUNT; kind++)
        if (samples_find(world, samples, name, (enum kind_id)kind))
            return kind;
    return KIND_NONE;
}

/* Finds the metric's index in each kind's table, and returns how many kinds have it. */
static unsigned find_metric_indexes(const struct world *world, const struct expression *expression,
                                    struct selector *selector, unsigned only_kind)
{
    unsigned found = 0;
    size_t suffix = strlen(BUCKET_SUFFIX);
    const char *metric = SOURCE_SPAN_COPY(expression, selector->metric);
    selector->is_histogram = selector->metric.bytes > suffix &&
                             strcmp(metric + strlen(metric) - suffix, BUCKET_SUFFIX) == 0;
    for (unsigned kind = 0; kind < KIND_COUNT; kind++) {
        selector->metric_index[kind] = NO_ROW;
        if (kind == KIND_NONE || (only_kind && kind != only_kind) ||
            !kind_is_scraped(catalog[kind]))
            continue;
        int metric_index =
            strcmp(metric, "up") == 0 ? (int)SERIES_UP : metric_find(catalog[kind], metric);
        if (metric_index < 0 && only_kind && catalog[kind]->own_metric) {
            uint32_t id = component_find(world, SOURCE_SPAN_COPY(expression, selector->component));
            metric_index = id ? component_metric_find(world, id, metric) : -1;
        }
        if (metric_index < 0 || (!only_kind && kind_is_scraped_by_name(catalog[kind])))
            continue;
        /* Without a component name, `cpu` selects only machines, because a process's `cpu` is
         * relative to one core. */
        if (!only_kind && metric_index != (int)SERIES_UP &&
            catalog[kind]->metrics[metric_index].read == process_read_cpu)
            continue;
        selector->metric_index[kind] = (uint16_t)metric_index;
        found++;
    }
    return found;
}

static bool selector_resolve(const struct world *world, const struct samples *samples,
                             const struct expression *expression, struct selector *selector,
                             struct error *error)
{
    unsigned kind = KIND_NONE;
    if (selector->component.bytes) {
        const char *name = SOURCE_SPAN_COPY(expression, selector->component);
        kind = kind_of_named_component(world, samples, name);
        if (kind == KIND_NONE && !samples)
            return fail_unknown_component(world, expression, selector->component, error);
        if (kind != KIND_NONE && !kind_is_scraped(catalog[kind]))
            return expression_fail(expression, ERROR_PROMQL_NOT_SCRAPED, selector->component, NULL,
                                   error);
        selector->target = samples ? samples_find(world, samples, name, (enum kind_id)kind) : 0;
    }
    if (find_metric_indexes(world, expression, selector, kind) || selector->is_bare_word || samples)
        return true;
    return fail_unknown_metric(expression, selector, kind ? catalog[kind] : NULL, error);
}

/* Returns the definition of the selector's metric, or NULL for `up` or an unknown metric. */
static const struct metric *selector_metric(const struct selector *selector, const char **choices)
{
    *choices = NULL;
    for (unsigned kind = 1; kind < KIND_COUNT; kind++) {
        unsigned metric_index = selector->metric_index[kind];
        if (metric_index == NO_ROW || metric_index == SERIES_UP)
            continue;
        if (catalog[kind]->metric_named)
            *choices = catalog[kind]->metric_named(metric_index);
        return &catalog[kind]->metrics[metric_index];
    }
    return NULL;
}

/* In `x.master_link_status == down`, the bare word is a named value. This replaces it with its
 * index. */
static bool resolve_named_value(struct expression *expression, uint16_t metric_node,
                                uint16_t value_node, struct error *error)
{
    struct node *node = &expression->node[value_node], *metric = &expression->node[metric_node];
    if (node->kind != NODE_SELECTOR || metric->kind != NODE_SELECTOR ||
        !expression->selector[node->selector].is_bare_word)
        return true;
    const char *choices;
    if (!selector_metric(&expression->selector[metric->selector], &choices) || !choices)
        return true;
    uint64_t index;
    struct source_span span = expression->selector[node->selector].metric;
    if (!value_parse(SOURCE_SPAN_COPY(expression, span), UNIT_CHOICE, choices, &index, error)) {
        error->byte = span.at;
        return false;
    }
    node->kind = NODE_NUMBER;
    node->number = (double)(int64_t)index;
    node->selector = metric->selector; /* the metric that the value belongs to */
    return true;
}

static bool resolve_expression_names(const struct world *world, const struct samples *samples,
                                     struct expression *expression, struct error *error)
{
    for (uint16_t i = 1; i <= expression->selector_count; i++)
        if (!selector_resolve(world, samples, expression, &expression->selector[i], error))
            return false;
    for (uint16_t i = 1; i <= expression->node_count; i++) {
        const struct node *node = &expression->node[i];
        if (node->kind == NODE_OPERATOR &&
            (node->op == OPERATOR_EQUAL || node->op == OPERATOR_NOT_EQUAL) &&
            (!resolve_named_value(expression, node->left, node->right, error) ||
             !resolve_named_value(expression, node->right, node->left, error)))
            return false;
    }
    return true;
}

/* --- Type inference --------------------------------------------------------------------------- */

static void set_vector_type(struct node *node, unsigned shapes, uint16_t component_selector,
                            uint8_t bucket)
{
    bool has_name = (shapes & (1u << LABEL_NAME | 1u << (LABEL_NAME | LABEL_LE))) != 0;
    bool has_le = (shapes & (1u << LABEL_LE | 1u << (LABEL_NAME | LABEL_LE))) != 0;
    node->shapes = (uint8_t)shapes;
    node->component_selector = has_name ? component_selector : 0;
    node->bucket = has_le ? bucket : 0;
    bool is_single_row = shapes && (shapes & (shapes - 1)) == 0 &&
                         (!has_name || component_selector) && (!has_le || bucket);
    node->type = is_single_row ? TYPE_SINGLE_ROW : TYPE_MULTI_ROW;
}

/* A scalar is treated like a single row without labels. */
static void set_scalar_type(struct node *node)
{
    set_vector_type(node, 1, 0, 0);
    node->type = TYPE_SCALAR;
}

static bool infer_selector_type(struct expression *expression, struct node *node,
                                bool is_evaluating, struct error *error)
{
    const struct selector *selector = &expression->selector[node->selector];
    const char *choices;
    const struct metric *metric = selector_metric(selector, &choices);
    if (!is_evaluating && !metric && selector->is_bare_word &&
        strcmp(SOURCE_SPAN_COPY(expression, selector->metric), "up") != 0)
        return fail_unknown_metric(expression, selector, NULL, error);
    if (metric && metric->unit == UNIT_TEXT)
        return expression_fail(expression, ERROR_PROMQL_TEXT, node->span, NULL, error);
    if (selector->bucket && !selector->is_histogram)
        return expression_fail(expression, ERROR_PROMQL_BUCKETS, selector->metric, NULL, error);
    set_vector_type(node, 1u << (LABEL_NAME | (selector->is_histogram ? LABEL_LE : 0)),
                    selector->component.bytes ? node->selector : 0, selector->bucket);
    if (selector->window_ns)
        node->type = TYPE_RANGE_VECTOR;
    return true;
}

static bool fail_invalid_call(const struct expression *, const struct node *node,
                              struct error *error)
{
    static const char *const examples[PROMQL_CALL_COUNT] = {
        "rate(users.failed[1m])",
        "increase(users.failed[1m])",
        "avg_over_time(cache.up[5m])",
        "max_over_time(cache.used_memory[5m])",
        "absent(cache.up)",
        "histogram_quantile(0.99, rate(app.latency_bucket[5m]))",
        "vector(1)"};
    error_set(error, ERROR_PROMQL_CALL, 0, call_names[node->op], examples[node->op]);
    error->byte = node->span.at;
    return false;
}

static bool infer_call_type(struct expression *expression, struct node *node, struct error *error)
{
    const struct node *left = &expression->node[node->left];
    const struct node *right = &expression->node[node->right];
    bool is_vector = left->type == TYPE_SINGLE_ROW || left->type == TYPE_MULTI_ROW;
    unsigned shapes = 0;
    switch ((enum call)node->op) {
    case CALL_VECTOR:
        set_vector_type(node, 1, 0, 0);
        return left->type == TYPE_SCALAR || fail_invalid_call(expression, node, error);
    case CALL_ABSENT:
        /* The result has the labels that the selector matches on. */
        if (left->kind == NODE_SELECTOR)
            shapes = (left->component_selector ? LABEL_NAME : 0) | (left->bucket ? LABEL_LE : 0);
        set_vector_type(node, 1u << shapes, shapes & LABEL_NAME ? left->component_selector : 0,
                        left->bucket);
        return is_vector || fail_invalid_call(expression, node, error);
    case CALL_HISTOGRAM_QUANTILE:
        for (unsigned shape = LABEL_LE; shape < PROMQL_SHAPE_COUNT; shape++)
            if (right->shapes & 1u << shape)
                shapes |= 1u << (shape & LABEL_NAME);
        set_vector_type(node, shapes, right->component_selector, 0);
        return (left->type == TYPE_SCALAR && right->type != TYPE_SCALAR &&
                right->type != TYPE_RANGE_VECTOR && shapes) ||
               fail_invalid_call(expression, node, error);
    default:
        set_vector_type(node, left->shapes, left->component_selector, left->bucket);
        return left->type == TYPE_RANGE_VECTOR || fail_invalid_call(expression, node, error);
    }
}

static bool selectors_name_same_component(const struct expression *expression, uint16_t a,
                                          uint16_t b)
{
    struct source_span first = expression->selector[a].component,
                       other = expression->selector[b].component;
    return a == b ||
           (a && b && first.bytes == other.bytes &&
            memcmp(expression->source + first.at, expression->source + other.at, first.bytes) == 0);
}

/* Infers the rows of an operator between two vectors. */
static void infer_operator_rows(const struct expression *expression, struct node *node,
                                const struct node *left, const struct node *right)
{
    bool both_single = left->type == TYPE_SINGLE_ROW && right->type == TYPE_SINGLE_ROW;
    node->same_labels = both_single && left->shapes == right->shapes &&
                        left->bucket == right->bucket &&
                        selectors_name_same_component(expression, left->component_selector,
                                                      right->component_selector);
    bool drops_labels = both_single && (left->shapes == 1 || right->shapes == 1);
    bool keeps_left_labels =
        node->same_labels || node->op == OPERATOR_AND || node->op == OPERATOR_UNLESS ||
        (node->op != OPERATOR_OR && !both_single && right->type == TYPE_SINGLE_ROW);
    if (keeps_left_labels)
        set_vector_type(node, left->shapes, left->component_selector, left->bucket);
    else if (node->op == OPERATOR_OR)
        set_vector_type(node, drops_labels ? 1u : left->shapes | (unsigned)right->shapes, 0, 0);
    else if (both_single)
        set_vector_type(node, 1, 0, 0);
    else if (left->type == TYPE_SINGLE_ROW)
        set_vector_type(node, right->shapes, right->component_selector, right->bucket);
    else
        set_vector_type(node, left->shapes & (unsigned)right->shapes,
                        left->component_selector ? left->component_selector
                                                 : right->component_selector,
                        left->bucket ? left->bucket : right->bucket);
}

static bool infer_operator_type(struct expression *expression, struct node *node,
                                struct error *error)
{
    const struct node *left = &expression->node[node->left];
    const struct node *right = &expression->node[node->right];
    const struct node *window = left->type == TYPE_RANGE_VECTOR ? left : right;
    if (window->type == TYPE_RANGE_VECTOR)
        return expression_fail(expression, ERROR_PROMQL_WINDOW, window->span, NULL, error);
    bool both_scalar = left->type == TYPE_SCALAR && right->type == TYPE_SCALAR;
    bool has_scalar = left->type == TYPE_SCALAR || right->type == TYPE_SCALAR;
    if (has_scalar && operator_is_set(node->op))
        return expression_fail(expression, ERROR_PROMQL_SET, node->span, operator_symbols[node->op],
                               error);
    if (both_scalar && operator_is_comparison(node->op) && !node->returns_bool)
        return expression_fail(expression, ERROR_PROMQL_CONSTANT, node->span, NULL, error);
    if (both_scalar)
        set_scalar_type(node);
    else if (has_scalar) {
        const struct node *vector = left->type == TYPE_SCALAR ? right : left;
        set_vector_type(node, vector->shapes, vector->component_selector, vector->bucket);
    } else
        infer_operator_rows(expression, node, left, right);
    return true;
}

static bool infer_aggregation_type(struct expression *expression, struct node *node,
                                   struct error *error)
{
    const struct node *operand = &expression->node[node->left];
    unsigned shapes = 0;
    if (operand->type == TYPE_RANGE_VECTOR)
        return expression_fail(expression, ERROR_PROMQL_WINDOW, operand->span, NULL, error);
    if (operand->type == TYPE_SCALAR)
        return expression_fail(expression, ERROR_PROMQL_CONSTANT, node->span, NULL, error);
    for (unsigned shape = 0; shape < PROMQL_SHAPE_COUNT; shape++)
        if (operand->shapes & 1u << shape)
            shapes |= 1u << (shape & node->by);
    set_vector_type(node, shapes, operand->component_selector, operand->bucket);
    return true;
}

/* Infers a node's type. Its operands precede it in the array, so their types are already known. */
static bool infer_node_type(struct expression *expression, struct node *node, bool is_evaluating,
                            struct error *error)
{
    const struct node *left = &expression->node[node->left];
    switch ((enum node_kind)node->kind) {
    case NODE_SELECTOR:
        return infer_selector_type(expression, node, is_evaluating, error);
    case NODE_CALL:
        return infer_call_type(expression, node, error);
    case NODE_AGGREGATION:
        return infer_aggregation_type(expression, node, error);
    case NODE_OPERATOR:
        return infer_operator_type(expression, node, error);
    case NODE_NEGATIVE:
        if (left->type == TYPE_RANGE_VECTOR)
            return expression_fail(expression, ERROR_PROMQL_WINDOW, left->span, NULL, error);
        set_vector_type(node, left->shapes, left->component_selector, left->bucket);
        node->type = left->type;
        return true;
    default:
        set_scalar_type(node);
        return true;
    }
}

bool expression_resolve(const struct world *world, const struct samples *samples,
                        struct expression *expression, struct error *error)
{
    if (!resolve_expression_names(world, samples, expression, error))
        return false;
    for (uint16_t i = 1; i <= expression->node_count; i++)
        if (!infer_node_type(expression, &expression->node[i], samples != NULL, error))
            return false;
    const struct node *root = &expression->node[expression->root];
    return root->type != TYPE_RANGE_VECTOR ||
           expression_fail(expression, ERROR_PROMQL_WINDOW, root->span, NULL, error);
}
