/* Implements the string commands (t_string.c of Redis 7.0). */
#include "sim/redis/key_use.h"
#include "sim/redis/commands/query.h"

/* --- Reading ---------------------------------------------------------------------------------- */

/* If the key is not a string, replies with an error and returns false. */
static bool value_reply(struct query *query, uint32_t i)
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
    value_reply(query, 1);
}

void redis_mget(struct query *query)
{
    reply_array(query->reply, query->count - 1);
    for (uint32_t i = 1; i < query->count; i++) {
        struct key_row *row = query_row(query, query->words[i], NULL);
        key_counted(query->world, query->id, row);
        if (key_type(query->world, query_keys(query), row) == OBJECT_STRING)
            reply_word(query->reply, key_string(query->world, query_keys(query), row));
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

#define SET_TIMES        (SET_EX | SET_PX | SET_EXAT | SET_PXAT)
#define OPTIONS_OF_SET   (SET_NX | SET_XX | SET_GET | SET_KEEPTTL | SET_TIMES)
#define OPTIONS_OF_GETEX (SET_PERSIST | SET_TIMES)

static const struct {
    const char *name;
    unsigned option;
    unsigned not_with;
} set_options[] = {
    {"NX", SET_NX, SET_XX},
    {"XX", SET_XX, SET_NX},
    {"GET", SET_GET, 0},
    {"KEEPTTL", SET_KEEPTTL, SET_TIMES},
    {"PERSIST", SET_PERSIST, SET_TIMES},
    {"EX", SET_EX, SET_KEEPTTL | SET_PERSIST | (SET_TIMES & ~SET_EX)},
    {"PX", SET_PX, SET_KEEPTTL | SET_PERSIST | (SET_TIMES & ~SET_PX)},
    {"EXAT", SET_EXAT, SET_KEEPTTL | SET_PERSIST | (SET_TIMES & ~SET_EXAT)},
    {"PXAT", SET_PXAT, SET_KEEPTTL | SET_PERSIST | (SET_TIMES & ~SET_PXAT)},
};

/* Parses the options in `allowed`, starting at argument `first`. *expiry_arg becomes the index
 * of the expiry argument, or 0. */
static bool options_read(const struct query *query, uint32_t first, unsigned known,
                         unsigned *options, uint32_t *time)
{
    *options = 0;
    *time = 0;
    for (uint32_t i = first; i < query->count; i++) {
        unsigned row = 0, rows = sizeof set_options / sizeof set_options[0];
        while (row < rows && !query_is(query, i, set_options[row].name))
            row++;
        if (row == rows || (set_options[row].option & known) == 0 ||
            (*options & set_options[row].not_with) != 0)
            return false;
        *options |= set_options[row].option;
        if ((set_options[row].option & SET_TIMES) == 0)
            continue;
        if (++i == query->count)
            return false;
        *time = i;
    }
    return true;
}

/* Parses an expiry into a deadline on the server's clock. Returns false after an error reply. */
static bool parse_set_expiry(struct query *query, uint32_t time, unsigned options,
                             uint64_t *expire_ms)
{
    int64_t number, unit = (options & (SET_EX | SET_EXAT)) != 0 ? 1000 : 1;
    bool from_now = (options & (SET_EX | SET_PX)) != 0;
    int64_t base_ms = from_now ? (int64_t)query_clock_ms(query) : 0;
    if (!query_number(query, time, &number))
        return false;
    if (number <= 0 || number > INT64_MAX / unit || number * unit > INT64_MAX - base_ms) {
        query_bad_expiry(query);
        return false;
    }
    *expire_ms = query_own_ms(query, number * unit + base_ms);
    return true;
}

static void set_with_expiry(struct query *query, struct string name, struct string value,
                            uint64_t expire_ms)
{
    query_set(query, name, value, ENTRY_MORE | ENTRY_PXAT);
    change_time(query->world, query->id, query_key(query, name, true), OP_EXPIRE, expire_ms);
    query_changed(query, 1);
}

void redis_set(struct query *query)
{
    struct string name = query->words[1], value = query->words[2];
    unsigned options;
    uint32_t time, key;
    uint64_t expire_ms = 0;
    if (!options_read(query, 3, OPTIONS_OF_SET, &options, &time)) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if (time != 0 && !parse_set_expiry(query, time, options, &expire_ms))
        return;
    if ((options & SET_GET) != 0 && !value_reply(query, 1))
        return;
    bool exists = query_row(query, name, &key) != NULL, gets = (options & SET_GET) != 0;
    if ((options & (exists ? SET_NX : SET_XX)) != 0) {
        if (!gets)
            reply_nil(query->reply);
        return;
    }
    uint16_t flags = (options & SET_KEEPTTL) != 0 ? ENTRY_KEEPTTL : 0;
    if (time != 0)
        set_with_expiry(query, name, value, expire_ms);
    else if (exists)
        change_set_text(query->world, query->id, key, value, flags, 0);
    else
        query_set(query, name, value, flags);
    if (!gets)
        reply_status(query->reply, "OK");
}

void redis_setnx(struct query *query)
{
    bool exists = query_row(query, query->words[1], NULL) != NULL;
    if (!exists)
        query_set(query, query->words[1], query->words[2], ENTRY_SAID);
    reply_integer(query->reply, !exists);
}

/* Implements SETEX and PSETEX, whose TTL comes before the value. */
void redis_setex(struct query *query)
{
    uint64_t expire_ms;
    bool seconds = query->row->name[0] == 'S';
    if (!parse_set_expiry(query, 2, seconds ? SET_EX : SET_PX, &expire_ms))
        return;
    set_with_expiry(query, query->words[1], query->words[3], expire_ms);
    reply_status(query->reply, "OK");
}

void redis_getset(struct query *query)
{
    if (value_reply(query, 1))
        query_set(query, query->words[1], query->words[2], 0);
}

void redis_getdel(struct query *query)
{
    uint32_t key;
    if (!value_reply(query, 1))
        return;
    if (query_row(query, query->words[1], &key) != NULL)
        change_delete(query->world, query->id, key, 0, OP_DEL, 0);
}

/* The expiry is propagated as PEXPIREAT, or as DEL if it has already passed. */
void redis_getex(struct query *query)
{
    struct world *world = query->world;
    unsigned options;
    uint32_t time, key;
    uint64_t expire_ms = 0;
    struct string value;
    bool exists;
    if (!options_read(query, 2, OPTIONS_OF_GETEX, &options, &time)) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if (!query_string(query, 1, &value, &exists))
        return;
    if (!exists) {
        reply_nil(query->reply);
        return;
    }
    if (time != 0 && !parse_set_expiry(query, time, options, &expire_ms))
        return;
    reply_word(query->reply, value);
    const struct key_row *row = query_row(query, query->words[1], &key);
    if (time != 0 && expire_ms <= world->now_ns / MS_NS)
        change_delete(world, query->id, key, 0, OP_DEL, 0);
    else if (time != 0)
        change_time(world, query->id, key, OP_EXPIRE, expire_ms);
    else if ((options & SET_PERSIST) != 0 && (row->use & KEY_EXPIRES) != 0)
        change_time(world, query->id, key, OP_PERSIST, 0);
}

/* All pairs of one MSET are propagated as one command. */
static void set_pairs(struct query *query, uint16_t last)
{
    for (uint32_t i = 1; i + 1 < query->count; i += 2)
        query_set(query, query->words[i], query->words[i + 1],
                  i + 2 < query->count ? ENTRY_MORE : last);
}

void redis_mset(struct query *query)
{
    if (query->count % 2 == 0) {
        reply_error(query->reply, "ERR wrong number of arguments for 'mset' command");
        return;
    }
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
        exists = query_row(query, query->words[i], NULL) != NULL;
    if (!exists)
        set_pairs(query, ENTRY_SAID);
    reply_integer(query->reply, !exists);
}
