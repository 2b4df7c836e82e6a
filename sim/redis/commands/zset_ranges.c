/*
 * Implements sorted set ranges by rank, by score and by lexicographic order: ZRANGE and its older
 * forms, ZCOUNT, ZLEXCOUNT and the ZREMRANGEBY commands (t_zset.c of Redis 7.0).
 */
#include "sim/redis/commands/zsets.h"

#define LEX_LINEAR_SCAN_MAX 128u

enum range_by { BY_ANY, BY_RANK, BY_SCORE, BY_LEX };

struct range {
    enum range_by by;
    struct cut low, high;
    int64_t start, stop; /* For ranges by rank. */
    bool back;
};

/* --- Range bounds ----------------------------------------------------------------------------- */

/* Parses a score bound such as 1.5, or (1.5 for an exclusive one. */
static bool score_cut(struct string word, bool is_high, struct cut *cut)
{
    bool is_exclusive = word.bytes > 0 && word.at[0] == '(';
    *cut = (struct cut){.by_score = true, .behind = is_high != is_exclusive};
    return score_read_bound(word, is_exclusive, &cut->score);
}

/* Parses a lexicographic bound: [member, (member, - or +. */
static bool word_cut(struct string word, bool is_high, struct cut *cut)
{
    char first = word.at[0]; /* This is the terminating NUL for an empty argument. */
    *cut = (struct cut){.behind = first == '+'};
    if (first == '+' || first == '-')
        return word.bytes == 1;
    cut->by_word = true;
    cut->behind = is_high == (first == '[');
    cut->word = (struct string){word.at + 1, word.bytes - 1};
    return first == '[' || first == '(';
}

/* Parses the range from arguments `i` and `i` + 1. Returns false after an error reply. */
static bool range_read(struct query *query, uint32_t i, struct range *range)
{
    bool swapped = range->back && range->by != BY_RANK;
    struct string low = query_word(query, i + swapped), high = query_word(query, i + !swapped);
    if (range->by == BY_RANK)
        return query_number(query, i, &range->start) && query_number(query, i + 1, &range->stop);
    bool (*cut)(struct string, bool, struct cut *) = range->by == BY_SCORE ? score_cut : word_cut;
    if (cut(low, false, &range->low) && cut(high, true, &range->high))
        return true;
    return query_refuse(query, range->by == BY_SCORE
                                   ? "ERR min or max is not a float"
                                   : "ERR min or max not valid string range item");
}

static bool member_is_before_cut(const struct query *query, const struct object *zset, uint32_t i,
                                 const struct cut *cut)
{
    const struct region *region = &query->world->region;
    struct sequence_place place = sequence_find(region, &zset->order, i);
    return member_before(region, zset_member(region, zset, place), cut);
}

/* Members with different scores are not in lexicographic order. Redis scans a small set linearly
 * from the end where the reply starts, so this does the same to get the same members. */
static void find_lex_range_linear(const struct query *query, const struct object *zset,
                                  const struct range *range, uint32_t *first, uint32_t *end)
{
    uint32_t all = zset->order.count;
    *first = *end = range->back ? all : 0;
    if (member_is_before_cut(query, zset, all - 1, &range->low) ||
        !member_is_before_cut(query, zset, 0, &range->high))
        return;
    if (range->back) {
        while (*end > 0 && !member_is_before_cut(query, zset, *end - 1, &range->high))
            --*end;
        for (*first = *end;
             *first > 0 && !member_is_before_cut(query, zset, *first - 1, &range->low);)
            --*first;
    } else {
        while (*first < all && member_is_before_cut(query, zset, *first, &range->low))
            ++*first;
        for (*end = *first; *end < all && member_is_before_cut(query, zset, *end, &range->high);)
            ++*end;
    }
}

static struct zset_span span_of(const struct query *query, const struct object *zset,
                                const struct range *range)
{
    const struct region *region = &query->world->region;
    struct zset_span span = {.back = range->back};
    uint32_t all = zset->order.count;
    if (range->by != BY_RANK) {
        uint32_t end;
        if (range->by == BY_LEX && all <= LEX_LINEAR_SCAN_MAX) {
            find_lex_range_linear(query, zset, range, &span.first, &end);
        } else {
            span.first = zset_before(region, zset, &range->low);
            end = zset_before(region, zset, &range->high);
        }
        span.count = end > span.first ? end - span.first : 0;
        span.first = range->back && span.count != 0 ? end - 1 : span.first;
    } else if (range_of(range->start, range->stop, all, &span.first, &span.count)) {
        span.first = range->back ? all - 1 - span.first : span.first;
    }
    return span;
}

/* --- ZCOUNT, ZLEXCOUNT, ZREMRANGEBY... ---------------------------------------------------------
 */

void redis_zcount(struct query *query)
{
    struct range range = {.by = query->row->name[1] == 'L' ? BY_LEX : BY_SCORE};
    struct object *zset;
    if (range_read(query, 2, &range) && query_object(query, 1, OBJECT_ZSET, &zset))
        reply_integer(query->reply, zset == NULL ? 0 : span_of(query, zset, &range).count);
}

void redis_zremrange(struct query *query)
{
    char kind = query->row->name[11]; /* ZREMRANGEBYRANK, ...SCORE or ...LEX. */
    struct range range = {.by = kind == 'R' ? BY_RANK : kind == 'S' ? BY_SCORE : BY_LEX};
    struct object *zset;
    if (!range_read(query, 2, &range) || !query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    struct zset_span span = {0};
    if (zset != NULL)
        span = span_of(query, zset, &range);
    reply_integer(query->reply, span.count);
    if (zset != NULL)
        span_remove(query, query->words[1], zset, span);
}

/* --- ZRANGE and its older forms --------------------------------------------------------------- */

static const struct range_command {
    const char *name;
    enum range_by by; /* With BY_ANY, the options determine the range type and the direction. */
    bool back;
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
static bool options_read(struct query *query, uint32_t i, bool stores, struct range *range,
                         struct range_options *options)
{
    bool any = range->by == BY_ANY;
    *options = (struct range_options){.limit = -1};
    for (; i < query->count; i++) {
        if (!stores && query_is(query, i, "WITHSCORES")) {
            options->with_scores = true;
        } else if (query_is(query, i, "LIMIT") && i + 2 < query->count) {
            if (!query_number(query, i + 1, &options->offset) ||
                !query_number(query, i + 2, &options->limit))
                return false;
            i += 2;
        } else if (any && !range->back && query_is(query, i, "REV")) {
            range->back = true;
        } else if (range->by == BY_ANY && query_is(query, i, "BYLEX")) {
            range->by = BY_LEX;
        } else if (range->by == BY_ANY && query_is(query, i, "BYSCORE")) {
            range->by = BY_SCORE;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    range->by = range->by == BY_ANY ? BY_RANK : range->by;
    const char *why = NULL;
    if (options->limit != -1 && range->by == BY_RANK)
        why =
            "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX";
    else if (options->with_scores && range->by == BY_LEX)
        why = "ERR syntax error, WITHSCORES not supported in combination with BYLEX";
    if (why != NULL)
        reply_error(query->reply, why);
    return why == NULL;
}

static struct zset_span apply_range_limit(struct zset_span span,
                                          const struct range_options *options)
{
    if (options->offset < 0 || options->offset >= span.count)
        return (struct zset_span){0};
    uint32_t offset = (uint32_t)options->offset, left = span.count - offset;
    span.first = span.back ? span.first - offset : span.first + offset;
    span.count = options->limit < 0 || options->limit > left ? left : (uint32_t)options->limit;
    return span;
}

static void range_store(struct query *query, const struct object *zset, struct zset_span span)
{
    struct region *region = &query->world->region;
    struct object result = {.type = OBJECT_ZSET};
    object_limit(query->world, query_keys(query), &result);
    struct sequence_place place = {0};
    if (span.count != 0)
        place = sequence_find(region, &zset->order, span.first);
    for (uint32_t i = 0; i < span.count; i++, zset_step(region, zset, &place, span.back)) {
        const struct member *member = zset_member(region, zset, place);
        zset_put(region, &result, member->score, member_word(region, member));
    }
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * span.count;
    zset_store(query, &result);
}

void redis_zrange(struct query *query)
{
    const struct range_command *command = range_commands;
    while (!string_is(string_of(query->row->name), command->name))
        command++;
    struct range range = {.by = command->by, .back = command->back};
    bool stores = command == range_commands + 1;
    uint32_t key = stores ? 2 : 1;
    struct range_options options;
    struct object *zset;
    if (!options_read(query, key + 3, stores, &range, &options) ||
        !range_read(query, key + 1, &range) || !query_object(query, key, OBJECT_ZSET, &zset))
        return;
    struct zset_span span = {0};
    if (zset != NULL)
        span = span_of(query, zset, &range);
    if (range.by != BY_RANK)
        span = apply_range_limit(span, &options);
    if (stores)
        range_store(query, zset, span);
    else if (span.count == 0)
        reply_array(query->reply, 0);
    else
        span_reply(query, zset, span, options.with_scores);
}
