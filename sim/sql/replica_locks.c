/*
 * Replicates exclusive table locks. PostgreSQL logs an AccessExclusiveLock when a transaction takes
 * it, and a standby holds the same lock until it replays the end of that transaction. The standby
 * uses one session for each lock.
 */
#include "sim/sql/replica_state.h"

static void log_lock_record(struct world *world, uint32_t id, enum sql_change change,
                            uint16_t table)
{
    const struct sql_record record = {.time_ns = world->now_ns,
                                      .bytes = 42,
                                      .origin = sql_of(world, id)->member,
                                      .table = table,
                                      .change = (uint8_t)change,
                                      .flags = RECORD_ENDS_TRANSACTION};
    sql_log_add(world, id, &record);
    replication_schedule(world, id, 0, REPL_EVENT_LOCK_LOGGED, 0);
}

void replication_on_table_lock(struct world *world, uint32_t id, uint32_t session)
{
    struct sql_session *s = sql_session(world, sql_of(world, id), session);
    if (!is_postgres(world, id) || s->applier != 0 || s->lock_logged != 0)
        return;
    for (uint32_t other = 0; (other = component_next(world, other, KIND_POSTGRES)) != 0;)
        s->lock_logged |= replication_source(world, other) == id;
    if (s->lock_logged != 0)
        log_lock_record(world, id, CHANGE_LOCK, s->statement.sql.table);
    s->locked_table = s->statement.sql.table;
}

void replication_on_table_unlock(struct world *world, uint32_t id, uint32_t session)
{
    struct sql_session *s = sql_session(world, sql_of(world, id), session);
    s->lock_logged = 0;
    log_lock_record(world, id, CHANGE_UNLOCK, s->locked_table);
}

static uint32_t session_for(const struct world *world, uint32_t id, uint16_t table)
{
    const struct sql *db = sql_of(world, id);
    for (uint32_t session = 1; session <= db->sessions.used; session++)
        if (sql_session(world, db, session)->applier != 0 &&
            sql_session(world, db, session)->statement.sql.table == table)
            return session;
    return 0;
}

uint32_t standby_lock(struct world *world, uint32_t id, uint16_t table)
{
    uint32_t session = session_for(world, id, table);
    if (session == 0 && sql_of(world, id)->phase != SQL_STOPPING &&
        (session = sql_applier_open(world, id)) != 0) {
        struct message statement = sql_message(SQL_POSTGRES, SQL_LOCK);
        statement.flags |= SQL_WITH_BEGIN;
        statement.sql.table = table;
        locks_set_timeout(world, id, session, NO_LOCK_TIMEOUT_NS);
        sql_session_execute(world, id, session, &statement);
    }
    return session;
}

void standby_unlock(struct world *world, uint32_t id, uint16_t table)
{
    const uint32_t session = session_for(world, id, table);
    if (session != 0)
        sql_session_end(world, id, session, SQL_NO_ERROR);
}

void standby_locks_recover(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    const uint32_t count = is_postgres(world, id) ? db->log.records.count : 0;
    for (uint32_t position = 1; position <= count; position++) {
        const struct sql_record lock = *sql_record(world, db, position);
        bool is_held = lock.change == CHANGE_LOCK;
        for (uint32_t later = position + 1; is_held && later <= count; later++)
            is_held = sql_record(world, db, later)->table != lock.table ||
                      sql_record(world, db, later)->change < CHANGE_ALTER;
        if (is_held && db->replication.standby) {
            standby_lock(world, id, lock.table);
        } else if (is_held) {
            standby_unlock(world, id, lock.table);
            log_lock_record(world, id, CHANGE_UNLOCK, lock.table);
        }
    }
}
