/*
 * Summarizes one node's view of the cluster: slot counts by the owner's state, and the oldest
 * unanswered PING.
 */
#include "sim/redis/store_state.h"

struct slot_counts slots_count(const struct world *world, const struct cluster *cluster)
{
    struct slot_counts counts = {0};
    for (uint32_t node_index = 1; node_index <= cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        if (node_is(node, NODE_FAIL))
            counts.fail += node->slot_count;
        else if (node_is(node, NODE_PFAIL))
            counts.pfail += node->slot_count;
        else
            counts.ok += node->slot_count;
    }
    return counts;
}

uint64_t cluster_silence(const struct world *world, const struct cluster *cluster)
{
    uint64_t now = cluster_ms(world), longest = 0;
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        if (node->ping_sent != 0 && now - node->ping_sent > longest)
            longest = now - node->ping_sent;
    }
    return longest * MS_NS;
}
