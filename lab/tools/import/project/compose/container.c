/* Reads the environment variables that a compose file gives to a service's container. */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/project/compose/file.h"
#include "lab/tools/import/common/quotes.h"

#define MAX_ENVIRONMENT_MERGES 8u

/* A variable without a value gets it from the same source as the file's own ${NAME} references. */
static void add_container_variable(const struct compose *compose, struct variables *to,
                                   yaml_value item, const char *name, const char *value)
{
    if (yaml_merge_of(compose->yaml, item) == YAML_RESETS) {
        for (uint32_t i = 0; i < to->count; i++)
            if (strcmp(to->rows[i].name, name) == 0)
                to->rows[i].name[0] = to->rows[i].value[0] = 0;
        return;
    }
    if (!value)
        value = variables_find(document_of(compose, item)->variables, name);
    if (!value)
        return;
    variables_add(to, name, value);
    to->rows[to->count - 1].file = document_of(compose, item)->path;
    to->rows[to->count - 1].line = yaml_line(compose->yaml, item);
}

/* Reads either a map, including the maps that it merges, or a list of NAME=VALUE. */
static void read_environment(const struct compose *compose, struct variables *to,
                             yaml_value environment, unsigned merges)
{
    const struct yaml *yaml = compose->yaml;
    bool is_map = yaml_is_map(yaml, environment);
    for (yaml_value i = yaml_first(yaml, environment); i && is_map; i = yaml_next(yaml, i)) {
        if (strcmp(yaml_key(yaml, i), "<<") != 0 || merges == MAX_ENVIRONMENT_MERGES)
            continue;
        if (yaml_is_map(yaml, i))
            read_environment(compose, to, i, merges + 1);
        /* The first map of a list wins, so it is read last. */
        for (yaml_value done = 0; yaml_is_list(yaml, i) && done != yaml_first(yaml, i);) {
            yaml_value j = yaml_first(yaml, i);
            while (yaml_next(yaml, j) != done)
                j = yaml_next(yaml, j);
            read_environment(compose, to, j, merges + 1);
            done = j;
        }
    }
    for (yaml_value i = yaml_first(yaml, environment); i; i = yaml_next(yaml, i)) {
        const char *text = yaml_text(yaml, i), *equals = text && !is_map ? strchr(text, '=') : NULL;
        char name[128];
        if (is_map && strcmp(yaml_key(yaml, i), "<<") != 0)
            add_container_variable(compose, to, i, yaml_key(yaml, i), text);
        if (is_map || !text)
            continue;
        snprintf(name, sizeof name, "%.*s", (int)strcspn(text, "="), text);
        add_container_variable(compose, to, i, name, equals ? equals + 1 : NULL);
    }
}

/* Reads one `env_file` entry, which is either FILE or {path: FILE, required: false, format:
 * raw}. */
static void read_env_file(struct compose *compose, struct compose_service *service, yaml_value file)
{
    const struct yaml *yaml = compose->yaml;
    bool is_map = yaml_is_map(yaml, file);
    const char *file_name = yaml_text(yaml, is_map ? yaml_at(yaml, file, "path") : file);
    const char *required = is_map ? yaml_text(yaml, yaml_at(yaml, file, "required")) : NULL;
    bool silent = required && strcmp(required, "false") == 0;
    if (!file_name)
        return;
    char *path = document_path(compose, file, file_name);
    char *text = path ? document_text(compose, file, service->name, path, silent) : NULL;
    if (!path && !silent)
        document_report_missing(compose, file, service->name, file_name);
    if (text) {
        struct variables *environment = &service->environment;
        uint32_t first = environment->count;
        /* The shell and .env fill in the file's own ${NAME}. */
        environment->outer = document_of(compose, file)->variables;
        environment->uses_shell = true;
        typographic_quotes_strip_lines(compose->import, (struct source_line){path, 1}, text);
        variables_read(environment, text);
        environment->outer = NULL;
        environment->uses_shell = false;
        variables_add(&compose->env_files, path, "");
        for (uint32_t i = first; i < environment->count; i++)
            environment->rows[i].file = compose->env_files.rows[compose->env_files.count - 1].name;
    } else {
        service->unread_variables =
            (struct source_line){document_of(compose, file)->path, yaml_line(yaml, file)};
    }
    free(text);
    free(path);
}

void container_read(struct compose *compose, struct compose_service *service)
{
    const struct yaml *yaml = compose->yaml;
    for (uint32_t i = compose_levels(compose, service, "env_file"); i > 0; i--) {
        yaml_value files = yaml_at(yaml, service->levels[i - 1], "env_file");
        bool is_list = files && yaml_is_list(yaml, files);
        if (files && !is_list)
            read_env_file(compose, service, files);
        for (yaml_value j = is_list ? yaml_first(yaml, files) : 0; j; j = yaml_next(yaml, j))
            read_env_file(compose, service, j);
    }
    for (uint32_t i = compose_levels(compose, service, "environment"); i > 0; i--) {
        yaml_value environment = yaml_at(yaml, service->levels[i - 1], "environment");
        if (environment)
            read_environment(compose, &service->environment, environment, 0);
    }
}

const char *compose_variable(const struct compose_service *service, const char *name)
{
    for (uint32_t i = 0; i < service->environment.count; i++)
        if (strcmp(service->environment.rows[i].name, name) == 0)
            service->environment.rows[i].is_consumed = true;
    return variables_find(&service->environment, name);
}

struct source_line compose_variable_source(const struct compose_service *service,
                                           const struct variable *variable)
{
    return variable->file ? (struct source_line){variable->file, variable->line} : service->source;
}
