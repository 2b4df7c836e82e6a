/*
 * Manages the commit log: when it is written and synced, and how much of it survives a crash.
 *
 * One fsync runs at a time, and commits that arrive in the meantime share the next one. This is
 * group commit. With a binary log, a group is first prepared in the redo log and then written to
 * the binary log, which is the commit point: after a crash, transactions that were only prepared
 * are rolled back (db.commit-fsyncs, db.innodb.binlog-power).
 */
#include <string.h>

#include "sim/sql/sql_internal.h"

#define WAL_PAGE_BYTES     8192u
#define DISK_FULL_RETRY_NS (60 * SECOND_NS) /* MY_WAIT_FOR_USER_TO_FIX_PANIC */

enum { MARK_WRITTEN, MARK_SYNCING, MARK_SYNCED };

uint32_t sql_log_position_at(const struct world *world, const struct sql *db, uint64_t lsn)
{
    uint32_t low = db->log.records.count, high = low;
    /* Most searches end near the tail. */
    for (uint32_t step = 1; sql_lsn(world, db, low) > lsn; step *= 2) {
        high = low - 1;
        low = low > step ? low - step : 0;
    }
    while (low < high) {
        const uint32_t middle = low + (high - low + 1) / 2;
        if (sql_lsn(world, db, middle) <= lsn)
            low = middle;
        else
            high = middle - 1;
    }
    return low;
}

void log_append(struct world *world, uint32_t id, const struct sql_record *record, bool is_local)
{
    struct sql *db = sql_of(world, id);
    struct sql_record copy = *record; /* `record` may point into this log. */
    struct sql_record *to = vector_push(&world->region, &db->log.records, sizeof *to);
    if (to == NULL)
        return;
    copy.bytes += copy.bytes == 0; /* Every record needs a distinct LSN. */
    db->log.end += copy.bytes;
    copy.end = db->log.end;
    copy.flags &= RECORD_ENDS_TRANSACTION;
    copy.previous_version = copy.acked_sum = 0;
    *to = copy;
    if (copy.flags != 0)
        db->log.last_commit = db->log.records.count;
    sql_ledger_add(world, db, db->log.records.count, is_local);
}

/* --- Writing and syncing ---------------------------------------------------------------------- */

static void handle_wal_error(struct world *world, uint32_t id, enum file_error error)
{
    static const char *const lines[2][2] = {
        {"[ERROR] [FATAL] InnoDB: Cannot write to the redo log: Input/output error",
         "[ERROR] [FATAL] InnoDB: Cannot write to the redo log: No space left on device"},
        {"PANIC:  could not write to log file: Input/output error",
         "PANIC:  could not write to file \"pg_wal/xlogtemp.1\": No space left on device"}};
    struct sql *db = sql_of(world, id);
    db->log.out_of_space = error == FILE_FULL;
    sql_process_abort(world, id, lines[is_postgres(db)][error == FILE_FULL]);
}

static bool wal_write(struct world *world, uint32_t id)
{
    struct sql_log *log = &sql_of(world, id)->log;
    enum file_error error = files_write(world, id, &log->wal, log->records.count);
    if (error != FILE_OK)
        handle_wal_error(world, id, error);
    else
        log->commit_marks[MARK_WRITTEN] = log->binlog_committed;
    return error == FILE_OK;
}

static void wal_sync(struct world *world, uint32_t id)
{
    struct sql_log *log = &sql_of(world, id)->log;
    if (log->wal.syncing != 0 || !wal_write(world, id))
        return;
    log->commit_marks[MARK_SYNCING] = log->commit_marks[MARK_WRITTEN];
    files_sync(world, id, &log->wal);
}

/* With a full disk, clients get no error. Commits stall, and the server checks for space once a
 * minute. */
static void handle_binlog_error(struct world *world, uint32_t id, enum file_error error)
{
    struct sql *db = sql_of(world, id);
    if (error != FILE_FULL) {
        sql_process_abort(
            world, id,
            "[ERROR] Binary logging not possible. Message: An error occurred during flush "
            "stage of the commit. 'binlog_error_action' is set to 'ABORT_SERVER'.");
        return;
    }
    db->log.stalled = 1;
    trace(world, id, TRACE_SQL_STALLED, 0, 0);
    component_log(
        world, id,
        db->dialect == SQL_MYSQL
            ? "[ERROR] [MY-000035] [Server] Disk is full writing './binlog' (OS errno 28 - "
              "No space left on device). Waiting for someone to free space... Retry in "
              "60 secs."
            : "[Warning] mariadbd: Disk is full writing './binlog' (Errcode: 28 \"No "
              "space left on device\"). Waiting for someone to free space...");
    sql_schedule(world, id, DISK_FULL_RETRY_NS, SQL_EVENT_DISK_RETRY);
}

/* Advances the current commit group. Returns false if it has to wait. */
static bool advance_commit_group(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    struct sql_log *log = &db->log;
    if (db->settings.flush_at_commit == 1 && log->wal.synced < log->group) {
        log->wal.sync_requested =
            log->group > log->wal.sync_requested ? log->group : log->wal.sync_requested;
        return false;
    }
    if (log->bin.written < log->group) {
        enum file_error error = files_write(world, id, &log->bin, log->group);
        if (error != FILE_OK) {
            handle_binlog_error(world, id, error);
            return false;
        }
        if (db->settings.sync_binlog != 0 && ++log->unsynced >= db->settings.sync_binlog) {
            log->unsynced = 0;
            log->bin.sync_requested = log->group;
        }
    }
    if (log->bin.synced < log->bin.sync_requested && log->bin.syncing == 0)
        files_sync(world, id, &log->bin);
    return log->bin.synced >= log->bin.sync_requested;
}

static void advance_binlog(struct world *world, uint32_t id)
{
    struct sql_log *log = &sql_of(world, id)->log;
    while (log->binlog_committed < log->last_commit && log->stalled == 0) {
        if (log->group <= log->binlog_committed)
            log->group = log->last_commit;
        if (!advance_commit_group(world, id))
            return;
        log->binlog_committed = log->group;
    }
}

/* Schedules the WAL writer, or InnoDB's flush once a second. Each runs only when there is work. */
static void schedule_log_writer(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    const uint64_t interval_ns = is_postgres(db) ? db->settings.writer_delay_ns : SECOND_NS;
    if (db->log.writer == 0)
        db->log.writer = sql_schedule(
            world, id, time_to_next_period(world, db->started_ns, interval_ns), SQL_EVENT_WRITER);
}

/* While the binary log is not synced, only the redo log records that a prepared transaction has
 * committed. Returns whether such commit marks still need a sync. */
static bool commit_marks_need_sync(const struct sql *db)
{
    return db->settings.log_bin != 0 && db->settings.sync_binlog != 1 &&
           db->log.commit_marks[MARK_SYNCED] < db->log.last_commit;
}

void log_advance(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    struct sql_log *log = &db->log;
    if (db->failing != 0 || db->phase == SQL_DOWN || db->phase == SQL_BOOTING)
        return;
    if (db->settings.log_bin != 0)
        advance_binlog(world, id);
    else
        log->binlog_committed = log->last_commit;
    if (log->wal.sync_requested > log->wal.synced)
        wal_sync(world, id);
    if (log->wal.sync_requested < log->last_commit || commit_marks_need_sync(db))
        schedule_log_writer(world, id);
    if (db->phase != SQL_RECOVERS)
        replication_on_log_advance(world, id);
    commits_advance(world, id);
    checkpoint_advance(world, id);
}

void sql_log_commit(struct world *world, uint32_t id, bool wait_for_sync)
{
    struct sql *db = sql_of(world, id);
    struct sql_log *log = &db->log;
    bool should_write = db->settings.flush_at_commit == 2 || db->settings.writer_threads != 0;
    if (is_postgres(db)) /* A full page wakes the WAL writer (db.pg.async-rate). */
        should_write = log->end / WAL_PAGE_BYTES > log->wal.written_lsn / WAL_PAGE_BYTES;
    if (wait_for_sync && db->settings.log_bin == 0)
        log->wal.sync_requested = log->last_commit;
    if (!wait_for_sync && should_write && db->failing == 0)
        wal_write(world, id);
    log_advance(world, id);
}

/* After a change of settings, waiting commits may need more of the log synced. */
void log_on_settings_change(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    if (db->committing.first != 0)
        db->log.wal.sync_requested = db->log.last_commit;
    log_advance(world, id);
}

/* Commits that do not fit into the redo log wait for a checkpoint, whatever the settings. */
uint32_t sql_log_safe(const struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    const struct sql_log *log = &db->log;
    if (is_postgres(db))
        return log->wal.synced;
    const uint32_t last_fitting =
        sql_log_position_at(world, db, log->checkpoint + db->settings.log_bytes);
    const uint32_t safe = db->settings.log_bin != 0           ? log->binlog_committed
                          : db->settings.flush_at_commit == 1 ? log->wal.synced
                                                              : log->last_commit;
    return safe < last_fitting ? safe : last_fitting;
}

void log_on_synced(struct world *world, uint32_t id, const struct payload *payload)
{
    struct sql *db = sql_of(world, id);
    const bool binlog = payload->u64[3] != 0;
    if (payload->u64[2] != FILE_OK) {
        sql_process_abort(world, id,
                          is_postgres(db)
                              ? "PANIC:  could not fdatasync file in pg_wal: Input/output error"
                              : "[ERROR] [FATAL] InnoDB: fsync() returned EIO, aborting.");
        return;
    }
    files_on_synced(world, id, binlog ? &db->log.bin : &db->log.wal);
    if (!binlog) {
        db->log.commit_marks[MARK_SYNCED] = db->log.commit_marks[MARK_SYNCING];
        trace(world, id, TRACE_FSYNCED, db->log.wal.synced, 0);
    }
    log_advance(world, id);
}

void log_run_writer(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    db->log.writer = 0;
    if (db->log.stalled == 0 && commit_marks_need_sync(db))
        wal_sync(world, id);
    sql_log_flush(world, id);
}

/* --- What survives a crash -------------------------------------------------------------------- */

static uint32_t binlog_surviving_records(const struct world *world, const struct sql *db,
                                         bool is_power_cut)
{
    return is_power_cut ? files_durable(world, db, &db->log.bin) : db->log.bin.written;
}

uint32_t log_surviving_records(const struct world *world, const struct sql *db, bool is_power_cut)
{
    const uint32_t surviving =
        is_power_cut ? files_durable(world, db, &db->log.wal) : db->log.wal.written;
    if (db->settings.log_bin == 0)
        return surviving;
    const uint32_t in_binlog = binlog_surviving_records(world, db, is_power_cut);
    const uint32_t marked = db->log.commit_marks[is_power_cut ? MARK_SYNCED : MARK_WRITTEN];
    const uint32_t committed = in_binlog > marked ? in_binlog : marked;
    return committed < surviving ? committed : surviving;
}

uint32_t sql_log_durable(const struct world *world, uint32_t id)
{
    return log_surviving_records(world, sql_of(world, id), true);
}

static void clamp_position(uint32_t *position, uint32_t limit)
{
    *position = *position < limit ? *position : limit;
}

/* The tables keep `in_tables` records. Those from there to `count` stay only in the binary log. */
static void truncate_log(struct world *world, uint32_t id, uint32_t count, uint32_t in_tables,
                         enum ledger_cause cause)
{
    struct sql *db = sql_of(world, id);
    struct sql_log *log = &db->log;
    clamp_position(&count, log->records.count);
    clamp_position(&in_tables, count);
    const uint64_t lost = sql_ledger_acked_after(world, db, in_tables);
    if (lost != 0)
        trace(world, id, TRACE_LOG_CUT, lost, trace_lost(0, cause, db->member));
    errant_truncate(world, db, count);
    files_truncate(world, id, &log->wal, in_tables);
    files_truncate(world, id, &log->bin, count);
    for (; log->records.count > count; log->records.count--) {
        log->missing_from_binlog -=
            (sql_record(world, db, log->records.count)->flags & RECORD_NO_BINLOG) != 0;
        tables_revert(world, id, log->records.count);
        sql_ledger_mark_lost(world, db, log->records.count, cause);
        memset(sql_record(world, db, log->records.count), 0, sizeof(struct sql_record));
    }
    for (uint32_t position = count; position > in_tables; position--) {
        tables_revert(world, id, position);
        sql_ledger_mark_lost(world, db, position, cause);
        sql_record(world, db, position)->flags |= RECORD_BINLOG_ONLY;
    }
    log->end = sql_lsn(world, db, count);
    log->checkpoint = log->checkpoint < log->end ? log->checkpoint : log->end;
    log->checkpointing = log->checkpointing < log->end ? log->checkpointing : log->end;
    clamp_position(&log->last_commit, count);
    clamp_position(&log->binlog_committed, count);
    clamp_position(&log->replayed, count);
    clamp_position(&log->group, count);
    for (unsigned i = MARK_WRITTEN; i <= MARK_SYNCED; i++)
        clamp_position(&log->commit_marks[i], count);
    if (db->data_file != 0 && count == 0)
        file_truncate(world, db->data_file, 0);
    replication_on_log_truncate(world, id, cause);
}

void sql_log_truncate(struct world *world, uint32_t id, uint32_t count, enum ledger_cause cause)
{
    truncate_log(world, id, count, count, cause);
}

void log_crash(struct world *world, uint32_t id, enum ledger_cause cause)
{
    struct sql *db = sql_of(world, id);
    struct sql_log *log = &db->log;
    const uint32_t surviving = log_surviving_records(world, db, cause == LOST_POWER);
    const uint32_t in_binlog = binlog_surviving_records(world, db, cause == LOST_POWER);
    /* Recovery never replays the binary log. A replica applies what it lost from its relay log. */
    const bool binlog_ahead =
        in_binlog > surviving && db->settings.log_bin != 0 && !db->replication.standby;
    truncate_log(world, id, binlog_ahead ? in_binlog : surviving, surviving, cause);
    for (uint32_t position = in_binlog + 1; db->settings.log_bin != 0 && position <= surviving;
         position++) {
        log->missing_from_binlog +=
            (sql_record(world, db, position)->flags & RECORD_NO_BINLOG) == 0;
        sql_record(world, db, position)->flags |= RECORD_NO_BINLOG;
    }
    if (in_binlog < surviving)
        files_truncate(world, id, &log->bin, in_binlog);
    world_cancel(world, log->writer);
    world_cancel(world, log->checkpointer);
    log->writer = log->checkpointer = 0;
    log->wal.syncing = log->bin.syncing = log->stalled = log->checkpoint_stage = 0;
}

/* --- For replication -------------------------------------------------------------------------- */

uint32_t sql_log_shippable(const struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    return is_postgres(db) ? db->log.wal.synced : db->log.binlog_committed;
}

uint32_t sql_log_oldest(const struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    const struct sql_files *files = db->settings.log_bin != 0 ? &db->log.bin : &db->log.wal;
    const uint64_t begin = files->written_lsn - files_bytes(world, files);
    const uint32_t before = sql_log_position_at(world, db, begin);
    return before + 1 + (sql_lsn(world, db, before) < begin);
}

void sql_log_add(struct world *world, uint32_t id, const struct sql_record *record)
{
    log_append(world, id, record, false);
}

void sql_log_flush(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    db->log.wal.sync_requested = db->log.last_commit;
    if (db->failing == 0 && db->data_file != 0 && wal_write(world, id))
        log_advance(world, id);
}

void sql_log_replay(struct world *world, uint32_t id, uint32_t position)
{
    struct sql_log *log = &sql_of(world, id)->log;
    clamp_position(&position, log->records.count);
    while (log->replayed < position)
        tables_make_visible(world, id, ++log->replayed);
    tables_grow(world, id, 0);
}

void log_begin_binlog(struct world *world, uint32_t id)
{
    struct sql_log *log = &sql_of(world, id)->log;
    files_start_new_segment(world, id, &log->bin);
    log->binlog_committed = log->group = log->records.count;
    for (unsigned i = MARK_WRITTEN; i <= MARK_SYNCED; i++)
        log->commit_marks[i] = log->binlog_committed;
}

void sql_log_finish_restore(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    struct sql_log *log = &db->log;
    sql_process_create_files(world, id);
    if (db->data_file == 0)
        return;
    errant_truncate(world, db, 0); /* The source of the copy has every record that is left. */
    log->last_commit = log->records.count;
    sql_log_replay(world, id, log->records.count);
    file_settle(world, db->data_file);
    files_remove_before(world, db, &log->wal, UINT64_MAX);
    files_remove_before(world, db, &log->bin, UINT64_MAX);
    files_start_new_segment(world, id, &log->wal);
    log_begin_binlog(world, id);
    log->checkpoint = log->checkpointing = log->end;
    files_reserve(world, id, 0);
}
