/*
 * Models the destination cache of Spring's simple STOMP broker. Spring evicts the destination that
 * was cached first, however often it has been used since.
 */
#include "sim/server/server_state.h"

struct cache_entry {
    uint32_t next;
    uint32_t audience, first_user;
    uint32_t unused;
};

static struct cache_entry *entry_at(const struct world *world, const struct broker_cache *cache,
                                    uint32_t entry)
{
    return rows_at(&world->region, &cache->entries, sizeof(struct cache_entry), entry);
}

static struct row_links entry_links(const struct world *world, const struct broker_cache *cache)
{
    return ROW_LINKS(struct cache_entry, next, entry_at(world, cache, 1));
}

static void evict_oldest(struct world *world, struct broker_cache *cache)
{
    const uint32_t entry = row_queue_pop(entry_links(world, cache), &cache->order);
    const struct cache_entry *oldest = entry_at(world, cache, entry);
    *connected_users_entry(world, &cache->rooms, oldest->audience, oldest->first_user) = 0;
    rows_give(&world->region, &cache->entries, sizeof(struct cache_entry), entry);
    cache->count--;
}

bool broker_cache_add(struct world *world, struct broker_cache *cache, struct ws_who room,
                      uint64_t max_rooms)
{
    const uint32_t audience = connected_users_need(world, &cache->rooms, room);
    if (audience == 0 || *connected_users_entry(world, &cache->rooms, audience, room.number) != 0)
        return false;
    const uint32_t entry = rows_take(&world->region, &cache->entries, sizeof(struct cache_entry));
    if (entry == 0)
        return false; /* The region is full, so the simulation stops. */
    *connected_users_entry(world, &cache->rooms, audience, room.number) = 1;
    *entry_at(world, cache, entry) =
        (struct cache_entry){.audience = audience, .first_user = room.number};
    row_queue_push(entry_links(world, cache), &cache->order, entry);
    cache->count++;
    while (cache->count > max_rooms)
        evict_oldest(world, cache);
    return true;
}

void broker_cache_clear(struct world *world, struct broker_cache *cache)
{
    audiences_clear(world, &cache->rooms);
    rows_clear(&world->region, &cache->entries, sizeof(struct cache_entry));
    cache->order = (struct row_list){0, 0};
    cache->count = 0;
}
