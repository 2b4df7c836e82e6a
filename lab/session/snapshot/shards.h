/* The shard that each node of a Redis Cluster last belonged to. After a failover, the cluster
 * itself no longer knows which slots its dead master had. */
#ifndef LAB_SESSION_SNAPSHOT_SHARDS_H
#define LAB_SESSION_SNAPSHOT_SHARDS_H

#include "sim/engine/world.h"

#define SHARD_MAX_MEMBERS 16 /* Further nodes are left out. */

struct shard_members {
    uint32_t count;
    struct shard_member {
        uint32_t node, first_slot;
    } list[SHARD_MAX_MEMBERS]; /* In the order in which they were first seen. */
};

void shard_members_sample(struct shard_members *members, const struct world *world);

#endif
