/* Implements EVAL and SCRIPT, including the script cache and the #! line (eval.c of Redis 7.0). */
#include "sim/redis/commands/scripts.h"

#include <string.h>

#define DEFAULT_BUSY_THRESHOLD_MS 5000u /* busy-reply-threshold */
#define CACHE_ENTRY_BYTES                                                                          \
    104u /* The script's name, dictEntry, luaScript and the source's robj.                         \
          */

struct scripts *scripts_of(struct world *world, uint32_t id)
{
    struct tools *admin = &store_at(world, id)->tools;
    if (admin->scripts == 0) {
        admin->scripts = arena_take(&world->region, sizeof(struct scripts));
        if (admin->scripts == 0)
            return NULL;
        *(struct scripts *)arena_at(&world->region, admin->scripts) =
            (struct scripts){.busy_ms = DEFAULT_BUSY_THRESHOLD_MS};
    }
    return arena_at(&world->region, admin->scripts);
}

static const struct scripts *existing_scripts(const struct world *world, uint32_t id)
{
    ref at = store_at(world, id)->tools.scripts;
    return at == 0 ? NULL : arena_at(&world->region, at);
}

uint32_t scripts_count(const struct world *world, uint32_t id)
{
    return existing_scripts(world, id) == NULL ? 0 : existing_scripts(world, id)->cache.rows.count;
}

uint64_t scripts_busy_ms(const struct world *world, uint32_t id)
{
    return existing_scripts(world, id) == NULL ? DEFAULT_BUSY_THRESHOLD_MS
                                               : existing_scripts(world, id)->busy_ms;
}

static void cache_clear(struct world *world, uint32_t id)
{
    struct scripts *scripts = scripts_of(world, id);
    for (uint32_t i = 0; i < scripts->cache.rows.count; i++) {
        uint64_t value = dict_at(&world->region, &scripts->cache, i)->value;
        arena_give(&world->region, (ref)value, (value >> 32) + 1);
    }
    dict_clear(&world->region, &scripts->cache);
    scripts->text_bytes = store_at(world, id)->tools.script_bytes = 0;
}

void scripts_free(struct world *world, uint32_t id)
{
    if (existing_scripts(world, id) == NULL)
        return;
    stuck_script_free(world, id);
    cache_clear(world, id);
    arena_give(&world->region, store_at(world, id)->tools.scripts, sizeof(struct scripts));
}

/* --- The #! line ------------------------------------------------------------------------------ */

/* Removes and returns the part of `rest` before the first of these characters. */
static struct string split_shebang_token(struct string *rest, const char *separators)
{
    struct string token = {rest->at, 0};
    while (token.bytes < rest->bytes && strchr(separators, token.at[token.bytes]) == NULL)
        token.bytes++;
    uint32_t consumed = token.bytes + (token.bytes < rest->bytes);
    *rest = (struct string){rest->at + consumed, rest->bytes - consumed};
    return token;
}

/* Returns false if a flag is unknown, and sets *invalid to it. */
static bool parse_script_flags(struct string list, unsigned *flags, struct string *invalid)
{
    static const char *const names[] = {"no-writes", "allow-oom", "allow-stale", "no-cluster",
                                        "allow-cross-slot-keys"};
    const char *end = list.at + list.bytes;
    for (bool more = list.bytes != 0; more; more = invalid->at + invalid->bytes < end) {
        unsigned i = 0;
        *invalid = split_shebang_token(&list, ",");
        while (i < sizeof names / sizeof *names && !string_equals(*invalid, string_of(names[i])))
            i++;
        if (i == sizeof names / sizeof *names)
            return false;
        *flags |= 1u << i;
    }
    return true;
}

/* Returns NULL, or an error message in which {0} stands for *invalid. */
static const char *parse_shebang(struct string text, struct script *script, struct string *invalid)
{
    script->text = *invalid = text;
    script->flags = 0;
    if (strncmp(text.at, "#!", 2) != 0)
        return NULL;
    const char *end = strchr(text.at, '\n');
    if (end == NULL)
        return "ERR Invalid script shebang";
    struct string line = {text.at, (uint32_t)(end - text.at)};
    script->text = (struct string){end, text.bytes - line.bytes};
    script->flags = SCRIPT_HAS_SHEBANG;
    *invalid = split_shebang_token(&line, " \t\r");
    if (!string_equals(*invalid, string_of("#!lua")))
        return "ERR Unexpected engine in script shebang: {0}";
    while (line.bytes != 0) {
        *invalid = split_shebang_token(&line, " \t\r");
        if (invalid->bytes == 0)
            continue;
        if (strncmp(invalid->at, "flags=", 6) != 0)
            return "ERR Unknown lua shebang option: {0}";
        if (!parse_script_flags((struct string){invalid->at + 6, invalid->bytes - 6},
                                &script->flags, invalid))
            return "ERR Unexpected flag in script shebang: {0}";
    }
    return NULL;
}

/* --- The cache -------------------------------------------------------------------------------- */

/* Finds a script by its SHA-1, ignoring case. */
static bool script_find(const struct query *query, struct string sha, struct script *script)
{
    const struct scripts *scripts = existing_scripts(query->world, query->id);
    const struct region *region = &query->world->region;
    if (scripts == NULL || sha.bytes != SHA1_HEX_BYTES)
        return false;
    for (uint32_t i = 0; i <= SHA1_HEX_BYTES; i++)
        script->sha[i] = (char)(sha.at[i] >= 'A' && sha.at[i] <= 'Z' ? sha.at[i] + 32 : sha.at[i]);
    const struct dict_entry *entry =
        dict_find(region, &scripts->cache, (struct string){script->sha, SHA1_HEX_BYTES});
    if (entry == NULL)
        return false;
    const struct string text = {arena_at(region, (ref)entry->value),
                                (uint32_t)(entry->value >> 32)};
    return parse_shebang(text, script, &sha) == NULL;
}

/* Compiles and caches a script. If it is invalid, replies with an error and returns false. */
static bool script_load(struct query *query, struct string text, struct script *script)
{
    struct region *region = &query->world->region;
    struct string sha = {script->sha, SHA1_HEX_BYTES}, invalid;
    sha1_hex(text.at, text.bytes, script->sha);
    if (script_find(query, sha, script))
        return true;
    const char *error = parse_shebang(text, script, &invalid);
    if (error != NULL)
        reply_error_of(query->reply, error, invalid, invalid);
    if (error != NULL || !script_compiles(query, script))
        return false;
    bool created;
    struct scripts *scripts = scripts_of(query->world, query->id);
    ref source = scripts == NULL ? 0 : arena_take(region, (uint64_t)text.bytes + 1);
    struct dict_entry *entry =
        source == 0 ? NULL : dict_put(region, &scripts->cache, sha, &created);
    if (entry == NULL)
        return false;
    memcpy(arena_at(region, source), text.at, (size_t)text.bytes + 1);
    entry->value = (uint64_t)text.bytes << 32 | source;
    scripts->text_bytes += CACHE_ENTRY_BYTES + sds_bytes(text.bytes);
    store_at(query->world, query->id)->tools.script_bytes =
        scripts->text_bytes + dict_slots(&scripts->cache) * 8;
    return true;
}

/* --- Commands --------------------------------------------------------------------------------- */

static bool is_evalsha(const struct query *query)
{
    return query->command->name[4] == 'S';
}

static bool is_read_only(const struct query *query)
{
    return (query->command->flags & COMMAND_READS) != 0;
}

unsigned script_command_flags(const struct query *query)
{
    struct script script;
    struct string invalid;
    unsigned flags = query->command->flags;
    bool known = is_evalsha(query) ? script_find(query, query->words[1], &script)
                                   : parse_shebang(query->words[1], &script, &invalid) == NULL;
    if (!known || script.flags == 0)
        return flags | COMMAND_READS | (is_read_only(query) ? 0u : COMMAND_MAY_REPLICATE);
    if ((script.flags & (SCRIPT_ALLOW_OOM | SCRIPT_NO_WRITES)) == 0)
        flags |= COMMAND_DENY_OOM;
    if ((script.flags & SCRIPT_NO_WRITES) == 0)
        flags |= COMMAND_WRITES;
    return (script.flags & SCRIPT_ALLOW_STALE) != 0 ? flags & ~(unsigned)COMMAND_READS
                                                    : flags | COMMAND_READS;
}

void redis_eval(struct query *query)
{
    static const char noscript_error[] = "NOSCRIPT No matching script. Please use EVAL.";
    struct script script;
    int64_t key_count;
    monitor_feed(query); /* MONITOR shows EVAL before the commands that it calls. */
    if (is_evalsha(query) && query->words[1].bytes != SHA1_HEX_BYTES) {
        reply_error(query->reply, noscript_error);
        return;
    }
    if (!query_number(query, 2, &key_count))
        return;
    if (key_count > query->count - 3)
        reply_error(query->reply, "ERR Number of keys can't be greater than number of args");
    else if (key_count < 0)
        reply_error(query->reply, "ERR Number of keys can't be negative");
    else if (is_evalsha(query) ? script_find(query, query->words[1], &script)
                               : script_load(query, query->words[1], &script))
        script_run(query, &script, (uint32_t)key_count, is_read_only(query));
    else if (is_evalsha(query))
        reply_error(query->reply, noscript_error);
}

void redis_script_load(struct query *query)
{
    struct script script;
    if (script_load(query, query->words[2], &script))
        reply_words(query->reply, script.sha);
}

void redis_script_exists(struct query *query)
{
    struct script script;
    reply_array(query->reply, query->count - 2);
    for (uint32_t i = 2; i < query->count; i++)
        reply_integer(query->reply, script_find(query, query->words[i], &script));
}

void redis_script_flush(struct query *query)
{
    if (query->count > 3 ||
        (query->count == 3 && !query_is(query, 2, "SYNC") && !query_is(query, 2, "ASYNC"))) {
        reply_error(query->reply, "ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        return;
    }
    if (existing_scripts(query->world, query->id) != NULL)
        cache_clear(query->world, query->id);
    reply_status(query->reply, "OK");
}
