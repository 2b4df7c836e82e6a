/* The table of what is locked, and the lists of claims at each entry. */
#include "sim/sql/lock_queue.h"

#define BUCKETS_FIRST 16u

struct locker *locker_need(const struct lock_set *set, uint32_t session)
{
    while (set->locks->lockers.count <= session)
        if (vector_push(set->region, &set->locks->lockers, sizeof(struct locker)) == NULL)
            return NULL;
    return locker_at(set, session);
}

static uint32_t *bucket_of(const struct lock_set *set, uint32_t table, uint64_t key)
{
    uint64_t mixed = (key ^ (uint64_t)table << 40) * 0x9E3779B97F4A7C15u;
    uint32_t *buckets = arena_at(set->region, set->locks->buckets);
    return &buckets[(mixed >> 32) & (set->locks->bucket_count - 1)];
}

static void bucket_enter(const struct lock_set *set, uint32_t thing)
{
    struct lock_thing *entry = thing_at(set, thing);
    uint32_t *bucket = bucket_of(set, entry->table, entry->key);
    entry->next = *bucket;
    *bucket = thing;
}

static bool buckets_grow(const struct lock_set *set)
{
    struct locks *locks = set->locks;
    uint32_t old_count = locks->bucket_count, count = old_count ? old_count * 2 : BUCKETS_FIRST;
    ref old = locks->buckets, at = arena_take(set->region, (uint64_t)count * sizeof(uint32_t));
    if (at == 0)
        return false;
    locks->buckets = at;
    locks->bucket_count = count;
    for (uint32_t i = 0; i < old_count; i++)
        for (uint32_t thing = ((uint32_t *)arena_at(set->region, old))[i], next; thing != 0;
             thing = next) {
            next = thing_at(set, thing)->next;
            bucket_enter(set, thing);
        }
    if (old != 0)
        arena_give(set->region, old, (uint64_t)old_count * sizeof(uint32_t));
    return true;
}

uint32_t thing_find(const struct lock_set *set, uint32_t table, uint64_t key)
{
    uint32_t thing = set->locks->bucket_count != 0 ? *bucket_of(set, table, key) : 0;
    while (thing != 0 && (thing_at(set, thing)->table != table || thing_at(set, thing)->key != key))
        thing = thing_at(set, thing)->next;
    return thing;
}

uint32_t thing_need(const struct lock_set *set, uint32_t table, uint64_t key)
{
    struct locks *locks = set->locks;
    uint32_t thing = thing_find(set, table, key);
    if (thing != 0 || (locks->thing_count == locks->bucket_count && !buckets_grow(set)))
        return thing;
    thing = rows_take(set->region, &locks->things, sizeof(struct lock_thing));
    if (thing == 0)
        return 0;
    thing_at(set, thing)->table = table;
    thing_at(set, thing)->key = key;
    bucket_enter(set, thing);
    locks->thing_count++;
    return thing;
}

void thing_drop(const struct lock_set *set, uint32_t thing)
{
    const struct lock_thing *entry = thing_at(set, thing);
    uint32_t *link = bucket_of(set, entry->table, entry->key);
    while (*link != thing)
        link = &thing_at(set, *link)->next;
    *link = entry->next;
    rows_give(set->region, &set->locks->things, sizeof(struct lock_thing), thing);
    set->locks->thing_count--;
}

void things_clear(const struct lock_set *set)
{
    struct locks *locks = set->locks;
    if (locks->buckets != 0)
        arena_give(set->region, locks->buckets, (uint64_t)locks->bucket_count * sizeof(uint32_t));
    locks->buckets = locks->bucket_count = locks->thing_count = 0;
    rows_clear(set->region, &locks->things, sizeof(struct lock_thing));
    rows_clear(set->region, &locks->claims, sizeof(struct claim));
}

bool claim_fits(const struct lock_set *set, uint32_t claim)
{
    uint32_t holder = thing_at(set, claim_at(set, claim)->thing)->holders.first;
    return holder == 0 ||
           (claim_is_shared(claim_at(set, claim)) && claim_is_shared(claim_at(set, holder)));
}

void claim_insert(const struct lock_set *set, struct claim_list *list, uint32_t claim,
                  uint32_t before)
{
    uint32_t *back = before != 0 ? &claim_at(set, before)->before : &list->last;
    claim_at(set, claim)->next = before;
    claim_at(set, claim)->before = *back;
    *(*back != 0 ? &claim_at(set, *back)->next : &list->first) = claim;
    *back = claim;
    list->count++;
}

void claim_remove(const struct lock_set *set, struct claim_list *list, uint32_t claim)
{
    const struct claim *entry = claim_at(set, claim);
    *(entry->before != 0 ? &claim_at(set, entry->before)->next : &list->first) = entry->next;
    *(entry->next != 0 ? &claim_at(set, entry->next)->before : &list->last) = entry->before;
    list->count--;
}

uint32_t lock_blockers(const struct lock_set *set, uint32_t session, uint32_t *sessions,
                       uint32_t room)
{
    const struct locker *locker = locker_at(set, session);
    uint32_t count = 0;
    if (locker == NULL || locker->wanted == 0)
        return 0;
    const struct claim *wanted = claim_at(set, locker->wanted);
    const struct lock_thing *thing = thing_at(set, wanted->thing);
    /* Only the first in line for a row waits for its holder; it has the tuple's lock, for which
     * the others wait. */
    bool behind = wanted->mode == LOCK_ROW && thing->waiters.first != locker->wanted;
    uint32_t claim = behind || claim_fits(set, locker->wanted) ? 0 : thing->holders.first;
    for (; claim != 0 && count < room; claim = claim_at(set, claim)->next)
        sessions[count++] = claim_at(set, claim)->session;
    if (claim_is_shared(wanted) && room > count + thing->unshared)
        room = count + thing->unshared; /* behind the last of these nobody is in its way */
    for (claim = thing->waiters.first; claim != locker->wanted && count < room;
         claim = claim_at(set, claim)->next)
        if (!claim_is_shared(wanted) || !claim_is_shared(claim_at(set, claim)))
            sessions[count++] = claim_at(set, claim)->session;
    return count;
}
