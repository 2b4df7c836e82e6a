/* Finds configuration files, and implements `edit`, into which sed -i, >> and tee are translated.
 */
#include "sim/shell_tools/config_files.h"

#include "sim/redis/config_file.h"
#include "sim/redis/store.h"
#include "sim/sentinel/sentinel_conf.h"
#include "sim/shell_tools/internal.h"

const char *config_files_path(const struct world *world, uint32_t id)
{
    const struct component *component = component_at(world, id);
    if (component->kind == KIND_STORE)
        return parameter_text(world, id, STORE_CONFIG_FILE);
    if (component->kind == KIND_SENTINEL &&
        shell_find_service(world, component->machine, "redis-sentinel") == id)
        return "/etc/redis/sentinel.conf";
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

uint64_t config_files_read(const struct world *world, uint32_t id, struct text *text)
{
    return component_at(world, id)->kind == KIND_STORE ? config_file_read(world, id, text)
                                                       : sentinel_conf_read(world, id, text);
}

static const char *edit_skip_lines(const char *at, uint64_t count)
{
    for (; *at != '\0' && count != 0; at++)
        count -= *at == '\n';
    return at;
}

/* `edit FILE LINE COUNT TEXT` replaces COUNT lines from LINE on. In TEXT, \n ends a line and \\ is
 * a backslash. */
bool shell_edit(const struct shell_run *run)
{
    char old[CONFIG_TEXT_BYTES], edited[CONFIG_TEXT_BYTES];
    struct text text = TEXT_CLEARED(edited);
    struct config_check check = {0};
    const char *path = command_word(run->words, 1);
    uint32_t id = config_files_find(run->world, run->machine, path);
    uint64_t line = 0, count = 0;
    if (run->words->count != 5 || id == 0 ||
        !shell_parse_number(command_word(run->words, 2), UINT32_MAX, &line) || line == 0 ||
        !shell_parse_number(command_word(run->words, 3), UINT32_MAX, &count))
        return false;
    config_files_read(run->world, id, &TEXT_CLEARED(old));
    const char *first = edit_skip_lines(old, line - 1);
    text_add_bytes(&text, old, (size_t)(first - old));
    for (const char *at = command_word(run->words, 4); *at != '\0'; at++) {
        bool is_escape = at[0] == '\\' && (at[1] == 'n' || at[1] == '\\');
        at += is_escape;
        text_add_char(&text, (char)(is_escape && *at == 'n' ? '\n' : *at));
    }
    text_add(&text, edit_skip_lines(first, count));
    if (text.cut || (text.used > CONFIG_EDIT_BYTES_MAX && text.used > strlen(old)))
        return error_set(run->error, ERROR_CONFIG_TOO_LARGE, 0, GROUPED(CONFIG_EDIT_BYTES_MAX));
    bool is_redis = component_at(run->world, id)->kind == KIND_STORE;
    if (is_redis)
        config_file_write(run->world, id, edited, &check);
    else
        sentinel_conf_write(run->world, id, edited, &check);
    if (check.refused[0] != '\0')
        return error_set(run->error, is_redis ? ERROR_REDIS_CONF_LINE : ERROR_SENTINEL_CONF_LINE, 0,
                         check.refused);
    return true;
}
