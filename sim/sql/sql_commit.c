/*
 * Ends transactions. A commit waits for the local disk, then for a standby, and then becomes
 * visible.
 *
 * It keeps its locks until it is visible, so updates of a hot row cannot share an fsync. InnoDB
 * without a binary log makes a commit visible before its fsync (db.hot-row), and MariaDB does so
 * before it waits for a replica (db.mysql.semi-sync).
 */
#include <string.h>

#include "sim/sql/query.h"

static void discard_changes(struct world *world, struct sql_session *s)
{
    if (s->changes.count != 0)
        memset(vector_at(&world->region, &s->changes, 0), 0,
               s->changes.count * sizeof(struct sql_record));
    s->changes.count = 0;
}

static void release_locks(struct world *world, uint32_t id, uint32_t session)
{
    const struct sql_session *s = sql_session(world, sql_of(world, id), session);
    if (s->transaction != 0)
        transaction_finish(world, id, session);
    if (s->lock_logged != 0)
        replication_on_table_unlock(world, id, session);
    locks_release(world, id, session);
}

void transaction_undo(struct world *world, uint32_t id, uint32_t session)
{
    struct sql *db = sql_of(world, id);
    struct sql_session *s = sql_session(world, db, session);
    db->rollbacks += s->aborted == 0 && s->applier == 0;
    discard_changes(world, s);
    release_locks(world, id, session);
}

static enum sql_level level_of(const struct sql *db, const struct sql_session *s)
{
    if (!is_postgres(db))
        return SQL_LEVEL_ON;
    return (enum sql_level)(s->transaction_level != 0 ? s->transaction_level
                            : s->level != 0           ? s->level
                                                      : db->settings.commit_level);
}

static void commit_make_visible(struct world *world, uint32_t id, uint32_t session)
{
    struct sql *db = sql_of(world, id);
    struct sql_session *s = sql_session(world, db, session);
    if (s->released != 0)
        return;
    s->released = 1;
    for (uint32_t position = s->first_position; position <= s->last_position; position++) {
        tables_make_visible(world, id, position);
        db->alters += sql_record(world, db, position)->change == CHANGE_ALTER;
    }
    db->commits += s->first_position <= s->last_position;
    release_locks(world, id, session);
}

static void commit_finish(struct world *world, uint32_t id, uint32_t session)
{
    commit_make_visible(world, id, session);
    statement_respond(world, id, session, SQL_NO_ERROR, 0);
}

static void commit_locally_durable(struct world *world, uint32_t id, uint32_t session)
{
    struct sql *db = sql_of(world, id);
    struct sql_session *s = sql_session(world, db, session);
    const unsigned level = s->transaction_level;
    if (db->settings.after_commit != 0)
        commit_make_visible(world, id, session);
    if (level <= SQL_LEVEL_LOCAL || (s->pending_end != 0 && db->dialect != SQL_MYSQL) ||
        replication_confirm_commit(world, id, level, s->last_position)) {
        commit_finish(world, id, session);
        return;
    }
    session_set_state(world, db, s, SESSION_WAITING_FOR_STANDBY);
    row_list_put_last(session_links(world, db), &db->waiting[level], session);
    if (s->canceled != 0)
        commit_cancel(world, id, session);
}

static void log_changes(struct world *world, uint32_t id, struct sql_session *s)
{
    struct sql *db = sql_of(world, id);
    s->first_position = db->log.records.count + 1;
    for (uint32_t i = 0; i < s->changes.count; i++) {
        struct sql_record *record = vector_at(&world->region, &s->changes, i);
        record->time_ns = world->now_ns;
        record->origin = db->member;
        record->flags = i + 1 == s->changes.count ? RECORD_ENDS_TRANSACTION : 0;
        log_append(world, id, record, true);
        if (db->replication.standby != 0)
            errant_add(world, db);
        /* After a promotion, errant commits are part of the primary's history. */
        else if (db->log.errant.count != 0)
            errant_truncate(world, db, 0);
        if (record->write != 0)
            trace(world, id, TRACE_WRITE_APPLIED, record->write, db->log.records.count);
    }
    s->last_position = db->log.records.count;
    discard_changes(world, s);
}

void commit_begin(struct world *world, uint32_t id, uint32_t session)
{
    struct sql *db = sql_of(world, id);
    struct sql_session *s = sql_session(world, db, session);
    const enum sql_level level = level_of(db, s);
    const bool wait_for_sync =
        is_postgres(db) ? level != SQL_LEVEL_OFF : db->settings.flush_at_commit == 1;
    session_set_state(world, db, s, SESSION_COMMITTING);
    session_set_deadline(world, id, session, 0);
    s->in_transaction = s->released = 0;
    s->transaction_level = (uint8_t)level;
    locks_mark_committed(world, id, session);
    log_changes(world, id, s);
    if (s->first_position > s->last_position) { /* The transaction was read-only. */
        commit_finish(world, id, session);
        return;
    }
    if (!is_postgres(db) && db->settings.log_bin == 0)
        commit_make_visible(world, id, session);
    if (level == SQL_LEVEL_OFF)
        commit_finish(world, id, session);
    else
        row_list_put_last(session_links(world, db), &db->committing, session);
    sql_log_commit(world, id, wait_for_sync);
}

void commits_advance(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    uint32_t session;
    while ((session = db->committing.first) != 0 && db->failing == 0 &&
           sql_session(world, db, session)->last_position <= sql_log_safe(world, id)) {
        row_list_take_out(session_links(world, db), &db->committing, session);
        commit_locally_durable(world, id, session);
    }
}

void sql_commits_confirm(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    for (unsigned level = SQL_LEVEL_REMOTE_WRITE; level < SQL_LEVELS; level++) {
        uint32_t session;
        while ((session = db->waiting[level].first) != 0 &&
               replication_confirm_commit(world, id, level,
                                          sql_session(world, db, session)->last_position) &&
               session == db->waiting[level].first) {
            row_list_take_out(session_links(world, db), &db->waiting[level], session);
            commit_finish(world, id, session);
        }
    }
}

void commit_abandon_wait(struct world *world, uint32_t id, uint32_t session)
{
    struct sql *db = sql_of(world, id);
    const struct sql_session *s = sql_session(world, db, session);
    row_list_take_out(session_links(world, db),
                      s->state == SESSION_COMMITTING ? &db->committing
                                                     : &db->waiting[s->transaction_level],
                      session);
    commit_make_visible(world, id, session);
}

/* The transaction is already committed locally, so a cancel can only end the wait for a replica,
 * and the commit is still acknowledged. MySQL ignores KILL QUERY here. */
bool commit_cancel(struct world *world, uint32_t id, uint32_t session)
{
    const struct sql *db = sql_of(world, id);
    struct sql_session *s = sql_session(world, db, session);
    s->canceled = db->dialect != SQL_MYSQL;
    if (s->canceled == 0 || s->state != SESSION_WAITING_FOR_STANDBY)
        return false;
    if (is_postgres(db))
        component_log_often(
            world, id, "WARNING:  canceling wait for synchronous replication due to user request");
    commit_abandon_wait(world, id, session);
    statement_respond(world, id, session, SQL_NO_ERROR, 0);
    return true;
}
