/*
 * Tracks slot ownership and computes the cluster state (clusterUpdateSlotsConfigWith,
 * clusterUpdateState of Redis 7.0).
 */
#include "sim/redis/store_state.h"

#include "sim/redis/server_log.h"

#define REJOIN_DELAY_MIN_MS 500u
#define REJOIN_DELAY_MAX_MS 5000u
/* A starting master waits this long for configuration updates before it serves. */
#define WRITABLE_DELAY_MS 2000u

void slots_fill_bitmap(const struct cluster *cluster, uint32_t node_index,
                       uint64_t slots[SLOT_WORDS])
{
    memset(slots, 0, SLOT_WORDS * sizeof *slots);
    for (uint32_t slot = 0; slot < SLOTS; slot++)
        if (cluster->owner[slot] == node_index)
            slots[slot / 64] |= 1ull << slot % 64;
}

void slot_assign(struct world *world, struct cluster *cluster, uint32_t slot, uint32_t node_index)
{
    uint32_t old_owner = cluster->owner[slot];
    if (old_owner == node_index)
        return;
    if (old_owner != 0)
        node_at(world, cluster, old_owner)->slot_count--;
    if (old_owner != 0 && (old_owner == 1 || old_owner == node_self(world, cluster)->master_index))
        shard_channels_mark_slot_removed(world, node_self(world, cluster)->component, slot);
    if (node_index != 0)
        node_at(world, cluster, node_index)->slot_count++;
    cluster->owner[slot] = (uint16_t)node_index;
    cluster->owner_version++;
}

/* --- Slot claims in messages ------------------------------------------------------------------ */

const uint64_t *slots_advertised(struct world *world, struct cluster *cluster)
{
    uint32_t master_index = node_self(world, cluster)->master_index,
             node_index = master_index != 0 ? master_index : 1;
    if (cluster->advertised_version == cluster->owner_version + node_index * (1ull << 40))
        return cluster->advertised_slots;
    cluster->advertised_version = cluster->owner_version + node_index * (1ull << 40);
    slots_fill_bitmap(cluster, node_index, cluster->advertised_slots);
    cluster->slots_hash = 1469598103934665603ull;
    for (uint32_t i = 0; i < SLOT_WORDS; i++)
        cluster->slots_hash =
            (cluster->slots_hash ^ cluster->advertised_slots[i]) * 1099511628211ull;
    return cluster->advertised_slots;
}

/* A bitmap that has matched once keeps matching until the table changes. The result is cached
 * because most messages bring no change. */
bool slots_match_table(struct world *world, struct cluster *cluster, uint32_t node_index,
                       uint64_t slots_hash, const uint64_t *slots)
{
    struct cluster_node *node = node_at(world, cluster, node_index);
    if (node->slots_hash == slots_hash && node->slots_hash_version == cluster->owner_version)
        return true;
    for (uint32_t slot = 0; slot < SLOTS; slot++)
        if (slot_is_set(slots, slot) != (cluster->owner[slot] == node_index))
            return false;
    node->slots_hash = slots_hash;
    node->slots_hash_version = cluster->owner_version;
    return true;
}

/* The newer epoch wins a slot. A master that loses all of its slots becomes a replica of the new
 * owner, and so do its replicas. */
void slots_handle_claim(struct world *world, uint32_t id, uint32_t sender, uint64_t epoch,
                        const uint64_t *slots)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *self = node_self(world, cluster);
    uint32_t master = node_is(self, NODE_MASTER) ? 1 : self->master_index;
    bool lost_slots = false;
    if (sender == 1)
        return;
    for (uint32_t slot = 0; slot < SLOTS; slot++) {
        uint32_t owner = cluster->owner[slot];
        if (!slot_is_set(slots, slot) || owner == sender ||
            (owner != 0 && node_at(world, cluster, owner)->config_epoch >= epoch))
            continue;
        lost_slots = lost_slots || (owner != 0 && owner == master);
        slot_assign(world, cluster, slot, sender);
        cluster->todo |= TODO_STATE;
    }
    uint32_t grandmaster =
        self->master_index != 0 ? node_at(world, cluster, self->master_index)->master_index : 0;
    if (lost_slots && node_at(world, cluster, master)->slot_count == 0) {
        redis_log_warning(world, id,
                          "Configuration change detected. Reconfiguring myself as a replica of the "
                          "node that has my slots");
        cluster_set_master(world, id, sender);
    } else if (grandmaster > 1) {
        redis_log_warning(world, id,
                          "I'm a sub-replica! Reconfiguring myself as a replica of its "
                          "master");
        cluster_set_master(world, id, grandmaster);
    }
}

void slots_for_each_range(const struct cluster *cluster,
                          void (*visit)(void *user, uint32_t first, uint32_t last,
                                        uint32_t node_index),
                          void *user)
{
    for (uint32_t first = 0, last; first < SLOTS; first = last + 1) {
        last = first;
        while (last + 1 < SLOTS && cluster->owner[last + 1] == cluster->owner[first])
            last++;
        if (cluster->owner[first] != 0)
            visit(user, first, last, cluster->owner[first]);
    }
}

static uint64_t slot_owner_name(const struct world *world, const struct cluster *cluster,
                                uint32_t slot)
{
    return cluster->owner[slot] == 0 ? 0 : node_at(world, cluster, cluster->owner[slot])->name;
}

bool slots_agree(const struct world *world, uint32_t a, uint32_t b)
{
    const struct cluster *first = cluster_of(world, a), *second = cluster_of(world, b);
    for (uint32_t slot = 0; slot < SLOTS; slot++)
        if (slot_owner_name(world, first, slot) != slot_owner_name(world, second, slot))
            return false;
    return true;
}

/* --- Cluster state ---------------------------------------------------------------------------- */

static bool all_slots_covered(const struct world *world, const struct cluster *cluster)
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
    bool is_master = node_is(node_self(world, cluster), NODE_MASTER);
    uint64_t now = cluster_ms(world);
    cluster->todo &= ~(uint32_t)TODO_STATE;
    if (cluster->first_check_ms == 0)
        cluster->first_check_ms = now;
    if (is_master && cluster->ok == 0 && now - cluster->first_check_ms < WRITABLE_DELAY_MS)
        return;
    bool ok = parameter_get(world, id, STORE_CLUSTER_REQUIRE_FULL_COVERAGE) == 0 ||
              all_slots_covered(world, cluster);
    uint32_t reachable = 0;
    cluster->size = 0;
    for (uint32_t node_index = 1; node_index <= cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        if (!node_is(node, NODE_MASTER) || node->slot_count == 0)
            continue;
        cluster->size++;
        reachable += !node_is(node, NODE_PFAIL | NODE_FAIL);
    }
    if (reachable < cluster->size / 2 + 1) {
        ok = false;
        cluster->minority_ms = now;
    }
    if (ok == (cluster->ok != 0))
        return;
    /* After a minority partition, a master waits before it serves again. */
    if (ok && is_master &&
        now - cluster->minority_ms < clamp_rejoin_delay(REJOIN_DELAY_MIN_MS,
                                                        cluster_node_timeout_ms(world, id),
                                                        REJOIN_DELAY_MAX_MS))
        return;
    cluster->ok = ok;
    redis_log_warning(world, id, "%s",
                      ok ? "Cluster state changed: ok" : "Cluster state changed: fail");
    trace(world, id, ok ? TRACE_CLUSTER_OK : TRACE_CLUSTER_DOWN, 0, 0);
}
