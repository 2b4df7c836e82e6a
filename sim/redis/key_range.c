/*
 * The counted range of a keyspace: the keys k:0 to k:N-1, which one journal entry creates.
 *
 * They count in every total, but a key gets a row only when something needs it.  From then on the
 * row alone says whether the key exists, so a deleted key differs from an untouched one.
 */
#include "sim/engine/minmax.h"
#include "sim/redis/session_keys.h"

#define LISTED_KEYS_MAX 1000000u

struct key_sizes key_range_sizes(uint32_t count, uint32_t value_bytes)
{
    struct key_sizes total = {0};
    uint32_t name_bytes = sizeof "k:0" - 1;
    for (uint64_t first = 0, end = 10; first < count; first = end, end *= 10, name_bytes++) {
        const struct key_sizes per_key = plain_key_sizes(name_bytes, value_bytes);
        const uint64_t keys = min_u64(end, count) - first;
        total.data_bytes += keys * per_key.data_bytes;
        total.rdb_bytes += keys * per_key.rdb_bytes;
        total.aof_bytes += keys * per_key.aof_bytes;
    }
    return total;
}

void key_range_fill_row(struct world *world, struct keyspace *keys, struct key_row *row,
                        uint32_t key)
{
    const struct key_range *range = &keys->range;
    if (key >= range->count)
        return;
    row->holds = range->position;
    row->use = range->use;
    if (range->rowless_sessions != 0)
        session_keys_fill_row(world, keys, row, key);
}

void key_range_apply(struct world *world, struct keyspace *keys, uint32_t position)
{
    const struct journal_entry *entry = journal_entry(world, position);
    struct key_sizes sizes = key_range_sizes(entry->key, entry->value_bytes);
    struct key_row *row;
    keys->range = (struct key_range){
        .position = position, .count = entry->key, .value_bytes = entry->value_bytes};
    if (position == journal_get_sessions(world)->position) {
        sizes = session_keys_sizes(entry->key, entry->value_bytes);
        keys->range.rowless_sessions = entry->key;
        keys->expires += entry->key;
    }

    for (uint32_t key = UINT32_MAX; (row = key_next(world, keys, &key)) != NULL;)
        key_range_fill_row(world, keys, row, key);
    keys->keys += entry->key;
    keys->data_bytes += sizes.data_bytes;
    keys->rdb_bytes += sizes.rdb_bytes;
    keys->aof_bytes += sizes.aof_bytes;
    keys->reach[FAMILY_K] =
        (uint32_t)max_u64(keys->reach[FAMILY_K], ((entry->key - 1) / KEY_REACH + 1) * KEY_REACH);
    keyspace_settle(keys);
}

bool key_range_create_rows(struct world *world, struct keyspace *keys)
{
    if (keys->range.count > LISTED_KEYS_MAX)
        return false;
    for (uint32_t key = 0; key < keys->range.count; key += KEY_BLOCK_ROWS)
        key_need(world, keys, key);
    return true;
}
