/*
 * The CPU time of freeing keys (emptyData in db.c, and lazyfree.c of Redis 7.0).
 *
 * The times were fitted to TRUTH redis.flush-time.1, on a core of half the default speed.
 */
#include "sim/redis/lazyfree.h"

#include "sim/redis/store_state.h"

#define FREE_KEY_NS     250u
#define FREE_BYTE_PS    130u
#define FREE_ELEMENT_NS 140u
/* In a keyspace beyond the CPU's caches, each key also waits for main memory. */
#define FREE_CACHED_KEYS   40000u
#define FREE_CACHE_MISS_NS 160u

uint64_t lazyfree_elements_ns(const struct world *world, const struct keyspace *keys,
                              const struct key_row *row)
{
    const struct object *object = row->holds != 0 ? key_object(world, keys, row) : NULL;
    if (object == NULL || !object->large)
        return 0;
    /* Lists and streams pack many elements into each node, so they are freed at once. */
    const bool is_hash_table =
        object->type == OBJECT_SET || object->type == OBJECT_ZSET || object->type == OBJECT_HASH;
    return is_hash_table ? (uint64_t)object_count(object) * FREE_ELEMENT_NS : 0;
}

uint64_t lazyfree_keys_ns(uint64_t count)
{
    const uint64_t uncached = count > FREE_CACHED_KEYS ? count - FREE_CACHED_KEYS : 0;
    return count * FREE_KEY_NS + uncached * FREE_CACHE_MISS_NS;
}

uint64_t lazyfree_keyspace_ns(const struct world *world, const struct keyspace *keys)
{
    uint64_t cost_ns = lazyfree_keys_ns(keys->keys) + keys->data_bytes * FREE_BYTE_PS / 1000;
    const struct key_row *row;
    for (uint32_t key = UINT32_MAX; (row = key_next(world, keys, &key)) != NULL;)
        cost_ns += lazyfree_elements_ns(world, keys, row);
    return cost_ns;
}

bool lazyfree_is_lazy_flush(const struct world *world, uint32_t id, enum flush_mode mode)
{
    if (mode == FLUSH_DEFAULT)
        return parameter_get(world, id, STORE_LAZY_USER_FLUSH) != 0;
    return mode == FLUSH_ASYNC;
}

uint64_t lazyfree_schedule(struct world *world, uint32_t id, uint64_t cost_ns, bool is_lazy)
{
    if (!is_lazy || cost_ns == 0)
        return cost_ns;
    cpu_run(world, id, cost_ns, EVENT_LAZY_FREED, NULL);
    return 0;
}
