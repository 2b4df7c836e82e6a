/*
 * What a start would make of the files: which positions they bring back, or why it refuses.
 *
 * rdbLoadRio and loadSingleAppendOnlyFile of Redis 7.0 (rdb.c, aof.c); TRUTH redis.rdb-corrupt.1,
 * redis.aof-corrupt.1, redis.aof-enable.1.
 */
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/persistence/data_files.h"
#include "sim/redis/store_state.h"

#define MAGIC_BYTES 9u /* REDIS0010 */
#define DENIED      ": Permission denied"
#define READ_ONLY   ": Read-only file system"

static void refuse(struct store *store, const char *a, const char *b, const char *c)
{
    text_printf(&TEXT(store->load.words), "%s%s%s", a, b, c);
    store->load.refused = 1;
}

static void piece_add(struct world *world, struct store *store, uint64_t from, uint64_t to,
                      uint32_t writer)
{
    uint32_t count = store->load.pieces.count;
    if (count > 0) {
        const struct journal_interval *last =
            vector_at(&world->region, &store->load.pieces, count - 1);
        /* What a command changed while a rewrite began is in the base, too. */
        if (writer == last->writer && from <= last->to && to >= last->to)
            from = (uint64_t)last->to + 1;
    }
    if (to < from)
        return;
    struct journal_interval *row =
        vector_push(&world->region, &store->load.pieces, sizeof(struct journal_interval));
    if (row != NULL)
        *row = (struct journal_interval){(uint32_t)from, (uint32_t)to, writer};
}

static void file_plan(struct world *world, struct store *store, uint32_t file)
{
    uint32_t *row = vector_push(&world->region, &store->load.files, sizeof(uint32_t));
    if (row != NULL)
        *row = file;
    store->load.bytes += file_at(world, file)->length;
}

/* --- snapshots -------------------------------------------------------------------------------- */

static void checksum_words(struct store *store, const struct file *file)
{
    uint64_t right = (file->mark[SNAPSHOT_POSITION] + 1) * 0x9e3779b97f4a7c15u;
    text_printf(&TEXT(store->load.words),
                "Wrong RDB checksum expected: (%016" PRIx64 ") but got (%016" PRIx64
                "). Aborting now.",
                right ^ right >> 29, (uint64_t)(right * 0xbf58476d1ce4e5b9u));
    store->load.refused = 1;
}

static bool snapshot_damaged(struct world *world, uint32_t id, const struct file *file)
{
    struct store *store = store_at(world, id);
    for (uint32_t i = 0; i < file->damage.count; i++) {
        const struct file_damage *damage = vector_at(&world->region, &file->damage, i);
        if (damage->offset >= file->mark[SNAPSHOT_BYTES])
            continue; /* behind the end: never read */
        if (damage->offset < MAGIC_BYTES) {
            refuse(store, "Fatal error loading the DB: Invalid argument. Exiting.", "", "");
            return true;
        }
        if (parameter_get(world, id, STORE_RDBCHECKSUM) != 0) {
            checksum_words(store, file);
            return true;
        }
    }
    return false;
}

/* What it holds: positions, though they may have left no key. */
static void snapshot_pieces(struct world *world, uint32_t id, uint32_t file_id)
{
    uint32_t picture = (uint32_t)file_at(world, file_id)->mark[SNAPSHOT_PICTURE];
    for (uint32_t i = 0; i < journal_picture_rows(world, picture); i++) {
        const struct journal_interval row = journal_picture_row(world, picture, i);
        piece_add(world, store_at(world, id), row.from, row.to, row.writer);
    }
}

static void judge_snapshot(struct world *world, uint32_t id, uint32_t file_id)
{
    struct store *store = store_at(world, id);
    const struct file *file = file_at(world, file_id);
    file_plan(world, store, file_id);
    if (snapshot_damaged(world, id, file))
        return;
    if (file->length < file->mark[SNAPSHOT_BYTES] || file->length == 0) {
        refuse(store, "Short read or OOM loading DB. Unrecoverable error, aborting now.", "", "");
        return;
    }
    store->load.snapshot_keys = file->mark[SNAPSHOT_KEYS];
    store->load.snapshot_bytes = file->length;
    snapshot_pieces(world, id, file_id);
}

/* --- the append only log ---------------------------------------------------------------------- */

/* Is what the damage hit a value or a name, which nothing checks, and not the form of a command? */
static bool hits_payload(const struct world *world, uint32_t id, uint32_t file_id,
                         const struct file_damage *damage)
{
    uint64_t start, length = damage->length == 0 ? 1 : damage->length;
    uint64_t position = aof_last_complete_position(world, file_id, damage->offset, &start) + 1;
    while (position <= journal_end_position(world, id) && !journal_holds(world, id, position))
        position++;
    if (position > journal_end_position(world, id))
        return false;
    const struct journal_entry *entry = journal_entry(world, position);
    if (entry->op != OP_SET || (entry->flags & ~(ENTRY_TEXT | ENTRY_ASKED)) != 0)
        return false;
    uint64_t end = start + entry_command_bytes(world, (uint32_t)position);
    uint64_t value = end - 2 - entry->value_bytes;
    return damage->offset >= value && damage->offset + length <= end;
}

static void bad_format(struct store *store, const char *name)
{
    refuse(store, "Bad file format reading the append only file ", name,
           ": make a backup of your AOF file, then use ./redis-check-aof --fix "
           "<filename.manifest>");
}

static bool log_damaged(struct world *world, uint32_t id, uint32_t file_id)
{
    struct store *store = store_at(world, id);
    const struct file *file = file_at(world, file_id);
    for (uint32_t i = 0; i < file->damage.count; i++) {
        const struct file_damage *damage = vector_at(&world->region, &file->damage, i);
        if (damage->offset >= file->length || hits_payload(world, id, file_id, damage))
            continue;
        bad_format(store, file->name);
        return true;
    }
    return false;
}

static void judge_tail(struct world *world, uint32_t id, uint32_t file_id, uint64_t end, bool last)
{
    struct store *store = store_at(world, id);
    const struct file *file = file_at(world, file_id);
    if (parameter_get(world, id, STORE_AOF_LOAD_TRUNCATED) == 0) {
        refuse(store, "Unexpected end of file reading the append only file ", file->name,
               ". You can: 1) Make a backup of your AOF file, then use ./redis-check-aof --fix "
               "<filename.manifest>.");
        return;
    }
    /* Redis truncates the file before it checks this, so its next start succeeds. */
    if (!last)
        refuse(store, "Fatal error: the truncated file is not the last file", "", "");
    store->load.truncated = file_id;
    store->load.truncate_to = end;
}

static void judge_incr(struct world *world, uint32_t id, uint32_t file_id, bool last)
{
    struct store *store = store_at(world, id);
    const struct file *file = file_at(world, file_id);
    uint64_t end;
    file_plan(world, store, file_id);
    uint64_t reached = aof_last_complete_position(world, file_id, file->length, &end);
    if (log_damaged(world, id, file_id))
        return;
    aof_segment_cut(world, file_id, reached); /* what power took is not in the file any more */
    if (end < file->length)
        judge_tail(world, id, file_id, end, last);
    if (store->load.refused)
        return;
    for (uint64_t i = 0; i < file->mark[INCR_SEGMENTS];) {
        const struct aof_segment segment = aof_run(world, file, &i);
        uint64_t to = segment.to < reached ? segment.to : reached;
        piece_add(world, store, segment.from, to, segment.writer);
        const struct journal_batches batches =
            journal_count_batches(world, segment.writer, segment.from, to);
        store->load.commands += journal_count(world, segment.writer, segment.from, to) -
                                batches.entries + batches.overwrites;
    }
}

/* A file that the manifest names; 0 and the words when it is not there. */
static uint32_t named_file(struct world *world, uint32_t id, const char *name)
{
    uint32_t file = file_find(world, id, name);
    if (file == 0)
        refuse(store_at(world, id), "Unable to obtain the AOF file ", name,
               " length. stat: No such file or directory");
    else if (!redis_may_access(world, file, FILE_READ))
        refuse(store_at(world, id), "Fatal error: can't open the append log file ", name,
               " for reading" DENIED);
    return store_at(world, id)->load.refused ? 0 : file;
}

static void judge_base(struct world *world, uint32_t id, const uint64_t mark[4])
{
    struct store *store = store_at(world, id);
    uint32_t file = named_file(world, id, AOF_BASE_NAME(mark));
    if (file == 0)
        return;
    store->load.base_bytes = file_at(world, file)->length;
    if (file_at(world, file)->length == 0) { /* Redis skips an empty base of either format. */
        file_plan(world, store, file);
        if (file_at(world, file)->mark[SNAPSHOT_BYTES] == 0)
            snapshot_pieces(world, id, file);
        return;
    }
    judge_snapshot(world, id, file);
    if (mark[MANIFEST_BASE_TYPE] == BASE_AOF) {
        store->load.commands += store->load.snapshot_keys;
        store->load.snapshot_keys = store->load.snapshot_bytes = 0;
    }
}

static void judge_log(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint32_t manifest = manifest_file(world, id);
    if (store_directory_is_read_only(world, id)) {
        if (manifest == 0)
            refuse(store, "Can't open or create append-only dir ", AOF_DIRECTORY, READ_ONLY);
        else
            refuse(store, "Can't open the append-only file ",
                   AOF_INCR_NAME(store->manifest[MANIFEST_LAST]), READ_ONLY);
        return;
    }
    if (!store_may_use_directory(world, id, AOF_DIRECTORY, manifest == 0 ? FILE_WRITE : 0)) {
        refuse(store, "Error moving temp append only file on the final destination", DENIED, "");
        return;
    }
    if (manifest == 0)
        return; /* AOF_NOT_EXIST: it starts empty, without a word */
    const struct file *file = file_at(world, manifest);
    const uint64_t mark[4] = {file->mark[0], file->mark[1], file->mark[2], file->mark[3]};
    if (file->length == 0) {
        refuse(store, "Found an empty AOF manifest", "", "");
        return;
    }
    if (file->length < manifest_bytes(mark) || file->damage.count > 0) {
        refuse(store, "Invalid AOF manifest file format", "", "");
        return;
    }
    if (mark[MANIFEST_BASE] != 0)
        judge_base(world, id, mark);
    for (uint64_t i = mark[MANIFEST_FIRST]; i != 0 && i <= mark[MANIFEST_LAST]; i++) {
        if (store->load.refused)
            return;
        uint32_t incr = named_file(world, id, AOF_INCR_NAME(i));
        if (incr != 0)
            judge_incr(world, id, incr, i == mark[MANIFEST_LAST]);
        if (incr != 0 && i == mark[MANIFEST_LAST] && !redis_may_access(world, incr, FILE_WRITE))
            refuse(store, "Can't open the append-only file ", AOF_INCR_NAME(i), DENIED);
    }
}

void load_judge(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    vector_clear(&world->region, &store->load.pieces);
    vector_clear(&world->region, &store->load.files);
    store->load = (struct load){.started_ns = world->now_ns};
    const uint32_t manifest = manifest_file(world, id), dump = file_find(world, id, "dump.rdb");
    if (!store_may_use_directory(world, id, DATA_DIRECTORY, 0)) {
        refuse(store, "*** FATAL CONFIG FILE ERROR (Redis 7.0.15) *** 'dir'", DENIED, "");
    } else if (manifest != 0 && store_may_use_directory(world, id, AOF_DIRECTORY, 0) &&
               !redis_may_access(world, manifest, FILE_READ)) {
        /* Redis reads the manifest even if the AOF is off. */
        refuse(store, "Fatal error: can't open the AOF manifest file ",
               AOF_DIRECTORY "/" MANIFEST_NAME, " for reading" DENIED);
    } else if (parameter_get(world, id, STORE_APPENDONLY) != 0) {
        judge_log(world, id);
    } else if (dump != 0 && !redis_may_access(world, dump, FILE_READ)) {
        refuse(store, "Fatal error loading the DB", DENIED, ". Exiting.");
    } else if (dump != 0) {
        judge_snapshot(world, id, dump);
    }
}

uint32_t store_find_closed_snapshot(const struct world *world, uint32_t id)
{
    return component_at(world, id)->up && store_at(world, id)->loading == LOADING_NO
               ? file_find(world, id, "dump.rdb")
               : 0;
}

uint32_t store_file(struct world *world, uint32_t id, const char *which)
{
    uint32_t manifest = manifest_file(world, id);
    const uint64_t *mark = manifest == 0 ? NULL : file_at(world, manifest)->mark;
    if (text_same_key(which, "manifest"))
        return manifest;
    if (text_same_key(which, "aof"))
        return file_find(world, id, AOF_INCR_NAME(mark == NULL ? 1 : mark[MANIFEST_LAST]));
    if (!text_same_key(which, "rdb"))
        return 0;
    uint32_t dump = file_find(world, id, "dump.rdb");
    const uint64_t *file_values = arena_at(&world->region, component_at(world, id)->file);
    if (mark == NULL || (dump != 0 && file_values[STORE_APPENDONLY] == 0))
        return dump;
    return file_find(world, id, AOF_BASE_NAME(mark));
}
