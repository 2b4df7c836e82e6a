/*
 * Implements the commands that work on the members of a single sorted set (t_zset.c of Redis 7.0).
 */
#include "sim/redis/commands/members.h"
#include "sim/redis/commands/zsets.h"

static const char not_a_score[] = "ERR value is not a valid float";

void reply_score(struct reply *reply, uint64_t score)
{
    char letters[SCORE_BYTES];
    struct string word = {letters, score_write(letters, score)};
    if (reply->protocol != 3) {
        reply_word(reply, word);
        return;
    }
    reply_raw(reply, ",", 1);
    reply_raw(reply, word.at, word.bytes);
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

enum zadd_result { ZADD_NOTHING, ZADD_SAME, ZADD_ADDED, ZADD_UPDATED };

/* Decides what ZADD does with a member, whose score is `current` if it exists. *score becomes
 * the new score. */
static enum zadd_result decide_zadd_result(unsigned options, bool exists, uint64_t now,
                                           uint64_t *score)
{
    if (!exists)
        return (options & ZADD_XX) != 0 ? ZADD_NOTHING : ZADD_ADDED;
    if ((options & ZADD_NX) != 0)
        return ZADD_NOTHING;
    if ((options & ZADD_INCR) != 0)
        *score = score_sum(now, *score);
    if (!score_is_number(*score))
        return ZADD_NOTHING;
    int64_t was = score_rank(now), is = score_rank(*score);
    if (((options & ZADD_GT) != 0 && is <= was) || ((options & ZADD_LT) != 0 && is >= was))
        return ZADD_NOTHING;
    return is == was ? ZADD_SAME : ZADD_UPDATED;
}

static bool zadd_options(struct query *query, struct zadd *zadd)
{
    static const char *const names[] = {"NX", "XX", "GT", "LT", "CH", "INCR"};
    const char *why = NULL;
    zadd->options = query->row->name[1] == 'I' ? ZADD_INCR : 0; /* ZINCRBY acts like ZADD INCR. */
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
        why = syntax_error;
    else if (nx && (options & ZADD_XX) != 0)
        why = "ERR XX and NX options at the same time are not compatible";
    else if ((gt && nx) || (lt && nx) || (gt && lt))
        why = "ERR GT, LT, and/or NX options at the same time are not compatible";
    else if ((options & ZADD_INCR) != 0 && pairs > 1)
        why = "ERR INCR option supports a single increment-element pair";
    uint64_t score;
    for (uint32_t i = zadd->first; why == NULL && i < query->count; i += 2)
        why = score_read(query->words[i], &score) ? NULL : not_a_score;
    if (why != NULL)
        reply_error(query->reply, why);
    return why == NULL;
}

/* Adds a single member. The journal records the resulting score. */
static void add_one(struct query *query, struct zadd *zadd)
{
    char letters[SCORE_BYTES];
    struct string words[2] = {query->words[zadd->first], query->words[zadd->first + 1]};
    uint64_t now = 0, score;
    score_read(words[0], &score);
    bool exists =
        zadd->zset != NULL && zset_score(&query->world->region, zadd->zset, words[1], &now);
    enum zadd_result result = decide_zadd_result(zadd->options, exists, now, &score);
    if (!score_is_number(score)) {
        reply_error(query->reply, "ERR resulting score is not a number (NaN)");
        return;
    }
    zadd->added = result == ZADD_ADDED;
    zadd->updated = result == ZADD_UPDATED;
    if ((zadd->options & ZADD_INCR) == 0)
        reply_integer(query->reply,
                      zadd->added + ((zadd->options & ZADD_CH) != 0 ? zadd->updated : 0));
    else if (result == ZADD_NOTHING)
        reply_nil(query->reply);
    else
        reply_score(query->reply, score);
    if (zadd->added + zadd->updated == 0)
        return;
    if ((zadd->options & ZADD_INCR) != 0)
        words[0] = (struct string){letters, score_write(letters, score)};
    query_edit(query, query->words[1], EDIT_ZADD, words, 2, 0);
    query_changed(query, 1);
}

/* A member may be named twice, so *changed maps each member to the argument with its latest
 * score. */
static void add_pair(struct query *query, struct zadd *zadd, struct dict *changed, uint32_t i)
{
    struct region *region = &query->world->region;
    struct string word = query->words[i + 1];
    uint64_t now = 0, score;
    bool created;
    const struct dict_row *row = dict_find(region, changed, word);
    score_read(query->words[i], &score);
    bool exists = row != NULL || (zadd->zset != NULL && zset_score(region, zadd->zset, word, &now));
    if (row != NULL)
        score_read(query->words[row->value], &now);
    enum zadd_result result = decide_zadd_result(zadd->options, exists, now, &score);
    if (result != ZADD_ADDED && result != ZADD_UPDATED)
        return;
    zadd->added += result == ZADD_ADDED;
    zadd->updated += result == ZADD_UPDATED;
    struct dict_row *new = dict_put(region, changed, word, &created);
    if (new != NULL)
        new->value = i;
}

static void add_several(struct query *query, struct zadd *zadd)
{
    struct region *region = &query->world->region;
    struct message scratch = {0};
    struct dict changed = {0};
    for (uint32_t i = zadd->first; i < query->count; i += 2)
        add_pair(query, zadd, &changed, i);
    uint32_t count = changed.rows.count;
    struct string *words =
        count == 0 ? NULL
                   : payload_write(query->world, &scratch, 2 * count * (uint32_t)sizeof *words);
    for (uint32_t i = 0; words != NULL && i < count; i++) {
        uint64_t at = dict_at(region, &changed, i)->value;
        words[2 * i] = query->words[at];
        words[2 * i + 1] = query->words[at + 1];
    }
    dict_clear(region, &changed);
    if (words != NULL) {
        query_edit(query, query->words[1], EDIT_ZADD, words, 2 * count, 0);
        query_changed(query, zadd->added + zadd->updated);
    }
    reply_integer(query->reply, zadd->added + ((zadd->options & ZADD_CH) != 0 ? zadd->updated : 0));
}

void redis_zadd(struct query *query)
{
    struct zadd zadd = {0};
    if (!zadd_options(query, &zadd) || !query_object(query, 1, OBJECT_ZSET, &zadd.zset))
        return;
    if (query->count - zadd.first == 2)
        add_one(query, &zadd);
    else
        add_several(query, &zadd);
}

/* --- Reading ---------------------------------------------------------------------------------- */

void redis_zcard(struct query *query)
{
    struct object *zset;
    if (query_object(query, 1, OBJECT_ZSET, &zset))
        reply_integer(query->reply, zset == NULL ? 0 : zset->order.count);
}

static void score_reply(struct query *query, const struct object *zset, struct string word)
{
    uint64_t score;
    if (zset != NULL && zset_score(&query->world->region, zset, word, &score))
        reply_score(query->reply, score);
    else
        reply_nil(query->reply);
}

void redis_zscore(struct query *query)
{
    struct object *zset;
    if (query_object(query, 1, OBJECT_ZSET, &zset))
        score_reply(query, zset, query->words[2]);
}

void redis_zmscore(struct query *query)
{
    struct object *zset;
    if (!query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    reply_array(query->reply, query->count - 2);
    for (uint32_t i = 2; i < query->count; i++)
        score_reply(query, zset, query->words[i]);
}

/* ZRANK and ZREVRANK. */
void redis_zrank(struct query *query)
{
    bool reverse = query->row->name[2] == 'E';
    const struct region *region = &query->world->region;
    struct cut cut = {.by_score = true, .by_word = true, .word = query->words[2]};
    struct object *zset;
    if (!query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    if (zset == NULL || !zset_score(region, zset, cut.word, &cut.score)) {
        reply_nil(query->reply);
        return;
    }
    uint32_t rank = zset_before(region, zset, &cut);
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
static struct string scan_word(const struct region *region, const struct object *zset, uint32_t i,
                               char digits[MEMBER_DIGITS])
{
    (void)digits;
    if (zset->large != 0)
        return dict_word(region, dict_at(region, &zset->dict, i));
    return member_word(region, zset_member(region, zset, sequence_find(region, &zset->order, i)));
}

/* The score is a bulk string even in RESP3, and is formatted as the value stores it. */
static void scan_score(struct query *query, const struct object *zset, uint32_t i)
{
    char letters[SCORE_BYTES];
    uint32_t bytes;
    if (zset->large != 0)
        bytes = score_write(letters, dict_at(&query->world->region, &zset->dict, i)->value);
    else
        bytes = score_write_packed(letters, member_at(query, zset, i)->score);
    reply_word(query->reply, (struct string){letters, bytes});
}

void redis_zscan(struct query *query)
{
    static const struct member_view view = {scan_word, scan_score};
    members_scan(query, OBJECT_ZSET, &view);
}

/* Members are indexed from the highest score down, the order in which ZRANDMEMBER lists all of
 * them. */
static struct string draw_word(const struct region *region, const struct object *zset, uint32_t i,
                               char digits[MEMBER_DIGITS])
{
    (void)digits;
    i = zset->order.count - 1 - i;
    return member_word(region, zset_member(region, zset, sequence_find(region, &zset->order, i)));
}

static void draw_score(struct query *query, const struct object *zset, uint32_t i)
{
    reply_score(query->reply, member_at(query, zset, zset->order.count - 1 - i)->score);
}

void redis_zrandmember(struct query *query)
{
    static const struct member_view view = {draw_word, draw_score};
    members_random(query, OBJECT_ZSET, &view, "WITHSCORES");
}
