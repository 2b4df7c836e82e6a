/*
 * Implements SMEMBERS, SINTER, SUNION, SDIFF, their STORE variants, and SINTERCARD (t_set.c of
 * Redis 7.0).
 */
#include "sim/redis/commands/members.h"

#define MEMBER_LOOKUP_NS 30u /* The CPU time to look up a member in a set. */

/* One of the input sets of a command. */
struct source {
    struct object *set; /* NULL if the key does not exist. */
};
struct sources {
    struct source *items;
    uint32_t count;
};

/* If a key has another type, replies with an error and returns false. */
static bool lookup_sources(struct query *query, uint32_t first, uint32_t count,
                           struct sources *sources)
{
    struct message scratch = {0};
    sources->count = count;
    sources->items =
        payload_write(query->world, &scratch, count * (uint32_t)sizeof *sources->items);
    if (sources->items == NULL)
        return false;
    for (uint32_t i = 0; i < count; i++)
        if (!query_object(query, first + i, OBJECT_SET, &sources->items[i].set))
            return false;
    return true;
}

static uint32_t length_of(const struct object *set)
{
    return set == NULL ? 0 : object_count(set);
}

static bool is_in_all_sets(struct query *query, const struct sources *sources,
                           const struct object *skipped, struct string member)
{
    for (uint32_t i = 0; i < sources->count; i++) {
        if (sources->items[i].set == skipped)
            continue;
        query->cost_ns += MEMBER_LOOKUP_NS;
        if (!set_has(&query->world->region, sources->items[i].set, member))
            return false;
    }
    return true;
}

static bool is_in_other_sets(struct query *query, const struct sources *sources,
                             struct string member)
{
    for (uint32_t i = 1; i < sources->count; i++) {
        query->cost_ns += MEMBER_LOOKUP_NS;
        if (sources->items[i].set != NULL &&
            set_has(&query->world->region, sources->items[i].set, member))
            return true;
    }
    return false;
}

/* --- Set operations --------------------------------------------------------------------------- */

/* Collects up to `limit_count` members of the smallest set that are also in all the others. */
static void compute_intersection(struct query *query, const struct sources *sources,
                                 uint32_t limit_count, struct object *result)
{
    struct region *region = &query->world->region;
    const struct object *smallest = sources->items[0].set;
    char digits[MEMBER_DIGITS];
    for (uint32_t i = 1; i < sources->count; i++)
        if (length_of(sources->items[i].set) < length_of(smallest))
            smallest = sources->items[i].set;
    for (uint32_t i = 0; i < length_of(smallest) && object_count(result) < limit_count; i++) {
        struct string member = set_member(region, smallest, i, digits);
        if (is_in_all_sets(query, sources, smallest, member))
            set_add(region, result, member);
    }
}

static void compute_difference(struct query *query, const struct sources *sources,
                               struct object *result)
{
    struct region *region = &query->world->region;
    char digits[MEMBER_DIGITS];
    for (uint32_t i = 0; i < length_of(sources->items[0].set); i++) {
        struct string member = set_member(region, sources->items[0].set, i, digits);
        if (!is_in_other_sets(query, sources, member))
            set_add(region, result, member);
    }
}

static void compute_union(struct query *query, const struct sources *sources, struct object *result)
{
    struct region *region = &query->world->region;
    char digits[MEMBER_DIGITS];
    for (uint32_t s = 0; s < sources->count; s++) {
        for (uint32_t i = 0; i < length_of(sources->items[s].set); i++)
            set_add(region, result, set_member(region, sources->items[s].set, i, digits));
        query->cost_ns += (uint64_t)MEMBER_LOOKUP_NS * length_of(sources->items[s].set);
    }
}

/* --- Replying and storing --------------------------------------------------------------------- */

static void reply_result(struct query *query, const struct object *result)
{
    char digits[MEMBER_DIGITS];
    uint32_t count = length_of(result);
    reply_set(query->reply, count);
    for (uint32_t i = 0; i < count; i++)
        reply_word(query->reply, set_member(&query->world->region, result, i, digits));
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * count;
}

/* Replaces whatever the destination key held before. */
static void store_result(struct query *query, const struct object *result)
{
    struct message scratch = {0};
    uint32_t count = object_count(result), bytes_per_member = sizeof(struct string) + MEMBER_DIGITS;
    bool existed = query_lookup_key(query, query->words[1], NULL) != NULL;
    reply_integer(query->reply, count);
    if (existed)
        query_delete(query, query->words[1], count == 0 ? 0 : ENTRY_MORE);
    if (count == 0)
        return;
    struct string *members = payload_write(query->world, &scratch, count * bytes_per_member);
    if (members == NULL)
        return;
    char *digits = (char *)(members + count);
    for (uint32_t i = 0; i < count; i++)
        members[i] =
            set_member(&query->world->region, result, i, digits + (size_t)i * MEMBER_DIGITS);
    query_edit(query, query->words[1], EDIT_SADD, members, count, 0);
    query_set_dirty(query, 1);
}

/* Implements SINTER, SUNION, SDIFF and their STORE variants. */
void redis_sinter(struct query *query)
{
    struct string name = string_of(query->command->name);
    bool is_store = name.bytes > 6; /* The STORE variants have longer names. */
    uint32_t first = is_store ? 2 : 1;
    struct object result = {.type = OBJECT_SET};
    object_limit(query->world, query_keys(query), &result);
    struct sources sources;
    if (!lookup_sources(query, first, query->count - first, &sources))
        return;
    if (name.at[1] == 'I')
        compute_intersection(query, &sources, UINT32_MAX, &result);
    else if (name.at[1] == 'U')
        compute_union(query, &sources, &result);
    else
        compute_difference(query, &sources, &result);
    if (is_store)
        store_result(query, &result);
    else
        reply_result(query, &result);
    set_release(&query->world->region, &result);
}

void redis_smembers(struct query *query)
{
    struct object *set;
    if (query_object(query, 1, OBJECT_SET, &set))
        reply_result(query, set);
}

/* SINTERCARD numkeys key [key ...] [LIMIT limit] */
void redis_sintercard(struct query *query)
{
    int64_t key_count, limit = 0;
    struct object result = {.type = OBJECT_SET};
    object_limit(query->world, query_keys(query), &result);
    struct sources sources;
    if (!string_number(query->words[1], &key_count) || key_count < 1) {
        reply_error(query->reply, "ERR numkeys should be greater than 0");
        return;
    }
    if (key_count > query->count - 2) {
        reply_error(query->reply, "ERR Number of keys can't be greater than number of args");
        return;
    }
    for (uint32_t i = 2 + (uint32_t)key_count; i < query->count; i += 2) {
        if (!query_is(query, i, "LIMIT") || i + 1 == query->count) {
            reply_error(query->reply, syntax_error);
            return;
        }
        if (!string_number(query->words[i + 1], &limit) || limit < 0) {
            reply_error(query->reply, "ERR LIMIT can't be negative");
            return;
        }
    }
    if (!lookup_sources(query, 2, (uint32_t)key_count, &sources))
        return;
    compute_intersection(query, &sources,
                         limit == 0 || limit > UINT32_MAX ? UINT32_MAX : (uint32_t)limit, &result);
    reply_integer(query->reply, object_count(&result));
    set_release(&query->world->region, &result);
}
