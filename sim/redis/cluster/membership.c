/*
 * Adds nodes to a running cluster and removes them: the handshake of CLUSTER MEET, and the ban of
 * CLUSTER FORGET (clusterStartHandshake, clusterDelNode and clusterBlacklistAddNode of Redis 7.0).
 */
#include <assert.h>

#include "sim/redis/cluster_view.h"
#include "sim/redis/store_state.h"

#define BAN_MS                   60000u
#define HANDSHAKE_TIMEOUT_MIN_MS 1000u

/* --- Removing a node -------------------------------------------------------------------------- */

static uint32_t index_after_removal(uint32_t node_index, uint32_t removed)
{
    if (node_index == removed)
        return 0;
    return node_index - (node_index > removed);
}

static void remove_failure_reports(struct world *world, struct cluster *cluster, uint32_t removed)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < cluster->reports.count; i++) {
        struct failure_report *row = vector_at(&world->region, &cluster->reports, i);
        const struct failure_report report = {index_after_removal(row->subject, removed),
                                              index_after_removal(row->reporter, removed),
                                              row->time_ms};
        *row = (struct failure_report){0};
        if (report.subject != 0 && report.reporter != 0)
            *(struct failure_report *)vector_at(&world->region, &cluster->reports, kept++) = report;
    }
    cluster->reports.count = kept;
}

/* Closes the gap and renumbers every reference, so that no other code has to skip deleted rows.
 * Messages in flight are unaffected, because they identify nodes by ID. */
static void remove_cluster_node(struct world *world, uint32_t id, uint32_t removed)
{
    struct cluster *cluster = cluster_of(world, id);
    assert(removed > 1 && removed != node_self(world, cluster)->master_index);
    bus_close_link(world, id, removed);
    remove_failure_reports(world, cluster, removed);
    for (uint32_t slot = 0; slot < SLOTS; slot++)
        cluster->owner[slot] = (uint16_t)index_after_removal(cluster->owner[slot], removed);
    cluster->owner_version++;
    cluster->manual.replica = index_after_removal(cluster->manual.replica, removed);
    for (uint32_t i = 1; i < cluster->nodes.count; i++) {
        struct cluster_node *node = node_at(world, cluster, i);
        if (i >= removed)
            *node = *node_at(world, cluster, i + 1);
        node->master_index = index_after_removal(node->master_index, removed);
    }
    *node_at(world, cluster, cluster->nodes.count) = (struct cluster_node){0};
    cluster->nodes.count--;
}

static struct cluster_ban *find_ban(const struct world *world, const struct cluster *cluster,
                                    uint64_t name)
{
    for (uint32_t i = 0; i < cluster->bans.count; i++) {
        struct cluster_ban *ban = vector_at(&world->region, &cluster->bans, i);
        if (ban->name == name)
            return ban;
    }
    return NULL;
}

bool cluster_is_banned(const struct world *world, const struct cluster *cluster, uint64_t name)
{
    const struct cluster_ban *ban = find_ban(world, cluster, name);
    /* Redis compares whole seconds, so a ban lasts between 60 and 61 seconds. */
    return ban != NULL && cluster_ms(world) / 1000 <= ban->until_ms / 1000;
}

uint32_t cluster_count_forgetting(const struct world *world, uint32_t id, bool lists_again)
{
    uint32_t count = 0;
    if (!is_cluster_node(world, id))
        return 0;
    uint64_t name = node_self(world, cluster_of(world, id))->name;
    for (uint32_t other = 0; (other = component_next(world, other, KIND_STORE)) != 0;) {
        const struct cluster *cluster = cluster_of(world, other);
        count += cluster != NULL && component_at(world, other)->up &&
                 find_ban(world, cluster, name) != NULL &&
                 (cluster_find_node(world, cluster, name) != 0) == lists_again;
    }
    return count;
}

const char *cluster_forget(struct world *world, uint32_t id, uint32_t node_index)
{
    struct cluster *cluster = cluster_of(world, id);
    if (node_index == 1)
        return "ERR I tried hard but I can't forget myself...";
    if (node_index == node_self(world, cluster)->master_index)
        return "ERR Can't forget my master!";
    uint64_t name = node_at(world, cluster, node_index)->name;
    struct cluster_ban *ban = find_ban(world, cluster, name);
    if (ban == NULL)
        ban = vector_push(&world->region, &cluster->bans, sizeof *ban);
    if (ban != NULL)
        *ban = (struct cluster_ban){name, cluster_ms(world) + BAN_MS};
    remove_cluster_node(world, id, node_index);
    cluster_update_state(world, id);
    return NULL;
}

/* --- Adding a node ---------------------------------------------------------------------------- */

struct cluster_address cluster_address_of(const struct world *world, uint32_t id)
{
    uint16_t port = store_port(world, id);
    return (struct cluster_address){tcp_address(world, component_at(world, id)->machine), port,
                                    (uint16_t)(port + BUS_PORT_OFFSET)};
}

void cluster_handshake_start(struct world *world, uint32_t id, uint32_t peer,
                             struct cluster_address address, bool sends_meet)
{
    struct cluster *cluster = cluster_of(world, id);
    if (peer == id || cluster->nodes.count >= REDIS_CLUSTER_NODES_MAX)
        return;
    for (uint32_t i = 2; i <= cluster->nodes.count; i++) {
        const struct cluster_node *node = node_at(world, cluster, i);
        if (node_is(node, NODE_HANDSHAKE) && node->component == peer &&
            memcmp(&node->handshake_address, &address, sizeof address) == 0)
            return;
    }
    struct cluster_node *node = vector_push(&world->region, &cluster->nodes, sizeof *node);
    if (node != NULL)
        *node = (struct cluster_node){.name = stream_next(&cluster->random) | 1,
                                      .component = peer,
                                      .machine = peer != 0 ? component_at(world, peer)->machine : 0,
                                      .flags = NODE_HANDSHAKE | (sends_meet ? NODE_MEET : 0),
                                      .handshake_address = address,
                                      .handshake_ms = cluster_ms(world)};
    cluster->has_handshakes = 1;
}

void cluster_handshake_finish(struct world *world, uint32_t id, uint32_t connection,
                              const struct bus_header *pong)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t node_index = bus_find_link(world, cluster, connection);
    if (node_index == 0 || !node_is(node_at(world, cluster, node_index), NODE_HANDSHAKE))
        return;
    if (cluster_find_node(world, cluster, pong->name) != 0) {
        remove_cluster_node(world, id, node_index);
        return;
    }
    struct cluster_node *node = node_at(world, cluster, node_index);
    node->name = pong->name;
    node->flags = pong->flags & (NODE_MASTER | NODE_REPLICA);
}

void cluster_handshakes_expire(struct world *world, uint32_t id, bool all)
{
    struct cluster *cluster = cluster_of(world, id);
    if (cluster->has_handshakes == 0)
        return;
    cluster->has_handshakes = 0;
    for (uint32_t i = cluster->nodes.count; i > 1; i--) {
        const struct cluster_node *node = node_at(world, cluster, i);
        uint64_t age_ms = cluster_ms(world) - node->handshake_ms;
        if (!node_is(node, NODE_HANDSHAKE))
            continue;
        if (all ||
            (age_ms > HANDSHAKE_TIMEOUT_MIN_MS && age_ms > cluster_node_timeout_ms(world, id)))
            remove_cluster_node(world, id, i);
        else
            cluster->has_handshakes = 1;
    }
}

const char *cluster_replicate(struct world *world, uint32_t id, uint32_t node_index)
{
    const struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *self = node_self(world, cluster);
    if (node_index == 1)
        return "ERR Can't replicate myself";
    if (!node_is(node_at(world, cluster, node_index), NODE_MASTER))
        return "ERR I can only replicate a master, not a replica.";
    if (node_is(self, NODE_MASTER) &&
        (self->slot_count != 0 || store_at(world, id)->keys.keys != 0))
        return "ERR To set a master the node must be empty and without assigned slots.";
    cluster_set_master(world, id, node_index);
    return NULL;
}
