/* Splits the input of `tell DB` into statements, and dispatches and runs them in order. */
#include "sim/sql/console/console.h"

#include "sim/sql/admin_session.h"
#include "sim/sql/sql.h"
#include "sim/sql/console/internal.h"

#define LINE_BYTES (COMMAND_BYTES + 2 * COMMAND_WORDS + 1)

struct pending_signal {
    uint32_t session, pid, terminate;
};

void console_signal(struct console *console, uint32_t session, bool terminate)
{
    struct pending_signal *signal =
        vector_push(&console->world->region, &console->signals, sizeof *signal);
    uint32_t pid = sql_session(console->world, sql_of(console->world, console->id), session)->pid;
    if (signal != NULL)
        *signal = (struct pending_signal){session, pid, terminate};
    console->has_side_effects = true;
}

/* Sends the queued cancel and terminate signals. MySQL closes a killed thread's connection
 * without an error message. */
static void send_signals(struct console *console)
{
    struct world *world = console->world;
    for (uint32_t i = 0; i < console->signals.count; i++) {
        const struct pending_signal *signal = vector_at(&world->region, &console->signals, i);
        if (sql_session(world, sql_of(world, console->id), signal->session)->pid != signal->pid)
            continue;
        if (signal->terminate)
            sql_session_end(world, console->id, signal->session,
                            console->mysql ? SQL_NO_ERROR : SQL_TERMINATED);
        else
            sql_session_cancel(world, console->id, signal->session, SQL_CANCELED);
    }
    vector_clear(&world->region, &console->signals);
}

bool console_report_success(struct console *console, const char *tag)
{
    text_printf(console->output, "%s\n", console->mysql ? "Query OK, 0 rows affected" : tag);
    console->has_side_effects = true;
    return true;
}

void console_print_note(struct console *console, const char *error, const char *advice,
                        const char *name)
{
    const char *const arguments[4] = {console->mariadb ? "MariaDB 10.11" : "MySQL 8.4", error,
                                      advice, name};
    text_add_template(console->output, "-- Note: {0} returns ERROR {1} here; {2} {3}\n", arguments);
}

static bool run_select(struct console *console)
{
    struct query query = {.console = console, .limit = UINT64_MAX};
    return console_parse_select(&query) && console_execute_select(&query);
}

/* Runs SHOW as a SELECT of all columns of a view. LIKE filters on the first column. */
static bool show_view(struct console *console, const char *name)
{
    struct query query = {
        .console = console, .view = console_find_view(console, name), .limit = UINT64_MAX};
    if (!query_add_all_columns(&query))
        return false;
    if (strcmp(name, "all tables") == 0)
        text_printf(&TEXT(query.columns.items[0].name), "Tables_in_%s", console_app_name(console));
    if (console_accept(console, "LIKE") &&
        (console->token.type == TOKEN_STRING || console_fail_syntax(console)))
        query.where = query_add_node(&query, NODE_LIKE, query.columns.items[0].node,
                                     query_parse_expression(&query));
    else if (console_accept(console, "WHERE"))
        query.where = query_parse_expression(&query);
    if (console->failed || !console_expect_end(console))
        return false;
    /* These rows are wider than any screen, so administrators always request them with \G. */
    console->vertical = console->vertical || strcmp(name, "replica status") == 0 ||
                        strcmp(name, "slave status") == 0;
    return console_execute_select(&query);
}

static bool run_mysql_show(struct console *console)
{
    static const struct {
        const char *words, *view;
        unsigned dialects;
        const char *alternative; /* The equivalent command in the other dialect. */
    } shows[] = {{"PROCESSLIST", "processlist", ON_INNODB, NULL},
                 {"STATUS", "global_status", ON_INNODB, NULL},
                 {"VARIABLES", "global_variables", ON_INNODB, NULL},
                 {"TABLES", "all tables", ON_INNODB, NULL},
                 {"DATABASES", "all databases", ON_INNODB, NULL},
                 {"SCHEMAS", "all databases", ON_INNODB, NULL},
                 {"REPLICA STATUS", "replica status", ON_INNODB, NULL},
                 {"SLAVE STATUS", "slave status", ON_MARIADB, "SHOW REPLICA STATUS"},
                 {"REPLICAS", "replica hosts", ON_MYSQL, "SHOW SLAVE HOSTS"},
                 {"SLAVE HOSTS", "replica hosts", ON_MARIADB, "SHOW REPLICAS"},
                 {"MASTER STATUS", "binlog status", ON_MARIADB, "SHOW BINARY LOG STATUS"},
                 {"BINLOG STATUS", "binlog status", ON_MARIADB, "SHOW BINARY LOG STATUS"},
                 {"BINARY LOG STATUS", "binlog status", ON_MYSQL, "SHOW BINLOG STATUS"}};
    if (console_accept(console, "ENGINE INNODB STATUS"))
        return console_expect_end(console) && console_print_innodb_status(console);
    if (console_is_one_of(console, "GLOBAL SESSION LOCAL FULL"))
        console_next(console);
    for (size_t i = 0; i < sizeof shows / sizeof shows[0]; i++) {
        if (!console_accept(console, shows[i].words))
            continue;
        const bool succeeded = show_view(console, shows[i].view);
        if (succeeded && !console_has_dialect(console, shows[i].dialects))
            console_print_note(console, "1064 (42000)", "use", shows[i].alternative);
        return succeeded;
    }
    return console_fail_show(console);
}

static bool run_postgres_show(struct console *console)
{
    struct query query = {.console = console, .limit = UINT64_MAX, .columns.count = 1};
    if (console_accept(console, "ALL"))
        return show_view(console, "pg_settings");
    query.columns.items[0].node = query_add_node(&query, NODE_SETTING, 0, 0);
    return console_parse_name(console, query.columns.items[0].name) &&
           console_expect_end(console) && console_execute_select(&query);
}

static bool kill_run(struct console *console)
{
    struct datum id = {.type = DATUM_TEXT};
    bool only_query = console_accept(console, "QUERY");
    if (!only_query)
        console_accept(console, "CONNECTION");
    char id_text[CONSOLE_NAME_BYTES];
    token_text(&console->token, id_text, sizeof id_text);
    datum_set_text(&id, id_text);
    if (console->token.type != TOKEN_NUMBER || !datum_convert(&id, DATUM_NUMBER))
        return console_fail_syntax(console);
    console_next(console);
    uint32_t session = console_session_of(console, (uint64_t)id.number);
    if (!console_expect_end(console))
        return false;
    if ((uint64_t)id.number == console->pid)
        return console_fail(console, NULL, "", "1317 (70100): Query execution was interrupted",
                            NULL, NULL);
    if (session == 0)
        return console_fail(console, NULL, "", "1094 (HY000): Unknown thread id: {0}", id_text,
                            NULL);
    console_signal(console, session, !only_query);
    return console_report_success(console, "");
}

static bool run_checkpoint(struct console *console)
{
    if (!console_expect_end(console))
        return false;
    sql_checkpoint(console->world, console->id);
    return console_report_success(console, "CHECKPOINT");
}

/* Starts an ALTER TABLE or DROP TABLE. The statement takes time and may wait for a lock, so it
 * runs in a session that outlives the `console`, and its result is not available yet. */
static bool start_table_change(struct console *console, enum sql_type type)
{
    char name[CONSOLE_NAME_BYTES];
    if (!console_parse_qualified_name(console, name))
        return false;
    if (type == SQL_ALTER && !console_is_one_of(console, "ADD ALTER CHANGE DROP MODIFY"))
        return console_fail_syntax(console);
    uint16_t lock = 0;
    while (type == SQL_ALTER && console->token.type != TOKEN_END && !console_is(console, ";")) {
        if (console_accept(console, "LOCK = SHARED") || console_accept(console, "ALGORITHM = COPY"))
            lock = lock != LOCK_EXCLUSIVE ? LOCK_NO_WRITE : lock;
        else if (console_accept(console, "LOCK = NONE") ||
                 console_accept(console, "ALGORITHM = INPLACE"))
            lock = lock == 0 ? LOCK_UPGRADABLE : lock;
        else if (console_accept(console, "LOCK = EXCLUSIVE"))
            lock = LOCK_EXCLUSIVE;
        else
            console_next(console);
    }
    const struct admin_session_request request = {
        .duration_ns = type == SQL_ALTER ? ADMIN_SESSION_ALTER_NS : 0,
        .lock_timeout_ns = console->lock_timeout_ns,
        .lock = lock,
        .type = (uint16_t)type,
        .table = console_expect_end(console) ? console_find_table(console, name, NULL) : 0};
    if (console->failed)
        return false;
    console->has_side_effects = true;
    uint32_t pid = admin_session_begin(console->world, console->id, &request, console->output);
    if (pid != 0)
        text_printf(console->output, "-- runs in session %u\n", pid);
    return pid != 0;
}

static bool run_alter(struct console *console)
{
    return start_table_change(console, SQL_ALTER);
}

static bool drop_run(struct console *console)
{
    return start_table_change(console, SQL_DROP);
}

/* A server has one simulated schema, which answers to whatever name an application's URL has. */
static bool use_run(struct console *console)
{
    char name[CONSOLE_NAME_BYTES];
    if (!console_parse_name(console, name) || !console_expect_end(console))
        return false;
    text_add(console->output, "Database changed\n");
    return true;
}

static bool show_tables(struct console *console)
{
    return show_view(console, "tables");
}

static bool statement_run(struct console *console)
{
    static const struct {
        const char *words;
        unsigned dialects;
        bool (*run)(struct console *console);
    } statements[] = {{"SELECT", ON_ALL_DIALECTS, run_select},
                      {"SHOW", ON_POSTGRES, run_postgres_show},
                      {"SHOW", ON_INNODB, run_mysql_show},
                      {"\\ dt", ON_POSTGRES, show_tables},
                      {"SET", ON_ALL_DIALECTS, console_run_set},
                      {"ALTER SYSTEM", ON_POSTGRES, console_run_alter_system},
                      {"ALTER TABLE", ON_ALL_DIALECTS, run_alter},
                      {"DROP TABLE", ON_ALL_DIALECTS, drop_run},
                      {"START", ON_INNODB, console_run_start},
                      {"STOP", ON_INNODB, console_run_stop},
                      {"KILL", ON_INNODB, kill_run},
                      {"USE", ON_INNODB, use_run},
                      {"CHECKPOINT", ON_POSTGRES, run_checkpoint}};
    char word[CONSOLE_NAME_BYTES];
    console->statement = console->token.at;
    for (size_t i = 0; i < sizeof statements / sizeof statements[0]; i++)
        if (console_has_dialect(console, statements[i].dialects) &&
            console_accept(console, statements[i].words))
            return statements[i].run(console);
    token_text(&console->token, word, sizeof word);
    if (console_is_one_of(console, "BEGIN LOCK") || console_accept(console, "START TRANSACTION"))
        return console_fail_unsupported(console, ERROR_SQL_NO_TRANSACTION, word);
    return console_fail_statement(console);
}

/* Reconstructs the line as it was typed. The command parser has removed double quotes. Quotes
 * around the whole statement (also after psql -c or mysql -e) were not part of the SQL, but
 * quotes around a value were, so those are restored. */
static void reconstruct_sql_line(const struct command *args, struct text *line)
{
    const char *first = command_word(args, 0), *option = command_word(args, 1);
    bool has_client_prefix = (strcmp(first, "psql") == 0 && strcmp(option, "-c") == 0) ||
                             (word_listed(first, "mysql mariadb") && strcmp(option, "-e") == 0);
    text_clear(line);
    for (unsigned from = has_client_prefix ? 2 : 0, i = from; i < args->count; i++) {
        const char *word = command_word(args, i);
        size_t bytes = strlen(word), key = strcspn(word, "= ");
        text_add(line, i != from ? " " : "");
        if (!args->words[i].quoted || i == from || strpbrk(word, "'\"") != NULL) {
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
static bool is_login_refused(struct world *world, uint32_t id, struct text *output)
{
    const struct sql *db = sql_of(world, id);
    if (component_at(world, id)->up && db->phase == SQL_UP &&
        db->connections < db->settings.max_connections)
        return false;
    uint32_t session = admin_session_log_in(world, id, output);
    if (session != 0)
        sql_session_end(world, id, session, SQL_NO_ERROR);
    return session == 0;
}

bool sql_tell(struct world *world, uint32_t id, const struct command *args, struct text *output,
              struct error *error)
{
    char line[LINE_BYTES];
    struct text text = TEXT(line);
    enum sql_dialect dialect = sql_dialect_of(world, id);
    struct console console = {.world = world,
                              .id = id,
                              .mysql = dialect != SQL_POSTGRES,
                              .mariadb = dialect == SQL_MARIADB,
                              .line = line,
                              .token.at = line,
                              .output = output};
    if (component_at(world, id)->paused)
        return error_set(error, ERROR_IS_PAUSED, 0, component_at(world, id)->name);
    if (is_login_refused(world, id, output))
        return true;
    console.pid = sql_of(world, id)->last_pid + 1;
    reconstruct_sql_line(args, &text);
    for (console_next(&console); console.token.type != TOKEN_END; console_next(&console)) {
        bool succeeded = console_is(&console, ";") || statement_run(&console);
        send_signals(&console);
        if (!succeeded || console.self_signal != SQL_NO_ERROR || !sql_is_serving(sql_of(world, id)))
            break;
    }
    if (console.has_side_effects)
        sql_update_memory(world, id);
    if (console.error.id == ERROR_NONE)
        return true;
    if (!console.has_side_effects) {
        *error = console.error;
        return false;
    }
    /* Earlier statements have already taken effect, so the command as a whole does not fail. */
    error_add(output, &console.error, LANGUAGE_EN);
    text_add_char(output, '\n');
    return true;
}
