/* Evaluates an expression for one row, and parses, compares and prints values. */
#include "sim/engine/ascii.h"

#include <stdckdint.h>

#include "sim/machine/calendar.h"
#include "sim/sql/console/internal.h"

#define MINUTE_NS (60 * SECOND_NS)
#define HOUR_NS   (60 * MINUTE_NS)

void datum_set_text(struct datum *datum, const char *string)
{
    struct text text = datum_text(datum);
    if (string != NULL)
        text_add(&text, string);
    else
        datum->type = DATUM_NULL;
}

static void append_interval(struct text *text, int64_t number, bool has_fraction)
{
    uint64_t ns = number < 0 ? 0 - (uint64_t)number : (uint64_t)number;
    text_add(text, number < 0 ? "-" : "");
    text_add_padded(text, ns / HOUR_NS, 2);
    text_add_char(text, ':');
    text_add_padded(text, ns % HOUR_NS / MINUTE_NS, 2);
    text_add_char(text, ':');
    text_add_padded(text, ns % MINUTE_NS / SECOND_NS, 2);
    if (!has_fraction)
        return;
    text_add_char(text, '.');
    text_add_padded(text, ns % SECOND_NS / MS_NS, 3);
}

static void append_hex(struct text *text, uint32_t number)
{
    int shift = 28;
    while (shift != 0 && number >> shift == 0)
        shift -= 4;
    for (; shift >= 0; shift -= 4)
        text_add_char(text, "0123456789ABCDEF"[number >> shift & 15]);
}

void datum_append(const struct console *console, struct text *text, const struct datum *datum)
{
    switch (datum->type) {
    case DATUM_NULL:
        text_add(text, console->mysql ? "NULL" : "");
        break;
    case DATUM_TEXT:
        text_add(text, datum->text);
        break;
    case DATUM_NUMBER:
        text_add_i64(text, datum->number);
        break;
    case DATUM_BOOLEAN:
        text_add_char(text, (console->mysql ? "01" : "ft")[datum->number != 0]);
        break;
    case DATUM_TIME:
        if (console->mysql)
            calendar_append(text, "%Y-%m-%d %H:%M:%S", datum->number);
        else
            append_interval(text, datum->number, true);
        break;
    case DATUM_INTERVAL:
        append_interval(text, datum->number, !console->mysql);
        break;
    case DATUM_LSN:
        append_hex(text, (uint32_t)((uint64_t)datum->number >> 32));
        text_add_char(text, '/');
        append_hex(text, (uint32_t)datum->number);
    }
}

/* Parses up to 18 leading digits. Returns the text after them, or NULL if there are no digits or
 * too many. */
static const char *digits_read(const char *string, uint64_t *number)
{
    *number = 0;
    return strspn(string, "0123456789") > 18 ? NULL : str_read_number(string, UINT64_MAX, number);
}

/* Parses an interval such as `5 seconds`, `1min` or `00:01:30`. */
static bool parse_interval(const char *string, uint64_t *ns)
{
    static const struct {
        const char *names;
        uint64_t ns;
    } units[] = {{"ms millisecond milliseconds", MS_NS},
                 {"s sec secs second seconds", SECOND_NS},
                 {"m min mins minute minutes", MINUTE_NS},
                 {"h hour hours", HOUR_NS},
                 {"d day days", 24 * HOUR_NS}};
    uint64_t count = 0, part;
    char name[16];
    do {
        if (count > UINT32_MAX || (string = digits_read(string + (*string == ':'), &part)) == NULL)
            return false;
        count = count * 60 + part;
    } while (*string == ':');
    string += strspn(string, " ");
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++)
        for (const char *names = units[i].names; text_list_next(&names, name, sizeof name);)
            if (str_span_is_nocase(name, strlen(name), *string != 0 ? string : "s"))
                return !ckd_mul(ns, count, units[i].ns) && *ns <= INT64_MAX;
    return false;
}

bool datum_convert(struct datum *datum, enum datum_type type)
{
    uint64_t number = 0;
    const char *string = datum->text;
    if (datum->type != DATUM_TEXT || type == DATUM_TEXT || type == DATUM_NULL)
        return true;
    int64_t date_ns;
    if (type == DATUM_TIME && string[strcspn(string, "-")] != 0 &&
        calendar_parse(string, 0, true, &date_ns)) {
        number = (uint64_t)date_ns;
    } else if (type == DATUM_TIME || type == DATUM_INTERVAL) {
        if (!parse_interval(string, &number))
            return false;
    } else if (type == DATUM_BOOLEAN) {
        number = str_span_is_nocase("true", 4, string) || str_span_is_nocase("t", 1, string);
        if (number == 0 && !str_span_is_nocase("false", 5, string) &&
            !str_span_is_nocase("f", 1, string))
            return false;
    } else if ((string = digits_read(string, &number)) == NULL || *string != 0) {
        return false;
    }
    datum_set(datum, type, number);
    return true;
}

/* NULL sorts last in PostgreSQL and first in MySQL. MySQL also compares text case-insensitively. */
int datum_compare(const struct console *console, const struct datum *a, const struct datum *b)
{
    if (a->type == DATUM_NULL || b->type == DATUM_NULL)
        return ((a->type == DATUM_NULL) - (b->type == DATUM_NULL)) * (console->mysql ? -1 : 1);
    if (a->type != DATUM_TEXT || b->type != DATUM_TEXT)
        return (a->number > b->number) - (a->number < b->number);
    if (!console->mysql)
        return strcmp(a->text, b->text);
    size_t i = 0;
    while (a->text[i] != 0 && ascii_lower(a->text[i]) == ascii_lower(b->text[i]))
        i++;
    return (unsigned char)ascii_lower(a->text[i]) - (unsigned char)ascii_lower(b->text[i]);
}

bool console_like(const char *string, const char *pattern, bool ignore_case)
{
    /* The pattern after the last %, and the end of the text that this % has matched so far. */
    const char *star = NULL, *matched_end = NULL;
    while (*string != 0) {
        const char *letter = pattern + (pattern[0] == '\\' && pattern[1] != 0);
        if (*pattern == '%') {
            star = ++pattern;
            matched_end = string;
        } else if (*pattern == '_' || *letter == *string ||
                   (ignore_case && ascii_lower(*letter) == ascii_lower(*string))) {
            pattern = letter + 1;
            string++;
        } else if (star != NULL) {
            pattern = star;
            string = ++matched_end;
        } else {
            return false;
        }
    }
    return pattern[strspn(pattern, "%")] == 0;
}

/* Converts a value to `type`. Invalid text is an error in PostgreSQL, but MySQL treats it as 0. */
static void datum_coerce(struct console *console, struct datum *datum, enum datum_type type)
{
    static const char *const names[] = {"",          "text",     "integer", "boolean",
                                        "timestamp", "interval", "pg_lsn"};
    if (datum_convert(datum, type))
        return;
    if (!console->mysql)
        console_fail(console, NULL, "invalid input syntax for type {0}: \"{1}\"", "", names[type],
                     datum->text);
    datum_set(datum, type, 0);
}

static void evaluate_aggregate(struct query *query, const struct node *node, struct datum *datum)
{
    const struct group group = query->group;
    struct datum row_value;
    datum_set(datum, node->type == NODE_COUNT ? DATUM_NUMBER : DATUM_NULL, 0);
    if (node->left == 0 || query->count_only) {
        datum->number = (int64_t)(query->count_only ? query->count : group.count);
        return;
    }
    for (uint32_t i = 0; i < group.count; i++) {
        query->group = *(struct group *)vector_at(&query->console->world->region, &query->rows,
                                                  group.first + i);
        query_evaluate(query, node->left, &row_value);
        if (row_value.type == DATUM_NULL)
            continue;
        int order = datum_compare(query->console, &row_value, datum);
        if (node->type == NODE_COUNT)
            datum->number++;
        else if (datum->type == DATUM_NULL || (node->type == NODE_MIN && order < 0) ||
                 (node->type == NODE_MAX && order > 0))
            *datum = row_value;
        else if (node->type == NODE_SUM)
            datum->number = (int64_t)((uint64_t)datum->number + (uint64_t)row_value.number);
    }
    query->group = group;
}

static void evaluate_add_or_subtract(struct console *console, bool minus, struct datum *a,
                                     struct datum *b)
{
    datum_coerce(console, a, b->type == DATUM_TEXT ? DATUM_NUMBER : b->type);
    datum_coerce(console, b, a->type == DATUM_TIME ? DATUM_INTERVAL : a->type);
    uint64_t left = (uint64_t)a->number, right = (uint64_t)b->number;
    enum datum_type type = a->type;
    if (minus && a->type == b->type && (type == DATUM_TIME || type == DATUM_LSN))
        type = type == DATUM_TIME ? DATUM_INTERVAL : DATUM_NUMBER;
    datum_set(a, type, minus ? left - right : left + right);
}

/* Applies a binary operator and stores the result in `a`. */
static void evaluate_binary_operator(struct console *console, const struct node *node,
                                     struct datum *a, struct datum *b)
{
    bool unknown = a->type == DATUM_NULL || b->type == DATUM_NULL;
    if (node->type == NODE_OR || node->type == NODE_AND) {
        bool is_or = node->type == NODE_OR;
        bool decided = (a->type != DATUM_NULL && (a->number != 0) == is_or) ||
                       (b->type != DATUM_NULL && (b->number != 0) == is_or);
        datum_set(a, unknown && !decided ? DATUM_NULL : DATUM_BOOLEAN, decided == is_or);
    } else if (unknown) {
        datum_set(a, DATUM_NULL, 0);
    } else if (node->type == NODE_LIKE) {
        char string[CONSOLE_TEXT_BYTES];
        datum_append(console, &TEXT_CLEARED(string), a);
        datum_set(a, DATUM_BOOLEAN,
                  console_like(string, b->text, console->mysql || node->number != 0));
    } else if (node->type == NODE_COMPARE) {
        datum_coerce(console, a, b->type);
        datum_coerce(console, b, a->type);
        int order = datum_compare(console, a, b);
        datum_set(a, DATUM_BOOLEAN, node->number >> ((order >= 0) + (order > 0)) & 1);
    } else {
        evaluate_add_or_subtract(console, node->type == NODE_MINUS, a, b);
    }
}

static void evaluate_leaf(struct query *query, const struct node *node, struct datum *datum)
{
    char name[CONSOLE_NAME_BYTES];
    if (node->type == NODE_COLUMN) {
        if (query->group.count != 0)
            query->view->cell(query->console, query->group.row, node->number, datum);
    } else if (node->type == NODE_SETTING) {
        token_text(&node->token, name, sizeof name);
        console_read_setting(query->console, name, datum);
    } else if (node->number != DATUM_NULL) {
        datum->type = DATUM_TEXT;
        token_text(&node->token, datum->text, sizeof datum->text);
        datum_coerce(query->console, datum, (enum datum_type)node->number);
    }
}

void query_evaluate(struct query *query, uint8_t index, struct datum *datum)
{
    const struct node *node = &query->nodes[index];
    datum_set(datum, DATUM_NULL, 0);
    if (index == 0 || query->console->failed)
        return;
    if (node->type < NODE_CALL) {
        evaluate_leaf(query, node, datum);
    } else if (node->side_effect != 0) {
        *datum = query->side_effect_results[node->side_effect - 1];
    } else if (node->type == NODE_CALL) {
        struct datum arguments[2];
        query_evaluate(query, node->left, &arguments[0]);
        query_evaluate(query, node->right, &arguments[1]);
        node->function->call(query, arguments, datum);
    } else if (node->type <= NODE_SUM) {
        evaluate_aggregate(query, node, datum);
    } else if (node->type == NODE_NOT || node->type == NODE_IS_NULL) {
        query_evaluate(query, node->left, datum);
        if (node->type == NODE_IS_NULL || datum->type != DATUM_NULL)
            datum_set(datum, DATUM_BOOLEAN,
                      node->type == NODE_NOT ? datum->number == 0 : datum->type == DATUM_NULL);
    } else {
        struct datum right;
        query_evaluate(query, node->left, datum);
        /* AND short-circuits, which matters for `... AND pg_terminate_backend(pid)`. */
        bool decided = node->type == NODE_AND && datum->number == 0 &&
                       (datum->type != DATUM_NULL || query->nodes[node->right].type == NODE_CALL);
        query_evaluate(query, decided ? 0 : node->right, &right);
        if (node->left == 0) /* Unary minus. */
            datum_set(datum, DATUM_NUMBER, 0);
        evaluate_binary_operator(query->console, node, datum, &right);
    }
}
