/*
 * Implements the list commands that pop from one of several lists or move an element between lists,
 * including the blocking variants (t_list.c of Redis 7.0).
 */
#include "sim/net/payload.h"
#include "sim/redis/commands/lists.h"

#define NUMBER_BYTES 24u

struct string list_end_element(const struct query *query, const struct object *list, bool left)
{
    const struct region *region = &query->world->region;
    return element_at(region, list,
                      sequence_find(region, &list->order, left ? 0 : list->order.count - 1));
}

void reply_list_range(struct query *query, const struct object *list, uint32_t first,
                      uint32_t count, bool reverse)
{
    const struct region *region = &query->world->region;
    struct sequence_position position =
        sequence_find(region, &list->order, reverse ? first + count - 1 : first);
    reply_array(query->reply, count);
    for (uint32_t i = 0; i < count; i++) {
        reply_word(query->reply, element_at(region, list, position));
        if (reverse)
            sequence_previous(region, &list->order, &position);
        else
            sequence_next(region, &list->order, &position);
    }
    query->cost_ns += count * (uint64_t)REPLY_ELEMENT_NS;
}

void list_remove_from_end(struct query *query, struct string name, const struct object *list,
                          bool left, uint32_t count, uint16_t flags)
{
    if (count == list->order.count)
        query_delete(query, name, flags);
    else
        query_edit_number(query, name, left ? EDIT_LPOP : EDIT_RPOP, count, NULL, flags);
}

/* Parses LEFT or RIGHT. */
static bool parse_list_side(struct query *query, uint32_t i, bool *left)
{
    *left = query_is(query, i, "LEFT");
    if (*left || query_is(query, i, "RIGHT"))
        return true;
    return query_refuse(query, syntax_error);
}

/* --- Popping from one of several lists -------------------------------------------------------- */

struct pop {
    uint32_t first_key, key_count; /* The range of key arguments. */
    bool left;
    bool single;   /* Reply with a single element instead of an array, as BLPOP does. */
    int64_t count; /* The maximum number of elements. */
};

/* The command is propagated as LPOP or RPOP. */
static void pop_from_list(struct query *query, const struct object *list, uint32_t key_arg,
                          const struct pop *pop)
{
    char digits[NUMBER_BYTES];
    struct text text = TEXT(digits);
    uint32_t length = list->order.count;
    uint32_t count = pop->count > length ? length : (uint32_t)pop->count;
    reply_array(query->reply, 2);
    reply_word(query->reply, query->words[key_arg]);
    if (pop->single)
        reply_word(query->reply, list_end_element(query, list, pop->left));
    else
        reply_list_range(query, list, pop->left ? 0 : length - count, count, !pop->left);
    text_add_u64(&text, count);
    const struct string logged_argv[3] = {string_of(pop->left ? "LPOP" : "RPOP"),
                                          query->words[key_arg],
                                          {digits, (uint32_t)text.used}};
    struct query rewritten = *query;
    rewritten.words = logged_argv;
    rewritten.count = pop->single ? 2 : 3;
    list_remove_from_end(&rewritten, logged_argv[1], list, pop->left, count, 0);
    query_set_dirty(query, count);
}

/* Pops from the first list that exists. Returns false if none exists, and true after any reply,
 * including an error. */
static bool pop_from_first_list(struct query *query, const struct pop *pop)
{
    for (uint32_t i = pop->first_key; i < pop->first_key + pop->key_count; i++) {
        struct object *list;
        if (!query_key_is_ready(query, i))
            continue;
        if (!query_object(query, i, OBJECT_LIST, &list))
            return true;
        if (list == NULL)
            continue;
        pop_from_list(query, list, i, pop);
        return true;
    }
    return false;
}

static void pop_or_wait(struct query *query, const struct pop *pop, uint64_t deadline_ns)
{
    if (!pop_from_first_list(query, pop) &&
        !query_block_on_keys(query, pop->first_key, pop->key_count, OBJECT_LIST, deadline_ns))
        reply_nil_array(query->reply);
}

/* BLPOP and BRPOP. */
void redis_bpop(struct query *query)
{
    const struct pop pop = {.first_key = 1,
                            .key_count = query->count - 2,
                            .left = query->command->name[1] == 'L',
                            .single = true,
                            .count = 1};
    uint64_t deadline_ns;
    if (query_timeout(query, query->count - 1, &deadline_ns))
        pop_or_wait(query, &pop, deadline_ns);
}

/* Parses "numkeys key ... LEFT|RIGHT [COUNT count]", starting at argument `start`. */
static bool parse_mpop_arguments(struct query *query, uint32_t start, struct pop *pop)
{
    int64_t key_count;
    *pop = (struct pop){.first_key = start + 1, .count = 1};
    if (!string_number(query->words[start], &key_count) || key_count < 1)
        return query_refuse(query, "ERR numkeys should be greater than 0");
    if (key_count >= query->count - start - 1)
        return query_refuse(query, syntax_error);
    pop->key_count = (uint32_t)key_count;
    uint32_t next_argument = start + 1 + pop->key_count + 1;
    if (!parse_list_side(query, next_argument - 1, &pop->left))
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
    if (parse_mpop_arguments(query, 1, &pop) && !pop_from_first_list(query, &pop))
        reply_nil_array(query->reply);
}

void redis_blmpop(struct query *query)
{
    struct pop pop;
    uint64_t deadline_ns;
    if (parse_mpop_arguments(query, 2, &pop) && query_timeout(query, 1, &deadline_ns))
        pop_or_wait(query, &pop, deadline_ns);
}

/* --- Moving between lists --------------------------------------------------------------------- */

struct move {
    bool pop_left, push_left;
    bool blocking;
    uint64_t deadline_ns;
    uint32_t logged_argc; /* The number of arguments of the nonblocking form that is propagated. */
};

/* The pop and the push are propagated as one command. */
static void move_element(struct query *query, const struct object *from, const struct move *move)
{
    struct string moved = list_end_element(query, from, move->pop_left);
    struct message scratch = {0};
    char *copy = payload_write(query->world, &scratch, moved.bytes + 1);
    struct string logged_argv[5];
    if (copy == NULL)
        return;
    memcpy(copy, moved.at, moved.bytes);
    moved.at = copy;
    for (uint32_t i = 0; i < move->logged_argc; i++)
        logged_argv[i] = query->words[i];
    if (move->blocking)
        logged_argv[0] = string_of(query->command->name + 1);
    struct query rewritten = *query;
    rewritten.words = logged_argv;
    rewritten.count = move->logged_argc;
    if (from->order.count == 1 && string_equals(logged_argv[1], logged_argv[2])) {
        /* The list never becomes empty, so the key keeps its TTL. */
        query_edit_number(&rewritten, logged_argv[1], EDIT_LSET, 0, &moved, 0);
    } else {
        list_remove_from_end(&rewritten, logged_argv[1], from, move->pop_left, 1, ENTRY_MORE);
        query_edit(&rewritten, logged_argv[2], move->push_left ? EDIT_LPUSH : EDIT_RPUSH, &moved, 1,
                   0);
    }
    query_set_dirty(query, 1);
    reply_word(query->reply, moved);
}

static void move_or_wait(struct query *query, const struct move *move)
{
    struct object *from, *to;
    if (!query_object(query, 1, OBJECT_LIST, &from))
        return;
    if (from != NULL) {
        if (move->blocking) /* Redis now calls LMOVE, which looks the key up again. */
            query_lookup_key(query, query->words[1], NULL);
        if (query_object(query, 2, OBJECT_LIST, &to))
            move_element(query, from, move);
    } else if (!move->blocking ||
               !query_block_on_keys(query, 1, 1, OBJECT_LIST, move->deadline_ns)) {
        reply_nil(query->reply);
    }
}

/* LMOVE and BLMOVE. */
void redis_lmove(struct query *query)
{
    struct move move = {.blocking = query->command->name[0] == 'B', .logged_argc = 5};
    if (parse_list_side(query, 3, &move.pop_left) && parse_list_side(query, 4, &move.push_left) &&
        (!move.blocking || query_timeout(query, 5, &move.deadline_ns)))
        move_or_wait(query, &move);
}

/* RPOPLPUSH and BRPOPLPUSH. */
void redis_rpoplpush(struct query *query)
{
    struct move move = {
        .push_left = true, .blocking = query->command->name[0] == 'B', .logged_argc = 3};
    if (!move.blocking || query_timeout(query, 3, &move.deadline_ns))
        move_or_wait(query, &move);
}
