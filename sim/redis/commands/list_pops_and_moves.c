/*
 * Implements the list commands that pop from one of several lists or move an element between lists,
 * including the blocking variants (t_list.c of Redis 7.0).
 */
#include "sim/net/payload.h"
#include "sim/redis/commands/lists.h"

#define NUMBER_BYTES 24u

struct string end_element(const struct query *query, const struct object *list, bool left)
{
    const struct region *region = &query->world->region;
    return element_at(region, list,
                      sequence_find(region, &list->order, left ? 0 : list->order.count - 1));
}

void elements_reply(struct query *query, const struct object *list, uint32_t first, uint32_t count,
                    bool reverse)
{
    const struct region *region = &query->world->region;
    struct sequence_place place =
        sequence_find(region, &list->order, reverse ? first + count - 1 : first);
    reply_array(query->reply, count);
    for (uint32_t i = 0; i < count; i++) {
        reply_word(query->reply, element_at(region, list, place));
        if (reverse)
            sequence_previous(region, &list->order, &place);
        else
            sequence_next(region, &list->order, &place);
    }
    query->cost_ns += count * (uint64_t)REPLY_ELEMENT_NS;
}

void elements_take(struct query *query, struct string name, const struct object *list, bool left,
                   uint32_t count, uint16_t flags)
{
    if (count == list->order.count)
        query_delete(query, name, flags);
    else
        query_edit_number(query, name, left ? EDIT_LPOP : EDIT_RPOP, count, NULL, flags);
}

/* Parses LEFT or RIGHT. */
static bool end_read(struct query *query, uint32_t i, bool *left)
{
    *left = query_is(query, i, "LEFT");
    if (*left || query_is(query, i, "RIGHT"))
        return true;
    return query_refuse(query, syntax_error);
}

/* --- Popping from one of several lists -------------------------------------------------------- */

struct pop {
    uint32_t first_key, keys; /* The range of key arguments. */
    bool left;
    bool one;      /* Reply with a single element instead of an array, as BLPOP does. */
    int64_t count; /* The maximum number of elements. */
};

/* The command is propagated as LPOP or RPOP. */
static void pop_from(struct query *query, const struct object *list, uint32_t key,
                     const struct pop *pop)
{
    char digits[NUMBER_BYTES];
    struct text text = TEXT(digits);
    uint32_t length = list->order.count;
    uint32_t count = pop->count > length ? length : (uint32_t)pop->count;
    reply_array(query->reply, 2);
    reply_word(query->reply, query->words[key]);
    if (pop->one)
        reply_word(query->reply, end_element(query, list, pop->left));
    else
        elements_reply(query, list, pop->left ? 0 : length - count, count, !pop->left);
    text_add_u64(&text, count);
    const struct string logged[3] = {
        string_of(pop->left ? "LPOP" : "RPOP"), query->words[key], {digits, (uint32_t)text.used}};
    struct query as_logged = *query;
    as_logged.words = logged;
    as_logged.count = pop->one ? 2 : 3;
    elements_take(&as_logged, logged[1], list, pop->left, count, 0);
    query_changed(query, count);
}

/* Pops from the first list that exists. Returns false if none exists, and true after any reply,
 * including an error. */
static bool pop_first(struct query *query, const struct pop *pop)
{
    for (uint32_t i = pop->first_key; i < pop->first_key + pop->keys; i++) {
        struct object *list;
        if (!query_key_is_ready(query, i))
            continue;
        if (!query_object(query, i, OBJECT_LIST, &list))
            return true;
        if (list == NULL)
            continue;
        pop_from(query, list, i, pop);
        return true;
    }
    return false;
}

static void pop_or_wait(struct query *query, const struct pop *pop, uint64_t until_ns)
{
    if (!pop_first(query, pop) &&
        !query_wait(query, pop->first_key, pop->keys, OBJECT_LIST, until_ns))
        reply_nil_array(query->reply);
}

/* BLPOP and BRPOP. */
void redis_bpop(struct query *query)
{
    const struct pop pop = {.first_key = 1,
                            .keys = query->count - 2,
                            .left = query->row->name[1] == 'L',
                            .one = true,
                            .count = 1};
    uint64_t until_ns;
    if (query_timeout(query, query->count - 1, &until_ns))
        pop_or_wait(query, &pop, until_ns);
}

/* Parses "numkeys key ... LEFT|RIGHT [COUNT count]", starting at argument `start`. */
static bool pop_read(struct query *query, uint32_t at, struct pop *pop)
{
    int64_t keys;
    *pop = (struct pop){.first_key = at + 1, .count = 1};
    if (!string_number(query->words[at], &keys) || keys < 1)
        return query_refuse(query, "ERR numkeys should be greater than 0");
    if (keys >= query->count - at - 1)
        return query_refuse(query, syntax_error);
    pop->keys = (uint32_t)keys;
    uint32_t next_argument = at + 1 + pop->keys + 1;
    if (!end_read(query, next_argument - 1, &pop->left))
        return false;
    if (next_argument == query->count)
        return true;
    if (!query_is(query, next_argument, "COUNT") || next_argument + 1 == query->count)
        return query_refuse(query, syntax_error);
    if (!string_number(query->words[next_argument + 1], &pop->count) || pop->count < 1)
        return query_refuse(query, "ERR count should be greater than 0");
    if (next_argument + 2 == query->count)
        return true;
    return query_refuse(query, syntax_error);
}

void redis_lmpop(struct query *query)
{
    struct pop pop;
    if (pop_read(query, 1, &pop) && !pop_first(query, &pop))
        reply_nil_array(query->reply);
}

void redis_blmpop(struct query *query)
{
    struct pop pop;
    uint64_t until_ns;
    if (pop_read(query, 2, &pop) && query_timeout(query, 1, &until_ns))
        pop_or_wait(query, &pop, until_ns);
}

/* --- Moving between lists --------------------------------------------------------------------- */

struct move {
    bool out_left, in_left;
    bool waits;
    uint64_t until_ns;
    uint32_t logged; /* The number of arguments of the nonblocking form that is propagated. */
};

/* The pop and the push are propagated as one command. */
static void element_move(struct query *query, const struct object *from, const struct move *move)
{
    struct string moved = end_element(query, from, move->out_left);
    struct message scratch = {0};
    char *copy = payload_write(query->world, &scratch, moved.bytes + 1);
    struct string logged[5];
    if (copy == NULL)
        return;
    memcpy(copy, moved.at, moved.bytes);
    moved.at = copy;
    for (uint32_t i = 0; i < move->logged; i++)
        logged[i] = query->words[i];
    if (move->waits)
        logged[0] = string_of(query->row->name + 1);
    struct query as_logged = *query;
    as_logged.words = logged;
    as_logged.count = move->logged;
    if (from->order.count == 1 && string_equals(logged[1], logged[2])) {
        /* The list never becomes empty, so the key keeps its TTL. */
        query_edit_number(&as_logged, logged[1], EDIT_LSET, 0, &moved, 0);
    } else {
        elements_take(&as_logged, logged[1], from, move->out_left, 1, ENTRY_MORE);
        query_edit(&as_logged, logged[2], move->in_left ? EDIT_LPUSH : EDIT_RPUSH, &moved, 1, 0);
    }
    query_changed(query, 1);
    reply_word(query->reply, moved);
}

static void move_or_wait(struct query *query, const struct move *move)
{
    struct object *from, *to;
    if (!query_object(query, 1, OBJECT_LIST, &from))
        return;
    if (from != NULL) {
        if (query_object(query, 2, OBJECT_LIST, &to))
            element_move(query, from, move);
    } else if (!move->waits || !query_wait(query, 1, 1, OBJECT_LIST, move->until_ns)) {
        reply_nil(query->reply);
    }
}

/* LMOVE and BLMOVE. */
void redis_lmove(struct query *query)
{
    struct move move = {.waits = query->row->name[0] == 'B', .logged = 5};
    if (end_read(query, 3, &move.out_left) && end_read(query, 4, &move.in_left) &&
        (!move.waits || query_timeout(query, 5, &move.until_ns)))
        move_or_wait(query, &move);
}

/* RPOPLPUSH and BRPOPLPUSH. */
void redis_rpoplpush(struct query *query)
{
    struct move move = {.in_left = true, .waits = query->row->name[0] == 'B', .logged = 3};
    if (!move.waits || query_timeout(query, 3, &move.until_ns))
        move_or_wait(query, &move);
}
