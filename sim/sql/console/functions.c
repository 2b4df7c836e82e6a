/* Implements the SQL functions that a SELECT can call. */
#include "sim/sql/lock_queue.h"
#include "sim/sql/console/internal.h"

#define BLOCKERS_SHOWN    16u
#define SIZE_PRETTY_LIMIT 10240 /* pg_size_pretty switches to the next unit at this value. */

static void now_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    (void)arguments;
    datum_put(result, DATUM_TIME, query->tell->world->now_ns);
}

static void own_pid_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    (void)arguments;
    datum_put(result, DATUM_NUMBER, query->tell->pid);
}

static void version_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    struct datum number;
    struct text text = datum_text(result);
    (void)arguments;
    console_setting(query->tell, query->tell->mysql ? "version" : "server_version", &number);
    text_printf(&text, "%s%s", query->tell->mysql ? "" : "PostgreSQL ", number.text);
}

static void setting_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    console_setting(query->tell, arguments[0].text, result);
}

static uint64_t number_of(const struct datum *argument)
{
    struct datum number = *argument;
    return datum_convert(&number, DATUM_NUMBER) ? (uint64_t)number.number : 0;
}

static void signal_send(struct query *query, const struct datum *pid, struct datum *result,
                        bool terminates)
{
    struct console *tell = query->tell;
    uint64_t number = number_of(pid);
    uint32_t session = console_session_of(tell, number);
    if (pid->type == DATUM_NULL)
        return;
    datum_put(result, DATUM_BOOLEAN, session != 0 || number == tell->pid);
    if (!query->signals)
        return;
    if (session != 0)
        console_signal(tell, session, terminates);
    else if (number == tell->pid)
        tell->own_signal = terminates ? SQL_TERMINATED : SQL_CANCELED;
    else
        text_printf(tell->answer, "WARNING:  PID %" PRId64 " is not a PostgreSQL backend process\n",
                    (int64_t)number);
}

static void cancel_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    signal_send(query, &arguments[0], result, false);
}

static void terminate_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    signal_send(query, &arguments[0], result, true);
}

static void blocking_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    const struct console *tell = query->tell;
    const struct lock_set set = lock_set_of(tell->world, tell->id);
    uint32_t sessions[BLOCKERS_SHOWN + 1];
    uint32_t count = lock_blockers(&set, console_session_of(tell, number_of(arguments)), sessions,
                                   BLOCKERS_SHOWN + 1);
    struct text text = datum_text(result);
    text_add_char(&text, '{');
    for (uint32_t i = 0; i < count && i < BLOCKERS_SHOWN; i++) {
        text_add(&text, i != 0 ? "," : "");
        text_add_u64(&text,
                     sql_session(tell->world, sql_of(tell->world, tell->id), sessions[i])->pid);
    }
    text_add(&text, count > BLOCKERS_SHOWN ? ",...}" : "}");
}

/* Arrays are stored as text, so this counts the commas. */
static void cardinality_call(struct query *query, const struct datum *arguments,
                             struct datum *result)
{
    uint64_t count = arguments[0].text[0] == '{' && arguments[0].text[1] != '}';
    (void)query;
    for (const char *c = arguments[0].text; *c != 0; c++)
        count += *c == ',';
    datum_put(result, DATUM_NUMBER, count);
}

static bool is_standby(const struct query *query)
{
    return sql_of(query->tell->world, query->tell->id)->replication.standby != 0;
}

static void recovery_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    (void)arguments;
    datum_put(result, DATUM_BOOLEAN, is_standby(query));
}

static void promote_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    (void)arguments;
    query->tell->has_acted = true;
    datum_put(result, DATUM_BOOLEAN, 1);
    if (!replication_promote(query->tell->world, query->tell->id))
        console_fail(query->tell, NULL,
                     "recovery is not in progress\n"
                     "HINT:  Recovery control functions can only be executed during recovery.",
                     "", NULL, NULL);
}

static void reload_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    (void)arguments;
    query->tell->has_acted = true;
    console_reload(query->tell);
    datum_put(result, DATUM_BOOLEAN, 1);
}

static bool check_slot_result(struct console *tell, enum slot_result result, const char *name)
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
    tell->has_acted = true;
    return result == SLOT_DONE || console_fail(tell, NULL, errors[result], "", name, NULL);
}

static void slot_create_call(struct query *query, const struct datum *arguments,
                             struct datum *result)
{
    const char *name = arguments[0].text;
    struct console *tell = query->tell;
    struct text text = datum_text(result);
    if (!check_slot_result(tell, replication_slot_create(tell->world, tell->id, name), name))
        return;
    text_printf(&text, "(%s,)", name);
}

static void slot_drop_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    struct console *tell = query->tell;
    datum_put_text(result, "");
    check_slot_result(tell, replication_slot_drop(tell->world, tell->id, arguments[0].text),
                      arguments[0].text);
}

static void lsn_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    (void)arguments;
    datum_put(result, DATUM_LSN, sql_of(query->tell->world, query->tell->id)->log.wal.written_lsn);
    if (is_standby(query))
        console_fail(query->tell, NULL,
                     "recovery is in progress\n"
                     "HINT:  WAL control functions cannot be executed during recovery.",
                     "", NULL, NULL);
}

static void received_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    struct receiver_row row;
    (void)arguments;
    if (replication_receiver(query->tell->world, query->tell->id, &row))
        datum_put(result, DATUM_LSN, row.received_lsn);
}

static void replayed_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    struct receiver_row row;
    (void)arguments;
    if (replication_receiver(query->tell->world, query->tell->id, &row))
        datum_put(result, DATUM_LSN, row.replayed_lsn);
}

static void replayed_at_call(struct query *query, const struct datum *arguments,
                             struct datum *result)
{
    struct receiver_row row;
    (void)arguments;
    if (replication_receiver(query->tell->world, query->tell->id, &row) && row.replayed_ns != 0)
        datum_put(result, DATUM_TIME, row.replayed_ns);
}

static void difference_call(struct query *query, const struct datum *arguments,
                            struct datum *result)
{
    (void)query;
    if (arguments[0].type == DATUM_LSN && arguments[1].type == DATUM_LSN)
        datum_put(result, DATUM_NUMBER,
                  (uint64_t)arguments[0].number - (uint64_t)arguments[1].number);
}

static void age_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    (void)query;
    if (arguments[0].type == DATUM_TIME && arguments[1].type == DATUM_TIME)
        datum_put(result, DATUM_INTERVAL,
                  (uint64_t)arguments[0].number - (uint64_t)arguments[1].number);
}

static void pretty_call(struct query *query, const struct datum *arguments, struct datum *result)
{
    static const char *const units[] = {" bytes", " kB", " MB", " GB", " TB", " PB"};
    int64_t number = arguments[0].number;
    unsigned unit = 0;
    (void)query;
    if (arguments[0].type != DATUM_NUMBER)
        return;
    for (; number >= SIZE_PRETTY_LIMIT && unit + 1 < sizeof units / sizeof units[0]; unit++)
        number = (number / 512 + 1) / 2;
    struct text text = datum_text(result);
    text_printf(&text, "%" PRId64 "%s", number, units[unit]);
}

const struct function *console_function(const struct console *tell, const char *name)
{
    static const struct function functions[] = {
        {"now", IN_ALL, 0, 0, false, now_call},
        {"version", IN_ALL, 0, 0, false, version_call},
        {"connection_id", IN_INNODB, 0, 0, false, own_pid_call},
        {"age", IN_POSTGRES, 2, 2, false, age_call},
        {"cardinality", IN_POSTGRES, 1, 1, false, cardinality_call},
        {"clock_timestamp", IN_POSTGRES, 0, 0, false, now_call},
        {"current_setting", IN_POSTGRES, 1, 1, false, setting_call},
        {"pg_backend_pid", IN_POSTGRES, 0, 0, false, own_pid_call},
        {"pg_blocking_pids", IN_POSTGRES, 1, 1, false, blocking_call},
        {"pg_cancel_backend", IN_POSTGRES, 1, 1, false, cancel_call},
        {"pg_create_physical_replication_slot", IN_POSTGRES, 1, 2, true, slot_create_call},
        {"pg_current_wal_lsn", IN_POSTGRES, 0, 0, false, lsn_call},
        {"pg_drop_replication_slot", IN_POSTGRES, 1, 1, true, slot_drop_call},
        {"pg_is_in_recovery", IN_POSTGRES, 0, 0, false, recovery_call},
        {"pg_last_wal_receive_lsn", IN_POSTGRES, 0, 0, false, received_call},
        {"pg_last_wal_replay_lsn", IN_POSTGRES, 0, 0, false, replayed_call},
        {"pg_last_xact_replay_timestamp", IN_POSTGRES, 0, 0, false, replayed_at_call},
        {"pg_promote", IN_POSTGRES, 0, 2, true, promote_call},
        {"pg_reload_conf", IN_POSTGRES, 0, 0, true, reload_call},
        {"pg_size_pretty", IN_POSTGRES, 1, 1, false, pretty_call},
        {"pg_terminate_backend", IN_POSTGRES, 1, 2, false, terminate_call},
        {"pg_wal_lsn_diff", IN_POSTGRES, 2, 2, false, difference_call}};
    for (size_t i = 0; i < sizeof functions / sizeof functions[0]; i++)
        if (console_is_in(tell, functions[i].in) &&
            console_equals_nocase(name, strlen(name), functions[i].name))
            return &functions[i];
    return NULL;
}
