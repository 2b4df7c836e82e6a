/* Implements the string commands (t_string.c of Redis 7.0). */
#include "sim/redis/commands/query.h"

/* --- Reading ---------------------------------------------------------------------------------- */

/* If the key is not a string, replies with an error and returns false. */
static bool reply_string_value(struct query *query, uint32_t i)
{
    struct string value;
    bool exists;
    if (!query_string(query, i, &value, &exists))
        return false;
    if (exists)
        reply_word(query->reply, value);
    else
        reply_nil(query->reply);
    return true;
}

void redis_get(struct query *query)
{
    reply_string_value(query, 1);
}

void redis_mget(struct query *query)
{
    reply_array(query->reply, query->count - 1);
    for (uint32_t i = 1; i < query->count; i++) {
        struct key_row *entry = query_lookup_key(query, query->words[i], NULL);
        if (key_type(query->world, query_keys(query), entry) == OBJECT_STRING)
            reply_word(query->reply, key_string(query->world, query_keys(query), entry));
        else
            reply_nil(query->reply);
    }
}

void redis_strlen(struct query *query)
{
    struct string value;
    bool exists;
    if (query_string(query, 1, &value, &exists))
        reply_integer(query->reply, value.bytes);
}

/* --- SET and its options -----------------------------------------------------------------------
 */

enum set_option {
    SET_NX = 1,
    SET_XX = 2,
    SET_GET = 4,
    SET_KEEPTTL = 8,
    SET_EX = 16,
    SET_PX = 32,
    SET_EXAT = 64,
    SET_PXAT = 128,
    SET_PERSIST = 256
};

#define SET_EXPIRY_OPTIONS (SET_EX | SET_PX | SET_EXAT | SET_PXAT)
#define OPTIONS_OF_SET     (SET_NX | SET_XX | SET_GET | SET_KEEPTTL | SET_EXPIRY_OPTIONS)
#define OPTIONS_OF_GETEX   (SET_PERSIST | SET_EXPIRY_OPTIONS)

static const struct {
    const char *name;
    unsigned option;
    unsigned conflicts_with;
} set_options[] = {
    {"NX", SET_NX, SET_XX},
    {"XX", SET_XX, SET_NX},
    {"GET", SET_GET, 0},
    {"KEEPTTL", SET_KEEPTTL, SET_EXPIRY_OPTIONS},
    {"PERSIST", SET_PERSIST, SET_EXPIRY_OPTIONS},
    {"EX", SET_EX, SET_KEEPTTL | SET_PERSIST | (SET_EXPIRY_OPTIONS & ~SET_EX)},
    {"PX", SET_PX, SET_KEEPTTL | SET_PERSIST | (SET_EXPIRY_OPTIONS & ~SET_PX)},
    {"EXAT", SET_EXAT, SET_KEEPTTL | SET_PERSIST | (SET_EXPIRY_OPTIONS & ~SET_EXAT)},
    {"PXAT", SET_PXAT, SET_KEEPTTL | SET_PERSIST | (SET_EXPIRY_OPTIONS & ~SET_PXAT)},
};

/* Parses the options in `allowed`, starting at argument `first`. *expiry_arg becomes the index
 * of the expiry argument, or 0. */
static bool parse_set_options(const struct query *query, uint32_t first, unsigned allowed,
                              unsigned *options, uint32_t *expiry_arg)
{
    *options = 0;
    *expiry_arg = 0;
    for (uint32_t i = first; i < query->count; i++) {
        unsigned option = 0, option_count = sizeof set_options / sizeof set_options[0];
        while (option < option_count && !query_is(query, i, set_options[option].name))
            option++;
        if (option == option_count || (set_options[option].option & allowed) == 0 ||
            (*options & set_options[option].conflicts_with) != 0)
            return false;
        *options |= set_options[option].option;
        if ((set_options[option].option & SET_EXPIRY_OPTIONS) == 0)
            continue;
        if (++i == query->count)
            return false;
        *expiry_arg = i;
    }
    return true;
}

/* Parses an expiry into a deadline on the server's clock. Returns false after an error reply. */
static bool parse_set_expiry(struct query *query, uint32_t expiry_arg, unsigned options,
                             uint64_t *expire_ms)
{
    int64_t number, unit_ms = (options & (SET_EX | SET_EXAT)) != 0 ? 1000 : 1;
    bool from_now = (options & (SET_EX | SET_PX)) != 0;
    int64_t base_ms = from_now ? (int64_t)query_clock_ms(query) : 0;
    if (!query_number(query, expiry_arg, &number))
        return false;
    if (number <= 0 || number > INT64_MAX / unit_ms || number * unit_ms > INT64_MAX - base_ms) {
        reply_invalid_expire_time(query);
        return false;
    }
    *expire_ms = query_to_simulated_ms(query, number * unit_ms + base_ms);
    return true;
}

static void set_with_expiry(struct query *query, struct string name, struct string value,
                            uint64_t expire_ms)
{
    query_set(query, name, value, ENTRY_MORE | ENTRY_PXAT);
    change_time(query->world, query->id, query_key(query, name, true), OP_EXPIRE, expire_ms);
    query_set_dirty(query, 1);
}

void redis_set(struct query *query)
{
    struct string name = query->words[1], value = query->words[2];
    unsigned options;
    uint32_t expiry_arg, key;
    uint64_t expire_ms = 0;
    if (!parse_set_options(query, 3, OPTIONS_OF_SET, &options, &expiry_arg)) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if (expiry_arg != 0 && !parse_set_expiry(query, expiry_arg, options, &expire_ms))
        return;
    if ((options & SET_GET) != 0 && !reply_string_value(query, 1))
        return;
    bool exists = query_lookup_key(query, name, &key) != NULL, has_get = (options & SET_GET) != 0;
    if ((options & (exists ? SET_NX : SET_XX)) != 0) {
        if (!has_get)
            reply_nil(query->reply);
        return;
    }
    uint16_t flags = (options & SET_KEEPTTL) != 0 ? ENTRY_KEEPTTL : 0;
    if (expiry_arg != 0)
        set_with_expiry(query, name, value, expire_ms);
    else if (exists)
        change_set_text(query->world, query->id, key, value, flags, 0);
    else
        query_set(query, name, value, flags);
    if (!has_get)
        reply_status(query->reply, "OK");
}

void redis_setnx(struct query *query)
{
    bool exists = query_lookup_key(query, query->words[1], NULL) != NULL;
    if (!exists)
        query_set(query, query->words[1], query->words[2], ENTRY_SAID);
    reply_integer(query->reply, !exists);
}

/* Implements SETEX and PSETEX, whose TTL comes before the value. */
void redis_setex(struct query *query)
{
    uint64_t expire_ms;
    bool in_seconds = query->command->name[0] == 'S';
    if (!parse_set_expiry(query, 2, in_seconds ? SET_EX : SET_PX, &expire_ms))
        return;
    query_lookup_key(query, query->words[1], NULL);
    set_with_expiry(query, query->words[1], query->words[3], expire_ms);
    reply_status(query->reply, "OK");
}

void redis_getset(struct query *query)
{
    if (!reply_string_value(query, 1))
        return;
    query_lookup_key(query, query->words[1], NULL); /* Redis looks the key up again to set it. */
    query_set(query, query->words[1], query->words[2], 0);
}

void redis_getdel(struct query *query)
{
    uint32_t key;
    if (!reply_string_value(query, 1))
        return;
    if (query_find_key(query, query->words[1], &key) != NULL)
        change_delete(query->world, query->id, key, 0, OP_DEL, 0);
}

/* The expiry is propagated as PEXPIREAT, or as DEL if it has already passed. */
void redis_getex(struct query *query)
{
    struct world *world = query->world;
    unsigned options;
    uint32_t expiry_arg, key;
    uint64_t expire_ms = 0;
    struct string value;
    bool exists;
    if (!parse_set_options(query, 2, OPTIONS_OF_GETEX, &options, &expiry_arg)) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if (!query_string(query, 1, &value, &exists))
        return;
    if (!exists) {
        reply_nil(query->reply);
        return;
    }
    if (expiry_arg != 0 && !parse_set_expiry(query, expiry_arg, options, &expire_ms))
        return;
    reply_word(query->reply, value);
    const struct key_row *entry = query_find_key(query, query->words[1], &key);
    if (expiry_arg != 0 && expire_ms <= world->now_ns / MS_NS)
        change_delete(world, query->id, key, 0, OP_DEL, 0);
    else if (expiry_arg != 0)
        change_time(world, query->id, key, OP_EXPIRE, expire_ms);
    else if ((options & SET_PERSIST) != 0 && (entry->use & KEY_EXPIRES) != 0)
        change_time(world, query->id, key, OP_PERSIST, 0);
}

/* All pairs of one MSET are propagated as one command. */
static void set_pairs(struct query *query, uint16_t last_flags)
{
    for (uint32_t i = 1; i + 1 < query->count; i += 2)
        query_set(query, query->words[i], query->words[i + 1],
                  i + 2 < query->count ? ENTRY_MORE : last_flags);
}

void redis_mset(struct query *query)
{
    if (query->count % 2 == 0) {
        reply_error(query->reply, "ERR wrong number of arguments for 'mset' command");
        return;
    }
    for (uint32_t i = 1; i < query->count; i += 2)
        query_lookup_key(query, query->words[i], NULL);
    set_pairs(query, 0);
    reply_status(query->reply, "OK");
}

void redis_msetnx(struct query *query)
{
    if (query->count % 2 == 0) {
        reply_error(query->reply, "ERR wrong number of arguments for 'msetnx' command");
        return;
    }
    bool exists = false;
    for (uint32_t i = 1; i < query->count && !exists; i += 2)
        exists = query_lookup_key(query, query->words[i], NULL) != NULL;
    if (!exists)
        set_pairs(query, ENTRY_SAID);
    reply_integer(query->reply, !exists);
}
