/*
 * Resolves the names in an expression and infers which rows each node can produce. This needs no
 * samples, so an invalid expression is rejected immediately.
 */
#include "sim/monitor/promql_ast.h"

#include <string.h>

#include "sim/engine/need.h"

const char *piece_copy(const struct expression *expression, struct piece piece, char *to,
                       size_t room)
{
    struct text text = {to, room, 0, false};
    text_clear(&text);
    text_add_bytes(&text, expression->words + piece.at, piece.bytes);
    return to;
}

bool expression_fail(const struct expression *expression, const struct error_code *id,
                     struct piece piece, const char *second, struct error *error)
{
    error_set(error, id, 0, PIECE_COPY(expression, piece), second);
    error->byte = piece.at;
    return false;
}

/* --- Names ------------------------------------------------------------------------------------ */

static bool fail_unknown_component(const struct world *world, const struct expression *expression,
                                   struct piece part, struct error *error)
{
    const char *name = PIECE_COPY(expression, part), *best = NULL;
    unsigned distance = 99;
    for (uint32_t id = component_next(world, 0, KIND_NONE); id;
         id = component_next(world, id, KIND_NONE))
        if (kind_is_scraped(component_kind(world, id)))
            nearest_try(name, component_at(world, id)->name, &best, &distance);
    return expression_fail(expression, best ? ERROR_UNKNOWN_NAME : ERROR_NOTHING_NAMED, part, best,
                           error);
}

static bool fail_unknown_metric(const struct expression *expression,
                                const struct selector *selector, const struct kind *of,
                                struct error *error)
{
    const char *name = PIECE_COPY(expression, selector->metric), *best = NULL;
    unsigned distance = 99;
    nearest_try(name, "up", &best, &distance);
    for (unsigned kind = 1; kind < KIND_COUNT; kind++)
        for (unsigned i = 0; (of ? of == catalog[kind] : !kind_is_scraped_by_name(catalog[kind])) &&
                             kind_is_scraped(catalog[kind]) && i < kind_metric_count(catalog[kind]);
             i++)
            nearest_try(name, catalog[kind]->metrics[i].name, &best, &distance);
    /* PromQL reads a hyphen as a minus sign, so the outcome sold-out is written sold_out. */
    char outcome[NAME_BYTES] = "";
    const char *typed = expression->words + selector->metric.at;
    for (size_t i = 0;
         of && of->own_metric && typed[selector->metric.bytes] == '-' && i < sizeof outcome - 1 &&
         typed[i] && strchr("abcdefghijklmnopqrstuvwxyz0123456789_-", typed[i]);
         i++) {
        outcome[i] = (char)(typed[i] == '-' ? '_' : typed[i]);
        best = outcome;
    }
    if (!of)
        return expression_fail(expression, ERROR_PROMQL_METRIC, selector->metric,
                               best ? best : "up", error);
    error_set(error, ERROR_UNKNOWN_METRIC, 0, name, of->name, best ? best : "up");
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
static unsigned rows_find(const struct world *world, const struct expression *expression,
                          struct selector *selector, unsigned only)
{
    unsigned found = 0;
    size_t suffix = strlen(BUCKET_SUFFIX);
    const char *metric = PIECE_COPY(expression, selector->metric);
    selector->histogram = selector->metric.bytes > suffix &&
                          strcmp(metric + strlen(metric) - suffix, BUCKET_SUFFIX) == 0;
    for (unsigned kind = 0; kind < KIND_COUNT; kind++) {
        selector->row[kind] = NO_ROW;
        if (kind == KIND_NONE || (only && kind != only) || !kind_is_scraped(catalog[kind]))
            continue;
        int row = strcmp(metric, "up") == 0 ? (int)SERIES_UP : metric_find(catalog[kind], metric);
        if (row < 0 && only && catalog[kind]->own_metric) {
            uint32_t id = component_find(world, PIECE_COPY(expression, selector->part));
            row = id ? component_metric_find(world, id, metric) : -1;
        }
        if (row < 0 || (!only && kind_is_scraped_by_name(catalog[kind])))
            continue;
        /* Without a component name, `cpu` selects only machines, because a process's `cpu` is
         * relative to one core. */
        if (!only && row != (int)SERIES_UP && catalog[kind]->metrics[row].read == process_read_cpu)
            continue;
        selector->row[kind] = (uint16_t)row;
        found++;
    }
    return found;
}

static bool selector_resolve(const struct world *world, const struct samples *samples,
                             const struct expression *expression, struct selector *selector,
                             struct error *error)
{
    unsigned kind = KIND_NONE;
    if (selector->part.bytes) {
        const char *name = PIECE_COPY(expression, selector->part);
        kind = kind_of_named_component(world, samples, name);
        if (kind == KIND_NONE && !samples)
            return fail_unknown_component(world, expression, selector->part, error);
        if (kind != KIND_NONE && !kind_is_scraped(catalog[kind]))
            return expression_fail(expression, ERROR_PROMQL_NOT_SCRAPED, selector->part, NULL,
                                   error);
        selector->target = samples ? samples_find(world, samples, name, (enum kind_id)kind) : 0;
    }
    if (rows_find(world, expression, selector, kind) || selector->bare || samples)
        return true;
    return fail_unknown_metric(expression, selector, kind ? catalog[kind] : NULL, error);
}

/* Returns the definition of the selector's metric, or NULL for `up` or an unknown metric. */
static const struct metric *selector_metric(const struct selector *selector, const char **named)
{
    *named = NULL;
    for (unsigned kind = 1; kind < KIND_COUNT; kind++) {
        unsigned row = selector->row[kind];
        if (row == NO_ROW || row == SERIES_UP)
            continue;
        if (catalog[kind]->metric_named)
            *named = catalog[kind]->metric_named(row);
        return &catalog[kind]->metrics[row];
    }
    return NULL;
}

/* In `x.master_link_status == down`, the bare word is a named value. This replaces it with its
 * index. */
static bool word_resolve(struct expression *expression, uint16_t of, uint16_t word,
                         struct error *error)
{
    struct node *node = &expression->node[word], *metric = &expression->node[of];
    if (node->kind != NODE_SELECTOR || metric->kind != NODE_SELECTOR ||
        !expression->selector[node->selector].bare)
        return true;
    const char *named;
    if (!selector_metric(&expression->selector[metric->selector], &named) || !named)
        return true;
    uint64_t index;
    struct piece piece = expression->selector[node->selector].metric;
    if (!value_parse(PIECE_COPY(expression, piece), UNIT_CHOICE, named, &index, error)) {
        error->byte = piece.at;
        return false;
    }
    node->kind = NODE_NUMBER;
    node->number = (double)(int64_t)index;
    node->selector = metric->selector; /* the metric that the value belongs to */
    return true;
}

static bool names_resolve(const struct world *world, const struct samples *samples,
                          struct expression *expression, struct error *error)
{
    for (uint16_t i = 1; i <= expression->selectors; i++)
        if (!selector_resolve(world, samples, expression, &expression->selector[i], error))
            return false;
    for (uint16_t i = 1; i <= expression->nodes; i++) {
        const struct node *node = &expression->node[i];
        if (node->kind == NODE_OPERATOR &&
            (node->what == OPERATOR_EQUAL || node->what == OPERATOR_NOT_EQUAL) &&
            (!word_resolve(expression, node->left, node->right, error) ||
             !word_resolve(expression, node->right, node->left, error)))
            return false;
    }
    return true;
}

/* --- Type inference --------------------------------------------------------------------------- */

static void vector_set(struct node *node, unsigned shapes, uint16_t named, uint8_t bucket)
{
    bool has_name = (shapes & (1u << LABEL_NAME | 1u << (LABEL_NAME | LABEL_LE))) != 0;
    bool has_le = (shapes & (1u << LABEL_LE | 1u << (LABEL_NAME | LABEL_LE))) != 0;
    node->shapes = (uint8_t)shapes;
    node->named = has_name ? named : 0;
    node->bucket = has_le ? bucket : 0;
    bool one =
        shapes && (shapes & (shapes - 1)) == 0 && (!has_name || named) && (!has_le || bucket);
    node->type = one ? TYPE_ONE : TYPE_MANY;
}

/* A scalar is treated like a single row without labels. */
static void scalar_set(struct node *node)
{
    vector_set(node, 1, 0, 0);
    node->type = TYPE_SCALAR;
}

static bool selector_type(struct expression *expression, struct node *node, bool is_evaluating,
                          struct error *error)
{
    const struct selector *selector = &expression->selector[node->selector];
    const char *named;
    const struct metric *metric = selector_metric(selector, &named);
    if (!is_evaluating && !metric && selector->bare &&
        strcmp(PIECE_COPY(expression, selector->metric), "up") != 0)
        return fail_unknown_metric(expression, selector, NULL, error);
    if (metric && metric->unit == UNIT_TEXT)
        return expression_fail(expression, ERROR_PROMQL_TEXT, node->words, NULL, error);
    if (selector->bucket && !selector->histogram)
        return expression_fail(expression, ERROR_PROMQL_BUCKETS, selector->metric, NULL, error);
    vector_set(node, 1u << (LABEL_NAME | (selector->histogram ? LABEL_LE : 0)),
               selector->part.bytes ? node->selector : 0, selector->bucket);
    if (selector->window_ns)
        node->type = TYPE_WINDOW;
    return true;
}

static bool fail_invalid_call(const struct expression *expression, const struct node *node,
                              struct error *error)
{
    static const char *const examples[CALLS] = {
        "rate(users.failed[1m])",
        "increase(users.failed[1m])",
        "avg_over_time(cache.up[5m])",
        "max_over_time(cache.used_memory[5m])",
        "absent(cache.up)",
        "histogram_quantile(0.99, rate(app.latency_bucket[5m]))",
        "vector(1)"};
    error_set(error, ERROR_PROMQL_CALL, 0, call_names[node->what], examples[node->what]);
    error->byte = node->words.at;
    (void)expression;
    return false;
}

static bool call_type(struct expression *expression, struct node *node, struct error *error)
{
    const struct node *left = &expression->node[node->left];
    const struct node *right = &expression->node[node->right];
    bool vector = left->type == TYPE_ONE || left->type == TYPE_MANY;
    unsigned shapes = 0;
    switch ((enum call)node->what) {
    case CALL_VECTOR:
        vector_set(node, 1, 0, 0);
        return left->type == TYPE_SCALAR || fail_invalid_call(expression, node, error);
    case CALL_ABSENT:
        /* The result has the labels that the selector matches on. */
        if (left->kind == NODE_SELECTOR)
            shapes = (left->named ? LABEL_NAME : 0) | (left->bucket ? LABEL_LE : 0);
        vector_set(node, 1u << shapes, shapes & LABEL_NAME ? left->named : 0, left->bucket);
        return vector || fail_invalid_call(expression, node, error);
    case CALL_HISTOGRAM_QUANTILE:
        for (unsigned shape = LABEL_LE; shape < SHAPES; shape++)
            if (right->shapes & 1u << shape)
                shapes |= 1u << (shape & LABEL_NAME);
        vector_set(node, shapes, right->named, 0);
        return (left->type == TYPE_SCALAR && right->type != TYPE_SCALAR &&
                right->type != TYPE_WINDOW && shapes) ||
               fail_invalid_call(expression, node, error);
    default:
        vector_set(node, left->shapes, left->named, left->bucket);
        return left->type == TYPE_WINDOW || fail_invalid_call(expression, node, error);
    }
}

static bool selectors_name_same_component(const struct expression *expression, uint16_t a,
                                          uint16_t b)
{
    struct piece one = expression->selector[a].part, other = expression->selector[b].part;
    return a == b ||
           (a && b && one.bytes == other.bytes &&
            memcmp(expression->words + one.at, expression->words + other.at, one.bytes) == 0);
}

/* Infers the rows of an operator between two vectors. */
static void operator_rows(const struct expression *expression, struct node *node,
                          const struct node *left, const struct node *right)
{
    bool both_one = left->type == TYPE_ONE && right->type == TYPE_ONE;
    node->alike = both_one && left->shapes == right->shapes && left->bucket == right->bucket &&
                  selectors_name_same_component(expression, left->named, right->named);
    bool bare = both_one && (left->shapes == 1 || right->shapes == 1);
    bool of_left = node->alike || node->what == OPERATOR_AND || node->what == OPERATOR_UNLESS ||
                   (node->what != OPERATOR_OR && !both_one && right->type == TYPE_ONE);
    if (of_left)
        vector_set(node, left->shapes, left->named, left->bucket);
    else if (node->what == OPERATOR_OR)
        vector_set(node, bare ? 1u : left->shapes | (unsigned)right->shapes, 0, 0);
    else if (both_one)
        vector_set(node, 1, 0, 0);
    else if (left->type == TYPE_ONE)
        vector_set(node, right->shapes, right->named, right->bucket);
    else
        vector_set(node, left->shapes & (unsigned)right->shapes,
                   left->named ? left->named : right->named,
                   left->bucket ? left->bucket : right->bucket);
}

static bool operator_type(struct expression *expression, struct node *node, struct error *error)
{
    const struct node *left = &expression->node[node->left];
    const struct node *right = &expression->node[node->right];
    const struct node *window = left->type == TYPE_WINDOW ? left : right;
    if (window->type == TYPE_WINDOW)
        return expression_fail(expression, ERROR_PROMQL_WINDOW, window->words, NULL, error);
    bool scalars = left->type == TYPE_SCALAR && right->type == TYPE_SCALAR;
    bool scalar = left->type == TYPE_SCALAR || right->type == TYPE_SCALAR;
    if (scalar && operator_is_set(node->what))
        return expression_fail(expression, ERROR_PROMQL_SET, node->words,
                               operator_signs[node->what], error);
    if (scalars && operator_compares(node->what) && !node->boolean)
        return expression_fail(expression, ERROR_PROMQL_CONSTANT, node->words, NULL, error);
    if (scalars)
        scalar_set(node);
    else if (scalar) {
        const struct node *vector = left->type == TYPE_SCALAR ? right : left;
        vector_set(node, vector->shapes, vector->named, vector->bucket);
    } else
        operator_rows(expression, node, left, right);
    return true;
}

static bool aggregation_type(struct expression *expression, struct node *node, struct error *error)
{
    const struct node *of = &expression->node[node->left];
    unsigned shapes = 0;
    if (of->type == TYPE_WINDOW)
        return expression_fail(expression, ERROR_PROMQL_WINDOW, of->words, NULL, error);
    if (of->type == TYPE_SCALAR)
        return expression_fail(expression, ERROR_PROMQL_CONSTANT, node->words, NULL, error);
    for (unsigned shape = 0; shape < SHAPES; shape++)
        if (of->shapes & 1u << shape)
            shapes |= 1u << (shape & node->by);
    vector_set(node, shapes, of->named, of->bucket);
    return true;
}

/* Infers a node's type. Its operands precede it in the array, so their types are already known. */
static bool node_type(struct expression *expression, struct node *node, bool is_evaluating,
                      struct error *error)
{
    const struct node *left = &expression->node[node->left];
    switch ((enum node_kind)node->kind) {
    case NODE_SELECTOR:
        return selector_type(expression, node, is_evaluating, error);
    case NODE_CALL:
        return call_type(expression, node, error);
    case NODE_AGGREGATION:
        return aggregation_type(expression, node, error);
    case NODE_OPERATOR:
        return operator_type(expression, node, error);
    case NODE_NEGATIVE:
        if (left->type == TYPE_WINDOW)
            return expression_fail(expression, ERROR_PROMQL_WINDOW, left->words, NULL, error);
        vector_set(node, left->shapes, left->named, left->bucket);
        node->type = left->type;
        return true;
    default:
        scalar_set(node);
        return true;
    }
}

bool expression_resolve(const struct world *world, const struct samples *samples,
                        struct expression *expression, struct error *error)
{
    if (!names_resolve(world, samples, expression, error))
        return false;
    for (uint16_t i = 1; i <= expression->nodes; i++)
        if (!node_type(expression, &expression->node[i], samples != NULL, error))
            return false;
    const struct node *root = &expression->node[expression->root];
    return root->type != TYPE_WINDOW ||
           expression_fail(expression, ERROR_PROMQL_WINDOW, root->words, NULL, error);
}
