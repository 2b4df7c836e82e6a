/*
 * Replies with or removes a span of consecutive sorted set members, and stores a result set in a
 * key.
 */
#include "sim/redis/commands/zsets.h"

static struct sequence_place span_place(const struct query *query, const struct object *zset,
                                        struct zset_span span)
{
    return sequence_find(&query->world->region, &zset->order, span.first);
}

void span_reply(struct query *query, const struct object *zset, struct zset_span span,
                bool with_scores)
{
    const struct region *region = &query->world->region;
    struct reply *reply = query->reply;
    bool pairs = with_scores && reply->protocol == 3;
    struct sequence_place place = span_place(query, zset, span);
    reply_array(reply, with_scores && !pairs ? 2 * span.count : span.count);
    for (uint32_t i = 0; i < span.count; i++, zset_step(region, zset, &place, span.back)) {
        const struct member *member = zset_member(region, zset, place);
        if (pairs)
            reply_array(reply, 2);
        reply_word(reply, member_word(region, member));
        if (with_scores)
            reply_score(reply, member->score);
    }
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * span.count;
}

void span_remove(struct query *query, struct string name, const struct object *zset,
                 struct zset_span span)
{
    const struct region *region = &query->world->region;
    struct message scratch = {0};
    struct sequence_place place = span_place(query, zset, span);
    if (span.count == 0)
        return;
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * span.count;
    if (span.count == zset->order.count) {
        query_delete(query, name, 0);
        query_changed(query, span.count);
        return;
    }
    struct string *words =
        payload_write(query->world, &scratch, span.count * (uint32_t)sizeof *words);
    if (words == NULL)
        return;
    for (uint32_t i = 0; i < span.count; i++, zset_step(region, zset, &place, span.back))
        words[i] = member_word(region, zset_member(region, zset, place));
    query_edit(query, name, EDIT_ZREM, words, span.count, 0);
    query_changed(query, span.count);
}

/* Returns the scores and members as ZADD arguments. */
static struct string *zset_as_zadd_arguments(const struct query *query, const struct object *zset)
{
    const struct region *region = &query->world->region;
    struct message scratch = {0};
    struct sequence_place place = {0};
    uint32_t count = zset->order.count;
    struct string *words =
        payload_write(query->world, &scratch, count * (uint32_t)(2 * sizeof *words + SCORE_BYTES));
    if (words == NULL)
        return NULL;
    char *letters = (char *)(words + (size_t)2 * count);
    for (uint32_t i = 0; i < count; i++, sequence_next(region, &zset->order, &place)) {
        const struct member *member = zset_member(region, zset, place);
        words[2 * i] = (struct string){letters, score_write(letters, member->score)};
        words[2 * i + 1] = member_word(region, member);
        letters += SCORE_BYTES;
    }
    return words;
}

void zset_store(struct query *query, struct object *result)
{
    uint32_t count = result->order.count;
    bool existed = query_row(query, query->words[1], NULL) != NULL;
    const struct string *words = count == 0 ? NULL : zset_as_zadd_arguments(query, result);
    reply_integer(query->reply, count);
    if (existed)
        query_delete(query, query->words[1], words == NULL ? 0 : ENTRY_MORE);
    if (words != NULL)
        query_edit(query, query->words[1], EDIT_ZADD, words, 2 * count, 0);
    if (existed || words != NULL)
        query_changed(query, 1);
    zset_clear(&query->world->region, result);
}
