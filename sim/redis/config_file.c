/*
 * A Redis server's configuration file. The component's `file` values are always what the text
 * means. The text itself is stored only after the first edit or CONFIG REWRITE, and until then it
 * is generated from those values.
 */
#include "sim/redis/config_file.h"

#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/redis/config.h"
#include "sim/redis/persistence/data_files.h"
#include "sim/redis/replication/repl.h"
#include "sim/redis/server_log.h"

#define CONFIG_FILE_BYTES 2048u

uint64_t config_file_value(const struct world *world, uint32_t id, unsigned parameter)
{
    const uint64_t *values = arena_at(&world->region, component_at(world, id)->file);
    return values[parameter];
}

uint32_t config_file_master(const struct world *world, uint32_t id)
{
    return repl_component(world,
                          string_at(world, (ref)config_file_value(world, id, STORE_REPLICAOF)));
}

bool config_file_is_valid(const struct world *world, uint32_t id)
{
    return !store_at(world, id)->config_has_error;
}

/* --- From values to text ---------------------------------------------------------------------- */

/* As CONFIG REWRITE writes it: 2gb, 100mb, 1500 (rewriteConfigFormatMemory). */
void config_append_memory(struct text *text, uint64_t bytes)
{
    static const char *const units[] = {"", "kb", "mb", "gb"};
    unsigned unit = 0;
    for (; unit < 3 && bytes != 0 && bytes % 1024 == 0; unit++)
        bytes /= 1024;
    text_printf(text, "%" PRIu64 "%s", bytes, units[unit]);
}

static void config_file_append_setting(const struct config_rewriter *rewriter, struct text *text,
                                       unsigned option, uint32_t index, bool is_new)
{
    const struct world *world = rewriter->world;
    const struct parameter *parameter = &store_parameters[option];
    uint64_t number = config_file_value(world, rewriter->id, option);
    /* A cluster node keeps its master in nodes.conf instead. */
    bool names_master = option == STORE_REPLICAOF &&
                        config_file_value(world, rewriter->id, STORE_CLUSTER_ENABLED) == 0;
    uint32_t master = names_master ? config_file_master(world, rewriter->id) : 0;
    char value[COMMAND_BYTES];
    if (index != 0 || !store_is_redis_setting(option) || (option == STORE_REPLICAOF && master == 0))
        return;
    if (master != 0)
        text_printf(&TEXT(value), "%s %u",
                    component_at(world, component_at(world, master)->machine)->name,
                    store_port(world, master));
    else if (parameter->unit == UNIT_REDIS)
        config_append_memory(&TEXT(value), number);
    else
        parameter_add(&TEXT_CLEARED(value), world, parameter, number);
    if (is_new && strcmp(value, parameter->initial) == 0)
        return;
    /* The lab's parameter may leave out the class, but the file may not. */
    bool lacks_class = option == STORE_OUTPUT_BUFFER_LIMIT && ascii_is_digit(value[0]);
    text_printf(text, "%s %s%s\n", parameter->name, lacks_class ? "replica " : "",
                value[0] != '\0' ? value : "\"\"");
}

uint64_t config_file_read(const struct world *world, uint32_t id, struct text *text)
{
    const struct store *store = store_at(world, id);
    const struct config_rewriter rewriter = {.world = world, .id = id};
    const char *fixed = "bind protected-mode dbfilename appenddirname appendfilename";
    if (store->config_text != 0) {
        text_add(text, string_at(world, store->config_text));
        return store->config_modified_ns;
    }
    text_add(text, "dir ");
    store_append_directory(text, world, id);
    text_add_char(text, '\n');
    for (char name[NAME_BYTES]; text_list_next(&fixed, name, sizeof name);)
        text_printf(text, "%s %s\n", name, config_fixed_value(name));
    for (unsigned i = 0; i < STORE_PARAMETERS; i++) {
        if (i == STORE_REPLICAOF)
            text_add(text, "# replicaof <masterip> <masterport>\n");
        config_file_append_setting(&rewriter, text, i, 0, i == STORE_RDB_KEY_SAVE_DELAY);
    }
    return component_at(world, id)->began_ns;
}

/* --- From text to values ---------------------------------------------------------------------- */

struct config_parser {
    struct world *world;
    uint32_t id;
    struct config_check *check;
    bool has_save;
    uint64_t values[STORE_PARAMETERS]; /* The parser owns the strings among them. */
};

static int config_file_find_setting(const struct config_line *line)
{
    int index = parameter_find(&store_kind, command_word(&line->words, 0));
    return index >= 0 && index < STORE_PARAMETERS && store_is_redis_setting((unsigned)index) ? index
                                                                                             : -1;
}

static void config_parser_put(struct config_parser *parser, unsigned index, uint64_t value)
{
    if (store_parameters[index].unit == UNIT_TEXT)
        string_give(parser->world, (ref)parser->values[index]);
    parser->values[index] = value;
}

static void config_parse_replicaof(struct config_parser *parser, const struct config_line *line)
{
    struct world *world = parser->world;
    int64_t port;
    if (config_line_is(line, 1, "no") && config_line_is(line, 2, "one")) {
        config_parser_put(parser, STORE_REPLICAOF, string_take(world, ""));
        return;
    }
    if (!string_number(string_of(command_word(&line->words, 2)), &port) || port < 0 ||
        port > UINT16_MAX) {
        config_check_fail(parser->check, line, "Invalid master port");
        return;
    }
    uint32_t master = repl_resolve(world, parser->id, command_word(&line->words, 1), port);
    if (master == 0)
        config_check_refuse(parser->check, line);
    else
        config_parser_put(parser, STORE_REPLICAOF,
                          string_take(world, component_at(world, master)->name));
}

/* The last line wins, except that `save` rules and the limits of client classes add up. */
static void config_parse_setting(struct config_parser *parser, const struct config_line *line,
                                 unsigned index)
{
    char input[COMMAND_BYTES], error[sizeof parser->check->error];
    struct text text = TEXT_CLEARED(input);
    bool is_list = index == STORE_SAVE || index == STORE_OUTPUT_BUFFER_LIMIT;
    uint64_t value;
    if (!is_list && line->words.count != (index == STORE_REPLICAOF ? 3 : 2)) {
        config_check_fail(parser->check, line, "wrong number of arguments");
        return;
    }
    if (index == STORE_REPLICAOF) {
        config_parse_replicaof(parser, line);
        return;
    }
    if (index == STORE_OUTPUT_BUFFER_LIMIT ||
        (index == STORE_SAVE && parser->has_save && *command_word(&line->words, 1) != '\0')) {
        text_add(&text, string_at(parser->world, (ref)parser->values[index]));
        text_add(&text, text.used != 0 ? " " : "");
    }
    parser->has_save = parser->has_save || index == STORE_SAVE;
    config_line_join(&text, line, 1);
    if (!config_value(parser->world, parser->id, index, input, &value, &TEXT_CLEARED(error))) {
        config_check_fail(parser->check, line, error);
        return;
    }
    config_parser_put(parser, index, value);
    /* config_value starts from the running limits, but a file starts from the defaults. */
    if (index == STORE_OUTPUT_BUFFER_LIMIT)
        config_parser_put(parser, index, string_take(parser->world, input));
}

/* With `applies`, the values become those of the next start unless a line is refused. */
static void config_file_parse(struct world *world, uint32_t id, const char *text, bool applies,
                              struct config_check *check)
{
    struct config_parser parser = {.world = world, .id = id, .check = check};
    struct error error;
    char directory[2 * NAME_BYTES];
    store_append_directory(&TEXT(directory), world, id);
    for (unsigned i = 0; i < STORE_PARAMETERS; i++)
        if (i != STORE_OUTPUT_BUFFER_LIMIT) /* An empty list means the defaults. */
            parameter_parse(world, &store_parameters[i], store_parameters[i].initial,
                            &parser.values[i], &error);
    for (struct config_line line = {.next = text}; config_line_next(&line);) {
        int index = config_file_find_setting(&line);
        if (line.words.count == 0)
            config_check_fail(check, &line, line.error);
        else if (index >= 0)
            config_parse_setting(&parser, &line, (unsigned)index);
        else if (config_line_is(&line, 0, "sentinel"))
            config_check_fail(check, &line, "sentinel directive while not in sentinel mode");
        else if (!config_line_is(&line, 0, "dir"))
            config_check_fixed(check, &line);
        else if (line.words.count != 2 || strcmp(command_word(&line.words, 1), directory) != 0)
            config_check_refuse(check, &line);
    }
    uint64_t *file = arena_at(&world->region, component_at(world, id)->file);
    bool is_cluster = parser.values[STORE_CLUSTER_ENABLED] != 0;
    if (is_cluster && *string_at(world, (ref)parser.values[STORE_REPLICAOF]) != '\0')
        config_check_fail(check, NULL, "replicaof directive not allowed in cluster mode");
    for (unsigned i = 0; i < STORE_PARAMETERS; i++) {
        if (applies && check->refused[0] == '\0' && store_is_redis_setting(i) &&
            !(is_cluster && i == STORE_REPLICAOF)) {
            uint64_t old = file[i];
            file[i] = parser.values[i];
            parser.values[i] = old;
        }
        config_parser_put(&parser, i, 0);
    }
}

static void config_file_save(struct world *world, uint32_t id, const char *text)
{
    struct store *store = store_at(world, id);
    string_give(world, store->config_text);
    store->config_text = string_take(world, text);
    store->config_modified_ns = world->now_ns;
}

void config_file_write(struct world *world, uint32_t id, const char *text,
                       struct config_check *check)
{
    config_file_parse(world, id, text, true, check);
    if (check->refused[0] != '\0')
        return;
    config_file_save(world, id, text);
    store_at(world, id)->config_has_error = check->error[0] != '\0';
}

/* Only an edit can add an error, so a file that had none is not parsed again. */
static struct config_check config_file_recheck(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    struct config_check check = {0};
    if (store->config_has_error)
        config_file_parse(world, id, string_at(world, store->config_text), false, &check);
    store->config_has_error = check.error[0] != '\0';
    return check;
}

bool config_file_check(struct world *world, uint32_t id)
{
    const struct config_check check = config_file_recheck(world, id);
    return config_check_report(world, id, &check);
}

/* --- CONFIG REWRITE --------------------------------------------------------------------------- */

static void config_file_rewrite(struct world *world, uint32_t id, const bool *selected)
{
    _Static_assert(STORE_PARAMETERS <= CONFIG_OPTIONS_MAX, "each parameter is an option");
    const struct config_rewriter rewriter = {world,
                                             id,
                                             selected,
                                             STORE_PARAMETERS,
                                             config_file_find_setting,
                                             config_file_append_setting};
    char text[CONFIG_TEXT_BYTES];
    config_text_rewrite(&TEXT_CLEARED(text), string_at(world, store_at(world, id)->config_text),
                        &rewriter);
    config_file_save(world, id, text);
    config_file_recheck(world, id);
}

void config_file_was_set(struct world *world, uint32_t id, const bool *given)
{
    if (store_at(world, id)->config_text != 0)
        config_file_rewrite(world, id, given);
}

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
        redis_log_warning(world, id, "CONFIG REWRITE failed: %s", file_strerror(error));
        return error;
    }
    if (store_at(world, id)->config_text == 0) {
        char text[CONFIG_TEXT_BYTES];
        config_file_read(world, id, &TEXT(text));
        config_file_save(world, id, text);
    }
    for (unsigned i = 0; i < STORE_PARAMETERS; i++)
        config_keep(world, id, i);
    config_file_rewrite(world, id, NULL);
    redis_log_warning(world, id, "CONFIG REWRITE executed with success.");
    return FILE_OK;
}

bool config_has_file(const struct world *world, uint32_t id)
{
    return parameter_text(world, id, STORE_CONFIG_FILE)[0] != '\0';
}
