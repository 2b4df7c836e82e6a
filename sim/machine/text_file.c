/* See text_file.h. */
#include "sim/machine/text_file.h"

#include <string.h>

#include "sim/engine/minmax.h"

void file_path_append(struct text *text, const char *path)
{
    for (size_t bytes; *(path += strspn(path, "/")) != 0 && !text->cut; path += bytes) {
        bytes = strcspn(path, "/");
        if (bytes > 2 || strspn(path, ".") < bytes) {
            text_printf(text, "/%.*s", (int)bytes, path);
        } else if (bytes == 2 && text->used != 0) {
            text->used = (size_t)(strrchr(text->at, '/') - text->at);
            text->at[text->used] = 0;
        }
    }
}

uint32_t file_find_path(const struct world *world, uint32_t machine, const char *path)
{
    for (uint32_t file = 0; (file = file_next(world, machine, file)) != 0;)
        if (file_at(world, file)->path != 0 &&
            strcmp(string_at(world, file_at(world, file)->path), path) == 0)
            return file;
    return 0;
}

uint32_t text_file_create(struct world *world, uint32_t machine, const char *path,
                          enum data_format format)
{
    const uint32_t file = file_add(world, machine, "");
    if (file == 0)
        return 0;

    struct file *inode = file_at(world, file);
    inode->owner = 0;
    inode->path = string_take(world, path);
    inode->attributes = text_file_attributes(format);
    return file;
}

/* A power cut or a full disk may have left only the start of a copy. */
const char *text_file_contents(const struct world *world, uint32_t file, size_t *bytes)
{
    const struct file *inode = file_at(world, file);
    *bytes = (size_t)min_u64(inode->length, inode->content_bytes);
    if (inode->content == 0)
        return "";
    return arena_at(&world->region, inode->content);
}

/* Replaces all but the first `kept_bytes` of the contents. */
static enum file_error text_file_replace(struct world *world, uint32_t file, size_t kept_bytes,
                                         const char *contents)
{
    struct file *inode = file_at(world, file);
    const uint32_t bytes = (uint32_t)(kept_bytes + strlen(contents));
    assert(bytes <= OUTPUT_FILE_BYTES_MAX);
    const enum file_error error = disk_check_write(world, inode->machine, bytes);
    if (error != FILE_OK)
        return error;

    const ref content = arena_take(&world->region, bytes + 1);
    if (content == 0)
        return FILE_FULL;
    char *stored = arena_at(&world->region, content);
    if (kept_bytes != 0)
        memcpy(stored, arena_at(&world->region, inode->content), kept_bytes);
    memcpy(stored + kept_bytes, contents, bytes - kept_bytes + 1);
    if (inode->content != 0)
        arena_give(&world->region, inode->content, inode->content_bytes);
    inode->content = content;
    inode->content_bytes = bytes + 1;

    uint64_t written = 0;
    file_truncate(world, file, 0);
    file_append(world, file, bytes, &written);
    file_settle(world, file);
    return FILE_OK;
}

enum file_error text_file_write(struct world *world, uint32_t file, const char *contents)
{
    assert(strlen(contents) <= TEXT_FILE_BYTES_MAX);
    return text_file_replace(world, file, 0, contents);
}

enum file_error text_file_append(struct world *world, uint32_t file, const char *more)
{
    size_t bytes = 0;
    text_file_contents(world, file, &bytes);
    return text_file_replace(world, file, bytes, more);
}
