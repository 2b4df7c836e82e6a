/*
 * Summarizes one node's view of the cluster: slot counts by the owner's state, and the oldest
 * unanswered PING.
 */
#include "sim/redis/store_state.h"

struct slot_counts slots_count(const struct world *world, const struct cluster *cluster)
{
    struct slot_counts counts = {0};
    for (uint32_t row = 1; row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        if (node_is(node, NODE_FAIL))
            counts.fail += node->slots;
        else if (node_is(node, NODE_PFAIL))
            counts.pfail += node->slots;
        else
            counts.ok += node->slots;
    }
    return counts;
}

uint64_t cluster_silence(const struct world *world, const struct cluster *cluster)
{
    uint64_t now = cluster_ms(world), longest = 0;
    for (uint32_t row = 2; row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        if (node->ping_sent != 0 && now - node->ping_sent > longest)
            longest = now - node->ping_sent;
    }
    return longest * MS_NS;
}
