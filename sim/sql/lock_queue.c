/* Implements the hash table of locked objects, and each object's lists of holders and waiters. */
#include "sim/sql/lock_queue.h"

#define INITIAL_BUCKETS 16u

#define EXCLUSIVE  MODE_BIT(LOCK_EXCLUSIVE)
#define ANY_DDL    (EXCLUSIVE | MODE_BIT(LOCK_UPGRADABLE) | MODE_BIT(LOCK_NO_WRITE))
#define ANY_WRITER (MODE_BIT(LOCK_ROW) | MODE_BIT(LOCK_NO_KEY))
#define ANY_READER (MODE_BIT(LOCK_SHARED) | MODE_BIT(LOCK_KEY_SHARED))
const uint16_t lock_conflicts[LOCK_MODES] = {[LOCK_READ] = EXCLUSIVE,
                                             [LOCK_WRITE] = EXCLUSIVE | MODE_BIT(LOCK_NO_WRITE) |
                                                            MODE_BIT(LOCK_READ_ONLY),
                                             [LOCK_EXCLUSIVE] = UINT8_MAX,
                                             [LOCK_ROW] = ANY_WRITER | ANY_READER,
                                             [LOCK_UPGRADABLE] = ANY_DDL,
                                             [LOCK_NO_WRITE] = ANY_DDL | MODE_BIT(LOCK_WRITE),
                                             [LOCK_READ_ONLY] = EXCLUSIVE | MODE_BIT(LOCK_WRITE),
                                             [LOCK_SHARED] = ANY_WRITER,
                                             [LOCK_INSERT] = MODE_BIT(LOCK_GAP),
                                             [LOCK_KEY_SHARED] = MODE_BIT(LOCK_ROW),
                                             [LOCK_NO_KEY] = ANY_WRITER | MODE_BIT(LOCK_SHARED)};

struct locker *locker_ensure(const struct lock_set *set, uint32_t session)
{
    if (!vector_reach(set->region, &set->locks->lockers, session, sizeof(struct locker)))
        return NULL;
    return locker_at(set, session);
}

static uint32_t *bucket_of(const struct lock_set *set, uint32_t table, uint64_t key, uint32_t row)
{
    uint64_t mixed = (key ^ (uint64_t)table << 40 ^ (uint64_t)row << 20) * 0x9E3779B97F4A7C15u;
    uint32_t *buckets = arena_at(set->region, set->locks->buckets);
    return &buckets[(mixed >> 32) & (set->locks->bucket_count - 1)];
}

static void bucket_insert(const struct lock_set *set, uint32_t object)
{
    struct lock_object *entry = lock_object_at(set, object);
    uint32_t *bucket = bucket_of(set, entry->table, entry->key, entry->row);
    entry->next = *bucket;
    *bucket = object;
}

static bool grow_buckets(const struct lock_set *set)
{
    struct locks *locks = set->locks;
    uint32_t old_count = locks->bucket_count, count = old_count ? old_count * 2 : INITIAL_BUCKETS;
    ref old = locks->buckets, at = arena_take(set->region, (uint64_t)count * sizeof(uint32_t));
    if (at == 0)
        return false;
    locks->buckets = at;
    locks->bucket_count = count;
    for (uint32_t i = 0; i < old_count; i++)
        for (uint32_t object = ((uint32_t *)arena_at(set->region, old))[i], next; object != 0;
             object = next) {
            next = lock_object_at(set, object)->next;
            bucket_insert(set, object);
        }
    if (old != 0)
        arena_give(set->region, old, (uint64_t)old_count * sizeof(uint32_t));
    return true;
}

uint32_t lock_object_find(const struct lock_set *set, uint32_t table, uint64_t key, uint32_t row)
{
    uint32_t object = set->locks->bucket_count != 0 ? *bucket_of(set, table, key, row) : 0;
    while (object != 0 &&
           (lock_object_at(set, object)->table != table ||
            lock_object_at(set, object)->key != key || lock_object_at(set, object)->row != row))
        object = lock_object_at(set, object)->next;
    return object;
}

uint32_t lock_object_ensure(const struct lock_set *set, uint32_t table, uint64_t key, uint32_t row)
{
    struct locks *locks = set->locks;
    uint32_t object = lock_object_find(set, table, key, row);
    if (object != 0 || (locks->object_count == locks->bucket_count && !grow_buckets(set)))
        return object;
    object = rows_take(set->region, &locks->objects, sizeof(struct lock_object));
    if (object == 0)
        return 0;
    lock_object_at(set, object)->table = table;
    lock_object_at(set, object)->key = key;
    lock_object_at(set, object)->row = row;
    bucket_insert(set, object);
    locks->object_count++;
    return object;
}

void lock_object_drop(const struct lock_set *set, uint32_t object)
{
    const struct lock_object *entry = lock_object_at(set, object);
    uint32_t *link = bucket_of(set, entry->table, entry->key, entry->row);
    while (*link != object)
        link = &lock_object_at(set, *link)->next;
    *link = entry->next;
    set->locks->scans -= entry->row == LOCK_ALL_ROWS;
    rows_give(set->region, &set->locks->objects, sizeof(struct lock_object), object);
    set->locks->object_count--;
}

void lock_objects_clear(const struct lock_set *set)
{
    struct locks *locks = set->locks;
    if (locks->buckets != 0)
        arena_give(set->region, locks->buckets, (uint64_t)locks->bucket_count * sizeof(uint32_t));
    locks->buckets = locks->bucket_count = locks->object_count = locks->scans = 0;
    rows_clear(set->region, &locks->objects, sizeof(struct lock_object));
    rows_clear(set->region, &locks->claims, sizeof(struct claim));
}

uint32_t modes_held(const struct lock_set *set, uint32_t session, uint32_t object)
{
    const struct lock_object *entry = lock_object_at(set, object);
    uint32_t modes = 0;
    if (entry->row != 0) {
        for (uint32_t c = entry->holders.first; c != 0; c = claim_at(set, c)->next)
            modes |= claim_at(set, c)->session == session ? MODE_BIT(claim_at(set, c)->mode) : 0;
        return modes;
    }
    for (uint32_t c = locker_at(set, session)->tables; c != 0; c = claim_at(set, c)->next_held)
        modes |= claim_at(set, c)->object == object ? MODE_BIT(claim_at(set, c)->mode) : 0;
    return modes;
}

/* Returns a claim that blocks this one, or 0. */
static uint32_t find_blocking_holder(const struct lock_set *set, const struct claim *request,
                                     uint32_t modes)
{
    const struct claim_list *holders = &lock_object_at(set, request->object)->holders;
    uint32_t claim = (holders->modes & modes) != 0 ? holders->first : 0;
    while (claim != 0 && !claim_blocks(claim_at(set, claim), request, modes))
        claim = claim_at(set, claim)->next;
    return claim;
}

bool claim_is_compatible(const struct lock_set *set, const struct claim *entry)
{
    if (entry->mode == LOCK_INSERT)
        return find_blocking_holder(set, entry, MODE_BIT(LOCK_GAP)) == 0;
    const struct claim_list *holders = &lock_object_at(set, entry->object)->holders;
    const uint32_t conflicts = holders->modes & lock_conflicts[entry->mode];
    const uint32_t own_modes = conflicts != 0 ? modes_held(set, entry->session, entry->object) : 0;
    for (unsigned mode = LOCK_READ; conflicts >> mode != 0; mode++)
        if ((conflicts & MODE_BIT(mode)) != 0 &&
            holders->by_mode[mode % MODE_COUNTERS] > (own_modes >> mode & 1))
            return false;
    return true;
}

uint32_t modes_awaited(const struct lock_set *set, const struct claim *request)
{
    const struct lock_object *object = lock_object_at(set, request->object);
    uint32_t modes = object->row != 0 ? lock_conflicts[request->mode] : UINT32_MAX;
    for (uint32_t c = request->skips_queue ? 0 : request->prev;
         c != 0 && (object->holders.modes & ~modes) != 0; c = claim_at(set, c)->prev)
        if ((modes & MODE_BIT(claim_at(set, c)->mode)) != 0)
            modes |= lock_conflicts[claim_at(set, c)->mode];
    return modes;
}

uint32_t locks_holder(const struct world *world, uint32_t id, uint32_t session)
{
    const struct lock_set set = lock_set_of(world, id);
    const struct locker *locker = locker_at(&set, session);
    if (locker == NULL || locker->waiting_claim == 0)
        return 0;
    const struct claim *request = claim_at(&set, locker->waiting_claim);
    const uint32_t claim = find_blocking_holder(&set, request, modes_awaited(&set, request));
    return claim != 0 ? claim_at(&set, claim)->session : 0;
}

/* Extends a range that the session holds, if the new range touches it. */
static enum claim_state merge_range(const struct lock_set *set, const struct claim *range)
{
    for (uint32_t c = lock_object_at(set, range->object)->holders.last; c != 0;
         c = claim_at(set, c)->prev) {
        struct claim *held = claim_at(set, c);
        if (held->session != range->session || held->mode != range->mode ||
            (held->key > range->last && held->key - 1 > range->last) ||
            (range->key > held->last && range->key - 1 > held->last))
            continue;
        held->key = range->key < held->key ? range->key : held->key;
        held->last = range->last > held->last ? range->last : held->last;
        return CLAIM_HELD;
    }
    return CLAIM_GRANTABLE;
}

enum claim_state claim_prepare(const struct lock_set *set, uint32_t session,
                               const struct lock_target *target, enum lock_mode mode,
                               struct claim *claim)
{
    if (set->locks->scans != 0 && target->row < LOCK_VALUE)
        convert_scan_locks(set, target);
    *claim = (struct claim){
        .object = lock_object_find(set, target->table, target_key(target), target->row),
        .session = session,
        .mode = (uint8_t)mode,
        .kind = (uint8_t)target->kind,
        .since_ns = set->world->now_ns,
        .key = target->key,
        .last = target->last,
        .reported_key = mode == LOCK_INSERT ? target->position : target->key};
    if (claim->object == 0)
        return CLAIM_GRANTABLE;
    if (mode == LOCK_GAP || target->row == LOCK_ALL_ROWS)
        return merge_range(set, claim);
    const uint32_t own_modes = mode != LOCK_INSERT ? modes_held(set, session, claim->object) : 0;
    if ((own_modes & (MODE_BIT(mode) | MODE_BIT(LOCK_ROW))) != 0 ||
        (own_modes != 0 && mode == LOCK_KEY_SHARED) ||
        (mode == LOCK_SHARED && (own_modes & MODE_BIT(LOCK_NO_KEY)) != 0))
        return CLAIM_HELD;
    const bool postgres = sql_of(set->world, set->id)->dialect == SQL_POSTGRES;
    claim->skips_queue = own_modes != 0 || (postgres && !lock_is_for_writing(mode));
    const uint32_t ahead =
        claim->skips_queue || postgres ? 0 : lock_object_at(set, claim->object)->waiters.modes;
    return (ahead & lock_conflicts[mode]) == 0 && claim_is_compatible(set, claim) ? CLAIM_GRANTABLE
                                                                                  : CLAIM_BLOCKED;
}

bool lock_is_free(struct world *world, uint32_t id, uint32_t session,
                  const struct lock_target *target, enum lock_mode mode)
{
    const struct lock_set set = lock_set_of(world, id);
    struct claim claim;
    return claim_prepare(&set, session, target, mode, &claim) != CLAIM_BLOCKED;
}

uint32_t locked_row_next(const struct lock_set *set, uint32_t table, uint32_t object)
{
    while (++object <= set->locks->objects.used) {
        const struct lock_object *entry = lock_object_at(set, object);
        if (entry->holders.first != 0 && entry->table == table && entry->row != 0 &&
            entry->row < LOCK_VALUE)
            return object;
    }
    return 0;
}

void claim_hold(const struct lock_set *set, uint32_t claim)
{
    struct claim *entry = claim_at(set, claim);
    struct locker *locker = locker_at(set, entry->session);
    struct lock_object *object = lock_object_at(set, entry->object);
    uint32_t *held = lock_is_on_rows(entry->mode) ? &locker->rows : &locker->tables;
    set->locks->scans += object->row == LOCK_ALL_ROWS && object->holders.first == 0;
    claim_insert(set, &object->holders, claim, 0);
    entry->since_ns = set->world->now_ns;
    entry->next_held = *held;
    *held = claim;
    locker->row_count += entry->mode == LOCK_ROW;
}

void claim_insert(const struct lock_set *set, struct claim_list *list, uint32_t claim,
                  uint32_t before)
{
    uint32_t *back = before != 0 ? &claim_at(set, before)->prev : &list->last;
    claim_at(set, claim)->next = before;
    claim_at(set, claim)->prev = *back;
    *(*back != 0 ? &claim_at(set, *back)->next : &list->first) = claim;
    *back = claim;
    list->count++;
    list->by_mode[claim_at(set, claim)->mode % MODE_COUNTERS]++;
    list->modes |= MODE_BIT(claim_at(set, claim)->mode);
}

void claim_remove(const struct lock_set *set, struct claim_list *list, uint32_t claim)
{
    const struct claim *entry = claim_at(set, claim);
    *(entry->prev != 0 ? &claim_at(set, entry->prev)->next : &list->first) = entry->next;
    *(entry->next != 0 ? &claim_at(set, entry->next)->prev : &list->last) = entry->prev;
    list->count--;
    if (--list->by_mode[entry->mode % MODE_COUNTERS] == 0)
        list->modes &= ~MODE_BIT(entry->mode);
}

uint32_t lock_blockers(const struct lock_set *set, uint32_t session, uint32_t *sessions,
                       uint32_t capacity)
{
    const struct locker *locker = locker_at(set, session);
    uint32_t count = 0;
    if (locker == NULL || locker->waiting_claim == 0)
        return 0;
    const struct claim *request = claim_at(set, locker->waiting_claim);
    const struct lock_object *object = lock_object_at(set, request->object);
    /* A session that waits for a tuple lock is blocked by that queue, not by the row's holder. */
    const bool queued = request->step == ROW_QUEUED && !request->skips_queue;
    const bool is_queued_behind_other =
        lock_is_for_writing(request->mode) && queued && request->prev != 0;
    const uint32_t conflicts = lock_conflicts[request->mode];
    uint32_t claim =
        is_queued_behind_other || claim_is_compatible(set, request) ? 0 : object->holders.first;
    for (; claim != 0 && count < capacity; claim = claim_at(set, claim)->next)
        if (claim_blocks(claim_at(set, claim), request, conflicts))
            sessions[count++] = claim_at(set, claim)->session;
    uint32_t max_blockers =
        count; /* Stopping after the last blocker keeps long queues cheap to list. */
    for (unsigned mode = LOCK_READ; mode < LOCK_MODES && queued; mode++)
        max_blockers += ((conflicts & object->waiters.modes) >> mode & 1) *
                        object->waiters.by_mode[mode % MODE_COUNTERS];
    for (claim = object->waiters.first;
         claim != locker->waiting_claim && count < capacity && count < max_blockers;
         claim = claim_at(set, claim)->next)
        if ((conflicts & MODE_BIT(claim_at(set, claim)->mode)) != 0 &&
            claim_at(set, claim)->step != ROW_FOLLOWED_UPDATE)
            sessions[count++] = claim_at(set, claim)->session;
    return count;
}
