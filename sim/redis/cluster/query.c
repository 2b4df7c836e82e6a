/*
 * Decides whether this node may serve a slot, and builds the CLUSTER SLOTS reply for simulated
 * clients (getNodeByQuery of Redis 7.0; TRUTH redis.cluster-slots.1, redis.cluster-coverage.1).
 */
#include "sim/net/payload.h"
#include "sim/redis/store_state.h"

#define RANGE_BYTES 150u /* Two slot numbers and an entry for each of the range's nodes. */

enum resp_type cluster_check_slot(const struct world *world, uint32_t id, uint32_t slot,
                                  bool is_read, bool read_only, uint32_t *to)
{
    const struct cluster *cluster = cluster_of(world, id);
    uint32_t owner = cluster->owner[slot];
    if (owner == 0)
        return RESP_UNSERVED;
    if (cluster->ok == 0 &&
        (!is_read || parameter_get(world, id, STORE_CLUSTER_ALLOW_READS_WHEN_DOWN) == 0))
        return RESP_CLUSTERDOWN;
    if (owner == 1 || (is_read && read_only && node_self(world, cluster)->master_index == owner))
        return RESP_OK;
    *to = node_at(world, cluster, owner)->component;
    return RESP_MOVED;
}

struct ranges {
    struct slot_range *items;
    const struct world *world;
    const struct cluster *cluster;
    uint32_t count;
};

static void append_slot_range(void *user, uint32_t first, uint32_t last, uint32_t node_index)
{
    struct ranges *ranges = user;
    if (ranges->items != NULL)
        ranges->items[ranges->count] =
            (struct slot_range){(uint16_t)first, (uint16_t)last,
                                node_at(ranges->world, ranges->cluster, node_index)->component};
    ranges->count++;
}

static void append_replica_ranges(void *user, uint32_t first, uint32_t last, uint32_t master)
{
    const struct ranges *ranges = user;
    for (uint32_t node_index = 1; node_index <= ranges->cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(ranges->world, ranges->cluster, node_index);
        if (node->master_index == master &&
            (node->flags & (NODE_REPLICA | NODE_FAIL)) == NODE_REPLICA)
            append_slot_range(user, first, last, node_index);
    }
}

struct message cluster_slots_reply(struct world *world, uint32_t id, bool replicas_only)
{
    struct message reply = {.type = RESP_SLOTS, .bytes = 4};
    struct ranges ranges = {NULL, world, cluster_of(world, id), 0};
    if (ranges.cluster == NULL)
        return (struct message){.type = RESP_ERROR, .bytes = 51};
    slots_for_each_range(ranges.cluster, replicas_only ? append_replica_ranges : append_slot_range,
                         &ranges);
    if (ranges.count == 0)
        return reply;
    reply.bytes += ranges.count * RANGE_BYTES;
    ranges.items = payload_write(world, &reply, ranges.count * (uint32_t)sizeof *ranges.items);
    ranges.count = 0;
    if (ranges.items != NULL)
        slots_for_each_range(ranges.cluster,
                             replicas_only ? append_replica_ranges : append_slot_range, &ranges);
    return reply;
}
