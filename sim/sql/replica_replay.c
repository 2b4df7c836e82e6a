/*
 * Replays the WAL on a PostgreSQL standby, and cancels the queries that delay the replay for too
 * long.
 *
 * Tables have no pages here, so an update that comes at least PRUNE_NS after the last cleanup
 * counts as the next cleanup. It removes the row versions that were dead by then, as pruning and
 * VACUUM do.
 */
#include "sim/sql/replica_state.h"

#include "sim/sql/lock_queue.h"

#define PRUNE_NS    (200 * MS_NS)
#define PRUNED_FLAG (1ull << 32) /* A flag in the number of REPL_EVENT_REPLAYED. */

static bool needs_table_lock(const struct sql_record *record)
{
    return record->change == CHANGE_ALTER || record->change == CHANGE_DROP ||
           record->change == CHANGE_LOCK;
}

static bool triggers_cleanup(const struct world *world, uint32_t id,
                             const struct sql_record *record)
{
    return record->change == CHANGE_UPDATE && !sql_of(world, id)->settings.standby_feedback &&
           record->time_ns >= replication_state_of(world, id)->replay.pruned_ns + PRUNE_NS;
}

/* Applications read with READ COMMITTED, but an admin session's transaction keeps its first
 * snapshot. */
static bool conflicts_with_cleanup(const struct replay *replay, const struct sql_session *session)
{
    bool is_running = session->state == SESSION_RUNS || session->state == SESSION_SLEEPING;
    bool in_transaction =
        session->state >= SESSION_IDLE && session->in_transaction && !session->aborted;
    if (session->applier != 0)
        return false;
    if (in_transaction && session->peer == 0)
        return session->transaction_ns < replay->horizon_ns;
    return is_running && session->statement_ns < replay->horizon_ns;
}

static void cancel_reader(struct world *world, uint32_t id, uint32_t session,
                          const struct sql_record *record)
{
    if (sql_session_cancel(world, id, session, SQL_RECOVERY_CONFLICT)) {
        component_log_often(world, id, "ERROR:  canceling statement due to conflict with recovery");
    } else {
        component_log_often(world, id,
                            "FATAL:  terminating connection due to conflict with recovery");
        sql_session_end(world, id, session, SQL_RECOVERY_CONFLICT);
    }
    component_log_often(world, id,
                        needs_table_lock(record)
                            ? "DETAIL:  User was holding a relation lock for too long."
                            : "DETAIL:  User query might have needed to see row versions that must "
                              "be removed.");
}

/* The replay queues for the lock like any session, so new readers wait behind it. */
static bool waits_for_table_lock(struct world *world, uint32_t id, const struct sql_record *record,
                                 bool overdue)
{
    const struct sql *db = sql_of(world, id);
    const struct lock_set set = lock_set_of(world, id);
    const uint32_t session = standby_lock(world, id, record->table);
    uint32_t holder;
    if (overdue && lock_blockers(&set, session, &holder, 1) != 0)
        cancel_reader(world, id, holder, record);
    return session != 0 && sql_session(world, db, session)->state == SESSION_WAITING_FOR_TABLE;
}

/* Checks again after 1 ms, 2 ms and so on up to 1 s, as WaitExceedsMaxStandbyDelay does. */
static bool must_wait(struct world *world, uint32_t id, const struct sql_record *record)
{
    const struct sql *db = sql_of(world, id);
    struct replay *replay = &replication_state_of(world, id)->replay;
    uint64_t delay_ns = db->settings.standby_delay_ns;
    uint64_t waited_ns = world->now_ns - replay->receipt_ns;
    bool is_blocked =
        needs_table_lock(record) && waits_for_table_lock(world, id, record, waited_ns >= delay_ns);
    if (replay->blocked_ns == 0) {
        replay->blocked_ns = world->now_ns;
        replay->wait_ns = MS_NS;
    }
    for (uint32_t i = 1; i <= db->sessions.used && !needs_table_lock(record) &&
                         (!is_blocked || waited_ns >= delay_ns);
         i++) {
        if (!conflicts_with_cleanup(replay, sql_session(world, db, i)))
            continue;
        if (waited_ns >= delay_ns)
            cancel_reader(world, id, i, record);
        else
            is_blocked = true;
    }
    if (!is_blocked) {
        replay->blocked_ns = 0;
        return false;
    }
    uint64_t remaining_ns = waited_ns < delay_ns ? delay_ns - waited_ns : MS_NS;
    replay->conflict = replication_schedule(
        world, id, remaining_ns < replay->wait_ns ? remaining_ns : replay->wait_ns,
        REPL_EVENT_CONFLICT, 0);
    replay->wait_ns = replay->wait_ns < SECOND_NS / 2 ? replay->wait_ns * 2 : SECOND_NS;
    return true;
}

/* Returns the last position of the next replay step. A step consists of whole transactions, and
 * only the first may conflict with a reader. *conflict_at is set to the record that may
 * conflict. */
static uint32_t step_end(const struct world *world, uint32_t id, uint32_t *conflict_at)
{
    const struct sql *db = sql_of(world, id);
    uint32_t from = db->log.replayed, end = from;
    for (uint32_t position = from + 1; position <= db->log.wal.synced; position++) {
        const struct sql_record *record = sql_record(world, db, position);
        bool may_conflict = needs_table_lock(record) || triggers_cleanup(world, id, record);
        if (may_conflict && end != from)
            return end;
        if (may_conflict)
            *conflict_at = position;
        if ((record->flags & RECORD_ENDS_TRANSACTION) == 0)
            continue;
        end = position;
        if (record->end - sql_lsn(world, db, from) >= REPLAY_STEP_BYTES)
            return end;
    }
    return db->log.wal.synced;
}

void replay_next(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    struct replay *replay = &replication_state_of(world, id)->replay;
    if (!is_postgres(world, id)) {
        if (db->replication.standby)
            apply_next(world, id);
        return;
    }
    if (replay->synced != db->log.wal.synced) {
        replay->chunk = replay->synced;
        replay->synced = db->log.wal.synced;
    }
    if (replay->busy || !db->replication.standby)
        return;
    if (db->log.replayed >= db->log.wal.synced) {
        if (replay->promoting && db->log.replayed >= db->log.records.count)
            replication_finish_promotion(world, id);
        return;
    }
    if (replay->blocked_ns == 0 && db->log.replayed >= replay->chunk)
        replay->receipt_ns = world->now_ns;
    uint32_t conflict_at = 0, end = step_end(world, id, &conflict_at);
    uint64_t bytes = sql_lsn(world, db, end) - sql_lsn(world, db, db->log.replayed), number = end;
    replay->busy = 1;
    if (conflict_at != 0) {
        const struct sql_record record = *sql_record(world, db, conflict_at);
        if (must_wait(world, id, &record))
            return;
        if (!needs_table_lock(&record)) {
            replay->pruned_ns = record.time_ns;
            number |= PRUNED_FLAG;
        }
    }
    replay->blocked_ns = 0;
    replication_run_on_cpu(world, id, bytes * SECOND_NS / db->settings.recovery_speed,
                           REPL_EVENT_REPLAYED, number);
}

void replay_resume(struct world *world, uint32_t id)
{
    struct replay *replay = &replication_state_of(world, id)->replay;
    if (replay->conflict == 0)
        return;
    world_cancel_timer(world, &replay->conflict);
    replay->busy = 0;
    replay_next(world, id);
}

static void apply_wal(struct world *world, uint32_t id, uint32_t end)
{
    const struct sql *db = sql_of(world, id);
    uint32_t position = db->log.replayed;
    sql_log_replay(world, id, end);
    while (position < db->log.replayed) {
        const struct sql_record record = *sql_record(world, db, ++position);
        if (record.change >= CHANGE_ALTER && record.change != CHANGE_LOCK)
            standby_unlock(world, id, record.table);
    }
}

void replay_done(struct world *world, uint32_t id, uint64_t number)
{
    struct replay *replay = &replication_state_of(world, id)->replay;
    if (is_postgres(world, id))
        apply_wal(world, id, (uint32_t)number);
    else if (number > replication_state_of(world, id)->relay.parsed &&
             number <= relay_received(world, id, NULL))
        replication_state_of(world, id)->relay.parsed = (uint32_t)number;
    replay->busy = 0;
    if ((number & PRUNED_FLAG) != 0)
        replay->horizon_ns = world->now_ns;
    receiver_report_progress(world, id);
    replay_next(world, id);
}
