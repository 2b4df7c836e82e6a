/*
 * Implements the views of sessions and their locks: pg_stat_activity, pg_locks, processlist and
 * innodb_trx.
 */
#include "sim/sql/lock_queue.h"
#include "sim/sql/named_locks.h"
#include "sim/sql/query.h"
#include "sim/sql/console/internal.h"

enum field {
    FIELD_PID,
    FIELD_DATABASE,
    FIELD_USER,
    FIELD_APPLICATION,
    FIELD_HOST,
    FIELD_BACKEND_TYPE,
    FIELD_OPENED,
    FIELD_TRANSACTION_START,
    FIELD_QUERY_START,
    FIELD_STATE_CHANGE,
    FIELD_WAIT_TYPE,
    FIELD_WAIT,
    FIELD_STATE,
    FIELD_QUERY,
    FIELD_COMMAND,
    FIELD_TIME,
    FIELD_THREAD_STATE,
    FIELD_INFO,
    FIELD_TRX_ID,
    FIELD_TRX_STATE,
    FIELD_WAIT_START,
    FIELD_ROWS_LOCKED,
    FIELD_ROWS_CHANGED,
    FIELD_LOCK_TYPE,
    FIELD_RELATION,
    FIELD_TUPLE,
    FIELD_MODE,
    FIELD_GRANTED
};

/* The name of each session state in each database. */
static const struct {
    const char *wait_type, *wait, *mysql, *mariadb;
} states[] = {
    [SESSION_LOGGING_IN] = {"Client", "ClientRead", "login", "login"},
    [SESSION_IDLE] = {"Client", "ClientRead", "", ""},
    [SESSION_WAITING_FOR_TABLE] = {"Lock", "relation", "Waiting for table metadata lock",
                                   "Waiting for table metadata lock"},
    [SESSION_WAITING_FOR_ROW] = {"Lock", "transactionid", "updating", "Updating"},
    [SESSION_RUNS] = {NULL, NULL, "executing", "Sending data"},
    [SESSION_SLEEPING] = {NULL, NULL, "executing", "Sending data"},
    [SESSION_COMMITTING] = {"IO", "WALSync", "waiting for handler commit", "Commit"},
    [SESSION_WAITING_FOR_STANDBY] = {"IPC", "SyncRep", "Waiting for semi-sync ACK from replica",
                                     "Waiting for semi-sync ACK from slave"},
};

/* The console's own session is the row after all other sessions. */
static uint64_t console_row(const struct console *console)
{
    return sql_of(console->world, console->id)->sessions.used + 1u;
}

static struct sql_session session_of(const struct console *console, uint64_t row)
{
    uint64_t now = console->world->now_ns;
    if (row != console_row(console))
        return *sql_session(console->world, sql_of(console->world, console->id), (uint32_t)row);
    return (struct sql_session){.pid = console->pid,
                                .state = SESSION_RUNS,
                                .opened_ns = now,
                                .transaction_ns = now,
                                .statement_ns = now,
                                .state_ns = now};
}

uint32_t console_session_of(const struct console *console, uint64_t pid)
{
    uint32_t last_session = console->last_session;
    const struct sql *db = sql_of(console->world, console->id);
    if (pid == 0 || pid == console->pid)
        return 0;
    if (last_session != 0 && last_session <= db->sessions.used &&
        sql_session(console->world, db, last_session)->pid == pid)
        return last_session;
    for (uint32_t row = 1; row <= db->sessions.used; row++)
        if (sql_session(console->world, db, row)->pid == pid)
            return row;
    return 0;
}

static uint64_t session_next(struct console *console, uint64_t row)
{
    while (++row <= console_row(console)) {
        unsigned state = session_of(console, row).state;
        if (state != SESSION_FREE && (state != SESSION_LOGGING_IN || console->mysql))
            return row;
    }
    return 0;
}

static bool session_is_active(const struct sql_session *session)
{
    return session->state > SESSION_IDLE;
}

/* InnoDB registers a transaction when it first accesses a row, so a session that waits for a
 * table lock is not listed. */
static uint64_t transaction_next(struct console *console, uint64_t row)
{
    while (++row < console_row(console)) {
        const struct sql_session session = session_of(console, row);
        if (session.state != SESSION_FREE && session.state != SESSION_WAITING_FOR_TABLE &&
            (session.in_transaction || session_is_active(&session)))
            return row;
    }
    return 0;
}

static const char *statement_sql_template(unsigned type, bool mysql)
{
    switch (type) {
    case SQL_BEGIN:
        return "BEGIN";
    case SQL_COMMIT:
        return "COMMIT";
    case SQL_ROLLBACK:
        return "ROLLBACK";
    case SQL_SELECT:
        return "SELECT * FROM {0} WHERE id={1}";
    case SQL_INSERT:
        return mysql ? "INSERT INTO {0} VALUES (?)" : "INSERT INTO {0} VALUES ($1)";
    case SQL_UPDATE:
        return "UPDATE {0} SET n=n+1 WHERE id={1}";
    case SQL_DELETE:
        return "DELETE FROM {0} WHERE id={1}";
    case SQL_ALTER:
        return "ALTER TABLE {0} ADD note text";
    case SQL_LOCK:
        return mysql ? "LOCK TABLES {0} WRITE" : "LOCK TABLE {0}";
    case SQL_DROP:
        return "DROP TABLE {0}";
    case SQL_RESET:
        return "DISCARD ALL";
    default:
        return "";
    }
}

static void read_query_text(const struct console *console, const struct sql_session *session,
                            struct datum *datum)
{
    char key[24];
    struct text text = datum_text(datum), number = TEXT(key);
    const char *const arguments[4] = {sql_table_name(console->world, session->statement.sql.table),
                                      key};
    text_add_u64(&number, session->statement.sql.key);
    if (named_lock_is_statement(session)) {
        named_lock_append_statement(&text, console->world,
                                    sql_dialect_of(console->world, console->id), session);
        return;
    }
    if (session->pid != console->pid) {
        const char *dump = console->mysql ? "SELECT * FROM {0}" : "COPY {0} TO stdout";
        text_add_template(&text,
                          session->is_dump
                              ? dump
                              : statement_sql_template(session->statement.type, console->mysql),
                          arguments);
        return;
    }
    /* The console's own statement is truncated, because it would otherwise make the column very
     * wide. */
    struct token statement = {TOKEN_SYMBOL, console->statement, strcspn(console->statement, ";\\")};
    token_text(&statement, datum->text, CONSOLE_NAME_BYTES);
}

static const char *activity_state_name(const struct sql_session *session)
{
    return session_is_active(session) ? "active"
           : session->aborted         ? "idle in transaction (aborted)"
           : session->in_transaction  ? "idle in transaction"
                                      : "idle";
}

static const char *wait_event_name(const struct console *console, uint32_t row, unsigned state)
{
    const struct lock_set set = lock_set_of(console->world, console->id);
    if (state == SESSION_WAITING_FOR_TABLE &&
        named_lock_is_statement(
            sql_session(console->world, sql_of(console->world, console->id), row)))
        return "advisory";
    uint32_t waiting_claim =
        state == SESSION_WAITING_FOR_ROW ? locker_at(&set, row)->waiting_claim : 0;
    return waiting_claim != 0 && claim_at(&set, waiting_claim)->step == ROW_QUEUED
               ? "tuple"
               : states[state].wait;
}

static const char *session_text_field(const struct console *console,
                                      const struct sql_session *session, unsigned field)
{
    const struct component *peer = component_at(console->world, session->peer);
    bool is_admin = session->peer == 0;
    if (session->applier != 0 && field == FIELD_BACKEND_TYPE)
        return "startup";
    if (session->applier != 0 && field == FIELD_STATE)
        return NULL;
    if (session->applier != 0 && field >= FIELD_USER && field <= FIELD_HOST)
        return field == FIELD_USER && console->mysql ? "system user" : "";
    switch (field) {
    case FIELD_DATABASE:
        return console_app_name(console);
    case FIELD_USER:
        return !is_admin ? console_app_name(console) : console->mysql ? "root" : "postgres";
    case FIELD_APPLICATION:
        return session->is_dump ? "pg_dump" : is_admin ? "psql" : peer->name;
    case FIELD_HOST:
        return !is_admin        ? component_at(console->world, peer->machine)->name
               : console->mysql ? "localhost"
                                : NULL;
    case FIELD_BACKEND_TYPE:
        return "client backend";
    case FIELD_WAIT_TYPE:
        return states[session->state].wait_type;
    case FIELD_STATE:
        return activity_state_name(session);
    case FIELD_COMMAND:
        return session_is_active(session)       ? "Query"
               : session->state == SESSION_IDLE ? "Sleep"
                                                : "Connect";
    case FIELD_THREAD_STATE:
        if (session->state == SESSION_WAITING_FOR_TABLE && named_lock_is_statement(session))
            return "User lock";
        if (session->statement.type == SQL_ALTER && session->state == SESSION_SLEEPING)
            return session->statement.sql.key == LOCK_NO_WRITE ? "copy to tmp table"
                                                               : "altering table";
        return console->mariadb ? states[session->state].mariadb : states[session->state].mysql;
    case FIELD_TRX_STATE:
        return session->state == SESSION_WAITING_FOR_ROW ? "LOCK WAIT"
               : session->state >= SESSION_COMMITTING    ? "COMMITTING"
                                                         : "RUNNING";
    default:
        return NULL;
    }
}

/* The simulator does not number transactions. This stands for trx_id, because it grows with the
 * start time and differs between sessions. */
static uint64_t transaction_number(const struct sql_session *session)
{
    const uint64_t start_ns =
        session->in_transaction ? session->transaction_ns : session->statement_ns;
    return start_ns / MS_NS * 1000 + session->pid % 1000;
}

static void session_cell(struct console *console, uint64_t row, unsigned field, struct datum *datum)
{
    const struct sql_session session = session_of(console, row);
    struct lock_claim wait;
    bool is_active = session_is_active(&session);
    console->last_session = (uint32_t)row;
    if (field == FIELD_PID)
        datum_set(datum, DATUM_NUMBER, session.pid);
    else if (field == FIELD_TRX_ID)
        datum_set(datum, DATUM_NUMBER, transaction_number(&session));
    else if (field == FIELD_OPENED)
        datum_set(datum, DATUM_TIME, session.opened_ns);
    else if (field == FIELD_TRANSACTION_START && (is_active || session.in_transaction))
        datum_set(datum, DATUM_TIME,
                  session.in_transaction ? session.transaction_ns : session.statement_ns);
    else if (field == FIELD_QUERY_START && (is_active || session.statement.type != 0))
        datum_set(datum, DATUM_TIME, session.statement_ns);
    else if (field == FIELD_STATE_CHANGE)
        datum_set(datum, DATUM_TIME, is_active ? session.statement_ns : session.state_ns);
    else if (field == FIELD_TIME)
        datum_set(datum, DATUM_NUMBER,
                  (console->world->now_ns - (is_active ? session.statement_ns : session.state_ns)) /
                      SECOND_NS);
    else if (field == FIELD_WAIT)
        datum_set_text(datum, wait_event_name(console, (uint32_t)row, session.state));
    else if (field == FIELD_QUERY || (field == FIELD_INFO && is_active))
        read_query_text(console, &session, datum);
    else if (field == FIELD_WAIT_START &&
             locks_wait_of(console->world, console->id, (uint32_t)row, &wait))
        datum_set(datum, DATUM_TIME, wait.since_ns);
    else if (field == FIELD_ROWS_LOCKED)
        datum_set(datum, DATUM_NUMBER,
                  query_rows_locked(console->world, console->id, (uint32_t)row));
    else if (field == FIELD_ROWS_CHANGED)
        datum_set(datum, DATUM_NUMBER,
                  query_undo_count(console->world, console->id, (uint32_t)row));
    else
        datum_set_text(datum, session_text_field(console, &session, field));
}

/* PostgreSQL stores row locks in the row itself, so pg_locks lists only the sessions that wait
 * for one. */
static uint64_t claim_next(struct console *console, uint64_t row)
{
    const struct lock_set set = lock_set_of(console->world, console->id);
    while (++row <= set.locks->claims.used) {
        const struct claim *claim = claim_at(&set, (uint32_t)row);
        if (claim->session != 0 && (!lock_is_on_rows(claim->mode) ||
                                    locker_at(&set, claim->session)->waiting_claim == row))
            return row;
    }
    return 0;
}

static void claim_cell(struct console *console, uint64_t row, unsigned field, struct datum *datum)
{
    static const char *const modes[] = {"", "AccessShareLock", "RowExclusiveLock",
                                        "AccessExclusiveLock", "ShareLock"};
    const struct lock_set set = lock_set_of(console->world, console->id);
    const struct claim *claim = claim_at(&set, (uint32_t)row);
    const struct lock_object *object = lock_object_at(&set, claim->object);
    bool is_waiting = locker_at(&set, claim->session)->waiting_claim == row;
    bool is_row_lock = lock_is_on_rows(claim->mode),
         tuple = is_row_lock && claim->step == ROW_QUEUED;
    const bool is_named = claim_is_named(&set, (uint32_t)row);
    if (is_named && (field == FIELD_LOCK_TYPE || field == FIELD_RELATION))
        datum_set_text(datum, field == FIELD_LOCK_TYPE ? "advisory" : NULL);
    else if (field == FIELD_LOCK_TYPE)
        datum_set_text(datum, tuple ? "tuple" : is_row_lock ? "transactionid" : "relation");
    else if (field == FIELD_RELATION)
        datum_set_text(
            datum, is_row_lock && !tuple ? NULL : sql_table_name(console->world, object->table));
    else if (field == FIELD_TUPLE)
        datum_set(datum, tuple ? DATUM_NUMBER : DATUM_NULL, tuple ? object->key : 0);
    else if (field == FIELD_MODE)
        datum_set_text(datum, tuple || is_named ? "ExclusiveLock"
                                                : modes[is_row_lock ? LOCK_ROW : claim->mode]);
    else if (field == FIELD_GRANTED)
        datum_set(datum, DATUM_BOOLEAN, !is_waiting);
    else if (field != FIELD_WAIT_START || is_waiting)
        session_cell(console, claim->session, field, datum);
}

static const struct view_column activity[] = {{"datname", FIELD_DATABASE, true},
                                              {"pid", FIELD_PID, false},
                                              {"usename", FIELD_USER, true},
                                              {"application_name", FIELD_APPLICATION, false},
                                              {"client_addr", FIELD_HOST, true},
                                              {"client_hostname", FIELD_HOST, true},
                                              {"backend_start", FIELD_OPENED, true},
                                              {"xact_start", FIELD_TRANSACTION_START, false},
                                              {"query_start", FIELD_QUERY_START, true},
                                              {"state_change", FIELD_STATE_CHANGE, true},
                                              {"wait_event_type", FIELD_WAIT_TYPE, false},
                                              {"wait_event", FIELD_WAIT, true},
                                              {"state", FIELD_STATE, false},
                                              {"query", FIELD_QUERY, false},
                                              {"backend_type", FIELD_BACKEND_TYPE, true},
                                              {0}};
static const struct view_column locks[] = {{"locktype", FIELD_LOCK_TYPE, false},
                                           {"relation", FIELD_RELATION, false},
                                           {"tuple", FIELD_TUPLE, true},
                                           {"pid", FIELD_PID, false},
                                           {"mode", FIELD_MODE, false},
                                           {"granted", FIELD_GRANTED, false},
                                           {"waitstart", FIELD_WAIT_START, false},
                                           {0}};
static const struct view_column processes[] = {{"Id", FIELD_PID, false},
                                               {"User", FIELD_USER, false},
                                               {"Host", FIELD_HOST, false},
                                               {"db", FIELD_DATABASE, false},
                                               {"Command", FIELD_COMMAND, false},
                                               {"Time", FIELD_TIME, false},
                                               {"State", FIELD_THREAD_STATE, false},
                                               {"Info", FIELD_INFO, false},
                                               {0}};
static const struct view_column transactions[] = {{"trx_id", FIELD_TRX_ID, true},
                                                  {"trx_state", FIELD_TRX_STATE, false},
                                                  {"trx_started", FIELD_TRANSACTION_START, false},
                                                  {"trx_wait_started", FIELD_WAIT_START, false},
                                                  {"trx_mysql_thread_id", FIELD_PID, false},
                                                  {"trx_query", FIELD_INFO, false},
                                                  {"trx_rows_locked", FIELD_ROWS_LOCKED, false},
                                                  {"trx_rows_modified", FIELD_ROWS_CHANGED, true},
                                                  {0}};

const struct view console_session_views[] = {
    {"pg_stat_activity", ON_POSTGRES, activity, session_next, session_cell},
    {"pg_locks", ON_POSTGRES, locks, claim_next, claim_cell},
    {"processlist", ON_INNODB, processes, session_next, session_cell},
    {"innodb_trx", ON_INNODB, transactions, transaction_next, session_cell},
    {0}};
