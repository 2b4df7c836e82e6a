/* Parses a SELECT into expression nodes, and resolves its view and functions. */
#include "sim/engine/ascii.h"
#include "sim/sql/console/internal.h"

#define MAX_EXPRESSION_DEPTH 24u

static const char reserved[] =
    "AND AS ASC BETWEEN BY CASE DESC DISTINCT EXCEPT EXISTS FILTER FOR FROM "
    "GROUP HAVING ILIKE IN INNER IS JOIN LEFT LIKE LIMIT NOT OFFSET OR "
    "ORDER OVER RIGHT SELECT UNION WHERE";

/* The real servers have these functions, so "does not exist" would be wrong. */
static const char unsupported_functions[] =
    "abs age avg cast ceil char_length coalesce concat concat_ws convert curdate current_date "
    "current_database current_user curtime database date date_add date_format date_sub date_trunc "
    "datediff extract floor format from_unixtime greatest group_concat hour if ifnull "
    "last_insert_id least length lower minute mod nullif pg_database_size pg_relation_size "
    "pg_size_pretty pg_sleep pg_switch_wal pg_total_relation_size rand random replace round schema "
    "sleep string_agg substr substring substring_index sysdate time_to_sec timediff to_char trim "
    "unix_timestamp upper user utc_timestamp uuid";

enum level { LEVEL_OR, LEVEL_AND, LEVEL_COMPARE, LEVEL_SUM, LEVEL_UNARY };

static const struct sql_operator {
    const char *words;
    enum level level;
    enum node_type type;
    unsigned number;
    bool negated;
} sql_operators[] = {
    {"OR", LEVEL_OR, NODE_OR, 0, false},
    {"AND", LEVEL_AND, NODE_AND, 0, false},
    {"=", LEVEL_COMPARE, NODE_COMPARE, EQUAL, false},
    {"<>", LEVEL_COMPARE, NODE_COMPARE, LESS | GREATER, false},
    {"!=", LEVEL_COMPARE, NODE_COMPARE, LESS | GREATER, false},
    {"<", LEVEL_COMPARE, NODE_COMPARE, LESS, false},
    {"<=", LEVEL_COMPARE, NODE_COMPARE, LESS | EQUAL, false},
    {">", LEVEL_COMPARE, NODE_COMPARE, GREATER, false},
    {">=", LEVEL_COMPARE, NODE_COMPARE, GREATER | EQUAL, false},
    {"LIKE", LEVEL_COMPARE, NODE_LIKE, 0, false},
    {"ILIKE", LEVEL_COMPARE, NODE_LIKE, 1, false},
    {"NOT LIKE", LEVEL_COMPARE, NODE_LIKE, 0, true},
    {"NOT ILIKE", LEVEL_COMPARE, NODE_LIKE, 1, true},
    {"IS NULL", LEVEL_COMPARE, NODE_IS_NULL, 0, false},
    {"IS NOT NULL", LEVEL_COMPARE, NODE_IS_NULL, 0, true},
    {"IN (", LEVEL_COMPARE, NODE_OR, 0, false},
    {"NOT IN (", LEVEL_COMPARE, NODE_OR, 0, true},
    {"+", LEVEL_SUM, NODE_PLUS, 0, false},
    {"-", LEVEL_SUM, NODE_MINUS, 0, false},
};

static uint8_t fail_query_too_long(struct query *query)
{
    console_fail_unsupported(query->console, ERROR_SQL_TOO_LONG, NULL);
    return 0;
}

uint8_t query_add_node(struct query *query, enum node_type type, uint8_t left, uint8_t right)
{
    if (query->console->failed)
        return 0;
    if (query->node_count == CONSOLE_NODES)
        return fail_query_too_long(query);
    query->nodes[++query->node_count] = (struct node){
        .type = (uint8_t)type, .left = left, .right = right, .token = query->console->token};
    return (uint8_t)query->node_count;
}

/* Sets the node's `number`. After an error `node` is 0, a dummy node that absorbs the write. */
static uint8_t node_set_number(struct query *query, uint8_t node, unsigned number)
{
    query->nodes[node].number = number;
    return node;
}

static uint8_t parse_sql_literal(struct query *query, enum datum_type type)
{
    uint8_t node = node_set_number(query, query_add_node(query, NODE_VALUE, 0, 0), type);
    struct datum datum;
    if (node != 0)
        query_evaluate(query, node, &datum); /* Reports an invalid literal. */
    console_next(query->console);
    return node;
}

static uint8_t parse_aggregate_call(struct query *query, enum node_type type)
{
    struct console *console = query->console;
    uint8_t argument =
        type == NODE_COUNT && console_accept(console, "*") ? 0 : query_parse_expression(query);
    console_expect(console, ")");
    query->has_aggregates = true;
    return query_add_node(query, type, argument, 0);
}

static uint8_t parse_function_call(struct query *query, const char *name, const char *at)
{
    static const char *const aggregates[] = {"count", "min", "max", "sum"};
    struct console *console = query->console;
    uint8_t arguments[2] = {0, 0};
    unsigned count = 0;
    for (unsigned i = 0; i < sizeof aggregates / sizeof aggregates[0]; i++)
        if (str_span_is_nocase(name, strlen(name), aggregates[i]))
            return parse_aggregate_call(query, (enum node_type)(NODE_COUNT + i));
    if (console->mysql && text_same_key(name, "timestampdiff") &&
        !console_accept(console, "SECOND ,"))
        return console_fail_unsupported(console, ERROR_SQL_NOT_SIMULATED,
                                        "TIMESTAMPDIFF(UNIT <> SECOND)");
    const struct function *function = console_find_function(console, name);
    if (function == NULL && key_listed(name, unsupported_functions))
        return console_fail_unsupported(console, ERROR_SQL_NOT_SIMULATED, name);
    while (!console->failed && !console_is(console, ")") &&
           (count == 0 || console_expect(console, ",")))
        arguments[count++ != 0] = query_parse_expression(query);
    console_expect(console, ")");
    if (console->mysql && function == NULL)
        return console_fail(console, at, "", "1305 (42000): FUNCTION {1}.{0} does not exist", name,
                            console_app_name(console));
    if (function == NULL || count < function->min_arguments || count > function->max_arguments)
        return console_fail(console, at, "function {0}({1}) does not exist",
                            "1582 (42000): Incorrect parameter count in the call to native "
                            "function '{0}'",
                            name, count == 0 ? "" : "unknown");
    if (function->has_side_effects && query->side_effect_count == CONSOLE_MAX_SIDE_EFFECTS)
        return fail_query_too_long(query);
    uint8_t node = query_add_node(query, NODE_CALL, arguments[0], arguments[1]);
    query->nodes[node].function = function;
    query->nodes[node].side_effect =
        (uint8_t)(function->has_side_effects ? ++query->side_effect_count : 0);
    return node;
}

/* Parses a column, a function call or a setting. The node's token is the last part of a.b.c. */
static uint8_t parse_qualified_name(struct query *query, enum node_type type)
{
    struct console *console = query->console;
    char name[CONSOLE_NAME_BYTES];
    struct token last;
    do {
        last = console->token;
        if (!console_parse_name(console, name))
            return 0;
    } while (console_accept(console, "."));
    uint8_t node = type == NODE_COLUMN && console_accept(console, "(")
                       ? parse_function_call(query, name, last.at)
                       : query_add_node(query, type, 0, 0);
    query->nodes[node].token = last;
    return node;
}

static uint8_t parse_sql_primary(struct query *query)
{
    struct console *console = query->console;
    if (console_accept(console, "(")) {
        uint8_t node = query_parse_expression(query);
        return console_expect(console, ")") ? node : 0;
    }
    if (console->mysql && console_accept(console, "@@"))
        return parse_qualified_name(query, NODE_SETTING);
    if (console->token.type == TOKEN_NUMBER || console->token.type == TOKEN_STRING)
        return parse_sql_literal(query,
                                 console->token.type == TOKEN_NUMBER ? DATUM_NUMBER : DATUM_TEXT);
    if (console_is_one_of(console, "TRUE FALSE NULL"))
        return parse_sql_literal(query, console_is(console, "NULL") ? DATUM_NULL : DATUM_BOOLEAN);
    if (console_accept(console, "INTERVAL"))
        return console->token.type == TOKEN_STRING
                   ? parse_sql_literal(query, DATUM_INTERVAL)
                   : console_fail_unsupported(console, ERROR_SQL_NOT_SIMULATED, "INTERVAL");
    return console_is_one_of(console, reserved) ? console_fail_syntax(console)
                                                : parse_qualified_name(query, NODE_COLUMN);
}

/* Parses `a IN (b, c)` as `a = b OR a = c`. */
static uint8_t parse_in_list(struct query *query, uint8_t left)
{
    uint8_t disjunction = 0;
    if (query->nodes[left].type >= NODE_CALL) /* The left side would be evaluated once per item. */
        return console_fail_unsupported(query->console, ERROR_SQL_NOT_SIMULATED, "(...) IN");
    do {
        uint8_t right = query_parse_expression(query);
        uint8_t comparison =
            node_set_number(query, query_add_node(query, NODE_COMPARE, left, right), EQUAL);
        disjunction =
            disjunction != 0 ? query_add_node(query, NODE_OR, disjunction, comparison) : comparison;
    } while (!query->console->failed && console_accept(query->console, ","));
    return console_expect(query->console, ")") ? disjunction : 0;
}

static const struct sql_operator *accept_sql_operator(struct console *console, enum level level)
{
    for (size_t i = 0; i < sizeof sql_operators / sizeof sql_operators[0] && !console->failed; i++)
        if (sql_operators[i].level == level && console_accept(console, sql_operators[i].words))
            return &sql_operators[i];
    return NULL;
}

static uint8_t parse_precedence_level(struct query *query, enum level level)
{
    struct console *console = query->console;
    char type[CONSOLE_NAME_BYTES];
    unsigned negations = 0;
    if (level == LEVEL_UNARY) {
        uint8_t node = console_accept(console, "-")
                           ? query_add_node(query, NODE_MINUS, 0, parse_sql_primary(query))
                           : parse_sql_primary(query);
        while (!console->failed && !console->mysql && console_accept(console, "::"))
            /* Casts are ignored, because comparisons convert text anyway. */
            console_parse_name(console, type);
        return node;
    }
    while (level == LEVEL_COMPARE && console_accept(console, "NOT"))
        negations++;
    uint8_t left = parse_precedence_level(query, level + 1);
    for (const struct sql_operator *sql_operator;
         (sql_operator = accept_sql_operator(console, level)) != NULL;) {
        bool is_in_list = level == LEVEL_COMPARE && sql_operator->type == NODE_OR;
        uint8_t right = is_in_list || sql_operator->type == NODE_IS_NULL
                            ? 0
                            : parse_precedence_level(query, level + 1);
        left = is_in_list
                   ? parse_in_list(query, left)
                   : node_set_number(query, query_add_node(query, sql_operator->type, left, right),
                                     sql_operator->number);
        negations += sql_operator->negated;
        if (level == LEVEL_COMPARE)
            break;
    }
    return negations % 2 != 0 ? query_add_node(query, NODE_NOT, left, 0) : left;
}

uint8_t query_parse_expression(struct query *query)
{
    if (query->console->failed || query->depth == MAX_EXPRESSION_DEPTH)
        return fail_query_too_long(query);
    query->depth++;
    uint8_t node = parse_precedence_level(query, LEVEL_OR);
    query->depth--;
    return query->console->failed ? 0 : node;
}

static struct output *output_add(struct query *query, struct outputs *outputs, uint8_t node)
{
    if (outputs->count == CONSOLE_COLUMNS)
        fail_query_too_long(query);
    if (query->console->failed)
        return NULL;
    outputs->items[outputs->count] = (struct output){.node = node};
    return &outputs->items[outputs->count++];
}

bool query_add_all_columns(struct query *query)
{
    if (query->count_only)
        return console_fail_unsupported(query->console, ERROR_SQL_ONLY_COUNT, NULL);
    if (query->view == NULL)
        return console_fail(query->console, NULL, "SELECT * with no tables specified is not valid",
                            "1096 (HY000): No tables used", NULL, NULL);
    for (const struct view_column *column = query->view->columns; column->name != NULL; column++) {
        if (column->is_hidden)
            continue;
        uint8_t node =
            node_set_number(query, query_add_node(query, NODE_COLUMN, 0, 0), column->field);
        struct output *output = output_add(query, &query->columns, node);
        if (output == NULL)
            return false;
        query->nodes[node].token = (struct token){TOKEN_WORD, column->name, strlen(column->name)};
        token_text(&query->nodes[node].token, output->name, sizeof output->name);
    }
    return true;
}

/* Parses an output column. psql uses the column's or function's name as the heading, and mysql
 * uses the text as typed. */
static bool parse_output_column(struct query *query)
{
    struct console *console = query->console;
    struct token heading = {TOKEN_SYMBOL, console->token.at, 0};
    if (console_accept(console, "*")) {
        if (console->token.type == TOKEN_WORD && !console_is_one_of(console, reserved))
            return console_fail_syntax(console);
        return query_add_all_columns(query);
    }
    struct output *output = output_add(query, &query->columns, query_parse_expression(query));
    if (output == NULL)
        return false;
    if (console_accept(console, "AS") ||
        (console->token.type == TOKEN_WORD && !console_is_one_of(console, reserved)))
        return console_parse_name(console, output->name);
    const struct node *node = &query->nodes[output->node];
    heading.bytes = (size_t)(console->previous_end - heading.at);
    if (node->type == NODE_COLUMN ||
        (!console->mysql && node->type <= NODE_SUM && node->type != NODE_VALUE))
        heading = node->token;
    else if (!console->mysql)
        heading = (struct token){TOKEN_SYMBOL, "?column?", strlen("?column?")};
    token_text(&heading, output->name, sizeof output->name);
    for (char *c = output->name; *c != 0 && !console->mysql; c++)
        *c = ascii_lower(*c);
    return true;
}

/* In GROUP BY and ORDER BY, a number or a name may refer to an output column. */
static uint8_t parse_sort_key(struct query *query)
{
    uint8_t node = query_parse_expression(query);
    const struct node *key = &query->nodes[node];
    struct datum position = {0};
    char name[CONSOLE_NAME_BYTES];
    if (node == 0)
        return 0;
    token_text(&key->token, name, sizeof name);
    if (key->type == NODE_VALUE && key->number == DATUM_NUMBER)
        query_evaluate(query, node, &position);
    for (unsigned i = 0; i < query->columns.count; i++)
        if (position.number == i + 1 ||
            (key->type == NODE_COLUMN &&
             str_span_is_nocase(name, strlen(name), query->columns.items[i].name))) {
            query->node_count--;
            return query->columns.items[i].node;
        }
    if (position.type == DATUM_NULL)
        return node;
    return console_fail(query->console, key->token.at, "position {0} is not in select list",
                        "1054 (42S22): Unknown column '{0}' in 'order clause'", name, NULL);
}

static void parse_sort_keys(struct query *query, struct outputs *keys)
{
    do {
        struct output *key = output_add(query, keys, parse_sort_key(query));
        if (key == NULL)
            return;
        if (keys == &query->order && !console_accept(query->console, "ASC"))
            key->descending = console_accept(query->console, "DESC");
    } while (console_accept(query->console, ","));
}

/* Parses the FROM clause. It is parsed before the columns because they depend on it. */
static bool parse_from_clause(struct query *query)
{
    struct console *console = query->console;
    char name[CONSOLE_NAME_BYTES], alias[CONSOLE_NAME_BYTES];
    const char *at = console->token.at;
    const bool is_system_table = console_is_one_of(
        console, console->mysql ? "DUAL information_schema mysql performance_schema sys"
                                : "information_schema pg_catalog");
    if (console_accept(console, "(") || !console_parse_qualified_name(console, name))
        return console_fail_syntax(console);
    if (console_accept(console, "AS") ||
        (console->token.type == TOKEN_WORD && !console_is_one_of(console, reserved)))
        console_parse_name(console, alias);
    if (console_is(console, ",") || console_is(console, "("))
        return console_fail_unsupported(console, ERROR_SQL_NOT_SIMULATED,
                                        console_is(console, ",") ? "JOIN" : "FROM f()");
    query->view = console_find_view(console, name);
    if (query->view == NULL && is_system_table)
        return console_fail_unsupported(console, ERROR_SQL_NOT_SIMULATED, name);
    return query->view != NULL || query_from_table(query, name, at);
}

bool console_parse_select(struct query *query)
{
    struct console *console = query->console;
    const struct token first = console->token;
    for (int depth = 0; console->token.type != TOKEN_END && !console_is(console, ";") &&
                        (depth != 0 || !console_is(console, "FROM"));
         console_next(console))
        depth += console_is(console, "(") - console_is(console, ")");
    bool has_from = console_accept(console, "FROM");
    if (has_from && !parse_from_clause(query))
        return false;
    const struct token after_from = console->token;
    console->token = first;
    while (parse_output_column(query) && console_accept(console, ","))
        continue;
    if (has_from && console_expect(console, "FROM"))
        console->token = after_from;
    if (console_accept(console, "WHERE"))
        query->where = query_parse_expression(query);
    if (console_accept(console, "GROUP BY"))
        parse_sort_keys(query, &query->groups);
    if (console_accept(console, "ORDER BY"))
        parse_sort_keys(query, &query->order);
    if (console_accept(console, "LIMIT") &&
        (console->token.type == TOKEN_NUMBER || console_fail_syntax(console))) {
        struct datum limit;
        query_evaluate(query, parse_sql_literal(query, DATUM_NUMBER), &limit);
        query->limit = (uint64_t)limit.number;
    }
    return !console->failed && console_expect_end(console);
}
