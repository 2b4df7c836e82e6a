/*
 * Prints an expression in the form that real Prometheus accepts, with the exporters' metric names
 * and the explicit vector matching that single-component selectors need.
 */
#include "sim/monitor/promql_ast.h"

struct writer {
    const struct expression *expression;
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

void promql_append_duration(struct text *text, uint64_t ns)
{
    static const struct {
        const char *suffix;
        uint64_t ns;
    } units[] = {{"h", 3600 * SECOND_NS}, {"m", 60 * SECOND_NS}, {"s", SECOND_NS}, {"ms", MS_NS}};
    size_t unit = 0;
    while (unit < 3 && ns % units[unit].ns != 0)
        unit++;
    text_printf(text, "%" PRIu64 "%s", ns / units[unit].ns, units[unit].suffix);
}

/* Returns the first kind that has the metric. */
static unsigned kind_of(const struct selector *selector)
{
    unsigned kind = 1;
    while (kind < KIND_COUNT - 1 && selector->metric_index[kind] == NO_ROW)
        kind++;
    return kind;
}

static void selector_write(const struct writer *writer, const struct selector *selector)
{
    const struct expression *expression = writer->expression;
    unsigned kind = kind_of(selector);
    const char *labels = NULL;
    if (selector->metric_index[kind] == SERIES_UP)
        text_add(writer->to, "up");
    else
        labels = writer->names->metric(writer->names->user, writer->to, catalog[kind],
                                       selector->metric_index[kind]);
    bool any = labels != NULL;
    if (labels)
        text_printf(writer->to, "{%s", labels);
    if (selector->component.bytes)
        label_write(writer, "name=", SOURCE_SPAN_COPY(expression, selector->component), &any);
    if (selector->metric_index[kind] != SERIES_UP &&
        selector->metric_index[kind] >= kind_metric_count(catalog[kind]))
        label_write(writer, "outcome=", SOURCE_SPAN_COPY(expression, selector->metric), &any);
    if (selector->listed.at != 0)
        label_write(
            writer, "name=~",
            source_span_copy(expression, selector->listed, (char[PROMQL_BYTES]){0}, PROMQL_BYTES),
            &any);
    for (unsigned i = 0; i < selector->excluded_count; i++)
        label_write(writer, "name!=", SOURCE_SPAN_COPY(expression, selector->excluded[i]), &any);
    if (selector->bucket)
        label_write(writer, "le=", bucket_bound(selector->bucket), &any);
    text_add(writer->to, any ? "}" : "");
    if (selector->window_ns) {
        text_add(writer->to, "[");
        promql_append_duration(writer->to, selector->window_ns);
        text_add(writer->to, "]");
    }
    if (selector->offset_ns) {
        text_add(writer->to, " offset ");
        promql_append_duration(writer->to, selector->offset_ns);
    }
}

/* Writes a metric's named value as its number. */
static void write_named_value(const struct writer *writer, const struct node *node)
{
    const struct selector *selector = &writer->expression->selector[node->selector];
    unsigned kind = kind_of(selector);
    uint64_t choice_index = (uint64_t)node->number;
    if (writer->names->choice_number)
        choice_index = writer->names->choice_number(writer->names->user, catalog[kind],
                                                    selector->metric_index[kind], choice_index);
    text_add_u64(writer->to, choice_index);
}

/* Writes an operand, in parentheses if it binds less tightly than the enclosing operator. */
static void operand_write(const struct writer *writer, uint16_t id, unsigned precedence)
{
    const struct node *node = &writer->expression->node[id];
    bool needs_parentheses =
        node->kind == NODE_OPERATOR && operator_precedence[node->op] < precedence;
    text_add(writer->to, needs_parentheses ? "(" : "");
    node_write(writer, id);
    text_add(writer->to, needs_parentheses ? ")" : "");
}

/* Returns the vector matching clause that is needed if the operands' labels do not match. */
static const char *matching_of(const struct node *node, const struct node *left,
                               const struct node *right)
{
    bool both_single = left->type == TYPE_SINGLE_ROW && right->type == TYPE_SINGLE_ROW;
    if (left->type == TYPE_SCALAR || right->type == TYPE_SCALAR || node->same_labels ||
        node->op == OPERATOR_OR || (left->type == TYPE_MULTI_ROW && right->type == TYPE_MULTI_ROW))
        return "";
    if (both_single || operator_is_set(node->op))
        return "on() ";
    return right->type == TYPE_SINGLE_ROW ? "on() group_left() " : "on() group_right() ";
}

static void operator_write(const struct writer *writer, const struct node *node)
{
    const struct node *left = &writer->expression->node[node->left];
    const struct node *right = &writer->expression->node[node->right];
    unsigned precedence = operator_precedence[node->op];
    /* For `or` between a single row and a row without labels, sum() drops the labels so that the
     * result is one value. */
    bool drops_labels =
        node->op == OPERATOR_OR && node->type == TYPE_SINGLE_ROW && !node->same_labels;
    text_add(writer->to, drops_labels && left->shapes != 1 ? "sum(" : "");
    operand_write(writer, node->left, drops_labels && left->shapes != 1 ? 0 : precedence);
    text_add(writer->to, drops_labels && left->shapes != 1 ? ") " : " ");
    text_printf(writer->to, "%s%s %s", operator_symbols[node->op],
                node->returns_bool ? " bool" : "", matching_of(node, left, right));
    text_add(writer->to, drops_labels && right->shapes != 1 ? "sum(" : "");
    operand_write(writer, node->right, drops_labels && right->shapes != 1 ? 0 : precedence + 1);
    text_add(writer->to, drops_labels && right->shapes != 1 ? ")" : "");
}

static void aggregation_write(const struct writer *writer, const struct node *node)
{
    static const char *const by[PROMQL_SHAPE_COUNT] = {"", " by (name) ", " by (le) ",
                                                       " by (name, le) "};
    text_printf(writer->to, "%s%s(", aggregation_names[node->op], by[node->by]);
    node_write(writer, node->left);
    text_add(writer->to, ")");
}

static void node_write(const struct writer *writer, uint16_t id)
{
    const struct node *node = &writer->expression->node[id];
    const char *literal = writer->expression->source + node->span.at;
    switch ((enum node_kind)node->kind) {
    case NODE_SELECTOR:
        selector_write(writer, &writer->expression->selector[node->selector]);
        break;
    case NODE_CALL:
        text_printf(writer->to, "%s(", call_names[node->op]);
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
        operand_write(writer, node->left, PRECEDENCE_HIGHEST + 1);
        break;
    default:
        if (node->selector)
            write_named_value(writer, node);
        else
            text_add_bytes(writer->to, literal, node->span.bytes);
        break;
    }
}

bool promql_write(const struct world *world, const char *source, const struct promql_names *names,
                  struct text *text)
{
    struct expression expression;
    struct error error;
    if (!expression_parse(&expression, source, &error) ||
        !expression_resolve(world, NULL, &expression, &error))
        return false;
    node_write(&(struct writer){&expression, names, text}, expression.root);
    return true;
}
