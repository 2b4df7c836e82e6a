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
static uint32_t *sample_distinct(struct query *query, uint32_t bound, uint32_t count)
{
    struct message scratch = {0};
    uint32_t bitmap_words = bound / 32 + 1, chosen_count = 0;
    uint32_t *chosen_bitmap = payload_write(
        query->world, &scratch, (bitmap_words + count) * (uint32_t)sizeof *chosen_bitmap);
    if (chosen_bitmap == NULL)
        return NULL;
    uint32_t *indexes = chosen_bitmap + bitmap_words;
    for (uint32_t last = bound - count; last < bound; last++) {
        uint32_t index = draw_below(query, last + 1);
        index = (chosen_bitmap[index / 32] >> index % 32 & 1) != 0 ? last : index;
        chosen_bitmap[index / 32] |= 1u << index % 32;
        indexes[chosen_count++] = index;
    }
    return indexes;
}

/* --- HRANDFIELD, SRANDMEMBER -------------------------------------------------------------------
 */

static void member_reply(struct query *query, const struct object *object,
                         const struct member_view *view, uint32_t i, bool with_values)
{
    char digits[MEMBER_DIGITS];
    if (with_values && query->reply->protocol == 3)
        reply_array(query->reply, 2);
    reply_word(query->reply, view->member_at(&query->world->region, object, i, digits));
    if (with_values)
        view->reply_value(query, object, i);
}

static void reply_random_members(struct query *query, const struct object *object,
                                 const struct member_view *view, int64_t wanted, bool with_values)
{
    uint32_t total = object == NULL ? 0 : object_count(object);
    bool allow_repeats = wanted < 0, wants_all = !allow_repeats && wanted >= total;
    uint32_t count = total == 0      ? 0
                     : allow_repeats ? (uint32_t)-wanted
                     : wants_all     ? total
                                     : (uint32_t)wanted;
    const uint32_t *indexes =
        allow_repeats || wants_all ? NULL : sample_distinct(query, total, count);
    if (!allow_repeats && !wants_all && indexes == NULL)
        return;
    reply_array(query->reply, with_values && query->reply->protocol != 3 ? 2 * count : count);
    for (uint32_t i = 0; i < count; i++)
        member_reply(query, object, view,
                     allow_repeats ? draw_below(query, total)
                     : wants_all   ? i
                                   : indexes[i],
                     with_values);
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * count;
}

/* Parses the count, and whether values are included. */
static bool parse_random_count(struct query *query, const char *values_option, int64_t *wanted,
                               bool *includes_values)
{
    *includes_values =
        query->count == 4 && values_option != NULL && query_is(query, 3, values_option);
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
                    const char *values_option)
{
    struct object *object;
    int64_t wanted = 0;
    bool includes_values = false;
    if ((query->count > 2 &&
         !parse_random_count(query, values_option, &wanted, &includes_values)) ||
        !query_object(query, 1, type, &object))
        return;
    if (query->count > 2)
        reply_random_members(query, object, view, wanted, includes_values);
    else if (object == NULL)
        reply_nil(query->reply);
    else
        member_reply(query, object, view, draw_below(query, object_count(object)), false);
}

/* --- SPOP --------------------------------------------------------------------------------------
 */

/* Replies with the members and removes them. The AOF records their names. */
static void pop_set_members(struct query *query, const struct object *set, uint32_t *indexes,
                            uint32_t count)
{
    struct message scratch = {0};
    uint32_t bytes_per_member = sizeof(struct string) + MEMBER_DIGITS;
    struct string *argv = payload_write(query->world, &scratch, (count + 2) * bytes_per_member);
    if (argv == NULL)
        return;
    char *digits = (char *)(argv + count + 2);
    argv[0] = string_of("SREM");
    argv[1] = query->words[1];
    for (uint32_t i = 0; i < count; i++) {
        argv[2 + i] =
            set_member(&query->world->region, set, indexes[i], digits + (size_t)i * MEMBER_DIGITS);
        reply_word(query->reply, argv[2 + i]);
    }
    query_log_as(query, argv, count + 2);
    if (count == object_count(set))
        query_delete(query, argv[1], 0);
    else
        query_edit(query, argv[1], EDIT_SREM, argv + 2, count, 0);
}

void redis_spop(struct query *query)
{
    struct object *set;
    int64_t wanted = 1;
    bool has_count = query->count > 2;
    if (query->count > 3) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if (has_count && (!string_number(query->words[2], &wanted) || wanted < 0)) {
        reply_error(query->reply, out_of_range);
        return;
    }
    if (!query_object(query, 1, OBJECT_SET, &set))
        return;
    if (set == NULL && !has_count) {
        reply_nil(query->reply);
        return;
    }
    uint32_t total = set == NULL ? 0 : object_count(set);
    uint32_t count = wanted < total ? (uint32_t)wanted : total;
    if (has_count)
        reply_set(query->reply, count);
    if (count == 0)
        return;
    uint32_t single_index = 0, *indexes = &single_index;
    if (!has_count)
        single_index = draw_below(query, total);
    else if ((indexes = sample_distinct(query, total, count)) == NULL)
        return;
    pop_set_members(query, set, indexes, count);
    query_set_dirty(query, count);
}
