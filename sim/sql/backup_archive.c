/*
 * Implements PostgreSQL's archiver, which copies full WAL segments to another machine. Consecutive
 * segments are stored there as one file, which stands in for a directory of segments.
 */
#include "sim/sql/replica_state.h"

#include "sim/machine/machine.h"

#define SEGMENT_BYTES      (16 * 1024 * 1024ull)
#define ARCHIVE_TRIES      3u               /* NUM_ARCHIVE_RETRIES of pgarch.c, one second apart. */
#define ARCHIVE_BACKOFF_NS (60 * SECOND_NS) /* PGARCH_AUTOWAKE_INTERVAL, after those tries. */

uint32_t backup_archive_machine(const struct world *world, uint32_t id)
{
    const char *name = sql_text(world, id, SQL_ARCHIVE_TO);
    uint32_t named = *name == 0 ? id : component_find(world, name);
    return named == 0 ? 0 : component_at(world, named)->machine;
}

struct archiver_stats backup_archiver_stats(const struct world *world, uint32_t id)
{
    return replication_state_of(world, id)->archiver.counts;
}

void archive_ended(struct world *world, uint32_t id, const struct job *job, bool succeeded)
{
    struct archiver *archiver = &replication_state_of(world, id)->archiver;
    struct backup_label label;
    archiver->busy = 0;
    if (!succeeded) {
        archiver->counts.failed++;
        archiver->counts.failed_ns = world->now_ns;
        archiver->retry_ns =
            world->now_ns +
            (++archiver->tries % ARCHIVE_TRIES == 0 ? ARCHIVE_BACKOFF_NS : SECOND_NS);
        if (replication_state_of(world, id)->running)
            component_log_often(world, id, "LOG:  archive command failed with exit code 1");
        return;
    }
    uint32_t file = file_find(world, job->machine, job->name);
    memcpy(&label, file_at(world, file)->mark, sizeof label);
    label.tip = job->tip;
    label.bytes = job->offset + job->bytes;
    backup_label_write(world, file, &label);
    archiver->lsn = vault_record(world, job->tip, job->tip.count)->end;
    archiver->tries = 0;
    archiver->counts.archived++;
    archiver->counts.archived_ns = world->now_ns;
    archive_poll(world, id);
}

/* Selects the archive file that ends where the next segment begins, or creates one. Returns
 * false if there is no room. */
static bool choose_archive_file(struct world *world, uint32_t id, struct job *job)
{
    const struct sql *db = sql_of(world, id);
    uint64_t lsn = replication_state_of(world, id)->archiver.lsn;
    struct text name = TEXT(job->name);
    struct backup_label label;
    for (uint32_t file = 0; (file = backup_next(world, job->machine, file, &label)) != 0;) {
        uint32_t count = label.tip.count;
        if (label.kind != BACKUP_ARCHIVE || label.member != db->member ||
            vault_common_with_log(world, label.tip, id) != count ||
            (count == 0 ? label.first_lsn : sql_lsn(world, db, count)) != lsn)
            continue;
        file_truncate(world, file, label.bytes); /* Drop an incomplete segment. */
        text_add(&name, file_at(world, file)->name);
        job->offset = label.bytes;
        return true;
    }
    text_printf(&name, "%s-", component_at(world, id)->name);
    text_add_decimal(&name, (int64_t)(world->now_ns / MS_NS), 3);
    text_add(&name, "s.wal");
    return backup_create_file(world, id, job) != 0;
}

/* Returns the last log position of the segment that is due for archiving, or 0 if none is due. */
static uint32_t due_segment_end(const struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    const struct archiver *archiver = &replication_state_of(world, id)->archiver;
    uint32_t end = sql_log_shippable(world, id);
    uint64_t lsn = sql_lsn(world, db, end), timeout_ns = db->settings.archive_timeout_ns;
    if (lsn <= archiver->lsn)
        return 0;
    if (lsn - archiver->lsn < SEGMENT_BYTES) {
        bool timed_out = timeout_ns != 0 && world->now_ns - archiver->switched_ns >= timeout_ns;
        return timed_out || archiver->tries != 0 ? end : 0;
    }
    uint32_t position = sql_log_position_at(world, db, archiver->lsn + SEGMENT_BYTES);
    while (position < end &&
           (sql_lsn(world, db, position) <= archiver->lsn ||
            (sql_record(world, db, position)->flags & RECORD_ENDS_TRANSACTION) == 0))
        position++;
    return position;
}

void archive_poll(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    struct archiver *archiver = &replication_state_of(world, id)->archiver;
    if (!db->settings.archive_mode || db->replication.standby || db->phase != SQL_UP ||
        archiver->busy || world->now_ns < archiver->retry_ns)
        return;
    /* If archiving was enabled late, WAL that has already been removed is skipped. */
    uint64_t oldest_lsn = sql_lsn(world, db, sql_log_oldest(world, id) - 1);
    if (archiver->lsn < oldest_lsn)
        archiver->lsn = oldest_lsn;
    uint32_t position = due_segment_end(world, id);
    if (position == 0)
        return;
    /* A segment that is switched early still takes 16 MB. */
    struct job job = {.kind = JOB_ARCHIVE,
                      .machine = backup_archive_machine(world, id),
                      .tip = vault_store(world, id, position),
                      .bytes = SEGMENT_BYTES,
                      .plain_bytes = SEGMENT_BYTES};
    archiver->busy = 1;
    archiver->switched_ns = world->now_ns;
    if (job.machine != 0 && component_at(world, job.machine)->up && job.tip.count != 0 &&
        choose_archive_file(world, id, &job))
        job_add(world, id, &job);
    else
        archive_ended(world, id, &job, false);
}
