/*
 * CONFIG GET, SET, REWRITE and RESETSTAT (config.c of Redis 7.0.15): SET changes the process alone,
 * REWRITE its file, too (config_file.c).
 */
#include "sim/net/payload.h"
#include "sim/redis/config.h"
#include "sim/redis/config_file.h"
#include "sim/redis/persistence/data_files.h"
#include "sim/redis/real_names.h"
#include "sim/redis/unsimulated.h"
#include "sim/redis/commands/scripts.h"

static bool is_setting(int place)
{
    return place >= 0 && store_is_redis_setting((unsigned)place);
}

static int setting_find(const char *name)
{
    int place = parameter_find(&store_kind, name);
    return is_setting(place) ? place : -1;
}

static bool is_script_limit(struct string name)
{
    return string_is(name, "busy-reply-threshold") || string_is(name, "lua-time-limit");
}

/* --- GET -------------------------------------------------------------------------------------- */

/* As it was asked for, by its whole name or by a pattern; NULL: it was not.  rdb-key-save-delay is
 * hidden: only its whole name finds it. */
static const char *asked(const struct query *query, const char *name, unsigned place)
{
    for (uint32_t i = 2; i < query->count && is_setting((int)place); i++) {
        char pattern[100] = "";
        text_add_lower(&TEXT(pattern), query->words[i].at);
        if (text_same_key(query->words[i].at, name))
            return query->words[i].at;
        if (place != STORE_RDB_KEY_SAVE_DELAY &&
            string_matches(string_of(pattern), string_of(name)))
            return name;
    }
    return NULL;
}

static void value_reply(struct query *query, const char *name, unsigned place)
{
    char value[COMMAND_BYTES];
    if (name == NULL)
        return;
    config_value_add(&TEXT_CLEARED(value), query->world, query->id, place);
    reply_words(query->reply, name);
    reply_words(query->reply, value);
}

static void config_get(struct query *query)
{
    uint32_t count = 0;
    for (unsigned i = 0; i < STORE_PARAMETERS; i++)
        count += asked(query, store_parameters[i].name, i) != NULL;
    for (const struct old_name *old = store_old_names; old->name != NULL; old++)
        count += asked(query, old->name, old->parameter) != NULL;
    for (uint32_t i = 2; i < query->count; i++)
        count += config_fixed_value(query->words[i].at) != NULL || is_script_limit(query->words[i]);
    reply_map(query->reply, count);
    for (uint32_t i = 2; i < query->count; i++) {
        if (is_script_limit(query->words[i])) {
            reply_word(query->reply, query->words[i]);
            reply_number_word(query->reply, (int64_t)scripts_busy_ms(query->world, query->id));
        }
        if (config_fixed_value(query->words[i].at) == NULL)
            continue;
        reply_word(query->reply, query->words[i]);
        char value[FILE_PATH_BYTES];
        config_file_append_running(&TEXT(value), query->world, query->id, query->words[i].at);
        reply_words(query->reply, value);
    }
    for (unsigned i = 0; i < STORE_PARAMETERS; i++)
        value_reply(query, asked(query, store_parameters[i].name, i), i);
    for (const struct old_name *old = store_old_names; old->name != NULL; old++)
        value_reply(query, asked(query, old->name, old->parameter), old->parameter);
}

/* --- SET -------------------------------------------------------------------------------------- */

static void set_failed(struct query *query, const char *name, const char *why)
{
    reply_error_of(query->reply, "ERR CONFIG SET failed (possibly related to argument '{0}') - {1}",
                   string_of(name), string_of(why));
}

static bool twice(const struct query *query, uint32_t word, int place)
{
    for (uint32_t i = 2; i < word; i += 2)
        if (setting_find(query->words[i].at) == place)
            return true;
    return false;
}

/* The first name that cannot be set refuses all. */
static bool names_good(struct query *query)
{
    for (uint32_t i = 2; i < query->count; i += 2) {
        const char *name = query->words[i].at, *why = config_set_refusal(name);
        if (!redis_has_setting(name)) {
            reply_error_of(query->reply,
                           "ERR Unknown option or number of arguments for CONFIG SET - '{0}'",
                           query->words[i], query->words[i]);
            return false;
        }
        if (why == NULL && twice(query, i, setting_find(name)))
            why = "duplicate parameter";
        if (why == NULL)
            continue;
        set_failed(query, name, why);
        return false;
    }
    return true;
}

/* All pairs or none. */
static void config_set(struct query *query)
{
    struct message scratch = {0};
    uint64_t *values =
        payload_write(query->world, &scratch, query->count * (uint32_t)sizeof *values);
    if (values == NULL || !names_good(query))
        return;
    for (uint32_t i = 2; i < query->count; i += 2) {
        char said[300] = "";
        struct text why = TEXT(said);
        int place = setting_find(query->words[i].at);
        if (config_value(query->world, query->id, (unsigned)place, query->words[i + 1].at,
                         &values[i / 2], &why))
            continue;
        char name[40];
        struct text lower = TEXT(name); /* Redis prints the name in lower case here. */
        text_clear(&lower);
        text_add_lower(&lower, query->words[i].at);
        set_failed(query, name, said);
        return;
    }
    for (uint32_t i = 2; i < query->count; i += 2)
        if (setting_find(query->words[i].at) == STORE_APPENDONLY && values[i / 2] != 0 &&
            store_at(query->world, query->id)->aof.state == AOF_OFF &&
            !aof_check_directory(query->world, query->id)) {
            set_failed(query, "appendonly", "Unable to turn on AOF. Check server logs.");
            return;
        }
    for (uint32_t i = 2; i < query->count; i += 2)
        parameter_put(query->world, query->id, (unsigned)setting_find(query->words[i].at),
                      values[i / 2]);
    for (uint32_t i = 2; i < query->count; i += 2)
        store_changed(query->world, query->id, (unsigned)setting_find(query->words[i].at));
    reply_status(query->reply, "OK");
}

/* ---------------------------------------------------------------------------------------------- */

static bool config_is_simulated(const char *name, bool sets)
{
    if (setting_find(name) >= 0 || !redis_has_setting(name))
        return true;
    if (sets)
        return config_set_refusal(name) != NULL;
    return config_fixed_value(name) != NULL || is_script_limit(string_of(name));
}

/* Redis would do it: to say OK and do nothing, or to deny the setting, would both be wrong.  An app
 * that only asks for it hears nothing of it. */
static bool is_simulated(struct query *query, bool sets)
{
    bool app = query->visitor->connection != 0;
    for (uint32_t i = 2; i < query->count; i += sets ? 2 : 1) {
        const char *name = query->words[i].at;
        if ((sets || !app) && !config_is_simulated(name, sets)) {
            reply_not_simulated(query, name, "CONFIG GET *");
            return false;
        }
    }
    return true;
}

void redis_config_get(struct query *query)
{
    if (is_simulated(query, false))
        config_get(query);
}

/* The limit holds until the process ends: it is no parameter of the store. */
static void script_limit_set(struct query *query)
{
    int64_t ms;
    struct scripts *scripts = scripts_of(query->world, query->id);
    if (!string_number(query->words[3], &ms)) {
        set_failed(query, query->words[2].at, "argument couldn't be parsed into an integer");
    } else if (ms < 0) {
        set_failed(query, query->words[2].at,
                   "argument must be between 0 and 9223372036854775807 inclusive");
    } else if (scripts != NULL) {
        scripts->busy_ms = (uint64_t)ms;
        reply_status(query->reply, "OK");
    }
}

/* Checklists copy the password to `masterauth`, which changes nothing if there is none. */
static bool config_set_clears_password(const struct query *query)
{
    return query->count == 4 && query->words[3].bytes == 0 &&
           (string_is(query->words[2], "masterauth") || string_is(query->words[2], "requirepass"));
}

static void config_set_protected_mode(struct query *query)
{
    const bool is_on = string_is(query->words[3], "yes");
    if (!is_on && !string_is(query->words[3], "no")) {
        set_failed(query, "protected-mode", "argument must be 'yes' or 'no'");
        return;
    }
    store_at(query->world, query->id)->is_protected = is_on;
    reply_status(query->reply, "OK");
}

const char *config_find_unsimulated(const struct query *query)
{
    const bool sets = string_is(query->words[1], "SET");
    if (!sets && !string_is(query->words[1], "GET"))
        return NULL;
    if (sets && query->count == 4 &&
        (is_script_limit(query->words[2]) || string_is(query->words[2], "protected-mode") ||
         config_set_clears_password(query)))
        return NULL;

    for (uint32_t i = 2; i + sets < query->count; i += 1u + sets)
        if (!config_is_simulated(query->words[i].at, sets))
            return query->words[i].at;
    return NULL;
}

void redis_config_set(struct query *query)
{
    if (query->count % 2 != 0)
        reply_error(query->reply, syntax_error);
    else if (query->count == 4 && is_script_limit(query->words[2]))
        script_limit_set(query);
    else if (query->count == 4 && string_is(query->words[2], "protected-mode"))
        config_set_protected_mode(query);
    else if (config_set_clears_password(query))
        reply_status(query->reply, "OK");
    else if (is_simulated(query, true))
        config_set(query);
}

void redis_config_rewrite(struct query *query)
{
    static const char *const answers[] = {
        [FILE_FULL] = "ERR Rewriting config file: No space left on device",
        [FILE_FAILED] = "ERR Rewriting config file: Input/output error"};
    if (!config_has_file(query->world, query->id)) {
        reply_error(query->reply, "ERR The server is running without a config file");
        return;
    }
    const struct config_inode *inode = &store_at(query->world, query->id)->config_inode;
    if (!inode->is_missing && config_inode_error(inode, FILE_READ) != NULL) {
        reply_error(query->reply, "ERR Rewriting config file: Permission denied");
        return;
    }
    enum file_error error = config_rewrite(query->world, query->id);
    if (error == FILE_OK)
        reply_status(query->reply, "OK");
    else
        reply_error(query->reply, answers[error]);
}

void redis_config_resetstat(struct query *query)
{
    struct store *store = store_at(query->world, query->id);
    store->commands = store->hits = store->misses = store->evicted = store->expired = 0;
    calls_forget(query->world, query->id);
    reply_status(query->reply, "OK");
}

void redis_config_help(struct query *query)
{
    static const char *const help[] = {
        "CONFIG <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
        "GET <pattern>",
        "    Return parameters matching the glob-like <pattern> and their values.",
        "SET <directive> <value>",
        "    Set the configuration <directive> to <value>.",
        "RESETSTAT",
        "    Reset statistics reported by the INFO command.",
        "REWRITE",
        "    Rewrite the configuration file.",
        "HELP",
        "    Prints this help.",
        NULL};
    reply_help(query->reply, help);
}
