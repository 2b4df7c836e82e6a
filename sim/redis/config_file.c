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

/* These settings exist in the file, but are not parameters of the component. */
enum startup_option { STARTUP_DIR, STARTUP_DBFILENAME, STARTUP_PROTECTED_MODE, STARTUP_OPTIONS };
static const struct {
    const char *name, *initial;
} startup_options[] = {{"dir", "/"}, {"dbfilename", "dump.rdb"}, {"protected-mode", "yes"}};

enum config_use { CONFIG_TEST, CONFIG_SAVE, CONFIG_START };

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
    const struct store *store = store_at(world, id);
    return !store->config_has_error && config_inode_error(&store->config_inode, FILE_READ) == NULL;
}

bool config_file_has_directory(const struct world *world, uint32_t id)
{
    const ref text = store_at(world, id)->config_text;
    for (struct config_line line = {.next = string_at(world, text)}; config_line_next(&line);)
        if (line.words.count != 0 && config_line_is(&line, 0, "dir"))
            return true;
    return text == 0;
}

bool config_file_denies_machine(const struct world *world, uint32_t id, uint32_t machine)
{
    const struct component *server = component_at(world, id);
    return server->kind == KIND_STORE && store_at(world, id)->is_protected &&
           server->machine != machine;
}

void config_file_append_running(struct text *text, const struct world *world, uint32_t id,
                                const char *name)
{
    if (text_same_key(name, "dir"))
        store_append_directory(text, world, id);
    else if (text_same_key(name, "dbfilename"))
        text_add(text, store_dump_name(world, id));
    else if (text_same_key(name, "protected-mode") && store_at(world, id)->is_protected)
        text_add(text, "yes");
    else
        text_add(text, config_fixed_value(name));
}

bool config_file_matches_startup(const struct world *world, uint32_t id)
{
    const ref text = store_at(world, id)->config_text;
    for (unsigned i = 0; text != 0 && i < STARTUP_OPTIONS; i++) {
        char running[FILE_PATH_BYTES], saved[FILE_PATH_BYTES];
        config_file_append_running(&TEXT_CLEARED(running), world, id, startup_options[i].name);
        text_add(&TEXT(saved), startup_options[i].initial);
        for (struct config_line line = {.next = string_at(world, text)}; config_line_next(&line);)
            if (line.words.count == 2 && config_line_is(&line, 0, startup_options[i].name) &&
                !config_line_is(&line, 1, ". ./"))
                config_line_join(&TEXT_CLEARED(saved), &line, 1);

        for (size_t bytes = strlen(saved); bytes > 1 && saved[bytes - 1] == '/'; bytes--)
            saved[bytes - 1] = '\0';
        if (strcmp(saved, running) != 0 &&
            !(i == STARTUP_PROTECTED_MODE && text_same_key(saved, running)))
            return false;
    }
    return true;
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
    char startup[STARTUP_OPTIONS][FILE_PATH_BYTES / 2];
    uint64_t values[STORE_PARAMETERS]; /* The parser owns the strings among them. */
};

static int config_file_find_setting(const struct config_line *line)
{
    for (int i = 0; i < STARTUP_OPTIONS; i++)
        if (config_line_is(line, 0, startup_options[i].name))
            return STORE_PARAMETERS + i;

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

/* Redis changes its directory at this line, so the directory must exist by then. */
static void config_parse_directory(struct config_parser *parser, const struct config_line *line)
{
    const struct world *world = parser->world;
    const char *value = command_word(&line->words, 1);
    if (config_line_is(line, 1, ". ./"))
        return;

    size_t bytes = strlen(value);
    while (bytes > 1 && value[bytes - 1] == '/')
        bytes--;
    struct text path = TEXT(parser->startup[STARTUP_DIR]);
    text_add_bytes(&path, value, bytes);

    char home[FILE_PATH_BYTES], running[FILE_PATH_BYTES];
    store_append_home(&TEXT(home), world, parser->id);
    store_append_directory(&TEXT(running), world, parser->id);
    if (strcmp(path.at, "/") == 0 || strcmp(path.at, home) == 0 || strcmp(path.at, running) == 0)
        return;

    /* Only a directory that the user has made can hold Redis's files, unlike one of Debian's. */
    const uint32_t file = file_find_path(world, component_at(world, parser->id)->machine, path.at);
    if (path.cut || value[0] != '/' ||
        list_has("/etc /etc/redis /home /mnt /opt /root /srv /tmp /var /var/backups /var/lib "
                 "/var/lib/redis /var/log/redis /var/tmp",
                 path.at))
        config_check_refuse(parser->check, line);
    else if (file == 0)
        config_check_fail(parser->check, line, "No such file or directory");
    else if (file_at(world, file)->attributes.format != DATA_FOLDER)
        config_check_fail(parser->check, line, "Not a directory");
}

static void config_parse_startup(struct config_parser *parser, const struct config_line *line,
                                 int option)
{
    const char *value = command_word(&line->words, 1);
    if (line->words.count != 2)
        config_check_fail(parser->check, line, "wrong number of arguments");
    else if (option == STARTUP_DIR)
        config_parse_directory(parser, line);
    else if (option == STARTUP_PROTECTED_MODE && !config_line_is(line, 1, "yes no"))
        config_check_fail(parser->check, line, "argument must be 'yes' or 'no'");
    else if (strpbrk(value, "/\\") != NULL)
        config_check_fail(parser->check, line, "dbfilename can't be a path, just a filename");
    else if (value[strspn(value, ".")] == '\0' || strlen(value) >= sizeof parser->startup[0] ||
             strncmp(value, "appendonly", strlen("appendonly")) == 0)
        config_check_refuse(parser->check, line);
    else
        text_add(&TEXT(parser->startup[option]), value);
}

static void config_parser_start(const struct config_parser *parser)
{
    store_set_data_paths(parser->world, parser->id, parser->startup[STARTUP_DIR],
                         parser->startup[STARTUP_DBFILENAME]);
    store_at(parser->world, parser->id)->is_protected =
        text_same_key(parser->startup[STARTUP_PROTECTED_MODE], "yes");
}

/* With CONFIG_SAVE, the values become those of the next start unless a line is refused. */
static void config_file_parse(struct world *world, uint32_t id, const char *text,
                              enum config_use use, struct config_check *check)
{
    struct config_parser parser = {.world = world, .id = id, .check = check};
    struct error error;
    for (unsigned i = 0; i < STARTUP_OPTIONS; i++)
        text_add(&TEXT(parser.startup[i]), startup_options[i].initial);
    for (unsigned i = 0; i < STORE_PARAMETERS; i++)
        if (i != STORE_OUTPUT_BUFFER_LIMIT) /* An empty list means the defaults. */
            parameter_parse(world, &store_parameters[i], store_parameters[i].initial,
                            &parser.values[i], &error);
    for (struct config_line line = {.next = text}; config_line_next(&line);) {
        int index = config_file_find_setting(&line);
        if (line.words.count == 0)
            config_check_fail(check, &line, line.error);
        else if (index >= STORE_PARAMETERS)
            config_parse_startup(&parser, &line, index - STORE_PARAMETERS);
        else if (index >= 0)
            config_parse_setting(&parser, &line, (unsigned)index);
        else if (config_line_is(&line, 0, "sentinel"))
            config_check_fail(check, &line, "sentinel directive while not in sentinel mode");
        else
            config_check_fixed(check, &line);
    }

    uint64_t *file = arena_at(&world->region, component_at(world, id)->file);
    bool is_cluster = parser.values[STORE_CLUSTER_ENABLED] != 0;
    if (is_cluster && *string_at(world, (ref)parser.values[STORE_REPLICAOF]) != '\0')
        config_check_fail(check, NULL, "replicaof directive not allowed in cluster mode");
    if (use == CONFIG_START && check->error[0] == '\0')
        config_parser_start(&parser);

    for (unsigned i = 0; i < STORE_PARAMETERS; i++) {
        if (use == CONFIG_SAVE && check->refused[0] == '\0' && store_is_redis_setting(i) &&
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
    config_file_parse(world, id, text, CONFIG_SAVE, check);
    if (check->refused[0] != '\0')
        return;
    config_file_save(world, id, text);
    store_at(world, id)->config_has_error = check->error[0] != '\0';
}

void config_file_test(struct world *world, uint32_t id, const char *text,
                      struct config_check *check)
{
    config_file_parse(world, id, text, CONFIG_TEST, check);
}

static struct config_check config_file_recheck(struct world *world, uint32_t id,
                                               enum config_use use)
{
    struct store *store = store_at(world, id);
    struct config_check check = {0};
    if (store->config_text != 0)
        config_file_parse(world, id, string_at(world, store->config_text), use, &check);
    store->config_has_error = check.error[0] != '\0';
    return check;
}

bool config_file_check(struct world *world, uint32_t id)
{
    if (!config_inode_check(world, id, &store_at(world, id)->config_inode,
                            parameter_text(world, id, STORE_CONFIG_FILE)))
        return false;

    store_at(world, id)->is_protected = 0; /* This is the value in an unedited file. */
    const struct config_check check = config_file_recheck(world, id, CONFIG_START);
    return config_check_report(world, id, &check);
}

/* --- CONFIG REWRITE --------------------------------------------------------------------------- */

static void config_file_append_option(const struct config_rewriter *rewriter, struct text *text,
                                      unsigned option, uint32_t index, bool is_new)
{
    if (option < STORE_PARAMETERS) {
        config_file_append_setting(rewriter, text, option, index, is_new);
        return;
    }

    char value[FILE_PATH_BYTES];
    option -= STORE_PARAMETERS;
    config_file_append_running(&TEXT(value), rewriter->world, rewriter->id,
                               startup_options[option].name);
    if (index != 0 || (is_new && strcmp(value, startup_options[option].initial) == 0))
        return;

    const char *quote = strchr(value, ' ') != NULL ? "\"" : "";
    text_printf(text, "%s %s%s%s\n", startup_options[option].name, quote, value, quote);
}

static void config_file_rewrite(struct world *world, uint32_t id, const bool *selected)
{
    enum { OPTION_COUNT = STORE_PARAMETERS + STARTUP_OPTIONS };
    static_assert(OPTION_COUNT <= CONFIG_OPTIONS_MAX, "each setting is an option");
    bool given[OPTION_COUNT] = {false};
    if (selected != NULL)
        selected = memcpy(given, selected, STORE_PARAMETERS * sizeof *given);

    const struct config_rewriter rewriter = {
        world, id, selected, OPTION_COUNT, config_file_find_setting, config_file_append_option};
    char text[CONFIG_TEXT_BYTES];
    config_text_rewrite(&TEXT_CLEARED(text), string_at(world, store_at(world, id)->config_text),
                        &rewriter);
    config_file_save(world, id, text);
    config_file_recheck(world, id, CONFIG_TEST);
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
    store_at(world, id)->config_inode = (struct config_inode){0};
    redis_log_warning(world, id, "CONFIG REWRITE executed with success.");
    return FILE_OK;
}

bool config_has_file(const struct world *world, uint32_t id)
{
    return parameter_text(world, id, STORE_CONFIG_FILE)[0] != '\0';
}
