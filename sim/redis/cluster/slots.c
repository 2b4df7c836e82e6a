/*
 * Tracks slot ownership and computes the cluster state (clusterUpdateSlotsConfigWith,
 * clusterUpdateState of Redis 7.0).
 */
#include "sim/redis/store_state.h"

#define REJOIN_DELAY_MIN_MS 500u
#define REJOIN_DELAY_MAX_MS 5000u
/* A starting master waits this long for configuration updates before it serves. */
#define WRITABLE_DELAY_MS 2000u

void slots_write(const struct cluster *cluster, uint32_t row, uint64_t slots[SLOT_WORDS])
{
    memset(slots, 0, SLOT_WORDS * sizeof *slots);
    for (uint32_t slot = 0; slot < SLOTS; slot++)
        if (cluster->owner[slot] == row)
            slots[slot / 64] |= 1ull << slot % 64;
}

void slot_assign(struct world *world, struct cluster *cluster, uint32_t slot, uint32_t row)
{
    uint32_t before = cluster->owner[slot];
    if (before == row)
        return;
    if (before != 0)
        node_at(world, cluster, before)->slots--;
    if (before != 0 && (before == 1 || before == node_self(world, cluster)->of))
        shards_slot_left(world, node_self(world, cluster)->component, slot);
    if (row != 0)
        node_at(world, cluster, row)->slots++;
    cluster->owner[slot] = (uint16_t)row;
    cluster->version++;
}

/* --- Slot claims in messages ------------------------------------------------------------------ */

const uint64_t *slots_of_messages(struct world *world, struct cluster *cluster)
{
    uint32_t of = node_self(world, cluster)->of, row = of != 0 ? of : 1;
    if (cluster->claimed_version == cluster->version + row * (1ull << 40))
        return cluster->claimed;
    cluster->claimed_version = cluster->version + row * (1ull << 40);
    slots_write(cluster, row, cluster->claimed);
    cluster->claim = 1469598103934665603ull;
    for (uint32_t i = 0; i < SLOT_WORDS; i++)
        cluster->claim = (cluster->claim ^ cluster->claimed[i]) * 1099511628211ull;
    return cluster->claimed;
}

/* A bitmap that has matched once keeps matching until the table changes. The result is cached
 * because most messages bring no change. */
bool slots_match_table(struct world *world, struct cluster *cluster, uint32_t row, uint64_t claim,
                       const uint64_t *slots)
{
    struct cluster_node *node = node_at(world, cluster, row);
    if (node->claim == claim && node->claim_version == cluster->version)
        return true;
    for (uint32_t slot = 0; slot < SLOTS; slot++)
        if (slot_in(slots, slot) != (cluster->owner[slot] == row))
            return false;
    node->claim = claim;
    node->claim_version = cluster->version;
    return true;
}

/* The newer epoch wins a slot. A master that loses all of its slots becomes a replica of the new
 * owner, and so do its replicas. */
void slots_claimed(struct world *world, uint32_t id, uint32_t by, uint64_t epoch,
                   const uint64_t *slots)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *self = node_self(world, cluster);
    uint32_t master = node_is(self, NODE_MASTER) ? 1 : self->of;
    bool taken = false;
    if (by == 1)
        return;
    for (uint32_t slot = 0; slot < SLOTS; slot++) {
        uint32_t owner = cluster->owner[slot];
        if (!slot_in(slots, slot) || owner == by ||
            (owner != 0 && node_at(world, cluster, owner)->config_epoch >= epoch))
            continue;
        taken = taken || (owner != 0 && owner == master);
        slot_assign(world, cluster, slot, by);
        cluster->todo |= TODO_STATE;
    }
    uint32_t grandmaster = self->of != 0 ? node_at(world, cluster, self->of)->of : 0;
    if (taken && node_at(world, cluster, master)->slots == 0) {
        component_log(world, id,
                      "Configuration change detected. Reconfiguring myself as a replica of the "
                      "node that has my slots");
        cluster_set_master(world, id, by);
    } else if (grandmaster > 1) {
        component_log(world, id,
                      "I'm a sub-replica! Reconfiguring myself as a replica of its "
                      "master");
        cluster_set_master(world, id, grandmaster);
    }
}

void slots_each(const struct cluster *cluster,
                void (*take)(void *user, uint32_t first, uint32_t last, uint32_t row), void *user)
{
    for (uint32_t first = 0, last; first < SLOTS; first = last + 1) {
        last = first;
        while (last + 1 < SLOTS && cluster->owner[last + 1] == cluster->owner[first])
            last++;
        if (cluster->owner[first] != 0)
            take(user, first, last, cluster->owner[first]);
    }
}

/* --- Cluster state ---------------------------------------------------------------------------- */

static bool all_covered(const struct world *world, const struct cluster *cluster)
{
    const struct slot_counts slots = slots_count(world, cluster);
    return slots.ok + slots.pfail == SLOTS;
}

static uint64_t clamp_rejoin_delay(uint64_t min, uint64_t number, uint64_t max)
{
    return number < min ? min : number > max ? max : number;
}

void cluster_update_state(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    bool master = node_is(node_self(world, cluster), NODE_MASTER);
    uint64_t now = cluster_ms(world);
    cluster->todo &= ~(uint32_t)TODO_STATE;
    if (cluster->first == 0)
        cluster->first = now;
    if (master && cluster->ok == 0 && now - cluster->first < WRITABLE_DELAY_MS)
        return;
    bool ok = parameter_get(world, id, STORE_CLUSTER_REQUIRE_FULL_COVERAGE) == 0 ||
              all_covered(world, cluster);
    uint32_t reachable = 0;
    cluster->size = 0;
    for (uint32_t row = 1; row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        if (!node_is(node, NODE_MASTER) || node->slots == 0)
            continue;
        cluster->size++;
        reachable += !node_is(node, NODE_PFAIL | NODE_FAIL);
    }
    if (reachable < cluster->size / 2 + 1) {
        ok = false;
        cluster->minority = now;
    }
    if (ok == (cluster->ok != 0))
        return;
    /* After a minority partition, a master waits before it serves again. */
    if (ok && master &&
        now - cluster->minority < clamp_rejoin_delay(REJOIN_DELAY_MIN_MS,
                                                     cluster_timeout(world, id),
                                                     REJOIN_DELAY_MAX_MS))
        return;
    cluster->ok = ok;
    component_log(world, id, ok ? "Cluster state changed: ok" : "Cluster state changed: fail");
    trace(world, id, ok ? TRACE_CLUSTER_OK : TRACE_CLUSTER_DOWN, 0, 0);
}
