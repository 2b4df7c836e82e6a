/*
 * Implements ZUNION, ZINTER, ZDIFF, their STORE variants, and ZINTERCARD
 * (zunionInterDiffGenericCommand of Redis 7.0). Members of a plain set count as having the score 1.
 */
#include "sim/redis/commands/members.h"
#include "sim/redis/commands/zsets.h"

#define CHECK_NS 30u /* The CPU time to look up a member. */

struct source {
    const struct object *object; /* A sorted set or a set, or NULL if the key does not exist. */
    uint64_t weight;
};

enum merge { MERGE_SUM, MERGE_MIN, MERGE_MAX };

struct merging {
    struct source *sources;
    uint32_t count;
    char kind; /* 'U'NION, 'I'NTER, 'D'IFF */
    bool stores, only_counts, with_scores;
    enum merge merge;
    int64_t limit; /* ZINTERCARD's LIMIT, or 0 for none. */
};

/* --- Members of sets and sorted sets ---------------------------------------------------------- */

static uint32_t source_length(const struct source *source)
{
    return source->object == NULL ? 0 : object_count(source->object);
}

static struct string source_member(const struct region *region, const struct source *source,
                                   uint32_t i, char digits[MEMBER_DIGITS], uint64_t *score)
{
    *score = score_of(1);
    if (source->object->type == OBJECT_SET)
        return set_member(region, source->object, i, digits);
    const struct dict_row *row = dict_at(region, &source->object->dict, i);
    *score = row->value;
    return dict_word(region, row);
}

static bool source_has(struct query *query, const struct source *source, struct string word,
                       uint64_t *score)
{
    const struct region *region = &query->world->region;
    *score = score_of(1);
    query->cost_ns += CHECK_NS;
    if (source->object == NULL)
        return false;
    return source->object->type == OBJECT_SET ? set_has(region, source->object, word)
                                              : zset_score(region, source->object, word, score);
}

/* Maps NaN to 0, so 0 * inf and inf - inf are both 0. */
static uint64_t number_or_0(uint64_t score)
{
    return score_is_number(score) ? score : 0;
}

static uint64_t merged(enum merge merge, uint64_t a, uint64_t b)
{
    if (merge == MERGE_SUM)
        return number_or_0(score_sum(a, b));
    if (!score_is_number(b))
        return a;
    bool smaller = score_rank(b)<score_rank(a), larger = score_rank(b)> score_rank(a);
    return (merge == MERGE_MIN ? smaller : larger) ? b : a;
}

/* --- Union, intersection and difference ------------------------------------------------------- */

/* Aggregates the score of a member of the first source. Returns false if another source lacks
 * the member. */
static bool in_all(struct query *query, const struct merging *merging, struct string word,
                   uint64_t *score)
{
    *score = number_or_0(score_product(merging->sources[0].weight, *score));
    for (uint32_t i = 1; i < merging->count; i++) {
        uint64_t other;
        if (!source_has(query, &merging->sources[i], word, &other))
            return false;
        other = score_product(other, merging->sources[i].weight);
        *score = merged(merging->merge, *score, other);
    }
    return true;
}

static bool in_others(struct query *query, const struct merging *merging, struct string word)
{
    uint64_t score;
    for (uint32_t i = 1; i < merging->count; i++)
        if (source_has(query, &merging->sources[i], word, &score))
            return true;
    return false;
}

/* Computes ZINTER or ZDIFF, which iterate only over the first source. Returns the number of
 * members found. */
static uint32_t filter_first_source(struct query *query, const struct merging *merging,
                                    struct object *result)
{
    struct region *region = &query->world->region;
    char digits[MEMBER_DIGITS];
    uint64_t score;
    uint32_t found = 0, length = source_length(&merging->sources[0]);
    for (uint32_t i = 0; i < length && (merging->limit == 0 || found < merging->limit); i++) {
        struct string word = source_member(region, &merging->sources[0], i, digits, &score);
        if (merging->kind == 'I' ? !in_all(query, merging, word, &score)
                                 : in_others(query, merging, word))
            continue;
        found++;
        if (!merging->only_counts)
            zset_put(region, result, score, word);
    }
    return found;
}

static void unite(struct query *query, const struct merging *merging, struct object *result)
{
    struct region *region = &query->world->region;
    struct dict sums = {0};
    char digits[MEMBER_DIGITS];
    uint64_t score;
    bool created;
    for (uint32_t s = 0; s < merging->count; s++) {
        const struct source *source = &merging->sources[s];
        for (uint32_t i = 0; i < source_length(source); i++) {
            struct string word = source_member(region, source, i, digits, &score);
            struct dict_row *row = dict_put(region, &sums, word, &created);
            if (row == NULL)
                break;
            score = number_or_0(score_product(source->weight, score));
            row->value = created ? score : merged(merging->merge, row->value, score);
        }
        query->cost_ns += (uint64_t)CHECK_NS * source_length(source);
    }
    for (uint32_t i = 0; i < sums.rows.count; i++) {
        const struct dict_row *row = dict_at(region, &sums, i);
        zset_put(region, result, row->value, dict_word(region, row));
    }
    dict_clear(region, &sums);
}

/* --- The command ------------------------------------------------------------------------------ */

/* Parses "numkeys key [key ...]". Returns the index of the next argument, or 0 after an error
 * reply. */
static uint32_t sources_read(struct query *query, uint32_t i, struct merging *merging)
{
    struct message scratch = {0};
    char name[24] = "";
    int64_t count;
    text_add_lower(&TEXT(name), query->row->name);
    if (!query_number(query, i, &count))
        return 0;
    if (count < 1) {
        reply_error_of(query->reply, "ERR at least 1 input key is needed for '{0}' command",
                       string_of(name), string_of(""));
        return 0;
    }
    if (count > query->count - i - 1) {
        reply_error(query->reply, syntax_error);
        return 0;
    }
    merging->count = (uint32_t)count;
    merging->sources =
        payload_write(query->world, &scratch, merging->count * (uint32_t)sizeof *merging->sources);
    for (uint32_t s = 0; merging->sources != NULL && s < merging->count; s++) {
        const struct key_row *row = query_row(query, query->words[++i], NULL);
        bool is_set = key_type(query->world, query_keys(query), row) == OBJECT_SET;
        struct object *object;
        if (!query_object(query, i, is_set ? OBJECT_SET : OBJECT_ZSET, &object))
            return 0;
        merging->sources[s] = (struct source){object, score_of(1)};
    }
    return merging->sources == NULL ? 0 : i + 1;
}

static bool weights_read(struct query *query, uint32_t i, const struct merging *merging)
{
    for (uint32_t s = 0; s < merging->count; s++)
        if (!score_read(query_word(query, i + s), &merging->sources[s].weight))
            return query_refuse(query, "ERR weight value is not a float");
    return true;
}

static bool merge_read(struct query *query, uint32_t i, struct merging *merging)
{
    static const char *const names[] = {"SUM", "MIN", "MAX"};
    for (unsigned merge = 0; merge < 3; merge++)
        if (query_is(query, i, names[merge])) {
            merging->merge = (enum merge)merge;
            return true;
        }
    return query_refuse(query, syntax_error);
}

static bool limit_read(struct query *query, uint32_t i, struct merging *merging)
{
    if (string_number(query_word(query, i), &merging->limit) && merging->limit >= 0)
        return true;
    return query_refuse(query, "ERR LIMIT can't be negative");
}

static bool options_read(struct query *query, uint32_t i, struct merging *merging)
{
    bool weighs = merging->kind != 'D' && !merging->only_counts;
    while (i < query->count) {
        uint32_t left = query->count - i;
        if (weighs && left > merging->count && query_is(query, i, "WEIGHTS")) {
            if (!weights_read(query, i + 1, merging))
                return false;
            i += 1 + merging->count;
        } else if (weighs && left >= 2 && query_is(query, i, "AGGREGATE")) {
            if (!merge_read(query, i + 1, merging))
                return false;
            i += 2;
        } else if (!merging->stores && !merging->only_counts && query_is(query, i, "WITHSCORES")) {
            merging->with_scores = true;
            i++;
        } else if (merging->only_counts && left >= 2 && query_is(query, i, "LIMIT")) {
            if (!limit_read(query, i + 1, merging))
                return false;
            i += 2;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    return true;
}

/* Sorts the sources smallest first, which determines how long ZINTER takes and the order in
 * which scores are added. */
static void sources_sort(struct merging *merging)
{
    for (uint32_t i = 1; i < merging->count; i++) {
        struct source moved = merging->sources[i];
        uint32_t to = i;
        for (; to > 0 && source_length(&merging->sources[to - 1]) > source_length(&moved); to--)
            merging->sources[to] = merging->sources[to - 1];
        merging->sources[to] = moved;
    }
}

/* Implements ZUNION, ZINTER, ZDIFF, their STORE variants, and ZINTERCARD. */
void redis_zunion(struct query *query)
{
    const char *name = query->row->name;
    uint32_t length = (uint32_t)strlen(name), found = 0;
    struct merging merging = {.kind = name[1],
                              .stores = string_is(string_of(name + length - 5), "STORE"),
                              .only_counts = string_is(string_of(name + length - 4), "CARD")};
    struct object result = {.type = OBJECT_ZSET, .large = 1}; /* The large encoding preserves -0. */
    uint32_t next = sources_read(query, merging.stores ? 2 : 1, &merging);
    if (next == 0 || !options_read(query, next, &merging))
        return;
    if (merging.kind != 'D')
        sources_sort(&merging);
    if (merging.kind == 'U')
        unite(query, &merging, &result);
    else
        found = filter_first_source(query, &merging, &result);
    if (merging.stores) {
        zset_store(query, &result);
    } else if (merging.only_counts) {
        reply_integer(query->reply, found);
    } else {
        span_reply(query, &result, (struct zset_span){.count = result.order.count},
                   merging.with_scores);
        zset_clear(&query->world->region, &result);
    }
}
