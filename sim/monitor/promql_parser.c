/*
 * Parses PromQL into a syntax tree, following Prometheus's grammar and operator precedence
 * (generated_parser.y of 2.42). Names are resolved later.
 */
#include "sim/engine/ascii.h"
#include "sim/monitor/promql_lexer.h"

const char *const call_names[PROMQL_CALL_COUNT] = {
    "rate", "increase", "avg_over_time", "max_over_time", "absent", "histogram_quantile", "vector"};
const char *const aggregation_names[PROMQL_AGGREGATION_COUNT] = {"sum", "avg", "max", "min",
                                                                 "count"};
const char *const operator_symbols[PROMQL_OPERATOR_COUNT] = {
    "or", "and", "unless", "==", "!=", ">", ">=", "<", "<=", "+", "-", "*", "/"};
const uint8_t operator_precedence[PROMQL_OPERATOR_COUNT] = {1, 2, 2, 3, 3, 3, 3, 3, 3, 4, 4, 5, 5};

static uint16_t read_binary(struct reader *reader, unsigned min_precedence);

/* --- Nodes ------------------------------------------------------------------------------------ */

static uint8_t depth_of(const struct reader *reader, uint16_t left, uint16_t right)
{
    uint8_t a = left ? reader->expression->node[left].depth : 0;
    uint8_t b = right ? reader->expression->node[right].depth : 0;
    return (uint8_t)((a > b ? a : b) + 1);
}

static uint16_t fail_too_long(struct reader *reader)
{
    char bytes[16], depth[16];
    text_add_u64(&TEXT(bytes), PROMQL_BYTES);
    text_add_u64(&TEXT(depth), PROMQL_DEPTH);
    error_set(reader->error, ERROR_PROMQL_TOO_LONG, 0, bytes, depth);
    return 0;
}

static uint16_t node_make(struct reader *reader, enum node_kind kind, unsigned op, uint16_t left,
                          uint16_t right, uint32_t start)
{
    uint8_t depth = depth_of(reader, left, right);
    if (depth > PROMQL_DEPTH)
        return fail_too_long(reader);
    uint16_t id = ++reader->expression->node_count;
    reader->expression->node[id] =
        (struct node){.kind = (uint8_t)kind,
                      .op = (uint8_t)op,
                      .depth = depth,
                      .left = left,
                      .right = right,
                      .span = {(uint16_t)start, (uint16_t)(reader->at - start)}};
    return id;
}

/* --- Selectors -------------------------------------------------------------------------------- */

static uint64_t read_duration(struct reader *reader)
{
    const char *at = reader_peek(reader);
    size_t n = 0;
    while (is_letter(at[n]) || ascii_is_digit(at[n]) || at[n] == '.')
        n++;
    uint64_t ns = promql_parse_duration(at, n);
    if (ns == 0)
        return reader_fail_here(
            reader, at[0] == '-' ? ERROR_PROMQL_NOT_BUILT : ERROR_PROMQL_DURATION, NULL);
    reader->at += (uint32_t)n;
    return ns;
}

static bool read_bucket(struct reader *reader, struct selector *selector, struct source_span value)
{
    char bound[16];
    source_span_copy(reader->expression, value, bound, sizeof bound);
    for (unsigned i = 1; i <= BUCKET_COUNT; i++)
        if (strcmp(bound, bucket_bound(i)) == 0)
            selector->bucket = (uint8_t)i;
    if (selector->bucket)
        return true;
    reader_fail(reader, ERROR_NOT_A_CHOICE, value,
                "0.005|0.01|0.025|0.05|0.1|0.25|0.5|1|2.5|5|10|+Inf");
    return false;
}

/* Parses =~"a|b". A list of names is the only supported regular expression. */
static bool read_name_list(struct reader *reader, struct selector *selector)
{
    const char *at = reader_peek(reader);
    if (selector->listed.at != 0 || at[0] != '=' || (at[2] != '"' && at[2] != '\''))
        return false;

    uint32_t end = 3;
    while (is_letter(at[end]) || ascii_is_digit(at[end]) || at[end] == '-' || at[end] == '|')
        end++;
    if (at[end] != at[2])
        return false;
    selector->listed = (struct source_span){(uint16_t)(reader->at + 3), (uint16_t)(end - 3)};
    reader->at += end + 1;
    return true;
}

/* Parses one label matcher: name="cache", name=~"a|b", name!="cache" or le="0.5". */
static bool read_matcher(struct reader *reader, struct selector *selector)
{
    struct source_span label = reader_token_span(reader);
    bool is_le = reader_accept_word(reader, "le");
    if (!is_le && !reader_accept_word(reader, "name")) {
        reader_fail(reader, ERROR_PROMQL_LABEL, label, NULL);
        return false;
    }
    const char *at = reader_peek(reader);
    bool is_negated = at[0] == '!' && at[1] == '=';
    struct source_span operator_span = {(uint16_t)reader->at, 2};
    if ((at[0] == '=' || at[0] == '!') && at[1] == '~') {
        if (!is_le && read_name_list(reader, selector))
            return true;
        reader_fail(reader, ERROR_PROMQL_NOT_BUILT, operator_span, NULL);
        return false;
    }
    reader->at += is_negated;
    if (!reader_expect_char(reader, '='))
        return false;
    char quote = *reader_peek(reader) == '\'' ? '\'' : '"';
    if (!reader_expect_char(reader, quote))
        return false;
    at = reader->expression->source + reader->at;
    struct source_span value = {(uint16_t)reader->at,
                                (uint16_t)strcspn(at, quote == '"' ? "\"" : "'")};
    reader->at += value.bytes;
    if (!reader_expect_char(reader, quote))
        return false;
    if (is_le && !is_negated)
        return read_bucket(reader, selector, value);
    if (is_le || selector->excluded_count == EXCLUDED_MAX ||
        (!is_negated && selector->component.bytes)) {
        reader_fail(reader, ERROR_PROMQL_NOT_BUILT, label, NULL);
        return false;
    }
    if (is_negated)
        selector->excluded[selector->excluded_count++] = value;
    else
        selector->component = value;
    return true;
}

static bool read_matchers(struct reader *reader, struct selector *selector)
{
    if (!reader_accept_char(reader, '{'))
        return true;
    selector->is_bare_word = false;
    while (*reader_peek(reader) && *reader_peek(reader) != '}') {
        if (!read_matcher(reader, selector))
            return false;
        if (*reader_peek(reader) != '}' && !reader_expect_char(reader, ','))
            return false;
    }
    return reader_expect_char(reader, '}');
}

/* Parses the optional range and offset. */
static bool read_range_and_offset(struct reader *reader, struct selector *selector)
{
    if (reader_accept_char(reader, '[')) {
        selector->is_bare_word = false;
        selector->window_ns = read_duration(reader);
        if (selector->window_ns == 0)
            return false;
        if (*reader_peek(reader) == ':') {
            reader_fail_here(reader, ERROR_PROMQL_NOT_BUILT, NULL);
            return false;
        }
        if (!reader_expect_char(reader, ']'))
            return false;
    }
    if (reader_accept_word(reader, "offset")) {
        selector->is_bare_word = false;
        selector->offset_ns = read_duration(reader);
        return selector->offset_ns != 0;
    }
    return true;
}

/* `component_bytes` is the length of the component name before the dot, or 0 if the metric has no
 * such prefix. */
static uint16_t read_selector(struct reader *reader, size_t component_bytes)
{
    uint32_t start = reader->at;
    uint16_t id = (uint16_t)(reader->expression->selector_count + 1);
    struct selector *selector = &reader->expression->selector[id];
    *selector = (struct selector){.is_bare_word = component_bytes == 0};
    if (component_bytes && reader->expression->source[start] != '*')
        selector->component = (struct source_span){(uint16_t)start, (uint16_t)component_bytes};
    reader->at += (uint32_t)(component_bytes ? component_bytes + 1 : 0);
    size_t bytes = word_length(reader->expression->source + reader->at);
    selector->metric = (struct source_span){(uint16_t)reader->at, (uint16_t)bytes};
    reader->at += (uint32_t)bytes;
    if (reader->expression->source[reader->at] == '.')
        return reader_fail_here(reader, ERROR_PROMQL_FORM, NULL);
    if (!read_matchers(reader, selector) || !read_range_and_offset(reader, selector))
        return 0;
    reader->expression->selector_count = id;
    uint16_t node = node_make(reader, NODE_SELECTOR, 0, 0, 0, start);
    reader->expression->node[node].selector = id;
    return node;
}

/* --- Function calls --------------------------------------------------------------------------- */

static bool read_by(struct reader *reader, uint8_t *by)
{
    if (!reader_expect_char(reader, '('))
        return false;
    while (*reader_peek(reader) && *reader_peek(reader) != ')') {
        struct source_span label = reader_token_span(reader);
        bool is_le = reader_accept_word(reader, "le");
        if (!is_le && !reader_accept_word(reader, "name")) {
            reader_fail(reader, ERROR_PROMQL_LABEL, label, NULL);
            return false;
        }
        *by |= is_le ? LABEL_LE : LABEL_NAME;
        if (*reader_peek(reader) != ')' && !reader_expect_char(reader, ','))
            return false;
    }
    return reader_expect_char(reader, ')');
}

/* Parses `sum by (le) (...)` or `sum(...) by (le)`. */
static uint16_t read_aggregation(struct reader *reader, unsigned op, uint32_t start)
{
    uint8_t by = 0;
    bool has_leading_by = reader_accept_word(reader, "by");
    if ((has_leading_by && !read_by(reader, &by)) || !reader_expect_char(reader, '('))
        return 0;
    uint16_t operand = read_binary(reader, PRECEDENCE_LOWEST);
    if (!operand || !reader_expect_char(reader, ')') ||
        (!has_leading_by && reader_accept_word(reader, "by") && !read_by(reader, &by)))
        return 0;
    uint16_t node = node_make(reader, NODE_AGGREGATION, op, operand, 0, start);
    reader->expression->node[node].by = by;
    return node;
}

static uint16_t read_call(struct reader *reader, unsigned op, uint32_t start)
{
    uint16_t arguments[2] = {0};
    unsigned argument_count = op == CALL_HISTOGRAM_QUANTILE ? 2 : 1;
    if (!reader_expect_char(reader, '('))
        return 0;
    for (unsigned i = 0; i < argument_count; i++) {
        if (i > 0 && !reader_expect_char(reader, ','))
            return 0;
        arguments[i] = read_binary(reader, PRECEDENCE_LOWEST);
        if (!arguments[i])
            return 0;
    }
    return reader_expect_char(reader, ')')
               ? node_make(reader, NODE_CALL, op, arguments[0], arguments[1], start)
               : 0;
}

/* An identifier is a function, an aggregation or a metric. */
static uint16_t read_word(struct reader *reader)
{
    const char *at = reader_peek(reader);
    size_t length = word_length(at);
    uint32_t start = reader->at;
    const char *after = at + length;
    while (*after == ' ')
        after++;
    for (unsigned i = 0; i < PROMQL_AGGREGATION_COUNT; i++)
        if (word_is(at, length, aggregation_names[i])) {
            reader->at += (uint32_t)length;
            return read_aggregation(reader, i, start);
        }
    if (*after != '(')
        return read_selector(reader, 0);
    for (unsigned i = 0; i < PROMQL_CALL_COUNT; i++)
        if (strlen(call_names[i]) == length && memcmp(at, call_names[i], length) == 0) {
            reader->at += (uint32_t)length;
            return read_call(reader, i, start);
        }
    return reader_fail_here(reader, ERROR_PROMQL_NOT_BUILT, NULL);
}

/* --- Operands and operators ------------------------------------------------------------------- */

static uint16_t read_number(struct reader *reader)
{
    const char *at = reader_peek(reader);
    uint32_t start = reader->at;
    size_t n = 0;
    while (is_letter(at[n]) || ascii_is_digit(at[n]) || at[n] == '.' ||
           ((at[n] == '-' || at[n] == '+') && (at[n - 1] | 0x20) == 'e'))
        n++;
    double number;
    if (!promql_parse_number(at, n, &number))
        return reader_fail(reader, ERROR_PROMQL_NUMBER,
                           (struct source_span){(uint16_t)start, (uint16_t)n}, NULL);
    reader->at += (uint32_t)n;
    uint16_t node = node_make(reader, NODE_NUMBER, 0, 0, 0, start);
    reader->expression->node[node].number = number;
    return node;
}

static uint16_t read_parenthesized(struct reader *reader)
{
    reader->at++;
    uint16_t inside = read_binary(reader, PRECEDENCE_LOWEST);
    if (!inside || !reader_expect_char(reader, ')'))
        return 0;
    if (*reader_peek(reader) == '[') /* a subquery */
        return reader_fail_here(reader, ERROR_PROMQL_NOT_BUILT, NULL);
    return inside;
}

/* Returns the length of a component or link name, which may contain a hyphen. */
static size_t component_name_length(const char *at)
{
    size_t n = 0;
    while (is_letter(at[n]) || (n > 0 && (ascii_is_digit(at[n]) || at[n] == '-' || at[n] == '~')))
        n++;
    return n;
}

static uint16_t read_operand(struct reader *reader)
{
    const char *at = reader_peek(reader);
    uint32_t start = reader->at;
    size_t component_bytes = at[0] == '*' ? 1 : component_name_length(at);
    if (component_bytes && at[component_bytes] == '.' && is_letter(at[component_bytes + 1]))
        return read_selector(reader, component_bytes);
    if (is_letter(at[0]))
        return read_word(reader);
    if (ascii_is_digit(at[0]) || (at[0] == '.' && ascii_is_digit(at[1])))
        return read_number(reader);
    if (at[0] == '(')
        return read_parenthesized(reader);
    if (at[0] == '-' || at[0] == '+') {
        reader->at++;
        if (++reader->depth > PROMQL_DEPTH)
            return fail_too_long(reader);
        uint16_t operand = read_operand(reader);
        reader->depth--;
        return operand && at[0] == '-' ? node_make(reader, NODE_NEGATIVE, 0, operand, 0, start)
                                       : operand;
    }
    return reader_fail_here(reader, at[0] ? ERROR_PROMQL_OPERAND : ERROR_PROMQL_ENDS, NULL);
}

/* Returns the operator at the current position, or OPERATORS if there is none. */
static unsigned peek_operator(struct reader *reader, size_t *bytes)
{
    const char *at = reader_peek(reader);
    size_t length = word_length(at);
    unsigned found = PROMQL_OPERATOR_COUNT;
    *bytes = 0;
    for (unsigned i = 0; i < PROMQL_OPERATOR_COUNT; i++) {
        size_t n = strlen(operator_symbols[i]);
        bool matches = operator_is_set(i) ? length && word_is(at, length, operator_symbols[i])
                                          : strncmp(at, operator_symbols[i], n) == 0;
        if (matches && n > *bytes) { /* Take the longest match: >= rather than >. */
            found = i;
            *bytes = n;
        }
    }
    return found;
}

/* Rejects on, ignoring, group_left and group_right, which are meant for the many labels of real
 * targets. */
static bool reject_vector_matching(struct reader *reader)
{
    static const char *const keywords[] = {"on", "ignoring", "group_left", "group_right"};
    struct source_span span = reader_token_span(reader);
    for (size_t i = 0; i < sizeof keywords / sizeof *keywords; i++) {
        const char *at = reader_peek(reader);
        size_t length = word_length(at);
        if (at[length] != '.' && length && word_is(at, length, keywords[i])) {
            reader_fail(reader, ERROR_PROMQL_MATCHING, span, NULL);
            return false;
        }
    }
    return true;
}

static uint16_t read_binary(struct reader *reader, unsigned min_precedence)
{
    if (++reader->depth > PROMQL_DEPTH)
        return fail_too_long(reader);
    uint32_t start = (uint32_t)(reader_peek(reader) - reader->expression->source);
    uint16_t left = read_operand(reader);
    while (left) {
        size_t bytes;
        unsigned op = peek_operator(reader, &bytes);
        if (op == PROMQL_OPERATOR_COUNT || operator_precedence[op] < min_precedence)
            break;
        reader->at += (uint32_t)bytes;
        bool returns_bool = operator_is_comparison(op) && reader_accept_word(reader, "bool");
        if (!reject_vector_matching(reader))
            return 0;
        uint16_t right = read_binary(reader, operator_precedence[op] + 1u);
        left = right ? node_make(reader, NODE_OPERATOR, op, left, right, start) : 0;
        reader->expression->node[left].returns_bool = returns_bool;
    }
    reader->depth--;
    return left;
}

bool expression_parse(struct expression *expression, const char *source, struct error *error)
{
    struct reader reader = {.expression = expression, .error = error};
    expression->source = source;
    expression->root = expression->node_count = expression->selector_count = 0;
    if (strlen(source) > PROMQL_BYTES)
        return fail_too_long(&reader);
    expression->root = read_binary(&reader, PRECEDENCE_LOWEST);
    if (expression->root && *reader_peek(&reader))
        expression->root = reader_fail_here(
            &reader,
            reader_at_unsupported_syntax(&reader) ? ERROR_PROMQL_NOT_BUILT : ERROR_PROMQL_AFTER,
            NULL);
    return expression->root != 0;
}
