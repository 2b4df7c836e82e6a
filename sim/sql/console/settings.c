/* Reads and changes settings under their real names, for SHOW, SET GLOBAL and ALTER SYSTEM. */
#include "sim/engine/parameter_number.h"
#include "sim/sql/sql.h"
#include "sim/sql/console/internal.h"

#define KIB            1024ull
#define ISOLATION      "transaction_isolation"
#define WRITER_THREADS "innodb_log_writer_threads" /* MariaDB does not have this setting. */

/* Read-only settings that have no parameter in the lab. */
static const struct {
    const char *name, *value;
    unsigned in;
} fixed[] = {{"server_version", "15.20", IN_POSTGRES},
             {"wal_level", "replica", IN_POSTGRES},
             {"version", "8.4.2", IN_MYSQL},
             {"version", "10.11.19-MariaDB", IN_MARIADB},
             {"transaction_read_only", NULL, IN_POSTGRES}};
#define FIXED (sizeof fixed / sizeof fixed[0])

static const char lab_only_settings[] =
    "statement_cost connection_memory recovery_speed startup replicaof archive_to "
    "source_connect_retry row_cost";
static const char restart_only_settings[] =
    "max_connections superuser_reserved_connections archive_mode";
/* The real servers have these settings, so they are reported as not simulated instead of as
 * unknown. */
static const char unsupported_settings[] =
    "shared_buffers work_mem maintenance_work_mem effective_cache_size wal_buffers wal_keep_size "
    "min_wal_size max_wal_senders max_replication_slots archive_command full_page_writes "
    "autovacuum "
    "commit_delay hot_standby data_directory log_min_duration_statement log_lock_waits timezone "
    "innodb_buffer_pool_size innodb_flush_method binlog_format binlog_expire_logs_seconds "
    "gtid_mode "
    "server_id max_allowed_packet interactive_timeout thread_cache_size slow_query_log "
    "long_query_time sql_mode autocommit datadir max_execution_time";

/* Appends a time or a size in the largest unit that divides it exactly. */
static void append_postgres_unit(struct text *text, uint64_t value, bool is_time)
{
    static const struct {
        uint64_t times;
        const char *name;
    } units[2][5] = {{{KIB * KIB * KIB * KIB, "TB"},
                      {KIB * KIB * KIB, "GB"},
                      {KIB * KIB, "MB"},
                      {KIB, "kB"},
                      {1, "B"}},
                     {{86400000, "d"}, {3600000, "h"}, {60000, "min"}, {1000, "s"}, {1, "ms"}}};
    unsigned i = 0;
    while (value % units[is_time][i].times != 0)
        i++;
    text_add_u64(text, value / units[is_time][i].times);
    text_add(text, value != 0 ? units[is_time][i].name : "");
}

static const char *const isolation_levels[][2] = {{"read committed", "READ-COMMITTED"},
                                                  {"repeatable read", "REPEATABLE-READ"},
                                                  {"serializable", "SERIALIZABLE"},
                                                  {"read uncommitted", "READ-UNCOMMITTED"}};

static void parameter_show(const struct console *tell, unsigned index, struct datum *datum)
{
    const struct parameter *row = &component_kind(tell->world, tell->id)->parameters[index];
    uint64_t value = parameter_get(tell->world, tell->id, index);
    bool is_ns = row->unit == UNIT_SECONDS || row->unit == UNIT_DURATION;
    bool is_size = row->unit == UNIT_BYTES || row->unit == UNIT_MEGABYTES;
    struct text text = datum_text(datum);
    if (strcmp(row->name, ISOLATION) == 0)
        text_add(&text, isolation_levels[value][tell->mysql]);
    else if (row->unit == UNIT_BOOLEAN)
        text_add(&text, tell->mysql ? (value ? "ON" : "OFF") : (value ? "on" : "off"));
    else if (value > INT64_MAX ||
             !(is_ns || is_size || row->unit == UNIT_MS || row->unit == UNIT_COUNT))
        parameter_add(&text, tell->world, row, value);
    else if (tell->mysql || row->unit == UNIT_COUNT)
        text_add_u64(&text, is_ns ? value / SECOND_NS : value);
    else
        append_postgres_unit(&text, is_ns ? value / MS_NS : value, !is_size);
}

static void fixed_show(const struct console *tell, size_t i, struct datum *datum)
{
    const struct sql *db = sql_of(tell->world, tell->id);
    const char *read_only = db->replication.standby || db->set.read_only ? "on" : "off";
    datum_put_text(datum, fixed[i].value != NULL ? fixed[i].value : read_only);
}

/* Returns the setting's index in `fixed_settings`, or FIXED_SETTING_COUNT if it is not there. */
static size_t fixed_find(const struct console *tell, const char *name)
{
    size_t i = 0;
    while (i < FIXED && !(console_is_in(tell, fixed[i].in) && text_same_key(fixed[i].name, name)))
        i++;
    return i;
}

/* Returns the parameter's index. On failure, reports the error and returns -1. */
static int require_setting(struct console *tell, const char *name)
{
    int index = parameter_find(component_kind(tell->world, tell->id), name);
    if (index >= (int)restart_first_row(component_kind(tell->world, tell->id)) ||
        (!tell->mysql && text_same_key(name, "read_only")))
        index = -1;
    if (index < 0 &&
        (console_is_listed(name, unsupported_settings) || fixed_find(tell, name) != FIXED))
        console_fail_lab(tell, ERROR_SQL_NOT_SIMULATED, name);
    else if (index < 0)
        console_fail(tell, NULL, "unrecognized configuration parameter \"{0}\"",
                     "1193 (HY000): Unknown system variable '{0}'", name, NULL);
    return index;
}

bool console_setting(struct console *tell, const char *name, struct datum *datum)
{
    size_t i = fixed_find(tell, name);
    int index = i == FIXED ? require_setting(tell, name) : -1;
    if (i != FIXED)
        fixed_show(tell, i, datum);
    else if (index >= 0)
        parameter_show(tell, (unsigned)index, datum);
    return !tell->failed;
}

/* --- The settings view: parameters and fixed settings, sorted by name ------------------------- */

static const char *setting_name(const struct console *tell, uint64_t row)
{
    const struct kind *kind = component_kind(tell->world, tell->id);
    if (row > kind->parameter_count)
        return console_is_in(tell, fixed[row - 1 - kind->parameter_count].in)
                   ? fixed[row - 1 - kind->parameter_count].name
                   : NULL;
    if (row > restart_first_row(kind) ||
        console_is_listed(kind->parameters[row - 1].name, lab_only_settings) ||
        (tell->mariadb && strcmp(kind->parameters[row - 1].name, WRITER_THREADS) == 0))
        return NULL;
    for (const struct old_name *old = kind->old_names; tell->mariadb && old->name != NULL; old++)
        if (old->parameter == row - 1)
            return old->name; /* MariaDB still uses the old name. */
    return kind->parameters[row - 1].name;
}

static uint64_t setting_next(struct console *tell, uint64_t row)
{
    const char *after = row != 0 ? setting_name(tell, row) : "", *smallest = NULL;
    uint64_t next = 0;
    for (row = 1; row <= component_kind(tell->world, tell->id)->parameter_count + FIXED; row++) {
        const char *name = setting_name(tell, row);
        if (name != NULL && strcmp(name, after) > 0 &&
            (smallest == NULL || strcmp(name, smallest) < 0)) {
            smallest = name;
            next = row;
        }
    }
    return next;
}

static void setting_cell(struct console *tell, uint64_t row, unsigned field, struct datum *datum)
{
    if (field == 0)
        datum_put_text(datum, setting_name(tell, row));
    else
        console_setting(tell, setting_name(tell, row), datum);
}

static const struct view_column settings[] = {{"name", 0, false}, {"setting", 1, false}, {0}};
const struct view_column console_variable_columns[] = {
    {"Variable_name", 0, false}, {"Value", 1, false}, {"Variable_value", 1, true}, {0}};
const struct view console_setting_views[] = {
    {"pg_settings", IN_POSTGRES, settings, setting_next, setting_cell},
    {"global_variables", IN_INNODB, console_variable_columns, setting_next, setting_cell},
    {0}};

/* --- Changing settings ------------------------------------------------------------------------ */

static bool value_read(struct console *tell, char words[CONSOLE_TEXT_BYTES], bool *is_default)
{
    if (!console_accept(tell, "=") && !console_accept(tell, ": =") && !console_expect(tell, "TO"))
        return false;
    *is_default = console_is(tell, "DEFAULT");
    struct token value = tell->token;
    if (console_accept(tell, "-"))
        value.bytes = (size_t)(tell->token.at + tell->token.bytes - value.at);
    if (tell->token.type == TOKEN_END || tell->token.type >= TOKEN_UNTERMINATED)
        return console_fail_syntax(tell);
    token_text(&value, words, CONSOLE_TEXT_BYTES);
    console_next(tell);
    return console_expect_end(tell);
}

static uint64_t *values_of(const struct console *tell, bool file)
{
    const struct component *component = component_at(tell->world, tell->id);
    return arena_at(&tell->world->region, file ? component->file : component->running);
}

static const struct parameter *row_of(const struct console *tell, unsigned index)
{
    return &component_kind(tell->world, tell->id)->parameters[index];
}

static bool parse_setting_value(struct console *tell, unsigned index, const char *words,
                                uint64_t *value)
{
    const struct kind *kind = component_kind(tell->world, tell->id);
    const struct parameter *row = row_of(tell, index);
    uint64_t values[PARAMETERS_MOST];
    char lower[CONSOLE_TEXT_BYTES];
    struct error error;
    text_add_lower(&TEXT_CLEARED(lower), words);
    if (!tell->mysql && strcmp(row->name, ISOLATION) == 0 && strchr(lower, ' ') != NULL)
        *strchr(lower, ' ') = '-';
    if (row->unit == UNIT_BOOLEAN)
        words = console_is_listed(words, "1 on true")     ? "yes"
                : console_is_listed(words, "0 off false") ? "no"
                                                          : lower;
    if (parameter_parse(tell->world, row, row->unit == UNIT_CHOICE ? lower : words, value,
                        &error)) {
        memcpy(values, values_of(tell, true), kind->parameter_count * sizeof values[0]);
        values[index] = *value;
        if (kind->check == NULL || kind->check(tell->world, tell->id, values, &error))
            return true;
        if (row->unit == UNIT_TEXT)
            string_give(tell->world, (ref)*value);
    }
    return console_fail(tell, NULL, "invalid value for parameter \"{0}\": \"{1}\"",
                        "1231 (42000): Variable '{0}' can't be set to the value of '{1}'",
                        row->name, words);
}

static uint64_t value_copy(const struct console *tell, unsigned index, uint64_t value)
{
    return row_of(tell, index)->unit == UNIT_TEXT
               ? string_take(tell->world, string_at(tell->world, (ref)value))
               : value;
}

/* Stores the value in the configuration file or the running process, which takes ownership of
 * it. */
static void store_setting_value(struct console *tell, unsigned index, uint64_t value, bool file)
{
    const struct kind *kind = component_kind(tell->world, tell->id);
    bool is_text = row_of(tell, index)->unit == UNIT_TEXT;
    if (is_text)
        string_give(tell->world, (ref)values_of(tell, file)[index]);
    values_of(tell, file)[index] = value;
    parameter_mark_written(tell->world, tell->id, index);
    if (file)
        return;
    trace(tell->world, tell->id, TRACE_SET, parameter_number(tell->world, tell->id, index),
          is_text ? 0 : value);
    if (kind->changed != NULL)
        kind->changed(tell->world, tell->id, index);
}

static void finish_setting_changes(const struct console *tell)
{
    const struct kind *kind = component_kind(tell->world, tell->id);
    if (kind->settled != NULL)
        kind->settled(tell->world, tell->id);
}

static void change_note(struct console *tell, const char *name, unsigned index)
{
    const char *own = setting_name(tell, index + 1);
    if (text_same_key(name, "innodb_rollback_on_timeout"))
        console_note(tell, "1238 (HY000)", "edit my.cnf and restart to set", name);
    else if (!tell->mariadb && text_same_key(name, "innodb_log_file_size"))
        console_note(tell, "1238 (HY000)", "use", own);
    else if (tell->mariadb && own != NULL && !text_same_key(name, own))
        console_note(tell, "1193 (HY000)", "use", own);
    else if (tell->mariadb && text_same_key(name, WRITER_THREADS))
        console_note(tell, "1193 (HY000)", "only MySQL has", name);
}

static bool change_setting(struct console *tell, bool resets, bool running, bool file)
{
    char name[CONSOLE_NAME_BYTES], words[CONSOLE_TEXT_BYTES];
    uint64_t value;
    if (!console_name(tell, name) ||
        !(resets ? console_expect_end(tell) : value_read(tell, words, &resets)))
        return false;
    int found = require_setting(tell, name);
    if (found < 0)
        return false;
    unsigned index = (unsigned)found;
    const struct parameter *row = row_of(tell, index);
    if (running && (!row->running || strcmp(row->name, "log_bin") == 0))
        return console_fail(tell, NULL, "", "1238 (HY000): Variable '{0}' is a read only variable",
                            name, NULL);
    if (!parse_setting_value(tell, index, resets ? row->initial : words, &value))
        return false;
    if (running && file)
        store_setting_value(tell, index, value_copy(tell, index, value), true);
    store_setting_value(tell, index, value, !running);
    if (running)
        finish_setting_changes(tell);
    console_done(tell, "ALTER SYSTEM");
    if (running)
        change_note(tell, name, index);
    return true;
}

bool console_alter_system(struct console *tell)
{
    bool resets = console_accept(tell, "RESET");
    return (resets || console_expect(tell, "SET")) && change_setting(tell, resets, false, true);
}

/* Handles a session-level SET. Only the lock timeout of an ALTER can take effect before the
 * console's session ends, so other settings are refused. */
static bool set_session_setting(struct console *tell)
{
    char name[CONSOLE_NAME_BYTES], words[CONSOLE_TEXT_BYTES];
    bool is_default;
    uint64_t value;
    if (!console_name(tell, name) || !value_read(tell, words, &is_default))
        return false;
    int index = require_setting(tell, name);
    if (index < 0)
        return false;
    if (!text_same_key(name, tell->mysql ? "lock_wait_timeout" : "lock_timeout"))
        return console_fail_lab(tell, ERROR_SQL_SESSION_SETTING, name);
    if (!parse_setting_value(tell, (unsigned)index,
                             is_default ? row_of(tell, (unsigned)index)->initial : words, &value))
        return false;
    tell->lock_timeout_ns = row_of(tell, (unsigned)index)->unit == UNIT_MS ? value * MS_NS : value;
    return console_done(tell, "SET");
}

bool console_set(struct console *tell)
{
    bool dotted = tell->mysql && console_accept(tell, "@@");
    bool global = tell->mysql && console_is(tell, "GLOBAL");
    bool both = console_is_in(tell, IN_MYSQL) && console_is(tell, "PERSIST");
    bool file = console_is_in(tell, IN_MYSQL) && console_is(tell, "PERSIST_ONLY");
    if (global || both || file || console_is_one_of(tell, "SESSION LOCAL")) {
        console_next(tell);
        if (dotted && !console_expect(tell, "."))
            return false;
    }
    return global || both || file ? change_setting(tell, false, !file, !global)
                                  : set_session_setting(tell);
}

static void reload_note(struct console *tell, const char *name, const char *words)
{
    char line[160];
    TEXT_TEMPLATE(&TEXT_CLEARED(line), words, name);
    sql_note(tell->world, tell->id, line);
}

void console_reload(struct console *tell)
{
    sql_note(tell->world, tell->id, "received SIGHUP, reloading configuration files");
    for (unsigned index = 0; index < restart_first_row(component_kind(tell->world, tell->id));
         index++) {
        const struct parameter *row = row_of(tell, index);
        uint64_t file = values_of(tell, true)[index], running = values_of(tell, false)[index];
        if (row->unit == UNIT_TEXT ? strcmp(string_at(tell->world, (ref)file),
                                            string_at(tell->world, (ref)running)) == 0
                                   : file == running)
            continue;
        if (!row->running || console_is_listed(row->name, restart_only_settings)) {
            reload_note(tell, row->name,
                        "parameter \"{0}\" cannot be changed without restarting the server");
            continue;
        }
        store_setting_value(tell, index, value_copy(tell, index, file), false);
        reload_note(tell, row->name, "parameter \"{0}\" changed");
    }
    finish_setting_changes(tell);
}
