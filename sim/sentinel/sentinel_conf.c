/*
 * Reads and writes sentinel.conf (sentinelHandleConfiguration and rewriteConfigSentinelOption of
 * Redis 7.0). A Sentinel rewrites the file at every change, so its `sentinel` lines are generated
 * from the state, except between an edit and the next change or start.
 */
#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/redis/replication/repl.h"
#include "sim/redis/server_log.h"
#include "sim/sentinel/sentinel_query.h"

static const char packaged_conf[] =
    "protected-mode no\nport 26379\ndir /var/lib/redis\n"
    "# sentinel monitor <master-name> <ip> <redis-port> <quorum>\n"
    "# sentinel down-after-milliseconds <master-name> <milliseconds>\n"
    "SENTINEL resolve-hostnames no\n";

/* Sentinel applies the global options first, then `monitor`, and then the master's options. */
enum conf_option {
    CONF_MYID,
    CONF_RESOLVE,
    CONF_EPOCH,
    CONF_MONITOR,
    CONF_DOWN_AFTER,
    CONF_FAILOVER_TIMEOUT,
    CONF_PARALLEL_SYNCS,
    CONF_CONFIG_EPOCH,
    CONF_LEADER_EPOCH,
    CONF_REPLICA,
    CONF_SENTINEL,
    CONF_OPTIONS
};
static const struct {
    const char *name;
    uint8_t words;
    uint8_t parameter; /* 0 if the option is not a parameter. */
} conf_options[] = {[CONF_MYID] = {"myid", 3, 0},
                    [CONF_RESOLVE] = {"resolve-hostnames", 3, 0},
                    [CONF_EPOCH] = {"current-epoch", 3, 0},
                    [CONF_MONITOR] = {"monitor", 6, 0},
                    [CONF_DOWN_AFTER] = {"down-after-milliseconds", 4, SENTINEL_DOWN_AFTER},
                    [CONF_FAILOVER_TIMEOUT] = {"failover-timeout", 4, SENTINEL_FAILOVER_TIMEOUT},
                    [CONF_PARALLEL_SYNCS] = {"parallel-syncs", 4, SENTINEL_PARALLEL_SYNCS},
                    [CONF_CONFIG_EPOCH] = {"config-epoch", 4, 0},
                    [CONF_LEADER_EPOCH] = {"leader-epoch", 4, 0},
                    [CONF_REPLICA] = {"known-replica", 5, 0},
                    [CONF_SENTINEL] = {"known-sentinel", 6, 0}};

static int conf_find_option(const struct config_line *line)
{
    for (int i = 0; i < CONF_OPTIONS && config_line_is(line, 0, "sentinel"); i++)
        if (config_line_is(line, 1, conf_options[i].name))
            return i;
    return -1;
}

/* --- Writing ---------------------------------------------------------------------------------- */

static void conf_append_address(struct text *text, const struct world *world, uint32_t id,
                                uint32_t component)
{
    sentinel_ip_add(text, world, id, component, false);
    text_printf(text, " %u", sentinel_port(world, component, false));
}

static void conf_append_value(struct text *text, const struct world *world, uint32_t id,
                              unsigned option, uint32_t index)
{
    const struct sentinel *sentinel = sentinel_at(world, id);
    uint32_t master = sentinel_master(world, id);
    if (option == CONF_MYID) {
        repl_id_add(text, sentinel->myid);
    } else if (option == CONF_RESOLVE) {
        text_add(text, sentinel->refuses_hostnames ? "no" : "yes");
    } else if (option == CONF_EPOCH) {
        text_add_u64(text, sentinel->epoch);
    } else if (option == CONF_MONITOR) {
        conf_append_address(text, world, id, master);
        text_printf(text, " %" PRIu64, parameter_get_configured(world, id, SENTINEL_QUORUM));
    } else if (option == CONF_CONFIG_EPOCH) {
        text_add_u64(text, sentinel->config_epoch);
    } else if (option == CONF_LEADER_EPOCH) {
        text_add_u64(text, sentinel->master.leader_epoch);
    } else if (option == CONF_REPLICA) {
        /* During a failover, the old master takes the promoted replica's place. */
        uint32_t replica = instance_at(world, &sentinel->slaves, index)->component;
        conf_append_address(text, world, id,
                            replica == master ? sentinel->master.component : replica);
    } else if (option == CONF_SENTINEL) {
        const struct instance *peer = instance_at(world, &sentinel->sentinels, index);
        conf_append_address(text, world, id, peer->component);
        text_printf(text, " %s", REPL_ID(peer->runid));
    } else {
        text_add_u64(text, parameter_get_configured(world, id, conf_options[option].parameter));
    }
}

static void conf_append_option(const struct config_rewriter *rewriter, struct text *text,
                               unsigned option, uint32_t index, bool is_new)
{
    const struct sentinel *sentinel = sentinel_at(rewriter->world, rewriter->id);
    unsigned parameter = conf_options[option].parameter;
    uint32_t count = option < CONF_MONITOR || sentinel->master.component != 0;
    char value[100];
    if (option >= CONF_REPLICA)
        count = option == CONF_REPLICA ? sentinel->slaves.count : sentinel->sentinels.count;
    if (index >= count || (option == CONF_RESOLVE && is_new && sentinel->refuses_hostnames))
        return;
    conf_append_value(&TEXT(value), rewriter->world, rewriter->id, option, index);
    if (parameter != 0 && strcmp(value, sentinel_parameters[parameter].initial) == 0)
        return;
    text_printf(text, "sentinel %s ", conf_options[option].name);
    if (option >= CONF_MONITOR)
        text_printf(text, "%s ", parameter_text(rewriter->world, rewriter->id, SENTINEL_WATCH));
    text_printf(text, "%s\n", value);
}

uint64_t sentinel_conf_read(const struct world *world, uint32_t id, struct text *text)
{
    const struct sentinel *sentinel = sentinel_at(world, id);
    const struct config_rewriter rewriter = {
        world, id, NULL, CONF_OPTIONS, conf_find_option, conf_append_option};
    const char *old =
        sentinel->conf_text != 0 ? string_at(world, sentinel->conf_text) : packaged_conf;
    if (sentinel->conf_is_edited)
        text_add(text, old);
    else
        config_text_rewrite(text, old, &rewriter);
    return sentinel->conf_modified_ns;
}

struct config_inode *sentinel_conf_inode(const struct world *world, uint32_t id)
{
    return &sentinel_at(world, id)->conf_inode;
}

void sentinel_conf_flush(struct world *world, uint32_t id)
{
    sentinel_at(world, id)->conf_inode = (struct config_inode){0}; /* It renames a new file. */
    sentinel_at(world, id)->conf_is_edited = 0;
    sentinel_at(world, id)->conf_modified_ns = world->now_ns;
}

void sentinel_conf_was_set(struct world *world, uint32_t id, const bool *given)
{
    for (unsigned i = 0; i < SENTINEL_PARAMETERS; i++)
        if (given[i])
            sentinel_conf_flush(world, id);
}

void sentinel_conf_forget(struct world *world, uint32_t id)
{
    string_give(world, sentinel_at(world, id)->conf_text);
    sentinel_at(world, id)->conf_text = 0;
    sentinel_conf_flush(world, id);
}

/* --- Checking --------------------------------------------------------------------------------- */

/* Like atoi, this ignores what follows the digits, so `5s` means 5 milliseconds. */
static uint32_t conf_number(const struct config_line *line, unsigned index)
{
    uint64_t number = 0;
    for (const char *at = command_word(&line->words, index);
         ascii_is_digit(*at) && number <= INT32_MAX; at++)
        number = number * 10 + (uint64_t)(*at - '0');
    return number < INT32_MAX ? (uint32_t)number : INT32_MAX;
}

/* Returns the Redis server or Sentinel at the line's address, or 0. */
static uint32_t conf_find_instance(const struct world *world, uint32_t id,
                                   const struct config_line *line, int option)
{
    const char *host = command_word(&line->words, 3);
    uint32_t port = conf_number(line, 4), peer = 0;
    if (option != CONF_SENTINEL)
        return port != 0 ? repl_resolve(world, id, host, port) : 0;
    while ((peer = component_next(world, peer, KIND_SENTINEL)) != 0) {
        char address[24];
        sentinel_ip_add(&TEXT(address), world, id, peer, false);
        if (peer != id && strcmp(address, host) == 0 && port == sentinel_port(world, peer, false))
            break;
    }
    return peer;
}

/* Returns the ID in a `myid` line if some Sentinel has it, as in a copied file, or else 0. */
static uint64_t conf_find_myid(const struct world *world, const struct config_line *line)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SENTINEL)) != 0;)
        if (strcmp(command_word(&line->words, 2), REPL_ID(sentinel_at(world, id)->myid)) == 0)
            return sentinel_at(world, id)->myid;
    return 0;
}

struct conf_checker {
    const struct world *world;
    uint32_t id;
    struct config_check *check;
    const char *text;
    bool resolves, has_master;
    char name[COMMAND_BYTES];
};

/* Returns whether an earlier line has the same option, and the same words from `first` on. */
static bool conf_is_duplicate(const char *text, const struct config_line *line, unsigned first)
{
    char key[COMMAND_BYTES], other_key[COMMAND_BYTES];
    config_line_join(&TEXT_CLEARED(key), line, first);
    for (struct config_line other = {.next = text}; other.next != line->at;) {
        config_line_next(&other);
        config_line_join(&TEXT_CLEARED(other_key), &other, first);
        if (conf_find_option(&other) == conf_find_option(line) && strcmp(key, other_key) == 0)
            return true;
    }
    return false;
}

/* Returns NULL or Sentinel's error message. */
static const char *conf_check_option(struct conf_checker *checker, const struct config_line *line,
                                     int option)
{
    const char *first = command_word(&line->words, 2);
    bool is_known = checker->has_master && strcmp(first, checker->name) == 0;
    if (line->words.count != conf_options[option].words)
        return "Unrecognized sentinel configuration statement.";
    if (option == CONF_MYID && strlen(first) != 40)
        return "Malformed Sentinel id in myid option.";
    if (option == CONF_MYID && conf_find_myid(checker->world, line) == 0)
        config_check_refuse(checker->check, line);
    if (option == CONF_RESOLVE && !config_line_is(line, 2, "yes no"))
        return "Please specify yes or no for the resolve-hostnames option.";
    if (option == CONF_RESOLVE)
        checker->resolves = config_line_is(line, 2, "yes");
    if (option > CONF_MONITOR && !is_known)
        return "No such master with specified name.";
    if (option == CONF_PARALLEL_SYNCS && conf_number(line, 3) == 0)
        config_check_refuse(checker->check, line);
    if (conf_options[option].parameter != 0 && conf_number(line, 3) == 0)
        return "negative or zero time parameter.";
    if (option == CONF_REPLICA && conf_is_duplicate(checker->text, line, 3))
        return "Duplicate hostname and port for replica.";
    if (option == CONF_SENTINEL && conf_is_duplicate(checker->text, line, 5))
        return "Duplicate runid for sentinel.";
    if (option != CONF_MONITOR)
        return NULL;
    uint32_t master = conf_find_instance(checker->world, checker->id, line, option);
    if (conf_number(line, 5) == 0)
        return "Quorum must be 1 or greater.";
    if (monitor_is_hostname(command_word(&line->words, 3)) && !checker->resolves)
        return "Can't resolve instance hostname.";
    if (is_known)
        return "Duplicate master name.";
    if (checker->has_master || master == 0)
        config_check_refuse(checker->check, line);
    checker->has_master = true;
    text_add(&TEXT(checker->name), first);
    return NULL;
}

static void conf_check_other(struct config_check *check, const struct config_line *line)
{
    static const char unsimulated[] =
        "announce-hostnames announce-ip announce-port auth-pass auth-user client-reconfig-script "
        "deny-scripts-reconfig known-slave master-reboot-down-after-period notification-script "
        "rename-command sentinel-pass sentinel-user";
    if (config_line_is(line, 0, "port") && config_line_is(line, 1, "26379") &&
        line->words.count == 2)
        return;
    /* A Sentinel stores nothing in its directory, which is /tmp in Redis's example file. */
    if (line->words.count == 2 && config_line_is(line, 0, "dir") && config_line_is(line, 1, "/tmp"))
        return;
    if (line->words.count == 0)
        config_check_fail(check, line, line->error);
    else if (!config_line_is(line, 0, "sentinel") || config_line_is(line, 1, unsimulated))
        config_check_fixed(check, line);
    else
        config_check_fail(check, line, "Unrecognized sentinel configuration statement.");
}

/* Returns the pass, from 0 to 2, that handles an option. */
static int conf_pass(int option)
{
    return (option >= CONF_MONITOR) + (option > CONF_MONITOR);
}

struct config_check sentinel_conf_test(const struct world *world, uint32_t id, const char *text)
{
    struct config_check check = {0};
    struct conf_checker checker = {.world = world, .id = id, .check = &check, .text = text};
    for (int pass = 0; pass < 3; pass++) {
        for (struct config_line line = {.next = text}; config_line_next(&line);) {
            int option = conf_find_option(&line);
            if (conf_pass(option) != pass)
                continue;
            if (option < 0)
                conf_check_other(&check, &line);
            else
                config_check_fail(&check, &line, conf_check_option(&checker, &line, option));
        }
    }
    return check;
}

/* A rewrite keeps a `sentinel` line that it does not know, so an error can outlive it. */
static struct config_check conf_check_file(const struct world *world, uint32_t id)
{
    char text[CONFIG_TEXT_BYTES];
    if (!sentinel_at(world, id)->conf_has_error)
        return (struct config_check){0};
    sentinel_conf_read(world, id, &TEXT_CLEARED(text));
    return sentinel_conf_test(world, id, text);
}

bool sentinel_conf_is_valid(const struct world *world, uint32_t id)
{
    return conf_check_file(world, id).error[0] == '\0' &&
           config_inode_error(sentinel_conf_inode(world, id), FILE_READ | FILE_WRITE) == NULL;
}

void sentinel_conf_write(struct world *world, uint32_t id, const char *text,
                         struct config_check *check)
{
    *check = sentinel_conf_test(world, id, text);
    if (check->refused[0] != '\0')
        return;
    string_give(world, sentinel_at(world, id)->conf_text);
    sentinel_at(world, id)->conf_modified_ns = world->now_ns;
    sentinel_at(world, id)->conf_text = string_take(world, text);
    sentinel_at(world, id)->conf_is_edited = 1;
    sentinel_at(world, id)->conf_has_error = check->error[0] != '\0';
}

/* --- Loading ---------------------------------------------------------------------------------- */

/* An instance that no longer exists is dropped. */
static void conf_load_instance(struct world *world, uint32_t id, const struct config_line *line,
                               int option)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    struct vector *rows = option == CONF_REPLICA ? &sentinel->slaves : &sentinel->sentinels;
    uint32_t component = conf_find_instance(world, id, line, option);
    if (component == 0 || sentinel->master.component == 0 ||
        component == sentinel->master.component)
        return;
    for (uint32_t i = 0; i < rows->count; i++)
        if (instance_at(world, rows, i)->component == component)
            return;
    struct instance *row = vector_push(&world->region, rows, sizeof *row);
    if (row == NULL)
        return;
    *row = instance_of(world, component, option == CONF_REPLICA ? SRI_SLAVE : SRI_SENTINEL);
    if (option == CONF_SENTINEL)
        row->runid = sentinel_at(world, component)->myid;
}

static void conf_load_option(struct world *world, uint32_t id, const struct config_line *line,
                             int option)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    if (option == CONF_MYID && conf_find_myid(world, line) != 0) {
        sentinel->myid = conf_find_myid(world, line);
    } else if (option == CONF_RESOLVE) {
        sentinel->refuses_hostnames = config_line_is(line, 2, "no");
    } else if (option == CONF_EPOCH) {
        if (sentinel->epoch < conf_number(line, 2))
            sentinel->epoch = conf_number(line, 2);
    } else if (option == CONF_MONITOR) {
        monitor_set_master(world, id, command_word(&line->words, 2),
                           conf_find_instance(world, id, line, option),
                           command_word(&line->words, 3));
        setting_put(world, id, SENTINEL_QUORUM, conf_number(line, 5));
    } else if (option == CONF_CONFIG_EPOCH) {
        sentinel->config_epoch = conf_number(line, 3);
        if (sentinel->epoch < sentinel->config_epoch)
            sentinel->epoch = sentinel->config_epoch;
    } else if (option == CONF_LEADER_EPOCH) {
        sentinel->master.leader_epoch = conf_number(line, 3);
    } else if (option >= CONF_REPLICA) {
        conf_load_instance(world, id, line, option);
    } else if (conf_options[option].parameter != 0) {
        setting_put(world, id, conf_options[option].parameter, conf_number(line, 3));
    }
}

bool sentinel_conf_load(struct world *world, uint32_t id)
{
    struct sentinel *sentinel = sentinel_at(world, id);
    const struct config_check check = conf_check_file(world, id);
    bool has_id = false;
    if (!config_inode_check(world, id, &sentinel->conf_inode, SENTINEL_CONF_PATH) ||
        !config_check_report(world, id, &check))
        return false;
    if (config_inode_error(&sentinel->conf_inode, FILE_WRITE) != NULL) {
        redis_log_warning(world, id,
                          "Sentinel config file " SENTINEL_CONF_PATH
                          " is not writable: Permission denied. Exiting...");
        return false;
    }
    if (!sentinel->conf_is_edited)
        return true;
    monitor_set_master(world, id, "", 0, "");
    sentinel->epoch = 0;
    sentinel->refuses_hostnames = 1;
    for (int pass = 0; pass < 3; pass++) {
        struct config_line line = {.next = string_at(world, sentinel->conf_text)};
        while (config_line_next(&line)) {
            int option = conf_find_option(&line);
            has_id = has_id || option == CONF_MYID;
            if (option >= 0 && conf_pass(option) == pass)
                conf_load_option(world, id, &line, option);
        }
    }
    if (!has_id)
        sentinel->myid = stream_next(&sentinel->draws) | 1;
    return true;
}
