/*
 * Implements ZPOPMIN, ZPOPMAX, ZMPOP and their blocking variants (genericZpopCommand of Redis 7.0).
 */
#include "sim/redis/commands/zsets.h"

struct pop {
    uint32_t first_key, key_count;
    int64_t count;
    bool highest_first;   /* Pop the highest scores. */
    bool include_key;     /* The reply includes the key. */
    bool nested_pairs;    /* Each member is an array with its score. */
    bool propagate_count; /* The propagated command includes the count. */
    bool blocking;
};

/* All variants are propagated as ZPOPMIN or ZPOPMAX, and ZMPOP adds the count. */
static void rewrite_for_propagation(struct query *query, const struct pop *pop, struct string key,
                                    uint32_t count)
{
    char digits[24];
    struct text text = TEXT(digits);
    text_add_u64(&text, count);
    const struct string argv[] = {
        string_of(pop->highest_first ? "ZPOPMAX" : "ZPOPMIN"), key, {digits, (uint32_t)text.used}};
    if (pop->include_key)
        query_log_as(query, argv, pop->propagate_count ? 3 : 2);
}

static void pop_from_zset(struct query *query, const struct pop *pop, struct string key,
                          const struct object *zset)
{
    const struct region *region = &query->world->region;
    struct reply *reply = query->reply;
    uint32_t total = zset->order.count, count = pop->count > total ? total : (uint32_t)pop->count;
    struct zset_span span = {
        .first = pop->highest_first ? total - 1 : 0, .count = count, .reverse = pop->highest_first};
    struct sequence_position position = sequence_find(region, &zset->order, span.first);
    if (pop->include_key) {
        reply_array(reply, pop->nested_pairs ? 2 : 3);
        reply_word(reply, key);
    }
    if (pop->nested_pairs || !pop->include_key)
        reply_array(reply, pop->nested_pairs ? count : 2 * count);
    for (uint32_t i = 0; i < count; i++, zset_step(region, zset, &position, span.reverse)) {
        const struct member *member = zset_member(region, zset, position);
        if (pop->nested_pairs)
            reply_array(reply, 2);
        reply_word(reply, zset_member_string(region, member));
        reply_score(reply, member->score);
    }
    rewrite_for_propagation(query, pop, key, count);
    zset_remove_span(query, key, zset, span);
}

/* Pops from the first key that has members. Returns false, without replying, if there is none. */
static bool pop_from_first_zset(struct query *query, const struct pop *pop)
{
    struct object *zset;
    for (uint32_t i = 0; i < pop->key_count; i++) {
        if (!query_key_is_ready(query, pop->first_key + i))
            continue;
        if (!query_object(query, pop->first_key + i, OBJECT_ZSET, &zset))
            return true;
        if (zset == NULL)
            continue;
        if (pop->blocking) /* Redis now calls the plain pop, which looks the key up again. */
            query_lookup_key(query, query->words[pop->first_key + i], NULL);
        pop_from_zset(query, pop, query->words[pop->first_key + i], zset);
        return true;
    }
    return false;
}

static void pop_or_wait(struct query *query, const struct pop *pop, uint64_t deadline_ns)
{
    if (!pop_from_first_zset(query, pop) &&
        !query_block_on_keys(query, pop->first_key, pop->key_count, OBJECT_ZSET, deadline_ns))
        reply_nil_array(query->reply);
}

/* ZPOPMIN and ZPOPMAX. */
void redis_zpop(struct query *query)
{
    bool has_count = query->count == 3;
    struct pop pop = {.first_key = 1,
                      .key_count = 1,
                      .count = 1,
                      .highest_first = query->command->name[5] == 'A'};
    if (query->count > 3) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if (has_count && (!string_number(query->words[2], &pop.count) || pop.count < 0)) {
        reply_error(query->reply, out_of_range);
        return;
    }
    pop.nested_pairs = has_count && query->reply->protocol == 3;
    struct object *zset;
    if (pop.count == 0 && !query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    if (pop.count == 0 || !pop_from_first_zset(query, &pop))
        reply_array(query->reply, 0);
}

/* BZPOPMIN and BZPOPMAX. */
void redis_bzpop(struct query *query)
{
    struct pop pop = {.first_key = 1,
                      .key_count = query->count - 2,
                      .count = 1,
                      .highest_first = query->command->name[6] == 'A',
                      .include_key = true,
                      .blocking = true};
    uint64_t deadline_ns;
    if (query_timeout(query, query->count - 1, &deadline_ns))
        pop_or_wait(query, &pop, deadline_ns);
}

/* --- ZMPOP, BZMPOP ------------------------------------------------------------------------------
 */

/* Parses a number that must be at least 1. */
static bool parse_positive_count(struct query *query, uint32_t i, const char *error, int64_t *count)
{
    if (string_number(query_arg(query, i), count) && *count >= 1)
        return true;
    return query_refuse(query, error);
}

/* Parses "numkeys key [key ...] MIN|MAX [COUNT count]", starting at argument `i`. */
static bool parse_zmpop_arguments(struct query *query, uint32_t i, struct pop *pop)
{
    int64_t key_count;
    if (!parse_positive_count(query, i, "ERR numkeys should be greater than 0", &key_count))
        return false;
    uint32_t side_arg = key_count < query->count ? i + 1 + (uint32_t)key_count : query->count;
    pop->first_key = i + 1;
    pop->key_count = (uint32_t)key_count;
    pop->count = 1;
    pop->highest_first = query_is(query, side_arg, "MAX");
    bool is_valid =
        side_arg < query->count && (pop->highest_first || query_is(query, side_arg, "MIN"));
    uint32_t next = side_arg + 1;
    if (is_valid && next + 1 < query->count && query_is(query, next, "COUNT")) {
        if (!parse_positive_count(query, next + 1, "ERR count should be greater than 0",
                                  &pop->count))
            return false;
        next += 2;
    }
    if (!is_valid || next != query->count)
        reply_error(query->reply, syntax_error);
    return is_valid && next == query->count;
}

void redis_zmpop(struct query *query)
{
    bool blocking = query->command->name[0] == 'B';
    struct pop pop = {
        .include_key = true, .nested_pairs = true, .propagate_count = true, .blocking = blocking};
    uint64_t deadline_ns = 0;
    if (!parse_zmpop_arguments(query, blocking ? 2 : 1, &pop) ||
        (blocking && !query_timeout(query, 1, &deadline_ns)))
        return;
    if (blocking)
        pop_or_wait(query, &pop, deadline_ns);
    else if (!pop_from_first_zset(query, &pop))
        reply_nil_array(query->reply);
}
