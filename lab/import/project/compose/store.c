/*
 * Imports Redis, Valkey and Sentinel services from a compose file, using their flags, variables and
 * mounted files.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/import/project/compose/world.h"
#include "sim/engine/ascii.h"

/* --- Replication ------------------------------------------------------------------------------ */

/* Removes --replicaof or --slaveof from the flags, and adds its "HOST PORT" to `master`. */
static void extract_replicaof_flag(struct flag *flags, uint32_t *count, struct text *master)
{
    for (uint32_t i = 0; i + 1 < *count; i++) {
        const char *argument = flags[i].text;
        if (strcmp(argument, "--replicaof") != 0 && strcmp(argument, "--slaveof") != 0)
            continue;
        const char *host = flags[i + 1].text; /* "HOST PORT" may be a single word. */
        uint32_t removed_count = strchr(host, ' ') || i + 2 >= *count ? 2 : 3;
        text_printf(master, "%s %s", host, removed_count == 3 ? flags[i + 2].text : "");
        for (uint32_t j = i; j < i + removed_count; j++)
            free(flags[j].text);
        memmove(flags + i, flags + i + removed_count, (*count - i - removed_count) * sizeof *flags);
        *count -= removed_count;
        return;
    }
}

static void read_master_from_config(const char *text, struct text *master)
{
    const char *at = text, *line;
    size_t bytes;
    while (master->used == 0 && (line = import_line(&at, &bytes)) != NULL) {
        size_t directive_bytes = strcspn(line, " \t\r\n");
        bool is_replicaof = directive_bytes == 9 && strncmp(line, "replicaof", 9) == 0;
        if (!is_replicaof && (directive_bytes != 7 || strncmp(line, "slaveof", 7) != 0))
            continue;
        const char *host = line + directive_bytes + strspn(line + directive_bytes, " \t");
        text_printf(master, "%.*s", (int)strcspn(host, "\r\n"), host);
    }
}

const char *compose_redis_variable(const struct compose_service *service, const char *name)
{
    char redis[64], valkey[64];
    snprintf(redis, sizeof redis, "REDIS_%s", name);
    snprintf(valkey, sizeof valkey, "VALKEY_%s", name);
    const char *value = compose_variable(service, redis);
    value = value ? value : compose_variable(service, valkey);
    return value ? value : "";
}

/* Reads the master from the variables of Bitnami's image: REDIS_REPLICATION_MODE=replica and
 * REDIS_MASTER_HOST. */
static void read_master_from_variables(const struct compose_service *service, struct text *master)
{
    const char *mode = compose_redis_variable(service, "REPLICATION_MODE");
    const char *host = compose_redis_variable(service, "MASTER_HOST");
    host = host[0] ? host : compose_redis_variable(service, "PRIMARY_HOST");
    bool is_replica = strcmp(mode, "slave") == 0 || strcmp(mode, "replica") == 0;
    if (!is_replica || master->used != 0)
        return;
    const char *port = compose_redis_variable(service, "MASTER_PORT_NUMBER");
    text_printf(master, "%s %s", host,
                port[0] ? port : compose_redis_variable(service, "PRIMARY_PORT_NUMBER"));
}

/* --- Settings --------------------------------------------------------------------------------- */

static void apply_redis_setting(struct settings *settings, const struct compose_service *service,
                                const char *name, const char *value)
{
    char line[512];
    snprintf(line, sizeof line, "%s %s", name, value);
    settings_parse_line(settings, line, strlen(line), service->line);
}

/* Applies a configuration file from the folder where Bitnami's image looks for it. Returns false
 * if none is mounted there. */
static bool apply_bitnami_config_file(const struct compose *compose,
                                      const struct compose_service *service,
                                      struct settings *settings, const char *name)
{
    char container_path[128];
    const char *program = strstr(service->program, "valkey") ? "valkey" : "redis";
    snprintf(container_path, sizeof container_path, "/opt/bitnami/%s/mounted-etc/%s", program,
             name);
    char *path = compose_mounted(service, container_path);
    char *text = path ? compose_config_read(compose, service, path) : NULL;
    if (text)
        settings_parse_flags(settings, &(struct flag){path, service->line, 1}, 1);
    free(text);
    free(path);
    return text != NULL;
}

/* Applies the variables of Bitnami's image, which defaults to `appendonly yes`. REDIS_RDB_POLICY
 * has the form "900#1 60#1000". */
static void apply_bitnami_redis_variables(const struct compose *compose,
                                          const struct compose_service *service,
                                          struct settings *settings)
{
    const char *image = service->image;
    const char *aof_enabled = compose_redis_variable(service, "AOF_ENABLED");
    const char *rules = compose_redis_variable(service, "RDB_POLICY");
    bool is_valkey = strstr(service->program, "valkey") != NULL;
    if (!strstr(image, "bitnami") ||
        apply_bitnami_config_file(compose, service, settings,
                                  is_valkey ? "valkey.conf" : "redis.conf"))
        return;
    apply_redis_setting(settings, service, "appendonly",
                        strcmp(aof_enabled, "no") == 0 ? "no" : "yes");
    if (strcmp(compose_redis_variable(service, "RDB_POLICY_DISABLED"), "yes") == 0)
        apply_redis_setting(settings, service, "save", "\"\"");
    char *save = xstrdup(rules);
    for (char *c = save; *c; c++)
        if (*c == '#')
            *c = ' ';
    if (save[0])
        apply_redis_setting(settings, service, "save", save);
    free(save);
    apply_bitnami_config_file(compose, service, settings, "overrides.conf");
}

/* Reports a mounted configuration file that has no effect, because redis-server reads only the
 * file that its command names. */
static void report_unread_redis_config(const struct compose *compose,
                                       const struct compose_service *service,
                                       const struct flag *flags, uint32_t count, uint32_t first)
{
    bool is_official_image =
        strcmp(service->program, "redis") == 0 || strcmp(service->program, "valkey") == 0;
    const char *image = service->image;
    bool names_config_file = first < count && flags[first].text[0] != '-';
    bool is_plain_command = count == 0 || flags[0].text[0] == '-' || command_line_is(flags[0].text);
    yaml_value mount = compose_conf_mount(service);
    if (is_official_image && image[0] && !strstr(image, "bitnami") && !names_config_file &&
        is_plain_command && mount && !compose_at(compose, service, "entrypoint"))
        compose_report_skipped(
            compose, yaml_line(compose->yaml, mount), service->name,
            "this file is mounted, but Redis does not read it because `command` does not "
            "refer to it",
            "마운트되어 있지만 `command`에 지정되지 않아 Redis가 읽지 않는 파일입니다");
}

static void apply_flags_from_variable(const struct compose_service *service,
                                      struct settings *settings, const char *name)
{
    uint32_t count;
    struct flag *flags =
        flags_split(compose_redis_variable(service, name), service->line, 1, &count);
    if (count > 0)
        settings_parse_flags(settings, flags, count);
    flags_free(flags, count);
}

/* Returns the index of the first argument of redis-server. The image inserts the program name
 * itself if the command starts with an option or a configuration file. */
static uint32_t first_argument_index(const struct flag *flags, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (command_line_is(flags[i].text) || strstr(flags[i].text, "valkey-server"))
            return i + 1;
    bool omits_program = count > 0 && (flags[0].text[0] == '-' || strstr(flags[0].text, ".conf"));
    return omits_program ? 0 : count;
}

/* An absolute path names a file in the container, which the import does not follow. */
static void includes_check(const struct compose_service *service, const char *text)
{
    if (strncmp(text, "include /", 9) == 0 || strstr(text, "\ninclude /"))
        compose_settings_unknown(
            service, service->source,
            tr(service->import->language, "an included file", "include한 파일"));
}

/* A variable that is set only in production leaves an option without its value. */
static void empty_options_drop(const struct compose_service *service, struct flag *flags,
                               uint32_t first, uint32_t *count)
{
    uint32_t kept_count = first;
    for (uint32_t i = first; i < *count; i++) {
        const char *argument = flags[i].text;
        bool has_value = i + 1 < *count && strncmp(flags[i + 1].text, "--", 2) != 0;
        if (has_value || strncmp(argument, "--", 2) != 0 ||
            !word_listed(argument + 2, "requirepass masterauth port maxmemory maxmemory-policy")) {
            flags[kept_count++] = flags[i];
            continue;
        }
        import_note(service->import,
                    tr(service->import->language, "The option %s of %s has no value.",
                       "%s 옵션(%s)에 값이 없습니다."),
                    argument, service->name);
        free(flags[i].text);
    }
    *count = kept_count;
}

/* For a replica, adds the "HOST PORT" of its master to `master`. */
static void settings_read(struct compose *compose, const struct compose_service *service,
                          struct settings *settings, struct text *master)
{
    uint32_t count;
    struct flag *flags = compose_split_command(compose, service, &count);
    if (count == 0 && service->image_command[0]) {
        flags_free(flags, count);
        flags = flags_split(service->image_command, service->line, 1, &count);
    }
    extract_replicaof_flag(flags, &count, master);
    uint32_t first = first_argument_index(flags, count);
    /* A script with conditions can start Redis in several ways, so none of its options is certain.
     */
    const bool has_branches =
        import_has_word(service->command, "then") && import_has_word(service->command, "fi");
    first = has_branches ? count : first;
    if (has_branches ||
        (count > 0 && first == count && !import_has(flags[count - 1].text, "-server")))
        compose_settings_unknown(
            service, compose_source(compose, service, "command"),
            tr(compose->import->language, "its start script", "시작 스크립트"));
    empty_options_drop(service, flags, first, &count);
    apply_bitnami_redis_variables(compose, service, settings);
    if (strstr(service->program, "-cluster") && compose_redis_variable(service, "NODES")[0])
        apply_redis_setting(settings, service, "cluster-enabled", "yes");
    report_unread_redis_config(compose, service, flags, count, first);
    const struct compose_mount *mount =
        first < count ? compose_inline_next(service, flags[first].text, NULL) : NULL;
    if (mount) {
        settings_parse_inline(settings, mount->text, mount->location);
        includes_check(service, mount->text);
        read_master_from_config(mount->text, master);
        first++;
    } else if (first < count && flags[first].text[0] != '-') {
        char *path = compose_mounted(service, flags[first].text);
        char *text = compose_config_read(compose, service, path);
        if (text) {
            includes_check(service, text);
            read_master_from_config(text, master);
            free(flags[first].text);
            flags[first].text = path;
        } else {
            free(path);
            /* Redis takes one file, so a further word may be the value of a mistyped option. */
            while (first < count && flags[first].text[0] != '-')
                first++;
        }
        free(text);
    }
    if (first < count)
        settings_parse_flags(settings, flags + first, count - first);
    apply_flags_from_variable(service, settings, "EXTRA_FLAGS");
    apply_flags_from_variable(service, settings, "ARGS");
    flags_free(flags, count);
    read_master_from_variables(service, master);
}

void compose_redis_make(struct compose *compose, struct compose_service *service, const char *name)
{
    char machine[PLAN_NAME_BYTES];
    struct settings *settings = settings_open(compose->import, name, "host");
    if (!settings)
        return;
    char address[300];
    settings_read(compose, service, settings, &TEXT_CLEARED(address));
    const bool is_replica = address[0] && !import_has_word(address, "no one");
    int found = is_replica ? compose_find_redis(compose, service, address) : -1;
    const struct compose_service *master = found >= 0 ? &compose->services[found] : NULL;
    if (master && master != service && master->type == PART_STORE)
        compose_make(compose, (uint32_t)found);
    settings_end(settings);
    compose_assign_machine(compose, service, name, machine);
    fprintf(compose->import->world, "add store %s on %s", name, machine);
    settings_print(settings);
    if (master && master->component_count > 0 && master != service && master->type == PART_STORE) {
        fprintf(compose->import->world, " replicaof=%s", master->address);
        service->primary = (uint32_t)found + 1;
    } else if (is_replica) {
        char label[128];
        snprintf(label, sizeof label, "%s: replicaof", service->name);
        compose_report_skipped(
            compose, service->line, label,
            "no other imported Redis has this address, so the replica is simulated as a standalone "
            "server",
            "이 주소를 사용하는 다른 Redis가 없어 레플리카를 단독 서버로 시뮬레이션합니다");
    }
    fputc('\n', compose->import->world);
    const char *operation = is_replica ? "op=get" : "op=set";
    service->workload = service->primary ? NULL : operation;
    text_add(&TEXT_CLEARED(service->data_directory), settings_directory(settings));
    service->cluster = settings_has(settings, "cluster-enabled");
    const struct source_line source =
        settings_source(settings, "appendonly", compose_source(compose, service, "command"));
    if (settings_has(settings, "appendonly"))
        import_fact(compose->import, "appendonly", NULL, source, "%s",
                    tr(compose->import->language, "appendonly is on", "appendonly가 켜져 있음"));
    else if (!facts_find_unknown(&compose->import->facts, name, "appendonly", NULL))
        import_fact(compose->import, "appendonly", NULL, source, "%s",
                    tr(compose->import->language, "appendonly is off", "appendonly가 꺼져 있음"));
    settings_close(settings);
}

/* memcached keeps nothing on disk and evicts the least recently used keys above -m megabytes,
 * which defaults to 64. */
void compose_memcached_make(struct compose *compose, struct compose_service *service,
                            const char *name)
{
    const char *short_option = strstr(service->command, "-m "),
               *long_option = strstr(service->command, "--memory-limit=");
    const char *size = short_option  ? short_option + 3
                       : long_option ? long_option + 15
                                     : compose_variable(service, "MEMCACHED_CACHE_SIZE");
    unsigned long megabytes = size ? strtoul(size, NULL, 10) : 0;
    fprintf(compose->import->world,
            tr(compose->import->language,
               "# %s: memcached is simulated as Redis without persistence\n",
               "# %s: memcached 대신 영속화를 끈 Redis를 사용합니다.\n"),
            name);
    compose_component_begin(compose, service, "store", name);
    fprintf(compose->import->world, " save=\"\" maxmemory=%lumb maxmemory-policy=allkeys-lru\n",
            megabytes > 0 && megabytes < 1000000 ? megabytes : 64);
    service->workload = "op=set";
}

/* --- Sentinels
 * -------------------------------------------------------------------------------------- */

struct sentinel_config {
    const struct compose_service *sentinel;
    bool has_monitor_line;
    char host[64];    /* The master's address as the file gives it, or "". */
    int master_index; /* The master's service index, or -1 if it is unknown. */
    unsigned long quorum, down_after, failover_timeout, parallel_syncs; /* 0 if not set. */
};

/* Reads `sentinel NAME MASTER VALUE` directives anywhere in a text, which may be a file or an
 * echo command that writes one. */
static void sentinel_config_parse(const struct compose *compose, const char *text,
                                  struct sentinel_config *sentinel_config)
{
    static const char *const names[] = {"sentinel down-after-milliseconds",
                                        "sentinel failover-timeout", "sentinel parallel-syncs"};
    unsigned long *const numbers[] = {&sentinel_config->down_after,
                                      &sentinel_config->failover_timeout,
                                      &sentinel_config->parallel_syncs};
    char master[64], host[64];
    const char *monitor = strstr(text, "sentinel monitor ");
    unsigned long port, quorum;
    sentinel_config->has_monitor_line |= monitor != NULL;
    if (monitor &&
        sscanf(monitor, "sentinel monitor" ASCII_SCAN_WORD(63) ASCII_SCAN_WORD(63) " %lu %lu",
               master, host, &port, &quorum) == 4) {
        char address[96];
        snprintf(address, sizeof address, "%s %lu", host, port);
        sentinel_config->master_index =
            compose_find_redis(compose, sentinel_config->sentinel, address);
        sentinel_config->quorum = quorum;
        text_add(&TEXT_CLEARED(sentinel_config->host), host);
    }
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *at = strstr(text, names[i]);
        if (at)
            sscanf(at + strlen(names[i]), ASCII_SCAN_WORD(63) " %lu", master, numbers[i]);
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
    snprintf(address, sizeof address, "%s %s", host,
             compose_redis_variable(service, "MASTER_PORT_NUMBER"));
    if (host[0]) {
        sentinel_config->master_index = compose_find_redis(compose, service, address);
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

/* Sentinel rewrites its file, so the command often generates it or copies a mounted template. */
static void sentinel_config_read_command(const struct compose *compose,
                                         struct sentinel_config *sentinel_config)
{
    static const char separators[] = " \t\r\n;&|<>\"'";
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
    if (!sentinel_config->host[0] || strpbrk(sentinel_config->host, "$`{%<")) {
        sentinel_config->master_index = guess_monitored_master(compose, sentinel);
        if (sentinel_config->master_index >= 0)
            import_assume(compose->import,
                          tr(language,
                             "%s monitors %s. The files do not give its master's address.",
                             "%s의 감시 대상은 %s입니다. 파일에 마스터 주소가 없습니다."),
                          sentinel->name, compose->services[sentinel_config->master_index].name);
        return true;
    }
    const bool is_loopback = strcmp(sentinel_config->host, "localhost") == 0 ||
                             strncmp(sentinel_config->host, "127.", 4) == 0;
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

static void write_sentinel_parameter(FILE *out, const char *name, unsigned long number,
                                     unsigned long max)
{
    if (number > 0 && number <= max)
        fprintf(out, " %s=%lu", name, number);
}

void compose_sentinel_make(struct compose *compose, struct compose_service *service,
                           const char *name)
{
    struct sentinel_config sentinel_config = {.sentinel = service, .master_index = -1};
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
    if (!sentinel_resolve_master(compose, &sentinel_config)) {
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

/* Returns true if `service` belongs in the address list for `target`, as one of its Sentinels, a
 * node of its Redis Cluster or a broker of its Kafka cluster. */
static bool is_in_address_list(const struct compose_service *target, uint32_t target_index,
                               const struct compose_service *service)
{
    if (target->type == PART_LOG || target->cluster)
        return target->group && service->group == target->group;
    return target->type == PART_STORE && service->watched_redis == target_index + 1;
}

bool compose_supports_discovery(const struct compose *compose, uint32_t index)
{
    const struct compose_service *target = &compose->services[index];
    for (uint32_t i = 0; i < compose->service_count && target->type == PART_STORE; i++)
        if (is_in_address_list(target, index, &compose->services[i]))
            return true;
    return false;
}

void compose_append_target(const struct compose *compose, uint32_t index, const char *key,
                           struct text *out)
{
    const struct compose_service *target = &compose->services[index];
    unsigned count = 0;
    text_add_char(out, ' ');
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *service = &compose->services[i];
        for (uint32_t j = 0;
             is_in_address_list(target, index, service) && j < service->component_count; j++) {
            const char *parameter_name = target->type == PART_LOG ? key : "via";
            text_add(out, count == 0 ? parameter_name : "");
            text_add(out, count++ == 0 ? "=" : ",");
            text_add(out, service->names[j]);
        }
    }
    if (count == 0)
        text_printf(out, "%s=%s", key, target->address);
}

void compose_write_target(const struct compose *compose, uint32_t index, const char *key)
{
    char parameter[1024];
    compose_append_target(compose, index, key, &TEXT_CLEARED(parameter));
    fputs(parameter, compose->import->world);
}
