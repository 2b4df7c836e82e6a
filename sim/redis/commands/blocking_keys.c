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

struct vector *awaited_by(const struct world *world, uint32_t id, uint32_t key)
{
    const struct dict *awaited = &visitors_of(world, id)->awaited;
    const struct dict_row *row =
        awaited->rows.count == 0 ? NULL
                                 : dict_find(&world->region, awaited, key_number_as_string(&key));
    return row == NULL ? NULL : arena_at(&world->region, (ref)row->value);
}

void awaited_add(struct world *world, uint32_t id, uint32_t key, ref waiting)
{
    bool created;
    struct dict_row *row = dict_put(&world->region, &visitors_of(world, id)->awaited,
                                    key_number_as_string(&key), &created);
    if (row == NULL)
        return;
    if (created)
        row->value = arena_take(&world->region, sizeof(struct vector));
    if (row->value == 0)
        return;
    struct vector *wait_queue = arena_at(&world->region, (ref)row->value);
    if (wait_queue->count != 0 &&
        *(ref *)vector_at(&world->region, wait_queue, wait_queue->count - 1) == waiting)
        return; /* The key was listed twice, as in BLPOP a a. */
    ref *at = vector_push(&world->region, wait_queue, sizeof *at);
    if (at != NULL)
        *at = waiting;
}

void awaited_remove(struct world *world, uint32_t id, uint32_t key, ref waiting)
{
    struct dict *awaited = &visitors_of(world, id)->awaited;
    struct vector *wait_queue = awaited_by(world, id, key);
    if (wait_queue == NULL)
        return;
    ref *rows = vector_at(&world->region, wait_queue, 0);
    uint32_t i = 0;
    while (i < wait_queue->count && rows[i] != waiting)
        i++;
    if (i == wait_queue->count)
        return;
    wait_queue->count--;
    memmove(rows + i, rows + i + 1, (wait_queue->count - i) * sizeof *rows);
    rows[wait_queue->count] = 0;
    if (wait_queue->count != 0)
        return;
    const struct dict_row *row = dict_find(&world->region, awaited, key_number_as_string(&key));
    vector_clear(&world->region, wait_queue);
    arena_give(&world->region, (ref)row->value, sizeof *wait_queue);
    dict_remove(&world->region, awaited, row);
    if (awaited->rows.count == 0)
        dict_clear(&world->region, awaited);
}

void awaited_touched(struct world *world, uint32_t id, uint32_t key)
{
    struct vector *came = &visitors_of(world, id)->came;
    if (awaited_by(world, id, key) == NULL)
        return;
    for (uint32_t i = 0; i < came->count; i++)
        if (*(uint32_t *)vector_at(&world->region, came, i) == key)
            return;
    uint32_t *row = vector_push(&world->region, came, sizeof *row);
    if (row != NULL)
        *row = key;
}

/* Marks every key with blocked clients as ready after a flush, which unblocks the readers of
 * consumer groups. */
void awaited_flushed(struct world *world, uint32_t id)
{
    struct region *region = &world->region;
    struct visitors *visitors = visitors_of(world, id);
    for (uint32_t i = 0; i < visitors->awaited.rows.count; i++) {
        uint32_t *row = vector_push(region, &visitors->came, sizeof *row);
        if (row != NULL)
            memcpy(row, dict_word(region, dict_at(region, &visitors->awaited, i)).at, sizeof *row);
    }
}
