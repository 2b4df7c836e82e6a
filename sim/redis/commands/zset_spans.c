/*
 * Replies with or removes a span of consecutive sorted set members, and stores a result set in a
 * key.
 */
#include "sim/redis/commands/zsets.h"

static struct sequence_position span_start(const struct query *query, const struct object *zset,
                                           struct zset_span span)
{
    return sequence_find(&query->world->region, &zset->order, span.first);
}

void reply_zset_span(struct query *query, const struct object *zset, struct zset_span span,
                     bool with_scores)
{
    const struct region *region = &query->world->region;
    struct reply *reply = query->reply;
    bool nested_pairs = with_scores && reply->protocol == 3;
    struct sequence_position position = span_start(query, zset, span);
    reply_array(reply, with_scores && !nested_pairs ? 2 * span.count : span.count);
    for (uint32_t i = 0; i < span.count; i++, zset_step(region, zset, &position, span.reverse)) {
        const struct member *member = zset_member(region, zset, position);
        if (nested_pairs)
            reply_array(reply, 2);
        reply_word(reply, zset_member_string(region, member));
        if (with_scores)
            reply_score(reply, member->score);
    }
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * span.count;
}

void zset_remove_span(struct query *query, struct string name, const struct object *zset,
                      struct zset_span span)
{
    const struct region *region = &query->world->region;
    struct message scratch = {0};
    struct sequence_position position = span_start(query, zset, span);
    if (span.count == 0)
        return;
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * span.count;
    if (span.count == zset->order.count) {
        query_delete(query, name, 0);
        query_set_dirty(query, span.count);
        return;
    }
    struct string *argv =
        payload_write(query->world, &scratch, span.count * (uint32_t)sizeof *argv);
    if (argv == NULL)
        return;
    for (uint32_t i = 0; i < span.count; i++, zset_step(region, zset, &position, span.reverse))
        argv[i] = zset_member_string(region, zset_member(region, zset, position));
    query_edit(query, name, EDIT_ZREM, argv, span.count, 0);
    query_set_dirty(query, span.count);
}

/* Returns the scores and members as ZADD arguments. */
static struct string *zset_as_zadd_arguments(const struct query *query, const struct object *zset)
{
    const struct region *region = &query->world->region;
    struct message scratch = {0};
    struct sequence_position position = {0};
    uint32_t count = zset->order.count;
    struct string *argv =
        payload_write(query->world, &scratch, count * (uint32_t)(2 * sizeof *argv + SCORE_BYTES));
    if (argv == NULL)
        return NULL;
    char *score_text = (char *)(argv + (size_t)2 * count);
    for (uint32_t i = 0; i < count; i++, sequence_next(region, &zset->order, &position)) {
        const struct member *member = zset_member(region, zset, position);
        argv[2 * i] = (struct string){score_text, score_write(score_text, member->score)};
        argv[2 * i + 1] = zset_member_string(region, member);
        score_text += SCORE_BYTES;
    }
    return argv;
}

void zset_store(struct query *query, struct object *result)
{
    uint32_t count = result->order.count;
    bool existed = query_lookup_key(query, query->words[1], NULL) != NULL;
    const struct string *argv = count == 0 ? NULL : zset_as_zadd_arguments(query, result);
    reply_integer(query->reply, count);
    if (existed)
        query_delete(query, query->words[1], argv == NULL ? 0 : ENTRY_MORE);
    if (argv != NULL)
        query_edit(query, query->words[1], EDIT_ZADD, argv, 2 * count, 0);
    if (existed || argv != NULL)
        query_set_dirty(query, 1);
    zset_clear(&query->world->region, result);
}
