/*
 * Implements CLUSTER FAILOVER, which promotes a replica of a healthy master. The master pauses
 * writes until the replica has caught up, so nothing is lost (the manual failover in cluster.c of
 * Redis 7.0).
 *
 * FORCE skips the master, but still needs the votes of a majority of masters. TAKEOVER needs no
 * votes, so it is the way to recover when most masters are down.
 */
#include "sim/redis/store_state.h"

#include "sim/redis/server_log.h"

#define MANUAL_FAILOVER_TIMEOUT_MS 5000u

void manual_failover_reset(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    bool was_paused = cluster->manual.replica != 0;
    cluster->manual = (struct manual_failover){.offset = UINT64_MAX};
    if (was_paused)
        loop_release(world, id);
}

bool manual_failover_begin(struct world *world, uint32_t id, enum manual_failover_mode mode,
                           struct text *error)
{
    struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *self = node_self(world, cluster);
    if (node_is(self, NODE_MASTER)) {
        text_add(error, "ERR You should send CLUSTER FAILOVER to a replica");
        return false;
    }
    const struct cluster_node *master =
        self->master_index == 0 ? NULL : node_at(world, cluster, self->master_index);
    if (master == NULL) {
        text_add(error, "ERR I'm a replica but my master is unknown to me");
        return false;
    }
    if (mode == MANUAL_DEFAULT && (node_is(master, NODE_FAIL) || master->link == 0)) {
        text_add(error, "ERR Master is down or failed, please use CLUSTER FAILOVER FORCE");
        return false;
    }
    manual_failover_reset(world, id);
    cluster->manual.deadline_ms = cluster_ms(world) + MANUAL_FAILOVER_TIMEOUT_MS;
    switch (mode) {
    case MANUAL_DEFAULT:
        redis_log_warning(world, id, "Manual failover user request accepted.");
        bus_send(world, id, self->master_index, BUS_MFSTART);
        break;
    case MANUAL_FORCE:
        redis_log_warning(world, id, "Forced failover user request accepted.");
        cluster->manual.ready = 1;
        break;
    case MANUAL_TAKEOVER:
        redis_log_warning(world, id, "Taking over the master (user request).");
        cluster_bump_config_epoch(world, id);
        cluster_replace_master(world, id);
        return true;
    }
    cluster->todo |= TODO_MANUAL;
    return true;
}

void manual_failover_handle_request(struct world *world, uint32_t id, uint32_t sender)
{
    struct cluster *cluster = cluster_of(world, id);
    if (node_at(world, cluster, sender)->master_index != 1)
        return;
    manual_failover_reset(world, id);
    cluster->manual.deadline_ms = cluster_ms(world) + MANUAL_FAILOVER_TIMEOUT_MS;
    cluster->manual.replica = sender;
    redis_log_warning(world, id, "Manual failover requested by a replica.");
    bus_ping(world, id, sender); /* The PING carries the master's final replication offset. */
}

bool cluster_pauses_writes(const struct world *world, uint32_t id)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && cluster->manual.replica != 0;
}

void manual_failover_set_offset(struct world *world, uint32_t id, uint64_t offset)
{
    struct cluster *cluster = cluster_of(world, id);
    if (cluster->manual.deadline_ms == 0 || cluster->manual.offset != UINT64_MAX)
        return;
    cluster->manual.offset = offset;
    cluster->todo |= TODO_MANUAL;
}

void manual_failover_step(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    struct manual_failover *manual = &cluster->manual;
    cluster->todo &= ~(uint32_t)TODO_MANUAL;
    if (manual->deadline_ms == 0 || manual->ready != 0 || manual->offset == UINT64_MAX)
        return;
    if (manual->offset != store_at(world, id)->repl.offset) {
        cluster->todo |= TODO_MANUAL;
        return;
    }
    manual->ready = 1;
    redis_log_warning(world, id,
                      "All master replication stream processed, manual failover can start.");
}
