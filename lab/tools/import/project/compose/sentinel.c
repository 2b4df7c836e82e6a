/* Imports a Sentinel service from its command, its variables and its mounted files. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/compose/addresses.h"
#include "lab/tools/import/project/compose/start_script.h"
#include "lab/tools/import/project/compose/world.h"
#include "sim/engine/ascii.h"

struct sentinel_config {
    const struct compose_service *sentinel;
    bool has_monitor_line;
    bool may_resolve_hostnames; /* It has resolve-hostnames, or includes a file that may have it. */
    /* The names are those of masters in `sentinel monitor`, and in the other directives. */
    struct variables monitored, configured;
    unsigned long wrong_port; /* The monitored port if the master does not listen on it, or 0. */
    char host[64];            /* The master's address as the file gives it, or "". */
    int master_index;         /* The master's service index, or -1 if it is unknown. */
    unsigned long quorum, down_after, failover_timeout, parallel_syncs; /* 0 if not set. */
};

/* Returns the arguments of the next such directive at or after `at` that is not in a comment, or
 * NULL. */
static const char *next_directive(const char *text, const char *at, const char *directive)
{
    for (; (at = strcasestr(at, directive)) != NULL; at++) {
        const char *line = at;
        while (line > text && line[-1] != '\n' && line[-1] != '#')
            line--;
        if (line == text || line[-1] == '\n')
            return at + strlen(directive);
    }
    return NULL;
}

/* Reads the master's name without its quotes, and adds it to `names`. */
static void read_master_name(const char *arguments, char name[64], struct variables *names)
{
    arguments += strspn(arguments, " \t\"'\\");
    snprintf(name, 64, "%.*s", (int)strcspn(arguments, " \t\r\n\"'\\"), arguments);
    if (!variables_find(names, name))
        variables_add(names, name, "");
}

static void monitor_lines_parse(const struct compose *compose, const char *text,
                                struct sentinel_config *sentinel_config)
{
    char master[64], host[64], address[96];
    unsigned long port, quorum;
    for (const char *at = text; (at = next_directive(text, at, "sentinel monitor ")) != NULL;) {
        sentinel_config->has_monitor_line = true;
        read_master_name(at, master, &sentinel_config->monitored);
        /* Only the first master is simulated. */
        if (strcmp(master, sentinel_config->monitored.rows[0].name) != 0 ||
            sscanf(at, ASCII_SCAN_WORD(63) ASCII_SCAN_WORD(63) " %lu %lu", master, host, &port,
                   &quorum) != 4)
            continue;
        snprintf(address, sizeof address, "%s %lu", host, port);
        sentinel_config->master_index =
            compose_find_redis(compose, sentinel_config->sentinel, address);
        sentinel_config->wrong_port = compose_wrong_redis_port(compose, address);
        sentinel_config->quorum = quorum;
        text_add(&TEXT_CLEARED(sentinel_config->host), host);
    }
}

/* Reads `sentinel NAME MASTER VALUE` directives anywhere in a text, which may be a file or an
 * echo command that writes one. */
static void sentinel_config_parse(const struct compose *compose, const char *text,
                                  struct sentinel_config *sentinel_config)
{
    static const char *const names[] = {"sentinel down-after-milliseconds ",
                                        "sentinel failover-timeout ", "sentinel parallel-syncs "};
    unsigned long *const numbers[] = {&sentinel_config->down_after,
                                      &sentinel_config->failover_timeout,
                                      &sentinel_config->parallel_syncs};
    const struct variables *monitored = &sentinel_config->monitored;
    const char *resolves = next_directive(text, text, "resolve-hostnames");
    char master[64];
    for (; resolves; resolves = next_directive(text, resolves, "resolve-hostnames"))
        sentinel_config->may_resolve_hostnames |= strncmp(resolves, " no", 3) != 0;
    sentinel_config->may_resolve_hostnames |= next_directive(text, text, "include ") != NULL;
    monitor_lines_parse(compose, text, sentinel_config);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        for (const char *at = text; (at = next_directive(text, at, names[i])) != NULL;) {
            read_master_name(at, master, &sentinel_config->configured);
            const bool is_other_master =
                variables_find(monitored, master) && strcmp(master, monitored->rows[0].name) != 0;
            if (!is_other_master)
                sscanf(at, ASCII_SCAN_WORD(63) " %lu", master, numbers[i]);
        }
}

static void sentinel_config_read_variables(const struct compose *compose,
                                           const struct compose_service *service,
                                           struct sentinel_config *sentinel_config)
{
    static const char *const quorum_names[] = {"REDIS_SENTINEL_QUORUM", "SENTINEL_QUORUM",
                                               "QUORUM"};
    static const char *const down_after_names[] = {"REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS",
                                                   "SENTINEL_DOWN_AFTER", "DOWN_AFTER"};
    static const char *const timeout_names[] = {"REDIS_SENTINEL_FAILOVER_TIMEOUT",
                                                "SENTINEL_FAILOVER", "FAILOVER_TIMEOUT"};
    const char *host = compose_redis_variable(service, "MASTER_HOST");
    char address[300];
    snprintf(address, sizeof address, "%s %s", host, compose_master_port(service));
    if (host[0]) {
        sentinel_config->master_index = compose_find_redis(compose, service, address);
        sentinel_config->wrong_port = compose_wrong_redis_port(compose, address);
        text_add(&TEXT_CLEARED(sentinel_config->host), host);
    }
    for (size_t i = 0; i < 3; i++) {
        const char *quorum = compose_variable(service, quorum_names[i]);
        const char *down_after_text = compose_variable(service, down_after_names[i]);
        const char *timeout = compose_variable(service, timeout_names[i]);
        sentinel_config->quorum = quorum ? strtoul(quorum, NULL, 10) : sentinel_config->quorum;
        sentinel_config->down_after =
            down_after_text ? strtoul(down_after_text, NULL, 10) : sentinel_config->down_after;
        sentinel_config->failover_timeout =
            timeout ? strtoul(timeout, NULL, 10) : sentinel_config->failover_timeout;
    }
}

/* Tests for a directive on the command line, such as `--sentinel resolve-hostnames yes`. */
static bool has_sentinel_options(const struct redis_process *process)
{
    for (uint32_t i = 1; process && i < process->word_count; i++)
        if (strcmp(process->words[i - 1].text, "--sentinel") == 0 &&
            process->words[i].text[0] != '-')
            return true;
    return false;
}

/* Sentinel rewrites its file, so the command often generates it or copies a mounted template. */
static void sentinel_config_read_command(const struct compose *compose,
                                         struct sentinel_config *sentinel_config)
{
    static const char separators[] = " \t\r\n;&|<>\"'";
    const struct redis_process *process = sentinel_config->sentinel->process;
    if (process && process->config)
        sentinel_config_parse(compose, process->config, sentinel_config);
    if (sentinel_config->has_monitor_line && !has_sentinel_options(process))
        return;
    for (const char *at = sentinel_config->sentinel->command; *at; at += strspn(at, separators)) {
        char *word = xstrndup(at, strcspn(at, separators));
        struct variables files = {0};
        if (import_has(word, ".conf|.template|.tmpl|.tpl"))
            compose_mounted_all(sentinel_config->sentinel, word, &files);
        char *text = files.count > 0 ? compose_config_read(compose, sentinel_config->sentinel,
                                                           files.rows[0].value)
                                     : NULL;
        if (text)
            sentinel_config_parse(compose, text, sentinel_config);
        at += strlen(word);
        variables_free(&files);
        free(text);
        free(word);
    }
    sentinel_config_parse(compose, sentinel_config->sentinel->command, sentinel_config);
}

/* Guesses the master when the files do not name it. Returns a non-replica Redis that the
 * Sentinel depends on, or else any non-replica Redis, or -1. */
static int guess_monitored_master(const struct compose *compose,
                                  const struct compose_service *service)
{
    for (uint32_t i = 0; i < service->use_count; i++) {
        const struct compose_service *dependency = &compose->services[service->uses[i].service];
        if (dependency->type == PART_STORE && !dependency->primary)
            return (int)service->uses[i].service;
    }
    for (uint32_t i = 0; i < compose->service_count; i++)
        if (compose->services[i].type == PART_STORE && !compose->services[i].primary)
            return (int)i;
    return -1;
}

/* Returns false, after a report, if the Sentinel monitors an address that no Redis has.  An address
 * that a script fills in at startup is unknown rather than wrong. */
static bool sentinel_resolve_master(struct compose *compose,
                                    struct sentinel_config *sentinel_config)
{
    const struct compose_service *sentinel = sentinel_config->sentinel;
    const enum language language = compose->import->language;
    char label[200];
    if (sentinel_config->master_index >= 0)
        return true;
    if (!sentinel_config->host[0] || is_template_word(sentinel_config->host)) {
        sentinel_config->master_index = guess_monitored_master(compose, sentinel);
        if (sentinel_config->master_index >= 0)
            import_assume(compose->import,
                          tr(language,
                             "%s monitors %s. The files do not give its master's address.",
                             "%s의 감시 대상은 %s입니다. 파일에 마스터 주소가 없습니다."),
                          sentinel->name, compose->services[sentinel_config->master_index].name);
        return true;
    }
    const bool is_loopback = host_is_loopback(sentinel_config->host);
    snprintf(label, sizeof label, "%s: %s", sentinel->name, sentinel_config->host);
    compose_report_skipped(
        compose, sentinel->line, label,
        is_loopback ? "this Sentinel monitors its own container, so it can never fail "
                      "over; give it the master's service name"
                    : "no Redis in this file has the address that this Sentinel monitors, "
                      "so it is left out",
        is_loopback ? "Sentinel이 자기 컨테이너를 감시하므로 페일오버할 수 없습니다. "
                      "마스터의 서비스 이름을 지정하세요"
                    : "이 Sentinel이 감시하는 주소의 Redis가 파일에 없어 제외합니다");
    import_assume(compose->import,
                  tr(language,
                     "%s cannot fail over, because it monitors %s, where no Redis of these files "
                     "listens. Give it the master's service name.",
                     "%s의 감시 주소 %s에는 이 파일의 Redis가 없어 페일오버할 수 없습니다. "
                     "마스터의 서비스 이름을 지정하세요."),
                  sentinel->name, sentinel_config->host);
    return false;
}

/* Returns a name that a directive configures although no `sentinel monitor` has it, or NULL. */
static const char *find_unmonitored_name(const struct sentinel_config *sentinel_config)
{
    const struct variables *monitored = &sentinel_config->monitored;
    for (uint32_t i = 0; i < monitored->count; i++)
        if (is_template_word(monitored->rows[i].name))
            return NULL;
    for (uint32_t i = 0; monitored->count > 0 && i < sentinel_config->configured.count; i++) {
        const char *name = sentinel_config->configured.rows[i].name;
        if (!is_template_word(name) && !variables_find(monitored, name))
            return name;
    }
    return NULL;
}

/* Since Redis 6.2, Sentinel accepts a host name only with resolve-hostnames. Bitnami's image sets
 * that itself. A tag such as `6` or `alpine` stands for the newest release that it matches. */
static bool rejects_host_name(const struct sentinel_config *sentinel_config)
{
    const char *image = sentinel_config->sentinel->image, *host = sentinel_config->host;
    const char *tag = strchr(strrchr(image, '/') ? strrchr(image, '/') : image, ':');
    char *end = NULL;
    const unsigned long major = tag ? strtoul(tag + 1, &end, 10) : 0;
    const bool is_old = (major > 0 && major < 6) || (major == 6 && strncmp(end, ".0", 2) == 0);
    const bool is_name = host[strspn(host, "0123456789.")] && !strchr(host, ':');
    return is_name && !is_template_word(host) && !is_old && !strchr(image, '@') &&
           !import_has(image, "bitnami") && sentinel_config->has_monitor_line &&
           !sentinel_config->may_resolve_hostnames;
}

/* Returns true, after a report, if the Sentinel cannot start or cannot reach its master. */
static bool report_broken_sentinel(const struct compose *compose,
                                   const struct sentinel_config *sentinel_config)
{
    const struct compose_service *sentinel = sentinel_config->sentinel;
    /* A custom image or a script may change the file before Sentinel reads it. */
    const bool is_edited = import_has(sentinel->command, ".sh") ||
                           import_has_word(sentinel->command, "sed|awk|envsubst");
    const bool is_final = !is_edited && compose_runs_stock_image(compose, sentinel);
    const char *name = find_unmonitored_name(sentinel_config);
    if (sentinel_config->wrong_port != 0 && !is_edited) {
        const struct compose_service *master = &compose->services[sentinel_config->master_index];
        import_assume(
            compose->import,
            TR("%s cannot fail over, because it monitors port %lu of %s, which listens on "
               "port %lu.",
               "%s의 감시 포트는 %lu번이지만 %s의 수신 포트는 %lu번이므로 페일오버할 수 "
               "없습니다."),
            sentinel->name, sentinel_config->wrong_port, master->name, master->port);
    } else if (is_final && name) {
        import_assume(
            compose->import,
            TR("%s cannot start, because its configuration has settings for the master "
               "`%s`, but `sentinel monitor` names `%s`.",
               "%s 설정에 `%s` 마스터의 항목이 있지만 `sentinel monitor`의 이름은 `%s`이므로 "
               "시작할 수 없습니다."),
            sentinel->name, name, sentinel_config->monitored.rows[0].name);
    } else if (is_final && rejects_host_name(sentinel_config)) {
        import_assume(compose->import,
                      TR("%s cannot start, because it monitors the host name %s. Add `sentinel "
                         "resolve-hostnames yes`, which Redis 6.2 and later require.",
                         "%s의 감시 주소가 호스트 이름(%s)이므로 시작할 수 없습니다. Redis 6.2부터 "
                         "필요한 `sentinel resolve-hostnames yes`를 추가하세요."),
                      sentinel->name, sentinel_config->host);
    } else {
        return false;
    }
    compose_report_skipped(
        compose, sentinel->line, sentinel->name,
        "this Sentinel cannot monitor its master as configured, so it is left out",
        "이 설정으로는 Sentinel이 마스터를 감시할 수 없어 제외합니다");
    return true;
}

static void write_sentinel_parameter(FILE *out, const char *name, unsigned long number,
                                     unsigned long max)
{
    if (number > 0 && number <= max)
        fprintf(out, " %s=%lu", name, number);
}

void compose_sentinel_make(struct compose *compose, struct compose_service *service,
                           const char *name)
{
    struct sentinel_config sentinel_config = {.sentinel = service,
                                              .master_index = (int)service->watched_redis - 1,
                                              .quorum = service->assumed_quorum};
    char machine[PLAN_NAME_BYTES];
    uint32_t count;
    struct flag *flags = compose_split_command(compose, service, &count);
    /* The Redis servers are generated first, because that reveals which of them are replicas. */
    for (uint32_t i = 0; i < compose->service_count; i++)
        if (compose->services[i].type == PART_STORE)
            compose_make(compose, i);
    sentinel_config_read_variables(compose, service, &sentinel_config);
    sentinel_config_read_command(compose, &sentinel_config);
    for (uint32_t i = 0; i < count; i++) {
        sentinel_config_parse(compose, flags[i].text, &sentinel_config);
        bool is_config_file = !sentinel_config.has_monitor_line && strstr(flags[i].text, ".conf") &&
                              !strchr(flags[i].text, ' ');
        char *path = is_config_file ? compose_mounted(service, flags[i].text) : NULL;
        char *text = is_config_file ? compose_config_read(compose, service, path) : NULL;
        if (text)
            sentinel_config_parse(compose, text, &sentinel_config);
        free(text);
        free(path);
    }
    flags_free(flags, count);
    const bool works = sentinel_resolve_master(compose, &sentinel_config) &&
                       !report_broken_sentinel(compose, &sentinel_config);
    variables_free(&sentinel_config.monitored);
    variables_free(&sentinel_config.configured);
    if (!works) {
        service->is_omitted = true;
        return;
    }
    if (sentinel_config.master_index < 0 ||
        compose->services[sentinel_config.master_index].type != PART_STORE ||
        compose->services[sentinel_config.master_index].component_count == 0) {
        compose_report_skipped(compose, service->line, service->name,
                               "this Sentinel does not monitor any Redis server in this file",
                               "감시 대상인 Redis가 이 파일에 없습니다");
        service->is_omitted = true;
        return;
    }
    service->watched_redis = (uint32_t)sentinel_config.master_index + 1;
    compose_assign_machine(compose, service, name, machine);
    FILE *out = compose->import->world;
    fprintf(out, "add sentinel %s on %s watch=%s", name, machine,
            compose->services[sentinel_config.master_index].address);
    write_sentinel_parameter(out, "quorum", sentinel_config.quorum, 1000);
    write_sentinel_parameter(out, "down-after-milliseconds", sentinel_config.down_after,
                             1000000000);
    write_sentinel_parameter(out, "failover-timeout", sentinel_config.failover_timeout, 1000000000);
    write_sentinel_parameter(out, "parallel-syncs", sentinel_config.parallel_syncs, 1000);
    fputc('\n', out);
}
