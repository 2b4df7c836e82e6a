/*
 * Parses PromQL into a syntax tree, following Prometheus's grammar and operator precedence
 * (generated_parser.y of 2.42). Names are resolved later.
 */
#include "sim/engine/ascii.h"
#include "sim/monitor/promql_lexer.h"

const char *const call_names[CALLS] = {
    "rate", "increase", "avg_over_time", "max_over_time", "absent", "histogram_quantile", "vector"};
const char *const aggregation_names[AGGREGATIONS] = {"sum", "avg", "max", "min", "count"};
const char *const operator_signs[OPERATORS] = {
    "or", "and", "unless", "==", "!=", ">", ">=", "<", "<=", "+", "-", "*", "/"};
const uint8_t operator_ranks[OPERATORS] = {1, 2, 2, 3, 3, 3, 3, 3, 3, 4, 4, 5, 5};

static uint16_t read_binary(struct reader *reader, unsigned rank);

/* --- Nodes ------------------------------------------------------------------------------------ */

static uint8_t depth_of(const struct reader *reader, uint16_t left, uint16_t right)
{
    uint8_t a = left ? reader->to->node[left].depth : 0;
    uint8_t b = right ? reader->to->node[right].depth : 0;
    return (uint8_t)((a > b ? a : b) + 1);
}

static uint16_t too_long(struct reader *reader)
{
    char bytes[16], depth[16];
    text_add_u64(&TEXT(bytes), PROMQL_BYTES);
    text_add_u64(&TEXT(depth), PROMQL_DEPTH);
    error_set(reader->error, ERROR_PROMQL_TOO_LONG, 0, bytes, depth);
    return 0;
}

static uint16_t node_make(struct reader *reader, enum node_kind kind, unsigned what, uint16_t left,
                          uint16_t right, uint32_t start)
{
    uint8_t depth = depth_of(reader, left, right);
    if (depth > PROMQL_DEPTH)
        return too_long(reader);
    uint16_t id = ++reader->to->nodes;
    reader->to->node[id] =
        (struct node){.kind = (uint8_t)kind,
                      .what = (uint8_t)what,
                      .depth = depth,
                      .left = left,
                      .right = right,
                      .words = {(uint16_t)start, (uint16_t)(reader->at - start)}};
    return id;
}

/* --- Selectors -------------------------------------------------------------------------------- */

static uint64_t read_duration(struct reader *reader)
{
    const char *at = reader_here(reader);
    size_t n = 0;
    while (is_letter(at[n]) || ascii_is_digit(at[n]) || at[n] == '.')
        n++;
    uint64_t ns = promql_duration_read(at, n);
    if (ns == 0)
        return reader_fail_here(
            reader, at[0] == '-' ? ERROR_PROMQL_NOT_BUILT : ERROR_PROMQL_DURATION, NULL);
    reader->at += (uint32_t)n;
    return ns;
}

static bool read_bucket(struct reader *reader, struct selector *selector, struct piece value)
{
    char words[16];
    piece_copy(reader->to, value, words, sizeof words);
    for (unsigned i = 1; i <= BUCKETS; i++)
        if (strcmp(words, bucket_bound(i)) == 0)
            selector->bucket = (uint8_t)i;
    if (selector->bucket)
        return true;
    reader_fail(reader, ERROR_NOT_A_CHOICE, value,
                "0.005|0.01|0.025|0.05|0.1|0.25|0.5|1|2.5|5|10|+Inf");
    return false;
}

/* Parses one label matcher: name="cache", name!="cache" or le="0.5". */
static bool read_matcher(struct reader *reader, struct selector *selector)
{
    struct piece label = reader_piece(reader);
    bool bucket = reader_take_word(reader, "le");
    if (!bucket && !reader_take_word(reader, "name")) {
        reader_fail(reader, ERROR_PROMQL_LABEL, label, NULL);
        return false;
    }
    const char *at = reader_here(reader);
    bool is_not = at[0] == '!' && at[1] == '=';
    struct piece sign = {(uint16_t)reader->at, 2};
    if ((at[0] == '=' || at[0] == '!') && at[1] == '~') {
        reader_fail(reader, ERROR_PROMQL_NOT_BUILT, sign, NULL);
        return false;
    }
    reader->at += is_not;
    if (!reader_need_sign(reader, '='))
        return false;
    char quote = *reader_here(reader) == '\'' ? '\'' : '"';
    if (!reader_need_sign(reader, quote))
        return false;
    at = reader->to->words + reader->at;
    struct piece value = {(uint16_t)reader->at, (uint16_t)strcspn(at, quote == '"' ? "\"" : "'")};
    reader->at += value.bytes;
    if (!reader_need_sign(reader, quote))
        return false;
    if (bucket && !is_not)
        return read_bucket(reader, selector, value);
    if (bucket || selector->excluded_count == EXCLUDED_MAX || (!is_not && selector->part.bytes)) {
        reader_fail(reader, ERROR_PROMQL_NOT_BUILT, label, NULL);
        return false;
    }
    if (is_not)
        selector->excluded[selector->excluded_count++] = value;
    else
        selector->part = value;
    return true;
}

static bool read_matchers(struct reader *reader, struct selector *selector)
{
    if (!reader_take_sign(reader, '{'))
        return true;
    selector->bare = false;
    while (*reader_here(reader) && *reader_here(reader) != '}') {
        if (!read_matcher(reader, selector))
            return false;
        if (*reader_here(reader) != '}' && !reader_need_sign(reader, ','))
            return false;
    }
    return reader_need_sign(reader, '}');
}

/* Parses the optional range and offset. */
static bool read_times(struct reader *reader, struct selector *selector)
{
    if (reader_take_sign(reader, '[')) {
        selector->bare = false;
        selector->window_ns = read_duration(reader);
        if (selector->window_ns == 0)
            return false;
        if (*reader_here(reader) == ':') {
            reader_fail_here(reader, ERROR_PROMQL_NOT_BUILT, NULL);
            return false;
        }
        if (!reader_need_sign(reader, ']'))
            return false;
    }
    if (reader_take_word(reader, "offset")) {
        selector->bare = false;
        selector->offset_ns = read_duration(reader);
        return selector->offset_ns != 0;
    }
    return true;
}

/* `part_bytes` is the length of the component name before the dot, or 0 if the metric has no
 * such prefix. */
static uint16_t read_selector(struct reader *reader, size_t part_bytes)
{
    uint32_t start = reader->at;
    uint16_t id = (uint16_t)(reader->to->selectors + 1);
    struct selector *selector = &reader->to->selector[id];
    *selector = (struct selector){.bare = part_bytes == 0};
    if (part_bytes && reader->to->words[start] != '*')
        selector->part = (struct piece){(uint16_t)start, (uint16_t)part_bytes};
    reader->at += (uint32_t)(part_bytes ? part_bytes + 1 : 0);
    size_t bytes = word_length(reader->to->words + reader->at);
    selector->metric = (struct piece){(uint16_t)reader->at, (uint16_t)bytes};
    reader->at += (uint32_t)bytes;
    if (reader->to->words[reader->at] == '.')
        return reader_fail_here(reader, ERROR_PROMQL_FORM, NULL);
    if (!read_matchers(reader, selector) || !read_times(reader, selector))
        return 0;
    reader->to->selectors = id;
    uint16_t node = node_make(reader, NODE_SELECTOR, 0, 0, 0, start);
    reader->to->node[node].selector = id;
    return node;
}

/* --- Function calls --------------------------------------------------------------------------- */

static bool read_by(struct reader *reader, uint8_t *by)
{
    if (!reader_need_sign(reader, '('))
        return false;
    while (*reader_here(reader) && *reader_here(reader) != ')') {
        struct piece label = reader_piece(reader);
        bool bucket = reader_take_word(reader, "le");
        if (!bucket && !reader_take_word(reader, "name")) {
            reader_fail(reader, ERROR_PROMQL_LABEL, label, NULL);
            return false;
        }
        *by |= bucket ? LABEL_LE : LABEL_NAME;
        if (*reader_here(reader) != ')' && !reader_need_sign(reader, ','))
            return false;
    }
    return reader_need_sign(reader, ')');
}

/* Parses `sum by (le) (...)` or `sum(...) by (le)`. */
static uint16_t read_aggregation(struct reader *reader, unsigned what, uint32_t start)
{
    uint8_t by = 0;
    bool before = reader_take_word(reader, "by");
    if ((before && !read_by(reader, &by)) || !reader_need_sign(reader, '('))
        return 0;
    uint16_t operand = read_binary(reader, RANK_LOWEST);
    if (!operand || !reader_need_sign(reader, ')') ||
        (!before && reader_take_word(reader, "by") && !read_by(reader, &by)))
        return 0;
    uint16_t node = node_make(reader, NODE_AGGREGATION, what, operand, 0, start);
    reader->to->node[node].by = by;
    return node;
}

static uint16_t read_call(struct reader *reader, unsigned what, uint32_t start)
{
    uint16_t arguments[2] = {0};
    unsigned wanted = what == CALL_HISTOGRAM_QUANTILE ? 2 : 1;
    if (!reader_need_sign(reader, '('))
        return 0;
    for (unsigned i = 0; i < wanted; i++) {
        if (i > 0 && !reader_need_sign(reader, ','))
            return 0;
        arguments[i] = read_binary(reader, RANK_LOWEST);
        if (!arguments[i])
            return 0;
    }
    return reader_need_sign(reader, ')')
               ? node_make(reader, NODE_CALL, what, arguments[0], arguments[1], start)
               : 0;
}

/* An identifier is a function, an aggregation or a metric. */
static uint16_t read_word(struct reader *reader)
{
    const char *at = reader_here(reader);
    size_t length = word_length(at);
    uint32_t start = reader->at;
    const char *after = at + length;
    while (*after == ' ')
        after++;
    for (unsigned i = 0; i < AGGREGATIONS; i++)
        if (word_is(at, length, aggregation_names[i])) {
            reader->at += (uint32_t)length;
            return read_aggregation(reader, i, start);
        }
    if (*after != '(')
        return read_selector(reader, 0);
    for (unsigned i = 0; i < CALLS; i++)
        if (strlen(call_names[i]) == length && memcmp(at, call_names[i], length) == 0) {
            reader->at += (uint32_t)length;
            return read_call(reader, i, start);
        }
    return reader_fail_here(reader, ERROR_PROMQL_NOT_BUILT, NULL);
}

/* --- Operands and operators ------------------------------------------------------------------- */

static uint16_t read_number(struct reader *reader)
{
    const char *at = reader_here(reader);
    uint32_t start = reader->at;
    size_t n = 0;
    while (is_letter(at[n]) || ascii_is_digit(at[n]) || at[n] == '.' ||
           ((at[n] == '-' || at[n] == '+') && (at[n - 1] | 0x20) == 'e'))
        n++;
    double number;
    if (!number_read(at, n, &number))
        return reader_fail(reader, ERROR_PROMQL_NUMBER,
                           (struct piece){(uint16_t)start, (uint16_t)n}, NULL);
    reader->at += (uint32_t)n;
    uint16_t node = node_make(reader, NODE_NUMBER, 0, 0, 0, start);
    reader->to->node[node].number = number;
    return node;
}

static uint16_t read_parenthesized(struct reader *reader)
{
    reader->at++;
    uint16_t inside = read_binary(reader, RANK_LOWEST);
    if (!inside || !reader_need_sign(reader, ')'))
        return 0;
    if (*reader_here(reader) == '[') /* a subquery */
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
    const char *at = reader_here(reader);
    uint32_t start = reader->at;
    size_t part = at[0] == '*' ? 1 : component_name_length(at);
    if (part && at[part] == '.' && is_letter(at[part + 1]))
        return read_selector(reader, part);
    if (is_letter(at[0]))
        return read_word(reader);
    if (ascii_is_digit(at[0]) || (at[0] == '.' && ascii_is_digit(at[1])))
        return read_number(reader);
    if (at[0] == '(')
        return read_parenthesized(reader);
    if (at[0] == '-' || at[0] == '+') {
        reader->at++;
        if (++reader->depth > PROMQL_DEPTH)
            return too_long(reader);
        uint16_t operand = read_operand(reader);
        reader->depth--;
        return operand && at[0] == '-' ? node_make(reader, NODE_NEGATIVE, 0, operand, 0, start)
                                       : operand;
    }
    return reader_fail_here(reader, at[0] ? ERROR_PROMQL_OPERAND : ERROR_PROMQL_ENDS, NULL);
}

/* Returns the operator at the current position, or OPERATORS if there is none. */
static unsigned operator_here(struct reader *reader, size_t *bytes)
{
    const char *at = reader_here(reader);
    size_t length = word_length(at);
    unsigned found = OPERATORS;
    *bytes = 0;
    for (unsigned i = 0; i < OPERATORS; i++) {
        size_t n = strlen(operator_signs[i]);
        bool same = operator_is_set(i) ? length && word_is(at, length, operator_signs[i])
                                       : strncmp(at, operator_signs[i], n) == 0;
        if (same && n > *bytes) { /* Take the longest match: >= rather than >. */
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
    static const char *const words[] = {"on", "ignoring", "group_left", "group_right"};
    struct piece piece = reader_piece(reader);
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        const char *at = reader_here(reader);
        size_t length = word_length(at);
        if (at[length] != '.' && length && word_is(at, length, words[i])) {
            reader_fail(reader, ERROR_PROMQL_MATCHING, piece, NULL);
            return false;
        }
    }
    return true;
}

static uint16_t read_binary(struct reader *reader, unsigned rank)
{
    if (++reader->depth > PROMQL_DEPTH)
        return too_long(reader);
    uint32_t start = (uint32_t)(reader_here(reader) - reader->to->words);
    uint16_t left = read_operand(reader);
    while (left) {
        size_t bytes;
        unsigned sign = operator_here(reader, &bytes);
        if (sign == OPERATORS || operator_ranks[sign] < rank)
            break;
        reader->at += (uint32_t)bytes;
        bool boolean = operator_compares(sign) && reader_take_word(reader, "bool");
        if (!reject_vector_matching(reader))
            return 0;
        uint16_t right = read_binary(reader, operator_ranks[sign] + 1u);
        left = right ? node_make(reader, NODE_OPERATOR, sign, left, right, start) : 0;
        reader->to->node[left].boolean = boolean;
    }
    reader->depth--;
    return left;
}

bool expression_read(struct expression *expression, const char *words, struct error *error)
{
    struct reader reader = {.to = expression, .error = error};
    expression->words = words;
    expression->root = expression->nodes = expression->selectors = 0;
    if (strlen(words) > PROMQL_BYTES)
        return too_long(&reader);
    expression->root = read_binary(&reader, RANK_LOWEST);
    if (expression->root && *reader_here(&reader))
        expression->root = reader_fail_here(
            &reader,
            reader_at_unsupported_syntax(&reader) ? ERROR_PROMQL_NOT_BUILT : ERROR_PROMQL_AFTER,
            NULL);
    return expression->root != 0;
}
