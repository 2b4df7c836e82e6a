/*
 * Implements ZPOPMIN, ZPOPMAX, ZMPOP and their blocking variants (genericZpopCommand of Redis 7.0).
 */
#include "sim/redis/commands/zsets.h"

struct pop {
    uint32_t first_key, keys;
    int64_t count;
    bool pops_max;   /* Pop the highest scores. */
    bool names_key;  /* The reply includes the key. */
    bool pairs;      /* Each member is an array with its score. */
    bool logs_count; /* The propagated command includes the count. */
};

/* All variants are propagated as ZPOPMIN or ZPOPMAX, and ZMPOP adds the count. */
static void log_as(struct query *query, const struct pop *pop, struct string key, uint32_t count)
{
    char digits[24];
    struct text text = TEXT(digits);
    text_add_u64(&text, count);
    const struct string words[] = {
        string_of(pop->pops_max ? "ZPOPMAX" : "ZPOPMIN"), key, {digits, (uint32_t)text.used}};
    if (pop->names_key)
        query_log_as(query, words, pop->logs_count ? 3 : 2);
}

static void pop_from(struct query *query, const struct pop *pop, struct string key,
                     const struct object *zset)
{
    const struct region *region = &query->world->region;
    struct reply *reply = query->reply;
    uint32_t all = zset->order.count, count = pop->count > all ? all : (uint32_t)pop->count;
    struct zset_span span = {
        .first = pop->pops_max ? all - 1 : 0, .count = count, .back = pop->pops_max};
    struct sequence_place place = sequence_find(region, &zset->order, span.first);
    if (pop->names_key) {
        reply_array(reply, pop->pairs ? 2 : 3);
        reply_word(reply, key);
    }
    if (pop->pairs || !pop->names_key)
        reply_array(reply, pop->pairs ? count : 2 * count);
    for (uint32_t i = 0; i < count; i++, zset_step(region, zset, &place, span.back)) {
        const struct member *member = zset_member(region, zset, place);
        if (pop->pairs)
            reply_array(reply, 2);
        reply_word(reply, member_word(region, member));
        reply_score(reply, member->score);
    }
    log_as(query, pop, key, count);
    span_remove(query, key, zset, span);
}

/* Pops from the first key that has members. Returns false, without replying, if there is none. */
static bool pop_first(struct query *query, const struct pop *pop)
{
    struct object *zset;
    for (uint32_t i = 0; i < pop->keys; i++) {
        if (!query_key_is_ready(query, pop->first_key + i))
            continue;
        if (!query_object(query, pop->first_key + i, OBJECT_ZSET, &zset))
            return true;
        if (zset == NULL)
            continue;
        pop_from(query, pop, query->words[pop->first_key + i], zset);
        return true;
    }
    return false;
}

static void pop_or_wait(struct query *query, const struct pop *pop, uint64_t until_ns)
{
    if (!pop_first(query, pop) &&
        !query_wait(query, pop->first_key, pop->keys, OBJECT_ZSET, until_ns))
        reply_nil_array(query->reply);
}

/* ZPOPMIN and ZPOPMAX. */
void redis_zpop(struct query *query)
{
    bool many = query->count == 3;
    struct pop pop = {
        .first_key = 1, .keys = 1, .count = 1, .pops_max = query->row->name[5] == 'A'};
    if (query->count > 3) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if (many && (!string_number(query->words[2], &pop.count) || pop.count < 0)) {
        reply_error(query->reply, out_of_range);
        return;
    }
    pop.pairs = many && query->reply->protocol == 3;
    struct object *zset;
    if (pop.count == 0 && !query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    if (pop.count == 0 || !pop_first(query, &pop))
        reply_array(query->reply, 0);
}

/* BZPOPMIN and BZPOPMAX. */
void redis_bzpop(struct query *query)
{
    struct pop pop = {.first_key = 1,
                      .keys = query->count - 2,
                      .count = 1,
                      .pops_max = query->row->name[6] == 'A',
                      .names_key = true};
    uint64_t until_ns;
    if (query_timeout(query, query->count - 1, &until_ns))
        pop_or_wait(query, &pop, until_ns);
}

/* --- ZMPOP, BZMPOP ------------------------------------------------------------------------------
 */

/* Parses a number that must be at least 1. */
static bool count_read(struct query *query, uint32_t i, const char *error, int64_t *count)
{
    if (string_number(query_word(query, i), count) && *count >= 1)
        return true;
    return query_refuse(query, error);
}

/* Parses "numkeys key [key ...] MIN|MAX [COUNT count]", starting at argument `i`. */
static bool pop_read(struct query *query, uint32_t i, struct pop *pop)
{
    int64_t keys;
    if (!count_read(query, i, "ERR numkeys should be greater than 0", &keys))
        return false;
    uint32_t where = keys < query->count ? i + 1 + (uint32_t)keys : query->count;
    pop->first_key = i + 1;
    pop->keys = (uint32_t)keys;
    pop->count = 1;
    pop->pops_max = query_is(query, where, "MAX");
    bool is_valid = where < query->count && (pop->pops_max || query_is(query, where, "MIN"));
    uint32_t next = where + 1;
    if (is_valid && next + 1 < query->count && query_is(query, next, "COUNT")) {
        if (!count_read(query, next + 1, "ERR count should be greater than 0", &pop->count))
            return false;
        next += 2;
    }
    if (!is_valid || next != query->count)
        reply_error(query->reply, syntax_error);
    return is_valid && next == query->count;
}

void redis_zmpop(struct query *query)
{
    bool waits = query->row->name[0] == 'B';
    struct pop pop = {.names_key = true, .pairs = true, .logs_count = true};
    uint64_t until_ns = 0;
    if (!pop_read(query, waits ? 2 : 1, &pop) || (waits && !query_timeout(query, 1, &until_ns)))
        return;
    if (waits)
        pop_or_wait(query, &pop, until_ns);
    else if (!pop_first(query, &pop))
        reply_nil_array(query->reply);
}
