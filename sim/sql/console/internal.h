/*
 * Internal declarations of the SQL console (`tell DB`): tokens, expressions, and the views that
 * SELECT reads.
 */
#ifndef SIM_SQL_CONSOLE_INTERNAL_H
#define SIM_SQL_CONSOLE_INTERNAL_H

#include "sim/engine/world.h"
#include "sim/engine/str.h"

#define CONSOLE_NAME_BYTES       64u
#define CONSOLE_TEXT_BYTES       256u
#define CONSOLE_NODES            128u /* Maximum expression nodes in one statement. */
#define CONSOLE_COLUMNS          32u
#define CONSOLE_MAX_SIDE_EFFECTS 4u /* Maximum calls with side effects in one statement. */

enum token_type {
    TOKEN_END,
    TOKEN_WORD,
    TOKEN_NAME, /* A quoted identifier. */
    TOKEN_NUMBER,
    TOKEN_STRING,
    TOKEN_UNTERMINATED, /* An unterminated quoted string. */
    TOKEN_SYMBOL
};

struct token {
    enum token_type type;
    const char *at;
    size_t bytes;
};

/* The state of one `tell` command, an administrator's session that takes no simulated time. */
struct console {
    struct world *world;
    uint32_t id;
    uint32_t pid;
    uint32_t last_session; /* The last session visited, which pid lookups try first. */
    bool mysql, mariadb;   /* Both are true for MariaDB. */
    bool vertical;         /* The statement ended with \G. */
    bool failed;
    bool has_side_effects; /* A statement has changed the world. */
    /* An enum sql_error, set if the statement canceled itself or terminated its own session. */
    unsigned self_signal;
    const char *line;
    /* The start of the statement, and the end of the previous token. */
    const char *statement, *previous_end;
    struct token token;
    struct text *output;
    struct error error; /* A limitation of the lab; the real database would accept the statement. */
    uint64_t lock_timeout_ns;     /* The lock timeout from SET. */
    struct vector signals;        /* Signals to send when the statement ends. */
    uint32_t table;               /* The number of the declared table that a SELECT reads. */
    uint64_t first_row, last_row; /* The range of rows to scan, counted from 1. */
};

/* console.c */
void console_signal(struct console *console, uint32_t session, bool terminate);
/* Prints a note about input that the lab accepts but the real server refuses, with the error and
 * an alternative that works. */
void console_print_note(struct console *console, const char *error, const char *advice,
                        const char *name);
/* Reports a successful change. `tag` is the command tag that psql prints. */
bool console_report_success(struct console *console, const char *tag);

/* --- lexer.c. Failures return false. Only a statement's first error is reported. -------------- */
size_t console_width(const char *text, size_t bytes); /* Counts UTF-8 characters. */
/* Copies the text without its quotes. */
void token_text(const struct token *token, char *to, size_t capacity);
void console_next(struct console *console);
bool console_is(const struct console *console, const char *word);
bool console_is_one_of(const struct console *console, const char *words);
/* Consumes all of the words, or none. */
bool console_accept(struct console *console, const char *words);
bool console_expect(struct console *console, const char *words);
bool console_expect_end(struct console *console); /* Fails unless the statement ends here. */
bool console_parse_name(struct console *console, char name[CONSOLE_NAME_BYTES]);
/* Reads a.b.c and keeps c. */
bool console_parse_qualified_name(struct console *console, char name[CONSOLE_NAME_BYTES]);
/* Prints a database error. The messages are templates with {0} and {1}. `at` is the error's
 * position in the line, or NULL. */
bool console_fail(struct console *console, const char *at, const char *postgres, const char *mysql,
                  const char *a, const char *b);
bool console_fail_invalid(struct console *console); /* Prints the server's syntax error. */
bool console_fail_unsupported(struct console *console, const struct error_code *id,
                              const char *word);

/* unsupported.c. These report an unexpected token as a syntax error or as not simulated: at the
 * start of a statement, after MySQL's SHOW, and anywhere else. */
bool console_fail_statement(struct console *console);
bool console_fail_show(struct console *console);
bool console_fail_syntax(struct console *console);

/* --- values ----------------------------------------------------------------------------------- */

enum datum_type {
    DATUM_NULL,
    DATUM_TEXT,
    DATUM_NUMBER,
    DATUM_BOOLEAN,
    DATUM_TIME, /* Nanoseconds on the simulated clock. */
    DATUM_INTERVAL,
    DATUM_LSN
};

struct datum {
    enum datum_type type;
    int64_t number;
    char text[CONSOLE_TEXT_BYTES];
};

static inline void datum_set(struct datum *datum, enum datum_type type, uint64_t number)
{
    datum->type = type;
    datum->number = (int64_t)number;
    datum->text[0] = 0;
}
/* Sets the datum to an empty string and returns a text for appending to it. */
static inline struct text datum_text(struct datum *datum)
{
    datum_set(datum, DATUM_TEXT, 0);
    return TEXT(datum->text);
}
void datum_set_text(struct datum *datum, const char *string); /* A null pointer yields SQL NULL. */
void datum_append(const struct console *console, struct text *text, const struct datum *datum);
/* Converts a text datum to `type` and leaves other datums unchanged. Returns false if the text
 * is not a valid value of that type. */
bool datum_convert(struct datum *datum, enum datum_type type);
int datum_compare(const struct console *console, const struct datum *a, const struct datum *b);
bool console_like(const char *string, const char *pattern, bool ignore_case);

/* --- views and functions ---------------------------------------------------------------------- */

enum { ON_POSTGRES = 1, ON_MYSQL = 2, ON_MARIADB = 4, ON_INNODB = 6, ON_ALL_DIALECTS = 7 };
static inline bool console_has_dialect(const struct console *console, unsigned dialects)
{
    return (dialects & (console->mariadb ? ON_MARIADB
                        : console->mysql ? ON_MYSQL
                                         : ON_POSTGRES)) != 0;
}

struct view_column {
    const char *name;
    uint16_t field; /* The id that is passed to `cell`. */
    bool is_hidden; /* `SELECT *` omits this column. */
};

struct view {
    const char *name;
    unsigned dialects;
    const struct view_column *columns; /* Ends with a NULL name. */
    /* Returns the row after `row`, or the first row if `row` is 0. Returns 0 after the last row. */
    uint64_t (*next)(struct console *console, uint64_t row);
    void (*cell)(struct console *tell, uint64_t row, unsigned field, struct datum *datum);
};

struct query;
struct function {
    const char *name;
    unsigned dialects;
    uint8_t min_arguments, max_arguments; /* The minimum and maximum number of arguments. */
    bool has_side_effects; /* It has side effects, so it is called once instead of once per row. */
    void (*call)(struct query *query, const struct datum *arguments, struct datum *result);
};

/* Each array ends with a NULL name. */
extern const struct view console_session_views[], console_setting_views[],
    console_replication_views[], console_lock_wait_views[];
extern const struct view_column console_variable_columns[];

/* Reads a column of a view of sessions, such as innodb_trx, whose rows are the sessions. */
void console_read_column(struct console *console, const char *view, const char *column,
                         uint64_t session, struct datum *datum);
bool console_print_innodb_status(struct console *console);

const char *console_app_name(const struct console *console); /* Its database and account. */
/* Returns the session with this pid, or 0 if there is none or the pid is the console's own. */
uint32_t console_session_of(const struct console *console, uint64_t pid);
/* Returns the table's number. On failure, reports the error and returns SQL_NO_NUMBER. */
uint16_t console_find_table(struct console *console, const char *name, const char *at);
const struct view *console_find_view(const struct console *console, const char *name);
const struct function *console_find_function(const struct console *console, const char *name);

/* --- SELECT ----------------------------------------------------------------------------------- */

enum node_type {
    NODE_VALUE, /* A literal. `token` holds its text and `number` its type. */
    NODE_COLUMN,
    NODE_SETTING,
    NODE_CALL,
    NODE_COUNT, /* The types from here to NODE_SUM aggregate the rows of a group. */
    NODE_MIN,
    NODE_MAX,
    NODE_SUM,
    NODE_OR,
    NODE_AND,
    NODE_NOT,
    NODE_IS_NULL,
    NODE_COMPARE, /* `number` is a mask of LESS, EQUAL and GREATER. */
    NODE_LIKE,    /* A nonzero `number` ignores case. */
    NODE_PLUS,
    NODE_MINUS
};

enum { LESS = 1, EQUAL = 2, GREATER = 4 };

struct node {
    uint8_t type;        /* enum node_type */
    uint8_t left, right; /* Child nodes, counted from 1. For a call, these are the arguments. */
    uint8_t
        side_effect; /* The index of the call's result in `side_effect_results`, counted from 1. */
    uint32_t number; /* For a column, its field. */
    struct token token;
    const struct function *function;
};

struct output {
    uint8_t node;
    bool descending; /* Used in ORDER BY. */
    char name[CONSOLE_NAME_BYTES];
};

struct outputs {
    unsigned count;
    struct output items[CONSOLE_COLUMNS];
};

/* The rows of a view that produce one row of the result. */
struct group {
    uint64_t row; /* The group's first row. */
    uint32_t first, count;
};

struct query {
    struct console *console;
    const struct view *view; /* If NULL, the query reads one row with no columns. */
    struct view table_view;  /* The view of a declared table. */
    struct node nodes[CONSOLE_NODES + 1];
    unsigned node_count, depth, side_effect_count;
    struct outputs columns, groups, order;
    uint8_t where;
    bool has_aggregates;
    bool count_only;    /* The rows are not scanned; `count` holds their number. */
    bool sends_signals; /* Functions send their signals during this pass. */
    uint64_t count, limit;
    struct vector rows; /* The matching rows, each as a struct group of one row. */
    struct group group; /* The group that is being evaluated. */
    struct datum side_effect_results[CONSOLE_MAX_SIDE_EFFECTS];
};

/* select_parser.c. Functions that return a node return 0 after an error. */
uint8_t query_add_node(struct query *query, enum node_type type, uint8_t left, uint8_t right);
uint8_t query_parse_expression(struct query *query);
bool query_add_all_columns(struct query *query);
bool console_parse_select(struct query *query); /* Parses what follows the keyword SELECT. */
/* expressions.c */
void query_evaluate(struct query *query, uint8_t index, struct datum *datum);
/* select_executor.c: executes the query and prints the result. */
bool console_execute_select(struct query *query);
/* result_format.c */
void query_print(struct query *query, const struct group *groups, uint32_t count);

/* from_clause.c: makes the named table the query's source. */
bool query_from_table(struct query *query, const char *name, const char *at);
/* Decides which rows of a declared table the query reads, and refuses a scan of too many. */
bool query_plan(struct query *query);

/* replication_views.c: these read what follows the word START or STOP. */
bool console_run_start(struct console *console);
bool console_run_stop(struct console *console);
/* settings.c */
bool console_read_setting(struct console *console, const char *name, struct datum *datum);
bool console_run_set(struct console *console); /* Parses and runs what follows SET. */
bool console_run_alter_system(
    struct console *console); /* Parses and runs what follows ALTER SYSTEM. */
void console_reload(struct console *console);

#endif
