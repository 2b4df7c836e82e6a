/* Implements INCR, DECR, INCRBY, DECRBY and INCRBYFLOAT (t_string.c of Redis 7.0). */
#include "sim/redis/object/decimal.h"
#include "sim/redis/commands/query.h"

static const char not_a_float[] = "ERR value is not a valid float";

/* Adds to the key's integer. With `log_verbatim`, the command is propagated exactly as the
 * client sent it. */
static void increment_key_by(struct query *query, int64_t delta, bool log_verbatim)
{
    uint32_t key;
    int64_t number = 0;
    const struct key_row *entry = query_lookup_key(query, query->words[1], &key);
    enum object_type type = key_type(query->world, query_keys(query), entry);
    if (type != OBJECT_NONE && type != OBJECT_STRING) {
        reply_error(query->reply, wrong_type);
        return;
    }
    if (entry != NULL && !key_number(query->world, query_keys(query), entry, &number)) {
        reply_error(query->reply, not_an_integer);
        return;
    }
    if (delta < 0 ? number < INT64_MIN - delta : number > INT64_MAX - delta) {
        reply_error(query->reply, "ERR increment or decrement would overflow");
        return;
    }
    if (log_verbatim)
        query_edit_number(query, query->words[1], EDIT_INCRBY, delta, NULL, 0);
    else
        change_incr(query->world, query->id,
                    entry != NULL ? key : query_key(query, query->words[1], true), 0);
    reply_integer(query->reply, number + delta);
}

void redis_incr(struct query *query)
{
    increment_key_by(query, 1, false);
}

void redis_decr(struct query *query)
{
    increment_key_by(query, -1, true);
}

/* INCRBY and DECRBY. */
void redis_incrby(struct query *query)
{
    int64_t delta;
    bool is_decrement = query->command->name[0] == 'D';
    if (!query_number(query, 2, &delta))
        return;
    if (is_decrement && delta == INT64_MIN)
        reply_error(query->reply, "ERR decrement would overflow");
    else
        increment_key_by(query, is_decrement ? -delta : delta, true);
}

/* The command is propagated as SET, so that replaying it does not depend on floating-point
 * arithmetic. */
void redis_incrbyfloat(struct query *query)
{
    char digits[DECIMAL_BYTES];
    struct text text = TEXT_CLEARED(digits);
    struct decimal number = {0}, delta;
    struct string value;
    bool exists;
    if (!query_string(query, 1, &value, &exists))
        return;
    if ((exists && !decimal_parse(value, &number)) || !decimal_parse(query->words[2], &delta)) {
        reply_error(query->reply, not_a_float);
        return;
    }
    number = decimal_sum(number, delta);
    if (number.infinite) {
        reply_error(query->reply, "ERR increment would produce NaN or Infinity");
        return;
    }
    decimal_write(&text, number);
    value = (struct string){digits, (uint32_t)text.used};
    query_set(query, query->words[1], value, ENTRY_KEEPTTL);
    reply_word(query->reply, value);
}
