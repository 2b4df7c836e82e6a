/* Implements the commands that work on keys of any type (db.c of Redis 7.0). */
#include "sim/redis/key_use.h"
#include "sim/redis/lazyfree.h"
#include "sim/redis/commands/query.h"

void redis_exists(struct query *query)
{
    int64_t count = 0;
    for (uint32_t i = 1; i < query->count; i++)
        count += query_inspect_key(query, query->words[i], NULL) != NULL;
    reply_integer(query->reply, count);
}

void redis_type(struct query *query)
{
    enum object_type type =
        key_type(query->world, query_keys(query), query_inspect_key(query, query->words[1], NULL));
    reply_status(query->reply, type == OBJECT_NONE ? "none" : object_kinds[type]->name);
}

void redis_dbsize(struct query *query)
{
    reply_integer(query->reply, database_count(query_keys(query), query->visitor->database).keys);
}

static bool delete_and_free(struct query *query, uint32_t key, uint16_t flags)
{
    const struct key_row *row = key_row(query->world, query_keys(query), key);
    const uint64_t cost_ns =
        row != NULL ? lazyfree_elements_ns(query->world, query_keys(query), row) : 0;
    if (cost_ns != 0) {
        const bool is_lazy = query_is(query, 0, "UNLINK") ||
                             parameter_get(query->world, query->id, STORE_LAZY_USER_DEL) != 0;
        query_charge(query, lazyfree_schedule(query->world, query->id, cost_ns, is_lazy));
    }
    return change_delete(query->world, query->id, key, 0, OP_DEL, flags) != 0;
}

/* Implements DEL and UNLINK. All deletions form one command in the AOF, so the last existing key
 * is found first and gets the final entry. */
void redis_del(struct query *query)
{
    int64_t count = 0;
    uint32_t last = UINT32_MAX, key;
    for (uint32_t i = 1; i < query->count; i++) /* This lookup also removes expired keys. */
        if (query_find_key(query, query->words[i], &key) != NULL)
            last = key;
    for (uint32_t i = 1; i < query->count; i++)
        if (query_find_key(query, query->words[i], &key) != NULL && key != last)
            count += delete_and_free(query, key, ENTRY_MORE);
    if (last != UINT32_MAX)
        count += delete_and_free(query, last, 0);
    reply_integer(query->reply, count);
}

void redis_touch(struct query *query)
{
    int64_t count = 0;
    for (uint32_t i = 1; i < query->count; i++)
        count += query_lookup_key(query, query->words[i], NULL) != NULL;
    reply_integer(query->reply, count);
}

/* --- OBJECT --------------------------------------------------------------------------------------
 */

#define SHARED_INTEGERS  10000
#define SHARED_REFCOUNT  INT32_MAX /* OBJ_SHARED_REFCOUNT */
#define EMBSTR_MAX_BYTES 44u

static const char *value_encoding(const struct query *query, const struct key_row *entry)
{
    const struct object *object = key_object(query->world, query_keys(query), entry);
    if (object != NULL)
        return object_kinds[object->type]->encoding(object);
    if ((entry->use & KEY_INTEGER) != 0)
        return "int";
    return key_value_bytes(query->world, query_keys(query), entry) <= EMBSTR_MAX_BYTES ? "embstr"
                                                                                       : "raw";
}

/* Keys share the objects of small integers, unless eviction has to track each key's accesses. */
static int64_t value_refcount(const struct query *query, const struct key_row *entry)
{
    int64_t number;
    uint64_t policy = parameter_get(query->world, query->id, STORE_MAXMEMORY_POLICY);
    bool can_share = parameter_get(query->world, query->id, STORE_MAXMEMORY) == 0 ||
                     (policy != POLICY_ALLKEYS_LRU && policy != POLICY_VOLATILE_LRU &&
                      !policy_counts_uses(policy));
    return can_share && (entry->use & KEY_INTEGER) != 0 &&
                   key_number(query->world, query_keys(query), entry, &number) && number >= 0 &&
                   number < SHARED_INTEGERS
               ? SHARED_REFCOUNT
               : 1;
}

static void reply_object_subcommand(struct query *query, const struct key_row *entry)
{
    bool is_lfu =
        policy_counts_uses(parameter_get(query->world, query->id, STORE_MAXMEMORY_POLICY));
    if (query_is(query, 1, "ENCODING"))
        reply_words(query->reply, value_encoding(query, entry));
    else if (query_is(query, 1, "REFCOUNT"))
        reply_integer(query->reply, value_refcount(query, entry));
    else if (query_is(query, 1, "IDLETIME") && !is_lfu)
        reply_integer(query->reply, key_idle_s(query->world, entry));
    else if (query_is(query, 1, "IDLETIME"))
        reply_error(query->reply,
                    "ERR An LFU maxmemory policy is selected, idle time not tracked. Please note "
                    "that when switching between policies at runtime LRU and LFU data will take "
                    "some time to adjust.");
    else if (is_lfu)
        reply_integer(query->reply, key_frequency(query->world, query->id, entry));
    else
        reply_error(query->reply,
                    "ERR An LFU maxmemory policy is not selected, access frequency not tracked. "
                    "Please note that when switching between policies at runtime LRU and LFU data "
                    "will take some time to adjust.");
}

void redis_object(struct query *query)
{
    static const char *const help[] = {
        "OBJECT <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
        "ENCODING <key>",
        "    Return the kind of internal representation used in order to store the value",
        "    associated with a <key>.",
        "FREQ <key>",
        "    Return the access frequency index of the <key>. The returned integer is",
        "    proportional to the logarithm of the recent access frequency of the key.",
        "IDLETIME <key>",
        "    Return the idle time of the <key>, that is the approximated number of",
        "    seconds elapsed since the last access to the key.",
        "REFCOUNT <key>",
        "    Return the number of references of the value associated with the specified",
        "    <key>.",
        "HELP",
        "    Prints this help.",
        NULL};
    static const char *const subcommands[] = {"ENCODING", "FREQ", "IDLETIME", "REFCOUNT", "HELP"};
    unsigned subcommand = 0, count = sizeof subcommands / sizeof *subcommands;
    while (subcommand < count && !query_is(query, 1, subcommands[subcommand]))
        subcommand++;
    if (subcommand == count) {
        reply_unknown_subcommand(query);
    } else if (query->count != (subcommand == count - 1 ? 2u : 3u)) {
        char name[16] = "";
        text_add_lower(&TEXT(name), subcommands[subcommand]);
        reply_error_of(query->reply, "ERR wrong number of arguments for 'object|{0}' command",
                       string_of(name), string_of(""));
    } else if (subcommand == count - 1) {
        reply_help(query->reply, help);
    } else {
        const struct key_row *entry = query_inspect_key(query, query->words[2], NULL);
        if (entry == NULL)
            reply_nil(query->reply);
        else
            reply_object_subcommand(query, entry);
    }
}

/* --- MEMORY -------------------------------------------------------------------------------------
 */

#define DEFAULT_SAMPLES   5u  /* OBJ_COMPUTE_SIZE_DEF_SAMPLES */
#define DICT_ENTRY_SIZEOF 24u /* sizeof dictEntry */

/* objectComputeSize counts a shared small-integer object for every key that uses it. */
static int64_t key_memory_usage(struct query *query, const struct key_row *entry, uint32_t key,
                                uint32_t samples)
{
    const struct keyspace *keys = query_keys(query);
    const struct object *object = key_object(query->world, keys, entry);
    int64_t usage = (int64_t)key_usage(query->world, keys, entry, key) - 8, number;
    if (object != NULL)
        return (int64_t)(DICT_ENTRY_SIZEOF + sds_bytes(key_bytes(query->world, key)) +
                         object_kinds[object->type]->usage(&query->world->region, object, samples));
    bool shared = key_number(query->world, keys, entry, &number) && number >= 0 && number < 10000;
    return shared ? usage + 16 : usage;
}

static bool parse_samples_option(struct query *query, int64_t *samples)
{
    bool is_valid = query->count == 3 || (query->count == 5 && query_is(query, 3, "SAMPLES"));
    if (query->count == 5 && is_valid && !query_number(query, 4, samples))
        return false;
    if (is_valid && *samples >= 0)
        return true;
    return query_refuse(query, syntax_error);
}

void redis_memory(struct query *query)
{
    static const char *const help[] = {
        "MEMORY <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
        "STATS",
        "    Return information about the memory usage of the server.",
        "USAGE <key> [SAMPLES <count>]",
        "    Return memory in bytes used by <key> and its value. Nested values are",
        "    sampled up to <count> times (default: 5, 0 means sample all).",
        "HELP",
        "    Prints this help.",
        NULL};
    int64_t samples = DEFAULT_SAMPLES;
    uint32_t key;
    if (query_is(query, 1, "HELP")) {
        reply_help(query->reply, help);
    } else if (!query_is(query, 1, "USAGE")) {
        reply_unknown_subcommand(query);
    } else if (query->count < 3) {
        reply_error(query->reply, "ERR wrong number of arguments for 'memory|usage' command");
    } else if (parse_samples_option(query, &samples)) {
        const struct key_row *entry = query_find_key(query, query->words[2], &key);
        if (entry == NULL)
            reply_nil(query->reply);
        else
            reply_integer(query->reply, key_memory_usage(query, entry, key, (uint32_t)samples));
    }
}
