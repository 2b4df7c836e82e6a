/* Lists a Redis server's files and exports their contents in Redis 7.0's formats. */
#include "sim/redis/real_files.h"

#include "sim/redis/formats/formats.h"
#include "sim/redis/persistence/aof_files.h"

#define DUMP_NAME       "dump.rdb"
#define AOF_NAME_PREFIX "appendonly.aof."

static bool is_aof_file(const struct file *file)
{
    return strncmp(file->name, AOF_NAME_PREFIX, strlen(AOF_NAME_PREFIX)) == 0;
}

static bool ends_with(const char *name, const char *end)
{
    size_t bytes = strlen(name), last = strlen(end);
    return bytes >= last && strcmp(name + bytes - last, end) == 0;
}

uint32_t real_file_next(const struct world *world, uint32_t store, uint32_t file)
{
    uint32_t machine = component_at(world, store)->machine;
    while ((file = file_next(world, machine, file)) != 0) {
        const struct file *at = file_at(world, file);
        if (at->owner == store && (is_aof_file(at) || strcmp(at->name, DUMP_NAME) == 0))
            return file;
    }
    return 0;
}

void real_file_add_path(struct text *text, const struct world *world, uint32_t file)
{
    text_add(text, is_aof_file(file_at(world, file)) ? "appendonlydir/" : "");
    text_add(text, file_at(world, file)->name);
}

char *writing_buffer(struct writing *writing, uint32_t bytes)
{
    if (writing->room == 0 || bytes >= writing->room_bytes) {
        writing->room_bytes = 2 * bytes + 64;
        writing->room = arena_take(&writing->world->region, writing->room_bytes);
    }
    return writing->room == 0 ? NULL : arena_at(&writing->world->region, writing->room);
}

/* --- The manifest ----------------------------------------------------------------------------- */

static void manifest_line(struct output *output, const char *name, uint64_t sequence, char type)
{
    char line[120];
    struct text text = TEXT(line);
    text_printf(&text, "file %s seq %" PRIu64 " type %c\n", name, sequence, type);
    output_bytes(output, line, text.used);
}

static void manifest_lines(struct output *output, void *what)
{
    const struct writing *writing = what;
    const uint64_t *mark = file_at(writing->world, writing->file)->mark;
    if (mark[MANIFEST_BASE] != 0)
        manifest_line(output, AOF_BASE_NAME(mark), mark[MANIFEST_BASE], 'b');
    for (uint64_t i = mark[MANIFEST_FIRST]; i != 0 && i <= mark[MANIFEST_LAST]; i++)
        manifest_line(output, AOF_INCR_NAME(i), i, 'i');
}

/* --- File contents ---------------------------------------------------------------------------- */

/* Rebuilds the keys from the time when the file was created, as loading it would. */
static void rebuild_snapshot_keys(struct world *world, uint32_t file, struct keyspace *keys)
{
    uint32_t picture = (uint32_t)file_at(world, file)->mark[SNAPSHOT_PICTURE];
    for (uint32_t i = 0; i < journal_picture_rows(world, picture); i++) {
        const struct journal_interval row = journal_picture_row(world, picture, i);
        for (uint64_t p = journal_next(world, row.writer, row.from); p <= row.to;
             p = journal_next(world, row.writer, p + 1))
            key_apply(world, keys, (uint32_t)p);
    }
    keyspace_settle(keys);
}

static void keys_write(struct output *output, struct writing *writing)
{
    const uint64_t *mark = output->file->mark;
    struct keyspace keys = {.store = writing->store};
    bool is_aof_base = ends_with(output->file->name, ".aof");
    rebuild_snapshot_keys(writing->world, writing->file, &keys);
    writing->keys = &keys;
    writing->base = is_aof_file(output->file);
    output_part(output, 0, mark[SNAPSHOT_BYTES], is_aof_base ? base_write : snapshot_write,
                writing);
    output_close(output, mark[SNAPSHOT_BYTES]);
    writing->keys = NULL;
}

bool real_file_write(struct world *world, uint32_t file, uint64_t date_ms, take_bytes *take,
                     void *user)
{
    const struct region before = region_lend(&world->region);
    struct writing writing = {
        .world = world, .store = file_at(world, file)->owner, .file = file, .date_ms = date_ms};
    struct output output;
    const char *name = file_at(world, file)->name;
    output_open(&output, world, file, take, user);
    if (strcmp(name, MANIFEST_NAME) == 0) {
        uint64_t bytes = manifest_bytes(file_at(world, file)->mark);
        output_part(&output, 0, bytes, manifest_lines, &writing);
        output_close(&output, bytes);
    } else if (ends_with(name, ".incr.aof")) {
        aof_export_incremental(&output, &writing);
    } else {
        keys_write(&output, &writing);
    }
    return region_regain(&world->region, &before);
}
