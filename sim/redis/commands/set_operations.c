/*
 * Implements SMEMBERS, SINTER, SUNION, SDIFF, their STORE variants, and SINTERCARD (t_set.c of
 * Redis 7.0).
 */
#include "sim/redis/commands/members.h"

#define CHECK_NS 30u /* The CPU time to look up a member in a set. */

/* One of the input sets of a command. */
struct source {
    struct object *set; /* NULL if the key does not exist. */
};
struct sources {
    struct source *at;
    uint32_t count;
};

/* If a key has another type, replies with an error and returns false. */
static bool sources_read(struct query *query, uint32_t first, uint32_t count,
                         struct sources *sources)
{
    struct message scratch = {0};
    sources->count = count;
    sources->at = payload_write(query->world, &scratch, count * (uint32_t)sizeof *sources->at);
    if (sources->at == NULL)
        return false;
    for (uint32_t i = 0; i < count; i++)
        if (!query_object(query, first + i, OBJECT_SET, &sources->at[i].set))
            return false;
    return true;
}

static uint32_t length_of(const struct object *set)
{
    return set == NULL ? 0 : object_count(set);
}

static bool in_all(struct query *query, const struct sources *sources, const struct object *skipped,
                   struct string word)
{
    for (uint32_t i = 0; i < sources->count; i++) {
        if (sources->at[i].set == skipped)
            continue;
        query->cost_ns += CHECK_NS;
        if (!set_has(&query->world->region, sources->at[i].set, word))
            return false;
    }
    return true;
}

static bool in_others(struct query *query, const struct sources *sources, struct string word)
{
    for (uint32_t i = 1; i < sources->count; i++) {
        query->cost_ns += CHECK_NS;
        if (sources->at[i].set != NULL && set_has(&query->world->region, sources->at[i].set, word))
            return true;
    }
    return false;
}

/* --- Set operations --------------------------------------------------------------------------- */

/* Collects up to `limit_count` members of the smallest set that are also in all the others. */
static void intersect(struct query *query, const struct sources *sources, uint32_t limit_count,
                      struct object *result)
{
    struct region *region = &query->world->region;
    const struct object *smallest = sources->at[0].set;
    char digits[MEMBER_DIGITS];
    for (uint32_t i = 1; i < sources->count; i++)
        if (length_of(sources->at[i].set) < length_of(smallest))
            smallest = sources->at[i].set;
    for (uint32_t i = 0; i < length_of(smallest) && object_count(result) < limit_count; i++) {
        struct string word = set_member(region, smallest, i, digits);
        if (in_all(query, sources, smallest, word))
            set_add(region, result, word);
    }
}

static void subtract(struct query *query, const struct sources *sources, struct object *result)
{
    struct region *region = &query->world->region;
    char digits[MEMBER_DIGITS];
    for (uint32_t i = 0; i < length_of(sources->at[0].set); i++) {
        struct string word = set_member(region, sources->at[0].set, i, digits);
        if (!in_others(query, sources, word))
            set_add(region, result, word);
    }
}

static void unite(struct query *query, const struct sources *sources, struct object *result)
{
    struct region *region = &query->world->region;
    char digits[MEMBER_DIGITS];
    for (uint32_t s = 0; s < sources->count; s++) {
        for (uint32_t i = 0; i < length_of(sources->at[s].set); i++)
            set_add(region, result, set_member(region, sources->at[s].set, i, digits));
        query->cost_ns += (uint64_t)CHECK_NS * length_of(sources->at[s].set);
    }
}

/* --- Replying and storing --------------------------------------------------------------------- */

static void result_reply(struct query *query, const struct object *result)
{
    char digits[MEMBER_DIGITS];
    uint32_t count = length_of(result);
    reply_set(query->reply, count);
    for (uint32_t i = 0; i < count; i++)
        reply_word(query->reply, set_member(&query->world->region, result, i, digits));
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * count;
}

/* Replaces whatever the destination key held before. */
static void result_store(struct query *query, const struct object *result)
{
    struct message scratch = {0};
    uint32_t count = object_count(result), each = sizeof(struct string) + MEMBER_DIGITS;
    bool existed = query_row(query, query->words[1], NULL) != NULL;
    reply_integer(query->reply, count);
    if (existed)
        query_delete(query, query->words[1], count == 0 ? 0 : ENTRY_MORE);
    if (count == 0)
        return;
    struct string *words = payload_write(query->world, &scratch, count * each);
    if (words == NULL)
        return;
    char *digits = (char *)(words + count);
    for (uint32_t i = 0; i < count; i++)
        words[i] = set_member(&query->world->region, result, i, digits + (size_t)i * MEMBER_DIGITS);
    query_edit(query, query->words[1], EDIT_SADD, words, count, 0);
    query_changed(query, 1);
}

/* Implements SINTER, SUNION, SDIFF and their STORE variants. */
void redis_sinter(struct query *query)
{
    struct string name = string_of(query->row->name);
    bool stores = name.bytes > 6; /* The STORE variants have longer names. */
    uint32_t first = stores ? 2 : 1;
    struct object result = {.type = OBJECT_SET};
    object_limit(query->world, query_keys(query), &result);
    struct sources sources;
    if (!sources_read(query, first, query->count - first, &sources))
        return;
    if (name.at[1] == 'I')
        intersect(query, &sources, UINT32_MAX, &result);
    else if (name.at[1] == 'U')
        unite(query, &sources, &result);
    else
        subtract(query, &sources, &result);
    if (stores)
        result_store(query, &result);
    else
        result_reply(query, &result);
    set_release(&query->world->region, &result);
}

void redis_smembers(struct query *query)
{
    struct object *set;
    if (query_object(query, 1, OBJECT_SET, &set))
        result_reply(query, set);
}

/* SINTERCARD numkeys key [key ...] [LIMIT limit] */
void redis_sintercard(struct query *query)
{
    int64_t keys, limit = 0;
    struct object result = {.type = OBJECT_SET};
    object_limit(query->world, query_keys(query), &result);
    struct sources sources;
    if (!string_number(query->words[1], &keys) || keys < 1) {
        reply_error(query->reply, "ERR numkeys should be greater than 0");
        return;
    }
    if (keys > query->count - 2) {
        reply_error(query->reply, "ERR Number of keys can't be greater than number of args");
        return;
    }
    for (uint32_t i = 2 + (uint32_t)keys; i < query->count; i += 2) {
        if (!query_is(query, i, "LIMIT") || i + 1 == query->count) {
            reply_error(query->reply, syntax_error);
            return;
        }
        if (!string_number(query->words[i + 1], &limit) || limit < 0) {
            reply_error(query->reply, "ERR LIMIT can't be negative");
            return;
        }
    }
    if (!sources_read(query, 2, (uint32_t)keys, &sources))
        return;
    intersect(query, &sources, limit == 0 || limit > UINT32_MAX ? UINT32_MAX : (uint32_t)limit,
              &result);
    reply_integer(query->reply, object_count(&result));
    set_release(&query->world->region, &result);
}
