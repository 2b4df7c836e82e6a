/* Splits the input of `tell DB` into statements, and dispatches and runs them in order. */
#include "sim/sql/console/console.h"

#include "sim/sql/admin_session.h"
#include "sim/sql/sql.h"
#include "sim/sql/console/internal.h"

#define LINE_BYTES (COMMAND_BYTES + 2 * COMMAND_WORDS + 1)

struct pending_signal {
    uint32_t session, pid, terminates;
};

void console_signal(struct console *tell, uint32_t session, bool terminates)
{
    struct pending_signal *signal =
        vector_push(&tell->world->region, &tell->signals, sizeof *signal);
    uint32_t pid = sql_session(tell->world, sql_of(tell->world, tell->id), session)->pid;
    if (signal != NULL)
        *signal = (struct pending_signal){session, pid, terminates};
    tell->has_acted = true;
}

/* Sends the queued cancel and terminate signals. MySQL closes a killed thread's connection
 * without an error message. */
static void signals_send(struct console *tell)
{
    struct world *world = tell->world;
    for (uint32_t i = 0; i < tell->signals.count; i++) {
        const struct pending_signal *signal = vector_at(&world->region, &tell->signals, i);
        if (sql_session(world, sql_of(world, tell->id), signal->session)->pid != signal->pid)
            continue;
        if (signal->terminates)
            sql_session_end(world, tell->id, signal->session,
                            tell->mysql ? SQL_FINE : SQL_TERMINATED);
        else
            sql_session_cancel(world, tell->id, signal->session, SQL_CANCELED);
    }
    vector_clear(&world->region, &tell->signals);
}

bool console_done(struct console *tell, const char *tag)
{
    text_printf(tell->answer, "%s\n", tell->mysql ? "Query OK, 0 rows affected" : tag);
    tell->has_acted = true;
    return true;
}

void console_note(struct console *tell, const char *error, const char *advice, const char *name)
{
    const char *const arguments[4] = {tell->mariadb ? "MariaDB 10.11" : "MySQL 8.4", error, advice,
                                      name};
    text_add_template(tell->answer, "-- Note: {0} returns ERROR {1} here; {2} {3}\n", arguments);
}

static bool select_run(struct console *tell)
{
    struct query query = {.tell = tell, .limit = UINT64_MAX};
    return console_parse_select(&query) && console_execute_select(&query);
}

/* Runs SHOW as a SELECT of all columns of a view. LIKE filters on the first column. */
static bool view_show(struct console *tell, const char *name)
{
    struct query query = {.tell = tell, .view = console_view(tell, name), .limit = UINT64_MAX};
    if (!query_all_columns(&query))
        return false;
    if (console_accept(tell, "LIKE") &&
        (tell->token.type == TOKEN_STRING || console_fail_syntax(tell)))
        query.where =
            query_node(&query, NODE_LIKE, query.columns.at[0].node, query_expression(&query));
    else if (console_accept(tell, "WHERE"))
        query.where = query_expression(&query);
    if (tell->failed || !console_expect_end(tell))
        return false;
    /* These rows are wider than any screen, so administrators always request them with \G. */
    tell->vertical =
        tell->vertical || strcmp(name, "replica status") == 0 || strcmp(name, "slave status") == 0;
    return console_execute_select(&query);
}

static bool mysql_show(struct console *tell)
{
    static const struct {
        const char *words, *view;
        unsigned in;
        const char *instead; /* The equivalent command in the other dialect. */
    } shows[] = {{"PROCESSLIST", "processlist", IN_INNODB, NULL},
                 {"STATUS", "global_status", IN_INNODB, NULL},
                 {"VARIABLES", "global_variables", IN_INNODB, NULL},
                 {"TABLES", "all tables", IN_INNODB, NULL},
                 {"REPLICA STATUS", "replica status", IN_INNODB, NULL},
                 {"SLAVE STATUS", "slave status", IN_MARIADB, "SHOW REPLICA STATUS"},
                 {"REPLICAS", "replica hosts", IN_MYSQL, "SHOW SLAVE HOSTS"},
                 {"SLAVE HOSTS", "replica hosts", IN_MARIADB, "SHOW REPLICAS"},
                 {"MASTER STATUS", "binlog status", IN_MARIADB, "SHOW BINARY LOG STATUS"},
                 {"BINLOG STATUS", "binlog status", IN_MARIADB, "SHOW BINARY LOG STATUS"},
                 {"BINARY LOG STATUS", "binlog status", IN_MYSQL, "SHOW BINLOG STATUS"}};
    if (console_is_one_of(tell, "GLOBAL SESSION FULL"))
        console_next(tell);
    for (size_t i = 0; i < sizeof shows / sizeof shows[0]; i++) {
        if (!console_accept(tell, shows[i].words))
            continue;
        const bool shown = view_show(tell, shows[i].view);
        if (shown && !console_is_in(tell, shows[i].in))
            console_note(tell, "1064 (42000)", "use", shows[i].instead);
        return shown;
    }
    return console_fail_syntax(tell);
}

static bool postgres_show(struct console *tell)
{
    struct query query = {.tell = tell, .limit = UINT64_MAX, .columns.count = 1};
    if (console_accept(tell, "ALL"))
        return view_show(tell, "pg_settings");
    query.columns.at[0].node = query_node(&query, NODE_SETTING, 0, 0);
    return console_name(tell, query.columns.at[0].name) && console_expect_end(tell) &&
           console_execute_select(&query);
}

static bool kill_run(struct console *tell)
{
    struct datum id = {.type = DATUM_TEXT};
    bool only_query = console_accept(tell, "QUERY");
    if (!only_query)
        console_accept(tell, "CONNECTION");
    char typed[CONSOLE_NAME_BYTES];
    token_text(&tell->token, typed, sizeof typed);
    datum_put_text(&id, typed);
    if (tell->token.type != TOKEN_NUMBER || !datum_convert(&id, DATUM_NUMBER))
        return console_fail_syntax(tell);
    console_next(tell);
    uint32_t session = console_session_of(tell, (uint64_t)id.number);
    if (!console_expect_end(tell))
        return false;
    if ((uint64_t)id.number == tell->pid)
        return console_fail(tell, NULL, "", "1317 (70100): Query execution was interrupted", NULL,
                            NULL);
    if (session == 0)
        return console_fail(tell, NULL, "", "1094 (HY000): Unknown thread id: {0}", typed, NULL);
    console_signal(tell, session, !only_query);
    return console_done(tell, "");
}

static bool checkpoint_run(struct console *tell)
{
    if (!console_expect_end(tell))
        return false;
    sql_checkpoint(tell->world, tell->id);
    return console_done(tell, "CHECKPOINT");
}

/* Starts an ALTER TABLE or DROP TABLE. The statement takes time and may wait for a lock, so it
 * runs in a session that outlives the `tell`, and its result is not available yet. */
static bool table_change(struct console *tell, enum sql_type type)
{
    char name[CONSOLE_NAME_BYTES];
    if (!console_last_name(tell, name))
        return false;
    if (type == SQL_ALTER && !console_is_one_of(tell, "ADD ALTER CHANGE DROP MODIFY"))
        return console_fail_syntax(tell);
    uint16_t lock = 0;
    while (type == SQL_ALTER && tell->token.type != TOKEN_END && !console_is(tell, ";")) {
        if (console_accept(tell, "LOCK = SHARED") || console_accept(tell, "ALGORITHM = COPY"))
            lock = lock != LOCK_EXCLUSIVE ? LOCK_NO_WRITE : lock;
        else if (console_accept(tell, "LOCK = NONE") || console_accept(tell, "ALGORITHM = INPLACE"))
            lock = lock == 0 ? LOCK_UPGRADABLE : lock;
        else if (console_accept(tell, "LOCK = EXCLUSIVE"))
            lock = LOCK_EXCLUSIVE;
        else
            console_next(tell);
    }
    const struct admin_session_request request = {
        .takes_ns = type == SQL_ALTER ? ADMIN_SESSION_ALTER_NS : 0,
        .lock_timeout_ns = tell->lock_timeout_ns,
        .lock = lock,
        .type = (uint16_t)type,
        .table = console_expect_end(tell) ? console_table(tell, name, NULL) : 0};
    if (tell->failed)
        return false;
    tell->has_acted = true;
    uint32_t pid = admin_session_begin(tell->world, tell->id, &request, tell->answer);
    if (pid != 0)
        text_printf(tell->answer, "-- runs in session %u\n", pid);
    return pid != 0;
}

static bool alter_run(struct console *tell)
{
    return table_change(tell, SQL_ALTER);
}

static bool drop_run(struct console *tell)
{
    return table_change(tell, SQL_DROP);
}

static bool tables_show(struct console *tell)
{
    return view_show(tell, "tables");
}

static bool statement_run(struct console *tell)
{
    static const struct {
        const char *words;
        unsigned in;
        bool (*run)(struct console *tell);
    } statements[] = {
        {"SELECT", IN_ALL, select_run},      {"SHOW", IN_POSTGRES, postgres_show},
        {"SHOW", IN_INNODB, mysql_show},     {"\\ dt", IN_POSTGRES, tables_show},
        {"SET", IN_ALL, console_set},        {"ALTER SYSTEM", IN_POSTGRES, console_alter_system},
        {"ALTER TABLE", IN_ALL, alter_run},  {"DROP TABLE", IN_ALL, drop_run},
        {"START", IN_INNODB, console_start}, {"STOP", IN_INNODB, console_stop},
        {"KILL", IN_INNODB, kill_run},       {"CHECKPOINT", IN_POSTGRES, checkpoint_run}};
    char word[CONSOLE_NAME_BYTES];
    tell->statement = tell->token.at;
    for (size_t i = 0; i < sizeof statements / sizeof statements[0]; i++)
        if (console_is_in(tell, statements[i].in) && console_accept(tell, statements[i].words))
            return statements[i].run(tell);
    token_text(&tell->token, word, sizeof word);
    if (console_is_one_of(tell, "BEGIN LOCK") || console_accept(tell, "START TRANSACTION"))
        return console_fail_lab(tell, ERROR_SQL_NO_TRANSACTION, word);
    if (console_is_one_of(tell, "DROP RESET STOP") || (console_is(tell, "ALTER") && !tell->mysql))
        return console_fail_lab(tell, ERROR_SQL_NOT_SIMULATED, word);
    return console_fail_syntax(tell);
}

/* Reconstructs the line as it was typed. The command parser has removed double quotes. Quotes
 * around the whole statement (also after psql -c or mysql -e) were not part of the SQL, but
 * quotes around a value were, so those are restored. */
static void reconstruct_sql_line(const struct command *words, struct text *line)
{
    const char *first = command_word(words, 0), *option = command_word(words, 1);
    bool tool = (strcmp(first, "psql") == 0 && strcmp(option, "-c") == 0) ||
                ((strcmp(first, "mysql") == 0 || strcmp(first, "mariadb") == 0) &&
                 strcmp(option, "-e") == 0);
    text_clear(line);
    for (unsigned from = tool ? 2 : 0, i = from; i < words->count; i++) {
        const char *word = command_word(words, i);
        size_t bytes = strlen(word), key = strcspn(word, "= ");
        text_add(line, i != from ? " " : "");
        if (!words->words[i].quoted || i == from || strpbrk(word, "'\"") != NULL) {
            text_add(line, word);
            continue;
        }
        key = word[key] == '=' ? key + 1 : 0;
        bytes -= bytes > key && word[bytes - 1] == ';';
        text_add_bytes(line, word, key);
        text_add_char(line, '"');
        text_add_bytes(line, word + key, bytes - key);
        text_printf(line, "\"%s", word + bytes);
    }
}

/* Returns true if the database refuses the login. A query must not change the world, so no
 * session is opened when the login is certain to succeed. */
static bool is_refused(struct world *world, uint32_t id, struct text *answer)
{
    const struct sql *db = sql_of(world, id);
    if (component_at(world, id)->up && db->phase == SQL_UP &&
        db->connections < db->set.max_connections)
        return false;
    uint32_t session = admin_session_log_in(world, id, answer);
    if (session != 0)
        sql_session_end(world, id, session, SQL_FINE);
    return session == 0;
}

bool sql_tell(struct world *world, uint32_t id, const struct command *words, struct text *answer,
              struct error *error)
{
    char line[LINE_BYTES];
    struct text text = TEXT(line);
    enum sql_dialect dialect = sql_dialect_of(world, id);
    struct console tell = {.world = world,
                           .id = id,
                           .mysql = dialect != SQL_POSTGRES,
                           .mariadb = dialect == SQL_MARIADB,
                           .line = line,
                           .token.at = line,
                           .answer = answer};
    if (component_at(world, id)->paused)
        return error_set(error, ERROR_IS_PAUSED, 0, component_at(world, id)->name);
    if (is_refused(world, id, answer))
        return true;
    tell.pid = sql_of(world, id)->pids + 1;
    reconstruct_sql_line(words, &text);
    for (console_next(&tell); tell.token.type != TOKEN_END; console_next(&tell)) {
        bool done = console_is(&tell, ";") || statement_run(&tell);
        signals_send(&tell);
        if (!done || tell.own_signal != SQL_FINE || !sql_serves(sql_of(world, id)))
            break;
    }
    if (tell.has_acted)
        sql_settle(world, id);
    if (tell.error.id == ERROR_NONE)
        return true;
    if (!tell.has_acted) {
        *error = tell.error;
        return false;
    }
    /* Earlier statements have already taken effect, so the command as a whole does not fail. */
    error_add(answer, &tell.error, LANGUAGE_EN);
    text_add_char(answer, '\n');
    return true;
}
