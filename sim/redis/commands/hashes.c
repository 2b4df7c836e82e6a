/* Implements the hash commands (t_hash.c of Redis 7.0). */
#include "sim/redis/object/decimal.h"

#include <stdckdint.h>

#include "sim/redis/commands/members.h"

static const struct dict_entry *find_field(const struct query *query, const struct object *hash,
                                           struct string field)
{
    return hash == NULL ? NULL : dict_find(&query->world->region, &hash->dict, field);
}

/* --- Writing ---------------------------------------------------------------------------------- */

/* HSET and HMSET. */
void redis_hset(struct query *query)
{
    bool is_hmset = query->command->name[1] == 'M';
    struct object *hash;
    if (query->count % 2 != 0) {
        reply_error(query->reply, is_hmset ? "ERR wrong number of arguments for 'hmset' command"
                                           : "ERR wrong number of arguments for 'hset' command");
        return;
    }
    if (!query_object(query, 1, OBJECT_HASH, &hash))
        return;
    uint32_t old_count = hash == NULL ? 0 : object_count(hash);
    query_edit(query, query->words[1], EDIT_HSET, query->words + 2, query->count - 2, 0);
    query_set_dirty(query, (query->count - 2) / 2);
    if (hash == NULL)
        hash = query_written_object(query, 1);
    if (is_hmset)
        reply_status(query->reply, "OK");
    else
        reply_integer(query->reply, hash == NULL ? 0 : object_count(hash) - old_count);
}

void redis_hsetnx(struct query *query)
{
    struct object *hash;
    if (!query_object(query, 1, OBJECT_HASH, &hash))
        return;
    bool exists = find_field(query, hash, query->words[2]) != NULL;
    if (!exists)
        query_edit(query, query->words[1], EDIT_HSET, query->words + 2, 2, 0);
    reply_integer(query->reply, !exists);
}

void redis_hdel(struct query *query)
{
    members_remove(query, OBJECT_HASH, EDIT_HDEL);
}

void redis_hincrby(struct query *query)
{
    struct object *hash;
    int64_t delta, number = 0;
    if (!query_number(query, 3, &delta) || !query_object(query, 1, OBJECT_HASH, &hash))
        return;
    const struct dict_entry *entry = find_field(query, hash, query->words[2]);
    if (entry != NULL && !string_number(hash_value(&query->world->region, entry), &number)) {
        reply_error(query->reply, "ERR hash value is not an integer");
        return;
    }
    if (ckd_add(&number, number, delta)) {
        reply_error(query->reply, "ERR increment or decrement would overflow");
        return;
    }
    char digits[MEMBER_DIGITS];
    struct text text = TEXT(digits);
    text_add_i64(&text, number);
    const struct string argv[2] = {query->words[2], {digits, (uint32_t)text.used}};
    query_edit(query, query->words[1], EDIT_HSET, argv, 2, 0);
    reply_integer(query->reply, number);
}

/* The command is propagated as an HSET of the sum. */
void redis_hincrbyfloat(struct query *query)
{
    struct object *hash;
    struct decimal sum = {0}, delta;
    if (!decimal_parse(query->words[3], &delta)) {
        reply_error(query->reply, "ERR value is not a valid float");
        return;
    }
    if (delta.infinite) {
        reply_error(query->reply, "ERR value is NaN or Infinity");
        return;
    }
    if (!query_object(query, 1, OBJECT_HASH, &hash))
        return;
    const struct dict_entry *entry = find_field(query, hash, query->words[2]);
    if (entry != NULL && !decimal_parse(hash_value(&query->world->region, entry), &sum)) {
        reply_error(query->reply, "ERR hash value is not a float");
        return;
    }
    sum = decimal_sum(sum, delta);
    if (sum.infinite) {
        reply_error(query->reply, "ERR increment would produce NaN or Infinity");
        return;
    }
    char digits[DECIMAL_BYTES];
    struct text text = TEXT_CLEARED(digits);
    decimal_write(&text, sum);
    const struct string argv[] = {
        string_of("HSET"), query->words[1], query->words[2], {digits, (uint32_t)text.used}};
    query_log_as(query, argv, 4);
    query_edit(query, argv[1], EDIT_HSET, argv + 2, 2, 0);
    reply_word(query->reply, argv[3]);
}

/* --- Reading ---------------------------------------------------------------------------------- */

static void reply_field_value(struct query *query, const struct dict_entry *entry)
{
    if (entry == NULL)
        reply_nil(query->reply);
    else
        reply_word(query->reply, hash_value(&query->world->region, entry));
}

void redis_hget(struct query *query)
{
    struct object *hash;
    if (query_object(query, 1, OBJECT_HASH, &hash))
        reply_field_value(query, find_field(query, hash, query->words[2]));
}

void redis_hmget(struct query *query)
{
    struct object *hash;
    if (!query_object(query, 1, OBJECT_HASH, &hash))
        return;
    reply_array(query->reply, query->count - 2);
    for (uint32_t i = 2; i < query->count; i++)
        reply_field_value(query, find_field(query, hash, query->words[i]));
}

void redis_hlen(struct query *query)
{
    struct object *hash;
    if (query_object(query, 1, OBJECT_HASH, &hash))
        reply_integer(query->reply, hash == NULL ? 0 : object_count(hash));
}

/* HEXISTS and HSTRLEN. */
void redis_hexists(struct query *query)
{
    struct object *hash;
    if (!query_object(query, 1, OBJECT_HASH, &hash))
        return;
    const struct dict_entry *entry = find_field(query, hash, query->words[2]);
    bool is_hstrlen = query->command->name[1] == 'S';
    reply_integer(query->reply, entry == NULL ? 0
                                : is_hstrlen  ? hash_value(&query->world->region, entry).bytes
                                              : 1);
}

/* HGETALL, HKEYS and HVALS. */
void redis_hgetall(struct query *query)
{
    bool with_fields = query->command->name[1] != 'V', with_values = query->command->name[1] != 'K';
    struct object *hash;
    if (!query_object(query, 1, OBJECT_HASH, &hash))
        return;
    uint32_t count = hash == NULL ? 0 : object_count(hash);
    if (with_fields && with_values)
        reply_map(query->reply, count);
    else
        reply_array(query->reply, count);
    for (uint32_t i = 0; i < count; i++) {
        const struct dict_entry *entry = dict_at(&query->world->region, &hash->dict, i);
        if (with_fields)
            reply_word(query->reply, dict_entry_key(&query->world->region, entry));
        if (with_values)
            reply_word(query->reply, hash_value(&query->world->region, entry));
    }
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * count;
}

/* --- HSCAN and HRANDFIELD --------------------------------------------------------------------- */

static struct string field_name_at(const struct region *region, const struct object *hash,
                                   uint32_t i, char[MEMBER_DIGITS])
{
    return dict_entry_key(region, dict_at(region, &hash->dict, i));
}

static void reply_field_value_at(struct query *query, const struct object *hash, uint32_t i)
{
    reply_field_value(query, dict_at(&query->world->region, &hash->dict, i));
}

static const struct member_view fields_view = {field_name_at, reply_field_value_at};

void redis_hscan(struct query *query)
{
    members_scan(query, OBJECT_HASH, &fields_view);
}

void redis_hrandfield(struct query *query)
{
    members_random(query, OBJECT_HASH, &fields_view, "WITHVALUES");
}
