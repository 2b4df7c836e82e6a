/*
 * An open-addressing hash table of the last acknowledged write to each row that a component has
 * written.
 */
#include "sim/pool/pool_state.h"

#define LAST_WRITES_INITIAL_SLOTS 64u

struct written {
    uint64_t key;
    uint64_t write; /* 0 marks a free slot. */
};

static struct written *find_last_write_slot(const struct world *world, ref table, uint32_t limit,
                                            uint64_t key)
{
    struct written *rows = arena_at(&world->region, table);
    uint32_t i = (uint32_t)(key * 0x9E3779B97F4A7C15u >> 32) & (limit - 1);
    while (rows[i].write != 0 && rows[i].key != key)
        i = (i + 1) & (limit - 1);
    return &rows[i];
}

static bool grow_last_writes(struct world *world, struct pools *pools)
{
    uint32_t limit =
        pools->written_limit != 0 ? 2 * pools->written_limit : LAST_WRITES_INITIAL_SLOTS;
    uint32_t count = pools->written_count;
    ref table = arena_take(&world->region, (uint64_t)limit * sizeof(struct written));
    if (table == 0)
        return false; /* The region is full, so the simulation stops. */
    const struct written *old = arena_at(&world->region, pools->written);
    for (uint32_t i = 0; i < pools->written_limit; i++)
        if (old[i].write != 0)
            *find_last_write_slot(world, table, limit, old[i].key) = old[i];
    written_forget(world, pools);
    pools->written = table;
    pools->written_limit = limit;
    pools->written_count = count;
    return true;
}

void written_put(struct world *world, struct pools *pools, uint64_t key, uint64_t write)
{
    if (write == 0 ||
        (2 * pools->written_count >= pools->written_limit && !grow_last_writes(world, pools)))
        return;
    struct written *row = find_last_write_slot(world, pools->written, pools->written_limit, key);
    pools->written_count += row->write == 0;
    *row = (struct written){key, write};
}

uint64_t written_get(const struct world *world, const struct pools *pools, uint64_t key)
{
    return pools->written != 0
               ? find_last_write_slot(world, pools->written, pools->written_limit, key)->write
               : 0;
}

void written_forget(struct world *world, struct pools *pools)
{
    if (pools->written != 0)
        arena_give(&world->region, pools->written,
                   (uint64_t)pools->written_limit * sizeof(struct written));
    pools->written = 0;
    pools->written_limit = pools->written_count = 0;
}
