/* Implements the commands that work on a single set, and SMOVE (t_set.c of Redis 7.0). */
#include "sim/redis/commands/members.h"

static bool is_member(const struct query *query, const struct object *set, struct string member)
{
    return set != NULL && set_has(&query->world->region, set, member);
}

/* --- Writing ---------------------------------------------------------------------------------- */

void redis_sadd(struct query *query)
{
    struct object *set;
    if (!query_object(query, 1, OBJECT_SET, &set))
        return;
    uint32_t i = 2, old_count = set == NULL ? 0 : object_count(set);
    while (i < query->count && is_member(query, set, query->words[i]))
        i++;
    if (i == query->count) { /* All members already exist, so there is nothing to propagate. */
        reply_integer(query->reply, 0);
        return;
    }
    query_edit(query, query->words[1], EDIT_SADD, query->words + 2, query->count - 2, 0);
    if (set == NULL)
        set = query_written_object(query, 1);
    uint32_t added = set == NULL ? 0 : object_count(set) - old_count;
    query_set_dirty(query, added);
    reply_integer(query->reply, added);
}

void redis_srem(struct query *query)
{
    members_remove(query, OBJECT_SET, EDIT_SREM);
}

void redis_smove(struct query *query)
{
    struct string source = query->words[1], target = query->words[2], member = query->words[3];
    struct object *from, *to;
    if (!query_object(query, 1, OBJECT_SET, &from))
        return;
    if (from != NULL && !query_object(query, 2, OBJECT_SET, &to))
        return;
    bool in_source = is_member(query, from, member);
    reply_integer(query->reply, in_source);
    if (!in_source || from == to)
        return;
    bool is_new_in_target = !is_member(query, to, member);
    uint16_t flags = is_new_in_target ? ENTRY_MORE : 0;
    if (object_count(from) == 1)
        query_delete(query, source, flags);
    else
        query_edit(query, source, EDIT_SREM, &member, 1, flags);
    if (is_new_in_target)
        query_edit(query, target, EDIT_SADD, &member, 1, 0);
    query_set_dirty(query, is_new_in_target ? 2 : 1);
}

/* --- Reading ---------------------------------------------------------------------------------- */

void redis_scard(struct query *query)
{
    struct object *set;
    if (query_object(query, 1, OBJECT_SET, &set))
        reply_integer(query->reply, set == NULL ? 0 : object_count(set));
}

void redis_sismember(struct query *query)
{
    struct object *set;
    if (query_object(query, 1, OBJECT_SET, &set))
        reply_integer(query->reply, is_member(query, set, query->words[2]));
}

void redis_smismember(struct query *query)
{
    struct object *set;
    if (!query_object(query, 1, OBJECT_SET, &set))
        return;
    reply_array(query->reply, query->count - 2);
    for (uint32_t i = 2; i < query->count; i++)
        reply_integer(query->reply, is_member(query, set, query->words[i]));
}

static const struct member_view members_view = {set_member, NULL};

void redis_sscan(struct query *query)
{
    members_scan(query, OBJECT_SET, &members_view);
}

void redis_srandmember(struct query *query)
{
    members_random(query, OBJECT_SET, &members_view, NULL);
}
