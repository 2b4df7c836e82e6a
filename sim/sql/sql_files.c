/*
 * Manages the files of a log: the segments of the WAL or the redo log, and the binary logs.
 *
 * A WAL segment is preallocated at 16 MB, and the redo log at its whole size, so a full disk stops
 * neither at once. Simulated files only grow, so the preallocated space is a separate spare file,
 * which shrinks as the log is written.
 */
#include <string.h>

#include "sim/engine/minmax.h"
#include "sim/sql/sql_internal.h"

#define BINLOG_BYTES (1ull << 30) /* max_binlog_size */
#define REDO_FILES   32u
#define LOG_SEGMENTS_MAX                                                                           \
    8u /* Older WAL or redo segments are merged, because a world has few files. */

static struct sql_segment *last_segment(const struct world *world, const struct sql_files *files)
{
    return files->segments.count == 0 ? NULL : segment_at(world, files, files->segments.count - 1);
}

static uint64_t segment_end_lsn(const struct sql *db, const struct sql_files *files, uint64_t begin)
{
    if (is_postgres(db))
        return (begin / WAL_SEGMENT_BYTES + 1) * WAL_SEGMENT_BYTES;
    return begin + (files == &db->log.bin ? BINLOG_BYTES : db->settings.log_bytes / REDO_FILES);
}

uint64_t files_bytes(const struct world *world, const struct sql_files *files)
{
    return files->segments.count == 0 ? 0 : files->written_lsn - segment_at(world, files, 0)->begin;
}

enum file_error files_reserve(struct world *world, uint32_t id, uint64_t extra_bytes)
{
    const struct sql *db = sql_of(world, id);
    const struct sql_files *wal = &db->log.wal;
    const uint64_t reserved = file_at(world, db->spare_file)->length,
                   used = files_bytes(world, wal);
    uint64_t written, needed = db->settings.log_bytes > used ? db->settings.log_bytes - used : 0;
    enum file_error error = FILE_OK;
    if (is_postgres(db))
        needed = segment_end_lsn(db, wal, wal->written_lsn) - wal->written_lsn;
    if (needed + extra_bytes > reserved)
        error = file_append(world, db->spare_file, needed + extra_bytes - reserved, &written);
    file_settle(world, db->spare_file);
    file_truncate(world, db->spare_file, error == FILE_OK ? needed : reserved);
    return error;
}

static void append_segment_name(struct text *name, const struct sql *db,
                                const struct sql_files *files)
{
    const uint64_t segment = files->written_lsn / WAL_SEGMENT_BYTES + 1;
    if (is_postgres(db)) {
        text_add(name, "pg_wal/00000001");
        text_add_hex(name, segment >> 8, 8);
        text_add_hex(name, segment & 0xff, 8);
        for (char *c = name->at + strlen("pg_wal/"); *c != 0; c++)
            *c = (char)(*c >= 'a' ? *c - 'a' + 'A' : *c);
    } else if (files == &db->log.bin) {
        text_add(name, "binlog.");
        text_add_padded(name, files->number, 6);
    } else {
        text_add(name, db->dialect == SQL_MYSQL ? "#innodb_redo/#ib_redo" : "ib_logfile");
        text_add_u64(name, files->number - 1);
    }
}

static void remove_segments(struct world *world, struct sql_files *files, uint32_t first,
                            uint32_t count)
{
    if (count == 0)
        return;
    files->segments.count -= count;
    memmove(segment_at(world, files, first), segment_at(world, files, first + count),
            (files->segments.count - first) * sizeof(struct sql_segment));
    memset(segment_at(world, files, files->segments.count), 0, count * sizeof(struct sql_segment));
}

static bool is_on_disk(const struct world *world, const struct sql_segment *segment)
{
    return file_at(world, segment->file)->durable == segment->end - segment->begin;
}

static void merge_old_segments(struct world *world, const struct sql *db, struct sql_files *files)
{
    uint64_t written;
    while (files->segments.count >= LOG_SEGMENTS_MAX) {
        struct sql_segment *first = segment_at(world, files, 0), *next = first + 1;
        if (!is_on_disk(world, first) || !is_on_disk(world, next) ||
            file_append(world, first->file, 0, &written) != FILE_OK)
            return;
        file_remove(world, next->file);
        file_append(world, first->file, next->end - next->begin, &written);
        file_settle(world, first->file);
        file_rename(world, first->file, is_postgres(db) ? "pg_wal/older" : "ib_redo_older");
        first->end = next->end;
        first->is_merged = 1;
        remove_segments(world, files, 1, 1);
    }
}

static enum file_error add_segment(struct world *world, uint32_t id, struct sql_files *files)
{
    const struct sql *db = sql_of(world, id);
    char name[48];
    enum file_error error = is_postgres(db) ? files_reserve(world, id, 0) : FILE_OK;
    if (error != FILE_OK)
        return error;
    if (files == &db->log.wal)
        merge_old_segments(world, db, files);
    files->number++;
    append_segment_name(&TEXT_CLEARED(name), db, files);
    const uint32_t file = file_create(world, id, name);
    struct sql_segment *segment =
        file == 0 ? NULL : vector_push(&world->region, &files->segments, sizeof *segment);
    if (segment == NULL)
        return FILE_FULL;
    *segment = (struct sql_segment){.begin = files->written_lsn,
                                    .end = segment_end_lsn(db, files, files->written_lsn),
                                    .file = file};
    return FILE_OK;
}

/* Returns the last position at or before `lsn` that ends a transaction. */
static uint32_t last_commit_up_to(const struct world *world, const struct sql *db, uint64_t lsn)
{
    uint32_t position = sql_log_position_at(world, db, lsn);
    while (position != 0 && (sql_record(world, db, position)->flags & RECORD_ENDS_TRANSACTION) == 0)
        position--;
    return position;
}

enum file_error files_write(struct world *world, uint32_t id, struct sql_files *files,
                            uint32_t position)
{
    const struct sql *db = sql_of(world, id);
    const uint64_t lsn = sql_lsn(world, db, position);
    enum file_error error = FILE_OK;
    while (files->written_lsn < lsn && error == FILE_OK) {
        const struct sql_segment *last = last_segment(world, files);
        if (last == NULL || files->written_lsn >= last->end) {
            error = add_segment(world, id, files);
            continue;
        }
        uint64_t written, bytes = (lsn < last->end ? lsn : last->end) - files->written_lsn;
        const uint64_t spare = file_at(world, db->spare_file)->length;
        if (files == &db->log.wal)
            file_truncate(world, db->spare_file, spare > bytes ? spare - bytes : 0);
        error = file_append(world, last->file, bytes, &written);
        files->written_lsn += written;
    }
    if (position > files->written)
        files->written = last_commit_up_to(world, db, files->written_lsn);
    return error;
}

/* Returns the segment that contains the first byte not known to be synced, or else the last
 * segment. */
static uint32_t first_unsynced(const struct world *world, const struct sql_files *files)
{
    uint32_t i = files->segments.count - 1;
    while (i > 0 && segment_at(world, files, i)->begin > files->synced_lsn)
        i--;
    return i;
}

static uint64_t durable_from(const struct world *world, const struct sql_files *files, uint32_t i)
{
    for (; i < files->segments.count; i++) {
        const struct sql_segment *segment = segment_at(world, files, i);
        const struct file *file = file_at(world, segment->file);
        if (file->durable < file->length)
            return segment->begin + file->durable;
    }
    return files->written_lsn;
}

uint32_t files_durable(const struct world *world, const struct sql *db,
                       const struct sql_files *files)
{
    return last_commit_up_to(world, db, durable_from(world, files, 0));
}

void files_sync(struct world *world, uint32_t id, struct sql_files *files)
{
    struct sql *db = sql_of(world, id);
    if (db->settings.fsync == 0 || files->segments.count == 0) {
        files->synced_lsn = files->written_lsn;
        files->synced = files->written;
        return;
    }
    files->syncing = 1;
    db->fsyncs++;
    file_fsync(world, id, segment_at(world, files, first_unsynced(world, files))->file,
               SQL_EVENT_SYNCED, files == &db->log.bin);
}

void files_on_synced(struct world *world, uint32_t id, struct sql_files *files)
{
    const uint32_t first = files->segments.count == 0 ? 0 : first_unsynced(world, files);
    const uint64_t lsn = durable_from(world, files, first);
    files->syncing = 0;
    if (lsn <= files->synced_lsn)
        return;
    files->synced_lsn = lsn;
    files->synced = last_commit_up_to(world, sql_of(world, id), lsn);
}

void files_truncate(struct world *world, uint32_t id, struct sql_files *files, uint32_t position)
{
    const uint64_t lsn = sql_lsn(world, sql_of(world, id), position);
    struct sql_segment *last;
    while ((last = last_segment(world, files)) != NULL && last->begin >= lsn) {
        file_remove(world, last->file);
        *last = (struct sql_segment){0};
        files->segments.count--;
    }
    if (last != NULL)
        file_truncate(world, last->file, lsn - last->begin);
    if (last != NULL && last->is_merged != 0 && lsn < last->end)
        last->end = lsn;
    files->written_lsn = files->written_lsn < lsn ? files->written_lsn : lsn;
    files->synced_lsn = files->synced_lsn < lsn ? files->synced_lsn : lsn;
    files->written = min_u32(files->written, position);
    files->synced = min_u32(files->synced, position);
    files->sync_requested = min_u32(files->sync_requested, position);
}

void files_remove_before(struct world *world, const struct sql *db, struct sql_files *files,
                         uint64_t lsn)
{
    uint32_t removed = 0;
    while (removed < files->segments.count && segment_at(world, files, removed)->end <= lsn)
        file_remove(world, segment_at(world, files, removed++)->file);
    remove_segments(world, files, 0, removed);
    struct sql_segment *first = files->segments.count != 0 ? segment_at(world, files, 0) : NULL;
    if (is_postgres(db))
        lsn -= lsn % WAL_SEGMENT_BYTES;
    if (first == NULL || first->is_merged == 0 || lsn <= first->begin || !is_on_disk(world, first))
        return;
    first->begin = lsn;
    file_truncate(world, first->file, first->end - lsn);
}

void files_start_new_segment(struct world *world, uint32_t id, struct sql_files *files)
{
    const struct sql *db = sql_of(world, id);
    for (uint32_t i = 0; i < files->segments.count; i++) {
        struct sql_segment *segment = segment_at(world, files, i);
        file_settle(world, segment->file);
        segment->end = segment->begin + file_at(world, segment->file)->length;
    }
    files->written_lsn = files->synced_lsn = db->log.end;
    files->written = files->synced = files->sync_requested = db->log.records.count;
}
