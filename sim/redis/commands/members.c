/* Implements HDEL, SREM and ZREM (t_hash.c, t_set.c of Redis 7.0). */
#include "sim/redis/commands/members.h"

static bool object_has_member(const struct query *query, const struct object *object,
                              struct string member)
{
    const struct region *region = &query->world->region;
    return object->type == OBJECT_SET ? set_has(region, object, member)
                                      : dict_find(region, &object->dict, member) != NULL;
}

/* Returns true if the command names every member. It may name a member twice. */
static bool names_all_members(const struct query *query, const struct object *object)
{
    struct region *region = &query->world->region;
    struct object named_members = {.type = OBJECT_SET};
    for (uint32_t i = 2; i < query->count; i++)
        if (object_has_member(query, object, query->words[i]))
            set_add(region, &named_members, query->words[i]);
    uint32_t count = object_count(&named_members);
    set_release(region, &named_members);
    return count == object_count(object);
}

void members_remove(struct query *query, enum object_type type, enum edit_op op)
{
    struct object *object;
    uint32_t match_count = 0;
    if (!query_object(query, 1, type, &object))
        return;
    for (uint32_t i = 2; object != NULL && i < query->count; i++)
        match_count += object_has_member(query, object, query->words[i]);
    if (match_count == 0) {
        reply_integer(query->reply, 0);
        return;
    }
    uint32_t old_count = object_count(object), removed = old_count;
    if (match_count >= old_count && names_all_members(query, object)) {
        query_delete(query, query->words[1], 0);
    } else {
        query_edit(query, query->words[1], op, query->words + 2, query->count - 2, 0);
        removed = old_count - object_count(object);
    }
    query_set_dirty(query, removed);
    reply_integer(query->reply, removed);
}
