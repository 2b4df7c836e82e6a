/*
 * Imports Redis and Valkey services from a compose file, using their flags, variables and
 * mounted files.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/tools/import/project/compose/addresses.h"
#include "lab/tools/import/project/compose/start_script.h"
#include "lab/tools/import/project/compose/world.h"

/* --- Replication ------------------------------------------------------------------------------ */

/* Removes --replicaof or --slaveof from the flags, and adds its "HOST PORT" to `master`. */
static void extract_replicaof_flag(struct flag *flags, uint32_t *count, struct text *master)
{
    for (uint32_t i = 0; i + 1 < *count; i++) {
        const char *argument = flags[i].text;
        if (!word_listed(argument, "--replicaof --slaveof"))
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
        line += strspn(line, " \t");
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

const char *compose_master_port(const struct compose_service *service)
{
    const char *port = compose_redis_variable(service, "MASTER_PORT_NUMBER");
    port = port[0] ? port : compose_redis_variable(service, "PRIMARY_PORT_NUMBER");
    const bool has_default =
        import_has(service->image, "bitnami") && !service->unread_variables.file;
    return !port[0] && has_default ? "6379" : port;
}

/* Reads the master from the variables of Bitnami's image: REDIS_REPLICATION_MODE=replica and
 * REDIS_MASTER_HOST. */
static void read_master_from_variables(const struct compose_service *service, struct text *master)
{
    const char *mode = compose_redis_variable(service, "REPLICATION_MODE");
    const char *host = compose_redis_variable(service, "MASTER_HOST");
    host = host[0] ? host : compose_redis_variable(service, "PRIMARY_HOST");
    bool is_replica = word_listed(mode, "slave replica");
    if (!is_replica || master->used != 0)
        return;
    text_printf(master, "%s %s", host, compose_master_port(service));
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
    bool is_official_image = word_listed(service->program, "redis valkey");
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

/* The file exists only in the container, so its settings are attributed to the command. */
static void apply_written_config(const struct compose *compose,
                                 const struct compose_service *service, struct settings *settings,
                                 struct text *master)
{
    const struct source_line source = compose_source(compose, service, "command");
    const char *text = service->process->config;
    size_t bytes;
    if (!text) {
        compose_settings_unknown(
            service, source, tr(compose->import->language, "its configuration file", "설정 파일"));
        compose_report_skipped(
            compose, service->line, service->name,
            "its configuration file is unknown without running the command that writes it",
            "명령을 실행해야 내용을 알 수 있는 설정 파일이어서 읽지 못했습니다");
        return;
    }
    includes_check(service, text);
    read_master_from_config(text, master);
    for (const char *line; (line = import_line(&text, &bytes)) != NULL;) {
        uint32_t count;
        struct flag *words = flags_split(line, source.line, 1, &count);
        /* A variable that is set only in production leaves a directive without its value. */
        if (count == 1)
            import_note(compose->import,
                        tr(compose->import->language, "The option %s of %s has no value.",
                           "%s 옵션(%s)에 값이 없습니다."),
                        words[0].text, service->name);
        else if (count > 1 && !word_listed(words[0].text, "replicaof slaveof"))
            settings_parse_line(settings, line, bytes, source.line);
        flags_free(words, count);
    }
}

/* Returns the number of arguments that it has used. A file on the host stays among the arguments,
 * under its path there. */
static uint32_t apply_mounted_config(const struct compose *compose,
                                     const struct compose_service *service,
                                     struct settings *settings, struct flag *arguments,
                                     uint32_t count, struct text *master)
{
    const struct compose_mount *mount = compose_inline_next(service, arguments[0].text, NULL);
    uint32_t used = 0;
    if (mount) {
        settings_parse_inline(settings, mount->text, mount->location);
        includes_check(service, mount->text);
        read_master_from_config(mount->text, master);
        return 1;
    }
    if (arguments[0].text[0] == '-')
        return 0;
    char *path = compose_mounted(service, arguments[0].text);
    char *text = compose_config_read(compose, service, path);
    if (text) {
        includes_check(service, text);
        read_master_from_config(text, master);
        free(arguments[0].text);
        arguments[0].text = path;
    } else {
        free(path);
        /* Redis takes one file, so a further word may be the value of a mistyped option. */
        while (used < count && arguments[used].text[0] != '-')
            used++;
    }
    free(text);
    return used;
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
    if (first < count && service->process &&
        (service->process->config || service->process->is_config_unknown)) {
        apply_written_config(compose, service, settings, master);
        first++;
    } else if (first < count) {
        first +=
            apply_mounted_config(compose, service, settings, flags + first, count - first, master);
    }
    if (first < count)
        settings_parse_flags(settings, flags + first, count - first);
    apply_flags_from_variable(service, settings, "EXTRA_FLAGS");
    apply_flags_from_variable(service, settings, "ARGS");
    flags_free(flags, count);
    read_master_from_variables(service, master);
}

/* Returns the port that applies unless `port` is set, or 0 if it is uncertain. */
static unsigned long redis_default_port(const struct compose_service *service)
{
    if (!import_has(service->image, "bitnami"))
        return REDIS_DEFAULT_PORT;
    const char *port = compose_redis_variable(service, "PORT_NUMBER");
    if (compose_conf_mount(service) || variables_find(&service->environment, "REDIS_PORT") ||
        compose_redis_variable(service, "TLS_ENABLED")[0])
        return 0;
    return port[0] ? strtoul(port, NULL, 10) : REDIS_DEFAULT_PORT;
}

/* `master` is the service at the replica's master address, or NULL. */
static void report_standalone_replica(const struct compose *compose,
                                      const struct compose_service *service, const char *address,
                                      const struct compose_service *master,
                                      unsigned long wrong_port)
{
    const enum language language = compose->import->language;
    char label[128];
    snprintf(label, sizeof label, "%s: replicaof", service->name);
    compose_report_skipped(
        compose, service->line, label,
        "no other imported Redis has this address, so the replica is simulated as a standalone "
        "server",
        "이 주소를 사용하는 다른 Redis가 없어 레플리카를 단독 서버로 시뮬레이션합니다");
    if (master && wrong_port != 0)
        import_assume(
            compose->import,
            tr(language,
               "%s cannot replicate, because it connects to port %lu of %s, which listens "
               "on port %lu.",
               "%s의 복제 대상 포트는 %lu번이지만 %s의 수신 포트는 %lu번이므로 복제할 수 "
               "없습니다."),
            service->name, wrong_port, master->name, master->port);
    else
        import_assume(compose->import,
                      tr(language,
                         "%s is a standalone server in the model, because no other Redis of these "
                         "files has its master's address (%.*s).",
                         "%s의 마스터 주소(%.*s)를 사용하는 다른 Redis가 파일에 없어 단독 서버로 "
                         "간주합니다."),
                      service->name, (int)strcspn(address, " \t"), address);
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
    if (service->assumed_quorum != 0)
        found = (int)service->primary - 1;
    const struct compose_service *master = found >= 0 ? &compose->services[found] : NULL;
    if (master && master != service && master->type == PART_STORE)
        compose_make(compose, (uint32_t)found);
    /* Bitnami's replica asks this Sentinel for the master's address instead. */
    const bool asks_sentinel = variables_find(&service->environment, "REDIS_SENTINEL_HOST") != NULL;
    const unsigned long wrong_port = asks_sentinel ? 0 : compose_wrong_redis_port(compose, address);
    service->port = settings_port(settings, redis_default_port(service));
    settings_end(settings);
    compose_assign_machine(compose, service, name, machine);
    fprintf(compose->import->world, "add store %s on %s", name, machine);
    settings_print(settings);
    if (master && master->component_count > 0 && master != service && master->type == PART_STORE &&
        wrong_port == 0) {
        fprintf(compose->import->world, " replicaof=%s", master->address);
        service->primary = (uint32_t)found + 1;
    } else if (is_replica) {
        report_standalone_replica(compose, service, address, master, wrong_port);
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

/* --- Callers --- */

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
