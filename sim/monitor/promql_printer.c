/*
 * Prints an expression in the form that real Prometheus accepts, with the exporters' metric names
 * and the explicit vector matching that single-component selectors need.
 */
#include "sim/monitor/promql_ast.h"

struct writer {
    const struct expression *from;
    const struct promql_names *names;
    struct text *to;
};

static void node_write(const struct writer *writer, uint16_t id);

static void label_write(const struct writer *writer, const char *label, const char *value,
                        bool *any)
{
    text_printf(writer->to, "%s%s\"%s\"", *any ? "," : "{", label, value);
    *any = true;
}

void promql_duration_add(struct text *text, uint64_t ns)
{
    static const struct {
        const char *words;
        uint64_t ns;
    } units[] = {{"h", 3600 * SECOND_NS}, {"m", 60 * SECOND_NS}, {"s", SECOND_NS}, {"ms", MS_NS}};
    size_t unit = 0;
    while (unit < 3 && ns % units[unit].ns != 0)
        unit++;
    text_printf(text, "%" PRIu64 "%s", ns / units[unit].ns, units[unit].words);
}

/* Returns the first kind that has the metric. */
static unsigned kind_of(const struct selector *selector)
{
    unsigned kind = 1;
    while (kind < KIND_COUNT - 1 && selector->row[kind] == NO_ROW)
        kind++;
    return kind;
}

static void selector_write(const struct writer *writer, const struct selector *selector)
{
    const struct expression *from = writer->from;
    unsigned kind = kind_of(selector);
    const char *labels = NULL;
    if (selector->row[kind] == SERIES_UP)
        text_add(writer->to, "up");
    else
        labels = writer->names->metric(writer->names->user, writer->to, catalog[kind],
                                       selector->row[kind]);
    bool any = labels != NULL;
    if (labels)
        text_printf(writer->to, "{%s", labels);
    if (selector->part.bytes)
        label_write(writer, "name=", PIECE_COPY(from, selector->part), &any);
    if (selector->row[kind] != SERIES_UP && selector->row[kind] >= kind_metric_count(catalog[kind]))
        label_write(writer, "outcome=", PIECE_COPY(from, selector->metric), &any);
    for (unsigned i = 0; i < selector->excluded_count; i++)
        label_write(writer, "name!=", PIECE_COPY(from, selector->excluded[i]), &any);
    if (selector->bucket)
        label_write(writer, "le=", bucket_bound(selector->bucket), &any);
    text_add(writer->to, any ? "}" : "");
    if (selector->window_ns) {
        text_add(writer->to, "[");
        promql_duration_add(writer->to, selector->window_ns);
        text_add(writer->to, "]");
    }
    if (selector->offset_ns) {
        text_add(writer->to, " offset ");
        promql_duration_add(writer->to, selector->offset_ns);
    }
}

/* Writes a metric's named value as its number. */
static void word_write(const struct writer *writer, const struct node *node)
{
    const struct selector *selector = &writer->from->selector[node->selector];
    unsigned kind = kind_of(selector);
    uint64_t place = (uint64_t)node->number;
    if (writer->names->word)
        place = writer->names->word(writer->names->user, catalog[kind], selector->row[kind], place);
    text_add_u64(writer->to, place);
}

/* Writes an operand, in parentheses if it binds less tightly than the enclosing operator. */
static void operand_write(const struct writer *writer, uint16_t id, unsigned rank)
{
    const struct node *node = &writer->from->node[id];
    bool loose = node->kind == NODE_OPERATOR && operator_ranks[node->what] < rank;
    text_add(writer->to, loose ? "(" : "");
    node_write(writer, id);
    text_add(writer->to, loose ? ")" : "");
}

/* Returns the vector matching clause that is needed if the operands' labels do not match. */
static const char *matching_of(const struct node *node, const struct node *left,
                               const struct node *right)
{
    bool both_one = left->type == TYPE_ONE && right->type == TYPE_ONE;
    if (left->type == TYPE_SCALAR || right->type == TYPE_SCALAR || node->alike ||
        node->what == OPERATOR_OR || (left->type == TYPE_MANY && right->type == TYPE_MANY))
        return "";
    if (both_one || operator_is_set(node->what))
        return "on() ";
    return right->type == TYPE_ONE ? "on() group_left() " : "on() group_right() ";
}

static void operator_write(const struct writer *writer, const struct node *node)
{
    const struct node *left = &writer->from->node[node->left];
    const struct node *right = &writer->from->node[node->right];
    unsigned rank = operator_ranks[node->what];
    /* For `or` between a single row and a row without labels, sum() drops the labels so that the
     * result is one value. */
    bool bare = node->what == OPERATOR_OR && node->type == TYPE_ONE && !node->alike;
    text_add(writer->to, bare && left->shapes != 1 ? "sum(" : "");
    operand_write(writer, node->left, bare && left->shapes != 1 ? 0 : rank);
    text_add(writer->to, bare && left->shapes != 1 ? ") " : " ");
    text_printf(writer->to, "%s%s %s", operator_signs[node->what], node->boolean ? " bool" : "",
                matching_of(node, left, right));
    text_add(writer->to, bare && right->shapes != 1 ? "sum(" : "");
    operand_write(writer, node->right, bare && right->shapes != 1 ? 0 : rank + 1);
    text_add(writer->to, bare && right->shapes != 1 ? ")" : "");
}

static void aggregation_write(const struct writer *writer, const struct node *node)
{
    static const char *const by[SHAPES] = {"", " by (name) ", " by (le) ", " by (name, le) "};
    text_printf(writer->to, "%s%s(", aggregation_names[node->what], by[node->by]);
    node_write(writer, node->left);
    text_add(writer->to, ")");
}

static void node_write(const struct writer *writer, uint16_t id)
{
    const struct node *node = &writer->from->node[id];
    const char *words = writer->from->words + node->words.at;
    switch ((enum node_kind)node->kind) {
    case NODE_SELECTOR:
        selector_write(writer, &writer->from->selector[node->selector]);
        break;
    case NODE_CALL:
        text_printf(writer->to, "%s(", call_names[node->what]);
        node_write(writer, node->left);
        text_add(writer->to, node->right ? ", " : "");
        if (node->right)
            node_write(writer, node->right);
        text_add(writer->to, ")");
        break;
    case NODE_AGGREGATION:
        aggregation_write(writer, node);
        break;
    case NODE_OPERATOR:
        operator_write(writer, node);
        break;
    case NODE_NEGATIVE:
        text_add(writer->to, "-");
        operand_write(writer, node->left, RANK_HIGHEST + 1);
        break;
    default:
        if (node->selector)
            word_write(writer, node);
        else
            text_add_bytes(writer->to, words, node->words.bytes);
        break;
    }
}

bool promql_write(const struct world *world, const char *words, const struct promql_names *names,
                  struct text *text)
{
    struct expression expression;
    struct error error;
    if (!expression_read(&expression, words, &error) ||
        !expression_resolve(world, NULL, &expression, &error))
        return false;
    node_write(&(struct writer){&expression, names, text}, expression.root);
    return true;
}
