/* Reads what a container runs, which is its entrypoint followed by its command. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/project.h"
#include "lab/tools/import/project/compose/start_script.h"

static void append_command_word(struct flag **flags, uint32_t *count, char *word, uint32_t line,
                                uint32_t column)
{
    *ARRAY_PUSH(*flags, *count) = (struct flag){word, line, column};
}

static void replace_newlines_with_spaces(char *text)
{
    for (char *c = text; *c; c++)
        if (*c == '\n')
            *c = ' ';
}

/* Compose treats a newline as a blank, but one in quotes reaches the container's shell. */
static void replace_unquoted_newlines(char *text)
{
    char quote = 0;
    for (char *c = text; *c; c++) {
        if (*c == '\\' && quote != '\'' && c[1] && c[1] != '\n')
            c++;
        else if (*c == quote)
            quote = 0;
        else if (!quote && strchr("\"'", *c))
            quote = *c;
        else if (!quote && *c == '\n')
            *c = ' ';
    }
}

/* A string is split as a shell would split it, whereas each item of a list is one word. */
static void append_yaml_command_words(const struct compose *compose, yaml_value value,
                                      struct flag **flags, uint32_t *count)
{
    const struct yaml *yaml = compose->yaml;
    const char *text = yaml_text(yaml, value);
    uint32_t line = yaml_line(yaml, value), column = yaml_column(yaml, value), split_count = 0;
    for (yaml_value i = text ? 0 : yaml_first(yaml, value); i; i = yaml_next(yaml, i))
        if (yaml_text(yaml, i))
            append_command_word(flags, count, xstrdup(yaml_text(yaml, i)), yaml_line(yaml, i),
                                yaml_column(yaml, i));
    if (!text)
        return;
    char *one_line = xstrdup(text);
    replace_unquoted_newlines(one_line);
    struct flag *split = flags_split(one_line, line, column, &split_count);
    for (uint32_t i = 0; i < split_count; i++)
        append_command_word(flags, count, split[i].text, line, column);
    free(split);
    free(one_line);
}

static struct flag *read_entrypoint_and_command(const struct compose *compose,
                                                const struct compose_service *service,
                                                uint32_t *count)
{
    struct flag *flags = NULL;
    *count = 0;
    append_yaml_command_words(compose, compose_at(compose, service, "entrypoint"), &flags, count);
    append_yaml_command_words(compose, compose_at(compose, service, "command"), &flags, count);
    return flags;
}

/* Returns the index of the script in a command such as `sh -e -c "redis-server"`, or 0. */
static uint32_t find_script_word(const struct flag *flags, uint32_t count)
{
    if (count == 0 || !word_listed(path_base(flags[0].text), "sh bash ash dash"))
        return 0;
    for (uint32_t i = 1; i + 1 < count && flags[i].text[0] == '-'; i++)
        if (flags[i].text[1] != '-' && strchr(flags[i].text, 'c'))
            return i + 1;
    return 0;
}

static struct flag *read_container_words(const struct compose *compose,
                                         const struct compose_service *service, uint32_t *count)
{
    return service->pod ? flags_split(service->command, service->line, 1, count)
                        : read_entrypoint_and_command(compose, service, count);
}

/* In `sh -c SCRIPT NAME ARGUMENT...`, "$@" stands for the arguments. `name` may be `end`. This
 * frees the script, and returns a new one. */
static char *expand_script_arguments(char *script, const struct flag *name, const struct flag *end)
{
    char *expanded;
    size_t bytes;
    FILE *to = or_abort(open_memstream(&expanded, &bytes));
    for (const char *at = script; *at;) {
        const size_t quotes = strncmp(at, "\"$@\"", 4) == 0;
        if (strncmp(at + quotes, "$@", 2) != 0) {
            fputc(*at++, to);
            continue;
        }

        at += 2 + 2 * quotes;
        for (ptrdiff_t i = 1; i < end - name; i++)
            fprintf(to, strchr(name[i].text, '\'') ? " \"%s\"" : " '%s'", name[i].text);
    }
    if (fclose(to) != 0)
        abort();
    free(script);
    return expanded;
}

char *compose_shell_script(const struct compose *compose, const struct compose_service *service)
{
    uint32_t count;
    struct flag *flags = read_container_words(compose, service, &count);
    const uint32_t index = find_script_word(flags, count);
    char *script = NULL;
    if (index > 0) {
        struct variables container = service->environment;
        container.keep_unknown = true;
        /* A pod's words were joined, so its script is everything after the shell's option. */
        const char *option = service->pod ? strstr(service->command, flags[index - 1].text) : NULL;
        const char *source = option ? option + strlen(flags[index - 1].text) : flags[index].text;
        char *expanded = variables_expand(&container, source);
        script = expanded ? expanded : xstrdup(source);
        if (!service->pod)
            script = expand_script_arguments(script, flags + index + 1, flags + count);
    }
    flags_free(flags, count);
    return script;
}

struct flag *compose_split_command(const struct compose *compose,
                                   const struct compose_service *service, uint32_t *count)
{
    struct flag *flags = NULL;
    if (service->process) {
        for (*count = 0; *count < service->process->word_count;) {
            const struct flag *word = &service->process->words[*count];
            append_command_word(&flags, count, xstrdup(word->text), word->line, word->column);
        }
        return flags;
    }
    flags = read_container_words(compose, service, count);
    char *script = *count > 2 ? compose_shell_script(compose, service) : NULL;
    if (!script)
        return flags;
    uint32_t split_count;
    replace_newlines_with_spaces(script);
    /* The server may be the argument of an unknown program, such as wait-for-it.sh. */
    const char *server = strstr(script, "redis-server");
    struct flag *split =
        flags_split(server ? server : script, flags[2].line, flags[2].column, &split_count);
    free(script);
    flags_free(flags, *count);
    *count = split_count;
    return split;
}

void compose_command_read(const struct compose *compose, struct compose_service *service)
{
    free(service->command);
    uint32_t count;
    size_t bytes;
    FILE *to = or_abort(open_memstream(&service->command, &bytes));
    struct flag *flags = read_entrypoint_and_command(compose, service, &count);
    for (uint32_t i = 0; i < count; i++)
        fprintf(to, "%s ", flags[i].text);
    flags_free(flags, count);
    if (fclose(to) != 0)
        abort();
    /* A long string is often wrapped between an option and its value. */
    const yaml_value command = compose_at(compose, service, "command");
    if (yaml_text(compose->yaml, command ? command : compose_at(compose, service, "entrypoint")))
        replace_newlines_with_spaces(service->command);
}
