/* Follows the commands of a Redis container's script. See start_script.h. */
#include "lab/tools/import/project/compose/start_script.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/project.h"
#include "lab/tools/import/project/compose/shell_syntax.h"

#define SCRIPT_FILES_MAX  32U
#define SCRIPT_GROUPS_MAX 8U
#define SCRIPT_PATH_BYTES 512
/* Without a limit, a script that appends a file to itself would double it with each command. */
#define SCRIPT_CONTENT_MAX_BYTES (1U << 20)

/* The content of a file or a pipe. */
struct shell_content {
    char *text; /* NULL if nothing was written. */
    size_t bytes;
    bool is_unknown;
};

struct script_reader {
    const struct compose *compose;
    const struct compose_service *service;
    struct start_script *script;
    char directory[SCRIPT_PATH_BYTES];
    struct {
        char path[SCRIPT_PATH_BYTES];
        struct shell_content content;
    } files[SCRIPT_FILES_MAX];
    struct shell_content input, output, groups[SCRIPT_GROUPS_MAX];
    uint32_t file_count, group_count;
    int branch_depth;
    bool follows_condition;
};

static void shell_content_add(struct shell_content *to, const char *text, size_t bytes)
{
    if (to->bytes + bytes > SCRIPT_CONTENT_MAX_BYTES) {
        to->is_unknown = true;
        return;
    }
    to->text = xrealloc(to->text, to->bytes + bytes + 1);
    memcpy(to->text + to->bytes, text, bytes);
    to->bytes += bytes;
    to->text[to->bytes] = 0;
}

static void shell_content_append(struct shell_content *to, const struct shell_content *from)
{
    shell_content_add(to, from->text ? from->text : "", from->bytes);
    to->is_unknown |= from->is_unknown;
}

static void shell_content_clear(struct shell_content *content)
{
    free(content->text);
    *content = (struct shell_content){0};
}

/* --- Files --- */

static void script_resolve_path(const struct script_reader *reader, const char *name,
                                char path[SCRIPT_PATH_BYTES])
{
    if (name[0] == '/')
        snprintf(path, SCRIPT_PATH_BYTES, "%s", name);
    else
        snprintf(path, SCRIPT_PATH_BYTES, "%.250s%s%.250s", reader->directory,
                 path_base(reader->directory)[0] ? "/" : "",
                 strncmp(name, "./", 2) == 0 ? name + 2 : name);
}

static struct shell_content *script_find_written(struct script_reader *reader, const char *name)
{
    char path[SCRIPT_PATH_BYTES];
    script_resolve_path(reader, name, path);
    for (uint32_t i = 0; i < reader->file_count; i++)
        if (strcmp(reader->files[i].path, path) == 0)
            return &reader->files[i].content;
    return NULL;
}

static void script_read_file(struct script_reader *reader, const char *name,
                             struct shell_content *to)
{
    char path[SCRIPT_PATH_BYTES];
    const struct shell_content *written = script_find_written(reader, name);
    if (written) {
        shell_content_append(to, written);
        return;
    }
    script_resolve_path(reader, name, path);
    char *text = compose_container_file_read(reader->compose, reader->service, path);
    if (text)
        shell_content_add(to, text, strlen(text));
    else
        to->is_unknown = true;
    free(text);
}

/* The official images have no configuration file, so only a mount or a build can provide one. */
static bool script_may_find_file(const struct script_reader *reader, const char *path)
{
    const struct compose_service *service = reader->service;
    for (uint32_t i = 0; i < service->mount_count; i++)
        if (strcmp(service->mounts[i].target, path) == 0)
            return true;
    return strncmp(path, "/tmp/", 5) != 0 &&
           (service->context || import_has(service->image, "bitnami|redis-stack"));
}

static void script_write_file(struct script_reader *reader, const char *name,
                              const struct shell_content *content, bool appends)
{
    struct shell_content *file = script_find_written(reader, name);
    if (!file && reader->file_count < SCRIPT_FILES_MAX) {
        char *path = reader->files[reader->file_count].path;
        file = &reader->files[reader->file_count].content;
        script_resolve_path(reader, name, path);
        if (appends)
            script_read_file(reader, name, file);
        file->is_unknown = file->is_unknown && script_may_find_file(reader, path);
        reader->file_count++;
    }
    if (!file)
        return;
    if (!appends)
        shell_content_clear(file);
    shell_content_append(file, content);
    file->is_unknown |= reader->branch_depth > 0 || reader->follows_condition;
}

/* --- Programs --- */

/* Adds one character or escape sequence, and returns the position after it. */
static const char *shell_content_add_escaped(struct shell_content *to, const char *at)
{
    static const char letters[] = "ntr\\\"", bytes[] = "\n\t\r\\\"";
    const char *letter = at[0] == '\\' && at[1] ? strchr(letters, at[1]) : NULL;
    shell_content_add(to, letter ? &bytes[letter - letters] : at, 1);
    return at + (letter ? 2 : 1);
}

/* Debian's sh expands escape sequences even without -e. */
static void script_echo(struct shell_content *to, char *const *word, char *const *end)
{
    bool ends_line = true;
    for (; word < end && word_listed(*word, "-e -n -E -en -ne"); word++)
        ends_line = ends_line && !strchr(*word, 'n');
    for (; word < end; word++) {
        for (const char *at = *word; *at;)
            at = shell_content_add_escaped(to, at);
        shell_content_add(to, " ", word + 1 < end);
    }
    shell_content_add(to, "\n", ends_line);
}

/* printf repeats its format until it has used every argument. */
static void script_printf(struct shell_content *to, char *const *word, char *const *end)
{
    word += word < end && strcmp(*word, "--") == 0;
    const char *format = word < end ? *word++ : "";
    char *const *first;
    do {
        first = word;
        for (const char *at = format; *at;) {
            if (*at != '%' || !at[1]) {
                at = shell_content_add_escaped(to, at);
                continue;
            }
            to->is_unknown |= !strchr("sbdiu%", at[1]);
            if (at[1] == '%')
                shell_content_add(to, "%", 1);
            else
                for (const char *value = word < end ? *word++ : ""; *value;)
                    value = shell_content_add_escaped(to, value);
            at += 2;
        }
    } while (word > first && word < end);
}

static void script_cat(struct script_reader *reader, char *const *word, char *const *end)
{
    if (word == end)
        shell_content_append(&reader->output, &reader->input);
    for (; word < end; word++)
        if (strcmp(*word, "-") == 0)
            shell_content_append(&reader->output, &reader->input);
        else
            script_read_file(reader, *word, &reader->output);
}

static void script_tee(struct script_reader *reader, char *const *word, char *const *end)
{
    const bool appends = word < end && word_listed(*word, "-a --append");
    for (word += appends; word < end; word++)
        script_write_file(reader, *word, &reader->input, appends);
    shell_content_append(&reader->output, &reader->input);
}

static void script_copy(struct script_reader *reader, const char *from, const char *to)
{
    char path[SCRIPT_PATH_BYTES];
    struct shell_content content = {0};
    script_read_file(reader, from, &content);
    /* The target may be a file or a folder, and only the path that exists will be read. */
    script_write_file(reader, to, &content, false);
    snprintf(path, sizeof path, "%s%s%s", to, path_base(to)[0] ? "/" : "", path_base(from));
    script_write_file(reader, path, &content, false);
    shell_content_clear(&content);
}

static void script_start_redis(struct script_reader *reader, char *const *word, char *const *end)
{
    struct start_script *script = reader->script;
    if (script->process_count == START_SCRIPT_PROCESSES_MAX ||
        (word + 1 < end && word_listed(word[1], "-v --version")))
        return;
    struct redis_process *process = &script->processes[script->process_count++];
    const uint32_t line = compose_source(reader->compose, reader->service, "command").line;
    const struct shell_content *config = NULL;
    if (word + 1 < end)
        config = strcmp(word[1], "-") == 0 ? &reader->input : script_find_written(reader, word[1]);
    process->is_config_unknown = config && config->is_unknown;
    if (config && !config->is_unknown)
        process->config = xstrdup(config->text ? config->text : "");
    process->is_sentinel = import_has(path_base(*word), "sentinel");
    process->is_conditional = reader->branch_depth > 0 || reader->follows_condition;
    process->words = xcalloc((size_t)(end - word), sizeof *process->words);
    for (; word < end; word++) {
        process->words[process->word_count++] = (struct flag){xstrdup(*word), line, 1};
        process->is_sentinel |= strcmp(*word, "--sentinel") == 0;
    }
}

static void script_follow_program(struct script_reader *reader, char *const *word, char *const *end)
{
    const char *program = path_base(*word);
    char path[SCRIPT_PATH_BYTES];
    if (command_line_is(program)) {
        script_start_redis(reader, word, end);
    } else if (strcmp(program, "echo") == 0) {
        script_echo(&reader->output, word + 1, end);
    } else if (strcmp(program, "printf") == 0) {
        script_printf(&reader->output, word + 1, end);
    } else if (strcmp(program, "cat") == 0) {
        script_cat(reader, word + 1, end);
    } else if (strcmp(program, "tee") == 0) {
        script_tee(reader, word + 1, end);
    } else if (word_listed(program, "cp mv") && end - word > 2) {
        script_copy(reader, end[-2], end[-1]);
    } else if (strcmp(program, "cd") == 0) {
        script_resolve_path(reader, end[-1], path);
        memcpy(reader->directory, path, sizeof path);
    } else if (word_listed(program, "{ (") && reader->group_count < SCRIPT_GROUPS_MAX) {
        reader->group_count++;
    } else if (word_listed(program, "} )") && reader->group_count > 0) {
        shell_content_append(&reader->output, &reader->groups[--reader->group_count]);
        shell_content_clear(&reader->groups[reader->group_count]);
    } else if (!word_listed(program, ": true")) {
        reader->output.is_unknown = true;
        for (; word_listed(program, "sed perl") && word < end; word++)
            if (**word == '-' && strchr(*word, 'i'))
                script_write_file(reader, end[-1], &reader->output, true);
    }
}

/* Skips keywords, assignments and the programs that only start another program. */
static char *const *script_skip_prefixes(struct script_reader *reader, char *const *word,
                                         char *const *end)
{
    for (; word < end; word++) {
        reader->branch_depth += word_listed(*word, "if case for while until");
        reader->branch_depth -= word_listed(*word, "fi esac done");
        if (word_listed(*word, "gosu su-exec") && word + 1 < end)
            word++;
        else if (!strchr(*word, '=') &&
                 !word_listed(path_base(*word),
                              "then else do exec nohup env setsid sh bash -c docker-entrypoint.sh"))
            break;
    }
    return word;
}

/* Returns true for `[ -e FILE ] ||` or `[ ! -e FILE ] &&` if the container starts without that
 * file, because the next command then certainly runs at the first start. */
static bool script_finds_file_missing(struct script_reader *reader, char *const *word,
                                      char *const *end, enum shell_operator next)
{
    char path[SCRIPT_PATH_BYTES];
    if (end - word < 3 || !word_listed(*word, "[ [[ test") || reader->follows_condition)
        return false;

    const bool is_negated = strcmp(word[1], "!") == 0;
    end -= strcmp(*word, "test") != 0;
    word += 1 + is_negated;
    if (end - word != 2 || !word_listed(word[0], "-e -f -s") || strchr(word[1], '$') ||
        next != (is_negated ? SHELL_OPERATOR_SEQUENCE : SHELL_OPERATOR_OR))
        return false;

    script_resolve_path(reader, word[1], path);
    char *mounted = compose_mounted(reader->service, path);
    const bool may_exist =
        mounted || script_find_written(reader, word[1]) || script_may_find_file(reader, path);
    free(mounted);
    return !may_exist;
}

static void script_follow_command(struct script_reader *reader,
                                  const struct simple_command *command)
{
    char *const *end = command->words + command->count;
    char *const *word = script_skip_prefixes(reader, command->words, end);
    if (command->here_text) {
        shell_content_add(&reader->input, command->here_text, strlen(command->here_text));
        shell_content_add(&reader->input, "\n", 1);
    } else if (command->input_path) {
        script_read_file(reader, command->input_path, &reader->input);
    }
    if (word < end)
        script_follow_program(reader, word, end);
    shell_content_clear(&reader->input);
    /* After a test, `&&` is a branch as well. */
    const bool is_test = word < end && word_listed(*word, "[ [[ test grep");
    if (command->output_path)
        script_write_file(reader, command->output_path, &reader->output, command->appends);
    else if (command->next == SHELL_OPERATOR_PIPE)
        shell_content_append(&reader->input, &reader->output);
    else if (reader->group_count > 0)
        shell_content_append(&reader->groups[reader->group_count - 1], &reader->output);
    shell_content_clear(&reader->output);
    reader->follows_condition = (command->next == SHELL_OPERATOR_OR || is_test) &&
                                !script_finds_file_missing(reader, word, end, command->next);
    if (command->next == SHELL_OPERATOR_BACKGROUND && reader->script->process_count > 0)
        reader->script->processes[reader->script->process_count - 1].is_background = true;
}

struct start_script *start_script_read(const struct compose *compose,
                                       const struct compose_service *service, const char *text)
{
    struct script_reader reader = {
        .compose = compose, .service = service, .script = xcalloc(1, sizeof *reader.script)};
    struct shell_cursor cursor = {.at = text};
    struct simple_command command = {0};
    text_add(&TEXT(reader.directory),
             service->working_directory[0] ? service->working_directory : "/data");
    while (simple_command_next(&cursor, &command))
        if (command.count > 0 || command.output_path)
            script_follow_command(&reader, &command);
    for (uint32_t i = 0; i < reader.file_count; i++)
        shell_content_clear(&reader.files[i].content);
    for (uint32_t i = 0; i < reader.group_count; i++)
        shell_content_clear(&reader.groups[i]);
    shell_content_clear(&reader.input);
    return reader.script;
}

void start_script_free(struct start_script *script)
{
    for (uint32_t i = 0; script && i < script->process_count; i++) {
        flags_free(script->processes[i].words, script->processes[i].word_count);
        free(script->processes[i].config);
    }
    free(script);
}
