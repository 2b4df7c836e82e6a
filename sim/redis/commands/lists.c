/* Implements the commands that work on a single list (t_list.c of Redis 7.0). */
#include "sim/redis/commands/lists.h"

/* The CPU time to compare an element. LPOS takes 2.1 ms for 100,000 elements. */
#define LIST_COMPARE_NS 20u

/* Converts an index, which counts from the end if negative, to a position. Returns false if it
 * is out of range. */
static bool resolve_list_index(const struct object *list, int64_t index, uint32_t *position)
{
    uint32_t length = list->order.count;
    if (index >= length || index < -(int64_t)length)
        return false;
    *position = (uint32_t)(index < 0 ? index + length : index);
    return true;
}

/* --- Inserting -------------------------------------------------------------------------------- */

static void push_elements(struct query *query, const struct object *list)
{
    bool left = query->command->name[0] == 'L';
    uint32_t old_length = list == NULL ? 0 : list->order.count;
    query_edit(query, query->words[1], left ? EDIT_LPUSH : EDIT_RPUSH, query->words + 2,
               query->count - 2, 0);
    query_set_dirty(query, query->count - 2);
    reply_integer(query->reply, old_length + query->count - 2);
}

void redis_push(struct query *query)
{
    struct object *list;
    if (query_object(query, 1, OBJECT_LIST, &list))
        push_elements(query, list);
}

/* LPUSHX and RPUSHX only push to an existing list. */
void redis_pushx(struct query *query)
{
    struct object *list;
    if (!query_object(query, 1, OBJECT_LIST, &list))
        return;
    if (list == NULL)
        reply_integer(query->reply, 0);
    else
        push_elements(query, list);
}

/* Finds the first position of an element. Returns false if it is absent. */
static bool find_element(struct query *query, const struct object *list, struct string element,
                         uint32_t *position)
{
    const struct region *region = &query->world->region;
    struct sequence_position cursor = {0};
    *position = 0;
    do {
        query->cost_ns += LIST_COMPARE_NS;
        if (string_equals(element_at(region, list, cursor), element))
            return true;
        ++*position;
    } while (sequence_next(region, &list->order, &cursor));
    return false;
}

void redis_linsert(struct query *query)
{
    bool before = query_is(query, 2, "BEFORE");
    struct object *list;
    uint32_t pivot;
    char digits[24];
    struct text position = TEXT(digits);
    if (!before && !query_is(query, 2, "AFTER")) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if (!query_object(query, 1, OBJECT_LIST, &list))
        return;
    if (list == NULL || !find_element(query, list, query->words[3], &pivot)) {
        reply_integer(query->reply, list == NULL ? 0 : -1);
        return;
    }
    reply_integer(query->reply, (int64_t)list->order.count + 1);
    text_add_i64(&position, before ? pivot : -1 - (int64_t)pivot);
    const struct string argv[3] = {
        {digits, (uint32_t)position.used}, query->words[4], query->words[3]};
    query_edit(query, query->words[1], EDIT_LINSERT, argv, 3, 0);
    query_set_dirty(query, 1);
}

void redis_lset(struct query *query)
{
    struct object *list;
    int64_t index;
    uint32_t position;
    if (!query_object(query, 1, OBJECT_LIST, &list))
        return;
    if (list == NULL) {
        reply_error(query->reply, "ERR no such key");
        return;
    }
    if (!query_number(query, 2, &index))
        return;
    if (!resolve_list_index(list, index, &position)) {
        reply_error(query->reply, "ERR index out of range");
        return;
    }
    query_edit_number(query, query->words[1], EDIT_LSET, position, &query->words[3], 0);
    query_set_dirty(query, 1);
    reply_status(query->reply, "OK");
}

/* --- Reading ---------------------------------------------------------------------------------- */

void redis_llen(struct query *query)
{
    struct object *list;
    if (query_object(query, 1, OBJECT_LIST, &list))
        reply_integer(query->reply, list == NULL ? 0 : list->order.count);
}

void redis_lindex(struct query *query)
{
    const struct region *region = &query->world->region;
    struct object *list;
    int64_t index;
    uint32_t position;
    if (!query_object(query, 1, OBJECT_LIST, &list))
        return;
    if (list == NULL) {
        reply_nil(query->reply);
        return;
    }
    if (!query_number(query, 2, &index))
        return;
    if (resolve_list_index(list, index, &position))
        reply_word(query->reply,
                   element_at(region, list, sequence_find(region, &list->order, position)));
    else
        reply_nil(query->reply);
}

void redis_lrange(struct query *query)
{
    struct object *list;
    uint32_t first, count;
    int64_t start, stop;
    if (!query_number(query, 2, &start) || !query_number(query, 3, &stop) ||
        !query_object(query, 1, OBJECT_LIST, &list))
        return;
    if (list == NULL || !resolve_index_range(start, stop, list->order.count, &first, &count))
        reply_array(query->reply, 0);
    else
        reply_list_range(query, list, first, count, false);
}

/* --- LPOS ----------------------------------------------------------------------------------------
 */

struct search {
    int64_t rank; /* The first match to report, counted from the end if negative. */
    /* The number of matches, 0 for all, or -1 for a single reply that is not an array. */
    int64_t count;
    int64_t limit; /* The maximum number of elements to compare, or 0 for all. */
};

/* Parses an option's nonnegative value, or replies with `error`. */
static bool parse_nonnegative_option(struct query *query, uint32_t i, int64_t *number,
                                     const char *error)
{
    if (string_number(query_arg(query, i), number) && *number >= 0)
        return true;
    return query_refuse(query, error);
}

static bool parse_lpos_options(struct query *query, struct search *search)
{
    for (uint32_t i = 3; i < query->count; i += 2) {
        bool is_last = i + 1 == query->count;
        if (query_is(query, i, "RANK") && !is_last) {
            if (!query_number(query, i + 1, &search->rank))
                return false;
            if (search->rank != 0)
                continue;
            return query_refuse(
                query, "ERR RANK can't be zero: use 1 to start from the first match, 2 from the "
                       "second ... or use negative to start from the end of the list");
        }
        if (query_is(query, i, "COUNT") && !is_last) {
            if (!parse_nonnegative_option(query, i + 1, &search->count,
                                          "ERR COUNT can't be negative"))
                return false;
        } else if (query_is(query, i, "MAXLEN") && !is_last) {
            if (!parse_nonnegative_option(query, i + 1, &search->limit,
                                          "ERR MAXLEN can't be negative"))
                return false;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    return true;
}

/* Replies with the matching positions, and returns their number. */
static uint32_t reply_lpos_matches(struct query *query, const struct object *list,
                                   const struct search *search)
{
    const struct region *region = &query->world->region;
    const struct sequence *order = &list->order;
    bool reverse = search->rank < 0;
    uint64_t matches_to_rank = reverse ? 0 - (uint64_t)search->rank : (uint64_t)search->rank;
    int64_t wanted = search->count < 0 ? 1 : search->count;
    uint32_t length = order->count, found = 0;
    uint32_t limit =
        search->limit == 0 || search->limit > length ? length : (uint32_t)search->limit;
    struct sequence_position cursor = sequence_find(region, order, reverse ? length - 1 : 0);
    for (uint32_t i = 0; i < limit && (wanted == 0 || found < wanted); i++) {
        query->cost_ns += LIST_COMPARE_NS;
        if (string_equals(element_at(region, list, cursor), query->words[2]) &&
            --matches_to_rank == 0) {
            reply_integer(query->reply, reverse ? length - 1 - i : i);
            found++;
            matches_to_rank = 1;
        }
        if (reverse)
            sequence_previous(region, order, &cursor);
        else
            sequence_next(region, order, &cursor);
    }
    return found;
}

void redis_lpos(struct query *query)
{
    struct search search = {.rank = 1, .count = -1};
    struct object *list;
    if (!parse_lpos_options(query, &search) || !query_object(query, 1, OBJECT_LIST, &list))
        return;
    if (search.count < 0) {
        if (list == NULL || reply_lpos_matches(query, list, &search) == 0)
            reply_nil(query->reply);
        return;
    }
    uint32_t reply_start = reply_array_begin(query->reply);
    reply_array_end(query->reply, reply_start,
                    list == NULL ? 0 : reply_lpos_matches(query, list, &search));
}

/* --- Removing --------------------------------------------------------------------------------- */

/* LPOP and RPOP. */
void redis_pop(struct query *query)
{
    bool left = query->command->name[0] == 'L', has_count = query->count == 3;
    struct object *list;
    int64_t wanted = 1;
    if (query->count > 3) {
        reply_error(query->reply, left ? "ERR wrong number of arguments for 'lpop' command"
                                       : "ERR wrong number of arguments for 'rpop' command");
        return;
    }
    if (has_count && (!string_number(query->words[2], &wanted) || wanted < 0)) {
        reply_error(query->reply, out_of_range);
        return;
    }
    if (!query_object(query, 1, OBJECT_LIST, &list))
        return;
    if (list == NULL && has_count) {
        reply_nil_array(query->reply);
    } else if (list == NULL) {
        reply_nil(query->reply);
    } else if (wanted == 0) {
        reply_array(query->reply, 0);
    } else {
        uint32_t length = list->order.count, count = wanted > length ? length : (uint32_t)wanted;
        if (has_count)
            reply_list_range(query, list, left ? 0 : length - count, count, !left);
        else
            reply_word(query->reply, list_end_element(query, list, left));
        list_remove_from_end(query, query->words[1], list, left, count, 0);
        query_set_dirty(query, count);
    }
}

void redis_lrem(struct query *query)
{
    const struct region *region = &query->world->region;
    struct object *list;
    int64_t wanted;
    uint32_t removed = 0;
    if (!query_number(query, 2, &wanted) || !query_object(query, 1, OBJECT_LIST, &list))
        return;
    uint64_t limit = wanted == 0  ? UINT64_MAX
                     : wanted < 0 ? 0 - (uint64_t)wanted
                                  : (uint64_t)wanted;
    struct sequence_position cursor = {0};
    if (list != NULL)
        do
            removed += string_equals(element_at(region, list, cursor), query->words[3]);
        while (sequence_next(region, &list->order, &cursor));
    removed = removed > limit ? (uint32_t)limit : removed;
    reply_integer(query->reply, removed);
    if (list == NULL)
        return;
    query->cost_ns += list->order.count * (uint64_t)LIST_COMPARE_NS;
    if (removed == list->order.count)
        query_delete(query, query->words[1], 0);
    else if (removed != 0)
        query_edit_number(query, query->words[1], EDIT_LREM,
                          wanted < 0 ? -(int64_t)removed : removed, &query->words[3], 0);
    query_set_dirty(query, removed);
}

void redis_ltrim(struct query *query)
{
    struct object *list;
    uint32_t first = 0, count = 0;
    int64_t start, stop;
    if (!query_number(query, 2, &start) || !query_number(query, 3, &stop) ||
        !query_object(query, 1, OBJECT_LIST, &list))
        return;
    reply_status(query->reply, "OK");
    if (list == NULL)
        return;
    uint32_t length = list->order.count;
    if (!resolve_index_range(start, stop, length, &first, &count)) {
        query_delete(query, query->words[1], 0);
    } else {
        uint32_t tail_count = length - first - count;
        if (first != 0)
            list_remove_from_end(query, query->words[1], list, true, first,
                                 tail_count != 0 ? ENTRY_MORE : 0);
        if (tail_count != 0)
            list_remove_from_end(query, query->words[1], list, false, tail_count, 0);
    }
    query_set_dirty(query, length - count);
}
