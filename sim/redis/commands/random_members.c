/*
 * Implements the commands that choose random members: SPOP, SRANDMEMBER and HRANDFIELD (t_set.c,
 * t_hash.c of Redis 7.0).
 *
 * SPOP is propagated as SREM of the chosen members, so replicas and AOF replay get the same result.
 */
#include "sim/redis/commands/members.h"

/* The limit for a negative count, because the reply has to fit into the world's memory. */
#define RANDOM_MEMBERS_MAX (1u << 20)

static uint32_t draw_below(struct query *query, uint32_t bound)
{
    return (uint32_t)stream_below(&store_at(query->world, query->id)->choices, bound);
}

/* Draws `count` distinct numbers below `bound` with Floyd's algorithm. Returns NULL if the
 * region is full. */
static uint32_t *draw_several(struct query *query, uint32_t bound, uint32_t count)
{
    struct message scratch = {0};
    uint32_t words = bound / 32 + 1, drawn = 0;
    uint32_t *taken =
        payload_write(query->world, &scratch, (words + count) * (uint32_t)sizeof *taken);
    if (taken == NULL)
        return NULL;
    uint32_t *draws = taken + words;
    for (uint32_t last = bound - count; last < bound; last++) {
        uint32_t draw = draw_below(query, last + 1);
        draw = (taken[draw / 32] >> draw % 32 & 1) != 0 ? last : draw;
        taken[draw / 32] |= 1u << draw % 32;
        draws[drawn++] = draw;
    }
    return draws;
}

/* --- HRANDFIELD, SRANDMEMBER -------------------------------------------------------------------
 */

static void member_reply(struct query *query, const struct object *object,
                         const struct member_view *view, uint32_t i, bool with)
{
    char digits[MEMBER_DIGITS];
    if (with && query->reply->protocol == 3)
        reply_array(query->reply, 2);
    reply_word(query->reply, view->word(&query->world->region, object, i, digits));
    if (with)
        view->reply_value(query, object, i);
}

static void members_reply(struct query *query, const struct object *object,
                          const struct member_view *view, int64_t wanted, bool with)
{
    uint32_t all = object == NULL ? 0 : object_count(object);
    bool repeats = wanted < 0, whole = !repeats && wanted >= all;
    uint32_t count = all == 0 ? 0 : repeats ? (uint32_t)-wanted : whole ? all : (uint32_t)wanted;
    const uint32_t *draws = repeats || whole ? NULL : draw_several(query, all, count);
    if (!repeats && !whole && draws == NULL)
        return;
    reply_array(query->reply, with && query->reply->protocol != 3 ? 2 * count : count);
    for (uint32_t i = 0; i < count; i++)
        member_reply(query, object, view,
                     repeats ? draw_below(query, all)
                     : whole ? i
                             : draws[i],
                     with);
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * count;
}

/* Parses the count, and whether values are included. */
static bool parse_random_count(struct query *query, const char *with, int64_t *wanted,
                               bool *includes_values)
{
    *includes_values = query->count == 4 && with != NULL && query_is(query, 3, with);
    if (!query_number(query, 2, wanted))
        return false;
    if (*wanted == INT64_MIN)
        return query_refuse(query, "ERR value is out of range, value must between "
                                   "-9223372036854775807 and 9223372036854775807");
    if (query->count > 3 && !*includes_values)
        return query_refuse(query, syntax_error);
    if ((*includes_values && (*wanted > INT64_MAX / 2 || *wanted < -INT64_MAX / 2)) ||
        *wanted < -(int64_t)RANDOM_MEMBERS_MAX)
        return query_refuse(query, "ERR value is out of range");
    return true;
}

void members_random(struct query *query, enum object_type type, const struct member_view *view,
                    const char *with)
{
    struct object *object;
    int64_t wanted = 0;
    bool includes_values = false;
    if ((query->count > 2 && !parse_random_count(query, with, &wanted, &includes_values)) ||
        !query_object(query, 1, type, &object))
        return;
    if (query->count > 2)
        members_reply(query, object, view, wanted, includes_values);
    else if (object == NULL)
        reply_nil(query->reply);
    else
        member_reply(query, object, view, draw_below(query, object_count(object)), false);
}

/* --- SPOP --------------------------------------------------------------------------------------
 */

/* Replies with the members and removes them. The AOF records their names. */
static void pop_set_members(struct query *query, const struct object *set, uint32_t *draws,
                            uint32_t count)
{
    struct message scratch = {0};
    uint32_t each = sizeof(struct string) + MEMBER_DIGITS;
    struct string *words = payload_write(query->world, &scratch, (count + 2) * each);
    if (words == NULL)
        return;
    char *digits = (char *)(words + count + 2);
    words[0] = string_of("SREM");
    words[1] = query->words[1];
    for (uint32_t i = 0; i < count; i++) {
        words[2 + i] =
            set_member(&query->world->region, set, draws[i], digits + (size_t)i * MEMBER_DIGITS);
        reply_word(query->reply, words[2 + i]);
    }
    query_log_as(query, words, count + 2);
    if (count == object_count(set))
        query_delete(query, words[1], 0);
    else
        query_edit(query, words[1], EDIT_SREM, words + 2, count, 0);
}

void redis_spop(struct query *query)
{
    struct object *set;
    int64_t wanted = 1;
    bool many = query->count > 2;
    if (query->count > 3) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if (many && (!string_number(query->words[2], &wanted) || wanted < 0)) {
        reply_error(query->reply, out_of_range);
        return;
    }
    if (!query_object(query, 1, OBJECT_SET, &set))
        return;
    if (set == NULL && !many) {
        reply_nil(query->reply);
        return;
    }
    uint32_t all = set == NULL ? 0 : object_count(set);
    uint32_t count = wanted < all ? (uint32_t)wanted : all;
    if (many)
        reply_set(query->reply, count);
    if (count == 0)
        return;
    uint32_t one = 0, *draws = &one;
    if (!many)
        one = draw_below(query, all);
    else if ((draws = draw_several(query, all, count)) == NULL)
        return;
    pop_set_members(query, set, draws, count);
    query_changed(query, count);
}
