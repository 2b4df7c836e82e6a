/* Remembers the shard of every master and replica of a Redis Cluster. */
#include "lab/session/snapshot/shards.h"

#include "sim/redis/cluster_view.h"

static void shard_members_set(struct shard_members *members, uint32_t node, uint32_t first_slot)
{
    uint32_t index = 0;
    while (index < members->count && members->list[index].node != node)
        index++;
    if (index == SHARD_MAX_MEMBERS)
        return;
    members->list[index] = (struct shard_member){node, first_slot};
    members->count += index == members->count;
}

void shard_members_sample(struct shard_members *members, const struct world *world)
{
    struct cluster_master_info masters[SHARD_MAX_MEMBERS];
    const unsigned count = cluster_list_masters(world, masters, SHARD_MAX_MEMBERS);
    for (unsigned i = 0; i < count && i < SHARD_MAX_MEMBERS; i++) {
        shard_members_set(members, masters[i].node, masters[i].first);
        for (uint32_t k = 0, node; (node = cluster_replica(world, masters[i].node, k)) != 0; k++)
            shard_members_set(members, node, masters[i].first);
    }
}
