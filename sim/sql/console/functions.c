/* Implements the SQL functions that a SELECT can call. */
#include "sim/sql/lock_queue.h"
#include "sim/sql/console/internal.h"

#define MAX_LISTED_BLOCKERS 16u
#define SIZE_PRETTY_LIMIT   10240 /* pg_size_pretty switches to the next unit at this value. */

static void call_now(struct query *query, const struct datum *, struct datum *result)
{
    datum_set(result, DATUM_TIME, query->console->world->now_ns);
}

static void call_backend_pid(struct query *query, const struct datum *, struct datum *result)
{
    datum_set(result, DATUM_NUMBER, query->console->pid);
}

static void call_version(struct query *query, const struct datum *, struct datum *result)
{
    struct datum number;
    struct text text = datum_text(result);
    console_read_setting(query->console, query->console->mysql ? "version" : "server_version",
                         &number);
    text_printf(&text, "%s%s", query->console->mysql ? "" : "PostgreSQL ", number.text);
}

static void call_current_setting(struct query *query, const struct datum *arguments,
                                 struct datum *result)
{
    console_read_setting(query->console, arguments[0].text, result);
}

static uint64_t number_of(const struct datum *argument)
{
    struct datum number = *argument;
    return datum_convert(&number, DATUM_NUMBER) ? (uint64_t)number.number : 0;
}

static void signal_backend(struct query *query, const struct datum *pid, struct datum *result,
                           bool terminate)
{
    struct console *console = query->console;
    uint64_t number = number_of(pid);
    uint32_t session = console_session_of(console, number);
    if (pid->type == DATUM_NULL)
        return;
    datum_set(result, DATUM_BOOLEAN, session != 0 || number == console->pid);
    if (!query->sends_signals)
        return;
    if (session != 0)
        console_signal(console, session, terminate);
    else if (number == console->pid)
        console->self_signal = terminate ? SQL_TERMINATED : SQL_CANCELED;
    else
        text_printf(console->output,
                    "WARNING:  PID %" PRId64 " is not a PostgreSQL backend process\n",
                    (int64_t)number);
}

static void call_cancel_backend(struct query *query, const struct datum *arguments,
                                struct datum *result)
{
    signal_backend(query, &arguments[0], result, false);
}

static void call_terminate_backend(struct query *query, const struct datum *arguments,
                                   struct datum *result)
{
    signal_backend(query, &arguments[0], result, true);
}

static void call_blocking_pids(struct query *query, const struct datum *arguments,
                               struct datum *result)
{
    const struct console *console = query->console;
    const struct lock_set set = lock_set_of(console->world, console->id);
    uint32_t sessions[MAX_LISTED_BLOCKERS + 1];
    uint32_t count = lock_blockers(&set, console_session_of(console, number_of(arguments)),
                                   sessions, MAX_LISTED_BLOCKERS + 1);
    struct text text = datum_text(result);
    text_add_char(&text, '{');
    for (uint32_t i = 0; i < count && i < MAX_LISTED_BLOCKERS; i++) {
        text_add(&text, i != 0 ? "," : "");
        text_add_u64(
            &text,
            sql_session(console->world, sql_of(console->world, console->id), sessions[i])->pid);
    }
    text_add(&text, count > MAX_LISTED_BLOCKERS ? ",...}" : "}");
}

/* Arrays are stored as text, so this counts the commas. */
static void call_cardinality(struct query *, const struct datum *arguments, struct datum *result)
{
    uint64_t count = arguments[0].text[0] == '{' && arguments[0].text[1] != '}';
    for (const char *c = arguments[0].text; *c != 0; c++)
        count += *c == ',';
    datum_set(result, DATUM_NUMBER, count);
}

static bool is_standby(const struct query *query)
{
    return sql_of(query->console->world, query->console->id)->replication.standby != 0;
}

static void call_is_in_recovery(struct query *query, const struct datum *, struct datum *result)
{
    datum_set(result, DATUM_BOOLEAN, is_standby(query));
}

static void call_promote(struct query *query, const struct datum *, struct datum *result)
{
    query->console->has_side_effects = true;
    datum_set(result, DATUM_BOOLEAN, 1);
    if (!replication_promote(query->console->world, query->console->id))
        console_fail(query->console, NULL,
                     "recovery is not in progress\n"
                     "HINT:  Recovery control functions can only be executed during recovery.",
                     "", NULL, NULL);
}

static void call_reload_conf(struct query *query, const struct datum *, struct datum *result)
{
    query->console->has_side_effects = true;
    console_reload(query->console);
    datum_set(result, DATUM_BOOLEAN, 1);
}

static bool check_slot_result(struct console *console, enum slot_result result, const char *name)
{
    static const char *const errors[] = {
        [SLOT_BAD_NAME] = "replication slot name \"{0}\" contains invalid character\n"
                          "HINT:  Replication slot names may only contain lower case letters, "
                          "numbers, and the underscore character.",
        [SLOT_EXISTS] = "replication slot \"{0}\" already exists",
        [SLOT_ALL_USED] = "all replication slots are in use\n"
                          "HINT:  Free one or increase max_replication_slots.",
        [SLOT_UNKNOWN] = "replication slot \"{0}\" does not exist",
        [SLOT_ACTIVE] = "replication slot \"{0}\" is active"};
    console->has_side_effects = true;
    return result == SLOT_OK || console_fail(console, NULL, errors[result], "", name, NULL);
}

static void call_create_slot(struct query *query, const struct datum *arguments,
                             struct datum *result)
{
    const char *name = arguments[0].text;
    struct console *console = query->console;
    struct text text = datum_text(result);
    if (!check_slot_result(console, replication_slot_create(console->world, console->id, name),
                           name))
        return;
    text_printf(&text, "(%s,)", name);
}

static void call_drop_slot(struct query *query, const struct datum *arguments, struct datum *result)
{
    struct console *console = query->console;
    datum_set_text(result, "");
    check_slot_result(console,
                      replication_slot_drop(console->world, console->id, arguments[0].text),
                      arguments[0].text);
}

static void call_current_wal_lsn(struct query *query, const struct datum *, struct datum *result)
{
    datum_set(result, DATUM_LSN,
              sql_of(query->console->world, query->console->id)->log.wal.written_lsn);
    if (is_standby(query))
        console_fail(query->console, NULL,
                     "recovery is in progress\n"
                     "HINT:  WAL control functions cannot be executed during recovery.",
                     "", NULL, NULL);
}

static void call_last_receive_lsn(struct query *query, const struct datum *, struct datum *result)
{
    struct receiver_row row;
    if (replication_receiver_row(query->console->world, query->console->id, &row))
        datum_set(result, DATUM_LSN, row.received_lsn);
}

static void call_last_replay_lsn(struct query *query, const struct datum *, struct datum *result)
{
    struct receiver_row row;
    if (replication_receiver_row(query->console->world, query->console->id, &row))
        datum_set(result, DATUM_LSN, row.replayed_lsn);
}

static void call_last_replay_timestamp(struct query *query, const struct datum *,
                                       struct datum *result)
{
    struct receiver_row row;
    if (replication_receiver_row(query->console->world, query->console->id, &row) &&
        row.replayed_ns != 0)
        datum_set(result, DATUM_TIME, row.replayed_ns);
}

static void call_wal_lsn_diff(struct query *, const struct datum *arguments, struct datum *result)
{
    if (arguments[0].type == DATUM_LSN && arguments[1].type == DATUM_LSN)
        datum_set(result, DATUM_NUMBER,
                  (uint64_t)arguments[0].number - (uint64_t)arguments[1].number);
}

static void call_age(struct query *, const struct datum *arguments, struct datum *result)
{
    if (arguments[0].type == DATUM_TIME && arguments[1].type == DATUM_TIME)
        datum_set(result, DATUM_INTERVAL,
                  (uint64_t)arguments[0].number - (uint64_t)arguments[1].number);
}

/* MySQL's times have whole seconds. */
static void call_timediff(struct query *, const struct datum *arguments, struct datum *result)
{
    if (arguments[0].type == DATUM_TIME && arguments[1].type == DATUM_TIME)
        datum_set(result, DATUM_INTERVAL,
                  ((uint64_t)arguments[0].number / SECOND_NS -
                   (uint64_t)arguments[1].number / SECOND_NS) *
                      SECOND_NS);
}

static void call_time_to_sec(struct query *, const struct datum *arguments, struct datum *result)
{
    if (arguments[0].type == DATUM_INTERVAL)
        datum_set(result, DATUM_NUMBER, (uint64_t)(arguments[0].number / (int64_t)SECOND_NS));
}

/* The parser has read the unit, which can only be SECOND. */
static void call_timestampdiff(struct query *query, const struct datum *arguments,
                               struct datum *result)
{
    struct datum difference = {0};
    call_timediff(query, (const struct datum[]){arguments[1], arguments[0]}, &difference);
    call_time_to_sec(query, &difference, result);
}

static void call_size_pretty(struct query *, const struct datum *arguments, struct datum *result)
{
    static const char *const units[] = {" bytes", " kB", " MB", " GB", " TB", " PB"};
    int64_t number = arguments[0].number;
    unsigned unit = 0;
    if (arguments[0].type != DATUM_NUMBER)
        return;
    for (; number >= SIZE_PRETTY_LIMIT && unit + 1 < sizeof units / sizeof units[0]; unit++)
        number = (number / 512 + 1) / 2;
    struct text text = datum_text(result);
    text_printf(&text, "%" PRId64 "%s", number, units[unit]);
}

const struct function *console_find_function(const struct console *console, const char *name)
{
    static const struct function functions[] = {
        {"now", ON_ALL_DIALECTS, 0, 0, false, call_now},
        {"version", ON_ALL_DIALECTS, 0, 0, false, call_version},
        {"connection_id", ON_INNODB, 0, 0, false, call_backend_pid},
        {"time_to_sec", ON_INNODB, 1, 1, false, call_time_to_sec},
        {"timediff", ON_INNODB, 2, 2, false, call_timediff},
        {"timestampdiff", ON_INNODB, 2, 2, false, call_timestampdiff},
        {"age", ON_POSTGRES, 2, 2, false, call_age},
        {"cardinality", ON_POSTGRES, 1, 1, false, call_cardinality},
        {"clock_timestamp", ON_POSTGRES, 0, 0, false, call_now},
        {"current_setting", ON_POSTGRES, 1, 1, false, call_current_setting},
        {"pg_backend_pid", ON_POSTGRES, 0, 0, false, call_backend_pid},
        {"pg_blocking_pids", ON_POSTGRES, 1, 1, false, call_blocking_pids},
        {"pg_cancel_backend", ON_POSTGRES, 1, 1, false, call_cancel_backend},
        {"pg_create_physical_replication_slot", ON_POSTGRES, 1, 2, true, call_create_slot},
        {"pg_current_wal_lsn", ON_POSTGRES, 0, 0, false, call_current_wal_lsn},
        {"pg_drop_replication_slot", ON_POSTGRES, 1, 1, true, call_drop_slot},
        {"pg_is_in_recovery", ON_POSTGRES, 0, 0, false, call_is_in_recovery},
        {"pg_last_wal_receive_lsn", ON_POSTGRES, 0, 0, false, call_last_receive_lsn},
        {"pg_last_wal_replay_lsn", ON_POSTGRES, 0, 0, false, call_last_replay_lsn},
        {"pg_last_xact_replay_timestamp", ON_POSTGRES, 0, 0, false, call_last_replay_timestamp},
        {"pg_promote", ON_POSTGRES, 0, 2, true, call_promote},
        {"pg_reload_conf", ON_POSTGRES, 0, 0, true, call_reload_conf},
        {"pg_size_pretty", ON_POSTGRES, 1, 1, false, call_size_pretty},
        {"pg_terminate_backend", ON_POSTGRES, 1, 2, false, call_terminate_backend},
        {"pg_wal_lsn_diff", ON_POSTGRES, 2, 2, false, call_wal_lsn_diff}};
    for (size_t i = 0; i < sizeof functions / sizeof functions[0]; i++)
        if (console_has_dialect(console, functions[i].dialects) &&
            str_span_is_nocase(name, strlen(name), functions[i].name))
            return &functions[i];
    return NULL;
}
