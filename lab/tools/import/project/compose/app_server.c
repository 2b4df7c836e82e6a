/*
 * Finds an app server's process and thread counts in its command, its environment, uWSGI's ini file
 * or Puma's configuration file.
 */
#include "lab/tools/import/project/compose/app_server.h"

#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/common/project.h"
#include "sim/engine/ascii.h"

#define COUNT_MAX    1000U
#define PUMA_THREADS 5U /* The default on the standard Ruby interpreter. */

/* Returns what follows an option in the command, a variable or the Dockerfile, or NULL. */
static const char *option_of(const struct compose_service *service, const char *option)
{
    const char *at = strstr(service->command, option);
    for (uint32_t i = service->environment.count; i > 0 && !at; i--)
        if ((at = strstr(service->environment.rows[i - 1].value, option)) != NULL)
            service->environment.rows[i - 1].is_consumed = true;
    at = at ? at : strstr(service->image_command, option);
    return at ? at + strlen(option) : NULL;
}

/* Returns the number after one of the options or, if none is present, the value of the variable.
 * Returns `fallback` if the number is missing or out of range. */
static unsigned long count_of(const struct compose_service *service, const char *options,
                              const char *variable, unsigned long fallback)
{
    char option[32] = " ";
    const char *at = NULL;
    while (!at && text_list_next(&options, option + 1, sizeof option - 1))
        at = option_of(service, option);
    at = at || !variable ? at : compose_variable(service, variable);
    unsigned long count = at ? strtoul(at + strspn(at, " ="), NULL, 10) : 0;
    return count > 0 && count <= COUNT_MAX ? count : fallback;
}

/* A count of 0 means that it is unknown. */
struct concurrency {
    unsigned long workers, threads;
    struct source_line source;
    char *path; /* The server's own configuration file, or NULL. */
};

/* Reads a file of the image, whose working directory is taken to be the build context. */
static char *read_server_config(const struct compose *compose,
                                const struct compose_service *service, const char *argument,
                                struct concurrency *concurrency)
{
    char name[256] = "";
    sscanf(argument + strspn(argument, " ="), ASCII_SCAN_WORD(255), name);
    concurrency->path = name[0] == '/' ? compose_mounted(service, name)
                        : service->context && !strstr(name, "..")
                            ? path_join(service->context, name)
                            : NULL;
    return concurrency->path ? document_text(compose, 0, "", concurrency->path, true) : NULL;
}

/* Returns what follows `name` on the last line that starts with it, or NULL. */
static const char *find_setting(const char *text, const char *name, uint32_t *number)
{
    const char *concurrency = NULL, *line;
    size_t bytes, length = strlen(name);
    for (uint32_t i = 1; text && (line = import_line(&text, &bytes)) != NULL; i++) {
        line += strspn(line, " \t");
        if (strncmp(line, name, length) == 0 && line[length] && strchr(" \t=(", line[length])) {
            concurrency = line + length + strspn(line + length, " \t=(");
            *number = i;
        }
    }
    return concurrency;
}

static unsigned long count_parse(const char *text)
{
    char *end;
    unsigned long count = strtoul(text, &end, 10);
    end += strspn(end, " ");
    return count <= COUNT_MAX && *end != '*' && *end != '+' ? count : 0;
}

static void read_uwsgi_settings(const struct compose *compose,
                                const struct compose_service *service, const char *command,
                                struct concurrency *concurrency)
{
    const char *ini = strstr(command, ".ini"), *value;
    while (ini && ini > command && !strchr(" =", ini[-1]))
        ini--;
    ini = ini ? ini : compose_variable(service, "UWSGI_INI");
    char *text = ini ? read_server_config(compose, service, ini, concurrency) : NULL;
    uint32_t line = 0;
    /* uWSGI starts one process with one thread, unless a file that was not read says otherwise. */
    concurrency->workers = concurrency->threads =
        text || !(ini || import_has(command, ".y|.xml|.json|.sh|emperor|$"));
    /* uWSGI reads the environment first, and the last value wins. */
    concurrency->workers = count_of(service, "", "UWSGI_PROCESSES",
                                    count_of(service, "", "UWSGI_WORKERS", concurrency->workers));
    concurrency->threads = count_of(service, "", "UWSGI_THREADS", concurrency->threads);
    if ((value = find_setting(text, "processes", &line)) != NULL ||
        (value = find_setting(text, "workers", &line)) != NULL)
        concurrency->workers = count_parse(value);
    if ((value = find_setting(text, "threads", &line)) != NULL)
        concurrency->threads = count_parse(value);
    concurrency->source =
        line ? (struct source_line){concurrency->path, line} : concurrency->source;
    concurrency->workers =
        count_of(service, "--processes --workers -p", NULL, concurrency->workers);
    concurrency->threads = count_of(service, "--threads", NULL, concurrency->threads);
    free(text);
}

/* Evaluates a number, a local variable, or ENV.fetch("NAME") with a number as its default. */
static unsigned long ruby_count(const struct compose_service *service, const char *text,
                                const char *value, bool follows_variables)
{
    char line[256] = "", name[64] = "";
    sscanf(value, " %255[^\n#]", line);
    int used = 0;
    const char *env = strstr(line, "ENV");
    if (env && sscanf(env, "%*[^\"']%*c%63[A-Z_0-9]%n", name, &used) == 1) {
        const char *set = compose_variable(service, name), *rest = env + used;
        return count_parse(set ? set : rest + strspn(rest, "\"'),]{| "));
    }
    if (follows_variables && sscanf(line, "%63[a-z_]", name) == 1 &&
        (value = find_setting(text, name, &(uint32_t){0})) != NULL)
        return ruby_count(service, text, value, false);
    return count_parse(line);
}

static void read_puma_settings(const struct compose *compose, const struct compose_service *service,
                               struct concurrency *concurrency)
{
    const char *config_path = option_of(service, " -C "), *value;
    config_path = config_path ? config_path : option_of(service, " --config");
    char *text = read_server_config(compose, service, config_path ? config_path : "config/puma.rb",
                                    concurrency);
    uint32_t line = 0;
    concurrency->workers = count_of(service, "", "WEB_CONCURRENCY", 1);
    concurrency->threads = count_of(service, "", "PUMA_MAX_THREADS",
                                    count_of(service, "", "MAX_THREADS", text ? PUMA_THREADS : 0));
    if ((value = find_setting(text, "workers", &line)) != NULL)
        concurrency->workers = value[0] == '0' ? 1 : ruby_count(service, text, value, true);
    if ((value = find_setting(text, "threads", &line)) != NULL) {
        /* The maximum follows the first comma outside parentheses. */
        const char *max = value;
        for (int depth = 0; *max && *max != '\n' && (*max != ',' || depth > 0); max++)
            depth += (*max == '(') - (*max == ')');
        concurrency->threads = ruby_count(service, text, *max == ',' ? max + 1 : value, true);
    }
    concurrency->source =
        line ? (struct source_line){concurrency->path, line} : concurrency->source;
    concurrency->workers = count_of(service, "--workers -w", NULL, concurrency->workers);
    value = option_of(service, " -t ");
    value = value ? value : option_of(service, " --threads ");
    if (value)
        concurrency->threads =
            count_parse(value[strcspn(value, ": ")] == ':' ? strchr(value, ':') + 1 : value);
    free(text);
}

static void apply_thread_count(struct compose *compose, struct component_settings *settings,
                               const char *runtime, const struct concurrency *concurrency)
{
    char number[24];
    unsigned long total = concurrency->workers * concurrency->threads;
    if (total == 0) {
        import_assume_setting(compose->import, "maxThreads",
                              TR("maxThreads=200 and a pool of 10 connections are assumed "
                                 "for a server whose configuration was not read.",
                                 "maxThreads=200: 설정을 읽지 못한 서버는 스레드 "
                                 "200개와 커넥션 10개를 사용합니다."));
        import_unknown_fact(compose->import, "maxThreads", NULL, concurrency->source,
                            TR("the number of threads was not found", "스레드 수를 찾지 못함"));
        return;
    }
    snprintf(number, sizeof number, "%lu", total);
    component_settings_try(settings, "maxThreads", number);
    if (total > 10) /* Each thread has its own connection. */
        component_settings_try(settings, "maximumPoolSize", number);
    import_fact(compose->import, FACT_RUNTIME, NULL, concurrency->source, "%s", runtime);
    import_fact(
        compose->import, "maxThreads", NULL, concurrency->source,
        TR("%s: workers %lu, threads per worker %lu", "%s: 워커 %lu개, 워커당 스레드 %lu개"),
        runtime, concurrency->workers, concurrency->threads);
}

void app_server_import_settings(struct compose *compose, const struct compose_service *service,
                                struct component_settings *settings)
{
    const char *command = service->command[0] ? service->command : service->image_command;
    const struct source_line source = service->command[0]
                                          ? compose_source(compose, service, "command")
                                          : service->image_command_source;
    char number[24];
    bool is_async = import_has(command, "uvicorn|gevent|eventlet|daphne|hypercorn|tornado");
    /* Without -c, gunicorn still loads the configuration file in its working directory. */
    char *config = path_join(service->context ? service->context : "/", "gunicorn.conf.py");
    bool is_gunicorn = strstr(command, "gunicorn") && !import_has(command, " -c | --config") &&
                       !(service->context && import_is_file(compose->import, config));
    free(config);
    unsigned long workers = count_of(service, "--workers -w", "WEB_CONCURRENCY", 1);
    /* An image that starts from Node may only build its assets with it. */
    bool is_other = import_has_word(command, "go|python|gunicorn|uwsgi|ruby|bundle|puma|java|php");
    if (is_async || (!is_other && (import_has_word(service->base, "node") ||
                                   import_has_word(command, "node|npm|yarn|pnpm")))) {
        snprintf(number, sizeof number, "%lu", is_async ? workers : 1);
        component_settings_try(settings, is_async ? "model" : "stack",
                               is_async ? "eventloop" : "node");
        component_settings_try(settings, "loops", number);
        import_fact(compose->import, FACT_RUNTIME, NULL, source, is_async ? "asgi" : "node");
        return;
    }
    const char *runtime = is_gunicorn ? "gunicorn" : strstr(command, "uwsgi") ? "uwsgi" : "puma";
    struct concurrency concurrency = {.workers = workers,
                                      .source = source.file ? source : service->source};
    if (is_gunicorn)
        concurrency.threads = count_of(service, "--threads", NULL, 1);
    else if (strstr(command, "uwsgi"))
        read_uwsgi_settings(compose, service, command, &concurrency);
    else if (import_has_word(command, "puma|rails"))
        read_puma_settings(compose, service, &concurrency);
    apply_thread_count(compose, settings, runtime, &concurrency);
    free(concurrency.path);
}
