/*
 * The syntax tree of a PromQL expression, with selectors at its leaves.
 *
 * An expression is parsed again for every evaluation and lives on the stack. A row of a vector has
 * at most two labels, `name` and `le`. Before evaluation, it is known which of them each node's
 * rows have and whether there can be more than one row. A node therefore computes its value for one
 * pair of labels, and no vector is ever materialized.
 */
#ifndef SIM_MONITOR_PROMQL_AST_H
#define SIM_MONITOR_PROMQL_AST_H

#include "sim/monitor/promql.h"

/* A span of the source text. */
struct source_span {
    uint16_t at, bytes;
};

#define EXCLUDED_MAX 4u
#define NO_ROW       0xfffeu /* The kind does not have the metric. */

struct selector {
    struct source_span component;              /* the component's name, or empty to select all */
    struct source_span metric;                 /* the metric's name, without the component */
    struct source_span excluded[EXCLUDED_MAX]; /* name!="..." */
    struct source_span listed;                 /* name=~"a|b"; `at` is 0 without such a matcher */
    uint8_t excluded_count;
    uint8_t bucket;    /* le="...", or 0 for all buckets */
    bool is_histogram; /* The metric has buckets. */
    bool is_bare_word; /* A lone word, which may be a value, as in `x.role == master`. */
    uint16_t metric_index[KIND_COUNT]; /* the metric's index in each kind's table */
    uint32_t target;                   /* the component's target, or 0 if it was never scraped */
    uint64_t window_ns, offset_ns;
};

enum node_kind {
    NODE_NONE,
    NODE_NUMBER,
    NODE_SELECTOR,
    NODE_CALL,
    NODE_AGGREGATION,
    NODE_OPERATOR,
    NODE_NEGATIVE
};

enum call {
    CALL_RATE,
    CALL_INCREASE,
    CALL_AVG_OVER_TIME,
    CALL_MAX_OVER_TIME,
    CALL_ABSENT,
    CALL_HISTOGRAM_QUANTILE,
    CALL_VECTOR,
    PROMQL_CALL_COUNT
};

enum aggregation {
    AGGREGATION_SUM,
    AGGREGATION_AVG,
    AGGREGATION_MAX,
    AGGREGATION_MIN,
    AGGREGATION_COUNT,
    PROMQL_AGGREGATION_COUNT
};

/* From lowest to highest precedence. Operators of equal precedence associate to the left. */
enum operator{
    OPERATOR_OR,
    OPERATOR_AND,
    OPERATOR_UNLESS,
    OPERATOR_EQUAL,
    OPERATOR_NOT_EQUAL,
    OPERATOR_GREATER,
    OPERATOR_GREATER_EQUAL,
    OPERATOR_LESS,
    OPERATOR_LESS_EQUAL,
    OPERATOR_ADD,
    OPERATOR_SUBTRACT,
    OPERATOR_MULTIPLY,
    OPERATOR_DIVIDE,
    PROMQL_OPERATOR_COUNT
};

/* A shape is the set of labels that a row has. A node's `shapes` is a set of shapes, with the
 * bit 1 << shape for each. */
enum { LABEL_NAME = 1, LABEL_LE = 2, PROMQL_SHAPE_COUNT = 4 };

enum type {
    TYPE_SCALAR,
    TYPE_SINGLE_ROW,  /* a vector of at most one row, whose labels are known */
    TYPE_MULTI_ROW,   /* any other instant vector */
    TYPE_RANGE_VECTOR /* a range vector, valid only for rate() and similar functions */
};

struct node {
    uint8_t kind;
    uint8_t op;        /* enum call, enum aggregation or enum operator */
    uint8_t by;        /* the labels that an aggregation keeps */
    bool returns_bool; /* The comparison returns 0 or 1 (`bool`). */
    bool same_labels;  /* Both operands are single rows with the same labels. */
    uint8_t depth;
    uint8_t type, shapes;
    uint8_t bucket;              /* the `le` that all its rows share, or 0 */
    uint8_t cache_state;         /* cached result: 1 if it has no row, 2 if `number` is its value */
    uint16_t component_selector; /* the selector whose component all its rows belong to, or 0 */
    uint16_t selector;           /* index from 1 */
    uint16_t left, right;        /* operands or arguments, as node indexes from 1 */
    struct source_span span;     /* source span, for errors */
    double number;
};

struct expression {
    const char *source;
    uint16_t root, node_count, selector_count;
    struct node node[PROMQL_BYTES + 2];
    struct selector selector[PROMQL_BYTES / 2 + 2];
};

extern const char *const call_names[PROMQL_CALL_COUNT],
    *const aggregation_names[PROMQL_AGGREGATION_COUNT],
        *const operator_symbols[PROMQL_OPERATOR_COUNT];
extern const uint8_t
    operator_precedence[PROMQL_OPERATOR_COUNT]; /* A higher value binds more tightly. */
enum { PRECEDENCE_LOWEST = 1, PRECEDENCE_HIGHEST = 5 };

static inline bool operator_is_set(unsigned op)
{
    return op <= OPERATOR_UNLESS;
}
static inline bool operator_is_comparison(unsigned op)
{
    return op >= OPERATOR_EQUAL && op <= OPERATOR_LESS_EQUAL;
}

/* Parses the text. Returns false and sets the error on failure. */
bool expression_parse(struct expression *expression, const char *source, struct error *error);
/* Resolves the names and infers each node's type. During an evaluation (`samples` is not NULL),
 * a component may have been removed, so it is also looked up among the scraped targets. */
bool expression_resolve(const struct world *world, const struct samples *samples,
                        struct expression *expression, struct error *error);

/* Sets an error whose first argument and position are those of a source span. */
bool expression_fail(const struct expression *expression, const struct error_code *id,
                     struct source_span span, const char *detail, struct error *error);
/* Copies the span to a string, truncated to `capacity`. */
const char *source_span_copy(const struct expression *expression, struct source_span span, char *to,
                             size_t capacity);
#define SOURCE_SPAN_COPY(expression, piece)                                                        \
    source_span_copy(expression, piece, (char[NAME_BYTES]){0}, NAME_BYTES)

/* Parses a decimal number into a correctly rounded double. Returns false if it has more than 15
 * digits or its exponent is too large for that. */
bool promql_parse_number(const char *source, size_t bytes, double *number);

/* The context of one evaluation. */
struct promql_query {
    const struct world *world;
    const struct samples *samples;
    struct expression *expression;
    uint64_t at_ns; /* rounded down to whole milliseconds */
};

struct labels {
    uint32_t target, bucket;
};

/* Evaluates the node's row with these labels. Returns false if there is no such row. */
bool node_value(const struct promql_query *query, uint16_t node, struct labels labels,
                double *value);
/* Evaluates a scalar or TYPE_SINGLE_ROW node, regardless of its labels. */
bool node_single_value(const struct promql_query *query, uint16_t node, double *value);
/* Computes a window's rate, increase, mean or maximum (promql_window.c). */
bool window_value(const struct promql_query *query, enum call call, const struct selector *selector,
                  struct series_name name, double *value);
/* Computes a quantile from cumulative buckets. `present` marks those that are present
 * (promql_window.c). */
double bucket_quantile(double quantile, const double counts[BUCKET_COUNT],
                       const bool present[BUCKET_COUNT]);

/* An iterator over a node's rows. The labels in `fixed` must have the values in `fixed_labels`. */
struct row_iterator {
    struct labels next, first, last, fixed_labels;
    unsigned fixed;
};
struct row_iterator rows_begin(const struct promql_query *query, uint16_t node, unsigned fixed,
                               struct labels fixed_labels);
bool node_rows_next(const struct promql_query *query, uint16_t node, struct row_iterator *iterator,
                    struct promql_row *row);

#endif
