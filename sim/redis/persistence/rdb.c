/*
 * Snapshots: save rules, how large the file is, BGSAVE and SAVE (rdb.c of Redis).
 */
#include <string.h>

#include "sim/engine/minmax.h"
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/persistence/data_files.h"
#include "sim/redis/server_log.h"
#include "sim/redis/store_state.h"

#define RDB_NAME        "dump.rdb"
#define RDB_EMPTY_BYTES 89u /* magic, aux fields, EOF, checksum (TRUTH redis.rdb-size.1) */
/* CPU time of writing: TRUTH redis.latency-bgsave.1, 500,000 keys of 1000 B in 2 s. */
#define SAVE_KEY_NS  800u
#define SAVE_BYTE_PS 2500u
/* LZF passes quickly over a repetition, so most of its time goes into the bytes that remain
 * (TRUTH redis.compression.1). */
#define COMPRESS_INPUT_BYTE_PS  600u
#define COMPRESS_OUTPUT_BYTE_PS 3200u
#define UNCOMPRESSED            (100 * PERCENT_ONE)

/* --- rules ------------------------------------------------------------------------------------ */

/* The next number of "60 1000"; false at the end or at what is no number. */
static bool next_number(const char **words, uint64_t *number)
{
    while (**words == ' ')
        ++*words;
    if (**words < '0' || **words > '9')
        return false;
    for (*number = 0; **words >= '0' && **words <= '9'; ++*words) {
        if (*number > UINT32_MAX)
            return false;
        *number = *number * 10 + (uint64_t)(**words - '0');
    }
    return **words == ' ' || **words == '\0';
}

bool save_rules_valid(const char *words)
{
    uint64_t seconds, changes;
    while (next_number(&words, &seconds)) {
        if (seconds == 0 || !next_number(&words, &changes))
            return false;
    }
    while (*words == ' ')
        words++;
    return *words == '\0';
}

bool save_rules_on(const struct world *world, uint32_t id)
{
    uint64_t number;
    const char *words = parameter_text(world, id, STORE_SAVE);
    return next_number(&words, &number);
}

bool save_rule_met(const struct world *world, uint32_t id, uint64_t *seconds, uint64_t *changes)
{
    const struct store *store = store_at(world, id);
    const char *words = parameter_text(world, id, STORE_SAVE);
    while (next_number(&words, seconds) && next_number(&words, changes)) {
        if (store->dirty >= *changes && clock_s(world) - store->lastsave_s > *seconds)
            return true;
    }
    return false;
}

/* --- the file --------------------------------------------------------------------------------- */

uint64_t rdb_file_bytes(const struct world *world, uint32_t id)
{
    const struct keyspace *keys = &store_at(world, id)->keys;
    uint64_t bytes = RDB_EMPTY_BYTES;
    if (used_memory(world, id) > INT32_MAX)
        bytes += 6; /* aux field used-mem: as a string */
    return bytes + databases_rdb_bytes(keys) +
           keys->rdb_bytes * parameter_get(world, id, STORE_COMPRESSION_RATIO) / UNCOMPRESSED;
}

uint64_t rdb_uncompressed_bytes(const struct world *world, uint32_t id, uint64_t bytes)
{
    return bytes * UNCOMPRESSED / parameter_get(world, id, STORE_COMPRESSION_RATIO);
}

void snapshot_take(struct world *world, uint32_t file, uint32_t picture, uint64_t keys,
                   uint64_t bytes)
{
    struct file *to = file_at(world, file);
    uint32_t rows = journal_picture_rows(world, picture);
    to->mark[SNAPSHOT_POSITION] = rows == 0 ? 0 : journal_picture_row(world, picture, rows - 1).to;
    to->mark[SNAPSHOT_KEYS] = keys;
    to->mark[SNAPSHOT_BYTES] = bytes;
    to->mark[SNAPSHOT_PICTURE] = picture;
    to->mark[SNAPSHOT_REPLID] = to->mark[SNAPSHOT_OFFSET] = 0;
}

void snapshot_describe(struct world *world, uint32_t id, uint32_t file, uint64_t position,
                       uint64_t keys, uint64_t bytes)
{
    const struct repl *repl = &store_at(world, id)->repl;
    snapshot_take(world, file, journal_picture_take(world, id, position), keys, bytes);
    struct file *to = file_at(world, file);
    to->mark[SNAPSHOT_POSITION] = position;
    if (repl->backlog.active != 0 && (repl->master == 0 || repl->state == LINK_CONNECTED ||
                                      repl->cached != 0)) { /* rdbPopulateSaveInfo */
        to->mark[SNAPSHOT_REPLID] = repl->replid;
        to->mark[SNAPSHOT_OFFSET] = repl->offset;
    }
}

uint64_t rdb_save_cost_ns(const struct world *world, uint32_t id, uint64_t keys, uint64_t bytes,
                          bool is_rdb)
{
    const uint64_t uncompressed = is_rdb ? rdb_uncompressed_bytes(world, id, bytes) : bytes;
    uint64_t cost_ns = keys * SAVE_KEY_NS + bytes / 1000 * SAVE_BYTE_PS;
    if (uncompressed > bytes)
        cost_ns +=
            uncompressed / 1000 * COMPRESS_INPUT_BYTE_PS + bytes / 1000 * COMPRESS_OUTPUT_BYTE_PS;
    return cost_ns;
}

/* --- BGSAVE ----------------------------------------------------------------------------------- */

bool rdb_background(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    if (child_active(world, id))
        return false;
    store->rdb_save_attempts++;
    store->dirty_before = store->dirty;
    store->save_try_s = clock_s(world);
    if (!child_fork(world, id, CHILD_RDB, rdb_file_bytes(world, id))) {
        store->bgsave_failed = 1;
        trace(world, id, TRACE_SNAPSHOT_FAILED, 0, 0);
        return false;
    }
    redis_log_notice(world, id, "Background saving started by pid %u", store->children[0].pid);
    return true;
}

void rdb_background_done(struct world *world, uint32_t id, struct child *child)
{
    struct store *store = store_at(world, id);
    store->bgsave_seconds = clock_s(world) - child->started_ns / SECOND_NS;
    if (child->end == CHILD_DONE) {
        redis_log_notice(world, id, "Background saving terminated with success");
        store->dirty -= store->dirty_before;
        store->lastsave_s = clock_s(world);
        store->bgsave_failed = 0;
        store->rdb_saves++;
        return;
    }
    redis_log_warning(world, id, "%s",
                      child->end == CHILD_KILLED ? "Background saving terminated by signal 9"
                                                 : "Background saving error");
    store->bgsave_failed = 1;
    trace(world, id, TRACE_SNAPSHOT_FAILED, 0, 0);
}

/* --- SAVE: in the main thread ----------------------------------------------------------------- */

bool rdb_save_begin(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    char name[48];
    if (store->save_file != 0) { /* the main thread is at it: one after the other */
        store->save_again = 1;
        return true;
    }
    text_printf(&TEXT(name), "temp-%u.rdb", store->pid);
    uint32_t file = store_check_temp_file(world, id, name) ? file_create(world, id, name) : 0;
    if (file == 0) {
        trace(world, id, TRACE_SNAPSHOT_FAILED, 0, 0);
        return false;
    }
    uint64_t bytes = rdb_file_bytes(world, id), written;
    enum file_error error = file_append(world, file, bytes, &written);
    store->bytes_written += written;
    if (error != FILE_OK) {
        redis_log_warning(world, id, "Write error saving DB on disk(rdbSaveRio): %s",
                          file_strerror(error));
        file_remove(world, file);
        trace(world, id, TRACE_SNAPSHOT_FAILED, 0, 0);
        return false;
    }
    store->save_file = file;
    store->save_position = journal_end_position(world, id);
    store->save_dirty = store->dirty;
    snapshot_describe(world, id, file, store->save_position, store->keys.keys, bytes);
    store->wants |= WANT_SAVE;
    return true;
}

void rdb_save_run(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    const struct file *file = file_at(world, store->save_file);
    store->busy = BUSY_SAVE;
    latency_wait_begins(world, id);
    cpu_run(
        world, id,
        rdb_save_cost_ns(world, id, file->mark[SNAPSHOT_KEYS], file->mark[SNAPSHOT_BYTES], true) +
            1,
        EVENT_SAVE_CPU, NULL);
}

void rdb_save_written(struct world *world, uint32_t id)
{
    file_fsync(world, id, store_at(world, id)->save_file, EVENT_SAVE_FSYNC, 0);
}

void rdb_save_synced(struct world *world, uint32_t id, bool good)
{
    struct store *store = store_at(world, id);
    store->busy = BUSY_NO;
    slowlog_saved(world, id);
    if (good) {
        file_rename(world, store->save_file, RDB_NAME);
        redis_log_notice(world, id, "DB saved on disk");
        store->dirty -= store->save_dirty;
        /* A BGSAVE that began meanwhile must not subtract the same changes again. */
        store->dirty_before -= min_u64(store->dirty_before, store->save_dirty);
        store->lastsave_s = clock_s(world);
        store->bgsave_failed = 0;
        store->rdb_saves++;
        trace(world, id, TRACE_SNAPSHOTTED, store->save_position, 0);
    } else {
        redis_log_warning(world, id, "Write error saving DB on disk(fsync): Input/output error");
        file_remove(world, store->save_file);
        trace(world, id, TRACE_SNAPSHOT_FAILED, 0, 0);
    }
    store->save_file = 0;
    bool again = store->save_again != 0;
    store->save_again = 0;
    if (again)
        good = rdb_save_begin(world, id);
    if (store->exiting != 0 && !(again && good))
        life_saved(world, id, good);
    else
        loop_next(world, id);
}
