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
        const char *word = flags[i].words;
        if (strcmp(word, "--replicaof") != 0 && strcmp(word, "--slaveof") != 0)
            continue;
        const char *host = flags[i + 1].words; /* "HOST PORT" may be a single word. */
        uint32_t taken = strchr(host, ' ') || i + 2 >= *count ? 2 : 3;
        text_printf(master, "%s %s", host, taken == 3 ? flags[i + 2].words : "");
        for (uint32_t j = i; j < i + taken; j++)
            free(flags[j].words);
        memmove(flags + i, flags + i + taken, (*count - i - taken) * sizeof *flags);
        *count -= taken;
        return;
    }
}

static void master_of_text(const char *text, struct text *master)
{
    const char *at = text, *line;
    size_t bytes;
    while (master->used == 0 && (line = import_line(&at, &bytes)) != NULL) {
        size_t word = strcspn(line, " \t\r\n");
        bool copies = word == 9 && strncmp(line, "replicaof", 9) == 0;
        if (!copies && (word != 7 || strncmp(line, "slaveof", 7) != 0))
            continue;
        const char *host = line + word + strspn(line + word, " \t");
        text_printf(master, "%.*s", (int)strcspn(host, "\r\n"), host);
    }
}

const char *compose_store_variable(const struct compose_service *service, const char *name)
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
static void master_of_variables(const struct compose_service *service, struct text *master)
{
    const char *mode = compose_store_variable(service, "REPLICATION_MODE");
    const char *host = compose_store_variable(service, "MASTER_HOST");
    host = host[0] ? host : compose_store_variable(service, "PRIMARY_HOST");
    bool copies = strcmp(mode, "slave") == 0 || strcmp(mode, "replica") == 0;
    if (!copies || master->used != 0)
        return;
    const char *port = compose_store_variable(service, "MASTER_PORT_NUMBER");
    text_printf(master, "%s %s", host,
                port[0] ? port : compose_store_variable(service, "PRIMARY_PORT_NUMBER"));
}

/* --- Settings --------------------------------------------------------------------------------- */

static void apply_redis_setting(struct settings *settings, const struct compose_service *service,
                                const char *name, const char *value)
{
    char line[512];
    snprintf(line, sizeof line, "%s %s", name, value);
    settings_take(settings, line, strlen(line), service->line);
}

/* Applies a configuration file from the folder where Bitnami's image looks for it. Returns false
 * if none is mounted there. */
static bool apply_bitnami_config_file(const struct compose *compose,
                                      const struct compose_service *service,
                                      struct settings *settings, const char *name)
{
    char inside[128];
    const char *program = strstr(service->program, "valkey") ? "valkey" : "redis";
    snprintf(inside, sizeof inside, "/opt/bitnami/%s/mounted-etc/%s", program, name);
    char *path = compose_mounted(service, inside);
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
    const char *aof_enabled = compose_store_variable(service, "AOF_ENABLED");
    const char *rules = compose_store_variable(service, "RDB_POLICY");
    bool valkey = strstr(service->program, "valkey") != NULL;
    if (!strstr(image, "bitnami") ||
        apply_bitnami_config_file(compose, service, settings,
                                  valkey ? "valkey.conf" : "redis.conf"))
        return;
    apply_redis_setting(settings, service, "appendonly",
                        strcmp(aof_enabled, "no") == 0 ? "no" : "yes");
    if (strcmp(compose_store_variable(service, "RDB_POLICY_DISABLED"), "yes") == 0)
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
    bool official =
        strcmp(service->program, "redis") == 0 || strcmp(service->program, "valkey") == 0;
    const char *image = service->image;
    bool named = first < count && flags[first].words[0] != '-';
    bool plain = count == 0 || flags[0].words[0] == '-' || command_line_is(flags[0].words);
    yaml_value mount = compose_conf_mount(service);
    if (official && image[0] && !strstr(image, "bitnami") && !named && plain && mount &&
        !compose_at(compose, service, "entrypoint"))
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
        flags_split(compose_store_variable(service, name), service->line, 1, &count);
    if (count > 0)
        settings_parse_flags(settings, flags, count);
    flags_free(flags, count);
}

/* Returns the index of the first argument of redis-server. The image inserts the program name
 * itself if the command starts with an option or a configuration file. */
static uint32_t first_flag(const struct flag *flags, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (command_line_is(flags[i].words) || strstr(flags[i].words, "valkey-server"))
            return i + 1;
    bool bare = count > 0 && (flags[0].words[0] == '-' || strstr(flags[0].words, ".conf"));
    return bare ? 0 : count;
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
    uint32_t kept = first;
    for (uint32_t i = first; i < *count; i++) {
        const char *word = flags[i].words;
        bool has_value = i + 1 < *count && strncmp(flags[i + 1].words, "--", 2) != 0;
        if (has_value || strncmp(word, "--", 2) != 0 ||
            !word_listed(word + 2, "requirepass masterauth port maxmemory maxmemory-policy")) {
            flags[kept++] = flags[i];
            continue;
        }
        import_note(service->import,
                    tr(service->import->language, "The option %s of %s has no value.",
                       "%s 옵션(%s)에 값이 없습니다."),
                    word, service->name);
        free(flags[i].words);
    }
    *count = kept;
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
    uint32_t first = first_flag(flags, count);
    /* A script with conditions can start Redis in several ways, so none of its options is certain.
     */
    const bool has_branches =
        import_has_word(service->command, "then") && import_has_word(service->command, "fi");
    first = has_branches ? count : first;
    if (has_branches ||
        (count > 0 && first == count && !import_has(flags[count - 1].words, "-server")))
        compose_settings_unknown(
            service, compose_source(compose, service, "command"),
            tr(compose->import->language, "its start script", "시작 스크립트"));
    empty_options_drop(service, flags, first, &count);
    apply_bitnami_redis_variables(compose, service, settings);
    if (strstr(service->program, "-cluster") && compose_store_variable(service, "NODES")[0])
        apply_redis_setting(settings, service, "cluster-enabled", "yes");
    report_unread_redis_config(compose, service, flags, count, first);
    const struct compose_mount *mount =
        first < count ? compose_inline_next(service, flags[first].words, NULL) : NULL;
    if (mount) {
        settings_parse_inline(settings, mount->text, mount->place);
        includes_check(service, mount->text);
        master_of_text(mount->text, master);
        first++;
    } else if (first < count && flags[first].words[0] != '-') {
        char *path = compose_mounted(service, flags[first].words);
        char *text = compose_config_read(compose, service, path);
        if (text) {
            includes_check(service, text);
            master_of_text(text, master);
            free(flags[first].words);
            flags[first].words = path;
        } else {
            free(path);
            /* Redis takes one file, so a further word may be the value of a mistyped option. */
            while (first < count && flags[first].words[0] != '-')
                first++;
        }
        free(text);
    }
    if (first < count)
        settings_parse_flags(settings, flags + first, count - first);
    apply_flags_from_variable(service, settings, "EXTRA_FLAGS");
    apply_flags_from_variable(service, settings, "ARGS");
    flags_free(flags, count);
    master_of_variables(service, master);
}

void compose_redis_make(struct compose *compose, struct compose_service *service, const char *name)
{
    char machine[PLAN_NAME];
    struct settings *settings = settings_open(compose->import, name, "host");
    if (!settings)
        return;
    char address[300];
    settings_read(compose, service, settings, &TEXT_CLEARED(address));
    const bool is_replica = address[0] && !import_has_word(address, "no one");
    int found = is_replica ? compose_find_redis(compose, service, address) : -1;
    const struct compose_service *master = found >= 0 ? &compose->services[found] : NULL;
    if (master && master != service && master->part == PART_STORE)
        compose_make(compose, (uint32_t)found);
    settings_end(settings);
    compose_machine(compose, service, name, machine);
    fprintf(compose->import->world, "add store %s on %s", name, machine);
    settings_print(settings);
    if (master && master->made > 0 && master != service && master->part == PART_STORE) {
        fprintf(compose->import->world, " replicaof=%s", master->address);
        service->copies = (uint32_t)found + 1;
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
    service->user = service->copies ? NULL : operation;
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
    const char *option = strstr(service->command, "-m "),
               *longer = strstr(service->command, "--memory-limit=");
    const char *size = option   ? option + 3
                       : longer ? longer + 15
                                : compose_variable(service, "MEMCACHED_CACHE_SIZE");
    unsigned long megabytes = size ? strtoul(size, NULL, 10) : 0;
    fprintf(compose->import->world,
            tr(compose->import->language,
               "# %s: memcached is simulated as Redis without persistence\n",
               "# %s: memcached 대신 영속화를 끈 Redis를 사용합니다.\n"),
            name);
    compose_part_begin(compose, service, "store", name);
    fprintf(compose->import->world, " save=\"\" maxmemory=%lumb maxmemory-policy=allkeys-lru\n",
            megabytes > 0 && megabytes < 1000000 ? megabytes : 64);
    service->user = "op=set";
}

/* --- Sentinels
 * -------------------------------------------------------------------------------------- */

struct watch {
    const struct compose_service *sentinel;
    bool has_monitor_line;
    char host[64]; /* The master's address as the file gives it, or "". */
    int store;     /* The master's service index, or -1 if it is unknown. */
    unsigned long quorum, down_after, failover_timeout, parallel_syncs; /* 0 if not set. */
};

/* Reads `sentinel NAME MASTER VALUE` directives anywhere in a text, which may be a file or an
 * echo command that writes one. */
static void watch_read(const struct compose *compose, const char *text, struct watch *watch)
{
    static const char *const names[] = {"sentinel down-after-milliseconds",
                                        "sentinel failover-timeout", "sentinel parallel-syncs"};
    unsigned long *const numbers[] = {&watch->down_after, &watch->failover_timeout,
                                      &watch->parallel_syncs};
    char master[64], host[64];
    const char *monitor = strstr(text, "sentinel monitor ");
    unsigned long port, quorum;
    watch->has_monitor_line |= monitor != NULL;
    if (monitor &&
        sscanf(monitor, "sentinel monitor" ASCII_SCAN_WORD(63) ASCII_SCAN_WORD(63) " %lu %lu",
               master, host, &port, &quorum) == 4) {
        char address[96];
        snprintf(address, sizeof address, "%s %lu", host, port);
        watch->store = compose_find_redis(compose, watch->sentinel, address);
        watch->quorum = quorum;
        text_add(&TEXT_CLEARED(watch->host), host);
    }
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *at = strstr(text, names[i]);
        if (at)
            sscanf(at + strlen(names[i]), ASCII_SCAN_WORD(63) " %lu", master, numbers[i]);
    }
}

static void watch_variables(const struct compose *compose, const struct compose_service *service,
                            struct watch *watch)
{
    static const char *const quorums[] = {"REDIS_SENTINEL_QUORUM", "SENTINEL_QUORUM", "QUORUM"};
    static const char *const down_after_names[] = {"REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS",
                                                   "SENTINEL_DOWN_AFTER", "DOWN_AFTER"};
    static const char *const timeouts[] = {"REDIS_SENTINEL_FAILOVER_TIMEOUT", "SENTINEL_FAILOVER",
                                           "FAILOVER_TIMEOUT"};
    const char *host = compose_store_variable(service, "MASTER_HOST");
    char address[300];
    snprintf(address, sizeof address, "%s %s", host,
             compose_store_variable(service, "MASTER_PORT_NUMBER"));
    if (host[0]) {
        watch->store = compose_find_redis(compose, service, address);
        text_add(&TEXT_CLEARED(watch->host), host);
    }
    for (size_t i = 0; i < 3; i++) {
        const char *quorum = compose_variable(service, quorums[i]);
        const char *down_after_text = compose_variable(service, down_after_names[i]);
        const char *timeout = compose_variable(service, timeouts[i]);
        watch->quorum = quorum ? strtoul(quorum, NULL, 10) : watch->quorum;
        watch->down_after =
            down_after_text ? strtoul(down_after_text, NULL, 10) : watch->down_after;
        watch->failover_timeout = timeout ? strtoul(timeout, NULL, 10) : watch->failover_timeout;
    }
}

/* Sentinel rewrites its file, so the command often generates it or copies a mounted template. */
static void watch_read_command(const struct compose *compose, struct watch *watch)
{
    static const char separators[] = " \t\r\n;&|<>\"'";
    for (const char *at = watch->sentinel->command; *at; at += strspn(at, separators)) {
        char *word = xstrndup(at, strcspn(at, separators));
        struct variables files = {0};
        if (import_has(word, ".conf|.template|.tmpl|.tpl"))
            compose_mounted_all(watch->sentinel, word, &files);
        char *text = files.count > 0
                         ? compose_config_read(compose, watch->sentinel, files.rows[0].value)
                         : NULL;
        if (text)
            watch_read(compose, text, watch);
        at += strlen(word);
        variables_free(&files);
        free(text);
        free(word);
    }
    watch_read(compose, watch->sentinel->command, watch);
}

/* Guesses the master when the files do not name it. Returns a non-replica Redis that the
 * Sentinel depends on, or else any non-replica Redis, or -1. */
static int guess_monitored_master(const struct compose *compose,
                                  const struct compose_service *service)
{
    for (uint32_t i = 0; i < service->use_count; i++) {
        const struct compose_service *used = &compose->services[service->uses[i].service];
        if (used->part == PART_STORE && !used->copies)
            return (int)service->uses[i].service;
    }
    for (uint32_t i = 0; i < compose->service_count; i++)
        if (compose->services[i].part == PART_STORE && !compose->services[i].copies)
            return (int)i;
    return -1;
}

/* Returns false, after a report, if the Sentinel monitors an address that no Redis has.  An address
 * that a script fills in at startup is unknown rather than wrong. */
static bool watch_resolve(struct compose *compose, struct watch *watch)
{
    const struct compose_service *sentinel = watch->sentinel;
    const enum language language = compose->import->language;
    char label[200];
    if (watch->store >= 0)
        return true;
    if (!watch->host[0] || strpbrk(watch->host, "$`{%<")) {
        watch->store = guess_monitored_master(compose, sentinel);
        if (watch->store >= 0)
            import_assume(compose->import,
                          tr(language,
                             "%s monitors %s. The files do not give its master's address.",
                             "%s의 감시 대상은 %s입니다. 파일에 마스터 주소가 없습니다."),
                          sentinel->name, compose->services[watch->store].name);
        return true;
    }
    const bool is_loopback =
        strcmp(watch->host, "localhost") == 0 || strncmp(watch->host, "127.", 4) == 0;
    snprintf(label, sizeof label, "%s: %s", sentinel->name, watch->host);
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
                  sentinel->name, watch->host);
    return false;
}

static void write_sentinel_parameter(FILE *to, const char *name, unsigned long number,
                                     unsigned long max)
{
    if (number > 0 && number <= max)
        fprintf(to, " %s=%lu", name, number);
}

void compose_sentinel_make(struct compose *compose, struct compose_service *service,
                           const char *name)
{
    struct watch watch = {.sentinel = service, .store = -1};
    char machine[PLAN_NAME];
    uint32_t count;
    struct flag *flags = compose_split_command(compose, service, &count);
    /* The Redis servers are generated first, because that reveals which of them are replicas. */
    for (uint32_t i = 0; i < compose->service_count; i++)
        if (compose->services[i].part == PART_STORE)
            compose_make(compose, i);
    watch_variables(compose, service, &watch);
    watch_read_command(compose, &watch);
    for (uint32_t i = 0; i < count; i++) {
        watch_read(compose, flags[i].words, &watch);
        bool conf = !watch.has_monitor_line && strstr(flags[i].words, ".conf") &&
                    !strchr(flags[i].words, ' ');
        char *path = conf ? compose_mounted(service, flags[i].words) : NULL;
        char *text = conf ? compose_config_read(compose, service, path) : NULL;
        if (text)
            watch_read(compose, text, &watch);
        free(text);
        free(path);
    }
    flags_free(flags, count);
    if (!watch_resolve(compose, &watch)) {
        service->none = true;
        return;
    }
    if (watch.store < 0 || compose->services[watch.store].part != PART_STORE ||
        compose->services[watch.store].made == 0) {
        compose_report_skipped(compose, service->line, service->name,
                               "this Sentinel does not monitor any Redis server in this file",
                               "감시 대상인 Redis가 이 파일에 없습니다");
        service->none = true;
        return;
    }
    service->watches = (uint32_t)watch.store + 1;
    compose_machine(compose, service, name, machine);
    FILE *to = compose->import->world;
    fprintf(to, "add sentinel %s on %s watch=%s", name, machine,
            compose->services[watch.store].address);
    write_sentinel_parameter(to, "quorum", watch.quorum, 1000);
    write_sentinel_parameter(to, "down-after-milliseconds", watch.down_after, 1000000000);
    write_sentinel_parameter(to, "failover-timeout", watch.failover_timeout, 1000000000);
    write_sentinel_parameter(to, "parallel-syncs", watch.parallel_syncs, 1000);
    fputc('\n', to);
}

/* Returns true if `service` belongs in the address list for `target`, as one of its Sentinels, a
 * node of its Redis Cluster or a broker of its Kafka cluster. */
static bool is_in_address_list(const struct compose_service *target, uint32_t place,
                               const struct compose_service *service)
{
    if (target->part == PART_LOG || target->cluster)
        return target->group && service->group == target->group;
    return target->part == PART_STORE && service->watches == place + 1;
}

bool compose_has_via(const struct compose *compose, uint32_t place)
{
    const struct compose_service *target = &compose->services[place];
    for (uint32_t i = 0; i < compose->service_count && target->part == PART_STORE; i++)
        if (is_in_address_list(target, place, &compose->services[i]))
            return true;
    return false;
}

void compose_append_target(const struct compose *compose, uint32_t place, const char *key,
                           struct text *out)
{
    const struct compose_service *target = &compose->services[place];
    unsigned count = 0;
    text_add_char(out, ' ');
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *service = &compose->services[i];
        for (uint32_t j = 0; is_in_address_list(target, place, service) && j < service->made; j++) {
            const char *first = target->part == PART_LOG ? key : "via";
            text_add(out, count == 0 ? first : "");
            text_add(out, count++ == 0 ? "=" : ",");
            text_add(out, service->names[j]);
        }
    }
    if (count == 0)
        text_printf(out, "%s=%s", key, target->address);
}

void compose_write_target(const struct compose *compose, uint32_t place, const char *key)
{
    char words[1024];
    compose_append_target(compose, place, key, &TEXT_CLEARED(words));
    fputs(words, compose->import->world);
}
