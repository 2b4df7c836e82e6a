/* Implements the commands that set and read a key's TTL (expire.c of Redis 7.0). */
#include "sim/redis/commands/query.h"

/* --- EXPIRE, PEXPIRE, EXPIREAT, PEXPIREAT ----------------------------------------------------- */

enum { ONLY_NX = 1, ONLY_XX = 2, ONLY_GT = 4, ONLY_LT = 8 };

static bool options_read(struct query *query, unsigned *options)
{
    static const char *const names[] = {"NX", "XX", "GT", "LT"};
    *options = 0;
    for (uint32_t i = 3; i < query->count; i++) {
        unsigned option = 0;
        while (option < 4 && !query_is(query, i, names[option]))
            option++;
        if (option == 4) {
            reply_error_of(query->reply, "ERR Unsupported option {0}", query->words[i],
                           string_of(""));
            return false;
        }
        *options |= 1u << option;
    }
    const char *why = NULL;
    if ((*options & ONLY_NX) != 0 && *options != ONLY_NX)
        why = "ERR NX and XX, GT or LT options at the same time are not compatible";
    else if ((*options & ONLY_GT) != 0 && (*options & ONLY_LT) != 0)
        why = "ERR GT and LT options at the same time are not compatible";
    if (why != NULL)
        reply_error(query->reply, why);
    return why == NULL;
}

/* A key without a TTL never expires, so GT never matches and LT always does. */
static bool options_met(unsigned options, uint64_t current_ms, int64_t when_ms)
{
    bool has_ttl = current_ms != 0;
    return ((options & ONLY_NX) == 0 || !has_ttl) && ((options & ONLY_XX) == 0 || has_ttl) &&
           ((options & ONLY_GT) == 0 || (has_ttl && when_ms > (int64_t)current_ms)) &&
           ((options & ONLY_LT) == 0 || !has_ttl || when_ms < (int64_t)current_ms);
}

/* The P variants, such as PEXPIRE and PTTL, use milliseconds. EXPIREAT and EXPIRETIME use
 * absolute times. */
static bool in_ms(const struct query *query)
{
    return query->row->name[0] == 'P';
}
static bool uses_absolute_time(const struct query *query)
{
    return string_is(string_of(query->row->name + in_ms(query)), "EXPIREAT") ||
           string_is(string_of(query->row->name + in_ms(query)), "EXPIRETIME");
}

void query_bad_expiry(struct query *query)
{
    char name[16] = "";
    text_add_lower(&TEXT(name), query->row->name);
    reply_error_of(query->reply, "ERR invalid expire time in '{0}' command", string_of(name),
                   string_of(""));
}

static bool parse_expiry_time(struct query *query, int64_t *when_ms)
{
    int64_t base_ms = uses_absolute_time(query) ? 0 : (int64_t)query_clock_ms(query);
    int64_t unit = in_ms(query) ? 1 : 1000;
    if (!query_number(query, 2, when_ms))
        return false;
    if (*when_ms > INT64_MAX / unit || *when_ms < INT64_MIN / unit ||
        *when_ms * unit > INT64_MAX - base_ms) {
        query_bad_expiry(query);
        return false;
    }
    *when_ms = *when_ms * unit + base_ms;
    return true;
}

void redis_expire(struct query *query)
{
    struct world *world = query->world;
    unsigned options;
    int64_t when_ms;
    uint32_t key;
    if (!options_read(query, &options) || !parse_expiry_time(query, &when_ms))
        return;
    const struct key_row *row = query_row(query, query->words[1], &key);
    uint64_t current_ms = row == NULL ? 0 : key_expire_ms(world, query_keys(query), row);
    current_ms += current_ms == 0 ? 0 : query_date_ms(query);
    if (row == NULL || !options_met(options, current_ms, when_ms)) {
        reply_integer(query->reply, 0);
        return;
    }
    if (when_ms <= (int64_t)query_clock_ms(query))
        change_delete(world, query->id, key, 0, OP_DEL, 0);
    else
        change_time(world, query->id, key, OP_EXPIRE, query_own_ms(query, when_ms));
    reply_integer(query->reply, 1);
}

void redis_persist(struct query *query)
{
    uint32_t key;
    const struct key_row *row = query_row(query, query->words[1], &key);
    bool had = row != NULL && (row->use & KEY_EXPIRES) != 0;
    if (had)
        change_time(query->world, query->id, key, OP_PERSIST, 0);
    reply_integer(query->reply, had);
}

/* --- TTL, PTTL, EXPIRETIME, PEXPIRETIME ------------------------------------------------------- */

void redis_ttl(struct query *query)
{
    const struct key_row *row = query_row(query, query->words[1], NULL);
    uint64_t ms = row == NULL ? 0 : key_expire_ms(query->world, query_keys(query), row);
    if (ms == 0) {
        reply_integer(query->reply, row == NULL ? -2 : -1);
        return;
    }
    ms = uses_absolute_time(query) ? ms + query_date_ms(query) : ms - query->world->now_ns / MS_NS;
    reply_integer(query->reply, (int64_t)(in_ms(query) ? ms : (ms + 500) / 1000));
}
