/*
 * An open-addressing hash table of the last acknowledged write to each row that a component has
 * written.
 */
#include "sim/pool/pool_state.h"

#define LAST_WRITES_INITIAL_SLOTS 64u

struct last_write {
    uint64_t key;
    uint64_t write; /* 0 marks a free slot. */
};

static struct last_write *find_last_write_slot(const struct world *world, ref table,
                                               uint32_t capacity, uint64_t key)
{
    struct last_write *slots = arena_at(&world->region, table);
    uint32_t i = (uint32_t)(key * 0x9E3779B97F4A7C15u >> 32) & (capacity - 1);
    while (slots[i].write != 0 && slots[i].key != key)
        i = (i + 1) & (capacity - 1);
    return &slots[i];
}

static bool grow_last_writes(struct world *world, struct pools *pools)
{
    uint32_t capacity =
        pools->last_writes_limit != 0 ? 2 * pools->last_writes_limit : LAST_WRITES_INITIAL_SLOTS;
    uint32_t count = pools->last_writes_count;
    ref table = arena_take(&world->region, (uint64_t)capacity * sizeof(struct last_write));
    if (table == 0)
        return false; /* The region is full, so the simulation stops. */
    const struct last_write *old = arena_at(&world->region, pools->last_writes);
    for (uint32_t i = 0; i < pools->last_writes_limit; i++)
        if (old[i].write != 0)
            *find_last_write_slot(world, table, capacity, old[i].key) = old[i];
    last_writes_clear(world, pools);
    pools->last_writes = table;
    pools->last_writes_limit = capacity;
    pools->last_writes_count = count;
    return true;
}

void last_writes_put(struct world *world, struct pools *pools, uint64_t key, uint64_t write)
{
    if (write == 0 || (2 * pools->last_writes_count >= pools->last_writes_limit &&
                       !grow_last_writes(world, pools)))
        return;
    struct last_write *slot =
        find_last_write_slot(world, pools->last_writes, pools->last_writes_limit, key);
    pools->last_writes_count += slot->write == 0;
    *slot = (struct last_write){key, write};
}

uint64_t last_writes_get(const struct world *world, const struct pools *pools, uint64_t key)
{
    return pools->last_writes != 0
               ? find_last_write_slot(world, pools->last_writes, pools->last_writes_limit, key)
                     ->write
               : 0;
}

void last_writes_clear(struct world *world, struct pools *pools)
{
    if (pools->last_writes != 0)
        arena_give(&world->region, pools->last_writes,
                   (uint64_t)pools->last_writes_limit * sizeof(struct last_write));
    pools->last_writes = 0;
    pools->last_writes_limit = pools->last_writes_count = 0;
}
