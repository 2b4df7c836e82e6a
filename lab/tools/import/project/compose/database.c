/*
 * Imports PostgreSQL, MySQL, MariaDB and PgBouncer services from a compose file. Their settings and
 * replication topology come from their commands, variables and mounted files.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/project/compose/addresses.h"
#include "lab/tools/import/project/compose/world.h"

/* --- Settings --------------------------------------------------------------------------------- */

static void apply_database_config_files(const struct compose *compose,
                                        const struct compose_service *service,
                                        struct component_settings *settings)
{
    static const char *const postgres[] = {
        "/var/lib/postgresql/data/postgresql.conf",     "/bitnami/postgresql/conf/postgresql.conf",
        "/opt/bitnami/postgresql/conf/postgresql.conf", "/bitnami/postgresql/conf/conf.d/*.conf",
        "/opt/bitnami/postgresql/conf/conf.d/*.conf",   NULL};
    static const char *const mysql[] = {"/etc/my.cnf",
                                        "/etc/mysql/my.cnf",
                                        "/etc/my.cnf.d/*.cnf",
                                        "/etc/mysql/mariadb.conf.d/*.cnf",
                                        "/etc/mysql/conf.d/*.cnf",
                                        "/etc/mysql/mysql.conf.d/*.cnf",
                                        "/opt/bitnami/mysql/conf/my*.cnf",
                                        "/opt/bitnami/mariadb/conf/my*.cnf",
                                        NULL};
    static const char *const options[] = {
        "config_file=", "config-file=", "defaults-file=", "defaults-extra-file="};
    for (const char *const *at = service->type == PART_POSTGRES ? postgres : mysql; *at; at++)
        compose_apply_files(compose, service, *at, settings, database_import_text);
    for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
        const char *at = strstr(service->command, options[i]);
        char path[512];
        if (at &&
            sscanf(at + strlen(options[i]) + strspn(at + strlen(options[i]), "'\""),
                   "%511[^ '\"\n]", path) == 1 &&
            !compose_apply_files(compose, service, path, settings, database_import_text))
            free(compose_config_read(compose, service, NULL));
    }
}

/* Applies command-line options: -c NAME=VALUE and -N COUNT for postgres, and --NAME=VALUE,
 * --NAME VALUE and --NAME for every server. */
static void apply_database_flags(struct component_settings *settings, const struct flag *flags,
                                 uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        const char *word = flags[i].text, *next = i + 1 < count ? flags[i + 1].text : "";
        char name[128];
        if (strcmp(word, "-N") == 0)
            database_import_setting(settings, flags[i].line, "max_connections", next);
        if (strcmp(word, "-D") == 0 && settings->kind == KIND_POSTGRES &&
            !settings->data_directory[0])
            text_add(&TEXT(settings->data_directory), next);
        if (strcmp(word, "-F") == 0)
            database_import_setting(settings, flags[i].line, "fsync", "off");
        if (strncmp(word, "-c", 2) != 0 && strncmp(word, "--", 2) != 0)
            continue;
        word = word[2] || word[1] == '-' ? word + 2 + strspn(word + 2, " ") : next;
        const char *equals = strchr(word, '=');
        snprintf(name, sizeof name, "%.*s", (int)strcspn(word, "="), word);
        if (name[0] && !import_has(name, "config_file|config-file|defaults-"))
            database_import_setting(settings, flags[i].line, name,
                                    equals           ? equals + 1
                                    : next[0] == '-' ? ""
                                                     : next);
    }
}

static void apply_database_flag_string(struct component_settings *settings, const char *text,
                                       uint32_t line)
{
    uint32_t count;
    struct flag *flags = flags_split(text, line, 1, &count);
    apply_database_flags(settings, flags, count);
    flags_free(flags, count);
}

/* In a shell script, only the words after the last invocation of the server are its options. */
static void apply_database_command(const struct compose *compose,
                                   const struct compose_service *service,
                                   struct component_settings *settings)
{
    static const char *const starts[] = {"postgres -", "mysqld -", "mariadbd -"};
    const char *last = NULL;
    uint32_t count;
    if (!strstr(service->command, "sh -")) {
        struct flag *flags = compose_split_command(compose, service, &count);
        apply_database_flags(settings, flags, count);
        flags_free(flags, count);
        return;
    }
    for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
        for (const char *at = service->command; (at = strstr(at, starts[i])) != NULL; at++)
            if (at - service->command < 3 || !strchr("Uud", at[-2]) || at[-3] != '-')
                last = at;
    if (last)
        apply_database_flag_string(settings, last, service->line);
    compose_report_skipped(compose, service->line, service->name,
                           "only the server options were imported from the script",
                           "스크립트에서 서버 옵션만 가져왔습니다");
}

/* Returns the variable with the first prefix that is set, such as POSTGRESQL_NAME or MYSQL_NAME,
 * or "" if there is none. */
static const char *database_variable(const struct compose_service *service, const char *name)
{
    static const char *const prefixes[] = {"POSTGRESQL_", "POSTGRES_", "MYSQL_", "MARIADB_",
                                           "REPMGR_"};
    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++) {
        char full_name[96];
        snprintf(full_name, sizeof full_name, "%s%s", prefixes[i], name);
        const char *value = compose_variable(service, full_name);
        if (value)
            return value;
    }
    return "";
}

/* The images of Bitnami and Red Hat take settings from variables; the official ones do not. */
static void apply_database_variables(const struct compose_service *service,
                                     struct component_settings *settings)
{
    if (!import_has(service->image, "bitnami|sclorg|centos|rhel"))
        return;
    compose_apply_variables(service,
                            service->type == PART_POSTGRES ? "POSTGRESQL_"
                            : service->type == PART_MYSQL  ? "MYSQL_"
                                                           : "MARIADB_",
                            settings);
    const char *mode = database_variable(service, "SYNCHRONOUS_COMMIT_MODE");
    unsigned long standbys =
        strtoul(database_variable(service, "NUM_SYNCHRONOUS_REPLICAS"), NULL, 10);
    if (mode[0])
        component_settings_import(settings, service->line, "synchronous_commit", mode);
    if (standbys > 0)
        snprintf(settings->standbys, sizeof settings->standbys, "%lu (*)", standbys);
    apply_database_flag_string(settings, database_variable(service, "EXTRA_FLAGS"), service->line);
}

/* --- Replication topology --------------------------------------------------------------------- */

static int find_peer(const struct compose *compose, const struct compose_service *service,
                     const char *host)
{
    int found = compose_find(compose, host, strlen(host));
    return found >= 0 && compose->services[found].type == service->type &&
                   &compose->services[found] != service
               ? found
               : -1;
}

/* Finds the primary in a script that takes a base backup or runs CHANGE MASTER. Returns -1 if
 * there is none. */
static int primary_of_script(const struct compose *compose, const struct compose_service *service,
                             const char *script)
{
    static const char *const markers[] = {"pg_basebackup", "primary_conninfo", "MASTER_HOST",
                                          "SOURCE_HOST",   "master_host",      "source_host"};
    struct variables environment = service->environment;
    environment.keep_unknown = true;
    char *expanded = variables_expand(&environment, script), host[128];
    int found = -1;
    for (size_t i = 0; i < sizeof markers / sizeof *markers && found < 0; i++) {
        const char *at = strstr(expanded ? expanded : script, markers[i]);
        database_host_read(at ? at : "", host);
        found = find_peer(compose, service, host);
    }
    free(expanded);
    return found;
}

static bool has_replica_name(const struct compose_service *service)
{
    return import_has_word(service->name, "replica|slave|standby|secondary");
}

/* Guesses the primary of a service that is named like a replica, for cases where an external
 * script sets up replication. It is the database that the service depends on, or else the only
 * candidate. */
static int primary_by_name(const struct compose *compose, const struct compose_service *service)
{
    int found = -1;
    unsigned count = 0;
    for (uint32_t i = 0; i < compose->service_count && has_replica_name(service); i++) {
        if (compose->services[i].type != service->type || has_replica_name(&compose->services[i]))
            continue;
        if (compose_uses(service, i))
            return (int)i;
        found = (int)i;
        count++;
    }
    return count == 1 ? found : -1;
}

/* Reports a primary address that matches no service, because such a replica must not be attached
 * to a guessed primary. */
static bool report_unknown_primary(const struct compose *compose,
                                   const struct compose_service *service,
                                   const struct component_settings *settings)
{
    const char *const hosts[] = {settings->primary, database_variable(service, "MASTER_HOST"),
                                 database_variable(service, "PRIMARY_HOST")};
    for (size_t i = 0; i < sizeof hosts / sizeof *hosts; i++) {
        char label[300];
        if (!hosts[i][0] || strchr(hosts[i], '$'))
            continue;
        snprintf(label, sizeof label, "%s: %s", service->name, hosts[i]);
        compose_report_skipped(
            compose, service->line, label,
            "no other imported database has this address, so the replica is simulated as a "
            "standalone server",
            "이 주소를 사용하는 다른 데이터베이스가 없어 레플리카를 단독 서버로 시뮬레이션합니다");
        return true;
    }
    return false;
}

static int primary_of(const struct compose *compose, const struct compose_service *service,
                      const struct component_settings *settings)
{
    bool is_primary = import_has(database_variable(service, "REPLICATION_MODE"), "master|primary");
    int found = find_peer(compose, service, settings->primary);
    found = found >= 0 || is_primary
                ? found
                : find_peer(compose, service, database_variable(service, "MASTER_HOST"));
    found = found >= 0 || is_primary
                ? found
                : find_peer(compose, service, database_variable(service, "PRIMARY_HOST"));
    found = found >= 0 ? found : primary_of_script(compose, service, service->command);
    for (uint32_t i = 0; i < service->mount_count && found < 0; i++) {
        char pattern[1024];
        bool was_read = service->mounts[i].is_consumed;
        snprintf(pattern, sizeof pattern, "%s%s", service->mounts[i].target,
                 strcmp(service->mounts[i].target, "/docker-entrypoint-initdb.d") == 0 ? "/*" : "");
        char *script = compose_mounted_text(service, pattern);
        found = primary_of_script(compose, service, script);
        service->mounts[i].is_consumed = was_read || found >= 0;
        free(script);
    }
    if (found < 0 && (is_primary || report_unknown_primary(compose, service, settings)))
        return -1;
    if (found < 0 && (found = primary_by_name(compose, service)) >= 0)
        fprintf(compose->import->world,
                tr(compose->import->language,
                   "# %s: assumed to be a replica because of its name; the file does not configure "
                   "replication\n",
                   "# %s: 파일에 복제 설정은 없지만 이름을 보고 레플리카로 가정했습니다.\n"),
                service->names[service->component_count]);
    return found;
}

/* --- Components ------------------------------------------------------------------------------- */

/* Returns 0 if a script or a short option may choose the port. */
static unsigned long database_port(const struct compose_service *service,
                                   const struct component_settings *settings)
{
    const bool is_postgres = service->type == PART_POSTGRES;
    const char *port =
        variables_find(&service->environment, is_postgres ? "PGPORT" : "MYSQL_TCP_PORT");
    if (import_has(service->command, "sh -|.sh| -p") || strncmp(service->command, "-p", 2) == 0 ||
        strncmp(service->command, "-P", 2) == 0)
        return 0;
    if (import_has(service->image, "bitnami"))
        port = database_variable(service, "PORT_NUMBER");
    if (settings->port[0])
        port = settings->port;
    if (port && port[0])
        return strtoul(port, NULL, 10);
    return is_postgres ? POSTGRES_DEFAULT_PORT : MYSQL_DEFAULT_PORT;
}

void compose_database_make(struct compose *compose, struct compose_service *service,
                           const char *name)
{
    struct component_settings settings =
        compose_settings_init(compose, service->type == PART_POSTGRES ? KIND_POSTGRES
                                       : service->type == PART_MYSQL  ? KIND_MYSQL
                                                                      : KIND_MARIADB);
    apply_database_config_files(compose, service, &settings);
    apply_database_variables(service, &settings);
    apply_database_command(compose, service, &settings);
    service->port = database_port(service, &settings);
    int found = primary_of(compose, service, &settings);
    if (found >= 0)
        compose_make(compose, (uint32_t)found);
    if (import_has(service->program, "galera|xtradb|patroni|spilo|repmgr|citus"))
        compose_report_skipped(
            compose, service->line, service->name,
            "built-in clustering and automatic failover are not simulated; use `promote` "
            "to fail over",
            "자체 클러스터링과 자동 페일오버는 시뮬레이션하지 않습니다. `promote`로 직접 "
            "승격하세요");
    compose_component_begin(compose, service, catalog[settings.kind]->name, name);
    component_settings_write(&settings);
    if (found >= 0 && compose->services[found].component_count > 0) {
        service->primary = (uint32_t)found + 1;
        fprintf(compose->import->world, " replicaof=%s", compose->services[found].address);
    }
    fputc('\n', compose->import->world);
    service->workload = service->primary ? NULL : "op=insert maximumPoolSize=10";
    text_add(&TEXT_CLEARED(service->data_directory), settings.data_directory);
    memcpy(service->standbys, settings.standbys, sizeof service->standbys);
    variables_free(&settings.values);
}

/* Writes synchronous_standby_names. The original setting lists names that the standbys choose
 * for themselves, so all replicas are listed if none of those names matches one. */
void compose_write_standbys(const struct compose *compose, uint32_t index)
{
    struct compose_service *primary = &compose->services[index];
    char count[32], names[512];
    struct text text = TEXT_CLEARED(names);
    if (!primary->standbys[0] || primary->primary)
        return;
    const char *list = database_standbys(primary->standbys, count);
    for (int all = 0; all < 2 && !names[0]; all++)
        for (uint32_t i = 0; i < compose->service_count; i++) {
            const struct compose_service *replica = &compose->services[i];
            bool is_standby =
                replica->primary == index + 1 && (all || compose_is_named(compose, list, i));
            for (uint32_t j = 0; is_standby && j < replica->component_count &&
                                 text.used + PLAN_NAME_BYTES + 2 < sizeof names;
                 j++)
                text_printf(&text, "%s%s", names[0] ? ", " : "", replica->names[j]);
        }
    if (names[0])
        fprintf(compose->import->world, "set %s synchronous_standby_names=\"%s%s%s%s\"\n",
                primary->address, count, count[0] ? "(" : "", names, count[0] ? ")" : "");
    else
        compose_report_skipped(compose, primary->line, "synchronous_standby_names",
                               "no service in this file replicates this database",
                               "이 DB를 복제하는 서비스가 파일에 없습니다");
}

void compose_pgbouncer_make(struct compose *compose, struct compose_service *service,
                            const char *name)
{
    struct component_settings settings = compose_settings_init(compose, KIND_PGBOUNCER);
    compose_apply_variables(service, "", &settings);
    compose_apply_variables(service, "PGBOUNCER_", &settings);
    compose_apply_files(compose, service, "/etc/pgbouncer/pgbouncer.ini", &settings,
                        bouncer_import_text);
    compose_apply_files(compose, service, "/bitnami/pgbouncer/conf/pgbouncer.ini", &settings,
                        bouncer_import_text);
    int found = compose_find(compose, settings.primary, strlen(settings.primary));
    for (uint32_t flag = USE_NAMES; flag > 0; flag = flag == USE_NAMES ? USE_DEPENDS_ON : 0)
        for (uint32_t i = 0; i < service->use_count && found < 0; i++)
            if ((service->uses[i].flags & flag) &&
                compose->services[service->uses[i].service].type == PART_POSTGRES)
                found = (int)service->uses[i].service;
    if (found < 0) /* This is the default host of Bitnami's image. */
        found = compose_find(compose, "postgresql", 10);
    if (found >= 0)
        compose_make(compose, (uint32_t)found);
    service->is_omitted = found < 0 || compose->services[found].component_count == 0 ||
                          compose->services[found].type != PART_POSTGRES;
    if (service->is_omitted) {
        compose_report_skipped(
            compose, service->line, service->name,
            "this service does not connect to any PostgreSQL server in this file",
            "연결 대상인 PostgreSQL이 이 파일에 없습니다");
    } else {
        compose_component_begin(compose, service, "pgbouncer", name);
        fprintf(compose->import->world, " to=%s", compose->services[found].address);
        component_settings_write(&settings);
        fputc('\n', compose->import->world);
        compose->services[found].is_called = true;
        service->pooled_database = (uint32_t)found + 1;
        service->workload = compose->services[found].primary ? "op=select maximumPoolSize=10"
                                                             : "op=insert maximumPoolSize=10";
    }
    variables_free(&settings.values);
}
