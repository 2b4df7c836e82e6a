/* Implements the commands that set and read a key's TTL (expire.c of Redis 7.0). */
#include "sim/redis/commands/query.h"

/* --- EXPIRE, PEXPIRE, EXPIREAT, PEXPIREAT ----------------------------------------------------- */

enum { EXPIRE_NX = 1, EXPIRE_XX = 2, EXPIRE_GT = 4, EXPIRE_LT = 8 };

static bool parse_expire_options(struct query *query, unsigned *options)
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
    const char *error = NULL;
    if ((*options & EXPIRE_NX) != 0 && *options != EXPIRE_NX)
        error = "ERR NX and XX, GT or LT options at the same time are not compatible";
    else if ((*options & EXPIRE_GT) != 0 && (*options & EXPIRE_LT) != 0)
        error = "ERR GT and LT options at the same time are not compatible";
    if (error != NULL)
        reply_error(query->reply, error);
    return error == NULL;
}

/* A key without a TTL never expires, so GT never matches and LT always does. */
static bool expire_conditions_hold(unsigned options, uint64_t current_ms, int64_t when_ms)
{
    bool has_ttl = current_ms != 0;
    return ((options & EXPIRE_NX) == 0 || !has_ttl) && ((options & EXPIRE_XX) == 0 || has_ttl) &&
           ((options & EXPIRE_GT) == 0 || (has_ttl && when_ms > (int64_t)current_ms)) &&
           ((options & EXPIRE_LT) == 0 || !has_ttl || when_ms < (int64_t)current_ms);
}

/* The P variants, such as PEXPIRE and PTTL, use milliseconds. EXPIREAT and EXPIRETIME use
 * absolute times. */
static bool uses_milliseconds(const struct query *query)
{
    return query->command->name[0] == 'P';
}
static bool uses_absolute_time(const struct query *query)
{
    return string_is(string_of(query->command->name + uses_milliseconds(query)), "EXPIREAT") ||
           string_is(string_of(query->command->name + uses_milliseconds(query)), "EXPIRETIME");
}

void reply_invalid_expire_time(struct query *query)
{
    char name[16] = "";
    text_add_lower(&TEXT(name), query->command->name);
    reply_error_of(query->reply, "ERR invalid expire time in '{0}' command", string_of(name),
                   string_of(""));
}

static bool parse_expiry_time(struct query *query, int64_t *when_ms)
{
    int64_t base_ms = uses_absolute_time(query) ? 0 : (int64_t)query_clock_ms(query);
    int64_t unit_ms = uses_milliseconds(query) ? 1 : 1000;
    if (!query_number(query, 2, when_ms))
        return false;
    if (*when_ms > INT64_MAX / unit_ms || *when_ms < INT64_MIN / unit_ms ||
        *when_ms * unit_ms > INT64_MAX - base_ms) {
        reply_invalid_expire_time(query);
        return false;
    }
    *when_ms = *when_ms * unit_ms + base_ms;
    return true;
}

void redis_expire(struct query *query)
{
    struct world *world = query->world;
    unsigned options;
    int64_t when_ms;
    uint32_t key;
    if (!parse_expire_options(query, &options) || !parse_expiry_time(query, &when_ms))
        return;
    const struct key_row *entry = query_lookup_key(query, query->words[1], &key);
    uint64_t current_ms = entry == NULL ? 0 : key_expire_ms(world, query_keys(query), entry);
    current_ms += current_ms == 0 ? 0 : query_date_ms(query);
    if (entry == NULL || !expire_conditions_hold(options, current_ms, when_ms)) {
        reply_integer(query->reply, 0);
        return;
    }
    if (when_ms <= (int64_t)query_clock_ms(query))
        change_delete(world, query->id, key, 0, OP_DEL, 0);
    else
        change_time(world, query->id, key, OP_EXPIRE, query_to_simulated_ms(query, when_ms));
    reply_integer(query->reply, 1);
}

void redis_persist(struct query *query)
{
    uint32_t key;
    const struct key_row *entry = query_lookup_key(query, query->words[1], &key);
    bool had_ttl = entry != NULL && (entry->use & KEY_EXPIRES) != 0;
    if (had_ttl)
        change_time(query->world, query->id, key, OP_PERSIST, 0);
    reply_integer(query->reply, had_ttl);
}

/* --- TTL, PTTL, EXPIRETIME, PEXPIRETIME ------------------------------------------------------- */

void redis_ttl(struct query *query)
{
    const struct key_row *entry = query_inspect_key(query, query->words[1], NULL);
    uint64_t ms = entry == NULL ? 0 : key_expire_ms(query->world, query_keys(query), entry);
    if (ms == 0) {
        reply_integer(query->reply, entry == NULL ? -2 : -1);
        return;
    }
    ms = uses_absolute_time(query) ? ms + query_date_ms(query) : ms - query->world->now_ns / MS_NS;
    reply_integer(query->reply, (int64_t)(uses_milliseconds(query) ? ms : (ms + 500) / 1000));
}
