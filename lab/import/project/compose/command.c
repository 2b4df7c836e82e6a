/* Reads what a container runs, which is its entrypoint followed by its command. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/import/project/compose/file.h"

static void append_command_word(struct flag **flags, uint32_t *count, char *word, uint32_t line,
                                uint32_t column)
{
    *flags = plan_grow_array(*flags, *count, sizeof **flags);
    (*flags)[(*count)++] = (struct flag){word, line, column};
}

static void replace_newlines_with_spaces(char *text)
{
    for (char *c = text; *c; c++)
        if (*c == '\n')
            *c = ' ';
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
    replace_newlines_with_spaces(one_line);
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

/* Tests for a command such as `sh -c "redis-server --appendonly yes"`. */
static bool is_shell_invocation(const struct flag *flags, uint32_t count)
{
    const char *slash = count > 2 ? strrchr(flags[0].text, '/') : NULL;
    const char *name = count > 2 ? (slash ? slash + 1 : flags[0].text) : "";
    return (strcmp(name, "sh") == 0 || strcmp(name, "bash") == 0) && flags[1].text[0] == '-' &&
           strchr(flags[1].text, 'c');
}

struct flag *compose_split_command(const struct compose *compose,
                                   const struct compose_service *service, uint32_t *count)
{
    struct flag *flags = read_entrypoint_and_command(compose, service, count);
    if (service->pod)
        flags = flags_split(service->command, service->line, 1, count);
    if (!is_shell_invocation(flags, *count))
        return flags;
    uint32_t split_count;
    struct variables container = service->environment;
    container.keep_unknown = true;
    /* A pod's words were joined, so its script is everything after the shell's option. */
    const char *option = service->pod ? strstr(service->command, flags[1].text) : NULL;
    const char *source = option ? option + strlen(flags[1].text) : flags[2].text;
    char *expanded = variables_expand(&container, source);
    char *script = expanded ? expanded : xstrdup(source);
    replace_newlines_with_spaces(script);
    /* The server may follow other commands, such as `echo ... > x.conf &&`. */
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
}
