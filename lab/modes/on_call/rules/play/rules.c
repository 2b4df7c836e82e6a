/*
 * Decides which commands an on-call engineer may use.
 *
 * A real engineer can query each component with its own admin tool, change settings, restart
 * processes and order a host. Seeing the schedule, rewinding time and cutting power are not
 * possible at work, so those commands are unavailable until the retrospective.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "lab/base/words/words.h"
#include "lab/judge/cheats/cheats.h"
#include "lab/session/language/commands.h"
#include "sim/engine/need.h"
#include "sim/net/sql.h"
#include "sim/redis/commands/query.h"

static const struct {
    const char *name;
    enum command_kind kind;
} commands[] = {{"tell", COMMAND_KIND_TELL},       {"print", COMMAND_KIND_PRINT},
                {"show", COMMAND_KIND_SHOW},       {"set", COMMAND_KIND_CHANGE},
                {"start", COMMAND_KIND_CHANGE},    {"stop", COMMAND_KIND_CHANGE},
                {"restart", COMMAND_KIND_CHANGE},  {"kill", COMMAND_KIND_CHANGE},
                {"isolate", COMMAND_KIND_CHANGE},  {"heal", COMMAND_KIND_CHANGE},
                {"machine", COMMAND_KIND_CHANGE},  {"add", COMMAND_KIND_CHANGE},
                {"remove", COMMAND_KIND_CHANGE},   {"cluster", COMMAND_KIND_CHANGE},
                {"power-on", COMMAND_KIND_CHANGE}, {"silence", COMMAND_KIND_CHANGE},
                {"after", COMMAND_KIND_CHANGE},    {"resume", COMMAND_KIND_CHANGE}};

static const size_t command_count = sizeof commands / sizeof *commands;

bool rules_has_database(const struct oncall *oncall)
{
    const struct world *world = oncall_world(oncall);
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_SERVICE)) != 0;)
        if (sql_is_database(component_at(world, id)->kind))
            return true;
    return false;
}

bool rules_has_routes(const struct oncall *oncall)
{
    return component_next(oncall_world(oncall), 0, KIND_ROUTE) != 0;
}

static bool is_database_verb(const char *verb)
{
    return word_listed(verb, "promote restore dump base-backup");
}

bool rules_classify(const struct oncall *oncall, const struct command *command,
                    enum command_kind *kind, struct error *error)
{
    const char *name = command_word(command, 0), *best = NULL;
    unsigned distance = 99;
    for (size_t i = 0; i < command_count; i++) {
        nearest_try(name, commands[i].name, &best, &distance);
        if (strcmp(name, commands[i].name) == 0) {
            *kind = commands[i].kind;
            return true;
        }
    }
    bool is_available = (is_database_verb(name) && rules_has_database(oncall)) ||
                        (word_listed(name, "edit route") && rules_has_routes(oncall));
    *kind = is_available ? COMMAND_KIND_CHANGE : COMMAND_KIND_UNAVAILABLE;
    if (lab_command_find(name) || verb_find(name))
        return true;
    return error_set(error, best ? ERROR_UNKNOWN_COMMAND : ERROR_NO_COMMAND, 0, name, best);
}

/* --- Diagnostics and changes ------------------------------------------------------------------ */

/* The admin commands that change how a system runs, as a command and an optional subcommand. */
static const char *const changing_admin_commands[][2] = {
    {"nginx", "-s"},          {"systemctl", "reload"},    {"reload", NULL},
    {"CONFIG", "SET"},        {"CONFIG", "REWRITE"},      {"REPLICAOF", NULL},
    {"SLAVEOF", NULL},        {"SHUTDOWN", NULL},         {"FLUSHALL", NULL},
    {"FLUSHDB", NULL},        {"FAILOVER", NULL},         {"DEBUG", NULL},
    {"CLIENT", "KILL"},       {"CLIENT", "PAUSE"},        {"CLIENT", "UNPAUSE"},
    {"CLUSTER", "FAILOVER"},  {"CLUSTER", "RESET"},       {"CLUSTER", "SETSLOT"},
    {"SENTINEL", "FAILOVER"}, {"SENTINEL", "SET"},        {"SENTINEL", "RESET"},
    {"SENTINEL", "REMOVE"},   {"SENTINEL", "MONITOR"},    {"set", "server"},
    {"set", "weight"},        {"set", "maxconn"},         {"enable", NULL},
    {"disable", NULL},        {"shutdown", NULL},         {"purge_queue", NULL},
    {"delete_queue", NULL},   {"close_connection", NULL}, {"stop_app", NULL},
    {"start_app", NULL},      {"force_boot", NULL},       {"BGSAVE", NULL},
    {"SAVE", NULL},           {"BGREWRITEAOF", NULL},     {"CLUSTER", "MEET"},
    {"CLUSTER", "FORGET"},    {"CLUSTER", "REPLICATE"}};

static bool is_among(const char *word, size_t bytes, const char *list)
{
    char known[40];
    while (text_list_next(&list, known, sizeof known))
        if (strlen(known) == bytes && strncasecmp(word, known, bytes) == 0)
            return true;
    return false;
}

/* Returns whether the SQL has a statement that changes something, or calls a function with side
 * effects. Quoted text is ignored. */
static bool sql_has_side_effects(const struct command *command)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
    static const char statements[] =
        "ALTER DROP TRUNCATE DELETE UPDATE INSERT CREATE LOCK SET KILL START "
        "STOP CHANGE RESET PURGE FLUSH CHECKPOINT VACUUM SHUTDOWN PAUSE RESUME RECONNECT";
    static const char functions[] =
        "pg_promote pg_cancel_backend pg_terminate_backend pg_reload_conf pg_switch_wal "
        "pg_create_physical_replication_slot pg_drop_replication_slot pg_wal_replay_pause "
        "pg_wal_replay_resume";
    bool first = true, quoted = false;
    const char *option = command_word(command, 3); /* As in psql -c or mysql -e. */
    unsigned from = strcmp(option, "-c") == 0 || strcmp(option, "-e") == 0 ? 4 : 2;
    for (unsigned i = from; i < command->count; i++)
        for (const char *at = command_word(command, i); *at;) {
            size_t bytes = strspn(at, letters);
            if (bytes && !quoted && is_among(at, bytes, first ? statements : functions))
                return true;
            quoted = quoted != (*at == '\'');
            first = bytes ? false : first || (*at == ';' && !quoted);
            at += bytes ? bytes : 1;
        }
    return false;
}

bool rules_is_sql(const struct world *world, const struct command *command)
{
    uint32_t id = component_find(world, command_word(command, 1));
    return strcmp(command_word(command, 0), "tell") == 0 && id &&
           sql_is_spoken(component_at(world, id)->kind);
}

/* Returns the index of the admin command's name in a `tell`, which options may precede. */
static unsigned admin_command_index(const struct command *command)
{
    for (unsigned at = 2;; at++) {
        const char *word = command_word(command, at);
        if (strcmp(word, "-n") == 0) /* The Redis database number follows. */
            at++;
        else if (at >= command->count ||
                 (word[0] != '-' && !strchr(word, '=') && !word_listed(word, "rabbitmqctl env")))
            return at;
    }
}

bool rules_tell_changes(const struct world *world, const struct command *command)
{
    if (rules_is_sql(world, command))
        return sql_has_side_effects(command);
    unsigned at = admin_command_index(command);
    if (word_listed(command_word(command, at),
                    "cp scp mv rm ln unlink install rmdir mkdir touch chown chmod edit"))
        return true;
    for (unsigned i = 2; i < command->count; i++) {
        if (strcmp(command_word(command, i), "--rdb") == 0)
            return true;
        if (strcmp(command_word(command, i), "--cluster") == 0)
            return !word_listed(command_word(command, i + 1), "check info help");
    }
    for (size_t i = 0; i < sizeof changing_admin_commands / sizeof *changing_admin_commands; i++)
        if (text_same_key(command_word(command, at), changing_admin_commands[i][0]) &&
            (!changing_admin_commands[i][1] ||
             text_same_key(command_word(command, at + 1), changing_admin_commands[i][1])))
            return true;
    uint32_t id = component_find(world, command_word(command, 1));
    const struct redis_command *redis = command_find(string_of(command_word(command, at)));
    return id && component_at(world, id)->kind == KIND_STORE && redis &&
           (redis->flags & (COMMAND_WRITES | COMMAND_SCRIPT)) && !(redis->flags & COMMAND_READS);
}

void rules_append_change_kind(const struct command *command, struct text *to)
{
    text_clear(to);
    text_add(to, command_word(command, 0));
    if (strcmp(command_word(command, 0), "tell") == 0)
        text_printf(to, " %s", command_word(command, admin_command_index(command)));
}

uint32_t rules_find_target(const struct world *world, const struct command *command)
{
    char name[NAME_BYTES];
    const char *target = command_word(command, 1);
    text_add_bytes(&TEXT(name), target, strcspn(target, ".="));
    return component_find(world, name);
}

/* --- Customer traffic ------------------------------------------------------------------------- */

/* Returns whether one of the author's mitigations changes this client. If so, it is a job or an
 * app rather than customers. */
static bool is_changed_by_mitigation(const struct incident *incident, const char *verb,
                                     const char *client)
{
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        for (uint32_t k = 0; k < incident->mitigations[i].step_count; k++) {
            const struct command *command = &incident->mitigations[i].steps[k].command;
            if (strcmp(command_word(command, 0), verb) == 0 &&
                strcmp(command_word(command, 1), client) == 0)
                return true;
        }
    return false;
}

/* Returns whether the command changes what users request, or how many there are. */
static bool changes_demand(const struct world *world, const struct command *command)
{
    for (struct assignment assigned = {0}; assignment_next(&assigned, world, command);)
        if (assigned.class == PARAMETER_LOAD || assigned.class == PARAMETER_RATE ||
            list_has("connections connect_rate", assigned.key))
            return true;
    return false;
}

bool rules_preserves_user_traffic(const struct oncall *oncall, const struct command *command)
{
    const struct world *world = oncall_world(oncall);
    const char *verb = command_word(command, 0);
    uint32_t id = rules_find_target(world, command);
    if (!id || component_kind(world, id)->role != ROLE_USER)
        return true;
    const char *name = component_at(world, id)->name;
    if (strcmp(verb, "set") == 0)
        return !changes_demand(world, command) ||
               is_changed_by_mitigation(oncall->incident, verb, name);
    return !list_has("stop kill restart start remove resume", verb) ||
           strncmp(name, "users", 5) != 0 || is_changed_by_mitigation(oncall->incident, verb, name);
}

/* --- Metrics ---------------------------------------------------------------------------------- */

bool rules_is_secret_metric(const char *metric)
{
    /* No real process can measure these, such as writes that are lost or at risk. */
    static const char *const secrets[] = {
        "acked_lost",     "lost",        "unacked_kept", "unreachable",   "unreadable",
        "at_risk",        "only_copied", "done_twice",   "out_of_order",  "missed",
        "stale_reads",    "stale_age",   "stale_keys",   "lock_overlaps", "rows_without",
        "events_without", NULL};
    const char *dot = strchr(metric, '.');
    if (strncmp(metric, "world.", 6) == 0 || strncmp(metric, "spof.", 5) == 0)
        return true;
    for (const char *const *secret = secrets; dot && *secret; secret++)
        if (strncmp(dot + 1, *secret, strlen(*secret)) == 0)
            return true;
    return false;
}
