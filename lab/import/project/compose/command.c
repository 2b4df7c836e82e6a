/* What a container runs: the words of its entrypoint and its command. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/import/project/compose/file.h"

static void flag_add(struct flag **flags, uint32_t *count, char *words, uint32_t line,
                     uint32_t column)
{
    *flags = plan_more(*flags, *count, sizeof **flags);
    (*flags)[(*count)++] = (struct flag){words, line, column};
}

/* A text is split as by a shell, a list has its words. */
static void words_add(const struct compose *compose, yaml_value value, struct flag **flags,
                      uint32_t *count)
{
    const struct yaml *yaml = compose->yaml;
    const char *text = yaml_text(yaml, value);
    uint32_t line = yaml_line(yaml, value), column = yaml_column(yaml, value), more = 0;
    for (yaml_value i = text ? 0 : yaml_first(yaml, value); i; i = yaml_next(yaml, i))
        if (yaml_text(yaml, i))
            flag_add(flags, count, xstrdup(yaml_text(yaml, i)), yaml_line(yaml, i),
                     yaml_column(yaml, i));
    char *one_line = text ? xstrdup(text) : NULL;
    for (char *c = one_line; c && *c; c++)
        if (*c == '\n')
            *c = ' ';
    struct flag *split = text ? flags_split(one_line, line, column, &more) : NULL;
    for (uint32_t i = 0; i < more; i++)
        flag_add(flags, count, split[i].words, line, column);
    free(split);
    free(one_line);
}

/* sh -c "redis-server --appendonly yes": what the shell gets. */
static bool is_shell(const struct flag *flags, uint32_t count)
{
    const char *slash = count > 2 ? strrchr(flags[0].words, '/') : NULL;
    const char *name = count > 2 ? (slash ? slash + 1 : flags[0].words) : "";
    return (strcmp(name, "sh") == 0 || strcmp(name, "bash") == 0) && flags[1].words[0] == '-' &&
           strchr(flags[1].words, 'c');
}

struct flag *compose_command(const struct compose *compose, const struct compose_service *service,
                             uint32_t *count)
{
    struct flag *flags = NULL;
    *count = 0;
    words_add(compose, compose_at(compose, service, "entrypoint"), &flags, count);
    words_add(compose, compose_at(compose, service, "command"), &flags, count);
    if (service->pod)
        flags = flags_split(service->command, service->line, 1, count);
    if (!is_shell(flags, *count))
        return flags;
    uint32_t inner;
    struct variables container = service->environment;
    container.keep_unknown = true;
    /* A pod's words were joined, so its script is everything after the shell's option. */
    const char *option = service->pod ? strstr(service->command, flags[1].words) : NULL;
    const char *words = option ? option + strlen(flags[1].words) : flags[2].words;
    char *expanded = variables_expand(&container, words);
    char *script = expanded ? expanded : xstrdup(words);
    for (char *c = script; *c; c++)
        if (*c == '\n')
            *c = ' ';
    const char *server = strstr(script, "redis-server"); /* behind `echo ... > x.conf &&` */
    struct flag *split =
        flags_split(server ? server : script, flags[2].line, flags[2].column, &inner);
    free(script);
    flags_free(flags, *count);
    *count = inner;
    return split;
}

void compose_command_read(const struct compose *compose, struct compose_service *service)
{
    free(service->command);
    struct flag *flags = NULL;
    uint32_t count = 0;
    size_t bytes;
    FILE *to = or_abort(open_memstream(&service->command, &bytes));
    words_add(compose, compose_at(compose, service, "entrypoint"), &flags, &count);
    words_add(compose, compose_at(compose, service, "command"), &flags, &count);
    for (uint32_t i = 0; i < count; i++)
        fprintf(to, "%s ", flags[i].words);
    flags_free(flags, count);
    if (fclose(to) != 0)
        abort();
}
