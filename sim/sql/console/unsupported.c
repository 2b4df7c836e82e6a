/*
 * Decides whether input that the console cannot parse is a syntax error, or valid SQL that is not
 * simulated. The console has only a part of the grammar, so it reports a syntax error only where
 * the real server is sure to.
 */
#include "sim/sql/console/internal.h"

static const char common_statements[] =
    "( ALTER ANALYZE BEGIN CALL COMMIT CREATE DEALLOCATE DELETE DO DROP EXECUTE EXPLAIN GRANT "
    "IMPORT "
    "INSERT LOAD LOCK PREPARE RELEASE RESET REVOKE ROLLBACK SAVEPOINT START TABLE TRUNCATE UPDATE "
    "VALUES WITH \\";
static const char mysql_statements[] =
    "BINLOG CACHE CHANGE CHECK CHECKSUM CLONE DESC DESCRIBE FLUSH GET HANDLER HELP INSTALL "
    "OPTIMIZE "
    "PURGE RENAME REPAIR REPLACE RESIGNAL RESTART SHUTDOWN SIGNAL SOURCE STATUS STOP UNINSTALL "
    "UNLOCK XA";
static const char postgres_statements[] =
    "ABORT CLOSE CLUSTER COMMENT COPY DECLARE DISCARD END FETCH LISTEN MERGE MOVE NOTIFY REASSIGN "
    "REFRESH REINDEX SECURITY UNLISTEN VACUUM";

/* These words can follow SHOW in MySQL 8.4 or MariaDB 10.11. */
static const char show_subjects[] =
    "ALL BINARY BINLOG CHARACTER CHARSET COLLATION COLUMNS COUNT CREATE ENGINE ENGINES ERRORS "
    "EVENTS "
    "EXPLAIN EXTENDED FIELDS FUNCTION GRANTS INDEX INDEXES KEYS MASTER OPEN PLUGINS PRIVILEGES "
    "PROCEDURE PROFILE PROFILES RELAYLOG STORAGE TABLE TRIGGERS WARNINGS";

/* The parser may have taken one of these for an alias, and then fails at the next token. */
static const char select_operators[] =
    "ALL AT BINARY COLLATE CROSS DIV ESCAPE FETCH FORCE FULL IGNORE INTERSECT INTO LOCK MEMBER MOD "
    "NATURAL NULLS PARTITION REGEXP RLIKE SIMILAR SOUNDS STRAIGHT_JOIN TABLESAMPLE USE USING "
    "WINDOW "
    "XOR";
static const char select_keywords[] =
    "AS BETWEEN CASE DISTINCT EXCEPT EXISTS FILTER FOR HAVING INNER IS JOIN LEFT NOT OFFSET OVER "
    "RIGHT SELECT UNION WITH";

static bool fail_not_simulated(struct console *console, const char *from)
{
    char words[CONSOLE_NAME_BYTES];
    const size_t bytes = (size_t)(console->token.at - from) + console->token.bytes;
    token_text(&(struct token){TOKEN_SYMBOL, from, bytes}, words, sizeof words);
    return console_fail_unsupported(console, ERROR_SQL_NOT_SIMULATED, words);
}

bool console_fail_statement(struct console *console)
{
    if (console_is_one_of(console, common_statements) ||
        console_is_one_of(console, console->mysql ? mysql_statements : postgres_statements))
        return fail_not_simulated(console, console->token.at);
    return console_fail_invalid(console);
}

bool console_fail_show(struct console *console)
{
    if (console_is_one_of(console, show_subjects))
        return fail_not_simulated(console, console->statement);
    return console_fail_invalid(console);
}

bool console_fail_syntax(struct console *console)
{
    const enum token_type type = console->token.type;
    if (type == TOKEN_END || type == TOKEN_UNTERMINATED || console_is_one_of(console, "; \\g"))
        return console_fail_invalid(console);

    struct console previous = *console;
    previous.token = (struct token){TOKEN_SYMBOL, console->statement, 0};
    console_next(&previous);
    if (!console_is(&previous, "SELECT"))
        return fail_not_simulated(console, console->statement);

    struct console next = previous;
    for (; next.token.type != TOKEN_END && next.token.at < console->token.at; console_next(&next))
        previous = next;

    if (console_is_one_of(&previous, select_operators))
        return fail_not_simulated(console, previous.token.at);
    if (type == TOKEN_SYMBOL || type == TOKEN_STRING)
        return fail_not_simulated(console, console->statement);
    if (console_is_one_of(console, select_keywords) || console_is_one_of(console, select_operators))
        return fail_not_simulated(console, console->token.at);
    return console_fail_invalid(console);
}
