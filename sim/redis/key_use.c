/*
 * Access tracking for eviction: when a key was last used or, under an LFU policy, how often.
 *
 * Redis keeps both in the same 24 bits of an object (evict.c, object.c of 7.0.15), and a key's row
 * also has one field for both. After a policy change, the old contents are interpreted the new way
 * until the key is used again.
 */
#include "sim/redis/key_use.h"

#define COUNTER_BITS        8u
#define LFU_COUNTER_MAX     255u
#define LFU_COUNTER_INITIAL 5u /* LFU_INIT_VAL, which keeps a new key from being evicted first. */
#define LFU_MINUTES_MAX     65535u
#define LRU_SECONDS_MAX     0xffffffu /* LRU_CLOCK_MAX */

/* The simulation starts at second 0. The minute clock starts far from that, just as a real
 * clock's minutes are far from any LRU time that is misread as minutes. */
#define MINUTE_CLOCK_OFFSET 32768u

bool policy_counts_uses(uint64_t policy)
{
    return policy == POLICY_ALLKEYS_LFU || policy == POLICY_VOLATILE_LFU;
}

static bool uses_lfu(const struct world *world, uint32_t id)
{
    return policy_counts_uses(parameter_get(world, id, STORE_MAXMEMORY_POLICY));
}

static uint32_t minute_now(const struct world *world)
{
    return (uint32_t)(clock_s(world) / 60 + MINUTE_CLOCK_OFFSET) & LFU_MINUTES_MAX;
}

static void set_key_use_bits(struct key_row *row, uint32_t use)
{
    row->use = (row->use & KEY_FLAGS) | use << KEY_USE_SHIFT;
}

static void set_lfu_counter(const struct world *world, struct key_row *row, uint32_t counter)
{
    set_key_use_bits(row, minute_now(world) << COUNTER_BITS | counter);
}

uint32_t key_idle_s(const struct world *world, const struct key_row *row)
{
    uint32_t now = (uint32_t)clock_s(world), last_used = row->use >> KEY_USE_SHIFT;
    return now >= last_used ? now - last_used : now + LRU_SECONDS_MAX - last_used;
}

uint32_t key_frequency(const struct world *world, uint32_t id, const struct key_row *row)
{
    uint32_t use = row->use >> KEY_USE_SHIFT, counter = use & LFU_COUNTER_MAX;
    uint32_t last_minute = use >> COUNTER_BITS & LFU_MINUTES_MAX, now = minute_now(world);
    uint64_t minutes = now >= last_minute ? now - last_minute : LFU_MINUTES_MAX - last_minute + now;
    uint64_t decay = parameter_get(world, id, STORE_LFU_DECAY_TIME);
    uint64_t decrement = decay == 0 ? 0 : minutes / decay;
    return decrement > counter ? 0 : counter - (uint32_t)decrement;
}

/* The higher the counter, the less likely an access is to increment it. */
static COLD void increment_lfu_counter(struct world *world, uint32_t id, struct key_row *row)
{
    uint32_t counter = key_frequency(world, id, row);
    uint64_t above = counter > LFU_COUNTER_INITIAL ? counter - LFU_COUNTER_INITIAL : 0;
    uint64_t one_in = above * parameter_get(world, id, STORE_LFU_LOG_FACTOR) + 1;
    if (counter < LFU_COUNTER_MAX && stream_below(&store_at(world, id)->sampling, one_in) == 0)
        counter++;
    set_lfu_counter(world, row, counter);
}

void key_used(struct world *world, uint32_t id, struct key_row *row)
{
    if (child_active(world, id))
        return;
    if (uses_lfu(world, id))
        increment_lfu_counter(world, id, row);
    else
        set_key_use_bits(row, (uint32_t)clock_s(world));
}

void key_use_inherit(struct key_row *row, uint32_t use)
{
    set_key_use_bits(row, use >> KEY_USE_SHIFT);
}

/* A command from the table has recorded its access when it looked the key up. Any other write
 * accesses its key once, however many entries it creates. */
static bool is_access_recorded(const struct world *world, uint32_t id, uint32_t position)
{
    if (store_at(world, id)->asked.command != 0)
        return true;
    if (position < 2)
        return false;
    const struct journal_entry *previous = journal_entry(world, position - 1);
    return (previous->flags & ENTRY_MORE) != 0 &&
           previous->key == journal_entry(world, position)->key;
}

void key_written(struct world *world, uint32_t id, struct key_row *row, uint32_t position,
                 bool existed)
{
    if (!uses_lfu(world, id))
        set_key_use_bits(row, (uint32_t)clock_s(world));
    else if (!existed)
        set_lfu_counter(world, row, LFU_COUNTER_INITIAL);
    else if (!is_access_recorded(world, id, position))
        key_used(world, id, row);
}

void key_time_written(struct world *world, uint32_t id, struct key_row *row, uint32_t position)
{
    if (row != NULL && !is_access_recorded(world, id, position))
        key_used(world, id, row);
}

void keys_loaded(struct world *world, uint32_t id)
{
    struct key_row *row;
    struct key_row untouched = {0};
    if (!uses_lfu(world, id))
        return;
    set_lfu_counter(world, &untouched, LFU_COUNTER_INITIAL);
    store_at(world, id)->keys.range.use = untouched.use;
    for (uint32_t key = UINT32_MAX;
         (row = key_next(world, &store_at(world, id)->keys, &key)) != NULL;)
        set_lfu_counter(world, row, LFU_COUNTER_INITIAL);
}
