/*
 * Transfers backup files between a database and a machine in chunks. Each chunk takes CPU time,
 * then network time, then disk time. No process runs at the other end, so the chunks are not TCP
 * segments. They take the time that the link's latency and bandwidth imply, and they stall while
 * the link is cut.
 */
#include "sim/sql/replica_state.h"

#include "sim/machine/machine.h"
#include "sim/net/way.h"

#define DUMP_SPEED          100000000ull  /* Bytes of rows per second of CPU. */
#define FILE_COPY_SPEED     1000000000ull /* The same for files that are only copied. */
#define BACKUP_STARTUP_NS   (100 * MS_NS) /* Time for the tool to start and read the catalog. */
#define BACKUP_POLL_NS      (10 * MS_NS)
#define TRANSFER_TIMEOUT_NS (900 * SECOND_NS) /* How long TCP waits for an unresponsive peer. */
#define BACKUPS_RETAINED    30u               /* Per database, backup kind and machine. */

static_assert(sizeof(struct backup_label) == sizeof((struct file *)0)->mark, "it fills them");

/* --- Backup files ----------------------------------------------------------------------------- */

uint32_t backup_next(const struct world *world, uint32_t machine, uint32_t file,
                     struct backup_label *label)
{
    while ((file = file_next(world, machine, file)) != 0) {
        memcpy(label, file_at(world, file)->mark, sizeof *label);
        if (file_at(world, file)->owner == machine && label->kind != 0)
            return file;
    }
    return 0;
}

void backup_label_write(struct world *world, uint32_t file, const struct backup_label *label)
{
    memcpy(file_at(world, file)->mark, label, sizeof *label);
}

static void rotate_backups(struct world *world, uint32_t machine, const struct backup_label *newest)
{
    struct backup_label label;
    uint32_t oldest = 0, count = 0;
    for (uint32_t file = 0; (file = backup_next(world, machine, file, &label)) != 0;)
        if (label.kind == newest->kind && label.member == newest->member && count++ == 0)
            oldest = file;
    if (count > BACKUPS_RETAINED)
        file_remove(world, oldest);
}

uint32_t backup_create_file(struct world *world, uint32_t id, const struct job *job)
{
    const struct sql *db = sql_of(world, id);
    const struct backup_label label = {.kind = (uint16_t)job->kind,
                                       .database_kind = component_at(world, id)->kind,
                                       .member = db->member,
                                       .tip = job->kind == JOB_ARCHIVE ? (struct tip){0} : job->tip,
                                       .first_lsn = replication_state_of(world, id)->archiver.lsn,
                                       .bytes = job->kind == JOB_ARCHIVE ? 0 : job->bytes,
                                       .start_ns = world->now_ns,
                                       .system_id =
                                           replication_state_of(world, id)->lineage.system_id};
    uint32_t file = file_create(world, job->machine, job->name);
    if (file != 0) {
        backup_label_write(world, file, &label);
        rotate_backups(world, job->machine, &label);
    }
    return file;
}

uint32_t backup_visible_position(const struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    uint32_t position = db->log.records.count;
    if (db->replication.standby && replication_state_of(world, id)->running)
        return db->log.replayed;
    while (position != 0 && (sql_record(world, db, position)->flags & RECORD_VISIBLE) == 0)
        position--;
    return position;
}

/* --- Jobs ------------------------------------------------------------------------------------- */

static struct job *job_at(const struct world *world, uint32_t id, uint32_t i)
{
    return vector_at_sized(&world->region, &replication_state_of(world, id)->jobs, i,
                           sizeof(struct job));
}

static void job_begin(struct world *world, uint32_t id, uint32_t i)
{
    struct job *job = job_at(world, id, i);
    job->started = 1;
    job->progress_ns = world->now_ns;
    replication_schedule(world, id, job->kind == JOB_ARCHIVE ? 0 : BACKUP_STARTUP_NS,
                         REPL_EVENT_JOB, i);
    if (job->kind == JOB_RESTORE)
        restore_begin(world, id, job);
}

void job_add(struct world *world, uint32_t id, const struct job *job)
{
    struct replication_state *state = replication_state_of(world, id);
    uint32_t i = 0;
    while (i < state->jobs.count && job_at(world, id, i)->kind != JOB_FREE)
        i++;
    if (i == state->jobs.count && vector_push(&world->region, &state->jobs, sizeof *job) == NULL)
        return;
    *job_at(world, id, i) = *job;
    job_at(world, id, i)->machine_order = component_at(world, job->machine)->order;
    if (state->running && sql_of(world, id)->phase == SQL_UP)
        job_begin(world, id, i);
}

void jobs_start(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < replication_state_of(world, id)->jobs.count; i++)
        if (job_at(world, id, i)->kind != JOB_FREE)
            job_begin(world, id, i);
}

bool backup_is_restoring(const struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < replication_state_of(world, id)->jobs.count; i++)
        if (job_at(world, id, i)->kind == JOB_RESTORE)
            return true;
    return false;
}

static void backup_ended(struct world *world, uint32_t id, const struct job *job,
                         const char *failure)
{
    if (failure == NULL) {
        trace(world, id, TRACE_SQL_BACKED_UP, job->machine, job->bytes);
        return;
    }
    trace(world, id, TRACE_SQL_BACKUP_FAILED, job->machine, 0);
    replication_log(world, id,
                    job->kind == JOB_DUMP ? "pg_dump: error: {0}" : "pg_basebackup: error: {0}",
                    "mysqldump: Error: {0}", failure);
}

static void job_end(struct world *world, uint32_t id, uint32_t i, const char *failure)
{
    const struct job job = *job_at(world, id, i);
    *job_at(world, id, i) = (struct job){0};
    dump_locks_close(world, id, &job.locks);
    if (job.kind == JOB_RESTORE)
        restore_ended(world, id, &job, failure);
    else if (job.kind == JOB_ARCHIVE)
        archive_ended(world, id, &job, failure == NULL);
    else
        backup_ended(world, id, &job, failure);
}

void jobs_abort(struct world *world, uint32_t id)
{
    for (uint32_t i = 0; i < replication_state_of(world, id)->jobs.count; i++)
        if (job_at(world, id, i)->started)
            job_end(world, id, i, "server closed the connection unexpectedly");
}

/* Returns the job's file on the remote machine, or 0 if it is missing or the machine is off. */
static uint32_t find_remote_backup_file(const struct world *world, const struct job *job)
{
    const struct component *machine = component_at(world, job->machine);
    if (machine->kind != KIND_MACHINE || machine->order != job->machine_order || !machine->up)
        return 0;
    return file_find(world, job->machine, job->name);
}

/* Writes the chunk that has arrived to its file. Returns an error message, or NULL on success. */
static const char *write_chunk(struct world *world, struct job *job, uint32_t file)
{
    uint64_t written;
    if (file == 0 || file_at(world, file)->length != job->offset + job->transferred)
        return "could not transfer the file: Connection reset by peer";
    enum file_error error = file_append(world, file, job->chunk_bytes, &written);
    if (error != FILE_OK)
        return error == FILE_FULL ? "could not write to file: No space left on device"
                                  : "could not write to file: Input/output error";
    job->transferred += job->chunk_bytes;
    if (job->chunk_bytes != 0 && job->transferred == job->bytes)
        file_fsync(world, 0, file, 0, 0);
    job->chunk_bytes = 0;
    return NULL;
}

static uint64_t next_chunk_cost_ns(const struct world *world, uint32_t id, struct job *job)
{
    bool plain = job->transferred < job->plain_bytes;
    uint64_t remaining = (plain ? job->plain_bytes : job->bytes) - job->transferred;
    uint64_t speed =
        job->kind == JOB_RESTORE ? sql_of(world, id)->settings.recovery_speed : DUMP_SPEED;
    job->chunk_bytes = remaining < BACKUP_CHUNK_BYTES ? remaining : BACKUP_CHUNK_BYTES;
    return job->chunk_bytes * SECOND_NS / (plain ? FILE_COPY_SPEED : speed);
}

/* Returns false if the dump has failed or has to wait for a table lock. */
static bool dump_acquire_table_locks(struct world *world, uint32_t id, uint32_t i)
{
    struct job *job = job_at(world, id, i);
    char line[200];
    struct text text = TEXT(line);
    bool must_wait;
    const enum sql_error error =
        dump_locks_advance(world, id, &job->locks,
                           (job->transferred + job->chunk_bytes) * 100 / job->bytes, &must_wait);
    if (error != SQL_NO_ERROR) {
        sql_append_error(&text, world, sql_dialect_of(world, id), error, 0);
        job_end(world, id, i, line);
    } else if (must_wait) {
        replication_schedule(world, id, BACKUP_POLL_NS, REPL_EVENT_JOB, i);
    }
    return error == SQL_NO_ERROR && !must_wait;
}

void job_step(struct world *world, uint32_t id, uint32_t i)
{
    struct job *job = job_at(world, id, i);
    if (job->kind == JOB_DUMP && !dump_acquire_table_locks(world, id, i))
        return;
    uint32_t file = find_remote_backup_file(world, job);
    if (job->kind == JOB_RESTORE && (file != 0 || job->transferred == job->bytes))
        file = file_find(world, id, INCOMING_BACKUP_FILE);
    const char *failure = write_chunk(world, job, file);
    if (failure == NULL && job->transferred < job->bytes) {
        job->progress_ns = world->now_ns;
        replication_run_on_cpu(world, id, next_chunk_cost_ns(world, id, job),
                               REPL_EVENT_JOB_CPU_DONE, i);
    } else if (failure == NULL && file_at(world, file)->durable < file_at(world, file)->length) {
        replication_schedule(world, id, BACKUP_POLL_NS, REPL_EVENT_JOB, i);
    } else {
        job_end(world, id, i, failure);
    }
}

/* Returns the time to transfer `bytes`, or TIME_NEVER if the link is cut. */
static uint64_t link_transfer_ns(struct world *world, uint32_t from, uint32_t to, uint64_t bytes)
{
    if (from == to)
        return 0;
    uint32_t forward = way_need(world, from, to), back = way_need(world, to, from);
    if (forward == 0 || back == 0 || way_at(world, forward)->cut || way_at(world, back)->cut)
        return TIME_NEVER;
    const uint64_t *values = way_at(world, forward)->values;
    return values[LINK_LATENCY] + bytes * 8 * SECOND_NS / values[LINK_BANDWIDTH];
}

/* Returns the time that a restore needs to read a chunk that is not in the page cache. */
static uint64_t chunk_read_ns(const struct world *world, const struct job *job, uint32_t file)
{
    if (job->kind != JOB_RESTORE || file_cold(world, file) <= job->transferred)
        return 0;
    return job->chunk_bytes * SECOND_NS /
           parameter_get(world, job->machine, MACHINE_DISK_BANDWIDTH) * (100 * PERCENT_ONE) /
           parameter_get(world, job->machine, MACHINE_DISK_SPEED);
}

void job_on_cpu_done(struct world *world, uint32_t id, uint32_t i)
{
    const struct job *job = job_at(world, id, i);
    uint32_t local_machine = component_at(world, id)->machine,
             file = find_remote_backup_file(world, job);
    if (file == 0) {
        job_end(world, id, i, "could not transfer the file: No route to host");
        return;
    }
    uint64_t time_ns = job->kind == JOB_RESTORE
                           ? link_transfer_ns(world, job->machine, local_machine, job->chunk_bytes)
                           : link_transfer_ns(world, local_machine, job->machine, job->chunk_bytes);
    if (time_ns != TIME_NEVER)
        replication_schedule(world, id, time_ns + chunk_read_ns(world, job, file), REPL_EVENT_JOB,
                             i);
    else if (world->now_ns - job->progress_ns < TRANSFER_TIMEOUT_NS)
        replication_schedule(world, id, SECOND_NS, REPL_EVENT_JOB_CPU_DONE, i);
    else
        job_end(world, id, i, "could not transfer the file: Connection timed out");
}

/* --- The `dump` and `base-backup` commands ---------------------------------------------------- */

void backup_begin(struct world *world, uint32_t id, enum backup_kind kind, uint32_t machine,
                  unsigned lock)
{
    const struct sql *db = sql_of(world, id);
    struct job job = {.kind = (enum job_kind)kind,
                      .machine = machine,
                      .bytes = db->tables.bytes + BACKUP_HEADER_BYTES,
                      .locks.mode = lock};
    struct text name = TEXT(job.name);
    text_printf(&name, "%s-", component_at(world, id)->name);
    text_add_decimal(&name, (int64_t)(world->now_ns / MS_NS), 3);
    text_add(&name, kind == BACKUP_BASE ? "s.tar" : "s.sql");
    if (!component_at(world, machine)->up) {
        backup_ended(world, id, &job, "could not transfer the file: No route to host");
        return;
    }
    if (file_find(world, machine, job.name) != 0)
        return; /* A backup with this timestamp is already in progress. */
    bool is_up = db->phase == SQL_UP;
    job.plain_bytes = kind == BACKUP_BASE ? job.bytes : 0;
    if (is_up)
        job.tip = vault_store(world, id, backup_visible_position(world, id));
    /* The shell creates the file before the tool connects. */
    if (backup_create_file(world, id, &job) != 0 && is_up &&
        dump_locks_open(world, id, &job.locks) == SQL_NO_ERROR)
        job_add(world, id, &job);
    else
        backup_ended(world, id, &job, "connection to server failed");
}
