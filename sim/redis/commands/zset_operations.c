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

enum aggregate { AGGREGATE_SUM, AGGREGATE_MIN, AGGREGATE_MAX };

struct merging {
    struct source *sources;
    uint32_t count;
    char kind; /* 'U'NION, 'I'NTER, 'D'IFF */
    bool is_store, count_only, with_scores;
    enum aggregate aggregate;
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
    const struct dict_entry *entry = dict_at(region, &source->object->dict, i);
    *score = entry->value;
    return dict_entry_key(region, entry);
}

static bool source_has(struct query *query, const struct source *source, struct string member,
                       uint64_t *score)
{
    const struct region *region = &query->world->region;
    *score = score_of(1);
    query->cost_ns += CHECK_NS;
    if (source->object == NULL)
        return false;
    return source->object->type == OBJECT_SET ? set_has(region, source->object, member)
                                              : zset_score(region, source->object, member, score);
}

/* Maps NaN to 0, so 0 * inf and inf - inf are both 0. */
static uint64_t nan_to_zero(uint64_t score)
{
    return score_is_number(score) ? score : 0;
}

static uint64_t aggregate_scores(enum aggregate aggregate, uint64_t a, uint64_t b)
{
    if (aggregate == AGGREGATE_SUM)
        return nan_to_zero(score_sum(a, b));
    if (!score_is_number(b))
        return a;
    bool smaller = score_rank(b)<score_rank(a), larger = score_rank(b)> score_rank(a);
    return (aggregate == AGGREGATE_MIN ? smaller : larger) ? b : a;
}

/* --- Union, intersection and difference ------------------------------------------------------- */

/* Aggregates the score of a member of the first source. Returns false if another source lacks
 * the member. */
static bool aggregate_if_in_all(struct query *query, const struct merging *operation,
                                struct string member, uint64_t *score)
{
    *score = nan_to_zero(score_product(operation->sources[0].weight, *score));
    for (uint32_t i = 1; i < operation->count; i++) {
        uint64_t other;
        if (!source_has(query, &operation->sources[i], member, &other))
            return false;
        other = score_product(other, operation->sources[i].weight);
        *score = aggregate_scores(operation->aggregate, *score, other);
    }
    return true;
}

static bool is_in_other_sources(struct query *query, const struct merging *operation,
                                struct string member)
{
    uint64_t score;
    for (uint32_t i = 1; i < operation->count; i++)
        if (source_has(query, &operation->sources[i], member, &score))
            return true;
    return false;
}

/* Computes ZINTER or ZDIFF, which iterate only over the first source. Returns the number of
 * members found. */
static uint32_t filter_first_source(struct query *query, const struct merging *operation,
                                    struct object *result)
{
    struct region *region = &query->world->region;
    char digits[MEMBER_DIGITS];
    uint64_t score;
    uint32_t found = 0, length = source_length(&operation->sources[0]);
    for (uint32_t i = 0; i < length && (operation->limit == 0 || found < operation->limit); i++) {
        struct string member = source_member(region, &operation->sources[0], i, digits, &score);
        if (operation->kind == 'I' ? !aggregate_if_in_all(query, operation, member, &score)
                                   : is_in_other_sources(query, operation, member))
            continue;
        found++;
        if (!operation->count_only)
            zset_put(region, result, score, member);
    }
    return found;
}

static void unite(struct query *query, const struct merging *operation, struct object *result)
{
    struct region *region = &query->world->region;
    struct dict sums = {0};
    char digits[MEMBER_DIGITS];
    uint64_t score;
    bool created;
    for (uint32_t s = 0; s < operation->count; s++) {
        const struct source *source = &operation->sources[s];
        for (uint32_t i = 0; i < source_length(source); i++) {
            struct string member = source_member(region, source, i, digits, &score);
            struct dict_entry *entry = dict_put(region, &sums, member, &created);
            if (entry == NULL)
                break;
            score = nan_to_zero(score_product(source->weight, score));
            entry->value =
                created ? score : aggregate_scores(operation->aggregate, entry->value, score);
        }
        query->cost_ns += (uint64_t)CHECK_NS * source_length(source);
    }
    for (uint32_t i = 0; i < sums.rows.count; i++) {
        const struct dict_entry *row = dict_at(region, &sums, i);
        zset_put(region, result, row->value, dict_entry_key(region, row));
    }
    dict_clear(region, &sums);
}

/* --- The command ------------------------------------------------------------------------------ */

/* Parses "numkeys key [key ...]". Returns the index of the next argument, or 0 after an error
 * reply. */
static uint32_t parse_sources(struct query *query, uint32_t i, struct merging *operation)
{
    struct message scratch = {0};
    char name[24] = "";
    int64_t count;
    text_add_lower(&TEXT(name), query->command->name);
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
    operation->count = (uint32_t)count;
    operation->sources = payload_write(query->world, &scratch,
                                       operation->count * (uint32_t)sizeof *operation->sources);
    for (uint32_t s = 0; operation->sources != NULL && s < operation->count; s++) {
        const struct key_row *entry = query_find_key(query, query->words[++i], NULL);
        bool is_set = key_type(query->world, query_keys(query), entry) == OBJECT_SET;
        struct object *object;
        if (!query_object(query, i, is_set ? OBJECT_SET : OBJECT_ZSET, &object))
            return 0;
        operation->sources[s] = (struct source){object, score_of(1)};
    }
    return operation->sources == NULL ? 0 : i + 1;
}

static bool parse_weights(struct query *query, uint32_t i, const struct merging *operation)
{
    for (uint32_t s = 0; s < operation->count; s++)
        if (!score_parse(query_arg(query, i + s), &operation->sources[s].weight))
            return query_refuse(query, "ERR weight value is not a float");
    return true;
}

static bool parse_aggregate(struct query *query, uint32_t i, struct merging *operation)
{
    static const char *const names[] = {"SUM", "MIN", "MAX"};
    for (unsigned aggregate = 0; aggregate < 3; aggregate++)
        if (query_is(query, i, names[aggregate])) {
            operation->aggregate = (enum aggregate)aggregate;
            return true;
        }
    return query_refuse(query, syntax_error);
}

static bool parse_limit(struct query *query, uint32_t i, struct merging *operation)
{
    if (string_number(query_arg(query, i), &operation->limit) && operation->limit >= 0)
        return true;
    return query_refuse(query, "ERR LIMIT can't be negative");
}

static bool parse_operation_options(struct query *query, uint32_t i, struct merging *operation)
{
    bool allows_weights = operation->kind != 'D' && !operation->count_only;
    while (i < query->count) {
        uint32_t remaining = query->count - i;
        if (allows_weights && remaining > operation->count && query_is(query, i, "WEIGHTS")) {
            if (!parse_weights(query, i + 1, operation))
                return false;
            i += 1 + operation->count;
        } else if (allows_weights && remaining >= 2 && query_is(query, i, "AGGREGATE")) {
            if (!parse_aggregate(query, i + 1, operation))
                return false;
            i += 2;
        } else if (!operation->is_store && !operation->count_only &&
                   query_is(query, i, "WITHSCORES")) {
            operation->with_scores = true;
            i++;
        } else if (operation->count_only && remaining >= 2 && query_is(query, i, "LIMIT")) {
            if (!parse_limit(query, i + 1, operation))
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
static void sort_sources(struct merging *operation)
{
    for (uint32_t i = 1; i < operation->count; i++) {
        struct source moved = operation->sources[i];
        uint32_t to = i;
        for (; to > 0 && source_length(&operation->sources[to - 1]) > source_length(&moved); to--)
            operation->sources[to] = operation->sources[to - 1];
        operation->sources[to] = moved;
    }
}

/* Implements ZUNION, ZINTER, ZDIFF, their STORE variants, and ZINTERCARD. */
void redis_zunion(struct query *query)
{
    const char *name = query->command->name;
    uint32_t length = (uint32_t)strlen(name), found = 0;
    struct merging operation = {.kind = name[1],
                                .is_store = string_is(string_of(name + length - 5), "STORE"),
                                .count_only = string_is(string_of(name + length - 4), "CARD")};
    struct object result = {.type = OBJECT_ZSET, .large = 1}; /* The large encoding preserves -0. */
    uint32_t next = parse_sources(query, operation.is_store ? 2 : 1, &operation);
    if (next == 0 || !parse_operation_options(query, next, &operation))
        return;
    if (operation.kind != 'D')
        sort_sources(&operation);
    if (operation.kind == 'U')
        unite(query, &operation, &result);
    else
        found = filter_first_source(query, &operation, &result);
    if (operation.is_store) {
        zset_store(query, &result);
    } else if (operation.count_only) {
        reply_integer(query->reply, found);
    } else {
        reply_zset_span(query, &result, (struct zset_span){.count = result.order.count},
                        operation.with_scores);
        zset_clear(&query->world->region, &result);
    }
}
