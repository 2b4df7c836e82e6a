/* Asks a load balancer's own hash function where it sends each address. */
#include "lab/session/snapshot/hash_ring.h"

#include <stddef.h>
#include <string.h>

#include "sim/balancer/backend_view.h"
#include "sim/balancer/balancer.h"
#include "sim/balancer/hashing.h"
#include "sim/client/users.h"
#include "sim/ids.h"

#define RING_SAMPLE_WIDTH (UINT32_MAX / 3 / RING_SAMPLES)

static bool client_uses_balancer(const struct world *world, uint32_t client, uint32_t balancer)
{
    return component_kind(world, client)->leads_to(world, client, 0) == balancer;
}

/* A client that is still idle counts, so that the samples do not shift when it starts. */
static uint32_t ring_find_single_client(const struct world *world, uint32_t balancer)
{
    uint32_t found = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        if (client_uses_balancer(world, id, balancer) && people_count(world, id) == 0 &&
            (!found ||
             parameter_get(world, id, CLIENT_RATE) > parameter_get(world, found, CLIENT_RATE)))
            found = id;
    return found;
}

/* people_address would allocate the addresses of a client that has not connected yet. */
static uint32_t ring_count_users(const struct world *world, uint32_t client, uint32_t balancer)
{
    return client_uses_balancer(world, client, balancer) &&
                   client_of(world, client)->people.address_block
               ? people_count(world, client)
               : 0;
}

static uint32_t ring_sample_position(const struct hash_owners *owners, uint32_t sample)
{
    return owners->center + ((sample - RING_SAMPLES / 2) * RING_SAMPLE_WIDTH);
}

/* Takes everything but `users`.  Returns false if the balancer does not choose by the address. */
static bool owners_take(struct hash_owners *owners, const struct world *world, uint32_t balancer)
{
    struct backend_view backends[RING_MAX_SERVERS + 1];
    uint32_t count = backend_views_fill(world, balancer, backends, RING_MAX_SERVERS + 1);
    memset(owners, 0, sizeof *owners);
    if (count == 0 || count > RING_MAX_SERVERS)
        return false;
    owners->server_count = count;
    for (uint32_t i = 0; i < count; i++) {
        owners->servers[i] = backends[i].server;
        owners->up_mask |= (uint32_t)backends[i].up << i;
    }
    owners->policy = (uint32_t)parameter_get(world, balancer, BALANCER_POLICY);
    bool is_ring = owners->policy == BALANCER_CONSISTENT;
    if (!is_ring && owners->policy != BALANCER_SOURCE && owners->policy != BALANCER_HASH)
        return false;
    uint32_t single = is_ring ? ring_find_single_client(world, balancer) : 0;
    owners->center = UINT32_MAX / 2;
    if (single)
        owners->center = balancer_ring_hash(
            world, balancer, tcp_address(world, component_at(world, single)->machine));
    for (uint32_t i = 0; i < RING_SAMPLES; i++)
        owners->samples[i] =
            is_ring ? balancer_ring_owner(world, balancer, ring_sample_position(owners, i))
                    : balancer_address_owner(world, balancer, i);
    uint64_t users = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        users += ring_count_users(world, id, balancer);
    owners->user_count = users <= RING_MAX_USERS ? (uint32_t)users : 0;
    return true;
}

static void owners_take_users(struct hash_owners *owners, struct world *world, uint32_t balancer)
{
    uint32_t user = 0;
    for (uint32_t id = 0; owners->user_count && (id = component_next(world, id, KIND_CLIENT));) {
        uint32_t user_count = ring_count_users(world, id, balancer);
        for (uint32_t user_number = 1; user_number <= user_count; user_number++) {
            uint32_t server =
                balancer_address_owner(world, balancer, people_address(world, id, user_number));
            uint8_t index = 0;
            while (index < owners->server_count && owners->servers[index] != server)
                index++;
            owners->users[user++] = index;
        }
    }
}

/* A point at the very end of its range may lie in the neighbor's sample, so it is pulled inside. */
static bool ring_sample_has_point(const struct hash_owners *owners, const struct world *world,
                                  uint32_t balancer, uint32_t sample)
{
    const uint32_t server = owners->samples[sample], half = RING_SAMPLE_WIDTH / 2;
    bool is_first = sample > 0 && owners->samples[sample - 1] != server;
    bool is_last = sample + 1 < RING_SAMPLES && owners->samples[sample + 1] != server;
    uint32_t before = is_first ? RING_SAMPLE_WIDTH : half,
             after = is_last ? RING_SAMPLE_WIDTH : half;
    return balancer_ring_has_point(world, balancer, server,
                                   ring_sample_position(owners, sample) - before, before + after);
}

void look_ring_take(struct look_ring *ring, struct world *world)
{
    uint32_t balancer = component_next(world, 0, KIND_BALANCER);
    struct hash_owners *owners = &ring->owners;
    memset(ring, 0, sizeof *ring);
    ring->is_hash_policy = balancer && owners_take(owners, world, balancer);
    if (!ring->is_hash_policy)
        return;
    owners_take_users(owners, world, balancer);
    uint32_t single = ring_find_single_client(world, balancer);
    ring->hot_client = single && parameter_get(world, single, CLIENT_RATE) > 0 ? single : 0;
    for (uint32_t i = 0; owners->policy == BALANCER_CONSISTENT && i < RING_SAMPLES; i++)
        ring->has_point[i] = ring_sample_has_point(owners, world, balancer, i);
}

/* The users are left out, so that they need to be looked up only after a change. */
static bool owners_equal(const struct hash_owners *a, const struct hash_owners *b)
{
    return memcmp(a, b, offsetof(struct hash_owners, users)) == 0;
}

void ring_history_sample(struct ring_history *history, struct world *world)
{
    struct ring_change change;
    uint32_t balancer = component_next(world, 0, KIND_BALANCER);
    /* Commands at 0 s still belong to the setup. */
    if (!balancer || world->now_ns == 0 || !owners_take(&change.owners, world, balancer))
        return;
    if (history->count &&
        owners_equal(&history->changes[history->count - 1].owners, &change.owners))
        return;
    change.time_ns = world->now_ns;
    owners_take_users(&change.owners, world, balancer);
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
                                                const struct hash_owners *current, uint64_t now_ns)
{
    for (uint32_t i = history->count; i-- > 0;) {
        const struct hash_owners *owners = &history->changes[i].owners;
        /* After a seek backwards, the history still holds later samples. */
        if (history->changes[i].time_ns <= now_ns && !owners_equal(owners, current))
            return owners->policy == current->policy && owners->center == current->center &&
                           owners->user_count == current->user_count
                       ? owners
                       : NULL;
    }
    return NULL;
}

struct ring_share ring_count_share(const struct hash_owners *current,
                                   const struct hash_owners *previous, uint32_t index)
{
    struct ring_share share = {0};
    for (uint32_t user = 0; user < current->user_count; user++) {
        if (current->users[user] != index)
            continue;
        share.users++;
        share.moved_in +=
            previous && (previous->users[user] == previous->server_count ||
                         previous->servers[previous->users[user]] != current->servers[index]);
    }
    return share;
}
