/*
 * Implements sorted set ranges by rank, by score and by lexicographic order: ZRANGE and its older
 * forms, ZCOUNT, ZLEXCOUNT and the ZREMRANGEBY commands (t_zset.c of Redis 7.0).
 */
#include "sim/redis/commands/zsets.h"

#define LEX_LINEAR_SCAN_MAX 128u

enum range_type { BY_ANY, BY_RANK, BY_SCORE, BY_LEX };

struct range {
    enum range_type type;
    struct zset_bound low, high;
    int64_t start, stop; /* For ranges by rank. */
    bool reverse;
};

/* --- Range bounds ----------------------------------------------------------------------------- */

/* Parses a score bound such as 1.5, or (1.5 for an exclusive one. */
static bool parse_score_bound(struct string arg, bool is_high, struct zset_bound *bound)
{
    bool is_exclusive = arg.bytes > 0 && arg.at[0] == '(';
    *bound = (struct zset_bound){.by_score = true, .after_equal = is_high != is_exclusive};
    return score_parse_bound(arg, is_exclusive, &bound->score);
}

/* Parses a lexicographic bound: [member, (member, - or +. */
static bool parse_lex_bound(struct string arg, bool is_high, struct zset_bound *bound)
{
    char first = arg.at[0]; /* This is the terminating NUL for an empty argument. */
    *bound = (struct zset_bound){.after_equal = first == '+'};
    if (first == '+' || first == '-')
        return arg.bytes == 1;
    bound->by_element = true;
    bound->after_equal = is_high == (first == '[');
    bound->element = (struct string){arg.at + 1, arg.bytes - 1};
    return first == '[' || first == '(';
}

/* Parses the range from arguments `i` and `i` + 1. Returns false after an error reply. */
static bool range_read(struct query *query, uint32_t i, struct range *range)
{
    bool swapped = range->reverse && range->type != BY_RANK;
    struct string low = query_arg(query, i + swapped), high = query_arg(query, i + !swapped);
    if (range->type == BY_RANK)
        return query_number(query, i, &range->start) && query_number(query, i + 1, &range->stop);
    bool (*parse_bound)(struct string, bool, struct zset_bound *) =
        range->type == BY_SCORE ? parse_score_bound : parse_lex_bound;
    if (parse_bound(low, false, &range->low) && parse_bound(high, true, &range->high))
        return true;
    return query_refuse(query, range->type == BY_SCORE
                                   ? "ERR min or max is not a float"
                                   : "ERR min or max not valid string range item");
}

static bool member_is_before_bound(const struct query *query, const struct object *zset, uint32_t i,
                                   const struct zset_bound *bound)
{
    const struct region *region = &query->world->region;
    struct sequence_position position = sequence_find(region, &zset->order, i);
    return zset_member_precedes(region, zset_member(region, zset, position), bound);
}

/* Members with different scores are not in lexicographic order. Redis scans a small set linearly
 * from the end where the reply starts, so this does the same to get the same members. */
static void find_lex_range_linear(const struct query *query, const struct object *zset,
                                  const struct range *range, uint32_t *first, uint32_t *end)
{
    uint32_t total = zset->order.count;
    *first = *end = range->reverse ? total : 0;
    if (member_is_before_bound(query, zset, total - 1, &range->low) ||
        !member_is_before_bound(query, zset, 0, &range->high))
        return;
    if (range->reverse) {
        while (*end > 0 && !member_is_before_bound(query, zset, *end - 1, &range->high))
            --*end;
        for (*first = *end;
             *first > 0 && !member_is_before_bound(query, zset, *first - 1, &range->low);)
            --*first;
    } else {
        while (*first < total && member_is_before_bound(query, zset, *first, &range->low))
            ++*first;
        for (*end = *first;
             *end < total && member_is_before_bound(query, zset, *end, &range->high);)
            ++*end;
    }
}

static struct zset_span resolve_range(const struct query *query, const struct object *zset,
                                      const struct range *range)
{
    const struct region *region = &query->world->region;
    struct zset_span span = {.reverse = range->reverse};
    uint32_t total = zset->order.count;
    if (range->type != BY_RANK) {
        uint32_t end;
        if (range->type == BY_LEX && total <= LEX_LINEAR_SCAN_MAX) {
            find_lex_range_linear(query, zset, range, &span.first, &end);
        } else {
            span.first = zset_count_before(region, zset, &range->low);
            end = zset_count_before(region, zset, &range->high);
        }
        span.count = end > span.first ? end - span.first : 0;
        span.first = range->reverse && span.count != 0 ? end - 1 : span.first;
    } else if (resolve_index_range(range->start, range->stop, total, &span.first, &span.count)) {
        span.first = range->reverse ? total - 1 - span.first : span.first;
    }
    return span;
}

/* --- ZCOUNT, ZLEXCOUNT, ZREMRANGEBY... ---------------------------------------------------------
 */

void redis_zcount(struct query *query)
{
    struct range range = {.type = query->command->name[1] == 'L' ? BY_LEX : BY_SCORE};
    struct object *zset;
    if (range_read(query, 2, &range) && query_object(query, 1, OBJECT_ZSET, &zset))
        reply_integer(query->reply, zset == NULL ? 0 : resolve_range(query, zset, &range).count);
}

void redis_zremrange(struct query *query)
{
    char kind = query->command->name[11]; /* ZREMRANGEBYRANK, ...SCORE or ...LEX. */
    struct range range = {.type = kind == 'R' ? BY_RANK : kind == 'S' ? BY_SCORE : BY_LEX};
    struct object *zset;
    if (!range_read(query, 2, &range) || !query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    struct zset_span span = {0};
    if (zset != NULL)
        span = resolve_range(query, zset, &range);
    reply_integer(query->reply, span.count);
    if (zset != NULL)
        zset_remove_span(query, query->words[1], zset, span);
}

/* --- ZRANGE and its older forms --------------------------------------------------------------- */

static const struct range_command {
    const char *name;
    enum range_type type; /* With BY_ANY, the options determine the range type and the direction. */
    bool reverse;
} range_commands[] = {{"ZRANGE", BY_ANY, false},
                      {"ZRANGESTORE", BY_ANY, false},
                      {"ZREVRANGE", BY_RANK, true},
                      {"ZRANGEBYSCORE", BY_SCORE, false},
                      {"ZREVRANGEBYSCORE", BY_SCORE, true},
                      {"ZRANGEBYLEX", BY_LEX, false},
                      {"ZREVRANGEBYLEX", BY_LEX, true}};

struct range_options {
    int64_t offset, limit; /* A limit of -1 means no limit. */
    bool with_scores;
};

/* Parses the options after the range. Returns false after an error reply. */
static bool parse_zrange_options(struct query *query, uint32_t i, bool is_store,
                                 struct range *range, struct range_options *options)
{
    bool allows_any_type = range->type == BY_ANY;
    *options = (struct range_options){.limit = -1};
    for (; i < query->count; i++) {
        if (!is_store && query_is(query, i, "WITHSCORES")) {
            options->with_scores = true;
        } else if (query_is(query, i, "LIMIT") && i + 2 < query->count) {
            if (!query_number(query, i + 1, &options->offset) ||
                !query_number(query, i + 2, &options->limit))
                return false;
            i += 2;
        } else if (allows_any_type && !range->reverse && query_is(query, i, "REV")) {
            range->reverse = true;
        } else if (range->type == BY_ANY && query_is(query, i, "BYLEX")) {
            range->type = BY_LEX;
        } else if (range->type == BY_ANY && query_is(query, i, "BYSCORE")) {
            range->type = BY_SCORE;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    range->type = range->type == BY_ANY ? BY_RANK : range->type;
    const char *error = NULL;
    if (options->limit != -1 && range->type == BY_RANK)
        error =
            "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX";
    else if (options->with_scores && range->type == BY_LEX)
        error = "ERR syntax error, WITHSCORES not supported in combination with BYLEX";
    if (error != NULL)
        reply_error(query->reply, error);
    return error == NULL;
}

static struct zset_span apply_range_limit(struct zset_span span,
                                          const struct range_options *options)
{
    if (options->offset < 0 || options->offset >= span.count)
        return (struct zset_span){0};
    uint32_t offset = (uint32_t)options->offset, remaining = span.count - offset;
    span.first = span.reverse ? span.first - offset : span.first + offset;
    span.count =
        options->limit < 0 || options->limit > remaining ? remaining : (uint32_t)options->limit;
    return span;
}

static void store_range(struct query *query, const struct object *zset, struct zset_span span)
{
    struct region *region = &query->world->region;
    struct object result = {.type = OBJECT_ZSET};
    object_limit(query->world, query_keys(query), &result);
    struct sequence_position position = {0};
    if (span.count != 0)
        position = sequence_find(region, &zset->order, span.first);
    for (uint32_t i = 0; i < span.count; i++, zset_step(region, zset, &position, span.reverse)) {
        const struct member *member = zset_member(region, zset, position);
        zset_put(region, &result, member->score, zset_member_string(region, member));
    }
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * span.count;
    zset_store(query, &result);
}

void redis_zrange(struct query *query)
{
    const struct range_command *command = range_commands;
    while (!string_is(string_of(query->command->name), command->name))
        command++;
    struct range range = {.type = command->type, .reverse = command->reverse};
    bool is_store = command == range_commands + 1;
    uint32_t key_arg = is_store ? 2 : 1;
    struct range_options options;
    struct object *zset;
    if (!parse_zrange_options(query, key_arg + 3, is_store, &range, &options) ||
        !range_read(query, key_arg + 1, &range) ||
        !query_object(query, key_arg, OBJECT_ZSET, &zset))
        return;
    struct zset_span span = {0};
    if (zset != NULL)
        span = resolve_range(query, zset, &range);
    if (range.type != BY_RANK)
        span = apply_range_limit(span, &options);
    if (is_store)
        store_range(query, zset, span);
    else if (span.count == 0)
        reply_array(query->reply, 0);
    else
        reply_zset_span(query, zset, span, options.with_scores);
}
