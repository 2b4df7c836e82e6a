/*
 * An expression that was read: nodes, and the selectors at their ends.
 *
 * It is read anew for each answer and lives on the stack.  A row of a vector has up to two labels,
 * `name` and `le`; which of them a node's rows have is known before anything is asked, and so is
 * whether there can be more than one row.  A node therefore gives its value for one pair of labels,
 * and no vector is ever built.
 */
#ifndef SIM_MONITOR_PROMQL_AST_H
#define SIM_MONITOR_PROMQL_AST_H

#include "sim/monitor/promql.h"

/* A piece of the words. */
struct piece {
    uint16_t at, bytes;
};

#define EXCLUDED_MAX 4u
#define NO_ROW       0xfffeu /* of a kind that lacks the metric */

struct selector {
    struct piece part;                   /* the one that it names; none: all */
    struct piece metric;                 /* without the part */
    struct piece excluded[EXCLUDED_MAX]; /* name!="..." */
    uint8_t excluded_count;
    uint8_t bucket;           /* le="..."; 0: all */
    bool histogram;           /* it has buckets */
    bool bare;                /* a word alone: it may be a value, as in `x.role == master` */
    uint16_t row[KIND_COUNT]; /* the metric's place by the kind of a part */
    uint32_t target;          /* the part's; 0: it was never scraped */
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
    CALLS
};

enum aggregation {
    AGGREGATION_SUM,
    AGGREGATION_AVG,
    AGGREGATION_MAX,
    AGGREGATION_MIN,
    AGGREGATION_COUNT,
    AGGREGATIONS
};

/* In the order in which they bind; those of one rank go from left to right. */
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
    OPERATORS
};

/* Which labels a row has.  `shapes` of a node is a set of them: bit 1 << shape. */
enum { LABEL_NAME = 1, LABEL_LE = 2, SHAPES = 4 };

enum type {
    TYPE_SCALAR,
    TYPE_ONE,   /* a vector of at most one row, whose labels are known */
    TYPE_MANY,  /* a vector */
    TYPE_WINDOW /* of time: for rate and its like only */
};

struct node {
    uint8_t kind;
    uint8_t what; /* enum call, aggregation, operator */
    uint8_t by;   /* of an aggregation: labels that stay */
    bool boolean; /* a comparison gives 0 or 1 */
    bool alike;   /* both sides have the labels of one row */
    uint8_t depth;
    uint8_t type, shapes;
    uint8_t bucket;    /* `le` of all its rows; 0: none, or they differ */
    uint8_t asked;     /* TYPE_ONE: 1 it has no row now, 2 `number` is its value */
    uint16_t named;    /* the selector whose part all its rows are about; 0: none, or they differ */
    uint16_t selector; /* from 1 on */
    uint16_t left, right; /* nodes, from 1 on; a call's arguments */
    struct piece words;   /* for errors */
    double number;
};

struct expression {
    const char *words;
    uint16_t root, nodes, selectors;
    struct node node[PROMQL_BYTES + 2];
    struct selector selector[PROMQL_BYTES / 2 + 2];
};

extern const char *const call_names[CALLS], *const aggregation_names[AGGREGATIONS],
                                                *const operator_signs[OPERATORS];
extern const uint8_t operator_ranks[OPERATORS]; /* the higher, the more closely it binds */
enum { RANK_LEAST = 1, RANK_MOST = 5 };

static inline bool operator_is_set(unsigned sign)
{
    return sign <= OPERATOR_UNLESS;
}
static inline bool operator_compares(unsigned sign)
{
    return sign >= OPERATOR_EQUAL && sign <= OPERATOR_LESS_EQUAL;
}

/* Reads the words; false with the error. */
bool expression_read(struct expression *expression, const char *words, struct error *error);
/* Finds its names, and what each node gives.  With `samples` (it is asked) a part may be gone; it
 * is looked for among what was scraped. */
bool expression_resolve(const struct world *world, const struct samples *samples,
                        struct expression *expression, struct error *error);

/* An error with a piece of the words as its first argument, and its place. */
bool expression_fail(const struct expression *expression, const struct error_code *id,
                     struct piece piece, const char *second, struct error *error);
/* The piece as a string, cut to `room`. */
const char *piece_copy(const struct expression *expression, struct piece piece, char *to,
                       size_t room);
#define PIECE_COPY(expression, piece)                                                              \
    piece_copy(expression, piece, (char[NAME_BYTES]){0}, NAME_BYTES)

/* A decimal number as a double, exactly rounded; false when it has more than 15 digits or leaves
 * what can be read exactly. */
bool number_read(const char *words, size_t bytes, double *number);

/* What is answered now. */
struct question {
    const struct world *world;
    const struct samples *samples;
    struct expression *expression;
    uint64_t at_ns; /* whole milliseconds */
};

struct labels {
    uint32_t target, bucket;
};

/* The value of a node's row with these labels; false: it has none. */
bool node_value(const struct question *question, uint16_t node, struct labels labels,
                double *value);
/* The one value of a scalar or TYPE_ONE, whatever its labels are. */
bool node_one(const struct question *question, uint16_t node, double *value);
/* A window's rate, increase, mean or maximum (promql_window.c). */
bool window_value(const struct question *question, enum call call, const struct selector *selector,
                  struct series_name name, double *value);
/* Of cumulative buckets, of which `has` tells the present ones (promql_window.c). */
double bucket_quantile(double quantile, const double counts[BUCKETS], const bool has[BUCKETS]);

/* Goes through the rows of a node; of the labels in `fixed` only those that `of` has. */
struct row_walk {
    struct labels next, first, last, of;
    unsigned fixed;
};
struct row_walk rows_begin(const struct question *question, uint16_t node, unsigned fixed,
                           struct labels of);
bool node_rows_next(const struct question *question, uint16_t node, struct row_walk *walk,
                    struct promql_row *row);

#endif
