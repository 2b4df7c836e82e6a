/*
 * Manages database sessions: connection limits, login, idle timeouts and termination.
 *
 * A session reads its next statement only after it has responded to the previous one, and only then
 * notices that the client has disconnected. An abandoned statement therefore keeps its connection
 * slot and its locks.
 */
#include "sim/sql/query.h"

static const struct login {
    /* A login takes this many round trips plus two, including TCP's handshake
     * (db.connection-cost). */
    uint8_t continue_login;
    uint64_t cost_ns;    /* CPU time for a fork and SCRAM, or for starting a thread. */
    uint64_t timeout_ns; /* authentication_timeout, connect_timeout */
} logins[SQL_DIALECTS] = {{2, 3 * MS_NS, 60 * SECOND_NS},
                          {2, 300 * US_NS, 10 * SECOND_NS},
                          {1, 300 * US_NS, 10 * SECOND_NS}};

static struct sql_session *session_of(const struct world *world, uint32_t id, uint32_t session)
{
    return sql_session(world, sql_of(world, id), session);
}

/* Sets the state and updates the session counts. The counts stay correct because in_transaction
 * changes only while a session is active. */
void session_set_state(struct world *world, struct sql *db, struct sql_session *s,
                       enum sql_state state)
{
    if (s->applier == 0)
        db->active += (uint64_t)(state > SESSION_IDLE) - (s->state > SESSION_IDLE);
    if (s->in_transaction != 0 && s->applier == 0)
        db->idle_in_transaction += (uint64_t)(state == SESSION_IDLE) - (s->state == SESSION_IDLE);
    if (state <= SESSION_IDLE || s->state <= SESSION_IDLE)
        s->state_ns = world->now_ns;
    s->state = (uint8_t)state;
}

/* Makes sure that a timer fires no later than the session's deadline. An earlier timer is kept
 * and rearmed when it fires, because most deadlines are never reached. */
static void session_arm_timer(struct world *world, uint32_t id, uint32_t session)
{
    struct sql_session *s = session_of(world, id, session);
    const struct payload session_ref = {.u32 = {session, s->pid}};
    if (s->deadline_ns == 0 || s->applier != 0 || (s->timer != 0 && s->timer_ns <= s->deadline_ns))
        return;
    world_cancel(world, s->timer);
    s->timer_ns = s->deadline_ns > world->now_ns ? s->deadline_ns : world->now_ns;
    s->timer = world_at(world, s->timer_ns, id, SQL_EVENT_TIMER, &session_ref);
}

void session_set_deadline(struct world *world, uint32_t id, uint32_t session, uint64_t after_ns)
{
    session_of(world, id, session)->deadline_ns = after_ns == 0 ? 0 : world->now_ns + after_ns;
    session_arm_timer(world, id, session);
}

void session_run_on_cpu(struct world *world, uint32_t id, uint32_t session, uint64_t cost_ns)
{
    struct sql_session *s = session_of(world, id, session);
    const struct payload session_ref = {.u32 = {session, s->pid}};
    s->work = cpu_run(world, id, cost_ns, SQL_EVENT_CPU_DONE, &session_ref);
}

static uint64_t idle_limit_ns(const struct sql *db, const struct sql_session *s)
{
    return s->in_transaction != 0 && is_postgres(db) ? db->settings.idle_in_transaction_ns
                                                     : db->settings.idle_ns;
}

static void session_become_idle(struct world *world, uint32_t id, uint32_t session)
{
    struct sql *db = sql_of(world, id);
    struct sql_session *s = sql_session(world, db, session);
    session_set_state(world, db, s, SESSION_IDLE);
    session_set_deadline(world, id, session, idle_limit_ns(db, s));
}

void sessions_on_settings_change(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    for (uint32_t session = 1; session <= db->sessions.used; session++) {
        struct sql_session *s = sql_session(world, db, session);
        if (s->state != SESSION_IDLE)
            continue;
        s->deadline_ns = idle_limit_ns(db, s) == 0 ? 0 : s->state_ns + idle_limit_ns(db, s);
        session_arm_timer(world, id, session);
    }
}

/* --- Closing a session ------------------------------------------------------------------------ */

static void session_free(struct world *world, uint32_t id, uint32_t session)
{
    struct sql *db = sql_of(world, id);
    struct sql_session *s = sql_session(world, db, session);
    session_set_state(world, db, s, SESSION_FREE);
    db->connections -= s->counted;
    world_cancel(world, s->timer);
    world_cancel(world, s->sleep);
    if (s->transaction != 0)
        transaction_free(world, id, session);
    locks_release_named(world, id, session);
    vector_clear(&world->region, &s->changes);
    rows_give(&world->region, &db->sessions, sizeof *s, session);
}

/* MySQL closes an idle connection without an error, except after wait_timeout. */
static void session_close_connection(struct world *world, uint32_t id, const struct sql_session *s,
                                     const struct message *error)
{
    const struct sql *db = sql_of(world, id);
    const enum sql_error reason = (enum sql_error)error->sql.error;
    char line[200];
    if (s->socket != 0 && reason != SQL_NO_ERROR &&
        (is_postgres(db) || s->state != SESSION_IDLE || reason == SQL_INACTIVE))
        tcp_send(world, s->socket, id, error);
    if (s->socket != 0)
        tcp_close(world, s->socket, id);
    if (reason == SQL_NO_ERROR || !is_postgres(db))
        return;
    sql_append_error(&TEXT_CLEARED(line), world, SQL_POSTGRES, reason, 0);
    component_log_often(world, id, line);
}

static void session_terminate_now(struct world *world, uint32_t id, uint32_t session,
                                  enum sql_error reason)
{
    const struct sql *db = sql_of(world, id);
    const struct sql_session s = *sql_session(world, db, session);
    struct message error = sql_error_message((enum sql_dialect)db->dialect, reason, true);
    error.sql.tag = s.statement.sql.tag;
    error.sql.write = s.statement.sql.write;
    statement_stop(world, id, session);
    if (s.state >= SESSION_COMMITTING && s.pending_end != SESSION_END_NOW)
        commit_abandon_wait(world, id, session);
    else if (s.in_transaction != 0 || (s.state > SESSION_IDLE && s.state < SESSION_COMMITTING))
        transaction_undo(world, id, session);
    session_close_connection(world, id, &s, &error);
    session_free(world, id, session);
    if (s.applier != 0)
        replication_on_response(world, id, session, &error);
    else if (s.peer == 0)
        admin_session_handle_response(world, id, s.admin_id, &error);
    sql_process_session_closed(world, id);
}

void sql_session_end(struct world *world, uint32_t id, uint32_t session, enum sql_error error)
{
    struct sql_session *s = session_of(world, id, session);
    const bool keeps_waiting =
        s->state == SESSION_WAITING_FOR_STANDBY && sql_of(world, id)->dialect == SQL_MYSQL;
    if (s->state == SESSION_COMMITTING ||
        keeps_waiting) { /* Nothing interrupts these steps of a commit. */
        s->pending_end = SESSION_END_LATER;
        s->fatal_error = (uint8_t)error;
        if (keeps_waiting && s->socket != 0) {
            tcp_close(world, s->socket, id);
            s->socket = 0;
        }
    } else if (s->state != SESSION_FREE) {
        session_terminate_now(world, id, session, error);
    }
}

void sessions_end(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    for (uint32_t session = 1; session <= db->sessions.used; session++)
        if (sql_session(world, db, session)->state != SESSION_FREE)
            session_terminate_now(world, id, session, SQL_TERMINATED);
}

void sessions_discard(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    for (uint32_t session = 1; session <= db->sessions.used; session++)
        if (sql_session(world, db, session)->state != SESSION_FREE)
            session_free(world, id, session);
    rows_clear(&world->region, &db->sessions, sizeof(struct sql_session));
    db->committing = (struct row_list){0};
    for (unsigned level = 0; level < SQL_LEVELS; level++)
        db->waiting[level] = db->committing;
}

void session_respond(struct world *world, uint32_t id, uint32_t session,
                     const struct message *response)
{
    struct sql_session *s = session_of(world, id, session);
    const struct payload session_ref = {.u32 = {session, s->pid}};
    if (s->pending_end != 0) {
        s->pending_end = SESSION_END_NOW;
        session_terminate_now(world, id, session, (enum sql_error)s->fatal_error);
        return;
    }
    session_become_idle(world, id, session);
    if (s->applier != 0) {
        replication_on_response(world, id, session, response);
        return;
    }
    if (s->peer == 0) {
        admin_session_handle_response(world, id, s->admin_id, response);
        return;
    }
    if (s->socket != 0)
        tcp_send(world, s->socket, id, response);
    if (s->closing != 0 || tcp_waiting(world, s->socket, id) != 0)
        world_after(world, 0, id, SQL_EVENT_NEXT, &session_ref);
}

/* --- Opening a session ------------------------------------------------------------------------ */

static enum sql_error connection_refusal_reason(const struct sql *db, bool administrator)
{
    const uint64_t max = db->settings.max_connections;
    if (db->phase == SQL_DRAINING || db->phase == SQL_STOPPING)
        return SQL_SHUTTING_DOWN;
    if (db->phase == SQL_RECOVERS)
        return SQL_NOT_YET_ACCEPTING;
    if (db->phase != SQL_UP)
        return db->is_restarting != 0 ? SQL_IN_RECOVERY : SQL_STARTING_UP;
    if (db->connections >= max + (administrator && !is_postgres(db)))
        return SQL_TOO_MANY_CLIENTS;
    if (!administrator && db->connections + db->settings.reserved_connections >= max)
        return SQL_RESERVED_SLOTS;
    return SQL_NO_ERROR;
}

static uint32_t session_new(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    const uint32_t session = rows_take(&world->region, &db->sessions, sizeof(struct sql_session));
    if (session == 0)
        return 0;
    struct sql_session *s = sql_session(world, db, session);
    s->pid = ++db->last_pid;
    s->auto_increment = db->settings.auto_increment;
    s->opened_ns = world->now_ns;
    session_set_state(world, db, s, SESSION_LOGGING_IN);
    return session;
}

static void session_count_connection(struct sql *db, struct sql_session *s)
{
    s->counted = 1;
    db->connections++;
    if (db->connections > db->max_used_connections)
        db->max_used_connections = db->connections;
}

uint32_t sql_session_open(struct world *world, uint32_t id, uint32_t admin_id,
                          enum sql_error *error)
{
    struct sql *db = sql_of(world, id);
    *error = connection_refusal_reason(db, true);
    db->rejected += *error != SQL_NO_ERROR;
    const uint32_t session = *error == SQL_NO_ERROR ? session_new(world, id) : 0;
    if (session == 0)
        return 0;
    sql_session(world, db, session)->admin_id = admin_id;
    session_count_connection(db, sql_session(world, db, session));
    session_become_idle(world, id, session);
    return session;
}

uint32_t sql_applier_open(struct world *world, uint32_t id)
{
    const uint32_t session = session_new(world, id);
    if (session != 0)
        session_of(world, id, session)->applier = 1;
    return session;
}

static void session_admit(struct world *world, uint32_t id, uint32_t session)
{
    struct sql *db = sql_of(world, id);
    const enum sql_error reason = connection_refusal_reason(db, false);
    if (reason != SQL_NO_ERROR) {
        db->rejected++;
        session_terminate_now(world, id, session, reason);
        return;
    }
    session_count_connection(db, sql_session(world, db, session));
    session_run_on_cpu(world, id, session, logins[db->dialect].cost_ns);
}

static void continue_login(struct world *world, uint32_t id, uint32_t session)
{
    const struct sql *db = sql_of(world, id);
    struct sql_session *s = sql_session(world, db, session);
    const bool ready = s->login_step++ == logins[db->dialect].continue_login;
    struct message message =
        sql_message((enum sql_dialect)db->dialect, ready ? SQL_READY : SQL_CHALLENGE);
    message.sql.key = s->pid;
    tcp_send(world, s->socket, id, &message);
    if (ready)
        session_become_idle(world, id, session);
}

static void session_accept_socket(struct world *world, uint32_t id, uint32_t socket)
{
    const struct sql *db = sql_of(world, id);
    const uint32_t session = session_new(world, id);
    if (session == 0) {
        tcp_abort(world, socket, id);
        return;
    }
    struct sql_session *s = sql_session(world, db, session);
    s->socket = socket;
    s->peer = tcp_peer(world, socket, id);
    tcp_set_cookie(world, socket, id, session);
    tcp_set_option(world, socket, id, TCP_OPTION_NODELAY, 1);
    tcp_set_option(world, socket, id, TCP_OPTION_KEEPALIVE, 1);
    session_set_deadline(world, id, session, logins[db->dialect].timeout_ns);
    if (!is_postgres(db) && !sql_is_database(component_at(world, s->peer)->kind))
        session_admit(world, id, session);
}

/* --- Incoming messages and events ------------------------------------------------------------- */

static void session_cancel_by_pid(struct world *world, uint32_t id, uint64_t pid)
{
    const struct sql *db = sql_of(world, id);
    for (uint32_t session = 1; session <= db->sessions.used; session++)
        if (sql_session(world, db, session)->pid == pid) {
            sql_session_cancel(world, id, session, SQL_CANCELED);
            return;
        }
}

static void session_handle_message(struct world *world, uint32_t id, uint32_t session,
                                   const struct message *message)
{
    const struct sql_session *s = session_of(world, id, session);
    const uint32_t socket = s->socket;
    const bool is_logging_in = s->state == SESSION_LOGGING_IN;
    if (is_logging_in && message->type >> PROTOCOL_SHIFT == PROTOCOL_SQL_REPLICATION) {
        session_free(world, id, session);
        tcp_set_cookie(world, socket, id, 0);
        replication_accept(world, id, socket, message);
    } else if (message->type == SQL_CANCEL) {
        session_cancel_by_pid(world, id, message->sql.key);
    } else if (is_logging_in && message->type == SQL_HELLO && s->counted == 0) {
        session_admit(world, id, session);
    } else if (is_logging_in && message->type == SQL_AUTH_RESPONSE && s->login_step != 0) {
        continue_login(world, id, session);
    } else if (!is_logging_in && sql_is_statement(message->type)) {
        if (message->type != SQL_SELECT && message->sql.write != 0)
            trace(world, id, TRACE_WRITE_RECEIVED, message->sql.write, 0);
        sql_session_execute(world, id, session, message);
    } else {
        session_terminate_now(world, id, session, SQL_NO_ERROR);
    }
}

/* While a statement waits for a metadata lock, MariaDB checks once a second that its client is
 * still connected. MySQL 8 and PostgreSQL do not check. */
static bool is_abandoned(const struct sql *db, const struct sql_session *s)
{
    return s->state == SESSION_WAITING_FOR_TABLE && s->closing != 0 && db->dialect == SQL_MARIADB;
}

static void session_read_messages(struct world *world, uint32_t id, uint32_t session)
{
    const uint32_t pid = session_of(world, id, session)->pid;
    struct message message;
    for (;;) {
        const struct sql_session *s = session_of(world, id, session);
        if (s->pid == pid && is_abandoned(sql_of(world, id), s))
            session_set_deadline(world, id, session,
                                 time_to_next_period(world, s->statement_ns, SECOND_NS));
        if (s->pid != pid || s->state > SESSION_IDLE)
            return;
        if (s->socket != 0 && tcp_receive(world, s->socket, id, &message)) {
            session_handle_message(world, id, session, &message);
            continue;
        }
        if (s->closing != 0)
            session_terminate_now(world, id, session, SQL_NO_ERROR);
        return;
    }
}

void sessions_on_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event)
{
    if (event == SOCKET_ACCEPTABLE) {
        while ((socket = tcp_accept(world, id)) != 0)
            session_accept_socket(world, id, socket);
        return;
    }
    const uint32_t session = (uint32_t)tcp_cookie(world, socket, id);
    if (session == 0 || session > sql_of(world, id)->sessions.used)
        return;
    struct sql_session *s = session_of(world, id, session);
    if (s->socket != socket)
        return;
    s->closing |= event == SOCKET_CLOSED || event == SOCKET_RESET;
    if (event == SOCKET_RESET)
        s->socket = 0;
    session_read_messages(world, id, session);
}

static void session_handle_timeout(struct world *world, uint32_t id, uint32_t session)
{
    const struct sql *db = sql_of(world, id);
    struct sql_session *s = sql_session(world, db, session);
    world_cancel_timer(world, &s->timer);
    if (s->deadline_ns == 0 || s->deadline_ns > world->now_ns)
        session_arm_timer(world, id, session);
    else if (s->state == SESSION_LOGGING_IN || is_abandoned(db, s))
        session_terminate_now(world, id, session, SQL_NO_ERROR);
    else if (s->state > SESSION_IDLE && is_postgres(db))
        sql_session_cancel(world, id, session, SQL_STATEMENT_TIMEOUT);
    else if (s->state > SESSION_IDLE) /* The statement got its lock before MariaDB's check. */
        s->deadline_ns = 0;
    else if (!is_postgres(db))
        session_terminate_now(world, id, session,
                              db->dialect == SQL_MYSQL ? SQL_INACTIVE : SQL_NO_ERROR);
    else
        session_terminate_now(world, id, session,
                              s->in_transaction != 0 ? SQL_IDLE_IN_TRANSACTION : SQL_IDLE_SESSION);
}

void sessions_on_event(struct world *world, uint32_t id, unsigned type,
                       const struct payload *payload)
{
    const uint32_t session = payload->u32[0];
    if (session > sql_of(world, id)->sessions.used)
        return;
    struct sql_session *s = session_of(world, id, session);
    if (s->pid != payload->u32[1])
        return;
    if (type == SQL_EVENT_CPU_DONE) {
        s->work = 0;
        (s->state == SESSION_LOGGING_IN ? continue_login : statement_on_cpu_done)(world, id,
                                                                                  session);
    } else if (type == SQL_EVENT_SLEEP_DONE && s->state == SESSION_SLEEPING) {
        s->sleep = 0;
        statement_on_sleep_done(world, id, session);
    } else if (type == SQL_EVENT_TIMER) {
        session_handle_timeout(world, id, session);
    } else if (type == SQL_EVENT_NEXT) {
        session_read_messages(world, id, session);
    }
}
