/*
 * Implements interactive admin sessions. Each runs one statement, and then either keeps its
 * transaction open or disconnects.
 */
#include "sim/sql/admin_session.h"

#include "sim/sql/sql.h"

#define POSTGRES_SOCKET_PATH "\"/var/run/postgresql/.s.PGSQL.5432\""

/* Stored in the database's `admin_sessions`, at the session's index. */
struct admin_session {
    uint32_t pid; /* 0 if the slot is free. */
    uint16_t type, table;
    uint16_t error;         /* From the last response. */
    uint8_t in_transaction; /* 1 if the statement has finished and the transaction is open. */
    uint8_t is_committing;
};

static struct admin_session *admin_session_at(const struct world *world, uint32_t id,
                                              uint32_t session)
{
    const struct vector *sessions = &sql_of(world, id)->admin_sessions;
    return session < sessions->count ? vector_at(&world->region, sessions, session) : NULL;
}

static void schedule_admin_session_end(struct world *world, uint32_t id, uint32_t session)
{
    struct payload payload = {.u32 = {session, admin_session_at(world, id, session)->pid}};
    world_after(world, 0, id, ADMIN_SESSION_EVENT, &payload);
}

void admin_session_append_error(struct text *text, const struct world *world, uint32_t id,
                                enum sql_error error, uint32_t table)
{
    enum sql_dialect dialect = sql_dialect_of(world, id);
    if (dialect != SQL_POSTGRES)
        text_printf(text, "ERROR %s%s", sql_error_code(dialect, error),
                    error == SQL_NO_TABLE ? " (42S02): " : " (HY000): ");
    sql_append_error(text, world, dialect, error, table);
    text_add_char(text, '\n');
}

/* Appends the client's connection error. SQL_NO_ERROR means that the server is not listening. */
static void append_login_error(struct text *text, const struct world *world, uint32_t id,
                               enum sql_error error)
{
    enum sql_dialect dialect = sql_dialect_of(world, id);
    if (dialect == SQL_POSTGRES)
        text_add(text,
                 "psql: error: connection to server on socket " POSTGRES_SOCKET_PATH " failed: ");
    if (error == SQL_TOO_MANY_CLIENTS || (error != SQL_NO_ERROR && dialect == SQL_POSTGRES))
        admin_session_append_error(text, world, id, error, 0);
    else if (dialect == SQL_POSTGRES)
        text_add(text,
                 "No such file or directory\n"
                 "\tIs the server running locally and accepting connections on that socket?\n");
    else
        text_add(text, dialect == SQL_MYSQL
                           ? "ERROR 2002 (HY000): Can't connect to local MySQL server through "
                             "socket '/var/run/mysqld/mysqld.sock' (2)\n"
                           : "ERROR 2002 (HY000): Can't connect to local server through socket "
                             "'/run/mysqld/mysqld.sock' (2)\n");
}

uint32_t admin_session_log_in(struct world *world, uint32_t id, struct text *output)
{
    enum sql_error error = SQL_NO_ERROR;
    uint32_t session = component_at(world, id)->up ? sql_session_open(world, id, 0, &error) : 0;
    if (session == 0)
        append_login_error(output, world, id, error);
    return session;
}

static enum trace_id trace_of(unsigned type)
{
    return type == SQL_ALTER  ? TRACE_SQL_ALTER
           : type == SQL_DROP ? TRACE_SQL_DROP
           : type == SQL_LOCK ? TRACE_SQL_LOCK
                              : TRACE_SQL_STAYS;
}

static bool keeps_transaction_open(unsigned type)
{
    return type != SQL_ALTER && type != SQL_DROP;
}

/* The default duration is that of a change to the catalog. A longer ALTER has to process the rows,
 * which MySQL does online unless it is told otherwise. */
static uint64_t alter_lock_of(const struct sql *db, const struct admin_session_request *request)
{
    if (db->dialect == SQL_POSTGRES || request->lock == LOCK_EXCLUSIVE)
        return 0;
    return request->lock != 0 || request->duration_ns <= ADMIN_SESSION_ALTER_NS ? request->lock
                                                                                : LOCK_UPGRADABLE;
}

uint32_t admin_session_begin(struct world *world, uint32_t id,
                             const struct admin_session_request *request, struct text *output)
{
    struct sql *db = sql_of(world, id);
    uint32_t session = admin_session_log_in(world, id, output);
    if (session == 0) {
        trace(world, id, TRACE_SQL_TURNED_AWAY, 0, 0);
        return 0;
    }
    if (!vector_reach(&world->region, &db->admin_sessions, session, sizeof(struct admin_session)))
        return 0;
    uint32_t pid = sql_session(world, db, session)->pid;
    sql_session(world, db, session)->admin_id = session;
    *admin_session_at(world, id, session) =
        (struct admin_session){pid, request->type, request->table, SQL_NO_ERROR, 0, 0};
    struct message query = sql_message(sql_dialect_of(world, id), (enum sql_type)request->type);
    query.flags |= keeps_transaction_open(request->type) ? SQL_WITH_BEGIN : 0;
    query.sql.key = request->type == SQL_ALTER ? alter_lock_of(db, request) : request->key;
    query.sql.time_ns = request->duration_ns;
    query.sql.table = request->table;
    trace(world, id, trace_of(request->type), pid, request->table);
    locks_set_timeout(world, id, session, request->lock_timeout_ns);
    sql_session_execute(world, id, session, &query);
    enum sql_error error = (enum sql_error)admin_session_at(world, id, session)->error;
    const char *const statement[4] = {request->type == SQL_ALTER  ? "ALTER TABLE"
                                      : request->type == SQL_DROP ? "DROP TABLE"
                                                                  : "LOCK TABLE"};
    if (error == SQL_READ_ONLY && sql_dialect_of(world, id) == SQL_POSTGRES)
        text_add_template(output, "ERROR:  cannot execute {0} in a read-only transaction\n",
                          statement);
    else if (error != SQL_NO_ERROR)
        admin_session_append_error(output, world, id, error, request->table);
    sql_update_memory(world, id);
    return error == SQL_NO_ERROR ? pid : 0;
}

void admin_session_end(struct world *world, uint32_t id, uint32_t pid)
{
    for (uint32_t session = 1; session < sql_of(world, id)->admin_sessions.count; session++)
        if (admin_session_at(world, id, session)->pid == pid)
            schedule_admin_session_end(world, id, session);
}

void admin_session_handle_response(struct world *world, uint32_t id, uint32_t session,
                                   const struct message *response)
{
    struct admin_session *admin = admin_session_at(world, id, session);
    if (admin == NULL || admin->pid == 0)
        return;
    bool failed = response->type == SQL_ERROR;
    admin->error = failed ? response->sql.error : SQL_NO_ERROR;
    admin->in_transaction = !failed && !admin->is_committing && keeps_transaction_open(admin->type);
    if (failed)
        trace(world, id,
              admin->error == SQL_LOCK_TIMEOUT ? TRACE_SQL_GIVES_UP : TRACE_SQL_PERSON_FAILS,
              admin->pid, 0);
    else if (!admin->in_transaction)
        trace(world, id,
              admin->is_committing       ? TRACE_SQL_LEAVES
              : admin->type == SQL_ALTER ? TRACE_SQL_ALTERED
                                         : TRACE_SQL_DROPPED,
              admin->pid, 0);
    if (response->flags & SQL_FATAL)
        admin->pid = 0;
    else if (!admin->in_transaction)
        schedule_admin_session_end(world, id, session);
}

void admin_session_handle_event(struct world *world, uint32_t id, const struct event *event)
{
    uint32_t session = event->payload.u32[0], pid = event->payload.u32[1];
    struct admin_session *admin = admin_session_at(world, id, session);
    if (admin == NULL || admin->pid != pid)
        return;
    if (sql_session(world, sql_of(world, id), session)->pid != pid) {
        admin->pid = 0; /* The session was ended without a response. */
    } else if (admin->in_transaction) {
        const struct message commit = sql_message(sql_dialect_of(world, id), SQL_COMMIT);
        admin->in_transaction = 0;
        admin->is_committing = 1;
        sql_session_execute(world, id, session, &commit);
    } else {
        admin->pid = 0;
        sql_session_end(world, id, session, SQL_NO_ERROR);
    }
}

void admin_sessions_clear(struct world *world, uint32_t id)
{
    vector_clear(&world->region, &sql_of(world, id)->admin_sessions);
}
