/*
 * Rewriting the append only log: a new incremental file, a child that writes a new base, then the
 * switch; and the files of a process that starts (multi part AOF of Redis 7, aof.c).
 */
#include <string.h>

#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/persistence/data_files.h"
#include "sim/redis/server_log.h"
#include "sim/redis/store_state.h"

#define TEMP_INCR       "temp-appendonly.aof.incr"
#define LIMIT_FAILURES  3u  /* AOF_REWRITE_LIMITE_THRESHOLD */
#define LIMIT_MINUTES   60u /* AOF_REWRITE_LIMITE_MAX_MINUTES */
#define RDB_EMPTY_BYTES 89u

/* Redis reads the manifest only at startup, so it does not notice if the file is removed. */
static const uint64_t *manifest_mark_of(const struct world *world, uint32_t id)
{
    return store_at(world, id)->manifest;
}

bool rewrite_limited(struct world *world, uint32_t id)
{
    struct aof *aof = &store_at(world, id)->aof;
    if (aof->failures < LIMIT_FAILURES) {
        aof->retry_s = 0;
        return false;
    }
    if (aof->retry_s == 0) {
        const uint64_t doublings = aof->failures - LIMIT_FAILURES;
        const unsigned minutes = doublings > 5 ? LIMIT_MINUTES : 1u << doublings;
        aof->retry_s = clock_s(world) + minutes * 60;
        redis_log_warning(
            world, id,
            "Background AOF rewrite has repeatedly failed and triggered the limit, will "
            "retry in %u minutes",
            minutes);
    }
    if (clock_s(world) < aof->retry_s)
        return true;
    aof->retry_s = 0;
    return false;
}

bool rewrite_due(struct world *world, uint32_t id, uint64_t *growth)
{
    const struct aof *aof = &store_at(world, id)->aof;
    uint64_t percentage = parameter_get(world, id, STORE_AUTO_AOF_REWRITE_PERCENTAGE);
    if (aof->state != AOF_ON || percentage == 0 ||
        aof->current_size <= parameter_get(world, id, STORE_AUTO_AOF_REWRITE_MIN_SIZE))
        return false;
    uint64_t base = aof->base_size == 0 ? 1 : aof->base_size;
    uint64_t now = aof->current_size * 100 / base;
    *growth = now < 100 ? 0 : now - 100;
    return *growth >= percentage;
}

bool rewrite_runs(const struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    return store->children[0].type == CHILD_AOF || store->busy == BUSY_OPEN ||
           store->busy == BUSY_SWITCH || (store->wants & WANT_REWRITE) != 0;
}

/* --- begin ------------------------------------------------------------------------------------ */

/* The old file's last bytes go to the disk in the thread; new ones go to the new file. */
static void incr_change(struct world *world, uint32_t id, uint32_t file)
{
    struct aof *aof = &store_at(world, id)->aof;
    if (aof->file != 0 && file_at(world, aof->file)->length != file_at(world, aof->file)->durable)
        file_fsync(world, id, aof->file, EVENT_OLD_FSYNC, 0);
    aof->file = file;
    aof->fsync_offset = file_at(world, file)->length;
    aof->last_fsync_s = clock_s(world);
}

/* A new file of the log; what had that name before is gone, also what it held. */
static uint32_t log_create(struct world *world, uint32_t id, const char *name)
{
    uint32_t file = file_create(world, id, name);
    if (file == 0)
        return 0;
    struct file *at = file_at(world, file);
    if (at->content != 0)
        arena_give(&world->region, at->content, at->content_bytes);
    at->content = 0;
    at->content_bytes = 0;
    memset(at->mark, 0, sizeof at->mark);
    return file;
}

bool aof_check_directory(struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    if (store_may_use_directory(world, id, AOF_DIRECTORY, FILE_WRITE))
        return true;
    const struct label next = aof_incr_name(store->manifest[MANIFEST_LAST] + 1);
    redis_log_warning(world, id, "Can't open the append-only file %s: Permission denied",
                      store->aof.state == AOF_ON ? next.string : TEMP_INCR);
    return false;
}

bool rewrite_check_disk(struct world *world, uint32_t id)
{
    const struct aof *aof = &store_at(world, id)->aof;
    if (!aof_check_directory(world, id))
        return false;
    if (aof->state != AOF_ON)
        return true;
    uint64_t mark[4];
    memcpy(mark, manifest_mark_of(world, id), sizeof mark);
    mark[MANIFEST_LAST]++;
    const enum file_error error =
        disk_check_write(world, component_at(world, id)->machine, manifest_bytes(mark));
    if (error != FILE_OK)
        manifest_log_error(world, id, error);
    return error == FILE_OK;
}

void rewrite_begin(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    struct aof *aof = &store->aof;
    if (child_active(world, id)) {
        store->rewrite_scheduled = 1;
        return;
    }
    if (!aof_check_directory(world, id)) {
        aof->rewrite_status = 1;
        store->rewrite_scheduled |= aof->state == AOF_WAIT_REWRITE;
        return;
    }
    aof->selected = 0;
    if (!aof_flush(world, id, true))
        return;
    if (aof->buffer_bytes != 0) {
        manifest_log_error(world, id, aof->error_full != 0 ? FILE_FULL : FILE_FAILED);
        aof->rewrite_status = 1;
        return;
    }
    if (aof->state != AOF_ON) {
        if (aof->state == AOF_WAIT_REWRITE)
            incr_change(world, id, log_create(world, id, TEMP_INCR));
        rewrite_opened(world, id);
        return;
    }
    uint64_t mark[4];
    memcpy(mark, manifest_mark_of(world, id), sizeof mark);
    uint32_t file = log_create(world, id, AOF_INCR_NAME(++mark[MANIFEST_LAST]));
    if (file == 0 || !manifest_write(world, id, mark, EVENT_OPEN_FSYNC)) {
        if (file != 0)
            file_remove(world, file);
        aof->rewrite_status = 1;
        return;
    }
    incr_change(world, id, file);
    store->busy = BUSY_OPEN;
}

static void rewrite_failed(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    struct aof *aof = &store->aof;
    aof->rewrite_status = 1;
    aof->failures++;
    if (aof->state != AOF_WAIT_REWRITE)
        return;
    aof_unbuffer(world, id);
    if (aof->file != 0)
        file_remove(world, aof->file);
    aof->file = 0;
    store->rewrite_scheduled = 1;
}

uint64_t rewrite_base_bytes(const struct world *world, uint32_t id)
{
    const struct keyspace *keys = &store_at(world, id)->keys;
    if (parameter_get(world, id, STORE_AOF_USE_RDB_PREAMBLE) != 0)
        return rdb_file_bytes(world, id);
    return databases_aof_bytes(keys) + keys->aof_bytes;
}

void rewrite_opened(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    store->busy = BUSY_NO;
    manifest_switch(world, id);
    /* The AOF was turned off and on during the manifest's fsync, so another rewrite is pending. */
    if (store->aof.state == AOF_WAIT_REWRITE && store->aof.file == 0) {
        loop_next(world, id);
        return;
    }
    store->rewrites++;
    if (child_fork(world, id, CHILD_AOF, rewrite_base_bytes(world, id))) {
        store->rewrite_scheduled = 0;
        store->aof.rewrite_started_ns = world->now_ns;
        redis_log_notice(world, id, "Background append only file rewriting started by pid %u",
                         store->children[0].pid);
    } else {
        rewrite_failed(world, id);
    }
    loop_next(world, id);
}

/* --- end -------------------------------------------------------------------------------------- */

void rewrite_child_done(struct world *world, uint32_t id, struct child *child)
{
    struct store *store = store_at(world, id);
    struct aof *aof = &store->aof;
    store->rewrite_seconds = clock_s(world) - aof->rewrite_started_ns / SECOND_NS;
    if (child->end != CHILD_DONE) {
        redis_log_warning(world, id, "%s",
                          child->end == CHILD_KILLED
                              ? "Background AOF rewrite terminated by signal 9"
                              : "Background AOF rewrite terminated with error");
        rewrite_failed(world, id);
        return;
    }
    redis_log_notice(world, id, "Background AOF rewrite terminated with success");
    bool rdb = parameter_get(world, id, STORE_AOF_USE_RDB_PREAMBLE) != 0;
    uint64_t mark[4] = {0};
    memcpy(mark, manifest_mark_of(world, id), sizeof mark);
    mark[MANIFEST_BASE]++;
    mark[MANIFEST_BASE_TYPE] = rdb ? BASE_RDB : BASE_AOF;
    file_rename(world, child->file, AOF_BASE_NAME(mark));
    if (aof->state == AOF_WAIT_REWRITE)
        file_rename(world, aof->file, AOF_INCR_NAME(++mark[MANIFEST_LAST]));
    mark[MANIFEST_FIRST] = aof->state == AOF_OFF ? 0 : mark[MANIFEST_LAST];
    if (!manifest_write(world, id, mark, EVENT_SWITCH_FSYNC)) {
        file_remove(world, child->file);
        rewrite_failed(world, id);
        return;
    }
    store->busy = BUSY_SWITCH;
}

static void remove_named(struct world *world, uint32_t id, const char *name)
{
    uint32_t file = file_find(world, id, name);
    if (file != 0)
        file_remove(world, file);
}

/* What the old manifest named and the new one does not. */
static void remove_history(struct world *world, uint32_t id, const uint64_t old[4],
                           const uint64_t now[4])
{
    if (old[MANIFEST_BASE] != 0)
        remove_named(world, id, AOF_BASE_NAME(old));
    for (uint64_t i = old[MANIFEST_FIRST]; i != 0 && i <= old[MANIFEST_LAST]; i++)
        if (now[MANIFEST_FIRST] == 0 || i < now[MANIFEST_FIRST])
            remove_named(world, id, AOF_INCR_NAME(i));
}

void rewrite_switched(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    struct aof *aof = &store->aof;
    uint64_t old[4] = {0};
    store->busy = BUSY_NO;
    memcpy(old, manifest_mark_of(world, id), sizeof old);
    manifest_switch(world, id);
    const uint64_t *now = manifest_mark_of(world, id);
    remove_history(world, id, old, now);
    store_close_unlinked(world, id);
    const struct file *base = file_at(world, file_find(world, id, AOF_BASE_NAME(now)));
    if (aof->file != 0) { /* 0: it was switched off meanwhile */
        aof->current_size = base->length + file_at(world, aof->file)->length;
        aof->base_size = aof->current_size;
        aof->state = AOF_ON;
    }
    aof->rewrite_status = 0;
    aof->failures = aof->retry_s = 0;
    redis_log_notice(world, id, "Background AOF rewrite finished successfully");
    trace(world, id, TRACE_REWRITTEN, base->mark[SNAPSHOT_POSITION], 0);
    loop_next(world, id);
}

void rewrite_fsync_failed(struct world *world, uint32_t id, bool has_new_base)
{
    struct store *store = store_at(world, id);
    store->busy = BUSY_NO;
    store->aof.rewrite_status = 1;
    redis_log_warning(world, id, "%s", MANIFEST_FSYNC_ERROR);
    if (has_new_base) {
        const uint32_t manifest = file_find(world, id, MANIFEST_TEMP);
        if (manifest != 0)
            remove_named(world, id, AOF_BASE_NAME(file_at(world, manifest)->mark));
        rewrite_failed(world, id);
    } else if (store->aof.state == AOF_ON) {
        const uint32_t listed = file_find(world, id, AOF_INCR_NAME(store->manifest[MANIFEST_LAST]));
        if (listed != 0)
            incr_change(world, id, listed);
    }
    remove_named(world, id, MANIFEST_TEMP);
    loop_next(world, id);
}

/* --- on and off while it runs ----------------------------------------------------------------- */

void aof_start(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    struct aof *aof = &store->aof;
    if (aof->state != AOF_OFF || store->loading)
        return;
    aof->state = AOF_WAIT_REWRITE;
    aof->bio_error = 0;
    if (store->children[0].type == CHILD_AOF) {
        redis_log_warning(world, id,
                          "AOF was enabled but there is already an AOF rewriting in background. "
                          "Stopping background AOF and starting a rewrite now.");
        child_kill(world, id);
    } else if (child_active(world, id)) {
        store->rewrite_scheduled = 1;
        redis_log_warning(
            world, id,
            "AOF was enabled but there is already another background operation. An AOF "
            "background was scheduled to start when possible.");
        return;
    }
    store->wants |= WANT_REWRITE;
    loop_next(world, id);
}

void aof_stop(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    struct aof *aof = &store->aof;
    if (aof->state == AOF_OFF)
        return;
    if (!aof_flush(world, id, true))
        return;
    if (aof->file != 0)
        file_fsync(world, id, aof->file, EVENT_OLD_FSYNC, 0);
    if (store->children[0].type == CHILD_AOF)
        child_kill(world, id);
    store->rewrite_scheduled = 0;
    const struct aof kept = {
        .delayed = aof->delayed, .failures = aof->failures, .rewrite_status = aof->rewrite_status};
    aof_reset(world, id);
    *aof = kept;
    store_close_unlinked(world, id);
}

/* --- the files of a process that starts ------------------------------------------------------- */

static uint32_t file_make(struct world *world, uint32_t id, const char *name, uint64_t bytes)
{
    uint32_t file = log_create(world, id, name);
    uint64_t written;
    if (file == 0)
        return 0;
    if (bytes > 0 && file_append(world, file, bytes, &written) != FILE_OK) {
        file_remove(world, file);
        return 0;
    }
    if (component_at(world, id)->life == 1)
        file_settle(world, file);
    else
        file_fsync(world, 0, file, 0, 0); /* the manifest's follows it */
    return file;
}

/* What is added had its files before: they are on the disk when it gives its first answer. */
static bool manifest_make(struct world *world, uint32_t id, const uint64_t mark[4])
{
    uint32_t file = file_make(world, id, MANIFEST_NAME, manifest_bytes(mark));
    if (file != 0)
        memcpy(file_at(world, file)->mark, mark, 4 * sizeof mark[0]);
    memcpy(store_at(world, id)->manifest, mark, 4 * sizeof mark[0]);
    return file != 0;
}

/* Without a manifest, Redis adopts a file named appendonly.aof as its base (aofUpgradePrepare).
 * Such a file may be an RDB snapshot, so this is a common way to restore a backup. */
static void adopt_single_aof(struct world *world, uint32_t id)
{
    char path[FILE_PATH_BYTES];
    struct text text = TEXT(path);
    store_append_directory(&text, world, id);
    text_add(&text, "/" AOF_NAME);
    const uint32_t file = file_find_path(world, component_at(world, id)->machine, path);
    if (file == 0 || !store_may_use_directory(world, id, AOF_DIRECTORY, FILE_WRITE) ||
        !manifest_make(world, id, (uint64_t[4]){1, BASE_UPGRADED}))
        return;
    remove_named(world, id, AOF_NAME);
    text.used -= strlen(AOF_NAME);
    text_add(&text, AOF_DIRECTORY "/" AOF_NAME);
    data_file_link(world, file, path);
    redis_log_notice(world, id,
                     "Successfully migrated an old-style AOF file (" AOF_NAME
                     ") into the AOF directory (" AOF_DIRECTORY ").");
}

void aof_read_manifest(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    const uint32_t file = manifest_file(world, id);
    memset(store->manifest, 0, sizeof store->manifest);
    if (file != 0)
        memcpy(store->manifest, file_at(world, file)->mark, sizeof store->manifest);
    else if (parameter_get(world, id, STORE_APPENDONLY) != 0)
        adopt_single_aof(world, id);
    /* Redis knows only the sequence numbers that the manifest lists. */
    if (store->manifest[MANIFEST_FIRST] == 0)
        store->manifest[MANIFEST_LAST] = 0;
}

/* An empty data set gets a base and a manifest; a manifest of a rewrite without appendonly names no
 * incremental file and gets one. */
bool aof_make_files(struct world *world, uint32_t id, bool *waits)
{
    bool rdb = parameter_get(world, id, STORE_AOF_USE_RDB_PREAMBLE) != 0;
    uint64_t mark[4] = {1, rdb ? BASE_RDB : BASE_AOF, 1, 1};
    *waits = false;
    if (parameter_get(world, id, STORE_APPENDONLY) == 0)
        return true;
    if (manifest_file(world, id) != 0) {
        memcpy(mark, manifest_mark_of(world, id), sizeof mark);
        if (mark[MANIFEST_FIRST] != 0)
            return true;
        mark[MANIFEST_FIRST] = ++mark[MANIFEST_LAST];
    } else {
        struct label name = aof_base_name(1, rdb ? BASE_RDB : BASE_AOF);
        uint32_t base = file_make(world, id, name.string, rdb ? RDB_EMPTY_BYTES : 0);
        if (base == 0)
            return false;
        file_at(world, base)->mark[SNAPSHOT_BYTES] = rdb ? RDB_EMPTY_BYTES : 0;
        redis_log_notice(world, id, "%s",
                         rdb ? "Creating AOF base file appendonly.aof.1.base.rdb on server start"
                             : "Creating AOF base file appendonly.aof.1.base.aof on server start");
    }
    if (component_at(world, id)->life == 1)
        return manifest_make(world, id, mark);
    *waits = true;
    return manifest_write(world, id, mark, EVENT_START_FSYNC);
}

bool aof_open(struct world *world, uint32_t id)
{
    struct aof *aof = &store_at(world, id)->aof;
    const struct load *load = &store_at(world, id)->load;
    if (parameter_get(world, id, STORE_APPENDONLY) == 0)
        return true;
    const uint64_t *mark = manifest_mark_of(world, id);
    struct label name = aof_incr_name(mark[MANIFEST_LAST]);
    /* O_APPEND | O_CREAT: what has that name is gone on with, even when a lost manifest named it.
     */
    aof->file = file_find(world, id, name.string);
    if (aof->file == 0)
        aof->file = log_create(world, id, name.string);
    if (aof->file == 0)
        return false;
    uint64_t end, length = file_at(world, aof->file)->length;
    aof_segment_cut(world, aof->file, aof_last_complete_position(world, aof->file, length, &end));
    aof->state = AOF_ON;
    aof->fsync_offset = file_at(world, aof->file)->length;
    aof->last_fsync_s = clock_s(world);
    aof->current_size = load->bytes;
    aof->base_size = load->base_bytes;
    return true;
}
