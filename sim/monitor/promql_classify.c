/* Recognizes the usual alerting rules by their syntax tree, whatever their spacing is. */
#include <string.h>

#include "sim/monitor/promql_ast.h"

static bool node_is(const struct node *node, enum node_kind kind, unsigned op)
{
    return node->kind == kind && node->op == op;
}

/* Whether the node is `rate(A.METRIC[1m])`. If so, it stores A in `component`. */
static bool is_minute_rate(const struct expression *expression, uint16_t index, const char *metric,
                           char component[NAME_BYTES])
{
    const struct node *call = &expression->node[index];
    if (!node_is(call, NODE_CALL, CALL_RATE) || expression->node[call->left].kind != NODE_SELECTOR)
        return false;
    const struct selector *selector = &expression->selector[expression->node[call->left].selector];
    source_span_copy(expression, selector->component, component, NAME_BYTES);
    return component[0] && selector->window_ns == 60 * SECOND_NS && !selector->offset_ns &&
           !selector->bucket && strcmp(SOURCE_SPAN_COPY(expression, selector->metric), metric) == 0;
}

/* Whether the division has the rates of these two metrics of one component. */
static bool is_ratio(const struct expression *expression, const struct node *division,
                     const char *errors, const char *total, char component[NAME_BYTES])
{
    char total_component[NAME_BYTES];
    return is_minute_rate(expression, division->left, errors, component) &&
           is_minute_rate(expression, division->right, total, total_component) &&
           strcmp(component, total_component) == 0;
}

static bool reads_latency(const struct expression *expression)
{
    static const char needle[] = "latency";
    for (unsigned i = 1; i <= expression->selector_count; i++) {
        struct source_span metric = expression->selector[i].metric;
        for (size_t at = 0; at + strlen(needle) <= metric.bytes; at++)
            if (memcmp(expression->source + metric.at + at, needle, strlen(needle)) == 0)
                return true;
    }
    return false;
}

struct promql_rule promql_classify(const char *source)
{
    struct expression expression;
    struct promql_rule rule = {.form = RULE_OTHER};
    if (!expression_parse(&expression, source, &(struct error){0}))
        return rule;
    rule.reads_latency = reads_latency(&expression);

    const struct node *nodes = expression.node, *root = &nodes[expression.root];
    if (!node_is(root, NODE_OPERATOR, OPERATOR_GREATER) || root->returns_bool ||
        nodes[root->right].kind != NODE_NUMBER)
        return rule;
    const struct node *measured = &nodes[root->left];
    rule.threshold = nodes[root->right].number;
    if (node_is(measured, NODE_CALL, CALL_HISTOGRAM_QUANTILE) &&
        nodes[measured->left].kind == NODE_NUMBER && nodes[measured->left].number == 0.99 &&
        is_minute_rate(&expression, measured->right, "latency_bucket", rule.component))
        rule.form = RULE_P99_ABOVE;
    else if (node_is(measured, NODE_OPERATOR, OPERATOR_DIVIDE) &&
             (is_ratio(&expression, measured, "failed", "sent", rule.component) ||
              is_ratio(&expression, measured, "responses_5xx", "requests", rule.component)))
        rule.form = RULE_ERROR_RATE_ABOVE;
    return rule;
}
