/* Inside `tell DB`: a statement's words, its expressions, and the views that SELECT reads. */
#ifndef SIM_SQL_CONSOLE_INTERNAL_H
#define SIM_SQL_CONSOLE_INTERNAL_H

#include "sim/engine/world.h"

#define CONSOLE_NAME_BYTES 64u
#define CONSOLE_TEXT_BYTES 256u
#define CONSOLE_NODES      128u /* parts of the expressions of one statement */
#define CONSOLE_COLUMNS    32u
#define CONSOLE_ACTS       4u /* calls of functions that change something, in one statement */

enum token_type {
    TOKEN_END,
    TOKEN_WORD,
    TOKEN_NAME, /* in quotes */
    TOKEN_NUMBER,
    TOKEN_STRING,
    TOKEN_OPEN, /* a quote that never ends */
    TOKEN_SIGN
};

struct token {
    enum token_type type;
    const char *at;
    size_t bytes;
};

/* One `tell`: a session of an administrator that lasts no time. */
struct console {
    struct world *world;
    uint32_t id;
    uint32_t pid;
    uint32_t likely;     /* the session that was looked at last: a pid is mostly its */
    bool mysql, mariadb; /* of MariaDB both */
    bool vertical;       /* \G */
    bool failed;
    bool has_acted;      /* something has changed */
    unsigned own_signal; /* enum sql_error: the statement has ended its own session, or itself */
    const char *line;
    const char *statement, *behind; /* where it began; where the token before this one ended */
    struct token token;
    struct text *answer;
    struct error error;           /* of the lab: the database itself would not refuse this */
    uint64_t lock_timeout_ns;     /* SET */
    struct vector signals;        /* sent when the statement is over */
    uint32_t table;               /* The number of the declared table that a SELECT reads. */
    uint64_t first_row, last_row; /* The rows that it has to look at, counted from 1. */
};

/* console.c */
void console_signal(struct console *tell, uint32_t session, bool terminates);
/* For input that the lab accepts but the real server refuses: names the error and what works. */
void console_note(struct console *tell, const char *error, const char *advice, const char *name);
bool console_done(struct console *tell,
                  const char *tag); /* of a change; `tag` is what psql prints */

/* --- lexer.c.  All that fail return false; only the first error of a statement is said. ---
 */
bool console_same(const char *a, size_t bytes, const char *b);     /* case does not count */
size_t console_width(const char *words, size_t bytes);             /* in letters */
void token_text(const struct token *token, char *to, size_t room); /* without its quotes */
void console_next(struct console *tell);
bool console_is(const struct console *tell, const char *word);
bool console_is_listed(const char *name, const char *words); /* which have blanks between them */
bool console_is_one_of(const struct console *tell, const char *words);
bool console_takes(struct console *tell, const char *words); /* all of them, or none */
bool console_needs(struct console *tell, const char *words);
bool console_ends(struct console *tell); /* the statement must be over here */
bool console_name(struct console *tell, char name[CONSOLE_NAME_BYTES]);
bool console_last_name(struct console *tell, char name[CONSOLE_NAME_BYTES]); /* of a.b.c */
/* Templates with {0} and {1}; `at`: the place in the line, or NULL. */
bool console_fail(struct console *tell, const char *at, const char *postgres, const char *mysql,
                  const char *a, const char *b);
bool console_fail_syntax(struct console *tell);
bool console_fail_lab(struct console *tell, const struct error_code *id, const char *word);

/* --- values ----------------------------------------------------------------------------------- */

enum datum_type {
    DATUM_NULL,
    DATUM_TEXT,
    DATUM_NUMBER,
    DATUM_BOOLEAN,
    DATUM_TIME, /* ns of the simulated clock */
    DATUM_INTERVAL,
    DATUM_LSN
};

struct datum {
    enum datum_type type;
    int64_t number;
    char text[CONSOLE_TEXT_BYTES];
};

static inline void datum_put(struct datum *datum, enum datum_type type, uint64_t number)
{
    datum->type = type;
    datum->number = (int64_t)number;
    datum->text[0] = 0;
}
/* Makes it an empty text, to be added to. */
static inline struct text datum_text(struct datum *datum)
{
    datum_put(datum, DATUM_TEXT, 0);
    return TEXT(datum->text);
}
void datum_put_text(struct datum *datum, const char *words); /* NULL: NULL */
void datum_add(const struct console *tell, struct text *text, const struct datum *datum);
/* A text becomes what it is compared with; false: it is no such thing. */
bool datum_as(struct datum *datum, enum datum_type type);
int datum_compare(const struct console *tell, const struct datum *a, const struct datum *b);
bool console_like(const char *words, const char *pattern, bool any_case);

/* --- views and functions ---------------------------------------------------------------------- */

enum { IN_POSTGRES = 1, IN_MYSQL = 2, IN_MARIADB = 4, IN_INNODB = 6, IN_ALL = 7 };
static inline bool console_is_in(const struct console *tell, unsigned in)
{
    return (in & (tell->mariadb ? IN_MARIADB : tell->mysql ? IN_MYSQL : IN_POSTGRES)) != 0;
}

struct view_column {
    const char *name;
    uint16_t field; /* what `cell` knows it by */
    bool rare;      /* `*` leaves it out */
};

struct view {
    const char *name;
    unsigned in;
    const struct view_column *columns; /* ends with a NULL name */
    /* The row after this one, the first after 0; 0: there is no more. */
    uint64_t (*next)(struct console *tell, uint64_t row);
    void (*cell)(struct console *tell, uint64_t row, unsigned field, struct datum *datum);
};

struct query;
struct function {
    const char *name;
    unsigned in;
    uint8_t least, most; /* arguments */
    bool acts;           /* it changes something: called once, and not for each row */
    void (*call)(struct query *query, const struct datum *arguments, struct datum *result);
};

/* Each ends with a NULL name. */
extern const struct view console_session_views[], console_setting_views[], console_copy_views[];
extern const struct view_column console_variable_columns[];

/* The session with this pid; 0: none, or the asker's own. */
uint32_t console_session_of(const struct console *tell, uint64_t pid);
/* SQL_NO_NUMBER with the error. */
uint16_t console_table(struct console *tell, const char *name, const char *at);
const struct view *console_view(const struct console *tell, const char *name);
const struct function *console_function(const struct console *tell, const char *name);

/* --- a SELECT --------------------------------------------------------------------------------- */

enum node_type {
    NODE_VALUE, /* a literal: its token, of the type `number` */
    NODE_COLUMN,
    NODE_SETTING,
    NODE_CALL,
    NODE_COUNT, /* up to NODE_SUM: over the rows of a group */
    NODE_MIN,
    NODE_MAX,
    NODE_SUM,
    NODE_OR,
    NODE_AND,
    NODE_NOT,
    NODE_IS_NULL,
    NODE_COMPARE, /* number: a bit each for less, equal, greater */
    NODE_LIKE,    /* number: case does not count */
    NODE_PLUS,
    NODE_MINUS
};

enum { LESS = 1, EQUAL = 2, GREATER = 4 };

struct node {
    uint8_t type;        /* enum node_type */
    uint8_t left, right; /* nodes from 1; of a call its arguments */
    uint8_t act;         /* its result in `acted`, from 1 */
    uint32_t number;     /* of a column its field */
    struct token token;
    const struct function *function;
};

struct output {
    uint8_t node;
    bool descending; /* in ORDER BY */
    char name[CONSOLE_NAME_BYTES];
};

struct outputs {
    unsigned count;
    struct output at[CONSOLE_COLUMNS];
};

/* Rows of the view that make one row of the answer. */
struct group {
    uint64_t row; /* the first */
    uint32_t first, count;
};

struct query {
    struct console *tell;
    const struct view *view; /* NULL: one row without columns */
    struct view table_view;  /* The view of a declared table. */
    struct node nodes[CONSOLE_NODES + 1];
    unsigned node_count, depth, act_count;
    struct outputs columns, groups, order;
    uint8_t where;
    bool aggregates;
    bool counted; /* the rows are only counted: `count` of them */
    bool signals; /* this is the pass in which signals are sent */
    uint64_t count, limit;
    struct vector rows; /* struct group, of one row each */
    struct group group; /* that is looked at now */
    struct datum acted[CONSOLE_ACTS];
};

/* select_parser.c.  Nodes: 0 after an error. */
uint8_t query_node(struct query *query, enum node_type type, uint8_t left, uint8_t right);
uint8_t query_expression(struct query *query);
bool query_all_columns(struct query *query);
bool query_read(struct query *query); /* behind the word SELECT */
/* expressions.c */
void query_value(struct query *query, uint8_t index, struct datum *datum);
/* select_executor.c: runs it and prints the answer. */
bool query_answer(struct query *query);
/* result_format.c */
void query_print(struct query *query, const struct group *groups, uint32_t count);

/* from_clause.c: makes the query one of a table with rows. */
bool query_from_table(struct query *query, const char *name, const char *at);
/* Decides which rows of a declared table the query reads, and refuses a scan of too many. */
bool query_plan(struct query *query);

/* replication_views.c: these read what follows the word START or STOP. */
bool console_start(struct console *tell);
bool console_stop(struct console *tell);
/* settings.c */
bool console_setting(struct console *tell, const char *name, struct datum *datum);
bool console_set(struct console *tell);          /* behind SET */
bool console_alter_system(struct console *tell); /* behind ALTER SYSTEM */
void console_reload(struct console *tell);

#endif
