/*
 * A start from the files: what the page cache does not have takes the disk's time, building the
 * keyspace the core's.  The two overlap, because the kernel reads ahead.
 *
 * The CPU times were fitted to starts of Redis 7.0.15 (tests/sim/worlds/load-time-*.lab). One
 * function loads both dump.rdb and an AOF's preamble, so an AOF is slower only by its commands.
 */
#include "sim/engine/minmax.h"
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/key_use.h"
#include "sim/redis/persistence/data_files.h"
#include "sim/redis/server_log.h"
#include "sim/redis/store_state.h"

#define LOAD_KEY_NS        550u
#define LOAD_COMMAND_NS    950u
#define READ_BYTE_PS       450u  /* This is for every byte of a file. */
#define CHECKSUM_BYTE_PS   500u  /* Only a snapshot has a checksum. */
#define PAGE_FAULT_BYTE_PS 750u  /* An overwrite reuses the memory of the value that it frees. */
#define DECOMPRESS_BYTE_PS 1600u /* This is per compressed byte (TRUTH redis.compression.1). */
/* In a keyspace beyond the CPU's caches, each key or command also waits for main memory. */
#define CACHED_KEYS   100000u
#define CACHE_MISS_NS 350u

#define NO_SPACE "Can't open the append-only file: No space left on device"

static void join_source(struct world *world, uint32_t id, uint32_t source)
{
    /* A removed server has left its keys' chains to another member of its family. */
    uint32_t relative = ledger_next_kin(world, source);
    while (relative != source && journal_store(world, relative) == 0)
        relative = ledger_next_kin(world, relative);
    if (journal_store(world, relative) != 0)
        key_families_join(world, id, journal_store(world, relative));
    ledger_join_members(world, ledger_member(world, id), source);
}

/* Files that were copied from another server hold that server's writes, so this one joins its
 * key family and its ledger group, as a replica does. Returns true if a file may be a copy. */
static bool join_sources(struct world *world, uint32_t id)
{
    const struct load *load = &store_at(world, id)->load;
    const uint32_t member = ledger_member(world, id);
    bool has_copy = false;
    for (uint32_t i = 0; i < load->files.count; i++) {
        const uint32_t file = *(uint32_t *)vector_at(&world->region, &load->files, i);
        const uint32_t source = file_at(world, file)->attributes.source;
        has_copy = has_copy || source != 0;
        if (source != 0 && source != member)
            join_source(world, id, source);
    }
    /* A third server may have appended to a copy of an AOF without ever loading it. */
    for (uint32_t i = 0; has_copy && i < load->pieces.count; i++) {
        const struct journal_interval *piece = vector_at(&world->region, &load->pieces, i);
        if (!ledger_are_kin(world, member, piece->writer))
            join_source(world, id, piece->writer);
    }
    return has_copy;
}

/* If the source's whole family was removed, only the file's entries lead to its keys' chains. */
static void merge_key_chain(struct world *world, uint32_t id, uint32_t position)
{
    const struct journal_entry *entry = journal_entry(world, position);
    const unsigned chained = 1u << OP_SET | 1u << OP_INCR | 1u << OP_EDIT | 1u << OP_DEL |
                             1u << OP_EXPIRED | 1u << OP_EVICT;
    if ((chained >> entry->op & 1) != 0 && journal_store(world, entry->writer) == 0)
        journal_merge(world, key_tip(world, id, entry->key), position);
}

static void replay(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    const bool is_restore = join_sources(world, id);
    keyspace_forget(world, &store->keys);
    for (uint32_t i = 0; i < store->load.pieces.count; i++) {
        const struct journal_interval piece =
            *(struct journal_interval *)vector_at(&world->region, &store->load.pieces, i);
        for (uint64_t p = journal_next(world, piece.writer, piece.from); p <= piece.to;
             p = journal_next(world, piece.writer, p + 1)) {
            if (is_restore)
                merge_key_chain(world, id, (uint32_t)p);
            key_apply(world, &store->keys, (uint32_t)p);
        }
    }
    keyspace_settle(&store->keys);
    keys_loaded(world, id);
}

static void fail_start(struct world *world, uint32_t id, const char *reason)
{
    redis_log_warning(world, id, "%s", reason);
    trace(world, id, TRACE_REFUSED_START, 0, 0);
    life_exit(world, id, 1);
}

static void cut_tail(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint32_t file = store->load.truncated;
    if (file == 0)
        return;
    const char *name = file_at(world, file)->name;
    redis_log_warning(world, id, "!!! Warning: short read while loading the AOF file %s!!!", name);
    redis_log_warning(world, id, "!!! Truncating the AOF %s at offset %" PRIu64 " !!!", name,
                      store->load.truncate_to);
    redis_log_warning(world, id, "AOF %s loaded anyway because aof-load-truncated is enabled",
                      name);
    file_truncate(world, file, store->load.truncate_to);
}

static void load_opened(struct world *world, uint32_t id)
{
    store_at(world, id)->busy = BUSY_NO;
    if (aof_open(world, id))
        life_ready(world, id);
    else
        fail_start(world, id, NO_SPACE);
}

void load_manifest_synced(struct world *world, uint32_t id, bool good)
{
    if (!good) {
        fail_start(world, id, MANIFEST_FSYNC_ERROR);
        return;
    }
    manifest_switch(world, id);
    load_opened(world, id);
}

static void load_done(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    store->busy = BUSY_NO;
    if (store->load.refused) {
        cut_tail(world, id);
        fail_start(world, id, store->load.words);
        return;
    }
    uint32_t life = component_at(world, id)->life;
    if (!footprint_follow(world, id) || component_at(world, id)->life != life)
        return;
    cut_tail(world, id);
    bool log = parameter_get(world, id, STORE_APPENDONLY) != 0;
    if (store->load.files.count > 0) {
        uint64_t took_ms = (world->now_ns - store->load.started_ns) / MS_NS;
        redis_log_notice(world, id, "Done loading, keys loaded: %" PRIu64 ".", store->keys.keys);
        redis_log_notice(world, id, "DB loaded from %s: %" PRIu64 ".%03" PRIu64 " seconds",
                         log ? "append only file" : "disk", took_ms / 1000, took_ms % 1000);
    }
    bool waits;
    if (!aof_make_files(world, id, &waits)) {
        fail_start(world, id, NO_SPACE);
        return;
    }
    if (!waits) {
        load_opened(world, id);
        return;
    }
    store->loading = LOADING_OPENS;
    store->busy = BUSY_LOAD;
}

uint64_t load_compute_cpu_ns(const struct world *world, uint32_t id, struct load_work work)
{
    const uint64_t uncompressed = rdb_uncompressed_bytes(world, id, work.snapshot_bytes);
    const uint64_t miss_ns =
        work.keys > CACHED_KEYS ? CACHE_MISS_NS * (work.keys - CACHED_KEYS) / work.keys : 0;
    uint64_t bytes_ps = (uncompressed + work.command_bytes) * READ_BYTE_PS +
                        uncompressed * CHECKSUM_BYTE_PS +
                        max_u64(uncompressed, work.dataset_bytes) * PAGE_FAULT_BYTE_PS;
    if (uncompressed > work.snapshot_bytes)
        bytes_ps += work.snapshot_bytes * DECOMPRESS_BYTE_PS;
    return work.snapshot_keys * (LOAD_KEY_NS + miss_ns) +
           work.commands * (LOAD_COMMAND_NS + miss_ns) + bytes_ps / 1000;
}

static void load_cpu(struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    const struct load_work work = {.keys = store->keys.keys,
                                   .dataset_bytes = store->keys.rdb_bytes,
                                   .snapshot_keys = store->load.snapshot_keys,
                                   .snapshot_bytes = store->load.snapshot_bytes,
                                   .commands = store->load.commands,
                                   .command_bytes = store->load.bytes - store->load.snapshot_bytes};
    cpu_run(world, id, load_compute_cpu_ns(world, id, work) + 1, EVENT_LOAD_CPU, NULL);
}

static void finish_part(struct world *world, uint32_t id)
{
    if (--store_at(world, id)->load.pending == 0)
        load_done(world, id);
}

/* What the page cache has costs no time of its own: reading is in the CPU times above. */
static void read_next(struct world *world, uint32_t id)
{
    struct load *load = &store_at(world, id)->load;
    while (load->next < load->files.count) {
        uint32_t file = *(uint32_t *)vector_at(&world->region, &load->files, load->next++);
        uint64_t cold = file_cold(world, file);
        if (cold > 0) {
            file_read(world, id, file, cold, EVENT_LOAD_READ, 0);
            return;
        }
        load->read_bytes += file_at(world, file)->length;
    }
    finish_part(world, id);
}

void load_begin(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint32_t unfinished = file_find(world, id, MANIFEST_TEMP);
    if (unfinished != 0)
        file_remove(world, unfinished);
    aof_read_manifest(world, id);
    load_judge(world, id);
    if (!store->load.refused)
        replay(world, id);
    if (store->load.files.count == 0) {
        load_done(world, id);
        return;
    }
    store->busy = BUSY_LOAD;
    store->load.pending = 2;
    load_cpu(world, id);
    read_next(world, id);
}

void load_event(struct world *world, uint32_t id, const struct event *event)
{
    if (event_what(event) == EVENT_LOAD_CPU) {
        finish_part(world, id);
        return;
    }
    if (event->payload.u64[2] != FILE_OK) {
        fail_start(world, id, "Fatal error loading the DB: Input/output error. Exiting.");
        return;
    }
    struct load *load = &store_at(world, id)->load;
    uint32_t file = *(uint32_t *)vector_at(&world->region, &load->files, load->next - 1);
    load->read_bytes += file_at(world, file)->length;
    read_next(world, id);
}
