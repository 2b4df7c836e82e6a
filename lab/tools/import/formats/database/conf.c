/*
 * Imports the settings of postgresql.conf, my.cnf and pgbouncer.ini, and builds a world from one
 * such file alone.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/common/component_settings.h"

#define MAX_STANDBYS 8u

static const char host_characters[] =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-";

void database_host_read(const char *text, char host[128])
{
    static const char *const keys[] = {"host=", "HOST=", "HOST =", "--host ", " -h"};
    const char *first = NULL;
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        const char *at = strstr(text, keys[i]);
        if (at && (!first || at < first))
            first = at + strlen(keys[i]);
    }
    first = first ? first + strspn(first, " '\"\\") : "";
    snprintf(host, 128, "%.*s", (int)strspn(first, host_characters), first);
}

const char *database_standbys(char *text, char count[32])
{
    char *open = strchr(text, '(');
    unsigned long number = open ? strtoul(text + strcspn(text, "0123456789"), NULL, 10) : 0;
    count[0] = 0;
    if (open) {
        *open = 0;
        snprintf(count, 32, "%s %lu ", import_has_word(text, "any") ? "ANY" : "FIRST",
                 number > 0 && number <= MAX_STANDBYS ? number : 1);
    }
    char *names = open ? open + 1 : text;
    for (char *at = names; *at; at++)
        if (*at == ')' || *at == '"')
            *at = ' ';
    return names;
}

/* An option without a value turns a switch on, and a skip- prefix turns it off. The value of
 * log-bin may be a file name. */
static void import_mysql_setting(struct component_settings *settings, uint32_t line,
                                 const char *name, const char *value)
{
    name += strncmp(name, "loose", 5) == 0 && name[5] ? 6 : 0;
    bool skips = strncmp(name, "skip", 4) == 0 && name[4],
         disables = strncmp(name, "disable", 7) == 0 && name[7];
    if ((skips || disables) && component_settings_try(settings, name + (skips ? 5 : 8), "off"))
        return;
    component_settings_import(settings, line, name,
                              !value[0] || text_same_key(name, "log_bin") ? "on" : value);
}

void database_import_setting(struct component_settings *settings, uint32_t line,
                             const char *raw_name, const char *value)
{
    char name[256]; /* A quoted option may contain its value after a space. */
    text_add_bytes(&TEXT_CLEARED(name), raw_name, strcspn(raw_name, " \t"));
    if (text_same_key(name, settings->kind == KIND_POSTGRES ? "data_directory" : "datadir"))
        text_add(&TEXT_CLEARED(settings->data_directory), value);
    if (text_same_key(name, "port"))
        text_add(&TEXT_CLEARED(settings->port), value);
    if (name[0] == '!' || strncmp(name, "include", 7) == 0)
        plan_skip_line_tr(settings->plan, line, name,
                          "includes are not followed; import that file separately",
                          "include는 읽지 않습니다. 해당 파일을 따로 가져오세요");
    else if (settings->kind != KIND_POSTGRES)
        import_mysql_setting(settings, line, name, value);
    else if (text_same_key(name, "primary_conninfo"))
        database_host_read(value, settings->primary);
    else if (text_same_key(name, "synchronous_standby_names"))
        snprintf(settings->standbys, sizeof settings->standbys, "%s", value);
    else if (text_same_key(name, "archive_mode") && !import_has_word(value, "off"))
        plan_skip_line_tr(
            settings->plan, line, name,
            "archiving needs a target host: archive_mode=on archive_to=MACHINE",
            "아카이브를 저장할 호스트가 필요합니다: archive_mode=on archive_to=MACHINE");
    else
        component_settings_import(settings, line, name, value);
}

void database_import_text(struct component_settings *settings, const char *text)
{
    const char *sections = settings->kind == KIND_POSTGRES ? NULL
                           : settings->kind == KIND_MYSQL  ? "mysqld|server"
                                                           : "mysqld|server|mariadb|mariadbd";
    component_settings_parse(settings, text, sections, database_import_setting);
}

static void import_bouncer_setting(struct component_settings *settings, uint32_t line,
                                   const char *name, const char *value)
{
    if (strstr(value, "host=") && !settings->primary[0])
        database_host_read(value, settings->primary);
    else
        component_settings_import(settings, line, name, value);
}

void bouncer_import_text(struct component_settings *settings, const char *text)
{
    component_settings_parse(settings, text, "pgbouncer|databases", import_bouncer_setting);
}

/* --- Importing a file alone ------------------------------------------------------------------- */

/* Returns whether some line starts with one of the words, followed by one of the `separators`. */
static bool has_line_starting_with(const struct import *import, const char *words,
                                   const char *separators)
{
    const char *at = import->text, *line;
    size_t bytes;
    while ((line = import_line(&at, &bytes)) != NULL) {
        char word[48];
        line += strspn(line, " \t");
        size_t length = strcspn(line, " \t\r\n=]");
        const char *separator = line + length + strspn(line + length, " \t");
        snprintf(word, sizeof word, "%.*s", (int)length, line);
        if (*separator && strchr(separators, *separator) && word[0] != '#' &&
            import_has_word(word, words))
            return true;
    }
    return false;
}

bool my_cnf_is(const struct import *import)
{
    return has_line_starting_with(import, "[mysqld|[mariadb|[mariadbd|[server|[client-server", "]");
}

bool postgresql_conf_is(const struct import *import)
{
    return has_line_starting_with(
        import,
        "max_connections|shared_buffers|listen_addresses|wal|fsync|synchronous|primary_conninfo|"
        "standby|checkpoint|work_mem|statement_timeout|lock_timeout|deadlock_timeout|session_"
        "timeout",
        "=");
}

/* Writes the component's host and the start of its `add` line. */
static void write_database_component(const struct component_settings *settings,
                                     char name[PLAN_NAME_BYTES], const char *base_name,
                                     const char *host_name)
{
    char host[PLAN_NAME_BYTES + 8], machine[PLAN_NAME_BYTES];
    plan_name(settings->plan, name, base_name, "db");
    snprintf(host, sizeof host, "%.26s-host", name);
    plan_name(settings->plan, machine, host_name ? host_name : host, "host");
    fprintf(settings->import->world, "machine %s\nadd %s %s on %s", machine,
            catalog[settings->kind]->name, name, machine);
}

/* Adds the synchronous standbys, because commits would otherwise wait for them. */
static void add_synchronous_standbys(struct component_settings *settings, const char *primary)
{
    char count[32], word[64], name[PLAN_NAME_BYTES], names[MAX_STANDBYS * (PLAN_NAME_BYTES + 2)];
    struct text text = TEXT_CLEARED(names);
    const char *list = database_standbys(settings->standbys, count);
    unsigned long wanted = count[0] ? strtoul(strchr(count, ' '), NULL, 10) : 0;
    for (unsigned i = 0; i < MAX_STANDBYS; i++) {
        bool named = text_list_next(&list, word, sizeof word);
        if (!named && i >= wanted)
            break;
        write_database_component(settings, name, named && word[0] != '*' ? word : "standby", NULL);
        fprintf(settings->import->world, " replicaof=%s\n", primary);
        text_printf(&text, "%s%s", i > 0 ? ", " : "", name);
    }
    if (names[0])
        fprintf(settings->import->world, "set %s synchronous_standby_names=\"%s%s%s%s\"\n", primary,
                count, count[0] ? "(" : "", names, count[0] ? ")" : "");
}

static void import_standalone_database(struct import *import, enum kind_id kind)
{
    struct component_settings settings = {
        .import = import, .plan = plan_open(import), .kind = kind};
    char name[PLAN_NAME_BYTES], primary[PLAN_NAME_BYTES] = "", client[PLAN_NAME_BYTES],
                                machine[PLAN_NAME_BYTES], parameters[128];
    database_import_text(&settings, import->text);
    if (settings.primary[0]) {
        write_database_component(&settings, primary, "primary", NULL);
        fputc('\n', import->world);
    }
    write_database_component(&settings, name, import->name ? import->name : "db", import->machine);
    component_settings_write(&settings);
    fprintf(import->world, "%s%s\n", primary[0] ? " replicaof=" : "", primary);
    add_synchronous_standbys(&settings, primary[0] ? primary : name);
    plan_name(settings.plan, client, "orders", "client");
    plan_name(settings.plan, machine, "app-1", "client-host");
    snprintf(parameters, sizeof parameters, "to=%s op=insert rate=200/s maximumPoolSize=10",
             primary[0] ? primary : name);
    import_client_as(import, client, machine, parameters);
    plan_close(settings.plan);
    variables_free(&settings.values);
}

void my_cnf_import(struct import *import)
{
    import_standalone_database(import, has_line_starting_with(import, "[mariadb|[mariadbd", "]")
                                           ? KIND_MARIADB
                                           : KIND_MYSQL);
}

void postgresql_conf_import(struct import *import)
{
    import_standalone_database(import, KIND_POSTGRES);
}

bool pgbouncer_ini_is(const struct import *import)
{
    return has_line_starting_with(import, "[pgbouncer", "]");
}

void pgbouncer_ini_import(struct import *import)
{
    struct component_settings settings = {
        .import = import, .plan = plan_open(import), .kind = KIND_PGBOUNCER};
    struct component_settings database = {
        .import = import, .plan = settings.plan, .kind = KIND_POSTGRES};
    char name[PLAN_NAME_BYTES], target[PLAN_NAME_BYTES], client[PLAN_NAME_BYTES],
        machine[PLAN_NAME_BYTES], parameters[128];
    bouncer_import_text(&settings, import->text);
    write_database_component(&database, target, "db", NULL);
    fputc('\n', import->world);
    write_database_component(&settings, name, import->name ? import->name : "pgbouncer",
                             import->machine);
    fprintf(import->world, " to=%s", target);
    component_settings_write(&settings);
    fputc('\n', import->world);
    plan_name(settings.plan, client, "orders", "client");
    plan_name(settings.plan, machine, "app-1", "client-host");
    snprintf(parameters, sizeof parameters, "to=%s op=insert rate=200/s maximumPoolSize=10", name);
    import_client_as(import, client, machine, parameters);
    plan_close(settings.plan);
    variables_free(&settings.values);
}
