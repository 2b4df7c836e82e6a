/*
 * maxmemory: which keys go, as evict.c of Redis 7.0.15 chooses them.
 *
 * The random policies take any key.  For the others maxmemory-samples keys go into a pool of 16,
 * ordered by how long they were unused, how rarely they are used or how soon their time is over;
 * the best of it goes, over and over until it fits.
 */
#include <string.h>

#include "sim/redis/key_use.h"
#include "sim/redis/server_log.h"

#define EVICT_NS     500000u /* maxmemory-eviction-tenacity 10: so long at a time */
#define EVICT_KEY_NS 2500u   /* to find the key and free it */

#define DRAWS_PER_SAMPLE 64u /* a numbered place may hold no key: draw again, not for ever */

static uint64_t places(const struct keyspace *keys)
{
    uint64_t sum = 0;
    for (unsigned family = 0; family < FAMILY_COUNT; family++)
        sum += keys->reach[family];
    return sum;
}

static uint32_t key_at_place(const struct keyspace *keys, uint64_t place)
{
    uint32_t family = 0;
    for (; family + 1 < FAMILY_COUNT; family++) {
        uint64_t count = keys->reach[family];
        if (place < count)
            break;
        place -= count;
    }
    return family << KEY_FAMILY_SHIFT | (uint32_t)place;
}

/* Worlds with the policies that were here first keep their random numbers. */
static bool draws_as_before(uint64_t policy)
{
    return policy == POLICY_ALLKEYS_LRU || policy == POLICY_VOLATILE_LRU;
}

static bool is_volatile(uint64_t policy)
{
    return policy == POLICY_VOLATILE_LRU || policy == POLICY_VOLATILE_LFU ||
           policy == POLICY_VOLATILE_RANDOM || policy == POLICY_VOLATILE_TTL;
}

static bool may_go(struct world *world, struct store *store, uint32_t key, uint64_t policy)
{
    const struct key_row *row = key_find(world, &store->keys, key);
    return row != NULL && row->holds != 0 &&
           (!is_volatile(policy) || (row->use & KEY_EXPIRES) != 0);
}

/* A key that has a struct key_extra; UINT32_MAX: the place is free. */
static uint32_t key_at_extra(const struct world *world, const struct keyspace *keys, uint32_t place)
{
    const struct key_extra *extra = vector_at(&world->region, &keys->extras, place);
    const struct key_row *row = key_row(world, keys, extra->key);
    return row != NULL && row->extra == place + 1 ? extra->key : UINT32_MAX;
}

/* Sessions without a row have a TTL but no extra, so they are drawn like any key. */
static bool draws_from_extras(const struct store *store, uint64_t policy)
{
    return is_volatile(policy) && store->keys.range.rowless_sessions == 0;
}

/* No draw hit a key that may go: the first one behind a random place. */
static uint32_t search(struct world *world, struct store *store, uint64_t policy)
{
    uint32_t key = UINT32_MAX, count = store->keys.extras.count;
    if (!draws_from_extras(store, policy)) {
        while (key_next(world, &store->keys, &key) != NULL)
            if (may_go(world, store, key, policy))
                return key;
        for (key = 0; key < store->keys.range.count; key++)
            if (may_go(world, store, key, policy))
                return key;
        return UINT32_MAX;
    }
    uint64_t start = stream_below(&store->sampling, count);
    for (uint32_t i = 0; i < count; i++) {
        key = key_at_extra(world, &store->keys, (uint32_t)((start + i) % count));
        if (key != UINT32_MAX && may_go(world, store, key, policy))
            return key;
    }
    return UINT32_MAX;
}

/* A random key that may go; UINT32_MAX when none was hit. */
static uint32_t sample(struct world *world, struct store *store, uint64_t policy)
{
    uint64_t all = places(&store->keys);
    for (unsigned i = 0; i < DRAWS_PER_SAMPLE; i++) {
        uint32_t key;
        if (draws_from_extras(store, policy)) {
            if (store->keys.extras.count == 0)
                return UINT32_MAX;
            uint32_t place = (uint32_t)stream_below(&store->sampling, store->keys.extras.count);
            const struct key_extra *extra = vector_at(&world->region, &store->keys.extras, place);
            key = draws_as_before(policy) ? extra->key : key_at_extra(world, &store->keys, place);
        } else {
            key = key_at_place(&store->keys, stream_below(&store->sampling, all));
        }
        if (key != UINT32_MAX && may_go(world, store, key, policy))
            return key;
    }
    /* A store that has few of the numbers: among those that it has. */
    return is_volatile(policy) ? UINT32_MAX : key_draw(world, &store->keys, &store->sampling);
}

/* --- the pool --------------------------------------------------------------------------------- */

/* The pool stands by the score of its keys, the highest at its end. */
static void pool_add(struct evict_pool *pool, uint32_t key, uint64_t score)
{
    uint32_t at = 0;
    while (at < pool->count && pool->rows[at].score < score)
        at++;
    if (at == 0 && pool->count == EVICT_POOL)
        return;
    if (pool->count < EVICT_POOL) {
        memmove(&pool->rows[at + 1], &pool->rows[at], (pool->count - at) * sizeof pool->rows[0]);
        pool->count++;
    } else {
        at--;
        memmove(&pool->rows[0], &pool->rows[1], at * sizeof pool->rows[0]);
    }
    pool->rows[at] = (struct evict_candidate){.score = score, .key = key};
}

static uint64_t score_of(const struct world *world, uint32_t id, uint32_t key, uint64_t policy)
{
    const struct keyspace *keys = &store_at(world, id)->keys;
    const struct key_row *row = key_row(world, keys, key);
    if (policy == POLICY_VOLATILE_TTL)
        return UINT64_MAX - key_expire_ms(world, keys, row);
    if (policy_counts_uses(policy))
        return 255 - key_frequency(world, id, row);
    return key_idle_s(world, row);
}

static void pool_fill(struct world *world, uint32_t id, uint64_t policy)
{
    struct store *store = store_at(world, id);
    uint64_t samples = parameter_get(world, id, STORE_MAXMEMORY_SAMPLES);
    for (uint64_t i = 0; i < samples; i++) {
        uint32_t key = sample(world, store, policy);
        if (key != UINT32_MAX)
            pool_add(&store->pool, key, score_of(world, id, key, policy));
    }
}

/* ---------------------------------------------------------------------------------------------- */

/* UINT32_MAX: there is none. */
static uint32_t key_to_drop(struct world *world, uint32_t id, uint64_t policy)
{
    struct store *store = store_at(world, id);
    struct evict_pool *pool = &store->pool;
    uint32_t key = UINT32_MAX;
    if (policy == POLICY_ALLKEYS_RANDOM || policy == POLICY_VOLATILE_RANDOM) {
        key = sample(world, store, policy);
        return key != UINT32_MAX ? key : search(world, store, policy);
    }
    for (;;) {
        pool_fill(world, id, policy);
        if (pool->count == 0)
            return draws_as_before(policy) ? UINT32_MAX : search(world, store, policy);
        while (pool->count > 0) {
            key = pool->rows[--pool->count].key;
            if (may_go(world, store, key, policy))
                return key; /* the others went since they were looked at */
        }
    }
}

static bool evict_has_candidates(const struct store *store, uint64_t policy)
{
    return policy != POLICY_NOEVICTION && store->keys.keys != 0 &&
           (!is_volatile(policy) || store->keys.expires != 0);
}

static bool evict_one(struct world *world, uint32_t id, uint64_t policy)
{
    struct store *store = store_at(world, id);
    if (!evict_has_candidates(store, policy))
        return false;
    uint32_t key = key_to_drop(world, id, policy);
    if (key == UINT32_MAX)
        return false;
    change_delete(world, id, key, 0, OP_EVICT, 0);
    store->evicted++;
    return true;
}

/* The DELs of evicted keys go into these buffers: counted, they would evict more and more keys
 * (freeMemoryGetNotCountedMemory). */
uint64_t memory_not_evicted(const struct world *world, uint32_t id)
{
    uint64_t stream = repl_buffer_bytes(world, id);
    uint64_t backlog = parameter_get(world, id, STORE_REPL_BACKLOG_SIZE);
    return store_at(world, id)->aof.buffer_bytes + (stream > backlog ? stream - backlog : 0);
}

/* performEvictions: what it does not free in its time is freed between the next turns. */
bool evict_for_room(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint64_t most = parameter_get(world, id, STORE_MAXMEMORY);
    if (most == 0 || store->repl.master != 0 || loop_holds_writes(world, id))
        return true; /* replica-ignore-maxmemory: its master evicts for both */
    uint64_t policy = parameter_get(world, id, STORE_MAXMEMORY_POLICY);
    for (unsigned keys = 0; used_memory(world, id) - memory_not_evicted(world, id) > most; keys++) {
        if (cpu_time_ns(world, id, (uint64_t)keys * EVICT_KEY_NS) >= EVICT_NS) {
            store->stall_ns += cpu_cost_ns(world, id, EVICT_NS);
            latency_add(world, id, LATENCY_EVICTION, EVICT_NS);
            store->wants |= WANT_EVICT;
            return true;
        }
        if (!evict_one(world, id, policy))
            return false;
    }
    return true;
}

void evict_lowered(struct world *world, uint32_t id)
{
    uint64_t most = parameter_get(world, id, STORE_MAXMEMORY);
    if (most == 0 || !store_is_up(world, id) || store_at(world, id)->loading != LOADING_NO)
        return;
    if (used_memory(world, id) > most)
        redis_log_warning(
            world, id,
            "WARNING: the new maxmemory value set via CONFIG SET is smaller than the "
            "current memory usage. This will result in key eviction and/or the inability "
            "to accept new write commands depending on the maxmemory-policy.");
    store_at(world, id)->wants |= WANT_EVICT;
    loop_next(world, id);
}
