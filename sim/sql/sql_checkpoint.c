/*
 * Implements checkpoints, which bring the data file up to date with the log so that older segments
 * can be removed.
 *
 * PostgreSQL starts a checkpoint by time or by WAL volume, and spreads its writes over nine tenths
 * of the interval to the next (checkpointer.c, checkpoint_completion_target), so max_wal_size holds
 * 1.9 checkpoint intervals. InnoDB checkpoints at once when three quarters of its redo log are
 * used.
 */
#include "sim/sql/sql_internal.h"

#define PAGE_BYTES 8192u
/* Sleep after each page while the checkpoint is ahead of schedule. */
#define CHECKPOINT_SLEEP_NS (100 * MS_NS)

enum { CHECKPOINT_NONE, CHECKPOINT_SPREADING, CHECKPOINT_FLUSHING, CHECKPOINT_SYNCING };

static uint64_t checkpoint_distance_bytes(const struct sql *db)
{
    return is_postgres(db) ? db->settings.log_bytes * 10 / 19 : db->settings.log_bytes / 4 * 3;
}

static void set_checkpoint_timer(struct world *world, uint32_t id, uint64_t after_ns)
{
    struct sql_log *log = &sql_of(world, id)->log;
    world_cancel(world, log->checkpointer);
    log->checkpointer = after_ns == 0 ? 0 : sql_schedule(world, id, after_ns, SQL_EVENT_CHECKPOINT);
}

/* The log must be on disk before the pages that it describes. */
static void checkpoint_flush_log(struct world *world, uint32_t id)
{
    set_checkpoint_timer(world, id, 0);
    sql_of(world, id)->log.checkpoint_stage = CHECKPOINT_FLUSHING;
    sql_log_flush(world, id);
}

static void checkpoint_begin(struct world *world, uint32_t id, const char *log_line)
{
    struct sql *db = sql_of(world, id);
    struct sql_log *log = &db->log;
    const uint64_t pages = (log->end - log->checkpoint) / PAGE_BYTES + 1;
    const uint64_t max_spread_ns = db->settings.checkpoint_ns / 10 * 9;
    log->checkpointing = sql_lsn(world, db, log->last_commit);
    log->checkpoint_start_ns = world->now_ns;
    if (log_line == NULL || !is_postgres(db)) {
        checkpoint_flush_log(world, id);
        return;
    }
    component_log_often(world, id, log_line);
    log->checkpoint_stage = CHECKPOINT_SPREADING;
    set_checkpoint_timer(world, id,
                         pages < max_spread_ns / CHECKPOINT_SLEEP_NS ? pages * CHECKPOINT_SLEEP_NS
                                                                     : max_spread_ns);
}

void sql_checkpoint(struct world *world, uint32_t id)
{
    struct sql_log *log = &sql_of(world, id)->log;
    log->checkpoint_again = log->checkpoint_stage == CHECKPOINT_SYNCING;
    if (log->checkpoint_again == 0)
        checkpoint_begin(world, id, NULL);
}

static void checkpoint_sync_data_file(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    db->log.checkpoint_stage = CHECKPOINT_SYNCING;
    if (db->settings.fsync != 0)
        file_fsync(world, id, db->data_file, SQL_EVENT_CHECKPOINTED, 0);
    else
        set_checkpoint_timer(world, id, 1);
}

void checkpoint_advance(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    const struct sql_log *log = &db->log;
    if (log->checkpoint_stage == CHECKPOINT_FLUSHING) {
        if (log->wal.synced_lsn >= log->checkpointing &&
            (db->phase != SQL_STOPPING || log->binlog_committed == log->last_commit))
            checkpoint_sync_data_file(world, id);
    } else if (log->checkpoint_stage == CHECKPOINT_SPREADING) {
        if (log->end - log->checkpointing >= checkpoint_distance_bytes(db) / 10 * 9)
            checkpoint_flush_log(world, id);
    } else if (log->checkpoint_stage == CHECKPOINT_NONE && db->phase != SQL_RECOVERS) {
        if (sql_lsn(world, db, log->last_commit) >= log->checkpoint + checkpoint_distance_bytes(db))
            checkpoint_begin(world, id, "LOG:  checkpoint starting: wal");
        else if (log->checkpointer == 0 && is_postgres(db) && log->end > log->checkpoint)
            set_checkpoint_timer(
                world, id,
                time_to_next_period(world, log->checkpoint_start_ns, db->settings.checkpoint_ns));
    }
}

void checkpoint_on_timer(struct world *world, uint32_t id)
{
    const uint32_t stage = sql_of(world, id)->log.checkpoint_stage;
    set_checkpoint_timer(world, id, 0);
    if (stage == CHECKPOINT_NONE)
        checkpoint_begin(world, id, "LOG:  checkpoint starting: time");
    else if (stage == CHECKPOINT_SPREADING)
        checkpoint_flush_log(world, id);
    else if (stage == CHECKPOINT_SYNCING)
        checkpoint_on_synced(world, id, FILE_OK);
}

void checkpoint_on_synced(struct world *world, uint32_t id, enum file_error error)
{
    struct sql *db = sql_of(world, id);
    struct sql_log *log = &db->log;
    if (log->checkpoint_stage != CHECKPOINT_SYNCING)
        return;
    if (error != FILE_OK) {
        sql_process_abort(
            world, id,
            is_postgres(db)
                ? "PANIC:  could not fsync file \"base/16385/16391\": Input/output error"
                : "[ERROR] [FATAL] InnoDB: fsync() returned EIO, aborting.");
        return;
    }
    const uint64_t retained_bytes = is_postgres(db) ? replication_retained_bytes(world, id) : 0;
    const uint64_t oldest_needed_lsn = retained_bytes < log->end ? log->end - retained_bytes : 0;
    log->checkpoint = log->checkpointing;
    log->checkpoint_stage = CHECKPOINT_NONE;
    db->checkpoints++;
    files_remove_before(world, db, &log->wal,
                        oldest_needed_lsn < log->checkpoint ? oldest_needed_lsn : log->checkpoint);
    if (!is_postgres(db))
        files_reserve(world, id, 0);
    if (log->checkpoint_again != 0)
        sql_checkpoint(world, id);
    else if (db->phase == SQL_RECOVERS || db->phase == SQL_STOPPING)
        sql_process_checkpointed(world, id);
    else
        log_advance(world, id);
}

void checkpoint_on_settings_change(struct world *world, uint32_t id)
{
    if (sql_of(world, id)->log.checkpoint_stage == CHECKPOINT_NONE)
        set_checkpoint_timer(world, id, 0);
}
