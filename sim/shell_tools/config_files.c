/* Finds configuration files, and implements `edit`, into which sed -i, >> and tee are translated.
 */
#include "sim/shell_tools/config_files.h"

#include "sim/balancer/nginx_package.h"
#include "sim/redis/config_file.h"
#include "sim/redis/store_state.h"
#include "sim/sentinel/sentinel_conf.h"
#include "sim/server/app/app.h"
#include "sim/shell_tools/file_change.h"

#define DEFAULTS_DIRECTORY "/etc/default"

static_assert(TEXT_FILE_BYTES_MAX < CONFIG_TEXT_BYTES, "one buffer holds either kind of file");

static const struct error_code config_not_writable = {
    .message = {{"`{0}` cannot be written; use /root, /tmp, or /etc/nginx after adding an nginx",
                 "`{0}`: 쓸 수 없는 경로입니다. /root, /tmp 또는 nginx를 추가한 호스트의 "
                 "/etc/nginx를 사용하세요"}}};
static const struct error_code config_write_failed = {
    .message = {{"cannot write `{0}`: {1}", "`{0}` 파일을 쓸 수 없습니다: {1}"}}};

const char *config_files_path(const struct world *world, uint32_t id)
{
    const struct component *component = component_at(world, id);
    if (component->kind == KIND_STORE)
        return parameter_text(world, id, STORE_CONFIG_FILE);
    if (component->kind == KIND_SENTINEL &&
        shell_find_service(world, component->machine, "redis-sentinel") == id)
        return SENTINEL_CONF_PATH;
    return "";
}

uint32_t config_files_find(const struct world *world, uint32_t machine, const char *path)
{
    for (uint32_t id = 0; *path != '\0' && (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_at(world, id)->machine == machine &&
            str_equals(config_files_path(world, id), path))
            return id;
    return 0;
}

/* Also finds a file by another spelling of its path. */
static uint32_t config_files_resolve(const struct world *world, uint32_t machine, const char *path)
{
    const uint32_t id = config_files_find(world, machine, path);
    if (id != 0)
        return id;

    char absolute[FILE_PATH_BYTES];
    file_tree_resolve(&TEXT(absolute), "/root", path);
    return config_files_find(world, machine, absolute);
}

uint64_t config_files_read(const struct world *world, uint32_t id, struct text *text)
{
    return component_at(world, id)->kind == KIND_STORE ? config_file_read(world, id, text)
                                                       : sentinel_conf_read(world, id, text);
}

struct config_inode *config_files_inode(const struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind == KIND_STORE)
        return &store_at(world, id)->config_inode;
    return sentinel_conf_inode(world, id);
}

/* A new file elsewhere, such as /etc/sysctl.conf, would seem to have an effect that it lacks. */
static bool config_files_may_create(struct file_tree tree, const struct tree_entry *entry)
{
    const struct tree_entry parent = file_tree_find(tree, entry->path, "..");
    if (entry->source != TREE_NONE || !tree_entry_is_directory(&parent))
        return false;
    if (parent.source == TREE_DISK && file_at(tree.world, parent.id)->owner == 0 &&
        !file_tree_contains("/etc", parent.path))
        return true;
    return file_tree_contains(DEFAULTS_DIRECTORY, parent.path) ||
           file_tree_contains(CRON_DAILY_DIRECTORY, parent.path) ||
           file_tree_contains(NGINX_DIRECTORY, parent.path) ||
           file_tree_contains("/etc/redis", parent.path) ||
           file_tree_contains("/root", parent.path) || file_tree_contains("/tmp", parent.path);
}

enum config_access config_files_open(const struct world *world, uint32_t machine, const char *path,
                                     struct text *text)
{
    const uint32_t id = config_files_resolve(world, machine, path);
    if (id != 0 && config_files_inode(world, id)->is_missing)
        return CONFIG_FILE_NEW;
    if (id != 0) {
        config_files_read(world, id, text);
        return CONFIG_FILE_EXISTS;
    }

    const struct file_tree tree = {world, machine};
    const struct tree_entry entry = file_tree_find(tree, "/root", path);
    if (entry.attributes.format == DATA_TEXT) {
        nginx_package_read(world, machine, entry.path, text);
        return CONFIG_FILE_EXISTS;
    }
    return config_files_may_create(tree, &entry) ? CONFIG_FILE_NEW : CONFIG_FILE_FIXED;
}

bool config_files_accepts(struct world *world, uint32_t id, const struct text *text,
                          struct error *error)
{
    char old[CONFIG_TEXT_BYTES];
    config_files_read(world, id, &TEXT_CLEARED(old));
    if (text->cut || (text->used > CONFIG_EDIT_BYTES_MAX && text->used > strlen(old)))
        return error_set(error, ERROR_CONFIG_TOO_LARGE, 0, GROUPED(CONFIG_EDIT_BYTES_MAX));

    struct config_check check = {0};
    bool is_redis = component_at(world, id)->kind == KIND_STORE;
    if (is_redis)
        config_file_test(world, id, text->at, &check);
    else
        check = sentinel_conf_test(world, id, text->at);
    if (check.refused[0] != '\0')
        return error_set(error, is_redis ? ERROR_REDIS_CONF_LINE : ERROR_SENTINEL_CONF_LINE, 0,
                         check.refused);
    return true;
}

static void config_files_write_redis(struct world *world, uint32_t id, const char *text)
{
    struct config_check check = {0};
    if (component_at(world, id)->kind == KIND_STORE)
        config_file_write(world, id, text, &check);
    else
        sentinel_conf_write(world, id, text, &check);
}

static bool config_files_save_redis(struct world *world, uint32_t id, const struct text *text,
                                    struct error *error)
{
    if (!config_files_accepts(world, id, text, error))
        return false;

    struct config_inode *inode = config_files_inode(world, id);
    if (inode->is_missing)
        *inode = (struct config_inode){
            .attributes = {DATA_TEXT, 0, 0644, FILE_USER_ROOT, FILE_USER_REDIS}};
    config_files_write_redis(world, id, text->at);
    return true;
}

void config_files_expose(struct world *world, uint32_t machine, const char *path)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const char *own_path = config_files_path(world, id);
        if (own_path[0] != '/' || !file_tree_contains(path, own_path) ||
            config_files_find(world, machine, own_path) != id ||
            config_files_inode(world, id)->is_missing)
            continue;

        char contents[TEXT_FILE_BYTES_MAX];
        const uint64_t modified_ns = config_files_read(world, id, &TEXT_CLEARED(contents));
        const uint32_t file = text_file_create(world, machine, own_path, DATA_TEXT);
        if (file == 0)
            return;
        if (text_file_write(world, file, contents) != FILE_OK) {
            file_remove(world, file);
            return;
        }

        file_at(world, file)->attributes = config_inode_attributes(config_files_inode(world, id));
        file_at(world, file)->modified_ns = modified_ns;
        config_files_inode(world, id)->is_missing = 1;
    }
}

void config_files_collect(struct world *world)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const char *path = config_files_path(world, id);
        if (path[0] == '\0' || !config_files_inode(world, id)->is_missing)
            continue;

        char old[CONFIG_TEXT_BYTES], contents[CONFIG_TEXT_BYTES] = "";
        const uint32_t machine = component_at(world, id)->machine;
        const uint32_t file = file_find_path(world, machine, path);
        if (file != 0) {
            nginx_package_read(world, machine, path, &TEXT(contents));
            *config_files_inode(world, id) =
                (struct config_inode){.attributes = file_at(world, file)->attributes};
            file_remove(world, file);
        }

        config_files_read(world, id, &TEXT_CLEARED(old));
        if (!str_equals(old, contents))
            config_files_write_redis(world, id, contents);
    }
}

/* A refused command must change nothing, so the disk must first have room for all that follows. */
static enum file_error config_files_write_text(struct world *world, uint32_t machine,
                                               const char *path, const char *contents)
{
    enum file_error error = disk_check_write(world, machine, UINT64_C(3) * TEXT_FILE_BYTES_MAX);
    if (error == FILE_OK && file_tree_contains(NGINX_DIRECTORY, path))
        error = nginx_package_store(world, machine);
    if (error != FILE_OK)
        return error;

    uint32_t file = file_find_path(world, machine, path);
    if (file == 0)
        file = text_file_create(world, machine, path, DATA_TEXT);
    return file == 0 ? FILE_FULL : text_file_write(world, file, contents);
}

bool config_files_save(struct world *world, uint32_t machine, const char *path,
                       const struct text *text, struct error *error)
{
    const uint32_t id = config_files_resolve(world, machine, path);
    if (id != 0)
        return config_files_save_redis(world, id, text, error);

    const struct file_tree tree = {world, machine};
    const struct tree_entry entry = file_tree_find(tree, "/root", path);
    if (entry.attributes.format != DATA_TEXT && !config_files_may_create(tree, &entry))
        return error_set(error, &config_not_writable, 0, path);
    if (text->cut || text->used > TEXT_FILE_BYTES_MAX)
        return error_set(error, ERROR_CONFIG_TOO_LARGE, 0, GROUPED(TEXT_FILE_BYTES_MAX));
    if (strlen(entry.path) > FILE_TREE_PATH_MAX ||
        (entry.source == TREE_NONE && file_change_count_user_files(tree) >= FILE_TREE_COPIES_MAX))
        return error_set(error, ERROR_PATH_LIMIT, 0, GROUPED(FILE_TREE_COPIES_MAX),
                         GROUPED(FILE_TREE_PATH_MAX));

    if (!app_check_edit(world, &(struct app_edit){machine, entry.path, text->at}, error))
        return false;

    const enum file_error failure = config_files_write_text(world, machine, entry.path, text->at);
    return failure == FILE_OK ||
           error_set(error, &config_write_failed, 0, path, file_strerror(failure));
}

void config_files_make_parent(struct world *world, uint32_t machine, const char *path)
{
    const struct file_tree tree = {world, machine};
    const struct tree_entry parent = file_tree_find(tree, path, "..");
    if (path[0] == '/' && parent.source == TREE_NONE && strlen(path) <= FILE_TREE_PATH_MAX &&
        file_change_count_user_files(tree) + 1 < FILE_TREE_COPIES_MAX &&
        (str_equals(parent.path, DEFAULTS_DIRECTORY) ||
         str_equals(parent.path, CRON_DAILY_DIRECTORY) ||
         str_equals(file_tree_find(tree, parent.path, "..").path, "/opt")))
        text_file_create(world, machine, parent.path, DATA_FOLDER);
}

void config_files_unescape(struct text *text, const char *word)
{
    for (const char *at = word; *at != '\0'; at++) {
        const bool is_escape = at[0] == '\\' && strspn(at + 1, "nt\\") != 0;
        at += is_escape;
        if (is_escape && *at == 'n')
            text_add_char(text, '\n');
        else if (is_escape && *at == 't')
            text_add_char(text, '\t');
        else
            text_add_char(text, *at);
    }
}

static const char *edit_skip_lines(const char *at, uint64_t count)
{
    for (; *at != '\0' && count != 0; at++)
        count -= *at == '\n';
    return at;
}

bool config_files_may_grow(const struct world *world, uint32_t machine, const char *path)
{
    return !file_tree_contains("/etc", path) && config_files_find(world, machine, path) == 0 &&
           app_find_reader(world, machine, path) == 0;
}

/* `edit FILE end TEXT` appends a part of a program's output to a file that exists. */
static bool edit_append(const struct shell_run *run)
{
    char more[COMMAND_BYTES];
    const char *path = command_word(run->words, 1);
    const uint32_t file = file_find_path(run->world, run->machine, path);
    if (file == 0 || file_at(run->world, file)->attributes.format != DATA_TEXT ||
        !config_files_may_grow(run->world, run->machine, path))
        return error_set(run->error, &config_not_writable, 0, path);

    config_files_unescape(&TEXT_CLEARED(more), command_word(run->words, 3));
    if (file_at(run->world, file)->length + strlen(more) > OUTPUT_FILE_BYTES_MAX)
        return error_set(run->error, ERROR_CONFIG_TOO_LARGE, 0, GROUPED(OUTPUT_FILE_BYTES_MAX));

    const enum file_error failure = text_file_append(run->world, file, more);
    return failure == FILE_OK ||
           error_set(run->error, &config_write_failed, 0, path, file_strerror(failure));
}

/* `edit FILE LINE COUNT TEXT` replaces COUNT lines from LINE on. A text that is too long for one
 * command starts in a swap file, which a further argument names, and which is then removed. */
bool shell_edit(const struct shell_run *run)
{
    if (run->words->count == 4 && str_equals(command_word(run->words, 2), "end"))
        return edit_append(run);

    char old[CONFIG_TEXT_BYTES], edited[CONFIG_TEXT_BYTES];
    struct text text = TEXT_CLEARED(edited);
    const char *path = command_word(run->words, 1);
    uint64_t line = 0, count = 0;
    const uint32_t swap = file_find_path(run->world, run->machine, command_word(run->words, 5));
    const bool has_swap = swap != 0 && file_at(run->world, swap)->attributes.format == DATA_TEXT;
    if (run->words->count != 5 + has_swap ||
        config_files_open(run->world, run->machine, path, &TEXT_CLEARED(old)) ==
            CONFIG_FILE_FIXED ||
        !shell_parse_number(command_word(run->words, 2), UINT32_MAX, &line) || line == 0 ||
        !shell_parse_number(command_word(run->words, 3), UINT32_MAX, &count))
        return false;

    const char *first = edit_skip_lines(old, line - 1);
    text_add_bytes(&text, old, (size_t)(first - old));
    if (has_swap)
        config_files_open(run->world, run->machine, command_word(run->words, 5), &text);
    config_files_unescape(&text, command_word(run->words, 4));
    text_add(&text, edit_skip_lines(first, count));
    if (!config_files_save(run->world, run->machine, path, &text, run->error))
        return false;

    if (has_swap)
        file_remove(run->world, swap);
    return true;
}
