/*
 * A Redis server's configuration file, which it reads at startup. CONFIG REWRITE writes the file,
 * and `tell MACHINE cat` and `is_grep` show it.
 */
#include <string.h>

#include "sim/redis/config.h"
#include "sim/redis/replication/repl.h"

#define CONFIG_FILE_BYTES 2048u

/* --- CONFIG REWRITE --------------------------------------------------------------------------- */

/* Copies one running setting to the file that the next start reads. */
void config_keep(struct world *world, uint32_t id, unsigned place)
{
    uint64_t value = parameter_get(world, id, place);
    bool is_text = store_parameters[place].unit == UNIT_TEXT;
    if (is_text)
        value = string_take(world, string_at(world, (ref)value));
    uint64_t *values = arena_at(&world->region, component_at(world, id)->file);
    uint64_t old_value = values[place];
    if (is_text && value == 0)
        return;
    values[place] = value;
    if (is_text)
        string_give(world, (ref)old_value);
}

/* The new file is written next to the old one, so the old one survives if the disk has no room. */
static enum file_error check_disk_space(struct world *world, uint32_t id)
{
    uint64_t written;
    uint32_t file = file_create(world, id, "redis.conf.tmp");
    if (file == 0)
        return FILE_FAILED;
    enum file_error error = file_append(world, file, CONFIG_FILE_BYTES, &written);
    file_remove(world, file);
    return error;
}

enum file_error config_rewrite(struct world *world, uint32_t id)
{
    enum file_error error = check_disk_space(world, id);
    if (error != FILE_OK) {
        component_log(world, id,
                      error == FILE_FULL ? "CONFIG REWRITE failed: No space left on device"
                                         : "CONFIG REWRITE failed: Input/output error");
        return error;
    }
    for (unsigned i = 0; i < STORE_PARAMETERS; i++)
        config_keep(world, id, i);
    component_log(world, id, "CONFIG REWRITE executed with success.");
    return FILE_OK;
}

bool config_has_file(const struct world *world, uint32_t id)
{
    return parameter_text(world, id, STORE_CONFIG_FILE)[0] != '\0';
}

/* --- cat, grep -------------------------------------------------------------------------------- */

/* As CONFIG REWRITE writes it: 2gb, 100mb, 1500 (rewriteConfigFormatMemory). */
void config_append_memory(struct text *text, uint64_t bytes)
{
    static const char *const units[] = {"", "kb", "mb", "gb"};
    unsigned unit = 0;
    for (; unit < 3 && bytes != 0 && bytes % 1024 == 0; unit++)
        bytes /= 1024;
    text_printf(text, "%" PRIu64 "%s", bytes, units[unit]);
}

static void format_config_line(const struct world *world, uint32_t id, unsigned index,
                               struct text *line)
{
    const uint64_t *file = arena_at(&world->region, component_at(world, id)->file);
    const struct parameter *parameter = &store_parameters[index];
    const char *value = parameter->unit == UNIT_TEXT ? string_at(world, (ref)file[index]) : "";
    text_clear(line);
    if (!store_is_redis_setting(index) || index == STORE_RDB_KEY_SAVE_DELAY ||
        (index == STORE_REPLICAOF && value[0] == '\0'))
        return;
    text_printf(line, "%s ", parameter->name);
    size_t name_end = line->used;
    if (parameter->unit == UNIT_REDIS)
        config_append_memory(line, file[index]);
    else
        parameter_add(line, world, parameter, file[index]);
    if (line->used == name_end)
        text_add(line, "\"\"");
    if (index == STORE_REPLICAOF)
        text_printf(line, " %u", store_port(world, repl_component(world, value)));
}

/* Returns the Redis server on this machine that uses the file, or 0. */
static uint32_t find_config_file_owner(const struct world *world, uint32_t machine,
                                       const char *path)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (component_at(world, id)->machine == machine && path[0] != '\0' &&
            strcmp(parameter_text(world, id, STORE_CONFIG_FILE), path) == 0)
            return id;
    return 0;
}

bool store_tell_machine(const struct world *world, uint32_t machine, const struct command *words,
                        struct text *answer)
{
    const char *tool = command_word(words, 0);
    bool is_cat = strcmp(tool, "cat") == 0 && words->count == 2;
    bool is_grep = strcmp(tool, "grep") == 0 && words->count == 3;
    const char *path = command_word(words, is_cat ? 1 : 2),
               *pattern = is_grep ? command_word(words, 1) : "";
    if (!is_cat && !is_grep)
        return false;
    uint32_t id = find_config_file_owner(world, machine, path);
    for (unsigned i = 0; id != 0 && i < STORE_PARAMETERS; i++) {
        char line_buffer[COMMAND_BYTES];
        struct text line = TEXT(line_buffer);
        format_config_line(world, id, i, &line);
        if (line.used != 0 && strstr(line_buffer, pattern) != NULL)
            text_printf(answer, "%s\n", line_buffer);
    }
    if (id == 0)
        text_printf(answer, "%s: %s: No such file or directory\n", tool, path);
    return true;
}
