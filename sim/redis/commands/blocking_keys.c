/*
 * Tracks which blocked commands wait for which key (blocking_keys and ready_keys of Redis 7.0).
 *
 * Every change to a key checks this table, so the lookup must be cheap even when thousands of
 * clients wait for other keys.
 */
#include "sim/redis/commands/query.h"

static struct visitors *visitors_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->visitors;
}

/* Returns a key number as a string, for use as a dictionary key. */
static struct string key_number_as_string(const uint32_t *key)
{
    return (struct string){(const char *)key, sizeof *key};
}

struct vector *blocking_keys_find(const struct world *world, uint32_t id, uint32_t key)
{
    const struct dict *blocking_keys = &visitors_of(world, id)->awaited;
    const struct dict_entry *entry =
        blocking_keys->rows.count == 0
            ? NULL
            : dict_find(&world->region, blocking_keys, key_number_as_string(&key));
    return entry == NULL ? NULL : arena_at(&world->region, (ref)entry->value);
}

void blocking_keys_add(struct world *world, uint32_t id, uint32_t key, ref blocked)
{
    bool created;
    struct dict_entry *entry = dict_put(&world->region, &visitors_of(world, id)->awaited,
                                        key_number_as_string(&key), &created);
    if (entry == NULL)
        return;
    if (created)
        entry->value = arena_take(&world->region, sizeof(struct vector));
    if (entry->value == 0)
        return;
    struct vector *wait_queue = arena_at(&world->region, (ref)entry->value);
    if (wait_queue->count != 0 &&
        *(ref *)vector_at(&world->region, wait_queue, wait_queue->count - 1) == blocked)
        return; /* The key was listed twice, as in BLPOP a a. */
    ref *slot = vector_push(&world->region, wait_queue, sizeof *slot);
    if (slot != NULL)
        *slot = blocked;
}

void blocking_keys_remove(struct world *world, uint32_t id, uint32_t key, ref blocked)
{
    struct dict *blocking_keys = &visitors_of(world, id)->awaited;
    struct vector *wait_queue = blocking_keys_find(world, id, key);
    if (wait_queue == NULL)
        return;
    ref *handles = vector_at(&world->region, wait_queue, 0);
    uint32_t i = 0;
    while (i < wait_queue->count && handles[i] != blocked)
        i++;
    if (i == wait_queue->count)
        return;
    wait_queue->count--;
    memmove(handles + i, handles + i + 1, (wait_queue->count - i) * sizeof *handles);
    handles[wait_queue->count] = 0;
    if (wait_queue->count != 0)
        return;
    const struct dict_entry *entry =
        dict_find(&world->region, blocking_keys, key_number_as_string(&key));
    vector_clear(&world->region, wait_queue);
    arena_give(&world->region, (ref)entry->value, sizeof *wait_queue);
    dict_remove(&world->region, blocking_keys, entry);
    if (blocking_keys->rows.count == 0)
        dict_clear(&world->region, blocking_keys);
}

void awaited_touched(struct world *world, uint32_t id, uint32_t key)
{
    struct vector *ready_keys = &visitors_of(world, id)->came;
    if (blocking_keys_find(world, id, key) == NULL)
        return;
    for (uint32_t i = 0; i < ready_keys->count; i++)
        if (*(uint32_t *)vector_at(&world->region, ready_keys, i) == key)
            return;
    uint32_t *entry = vector_push(&world->region, ready_keys, sizeof *entry);
    if (entry != NULL)
        *entry = key;
}

/* Marks every key with blocked clients as ready after a flush, which unblocks the readers of
 * consumer groups. */
void awaited_flushed(struct world *world, uint32_t id)
{
    struct region *region = &world->region;
    struct visitors *registry = visitors_of(world, id);
    for (uint32_t i = 0; i < registry->awaited.rows.count; i++) {
        uint32_t *entry = vector_push(region, &registry->came, sizeof *entry);
        if (entry != NULL)
            memcpy(entry, dict_entry_key(region, dict_at(region, &registry->awaited, i)).at,
                   sizeof *entry);
    }
}
