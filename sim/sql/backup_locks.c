/*
 * The table locks of a dump. pg_dump and a plain mysqldump lock all tables until they end, but
 * mysqldump --single-transaction holds only the table that it is reading.
 */
#include "sim/sql/backup.h"
#include "sim/sql/sql_internal.h"

enum sql_error dump_locks_open(struct world *world, uint32_t id, struct dump_locks *locks)
{
    struct sql *db = sql_of(world, id);
    enum sql_error error = SQL_NO_ERROR;
    bool must_wait;
    locks->session = locks->mode != 0 ? sql_session_open(world, id, 0, &error) : 0;
    if (locks->session == 0)
        return error;
    struct sql_session *session = sql_session(world, db, locks->session);
    locks->pid = session->pid;
    session->is_dump = 1;
    session->statement = sql_message((enum sql_dialect)db->dialect, SQL_SELECT);
    session->statement_ns = session->transaction_ns = world->now_ns;
    session_set_state(world, db, session, SESSION_SLEEPING);
    session_set_deadline(world, id, locks->session, 0);
    if (is_postgres(db)) /* pg_dump turns the server's timeouts off. */
        locks_set_timeout(world, id, locks->session, TIME_NEVER);
    for (uint32_t table = 0; table <= world->tables.count; table++)
        locks->rows += sql_table_of(world, id, table).rows;
    return dump_locks_advance(world, id, locks, 0, &must_wait);
}

static struct sql_session *session_of(const struct world *world, uint32_t id,
                                      const struct dump_locks *locks)
{
    const struct sql *db = sql_of(world, id);
    if (locks->session == 0 || locks->session > db->sessions.used)
        return NULL;
    struct sql_session *session = sql_session(world, db, locks->session);
    return session->pid == locks->pid ? session : NULL;
}

enum sql_error dump_locks_advance(struct world *world, uint32_t id, struct dump_locks *locks,
                                  uint64_t percent_done, bool *must_wait)
{
    struct sql *db = sql_of(world, id);
    struct sql_session *session = session_of(world, id, locks);
    const bool one_at_a_time = !is_postgres(db) && locks->mode == LOCK_READ;
    *must_wait = false;
    if (session == NULL)
        return locks->session != 0 ? SQL_CONNECTION_LOST : SQL_NO_ERROR;
    while (session->state == SESSION_SLEEPING && locks->next_table <= world->tables.count &&
           (!one_at_a_time || locks->rows_locked == 0 ||
            locks->rows_locked * 100 < locks->rows * percent_done)) {
        const uint16_t table = session->statement.sql.table = (uint16_t)locks->next_table++;
        locks->rows_locked += sql_table_of(world, id, table).rows;
        if (one_at_a_time)
            locks_release(world, id, locks->session);
        if (!lock_table(world, id, locks->session, table, (enum lock_mode)locks->mode))
            session_set_state(world, db, session, SESSION_WAITING_FOR_TABLE);
    }
    *must_wait = session->state == SESSION_WAITING_FOR_TABLE;
    return (enum sql_error)session->fatal_error;
}

void dump_locks_close(struct world *world, uint32_t id, const struct dump_locks *locks)
{
    struct sql_session *session = session_of(world, id, locks);
    if (session == NULL)
        return;
    locks_release(world, id, locks->session);
    session_set_state(world, sql_of(world, id), session, SESSION_IDLE);
    sql_session_end(world, id, locks->session, SQL_NO_ERROR);
}
