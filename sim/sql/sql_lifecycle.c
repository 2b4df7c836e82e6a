/*
 * Manages the lifecycle of a database process: startup, crash recovery and the shutdown modes.
 *
 * During recovery, PostgreSQL rejects each connection with 57P03, whereas MySQL's port is not open
 * yet (db.pg.recovery, db.innodb.recovery).
 */
#include "sim/sql/sql_internal.h"

#define BACKLOG 1024u

static void log_lifecycle_note(struct world *world, uint32_t id, const char *postgres,
                               const char *mysql)
{
    const char *message = is_postgres(sql_of(world, id)) ? postgres : mysql;
    if (message != NULL)
        sql_log_notice(world, id, message);
}

void sql_log_notice(struct world *world, uint32_t id, const char *message)
{
    static const char *const prefixes[SQL_DIALECTS] = {"LOG:  ", "[System] ", "[Note] "};
    char line[240];
    text_printf(&TEXT(line), "%s%s", prefixes[sql_of(world, id)->dialect], message);
    component_log(world, id, line);
}

/* --- Shutdown --------------------------------------------------------------------------------- */

/* Discards the state that only the processes had. A power cut also calls this while the database
 * is down. */
void sql_process_on_exit(struct world *world, uint32_t id, enum ledger_cause cause)
{
    struct sql *db = sql_of(world, id);
    const bool was_running = db->phase != SQL_DOWN;
    if (cause != LOST_POWER)
        tcp_process_ended(world, id);
    db->phase = SQL_DOWN;
    db->generation++;
    db->failing = db->is_restarting = 0;
    db->stop = STOP_FAST;
    db->memory = 0;
    ledger_service(world, id, false, cause);
    cpu_cancel_all(world, id);
    disk_forget(world, id);
    memory_give_all(world, id);
    vector_clear(&world->region, &db->deferred_events);
    sessions_discard(world, id);
    locks_clear(world, id);
    admin_sessions_clear(world, id);
    log_crash(world, id, cause);
    if (was_running)
        replication_on_exit(world, id);
}

static void exit_database_process(struct world *world, uint32_t id, uint64_t status,
                                  enum ledger_cause cause)
{
    component_exit(world, id, status);
    sql_process_on_exit(world, id, cause);
}

void sql_process_abort(struct world *world, uint32_t id, const char *line)
{
    struct sql *db = sql_of(world, id);
    if (db->failing != 0)
        return;
    db->failing = 1;
    component_log(world, id, line);
    sql_schedule(world, id, 0, SQL_EVENT_ABORT);
}

static void begin_shutdown(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    db->phase = SQL_STOPPING;
    if (!is_postgres(db))
        tcp_unlisten(world, id);
    sessions_end(world, id);
    ledger_service(world, id, false, LOST_SHUTDOWN);
    log_lifecycle_note(world, id, "shutting down", NULL);
    sql_checkpoint(world, id);
}

void sql_process_session_closed(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    if (db->phase == SQL_DRAINING && db->connections == 0)
        sql_schedule(world, id, 0, SQL_EVENT_DRAINED);
}

void sql_process_stop(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    const enum sql_stop mode = db->stop;
    db->stop = STOP_FAST;
    if (!component_at(world, id)->up || (db->phase == SQL_STOPPING && mode != STOP_IMMEDIATE))
        return;
    log_lifecycle_note(world, id,
                       mode == STOP_FAST    ? "received fast shutdown request"
                       : mode == STOP_SMART ? "received smart shutdown request"
                                            : "received immediate shutdown request",
                       "Normal shutdown");
    if (mode == STOP_IMMEDIATE || !sql_is_serving(db)) {
        log_lifecycle_note(world, id, "database system is shut down", "Shutdown complete");
        exit_database_process(world, id, 0, LOST_SHUTDOWN);
    } else if (mode == STOP_SMART && db->connections != 0) {
        db->phase = SQL_DRAINING;
    } else {
        begin_shutdown(world, id);
    }
}

static void discard_file(struct world *world, uint32_t *file)
{
    if (*file != 0)
        file_remove(world, *file);
    *file = 0;
}

void sql_process_lose_files(struct world *world, uint32_t id, enum ledger_cause cause)
{
    struct sql *db = sql_of(world, id);
    sql_log_truncate(world, id, 0, cause);
    discard_file(world, &db->data_file);
    discard_file(world, &db->spare_file);
    tables_clear(world, db);
    vector_clear(&world->region, &db->log.records);
    vector_clear(&world->region, &db->log.wal.segments);
    vector_clear(&world->region, &db->log.bin.segments);
    db->log = (struct sql_log){.clean = 1};
}

void sql_disk_gone(struct world *world, uint32_t machine)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_at(world, id)->machine == machine &&
            sql_is_database(component_at(world, id)->kind))
            sql_process_lose_files(world, id, LOST_DISK);
}

void sql_refuse_sessions(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    db->phase = SQL_REFUSING;
    if (!is_postgres(db))
        tcp_unlisten(world, id);
    sessions_end(world, id);
    ledger_service(world, id, false, LOST_SHUTDOWN);
}

/* --- Startup ---------------------------------------------------------------------------------- */

void sql_accept_sessions(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    db->phase = SQL_UP;
    db->is_restarting = 0;
    tcp_listen(world, id, BACKLOG);
    ledger_service(world, id, true, LOST_CAUSES);
    log_lifecycle_note(world, id,
                       db->replication.standby != 0
                           ? "database system is ready to accept read-only connections"
                           : "database system is ready to accept connections",
                       db->dialect == SQL_MYSQL ? "mysqld: ready for connections."
                                                : "mariadbd: ready for connections.");
}

static void finish_startup(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    db->log.clean = db->log.out_of_space = 0;
    db->log.checkpoint_start_ns = world->now_ns;
    sql_accept_sessions(world, id);
    if (db->generation > 1)
        trace(world, id, TRACE_READY, world->now_ns - db->started_ns,
              sql_table_of(world, id, 0).rows);
    replication_start(world, id);
}

void sql_process_create_files(struct world *world, uint32_t id)
{
    static const char *const names[SQL_DIALECTS][2] = {
        {"base/16385/16391", "pg_wal/xlogtemp"},
        {"app/data.ibd", "#innodb_redo/#ib_redo_tmp"},
        {"app/data.ibd", "ib_logfile_tmp"}};
    struct sql *db = sql_of(world, id);
    if (db->data_file != 0)
        return;
    db->spare_file = file_create(world, id, names[db->dialect][1]);
    db->data_file = db->spare_file == 0 ? 0 : file_create(world, id, names[db->dialect][0]);
}

/* Returns false if the process must exit. If PostgreSQL exited because it could not create a
 * segment, it needs room for one now. */
static bool open_files(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    uint64_t written;
    sql_process_create_files(world, id);
    enum file_error error =
        db->data_file == 0 ? FILE_FULL : file_append(world, db->data_file, 0, &written);
    if (error == FILE_OK)
        error = files_reserve(world, id, db->log.out_of_space != 0 ? WAL_SEGMENT_BYTES : 0);
    if (error == FILE_FAILED)
        sql_process_abort(
            world, id,
            is_postgres(db)
                ? "FATAL:  could not read file \"global/pg_control\": Input/output error"
                : "[ERROR] InnoDB: Operating system error number 5 in a file operation.");
    else if (error == FILE_FULL && is_postgres(db))
        sql_process_abort(
            world, id,
            "FATAL:  could not write to file \"pg_wal/xlogtemp.1\": No space left on device");
    return db->failing == 0;
}

static const struct sql_segment *segment_with(const struct world *world, const struct sql *db,
                                              uint64_t lsn)
{
    const struct sql_files *wal = &db->log.wal;
    for (uint32_t i = wal->segments.count; i-- > 0;)
        if (segment_at(world, wal, i)->begin <= lsn) /* The binary log may extend further. */
            return lsn < segment_at(world, wal, i)->end ? segment_at(world, wal, i) : NULL;
    return NULL;
}

/* Replays one segment. It is read from disk unless it is in the page cache, and then replayed on
 * one core. */
static void recover_next_segment(struct world *world, uint32_t id, bool is_read)
{
    struct sql *db = sql_of(world, id);
    const struct sql_segment *segment = segment_with(world, db, db->recovery_lsn);
    const struct payload payload = {.u32 = {db->generation}};
    if (db->recovery_lsn >= db->log.end) {
        log_lifecycle_note(world, id, "redo done", "InnoDB: Apply batch completed!");
        sql_log_replay(world, id, db->log.records.count);
        sql_checkpoint(world, id);
        return;
    }
    const uint64_t end = segment != NULL && segment->end < db->log.end ? segment->end : db->log.end;
    const uint64_t bytes = end - db->recovery_lsn;
    if (!is_read && segment != NULL && file_cold(world, segment->file) != 0) {
        file_read(world, id, segment->file, bytes, SQL_EVENT_READ, 0);
        return;
    }
    db->recovery_lsn = end;
    cpu_run(world, id, bytes * (SECOND_NS / 1000) / db->settings.recovery_speed * 1000,
            SQL_EVENT_REPLAYED, &payload);
}

static void handle_boot_finished(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    if (!open_files(world, id))
        return;
    log_begin_binlog(world, id);
    if (db->log.clean != 0) {
        sql_log_replay(world, id, db->log.records.count);
        finish_startup(world, id);
        return;
    }
    db->phase = SQL_RECOVERS;
    db->recovery_start_ns = world->now_ns;
    db->recovery_lsn = db->log.checkpoint;
    trace(world, id, TRACE_SQL_RECOVERS, db->log.end - db->log.checkpoint, 0);
    log_lifecycle_note(world, id,
                       "database system was not properly shut down; automatic recovery in progress",
                       "InnoDB: Starting crash recovery.");
    recover_next_segment(world, id, false);
}

void sql_process_checkpointed(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    if (db->phase == SQL_RECOVERS) {
        db->recovery_ns = world->now_ns - db->recovery_start_ns;
        finish_startup(world, id);
        return;
    }
    db->log.clean = 1;
    if (replication_delays_shutdown(world, id)) {
        sql_schedule(world, id, 10 * MS_NS, SQL_EVENT_DRAINED);
        return;
    }
    log_begin_binlog(world, id); /* Closing a binary log syncs it. */
    log_lifecycle_note(world, id, "database system is shut down", "Shutdown complete");
    exit_database_process(world, id, 0, LOST_SHUTDOWN);
}

static void begin_boot(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    db->phase = SQL_BOOTING;
    db->started_ns = world->now_ns;
    if (is_postgres(db))
        tcp_listen(world, id, BACKLOG);
    if (db->generation++ == 0) /* A newly added database is up at once. */
        handle_boot_finished(world, id);
    else
        sql_schedule(world, id, db->settings.startup_ns, SQL_EVENT_BOOTED);
}

void sql_process_start(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    sql_settings_read(world, id);
    if (is_postgres(db) && db->last_pid < component_pid(world, id))
        db->last_pid = component_pid(world, id);
    begin_boot(world, id);
}

/* The postmaster survives, and reinitializes as after any crash (db.pg.stop). */
void sql_kill_backend(struct world *world, uint32_t id)
{
    if (!is_postgres(sql_of(world, id))) {
        component_signal(world, id, SIGNAL_KILL);
        return;
    }
    trace(world, id, TRACE_SQL_CRASHED, 0, 0);
    sql_log_notice(world, id, "server process was terminated by signal 9: Killed");
    sql_log_notice(world, id, "terminating any other active server processes");
    sql_log_notice(world, id, "all server processes terminated; reinitializing");
    sql_process_on_exit(world, id, LOST_KILL);
    sql_of(world, id)->is_restarting = 1;
    begin_boot(world, id);
    sql_update_memory(world, id);
}

void sql_process_on_event(struct world *world, uint32_t id, unsigned type,
                          const struct payload *payload)
{
    const struct sql *db = sql_of(world, id);
    if (type == SQL_EVENT_BOOTED && db->phase == SQL_BOOTING)
        handle_boot_finished(world, id);
    else if (type == SQL_EVENT_READ && payload->u64[2] != FILE_OK)
        sql_process_abort(
            world, id,
            is_postgres(db)
                ? "PANIC:  could not read from log segment: Input/output error"
                : "[ERROR] InnoDB: Operating system error number 5 in a file operation.");
    else if ((type == SQL_EVENT_READ || type == SQL_EVENT_REPLAYED) && db->phase == SQL_RECOVERS)
        recover_next_segment(world, id, type == SQL_EVENT_READ);
    else if (type == SQL_EVENT_DRAINED && db->phase == SQL_DRAINING)
        begin_shutdown(world, id);
    else if (type == SQL_EVENT_DRAINED && db->phase == SQL_STOPPING && db->log.clean != 0)
        sql_process_checkpointed(world, id);
    else if (type == SQL_EVENT_ABORT)
        exit_database_process(world, id, 1, LOST_KILL);
}
