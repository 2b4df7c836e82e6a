/* Provides the facts about snapshots and data files that a restore depends on.
 */
#include "lab/modes/on_call/rules/drill/facts.h"

#include <stdlib.h>
#include <string.h>

#include "sim/engine/minmax.h"
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/config_file.h"
#include "sim/redis/persistence/data_files.h"
#include "sim/redis/session_keys.h"
#include "sim/redis/store_state.h"
#include "sim/shell_tools/file_tree.h"

static bool read_summary_keys(struct snapshot_summary snapshot, struct value *value)
{
    value->number = (int64_t)snapshot.keys;
    return snapshot.file != 0;
}

static bool read_snapshot_keys(struct world *world, uint32_t id, const char *, struct value *value)
{
    return read_summary_keys(machine_best_snapshot(world, id), value);
}

static bool read_snapshot_path(struct world *world, uint32_t id, const char *, struct value *value)
{
    const uint32_t file = machine_best_snapshot(world, id).file;
    char path[FILE_PATH_BYTES];
    struct text word = TEXT_CLEARED(value->words);
    if (file == 0)
        return false;
    file_append_path(&TEXT(path), world, file);
    for (const char *at = path; *at; at++) /* The path becomes part of a shell command. */
        text_printf(&word, "%s%c", strchr(" '\"\\;&|<>()$*?[{", *at) ? "\\" : "", *at);
    return !word.cut;
}

static bool read_snapshot_lag(struct world *world, uint32_t id, const char *, struct value *value)
{
    const uint32_t file = machine_best_snapshot(world, id).file;
    if (file == 0)
        return false;

    value->number = (int64_t)(journal_end(world) - file_at(world, file)->mark[SNAPSHOT_POSITION]);
    return true;
}

/* Unlike the lag, this leaves out the learner's own changes and the writes that timed out. */
static bool read_snapshot_missed(struct world *world, uint32_t id, const char *argument,
                                 struct value *value)
{
    struct value lag;
    if (!read_snapshot_lag(world, id, argument, &lag))
        return false;

    value->number = 0;
    for (uint64_t age = 0; age < (uint64_t)lag.number; age++) {
        const struct journal_entry *entry = journal_entry(world, journal_end(world) - age);
        value->number += entry->write != 0 && ledger_is_acked(world, entry->write);
    }
    return true;
}

static bool follows_app_write(const struct world *world, const struct journal_entry *entry)
{
    while ((entry = journal_entry(world, entry->previous)) != NULL)
        if (entry->write != 0)
            return true;
    return false;
}

/* An expiry has no link to its key's previous entry, so this searches for one. */
static bool expires_app_write(const struct world *world, uint64_t position)
{
    const uint32_t key = journal_entry(world, position)->key;
    while (--position > 0) {
        const struct journal_entry *entry = journal_entry(world, position);
        if (entry->op == OP_SET && entry->key == key)
            return entry->write != 0;
    }
    return false;
}

/* The ledger counts a replaced value as no loss, even if the learner has replaced it by hand. */
static bool read_overwritten(struct world *world, uint32_t, const char *, struct value *value)
{
    value->number = 0;
    for (uint64_t position = journal_end(world); position > 0; position--) {
        const struct journal_entry *entry = journal_entry(world, position);
        if (entry->write == 0 && (entry->op == OP_SET || entry->op == OP_EDIT))
            value->number += follows_app_write(world, entry);
        else if (entry->write == 0 && entry->op == OP_EXPIRE)
            value->number += expires_app_write(world, position);
    }
    return true;
}

static bool alters_preloaded_key(const struct world *world, const struct journal_entry *entry)
{
    const bool alters_key = entry->op == OP_SET || entry->op == OP_EDIT || entry->op == OP_INCR ||
                            entry->op == OP_DEL || entry->op == OP_EXPIRE;
    if (!alters_key || entry_is_intended(entry) || entry->key >= journal_range_keys(world))
        return false;

    /* A session expires anyway, so only an earlier expiry logs its user out. */
    if (entry->op == OP_EXPIRE && session_keys_contain(world, entry->key))
        return entry_expire_ms(entry) <
               session_keys_expire_ms(journal_get_sessions(world), entry->key);
    return true;
}

/* The ledger does not follow preloaded keys, so it misses the learner's changes to them. */
static bool read_has_altered_keys(struct world *world, uint32_t, const char *, struct value *value)
{
    value->number = 0;
    for (uint64_t position = journal_end(world); position > 0 && !value->number; position--)
        value->number = alters_preloaded_key(world, journal_entry(world, position));
    return true;
}

static const char *describe_key_change(const struct world *world, const struct journal_entry *entry)
{
    if (entry_is_intended(entry))
        return NULL;
    if (entry->op == OP_FLUSH || (entry->op == OP_DEL && follows_app_write(world, entry)))
        return "deleted";
    if (!alters_preloaded_key(world, entry))
        return NULL;

    if (entry->op == OP_DEL)
        return "deleted";
    if (entry->op == OP_EXPIRE)
        return "expiring";
    return "overwritten";
}

static bool read_key_change(struct world *world, uint32_t, const char *, struct value *value)
{
    const char *change = NULL;
    for (uint64_t position = journal_end(world); position > 0 && !change; position--)
        change = describe_key_change(world, journal_entry(world, position));

    if (change)
        text_add(&TEXT(value->words), change);
    return change != NULL;
}

static bool read_has_file(struct world *world, uint32_t id, const char *path, struct value *value)
{
    value->number = file_find_path(world, id, path) != 0;
    return true;
}

/* The argument is the number of writes a second, which a rule's second number waits for. */
static bool read_save_interval(struct world *world, uint32_t id, const char *argument,
                               struct value *value)
{
    const uint64_t rate = max_u64(strtoull(argument, NULL, 10), 1);
    uint64_t shortest_s = UINT32_MAX;
    char seconds[NAME_BYTES], changes[NAME_BYTES];
    const char *rules = parameter_text(world, id, STORE_SAVE);
    while (text_list_next(&rules, seconds, sizeof seconds) &&
           text_list_next(&rules, changes, sizeof changes))
        shortest_s = min_u64(
            shortest_s, max_u64(strtoull(seconds, NULL, 10), strtoull(changes, NULL, 10) / rate));

    value->number = (int64_t)(shortest_s * SECOND_NS);
    return shortest_s != UINT32_MAX;
}

static bool read_has_directory(struct world *world, uint32_t id, const char *path,
                               struct value *value)
{
    const struct tree_entry entry = file_tree_find((struct file_tree){world, id}, "/", path);
    value->number = tree_entry_is_directory(&entry);
    return true;
}

static bool read_dump_keys(struct world *world, uint32_t id, const char *, struct value *value)
{
    return read_summary_keys(store_dump_summary(world, id), value);
}

static bool read_files_changed(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = store_at(world, id)->files_changed != 0;
    return true;
}

static bool read_file_has_dir(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = config_file_has_directory(world, id);
    return true;
}

static bool read_load_failed(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = store_at(world, id)->load.refused != 0;
    return true;
}

static bool read_access(struct world *world, uint32_t id, const char *, struct value *value)
{
    static const unsigned needed[] = {[DATA_FOLDER] = FILE_WRITE | FILE_SEARCH,
                                      [DATA_RDB] = FILE_READ,
                                      [DATA_AOF_BASE] = FILE_READ,
                                      [DATA_AOF_INCR] = FILE_READ | FILE_WRITE,
                                      [DATA_MANIFEST] = FILE_READ};
    const char *obstacle = "ok";
    for (uint32_t file = 0; (file = file_next(world, component_at(world, id)->machine, file));) {
        const struct file_attributes attributes = data_file_attributes(world, file);
        if (file_at(world, file)->owner == id && file_at(world, file)->name[0] &&
            !redis_may_access(world, file, needed[attributes.format]))
            obstacle = attributes.user == FILE_USER_REDIS ? "mode" : "owner";
    }
    text_add(&TEXT(value->words), obstacle);
    return true;
}

static bool is_live_dump(const struct world *world, uint32_t file)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (store_dump_summary(world, id).file == file)
            return true;
    return false;
}

static bool is_backup(struct world *world, uint32_t file)
{
    return file_snapshot_summary(world, file).keys > 0 && !is_live_dump(world, file);
}

/* A backup counts on any host, because moving it away is as good as keeping it. */
static bool read_backups(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = 0;
    for (id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;)
        for (uint32_t file = 0; (file = file_next(world, id, file)) != 0;)
            value->number += is_backup(world, file);
    return true;
}

/* A file that is older than the world has a negative time. */
static bool read_backup_age(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = INT64_MAX;
    for (id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        for (uint32_t file = 0; (file = file_next(world, id, file)) != 0;) {
            const int64_t age_ns = (int64_t)(world->now_ns - file_at(world, file)->modified_ns);
            if (is_backup(world, file) && age_ns < value->number)
                value->number = age_ns;
        }
    }
    return value->number != INT64_MAX;
}

const struct drill_fact drill_backup_facts[] = {
    {"backups", KIND_WORLD, UNIT_COUNT, .read = read_backups},
    {"backup_age", KIND_WORLD, UNIT_DURATION, .read = read_backup_age},
    {"save_interval", KIND_STORE, UNIT_DURATION, .read = read_save_interval},
    {"has_file", KIND_MACHINE, UNIT_COUNT, .read = read_has_file},
    {"key_change", KIND_WORLD, UNIT_TEXT, .read = read_key_change,
     .values = "deleted|overwritten|expiring"},
    {"snapshot_keys", KIND_MACHINE, UNIT_COUNT, .read = read_snapshot_keys},
    {"snapshot_path", KIND_MACHINE, UNIT_TEXT, .read = read_snapshot_path},
    {"snapshot_lag", KIND_MACHINE, UNIT_COUNT, .read = read_snapshot_lag},
    {"snapshot_missed", KIND_MACHINE, UNIT_COUNT, .read = read_snapshot_missed},
    {"has_directory", KIND_MACHINE, UNIT_COUNT, .read = read_has_directory},
    {"has_altered_keys", KIND_WORLD, UNIT_COUNT, .read = read_has_altered_keys},
    {"overwritten", KIND_WORLD, UNIT_COUNT, .read = read_overwritten},
    {"dump_keys", KIND_STORE, UNIT_COUNT, .read = read_dump_keys},
    {"files_changed", KIND_STORE, UNIT_COUNT, .read = read_files_changed},
    {"file_has_dir", KIND_STORE, UNIT_COUNT, .read = read_file_has_dir},
    {"load_failed", KIND_STORE, UNIT_COUNT, .read = read_load_failed},
    {"access", KIND_STORE, UNIT_TEXT, .read = read_access, .values = "owner|mode|ok"},
    {0}};
