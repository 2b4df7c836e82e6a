/* Finds the Redis servers and Sentinels that run in each container, and looks up their settings. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/tools/import/project/compose/start_script.h"
#include "lab/tools/import/project/compose/world.h"

/* `words` is a line of a configuration file if `prefix` is "", or a command line if it is "--". */
static void redis_setting_scan(const struct flag *words, uint32_t count, const char *prefix,
                               const char *names, char value[REDIS_SETTING_BYTES])
{
    for (uint32_t i = 0; i < count; i++) {
        char name[64];
        if (strncmp(words[i].text, prefix, strlen(prefix)) != 0)
            continue;
        const char *rest = words[i].text + strlen(prefix);
        if (!text_list_next(&rest, name, sizeof name) || !word_listed(name, names))
            continue;
        if (!text_list_next(&rest, value, REDIS_SETTING_BYTES) && i + 1 < count)
            snprintf(value, REDIS_SETTING_BYTES, "%s", words[i + 1].text);
    }
}

static void redis_setting_scan_text(const char *text, const char *prefix, const char *names,
                                    char value[REDIS_SETTING_BYTES])
{
    size_t bytes;
    for (const char *line; text && (line = import_line(&text, &bytes)) != NULL;) {
        uint32_t count;
        struct flag *words = flags_split(line, 1, 1, &count);
        redis_setting_scan(words, count, prefix, names, value);
        flags_free(words, count);
    }
}

const char *compose_redis_setting(const struct compose *compose,
                                  const struct compose_service *service, const char *names,
                                  char value[REDIS_SETTING_BYTES])
{
    uint32_t count;
    struct flag *words = compose_split_command(compose, service, &count);
    char *config = NULL;
    value[0] = 0;
    if (service->process && service->process->config)
        config = xstrdup(service->process->config);
    for (uint32_t i = 0; !config && i < count && words[i].text[0] != '-'; i++)
        if (strstr(words[i].text, ".conf"))
            config = compose_container_file_read(compose, service, words[i].text);
    redis_setting_scan_text(config, "", names, value);
    redis_setting_scan(words, count, "--", names, value);
    redis_setting_scan_text(variables_find(&service->environment, "REDIS_EXTRA_FLAGS"), "--", names,
                            value);
    free(config);
    flags_free(words, count);
    return value;
}

/* A process in the foreground keeps the script from reaching its next command. */
static bool process_blocks_script(const struct compose *compose,
                                  const struct compose_service *service,
                                  const struct redis_process *process)
{
    char value[REDIS_SETTING_BYTES];
    struct compose_service probe = *service;
    probe.process = process;
    return !process->is_background && !process->is_conditional && !process->is_config_unknown &&
           strcmp(compose_redis_setting(compose, &probe, "daemonize", value), "yes") != 0;
}

static void extra_process_add(struct compose *compose, struct compose_service *service,
                              const struct redis_process *process, bool is_reached)
{
    char name[PLAN_NAME_BYTES + 16];
    struct compose_service *added = NULL;
    snprintf(name, sizeof name, "%.20s-%s", service->name,
             process->is_sentinel ? "sentinel" : "redis");
    if (is_reached && !process->is_conditional && service->value && service->replicas == 1)
        added = compose_service_copy(compose, service, name);
    if (!added) {
        import_assume(compose->import,
                      is_reached
                          ? TR("The script of %s can start another process (%s), which is not "
                               "simulated.",
                               "%s의 스크립트가 실행할 수 있는 다른 프로세스(%s)는 시뮬레이션하지 "
                               "않습니다.")
                          : TR("The script of %s never starts %s, because an earlier server stays "
                               "in the foreground. Start that server with `&`.",
                               "%s의 스크립트는 앞의 서버가 포그라운드에 남아 있어 %s 프로세스를 "
                               "시작하지 못합니다. 앞의 서버를 `&`로 실행하세요."),
                      service->name, name);
        import_mark_untested(compose->import, name);
        return;
    }
    added->type = process->is_sentinel ? PART_SENTINEL : PART_STORE;
    added->process = process;
    added->container = service->container = service;
    import_assume(compose->import, "%s",
                  TR("Redis and Sentinel in one container are separate processes on one host. "
                     "Killing one leaves the other running, so kill both to stop the container.",
                     "한 컨테이너의 Redis와 Sentinel은 같은 호스트의 별도 프로세스입니다. 하나를 "
                     "종료해도 다른 하나는 동작하므로 컨테이너를 중지하려면 둘 다 종료하세요."));
}

/* The service keeps its name for the first Redis server, because that is what callers address. */
static void container_processes_assign(struct compose *compose, struct compose_service *service)
{
    const struct redis_process *first = service->script->processes, *last_reached = first,
                               *end = first + service->script->process_count;
    bool has_sentinel = false;
    if (first == end)
        return;
    service->process = first;
    for (const struct redis_process *process = first; process < end; process++)
        has_sentinel |= process->is_sentinel;
    if (!has_sentinel)
        return;
    while (last_reached + 1 < end && !process_blocks_script(compose, service, last_reached))
        last_reached++;
    for (const struct redis_process *process = first; process <= last_reached; process++)
        if (service->process->is_sentinel && !process->is_sentinel)
            service->process = process;
    service->type = service->process->is_sentinel ? PART_SENTINEL : PART_STORE;
    for (const struct redis_process *process = first; process < end; process++) {
        const bool is_alternative = process->is_conditional && service->process->is_conditional &&
                                    process->is_sentinel == service->process->is_sentinel;
        if (process != service->process && !is_alternative)
            extra_process_add(compose, service, process, process <= last_reached);
    }
}

void compose_redis_processes_find(struct compose *compose)
{
    const uint32_t declared = compose->service_count;
    for (uint32_t i = 0; i < declared; i++) {
        struct compose_service *service = &compose->services[i];
        if (service->type != PART_STORE && service->type != PART_SENTINEL)
            continue;
        char *text = compose_shell_script(compose, service);
        if (!text && !service->command[0] && strchr(service->image_command, '&'))
            text = xstrdup(service->image_command);
        if (!text)
            continue;
        service->script = start_script_read(compose, service, text);
        container_processes_assign(compose, service);
        free(text);
    }
}
