/*
 * Imports a sentinel.conf: each master that it names, with its replicas and the Sentinels that
 * monitor it (sentinelHandleConfiguration of Redis 7.0).
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/import/formats/redis/conf.h"
#include "lab/import/formats/redis/settings.h"
#include "sim/engine/need.h"

#define MAX_SENTINEL_MASTERS 16u
#define MAX_INSTANCES_PER_MASTER                                                                   \
    32u               /* The maximum number of replicas, and of Sentinels, for one master. */
#define PART_BYTES 21 /* Leaves room for the suffix -replica-32. */

struct master {
    char name[64];                                             /* The name in the file. */
    char part[NAME_BYTES];                                     /* The name in the world. */
    long quorum, down_after, failover_timeout, parallel_syncs; /* 0 if not set. */
    uint32_t replicas, sentinels; /* The numbers that the file lists. */
};

struct masters {
    struct import *import;
    struct master rows[MAX_SENTINEL_MASTERS];
    uint32_t count;
    /* Sentinel itself rewrote the file, so it lists all the instances that it discovered. */
    bool known;
};

/* Per-master options of the form `sentinel NAME MASTER NUMBER`. `at` is the offset of the number
 * in struct master. */
static const struct {
    const char *name;
    size_t at;
    long max_value;
} numbers[] = {{"down-after-milliseconds", offsetof(struct master, down_after), 1000000000},
               {"failover-timeout", offsetof(struct master, failover_timeout), 1000000000},
               {"parallel-syncs", offsetof(struct master, parallel_syncs), 1000}};

static const struct {
    const char *names;
    const char *reason[LANGUAGES];
} others[] = {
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

static bool wrong(struct masters *masters, const struct command *line, struct error *error)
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
    const char *words = command_word(line, word);
    char name[64], reason[100];
    bool ko = masters->import->language == LANGUAGE_KO,
         syncs = sentinel_word_is(line, 1, "parallel-syncs");
    char initial[64];
    struct error error;
    if (import_placeholder(words, initial)) {
        snprintf(name, sizeof name, "sentinel %s", command_word(line, 1));
        *number = strtol(initial, NULL, 10);
        if (*number < 1 || *number > max_value)
            *number = sentinel_word_is(line, 1, "monitor") ? 2 : 0; /* 0 means not set. */
        import_changed(masters->import, line->line, name,
                       ko ? "템플릿 변수이므로 기본값을 사용함"
                          : "a template variable, so the default is used");
        return true;
    }
    *number = strtol(words, NULL, 10);
    if (*number < 1 && !syncs) {
        error_set(&error, ERROR_OUT_OF_RANGE, word, words, "1", "2147483647");
        return wrong(masters, line, &error);
    }
    long nearest = *number < 1 ? 1 : *number > max_value ? max_value : *number;
    if (nearest == *number)
        return true;
    snprintf(name, sizeof name, "sentinel %s", command_word(line, 1));
    snprintf(reason, sizeof reason,
             ko ? "%ld: 지원하지 않는 값이므로 가장 가까운 값(%ld)을 사용함"
                : "%ld is not supported; the nearest supported value is %ld",
             *number, nearest);
    import_changed(masters->import, line->line, name, reason);
    *number = nearest;
    return true;
}

/* --- Masters ---------------------------------------------------------------------------------- */

/* Returns whether the world uses this name for other components. */
static bool is_reserved(const char *name)
{
    static const char *const stems[] = {"redis", "sentinel", "s", "app", "orders"};
    size_t bytes = strlen(name);
    while (bytes > 0 && strchr("0123456789-", name[bytes - 1]))
        bytes--;
    for (size_t i = 0; i < sizeof stems / sizeof stems[0]; i++)
        if (strlen(stems[i]) == bytes && memcmp(stems[i], name, bytes) == 0)
            return true;
    return strstr(name, "-replica") != NULL;
}

static struct master *master_find(struct masters *masters, const char *name)
{
    for (uint32_t i = 0; i < masters->count; i++)
        if (strncmp(masters->rows[i].name, name, sizeof masters->rows[i].name - 1) == 0)
            return &masters->rows[i];
    return NULL;
}

static void part_name(struct masters *masters, struct master *master)
{
    const char *requested_name = masters->count == 0 ? masters->import->name : NULL;
    const char *name = requested_name ? requested_name : master->name;
    char legal[32], cut[PART_BYTES + 1];
    unsigned number = 0;
    bool taken = true;
    while (taken) {
        import_name(legal, name, "master", 0);
        snprintf(cut, sizeof cut, "%s%.*s", is_reserved(legal) ? "master-" : "",
                 is_reserved(legal) ? PART_BYTES - 7 : PART_BYTES, legal);
        import_name(legal, cut, "master", ++number);
        taken = false;
        for (struct master *row = masters->rows; row < master; row++)
            taken = taken || strcmp(row->part, legal) == 0;
    }
    snprintf(master->part, sizeof master->part, "%s", legal);
}

/* Parses `sentinel monitor NAME ADDRESS PORT QUORUM`. */
static void parse_sentinel_monitor(struct masters *masters, const struct command *line)
{
    static const char usage[] = "sentinel monitor NAME ADDRESS PORT QUORUM";
    struct error error;
    struct master *master = &masters->rows[masters->count];
    const char *name = command_word(line, 2);
    if (!need_count(line, 6, 6, usage, &error)) {
        wrong(masters, line, &error);
        return;
    }
    if (master_find(masters, name)) {
        error_set(&error, ERROR_NAME_TAKEN, 2, name);
        wrong(masters, line, &error);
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
    part_name(masters, master);
    masters->count++;
}

static void skip_sentinel_option(struct masters *masters, const struct command *line)
{
    char name[64], key[66];
    enum language language = masters->import->language;
    const char *reason = tr(language, "unknown to Redis 7.0", "Redis 7.0에 없는 설정");
    snprintf(name, sizeof name, "sentinel %s", command_word(line, 1));
    snprintf(key, sizeof key, " %s ", command_word(line, 1));
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        if (strstr(others[i].names, key))
            reason = others[i].reason[language];
    import_skip_line(masters->import, line->line, name, reason);
}

/* Returns the master that the line refers to, or NULL. An unknown master is an error, unless the
 * limit on masters has been reached. */
static struct master *master_of(struct masters *masters, const struct command *line)
{
    struct master *master = master_find(masters, command_word(line, 2));
    struct error error;
    if (master || masters->count == MAX_SENTINEL_MASTERS)
        return master;
    error_set(&error, ERROR_CONF_NO_MASTER, 2, command_word(line, 2));
    wrong(masters, line, &error);
    return NULL;
}

static void parse_sentinel_option(struct masters *masters, const struct command *line)
{
    bool replica =
        sentinel_word_is(line, 1, "known-replica") || sentinel_word_is(line, 1, "known-slave");
    bool sentinel = sentinel_word_is(line, 1, "known-sentinel");
    struct master *master;
    if (replica || sentinel) {
        masters->known = true;
        if ((master = master_of(masters, line)) != NULL) {
            master->replicas += replica;
            /* A line with 5 words is an old form without the id. */
            master->sentinels += sentinel && line->count == 6;
        }
        return;
    }
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        if (!sentinel_word_is(line, 1, numbers[i].name))
            continue;
        if ((master = master_of(masters, line)) != NULL)
            number_read(masters, line, 3, numbers[i].max_value,
                        (long *)((char *)master + numbers[i].at));
        return;
    }
    skip_sentinel_option(masters, line);
}

/* Skips a redis.conf setting of the Sentinel process. */
static void skip_sentinel_setting(struct masters *masters, const struct command *line)
{
    bool ko = masters->import->language == LANGUAGE_KO;
    const char *reason = setting_reason(command_word(line, 0), masters->import->language);
    import_skip_line(masters->import, line->line, command_word(line, 0),
                     reason ? reason
                     : ko   ? "Sentinel에서는 시뮬레이션하지 않음"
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
        bool whole = conf_split(&command, line, bytes, number, &error);
        bool sentinel = sentinel_word_is(&command, 0, "sentinel") && command.count > 1;
        if (!whole && error.id != ERROR_LINE_TOO_LONG) {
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
    if (!masters->known)
        master->replicas = 1;
    master->sentinels = masters->known ? master->sentinels + 1 : majority;
    if (master->replicas > MAX_INSTANCES_PER_MASTER)
        master->replicas = MAX_INSTANCES_PER_MASTER;
    if (master->sentinels > MAX_INSTANCES_PER_MASTER)
        master->sentinels = MAX_INSTANCES_PER_MASTER;
}

static void stores_print(FILE *world, const struct master *master, const char *machine,
                         uint32_t *machines)
{
    fprintf(world, "machine %s-%u\nadd store %s on %s-%u\n", machine, *machines + 1, master->part,
            machine, *machines + 1);
    ++*machines;
    for (uint32_t i = 1; i <= master->replicas; i++) {
        ++*machines;
        fprintf(world, "machine %s-%u\nadd store %s-replica-%u on %s-%u replicaof=%s\n", machine,
                *machines, master->part, i, machine, *machines, master->part);
    }
}

static void sentinel_print(FILE *world, const struct master *master, uint32_t name,
                           uint32_t host_number)
{
    fprintf(world, "add sentinel s%u on sentinel-%u watch=%s quorum=%ld", name, host_number,
            master->part, master->quorum);
    if (master->down_after && master->down_after != 30000)
        fprintf(world, " down-after-milliseconds=%ld", master->down_after);
    if (master->failover_timeout && master->failover_timeout != 180000)
        fprintf(world, " failover-timeout=%ld", master->failover_timeout);
    if (master->parallel_syncs > 1)
        fprintf(world, " parallel-syncs=%ld", master->parallel_syncs);
    fputc('\n', world);
}

static void world_print(struct masters *masters)
{
    FILE *world = masters->import->world;
    bool ko = masters->import->language == LANGUAGE_KO;
    char target[MAX_INSTANCES_PER_MASTER * 5 + 8] = "via=";
    char machine[32];
    uint32_t machines = 0, sentinel_hosts = 0, names = 0;
    import_name(machine, masters->import->machine ? masters->import->machine : "redis", "redis", 0);
    if (masters->count > 1)
        fputs(ko ? "# 실제로는 Sentinel 하나가 모든 마스터를 감시하지만, 시뮬레이션에서는 "
                   "마스터마다 따로 둡니다.\n"
                 : "# A real Sentinel monitors all masters; in the simulation each master has its "
                   "own Sentinels\n",
              world);
    for (uint32_t i = 0; i < masters->count; i++) {
        struct master *master = &masters->rows[i];
        choose_instance_counts(masters, master);
        stores_print(world, master, machine, &machines);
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
            ko ? "# 페일오버를 보려면: at 20s kill %s\n"
               : "# To trigger a failover: at 20s kill %s\n",
            masters->rows[0].part);
}

void sentinel_conf_import(struct import *import)
{
    struct masters *masters = xcalloc(1, sizeof *masters);
    struct error error;
    masters->import = import;
    parse_sentinel_lines(masters, true);
    parse_sentinel_lines(masters, false);
    if (import->wrong == 0 && masters->count == 0) {
        error_set(&error, ERROR_CONF_NO_MASTER, 0, "mymaster");
        import_report_error(import, 1, 1, &error);
    }
    if (import->wrong == 0)
        world_print(masters);
    free(masters);
}
