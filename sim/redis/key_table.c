/*
 * The hash table that finds a keyspace's rows by key number.
 *
 * With many Redis servers, each has only a few of the simulation's keys. Rows are therefore found
 * by hash, in blocks of four, so that memory grows with the keys that a server has. Clients write
 * keys in sequence, so consecutive blocks are kept close together in the index as well.
 */
#include "sim/redis/keyspace.h"

#define KEY_INDEX_INITIAL_SLOTS 64u
#define KEY_DRAW_ATTEMPTS_MAX   64u

static struct key_slot *slots_of(const struct world *world, const struct keyspace *keys)
{
    return arena_at(&world->region, keys->index);
}

/* Returns the slot of a block, or the free slot where it belongs. */
static uint32_t find_slot(const struct world *world, const struct keyspace *keys, uint32_t block)
{
    const struct key_slot *slots = slots_of(world, keys);
    uint32_t mask = keys->index_count - 1;
    uint32_t mixed = (block >> 3) * 2654435769u;
    uint32_t index = ((mixed ^ mixed >> 15) << 3 | ((block ^ mixed >> 29) & 7u)) & mask;
    while (slots[index].place != 0 && slots[index].block != block)
        index = (index + 1) & mask;
    return index;
}

static struct key_row *row_at(const struct world *world, const struct keyspace *keys,
                              uint32_t block_index, uint32_t key)
{
    uint32_t row = (block_index - 1) * KEY_BLOCK_ROWS + key % KEY_BLOCK_ROWS;
    const ref *chunk =
        vector_at_sized(&world->region, &keys->chunks, row / KEY_CHUNK_ROWS, sizeof(ref));
    return (struct key_row *)arena_at(&world->region, *chunk) + row % KEY_CHUNK_ROWS;
}

struct key_row *key_row(const struct world *world, const struct keyspace *keys, uint32_t key)
{
    uint32_t block = key >> KEY_BLOCK_SHIFT, block_index = 0;
    if (block == keys->last.block)
        block_index = keys->last.place;
    if (block_index == 0 && keys->index_count != 0)
        block_index = slots_of(world, keys)[find_slot(world, keys, block)].place;
    return block_index == 0 ? NULL : row_at(world, keys, block_index, key);
}

static COLD bool grow_index(struct world *world, struct keyspace *keys)
{
    struct keyspace old = *keys;
    uint32_t count = old.index_count == 0 ? KEY_INDEX_INITIAL_SLOTS : old.index_count * 2;
    ref slots = arena_take(&world->region, (uint64_t)count * sizeof(struct key_slot));
    if (slots == 0)
        return false;
    keys->index = slots;
    keys->index_count = count;
    for (uint32_t i = 0; i < old.index_count; i++) {
        struct key_slot slot = slots_of(world, &old)[i];
        if (slot.place != 0)
            slots_of(world, keys)[find_slot(world, keys, slot.block)] = slot;
    }
    if (old.index_count != 0)
        arena_give(&world->region, old.index, (uint64_t)old.index_count * sizeof(struct key_slot));
    return true;
}

static COLD bool add_chunk(struct world *world, struct keyspace *keys)
{
    ref chunk = arena_take(&world->region, KEY_CHUNK_BYTES);
    ref *slot = vector_push(&world->region, &keys->chunks, sizeof(ref));
    if (chunk == 0 || slot == NULL)
        return false;
    *slot = chunk;
    return true;
}

/* Returns the block's slot, allocating its rows if necessary. The slot's `place` is 0 if the
 * region is full. */
static struct key_slot ensure_key_block(struct world *world, struct keyspace *keys, uint32_t block)
{
    uint32_t index = keys->index_count == 0 ? 0 : find_slot(world, keys, block);
    if (keys->index_count != 0 && slots_of(world, keys)[index].place != 0)
        return slots_of(world, keys)[index];
    if (keys->blocks >= keys->index_count / 4 * 3) {
        if (!grow_index(world, keys))
            return (struct key_slot){0};
        index = find_slot(world, keys, block);
    }
    if (keys->blocks % (KEY_CHUNK_ROWS / KEY_BLOCK_ROWS) == 0 && !add_chunk(world, keys))
        return (struct key_slot){0};
    keys->blocks++;
    for (uint32_t key = block << KEY_BLOCK_SHIFT;
         key < keys->range.count && key >> KEY_BLOCK_SHIFT == block; key++)
        key_range_fill_row(world, keys, row_at(world, keys, keys->blocks, key), key);
    return slots_of(world, keys)[index] = (struct key_slot){block, keys->blocks};
}

static COLD void select_key_block(struct world *world, struct keyspace *keys, uint32_t key)
{
    keys->last = ensure_key_block(world, keys, key >> KEY_BLOCK_SHIFT);
    uint32_t *reach = &keys->reach[key >> KEY_FAMILY_SHIFT];
    if ((key & KEY_NUMBER_MASK) >= *reach)
        *reach = ((key & KEY_NUMBER_MASK) / KEY_REACH + 1) * KEY_REACH;
}

struct key_row *key_need(struct world *world, struct keyspace *keys, uint32_t key)
{
    if (key >> KEY_BLOCK_SHIFT != keys->last.block || keys->last.place == 0)
        select_key_block(world, keys, key);
    return keys->last.place == 0 ? NULL : row_at(world, keys, keys->last.place, key);
}

struct key_row *key_next(const struct world *world, const struct keyspace *keys, uint32_t *key)
{
    if (keys->index_count == 0)
        return NULL;
    const struct key_slot *slots = slots_of(world, keys);
    uint32_t next = *key == UINT32_MAX ? 0 : *key + 1, index = 0;
    if (next % KEY_BLOCK_ROWS != 0)
        return key_row(world, keys, *key = next);
    if (*key != UINT32_MAX)
        index = find_slot(world, keys, *key >> KEY_BLOCK_SHIFT) + 1;
    while (index < keys->index_count && slots[index].place == 0)
        index++;
    if (index == keys->index_count)
        return NULL;
    *key = slots[index].block << KEY_BLOCK_SHIFT;
    return row_at(world, keys, slots[index].place, *key);
}

uint32_t key_draw(const struct world *world, const struct keyspace *keys, struct stream *stream)
{
    for (unsigned i = 0; i < KEY_DRAW_ATTEMPTS_MAX && keys->index_count != 0; i++) {
        uint64_t random_row = stream_below(stream, (uint64_t)keys->index_count * KEY_BLOCK_ROWS);
        struct key_slot slot = slots_of(world, keys)[random_row / KEY_BLOCK_ROWS];
        uint32_t key = slot.block << KEY_BLOCK_SHIFT | (uint32_t)(random_row % KEY_BLOCK_ROWS);
        if (slot.place != 0 && row_at(world, keys, slot.place, key)->holds != 0)
            return key;
    }
    return UINT32_MAX;
}

void keyspace_release(struct world *world, struct keyspace *keys)
{
    for (uint32_t i = 0; i < keys->chunks.count; i++)
        arena_give(&world->region, *(ref *)vector_at(&world->region, &keys->chunks, i),
                   KEY_CHUNK_BYTES);
    vector_clear(&world->region, &keys->chunks);
    extras_clear(world, keys);
    if (keys->index_count != 0)
        arena_give(&world->region, keys->index,
                   (uint64_t)keys->index_count * sizeof(struct key_slot));
    keys->index_count = keys->blocks = 0;
    keys->last = (struct key_slot){0};
}
