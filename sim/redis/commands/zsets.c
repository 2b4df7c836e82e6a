/*
 * Implements the commands that work on the members of a single sorted set (t_zset.c of Redis 7.0).
 */
#include "sim/redis/commands/members.h"
#include "sim/redis/commands/zsets.h"

static const char invalid_score_error[] = "ERR value is not a valid float";

void reply_score(struct reply *reply, uint64_t score)
{
    char buffer[SCORE_BYTES];
    struct string text = {buffer, score_write(buffer, score)};
    if (reply->protocol != 3) {
        reply_word(reply, text);
        return;
    }
    reply_raw(reply, ",", 1);
    reply_raw(reply, text.at, text.bytes);
    reply_raw(reply, "\r\n", 2);
}

/* --- ZADD, ZINCRBY -----------------------------------------------------------------------------
 */

enum zadd_option {
    ZADD_NX = 1,
    ZADD_XX = 2,
    ZADD_GT = 4,
    ZADD_LT = 8,
    ZADD_CH = 16,
    ZADD_INCR = 32
};

struct zadd {
    unsigned options;
    /* The index of the first score argument. Scores and members alternate from there. */
    uint32_t first;
    struct object *zset;
    uint32_t added, updated;
};

enum zadd_result { ZADD_SKIPPED, ZADD_UNCHANGED, ZADD_ADDED, ZADD_UPDATED };

/* Decides what ZADD does with a member, whose score is `current` if it exists. *score becomes
 * the new score. */
static enum zadd_result decide_zadd_result(unsigned options, bool exists, uint64_t current,
                                           uint64_t *score)
{
    if (!exists)
        return (options & ZADD_XX) != 0 ? ZADD_SKIPPED : ZADD_ADDED;
    if ((options & ZADD_NX) != 0)
        return ZADD_SKIPPED;
    if ((options & ZADD_INCR) != 0)
        *score = score_sum(current, *score);
    if (!score_is_number(*score))
        return ZADD_SKIPPED;
    int64_t old_rank = score_rank(current), new_rank = score_rank(*score);
    if (((options & ZADD_GT) != 0 && new_rank <= old_rank) ||
        ((options & ZADD_LT) != 0 && new_rank >= old_rank))
        return ZADD_SKIPPED;
    return new_rank == old_rank ? ZADD_UNCHANGED : ZADD_UPDATED;
}

static bool parse_zadd_options(struct query *query, struct zadd *zadd)
{
    static const char *const names[] = {"NX", "XX", "GT", "LT", "CH", "INCR"};
    const char *error = NULL;
    zadd->options =
        query->command->name[1] == 'I' ? ZADD_INCR : 0; /* ZINCRBY acts like ZADD INCR. */
    for (zadd->first = 2; zadd->first < query->count; zadd->first++) {
        unsigned i = 0;
        while (i < 6 && !query_is(query, zadd->first, names[i]))
            i++;
        if (i == 6)
            break;
        zadd->options |= 1u << i;
    }
    unsigned options = zadd->options, pairs = (query->count - zadd->first) / 2;
    bool nx = (options & ZADD_NX) != 0, gt = (options & ZADD_GT) != 0,
         lt = (options & ZADD_LT) != 0;
    if (pairs == 0 || (query->count - zadd->first) % 2 != 0)
        error = syntax_error;
    else if (nx && (options & ZADD_XX) != 0)
        error = "ERR XX and NX options at the same time are not compatible";
    else if ((gt && nx) || (lt && nx) || (gt && lt))
        error = "ERR GT, LT, and/or NX options at the same time are not compatible";
    else if ((options & ZADD_INCR) != 0 && pairs > 1)
        error = "ERR INCR option supports a single increment-element pair";
    uint64_t score;
    for (uint32_t i = zadd->first; error == NULL && i < query->count; i += 2)
        error = score_parse(query->words[i], &score) ? NULL : invalid_score_error;
    if (error != NULL)
        reply_error(query->reply, error);
    return error == NULL;
}

/* Adds a single member. The journal records the resulting score. */
static void add_single_member(struct query *query, struct zadd *zadd)
{
    char buffer[SCORE_BYTES];
    struct string argv[2] = {query->words[zadd->first], query->words[zadd->first + 1]};
    uint64_t current = 0, score;
    score_parse(argv[0], &score);
    bool exists =
        zadd->zset != NULL && zset_score(&query->world->region, zadd->zset, argv[1], &current);
    enum zadd_result result = decide_zadd_result(zadd->options, exists, current, &score);
    if (!score_is_number(score)) {
        reply_error(query->reply, "ERR resulting score is not a number (NaN)");
        return;
    }
    zadd->added = result == ZADD_ADDED;
    zadd->updated = result == ZADD_UPDATED;
    if ((zadd->options & ZADD_INCR) == 0)
        reply_integer(query->reply,
                      zadd->added + ((zadd->options & ZADD_CH) != 0 ? zadd->updated : 0));
    else if (result == ZADD_SKIPPED)
        reply_nil(query->reply);
    else
        reply_score(query->reply, score);
    if (zadd->added + zadd->updated == 0)
        return;
    if ((zadd->options & ZADD_INCR) != 0)
        argv[0] = (struct string){buffer, score_write(buffer, score)};
    query_edit(query, query->words[1], EDIT_ZADD, argv, 2, 0);
    query_set_dirty(query, 1);
}

/* A member may be named twice, so *changed maps each member to the argument with its latest
 * score. */
static void add_pair(struct query *query, struct zadd *zadd, struct dict *changed, uint32_t i)
{
    struct region *region = &query->world->region;
    struct string member = query->words[i + 1];
    uint64_t current = 0, score;
    bool created;
    const struct dict_entry *earlier = dict_find(region, changed, member);
    score_parse(query->words[i], &score);
    bool exists =
        earlier != NULL || (zadd->zset != NULL && zset_score(region, zadd->zset, member, &current));
    if (earlier != NULL)
        score_parse(query->words[earlier->value], &current);
    enum zadd_result result = decide_zadd_result(zadd->options, exists, current, &score);
    if (result != ZADD_ADDED && result != ZADD_UPDATED)
        return;
    zadd->added += result == ZADD_ADDED;
    zadd->updated += result == ZADD_UPDATED;
    struct dict_entry *slot = dict_put(region, changed, member, &created);
    if (slot != NULL)
        slot->value = i;
}

static void add_multiple_members(struct query *query, struct zadd *zadd)
{
    struct region *region = &query->world->region;
    struct message scratch = {0};
    struct dict changed = {0};
    for (uint32_t i = zadd->first; i < query->count; i += 2)
        add_pair(query, zadd, &changed, i);
    uint32_t count = changed.rows.count;
    struct string *argv =
        count == 0 ? NULL
                   : payload_write(query->world, &scratch, 2 * count * (uint32_t)sizeof *argv);
    for (uint32_t i = 0; argv != NULL && i < count; i++) {
        uint64_t score_arg = dict_at(region, &changed, i)->value;
        argv[2 * i] = query->words[score_arg];
        argv[2 * i + 1] = query->words[score_arg + 1];
    }
    dict_clear(region, &changed);
    if (argv != NULL) {
        query_edit(query, query->words[1], EDIT_ZADD, argv, 2 * count, 0);
        query_set_dirty(query, zadd->added + zadd->updated);
    }
    reply_integer(query->reply, zadd->added + ((zadd->options & ZADD_CH) != 0 ? zadd->updated : 0));
}

void redis_zadd(struct query *query)
{
    struct zadd zadd = {0};
    if (!parse_zadd_options(query, &zadd) || !query_object(query, 1, OBJECT_ZSET, &zadd.zset))
        return;
    if (query->count - zadd.first == 2)
        add_single_member(query, &zadd);
    else
        add_multiple_members(query, &zadd);
}

/* --- Reading ---------------------------------------------------------------------------------- */

void redis_zcard(struct query *query)
{
    struct object *zset;
    if (query_object(query, 1, OBJECT_ZSET, &zset))
        reply_integer(query->reply, zset == NULL ? 0 : zset->order.count);
}

static void reply_member_score(struct query *query, const struct object *zset, struct string member)
{
    uint64_t score;
    if (zset != NULL && zset_score(&query->world->region, zset, member, &score))
        reply_score(query->reply, score);
    else
        reply_nil(query->reply);
}

void redis_zscore(struct query *query)
{
    struct object *zset;
    if (query_object(query, 1, OBJECT_ZSET, &zset))
        reply_member_score(query, zset, query->words[2]);
}

void redis_zmscore(struct query *query)
{
    struct object *zset;
    if (!query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    reply_array(query->reply, query->count - 2);
    for (uint32_t i = 2; i < query->count; i++)
        reply_member_score(query, zset, query->words[i]);
}

/* ZRANK and ZREVRANK. */
void redis_zrank(struct query *query)
{
    bool reverse = query->command->name[2] == 'E';
    const struct region *region = &query->world->region;
    struct zset_bound bound = {.by_score = true, .by_element = true, .element = query->words[2]};
    struct object *zset;
    if (!query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    if (zset == NULL || !zset_score(region, zset, bound.element, &bound.score)) {
        reply_nil(query->reply);
        return;
    }
    uint32_t rank = zset_count_before(region, zset, &bound);
    reply_integer(query->reply, reverse ? zset->order.count - 1 - rank : rank);
}

/* --- Commands shared with hashes and sets ----------------------------------------------------- */

void redis_zrem(struct query *query)
{
    members_remove(query, OBJECT_ZSET, EDIT_ZREM);
}

static const struct member *member_at(const struct query *query, const struct object *zset,
                                      uint32_t i)
{
    const struct region *region = &query->world->region;
    return zset_member(region, zset, sequence_find(region, &zset->order, i));
}

/* A large set is visited in hash table order, which a scan requires, and a small one in score
 * order. */
static struct string scan_member_at(const struct region *region, const struct object *zset,
                                    uint32_t i, char[MEMBER_DIGITS])
{
    if (zset->large != 0)
        return dict_entry_key(region, dict_at(region, &zset->dict, i));
    return zset_member_string(region,
                              zset_member(region, zset, sequence_find(region, &zset->order, i)));
}

/* The score is a bulk string even in RESP3, and is formatted as the value stores it. */
static void reply_scan_score(struct query *query, const struct object *zset, uint32_t i)
{
    char buffer[SCORE_BYTES];
    uint32_t bytes;
    if (zset->large != 0)
        bytes = score_write(buffer, dict_at(&query->world->region, &zset->dict, i)->value);
    else
        bytes = score_write_packed(buffer, member_at(query, zset, i)->score);
    reply_word(query->reply, (struct string){buffer, bytes});
}

void redis_zscan(struct query *query)
{
    static const struct member_view view = {scan_member_at, reply_scan_score};
    members_scan(query, OBJECT_ZSET, &view);
}

/* Members are indexed from the highest score down, the order in which ZRANDMEMBER lists all of
 * them. */
static struct string random_member_at(const struct region *region, const struct object *zset,
                                      uint32_t i, char[MEMBER_DIGITS])
{
    i = zset->order.count - 1 - i;
    return zset_member_string(region,
                              zset_member(region, zset, sequence_find(region, &zset->order, i)));
}

static void reply_random_score(struct query *query, const struct object *zset, uint32_t i)
{
    reply_score(query->reply, member_at(query, zset, zset->order.count - 1 - i)->score);
}

void redis_zrandmember(struct query *query)
{
    static const struct member_view view = {random_member_at, reply_random_score};
    members_random(query, OBJECT_ZSET, &view, "WITHSCORES");
}
