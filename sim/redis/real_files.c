/* Lists a Redis server's files and exports their contents in Redis 7.0's formats. */
#include "sim/redis/real_files.h"

#include "sim/machine/calendar.h"
#include "sim/redis/formats/formats.h"
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/persistence/data_files.h"
#include "sim/redis/session_keys.h"

#define DUMP_NAME "dump.rdb"

static bool is_aof_file(const struct file *file)
{
    return strncmp(file->name, AOF_NAME, strlen(AOF_NAME)) == 0;
}

uint32_t real_file_next(const struct world *world, uint32_t redis_id, uint32_t file)
{
    uint32_t machine = component_at(world, redis_id)->machine;
    while ((file = file_next(world, machine, file)) != 0) {
        const struct file *candidate = file_at(world, file);
        if (candidate->owner == redis_id &&
            (is_aof_file(candidate) || strcmp(candidate->name, DUMP_NAME) == 0))
            return file;
    }
    return 0;
}

void real_file_append_path(struct text *text, const struct world *world, uint32_t file)
{
    text_add(text, is_aof_file(file_at(world, file)) ? "appendonlydir/" : "");
    text_add(text, file_at(world, file)->name);
}

char *export_buffer(struct export_context *context, uint32_t bytes)
{
    if (context->buffer == 0 || bytes >= context->buffer_bytes) {
        context->buffer_bytes = 2 * bytes + 64;
        context->buffer = arena_take(&context->world->region, context->buffer_bytes);
    }
    return context->buffer == 0 ? NULL : arena_at(&context->world->region, context->buffer);
}

/* --- The manifest ----------------------------------------------------------------------------- */

static void write_manifest_line(struct output *output, const char *name, uint64_t sequence,
                                char type)
{
    char line[120];
    struct text text = TEXT(line);
    text_printf(&text, "file %s seq %" PRIu64 " type %c\n", name, sequence, type);
    output_bytes(output, line, text.used);
}

static void write_manifest(struct output *output, void *user)
{
    const struct export_context *context = user;
    const uint64_t *mark = file_at(context->world, context->file)->mark;
    if (mark[MANIFEST_BASE] != 0)
        write_manifest_line(output, AOF_BASE_NAME(mark), mark[MANIFEST_BASE], 'b');
    for (uint64_t i = mark[MANIFEST_FIRST]; i != 0 && i <= mark[MANIFEST_LAST]; i++)
        write_manifest_line(output, AOF_INCR_NAME(i), i, 'i');
}

/* --- File contents ---------------------------------------------------------------------------- */

/* Rebuilds the keys from the time when the file was created, as loading it would. */
static void rebuild_snapshot_keys(struct world *world, uint32_t file, struct keyspace *keys)
{
    uint32_t checkpoint = (uint32_t)file_at(world, file)->mark[SNAPSHOT_PICTURE];
    for (uint32_t i = 0; i < journal_picture_rows(world, checkpoint); i++) {
        const struct journal_interval interval = journal_picture_row(world, checkpoint, i);
        for (uint64_t p = journal_next(world, interval.writer, interval.from); p <= interval.to;
             p = journal_next(world, interval.writer, p + 1))
            key_apply(world, keys, (uint32_t)p);
    }
    keyspace_settle(keys);
}

static void export_keys(struct output *output, struct export_context *context)
{
    const uint64_t *mark = output->file->mark;
    struct keyspace keys = {.store = context->redis_id};
    bool is_aof_base = data_file_attributes(context->world, context->file).format == DATA_AOF_BASE;
    rebuild_snapshot_keys(context->world, context->file, &keys);
    context->keys = &keys;
    context->is_aof_base = is_aof_file(output->file);
    output_part(output, 0, mark[SNAPSHOT_BYTES], is_aof_base ? aof_write_base : rdb_write_snapshot,
                context);
    output_close(output, mark[SNAPSHOT_BYTES]);
    context->keys = NULL;
}

static bool export_file(struct export_context context, byte_sink *sink, void *user)
{
    struct world *world = context.world;
    const uint32_t file = context.file;
    const struct region saved_region = region_lend(&world->region);
    struct output output;
    const unsigned format = data_file_attributes(world, file).format;
    output_open(&output, world, file, sink, user);
    if (format == DATA_MANIFEST) {
        uint64_t bytes = manifest_bytes(file_at(world, file)->mark);
        output_part(&output, 0, bytes, write_manifest, &context);
        output_close(&output, bytes);
    } else if (format == DATA_AOF_INCR) {
        aof_export_incremental(&output, &context);
    } else {
        export_keys(&output, &context);
    }
    return region_regain(&world->region, &saved_region);
}

bool real_file_write(struct world *world, uint32_t file, uint64_t date_ms, byte_sink *sink,
                     void *user)
{
    const struct export_context context = {
        .world = world, .redis_id = file_at(world, file)->owner, .file = file, .date_ms = date_ms};
    return export_file(context, sink, user);
}

/* Rebuilding keys needs a server's settings, and a copy may have outlived its source. */
static uint32_t real_file_find_server(const struct world *world, uint32_t file)
{
    const uint32_t source = data_file_attributes(world, file).source;
    if (source != 0 && journal_store(world, source) != 0)
        return journal_store(world, source);
    return component_next(world, 0, KIND_STORE);
}

bool real_file_read(struct world *world, uint32_t file, byte_sink *sink, void *user)
{
    const struct export_context context = {.world = world,
                                           .redis_id = real_file_find_server(world, file),
                                           .file = file,
                                           .date_ms = calendar_start_s(world) * 1000,
                                           .is_stable = true};
    return context.redis_id != 0 && export_file(context, sink, user);
}

struct snapshot_counts real_file_count_keys(struct world *world, uint32_t file)
{
    struct snapshot_counts counts = {0};
    struct keyspace keys = {.store = real_file_find_server(world, file)};
    if (keys.store == 0)
        return counts;

    const struct region saved_region = region_lend(&world->region);
    const struct key_row *row;
    rebuild_snapshot_keys(world, file, &keys);
    session_keys_create_due_rows(world, &keys);
    counts.expires = keys.range.rowless_sessions;
    for (uint32_t key = UINT32_MAX; (row = key_next(world, &keys, &key)) != NULL;) {
        const uint64_t expire_ms = row->holds != 0 ? key_expire_ms(world, &keys, row) : 0;
        counts.expires += expire_ms != 0;
        counts.expired += expire_ms != 0 && expire_ms < world->now_ns / MS_NS;
    }
    region_regain(&world->region, &saved_region);
    return counts;
}
