/* See file_read.h. */
#include "sim/shell_tools/file_read.h"

#include "sim/shell_tools/config_files.h"
#include "sim/shell_tools/file_change.h"

/* The bytes are generated while the console waits. */
#define FILE_READ_BYTES_MAX (64 * MIB)

static const struct error_code file_read_unsupported = {
    .message = {{"`{0}` cannot be read here; use a text file, or a Redis data file of up to 64 MiB",
                 "`{0}`: 읽을 수 없는 파일입니다. 텍스트 파일이나 64 MiB 이하의 Redis 데이터 "
                 "파일을 지정하세요"}}};

struct tree_entry file_read_find(const struct shell_run *run, const char *name)
{
    return file_tree_find((struct file_tree){run->world, run->machine}, run->directory, name);
}

const char *file_read_error(const struct shell_run *run, const struct tree_entry *entry)
{
    const struct file_operand file = {{run->world, run->machine}, *entry, ""};
    if (entry->source == TREE_NONE)
        return NO_SUCH_FILE;
    if (!file_change_permits(&(struct file_change){.run = run}, &file, FILE_READ))
        return PERMISSION_DENIED;
    if (tree_entry_is_directory(entry))
        return "Is a directory";
    if (machine_state_of(run->world, run->machine)->disk.fails)
        return "Input/output error";
    return NULL;
}

bool file_read_check(const struct shell_run *run, const struct tree_entry *entry, const char *name)
{
    const char *error = file_read_error(run, entry);
    if (error != NULL)
        text_printf(run->text, "%s: %s: %s\n", command_word(run->words, 0), name, error);
    return error == NULL;
}

bool file_read_bytes(const struct shell_run *run, const struct tree_entry *entry, byte_sink *sink,
                     void *user)
{
    if (entry->attributes.format == DATA_TEXT && entry->source == TREE_DISK) {
        size_t bytes = 0;
        const char *contents = text_file_contents(run->world, entry->id, &bytes);
        sink(user, contents, bytes);
        return true;
    }

    if (entry->attributes.format == DATA_TEXT) {
        char contents[CONFIG_TEXT_BYTES];
        config_files_open(run->world, run->machine, entry->path, &TEXT_CLEARED(contents));
        sink(user, contents, strlen(contents));
        return true;
    }

    if (entry->source == TREE_DISK && entry->attributes.format > DATA_FOLDER &&
        file_at(run->world, entry->id)->length <= FILE_READ_BYTES_MAX &&
        real_file_read(run->world, entry->id, sink, user))
        return true;
    return error_set(run->error, &file_read_unsupported, 0, entry->path);
}
