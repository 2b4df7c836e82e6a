/* Asks a load balancer's own hash function where it sends each address. */
#include "lab/session/snapshot/look_ring.h"

#include <string.h>

#include "sim/balancer/backend_view.h"
#include "sim/balancer/balancer.h"
#include "sim/balancer/hashing.h"
#include "sim/client/people.h"
#include "sim/ids.h"
#include "sim/net/address.h"

/* Returns false if the balancer does not choose by the address. */
static bool owners_take(struct hash_owners *owners, const struct world *world, uint32_t balancer)
{
    owners->policy = (uint32_t)parameter_get(world, balancer, BALANCER_POLICY);
    bool is_ring = owners->policy == BALANCER_CONSISTENT;
    if (!is_ring && owners->policy != BALANCER_SOURCE && owners->policy != BALANCER_HASH)
        return false;
    for (uint32_t i = 0; i < RING_SAMPLES; i++)
        owners->servers[i] =
            is_ring ? balancer_ring_owner(world, balancer, i * (UINT32_MAX / RING_SAMPLES))
                    : balancer_address_owner(world, balancer, ADDRESS_OF_PERSONS + 1 + i);
    return true;
}

static void key_count(struct look_ring *ring, const struct world *world, uint32_t address)
{
    uint32_t owner = balancer_address_owner(world, ring->balancer, address);
    for (uint32_t i = 0; i < ring->server_count; i++)
        ring->servers[i].keys += ring->servers[i].id == owner;
}

static void hot_key_take(struct look_ring *ring, const struct world *world, uint32_t client,
                         uint32_t address)
{
    ring->hot.client = client;
    ring->hot.hash = balancer_ring_hash(world, ring->balancer, address);
    ring->hot.server = balancer_ring_owner(world, ring->balancer, ring->hot.hash);
    /* HAProxy takes the nearest point, which may precede the hash. */
    const bool owner_precedes =
        balancer_ring_point(world, ring->balancer, ring->hot.hash, 0) != ring->hot.server &&
        balancer_ring_point(world, ring->balancer, ring->hot.hash, -1) == ring->hot.server;
    for (int i = 0; i < RING_NEXT_POINTS; i++)
        ring->hot.next[i] =
            balancer_ring_point(world, ring->balancer, ring->hot.hash, i - owner_precedes);
}

static void keys_take(struct look_ring *ring, struct world *world)
{
    uint64_t total = 0, max_rate = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        if (component_kind(world, id)->leads_to(world, id, 0) != ring->balancer)
            continue;
        uint32_t people = people_count(world, id);
        uint64_t rate = parameter_get(world, id, CLIENT_RATE);
        if (people == 0 && rate > 0) {
            uint32_t address = tcp_address(world, component_at(world, id)->machine);
            key_count(ring, world, address);
            if (ring->owners.policy == BALANCER_CONSISTENT && rate > max_rate) {
                max_rate = rate;
                hot_key_take(ring, world, id, address);
            }
        }
        /* people_address would allocate the addresses of a client that has not connected yet. */
        if (client_of(world, id)->people.block == 0)
            continue;
        total += people;
        for (uint32_t person = 1; person <= people && total <= RING_MAX_KEYS; person++)
            key_count(ring, world, people_address(world, id, person));
    }
    ring->has_keys = total <= RING_MAX_KEYS;
}

void look_ring_take(struct look_ring *ring, struct world *world)
{
    struct backend_view backends[RING_MAX_SERVERS + 1];
    uint32_t balancer = component_next(world, 0, KIND_BALANCER);
    uint32_t count = balancer ? backend_views(world, balancer, backends, RING_MAX_SERVERS + 1) : 0;
    memset(ring, 0, sizeof *ring);
    if (count == 0 || count > RING_MAX_SERVERS)
        return;
    ring->balancer = balancer;
    ring->server_count = count;
    for (uint32_t i = 0; i < count; i++)
        ring->servers[i].id = backends[i].server;
    ring->hashes = owners_take(&ring->owners, world, balancer);
    if (ring->hashes)
        keys_take(ring, world);
}

static bool owners_equal(const struct hash_owners *a, const struct hash_owners *b)
{
    return memcmp(a, b, sizeof *a) == 0;
}

void ring_history_sample(struct ring_history *history, const struct world *world)
{
    struct ring_change change = {.time_ns = world->now_ns};
    uint32_t balancer = component_next(world, 0, KIND_BALANCER);
    /* Commands at 0 s still belong to the setup. */
    if (!balancer || world->now_ns == 0 || !owners_take(&change.owners, world, balancer))
        return;
    if (history->count &&
        owners_equal(&history->changes[history->count - 1].owners, &change.owners))
        return;
    if (history->count == RING_MAX_CHANGES)
        memmove(history->changes, history->changes + 1, --history->count * sizeof change);
    history->changes[history->count++] = change;
}

void ring_history_rewind(struct ring_history *history, uint64_t time_ns)
{
    while (history->count && history->changes[history->count - 1].time_ns > time_ns)
        history->count--;
}

const struct hash_owners *ring_history_previous(const struct ring_history *history,
                                                const struct hash_owners *now, uint64_t now_ns)
{
    for (uint32_t i = history->count; i-- > 0;) {
        const struct hash_owners *owners = &history->changes[i].owners;
        /* After a seek backwards, the history still holds later samples. */
        if (history->changes[i].time_ns <= now_ns && !owners_equal(owners, now))
            return owners->policy == now->policy ? owners : NULL;
    }
    return NULL;
}
