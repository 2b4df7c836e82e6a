/*
 * Imports a sentinel.conf: each master that it names, with its replicas and the Sentinels that
 * monitor it (sentinelHandleConfiguration of Redis 7.0).
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/tools/import/formats/redis/conf.h"
#include "lab/tools/import/formats/redis/settings.h"
#include "sim/engine/need.h"
#include "sim/engine/str.h"

#define MAX_SENTINEL_MASTERS 16u
#define MAX_INSTANCES_PER_MASTER                                                                   \
    32u /* The maximum number of replicas, and of Sentinels, for one master. */
#define COMPONENT_NAME_BYTES 21 /* Leaves room for the suffix -replica-32. */

struct master {
    char name[64];                                             /* The name in the file. */
    char component[NAME_BYTES];                                /* The name in the world. */
    long quorum, down_after, failover_timeout, parallel_syncs; /* 0 if not set. */
    uint32_t replicas, sentinels; /* The numbers that the file lists. */
};

struct masters {
    struct import *import;
    struct master rows[MAX_SENTINEL_MASTERS];
    uint32_t count;
    /* Sentinel itself rewrote the file, so it lists all the instances that it discovered. */
    bool lists_instances;
};

/* Per-master options of the form `sentinel NAME MASTER NUMBER`. `at` is the offset of the number
 * in struct master. */
static const struct {
    const char *name;
    size_t at;
    long max_value;
} numeric_options[] = {{"down-after-milliseconds", offsetof(struct master, down_after), 1000000000},
                       {"failover-timeout", offsetof(struct master, failover_timeout), 1000000000},
                       {"parallel-syncs", offsetof(struct master, parallel_syncs), 1000}};

static const struct {
    const char *names;
    const char *reason[LANGUAGES];
} skipped_options[] = {
    {" auth-pass auth-user sentinel-user sentinel-pass rename-command ",
     {"not simulated: passwords, users and renamed commands",
      "시뮬레이션하지 않음: 비밀번호, 사용자, 명령 이름 변경"}},
    {" announce-ip announce-port resolve-hostnames announce-hostnames ",
     {"not simulated: addresses and host names", "시뮬레이션하지 않음: 호스트 주소와 이름"}},
    {" notification-script client-reconfig-script deny-scripts-reconfig ",
     {"not simulated: scripts", "시뮬레이션하지 않음: 스크립트"}},
    {" master-reboot-down-after-period ",
     {"not simulated: this failover option", "시뮬레이션하지 않음: 페일오버 세부 옵션"}},
    {" myid current-epoch config-epoch leader-epoch ",
     {"runtime state; reset on import", "런타임 상태이므로 초기화함"}}};

static bool sentinel_word_is(const struct command *line, unsigned word, const char *name)
{
    return text_same_key(command_word(line, word), name);
}

bool sentinel_conf_is(const struct import *import)
{
    const char *at = import->text, *line;
    size_t bytes;
    while ((line = import_line(&at, &bytes)) != NULL) {
        struct command command;
        struct error error;
        size_t blanks = strspn(line, " \t");
        if (line[blanks] != 's' && line[blanks] != 'S')
            continue;
        if (conf_split(&command, line, bytes, 1, &error) && command.count > 2 &&
            sentinel_word_is(&command, 0, "sentinel"))
            return true;
    }
    return false;
}

static bool report_line_error(struct masters *masters, const struct command *line,
                              struct error *error)
{
    uint32_t column = error->word < line->count ? line->words[error->word].column : 1;
    import_report_error(masters->import, line->line, column, error);
    return false;
}

/* Parses a number as atoi does. A value that the simulated Sentinel does not support is clamped
 * to the nearest supported one. */
static bool number_read(struct masters *masters, const struct command *line, uint16_t word,
                        long max_value, long *number)
{
    const char *text = command_word(line, word);
    char name[64], reason[100];
    bool is_korean = masters->import->language == LANGUAGE_KO,
         is_parallel_syncs = sentinel_word_is(line, 1, "parallel-syncs");
    char default_value[64];
    struct error error;
    if (import_placeholder(text, default_value)) {
        snprintf(name, sizeof name, "sentinel %s", command_word(line, 1));
        *number = strtol(default_value, NULL, 10);
        if (*number < 1 || *number > max_value)
            *number = sentinel_word_is(line, 1, "monitor") ? 2 : 0; /* 0 means not set. */
        import_note_changed_line(masters->import, line->line, name,
                                 is_korean ? "템플릿 변수이므로 기본값을 사용함"
                                           : "a template variable, so the default is used");
        return true;
    }
    *number = strtol(text, NULL, 10);
    if (*number < 1 && !is_parallel_syncs) {
        error_set(&error, ERROR_OUT_OF_RANGE, word, text, "1", "2147483647");
        return report_line_error(masters, line, &error);
    }
    long nearest = *number < 1 ? 1 : *number > max_value ? max_value : *number;
    if (nearest == *number)
        return true;
    snprintf(name, sizeof name, "sentinel %s", command_word(line, 1));
    snprintf(reason, sizeof reason,
             is_korean ? "%ld: 지원하지 않는 값이므로 가장 가까운 값(%ld)을 사용함"
                       : "%ld is not supported; the nearest supported value is %ld",
             *number, nearest);
    import_note_changed_line(masters->import, line->line, name, reason);
    *number = nearest;
    return true;
}

/* --- Masters ---------------------------------------------------------------------------------- */

/* Returns whether the world uses this name for other components. */
static bool is_reserved(const char *name)
{
    size_t bytes = strlen(name);
    while (bytes > 0 && strchr("0123456789-", name[bytes - 1]))
        bytes--;
    return span_listed(name, bytes, "redis sentinel s app orders") || strstr(name, "-replica");
}

static struct master *find_master(struct masters *masters, const char *name)
{
    for (uint32_t i = 0; i < masters->count; i++)
        if (strncmp(masters->rows[i].name, name, sizeof masters->rows[i].name - 1) == 0)
            return &masters->rows[i];
    return NULL;
}

static void choose_component_name(struct masters *masters, struct master *master)
{
    const char *requested_name = masters->count == 0 ? masters->import->name : NULL;
    const char *name = requested_name ? requested_name : master->name;
    char legal[32], shortened[COMPONENT_NAME_BYTES + 1];
    unsigned number = 0;
    bool taken = true;
    while (taken) {
        import_name(legal, name, "master", 0);
        snprintf(shortened, sizeof shortened, "%s%.*s", is_reserved(legal) ? "master-" : "",
                 is_reserved(legal) ? COMPONENT_NAME_BYTES - 7 : COMPONENT_NAME_BYTES, legal);
        import_name(legal, shortened, "master", ++number);
        taken = false;
        for (struct master *row = masters->rows; row < master; row++)
            taken = taken || strcmp(row->component, legal) == 0;
    }
    snprintf(master->component, sizeof master->component, "%s", legal);
}

/* Parses `sentinel monitor NAME ADDRESS PORT QUORUM`. */
static void parse_sentinel_monitor(struct masters *masters, const struct command *line)
{
    static const char usage[] = "sentinel monitor NAME ADDRESS PORT QUORUM";
    struct error error;
    struct master *master = &masters->rows[masters->count];
    const char *name = command_word(line, 2);
    if (!need_count(line, 6, 6, usage, &error)) {
        report_line_error(masters, line, &error);
        return;
    }
    if (find_master(masters, name)) {
        error_set(&error, ERROR_NAME_TAKEN, 2, name);
        report_line_error(masters, line, &error);
        return;
    }
    if (masters->count == MAX_SENTINEL_MASTERS) {
        import_skip_line(masters->import, line->line, "sentinel monitor",
                         tr(masters->import->language, "only the first 16 masters are imported",
                            "마스터는 16개까지 가져옴"));
        return;
    }
    *master = (struct master){0};
    number_read(masters, line, 5, 1000, &master->quorum);
    snprintf(master->name, sizeof master->name, "%s", name);
    choose_component_name(masters, master);
    masters->count++;
}

static void skip_sentinel_option(struct masters *masters, const struct command *line)
{
    char name[64], key[66];
    enum language language = masters->import->language;
    const char *reason = tr(language, "unknown to Redis 7.0", "Redis 7.0에 없는 설정");
    snprintf(name, sizeof name, "sentinel %s", command_word(line, 1));
    snprintf(key, sizeof key, " %s ", command_word(line, 1));
    for (size_t i = 0; i < sizeof skipped_options / sizeof skipped_options[0]; i++)
        if (strstr(skipped_options[i].names, key))
            reason = skipped_options[i].reason[language];
    import_skip_line(masters->import, line->line, name, reason);
}

/* Returns the master that the line refers to, or NULL. An unknown master is an error, unless the
 * limit on masters has been reached. */
static struct master *master_of(struct masters *masters, const struct command *line)
{
    struct master *master = find_master(masters, command_word(line, 2));
    struct error error;
    if (master || masters->count == MAX_SENTINEL_MASTERS)
        return master;
    error_set(&error, ERROR_CONF_NO_MASTER, 2, command_word(line, 2));
    report_line_error(masters, line, &error);
    return NULL;
}

static void parse_sentinel_option(struct masters *masters, const struct command *line)
{
    bool replica =
        sentinel_word_is(line, 1, "known-replica") || sentinel_word_is(line, 1, "known-slave");
    bool sentinel = sentinel_word_is(line, 1, "known-sentinel");
    struct master *master;
    if (replica || sentinel) {
        masters->lists_instances = true;
        if ((master = master_of(masters, line)) != NULL) {
            master->replicas += replica;
            /* A line with 5 words is an old form without the id. */
            master->sentinels += sentinel && line->count == 6;
        }
        return;
    }
    for (size_t i = 0; i < sizeof numeric_options / sizeof numeric_options[0]; i++) {
        if (!sentinel_word_is(line, 1, numeric_options[i].name))
            continue;
        if ((master = master_of(masters, line)) != NULL)
            number_read(masters, line, 3, numeric_options[i].max_value,
                        (long *)((char *)master + numeric_options[i].at));
        return;
    }
    skip_sentinel_option(masters, line);
}

/* Skips a redis.conf setting of the Sentinel process. */
static void skip_sentinel_setting(struct masters *masters, const struct command *line)
{
    bool is_korean = masters->import->language == LANGUAGE_KO;
    const char *reason = setting_omission_reason(command_word(line, 0), masters->import->language);
    import_skip_line(masters->import, line->line, command_word(line, 0),
                     reason      ? reason
                     : is_korean ? "Sentinel에서는 시뮬레이션하지 않음"
                                 : "not simulated for Sentinel");
}

/* Parses either the `monitor` lines or all other lines. The masters are parsed first, because
 * their options may precede them. */
static void parse_sentinel_lines(struct masters *masters, bool monitors)
{
    const char *at = masters->import->text, *line;
    size_t bytes;
    for (uint32_t number = 1; (line = import_line(&at, &bytes)) != NULL; number++) {
        struct command command;
        struct error error;
        bool is_complete = conf_split(&command, line, bytes, number, &error);
        bool sentinel = sentinel_word_is(&command, 0, "sentinel") && command.count > 1;
        if (!is_complete && error.id != ERROR_LINE_TOO_LONG) {
            if (monitors)
                import_report_error(masters->import, number, error.column, &error);
        } else if (sentinel && sentinel_word_is(&command, 1, "monitor")) {
            if (monitors)
                parse_sentinel_monitor(masters, &command);
        } else if (!monitors && sentinel) {
            parse_sentinel_option(masters, &command);
        } else if (!monitors && command.count > 0) {
            skip_sentinel_setting(masters, &command);
        }
    }
}

/* --- Writing the world ------------------------------------------------------------------------ */

/* If the file lists no known instances, the master gets one replica and three Sentinels, or as
 * many Sentinels as make the quorum a majority. */
static void choose_instance_counts(const struct masters *masters, struct master *master)
{
    uint32_t majority = master->quorum < 2 ? 3 : 2 * (uint32_t)master->quorum - 1;
    if (!masters->lists_instances)
        master->replicas = 1;
    master->sentinels = masters->lists_instances ? master->sentinels + 1 : majority;
    if (master->replicas > MAX_INSTANCES_PER_MASTER)
        master->replicas = MAX_INSTANCES_PER_MASTER;
    if (master->sentinels > MAX_INSTANCES_PER_MASTER)
        master->sentinels = MAX_INSTANCES_PER_MASTER;
}

static void write_redis_servers(FILE *world, const struct master *master, const char *machine,
                                uint32_t *machines)
{
    fprintf(world, "machine %s-%u\nadd store %s on %s-%u\n", machine, *machines + 1,
            master->component, machine, *machines + 1);
    ++*machines;
    for (uint32_t i = 1; i <= master->replicas; i++) {
        ++*machines;
        fprintf(world, "machine %s-%u\nadd store %s-replica-%u on %s-%u replicaof=%s\n", machine,
                *machines, master->component, i, machine, *machines, master->component);
    }
}

static void sentinel_print(FILE *world, const struct master *master, uint32_t name,
                           uint32_t host_number)
{
    fprintf(world, "add sentinel s%u on sentinel-%u watch=%s quorum=%ld", name, host_number,
            master->component, master->quorum);
    if (master->down_after && master->down_after != 30000)
        fprintf(world, " down-after-milliseconds=%ld", master->down_after);
    if (master->failover_timeout && master->failover_timeout != 180000)
        fprintf(world, " failover-timeout=%ld", master->failover_timeout);
    if (master->parallel_syncs > 1)
        fprintf(world, " parallel-syncs=%ld", master->parallel_syncs);
    fputc('\n', world);
}

static void write_world(struct masters *masters)
{
    FILE *world = masters->import->world;
    bool is_korean = masters->import->language == LANGUAGE_KO;
    char target[MAX_INSTANCES_PER_MASTER * 5 + 8] = "via=";
    char machine[32];
    uint32_t machines = 0, sentinel_hosts = 0, names = 0;
    import_name(machine, masters->import->machine ? masters->import->machine : "redis", "redis", 0);
    if (masters->count > 1)
        fputs(is_korean
                  ? "# 실제로는 Sentinel 하나가 모든 마스터를 감시하지만, 시뮬레이션에서는 "
                    "마스터마다 따로 둡니다.\n"
                  : "# A real Sentinel monitors all masters; in the simulation each master has its "
                    "own Sentinels\n",
              world);
    for (uint32_t i = 0; i < masters->count; i++) {
        struct master *master = &masters->rows[i];
        choose_instance_counts(masters, master);
        write_redis_servers(world, master, machine, &machines);
        for (; sentinel_hosts < master->sentinels; sentinel_hosts++)
            fprintf(world, "machine sentinel-%u\n", sentinel_hosts + 1);
        for (uint32_t host_number = 1; host_number <= master->sentinels; host_number++) {
            sentinel_print(world, master, ++names, host_number);
            if (i == 0)
                snprintf(target + strlen(target), sizeof target - strlen(target), "%ss%u",
                         host_number > 1 ? "," : "", names);
        }
    }
    import_client(masters->import, target);
    fprintf(world,
            is_korean ? "# 페일오버를 보려면: at 20s kill %s\n"
                      : "# To trigger a failover: at 20s kill %s\n",
            masters->rows[0].component);
}

void sentinel_conf_import(struct import *import)
{
    struct masters *masters = xcalloc(1, sizeof *masters);
    struct error error;
    masters->import = import;
    parse_sentinel_lines(masters, true);
    parse_sentinel_lines(masters, false);
    if (import->error_count == 0 && masters->count == 0) {
        error_set(&error, ERROR_CONF_NO_MASTER, 0, "mymaster");
        import_report_error(import, 1, 1, &error);
    }
    if (import->error_count == 0)
        write_world(masters);
    free(masters);
}
