/*
 * Automatic failover: a replica waits for a delay, collects the masters' votes and replaces its
 * master.
 *
 * This follows clusterHandleSlaveFailover, clusterSendFailoverAuthIfNeeded,
 * clusterFailoverReplaceYourMaster and clusterSetMaster of Redis 7.0; TRUTH
 * redis.cluster-failover.*.
 */
#include "sim/redis/store_state.h"

#include "sim/redis/server_log.h"

#define ELECTION_DELAY_MIN_MS      500u /* Gives the failure time to propagate to all nodes. */
#define ELECTION_JITTER_MS         500u
#define ELECTION_DELAY_PER_RANK_MS 1000u
#define ELECTION_TIMEOUT_MIN_MS    2000u
#define VALIDITY_FACTOR            10u /* cluster-replica-validity-factor */

/* --- Role changes ----------------------------------------------------------------------------- */

void cluster_mark_as_master(struct cluster *cluster, struct cluster_node *node, bool is_self)
{
    if (node_is(node, NODE_MASTER))
        return;
    if (node->master_index != 0 && !is_self)
        node->flags |= NODE_HAD_REPLICAS;
    node->master_index = 0;
    node->flags = (node->flags & ~(uint32_t)NODE_REPLICA) | NODE_MASTER;
    cluster->todo |= TODO_STATE;
}

void cluster_set_master(struct world *world, uint32_t id, uint32_t node_index)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *self = node_self(world, cluster);
    self->flags &= ~(uint32_t)(NODE_MASTER | NODE_HAD_REPLICAS);
    self->flags |= NODE_REPLICA;
    self->master_index = node_index;
    cluster->todo |= TODO_STATE;
    repl_order(world, id, node_at(world, cluster, node_index)->component, true);
    manual_failover_reset(world, id);
}

/* --- The replica's side ----------------------------------------------------------------------- */

/* Returns the number of sibling replicas with a higher replication offset. */
static uint32_t replica_rank(const struct world *world, uint32_t id)
{
    const struct cluster *cluster = cluster_of(world, id);
    uint32_t master_index = node_self(world, cluster)->master_index, rank = 0;
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        rank += node->master_index == master_index && !node_is(node, NODE_NO_FAILOVER) &&
                node->offset > store_at(world, id)->repl.offset;
    }
    return rank;
}

/* Returns true if the replica last had contact with its master too long ago. */
static bool is_replica_data_stale(const struct world *world, uint32_t id)
{
    const struct repl *repl = &store_at(world, id)->repl;
    uint64_t timeout = cluster_node_timeout_ms(world, id);
    if (repl->state != LINK_CONNECTED && repl->down_since_s == 0)
        return true; /* The replication link was never established. */
    uint64_t since_s = repl->state == LINK_CONNECTED ? repl->heard_s : repl->down_since_s - 1;
    uint64_t age = (clock_s(world) - since_s) * 1000;
    age -= age > timeout ? timeout : 0;
    return age > parameter_get(world, id, STORE_REPL_PING_REPLICA_PERIOD) * 1000 +
                     timeout * VALIDITY_FACTOR;
}

bool election_is_due(const struct world *world, uint32_t id, bool manual)
{
    const struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *self = node_self(world, cluster);
    if (node_is(self, NODE_MASTER) || self->master_index == 0)
        return false;
    const struct cluster_node *master = node_at(world, cluster, self->master_index);
    return master->slot_count != 0 &&
           (manual || (node_is(master, NODE_FAIL) && !is_replica_data_stale(world, id) &&
                       parameter_get(world, id, STORE_CLUSTER_REPLICA_NO_FAILOVER) == 0));
}

static void schedule_cluster_election(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    uint64_t now = cluster_ms(world);
    uint32_t rank = cluster->manual.deadline_ms != 0 ? 0 : replica_rank(world, id);
    uint64_t delay = cluster->manual.deadline_ms != 0
                         ? 0
                         : ELECTION_DELAY_MIN_MS +
                               stream_below(&cluster->random, ELECTION_JITTER_MS) +
                               rank * ELECTION_DELAY_PER_RANK_MS;
    cluster->election = (struct cluster_election){.start_ms = now + delay, .rank = rank};
    if (cluster->manual.deadline_ms != 0)
        cluster->todo |= TODO_ELECTION;
    redis_log_warning(world, id,
                      "Start of election delayed for %" PRIu64 " milliseconds (rank #%u).", delay,
                      rank);
    bus_broadcast_pong(world, id, true);
}

/* Adds delay when other replicas have a higher replication offset. */
static void update_replica_rank(struct world *world, uint32_t id)
{
    struct cluster_election *election = &cluster_of(world, id)->election;
    uint32_t rank = replica_rank(world, id);
    if (election->epoch != 0 || cluster_of(world, id)->manual.deadline_ms != 0 ||
        rank <= election->rank)
        return;
    uint64_t added_delay = (rank - election->rank) * ELECTION_DELAY_PER_RANK_MS;
    election->start_ms += added_delay;
    election->rank = rank;
    redis_log_warning(world, id,
                      "Replica rank updated to #%u, added %" PRIu64 " milliseconds of delay.", rank,
                      added_delay);
}

void cluster_replace_master(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *self = node_self(world, cluster);
    uint32_t old_master = self->master_index;
    cluster_mark_as_master(cluster, self, true);
    for (uint32_t slot = 0; slot < SLOTS; slot++)
        if (cluster->owner[slot] == old_master)
            slot_assign(world, cluster, slot, 1);
    repl_order(world, id, 0, true);
    cluster_update_state(world, id);
    bus_broadcast_pong(world, id, false);
    manual_failover_reset(world, id);
}

/* Takes a new epoch without votes. Other nodes may choose the same epoch, which
 * resolve_epoch_collision in gossip.c fixes later. */
void cluster_bump_config_epoch(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *self = node_self(world, cluster);
    uint64_t newest = cluster->epoch;
    for (uint32_t node_index = 1; node_index <= cluster->nodes.count; node_index++) {
        uint64_t epoch = node_at(world, cluster, node_index)->config_epoch;
        newest = epoch > newest ? epoch : newest;
    }
    if (self->config_epoch != 0 && self->config_epoch == newest)
        return;
    self->config_epoch = ++cluster->epoch;
    redis_log_warning(world, id, "New configEpoch set to %" PRIu64, self->config_epoch);
}

static void handle_election_won(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *self = node_self(world, cluster);
    redis_log_warning(world, id, "Failover election won: I'm the new master.");
    if (self->config_epoch < cluster->election.epoch)
        self->config_epoch = cluster->election.epoch;
    redis_log_warning(world, id, "configEpoch set to %" PRIu64 " after successful failover",
                      self->config_epoch);
    cluster_replace_master(world, id);
}

void election_step(struct world *world, uint32_t id)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_election *election = &cluster->election;
    bool manual = cluster->manual.deadline_ms != 0 && cluster->manual.ready != 0;
    uint64_t now = cluster_ms(world), auth_timeout = 2 * cluster_node_timeout_ms(world, id);
    auth_timeout = auth_timeout < ELECTION_TIMEOUT_MIN_MS ? ELECTION_TIMEOUT_MIN_MS : auth_timeout;
    cluster->todo &= ~(uint32_t)TODO_ELECTION;
    if (!election_is_due(world, id, manual))
        return;
    if (now > election->start_ms + 2 * auth_timeout) {
        schedule_cluster_election(world, id);
        return;
    }
    update_replica_rank(world, id);
    if (now < election->start_ms || now - election->start_ms > auth_timeout)
        return;
    if (election->epoch == 0) {
        election->epoch = ++cluster->epoch;
        redis_log_warning(world, id, "Starting a failover election for epoch %" PRIu64 ".",
                          election->epoch);
        bus_request_votes(world, id);
    } else if (election->votes >= cluster->size / 2 + 1) {
        handle_election_won(world, id);
    }
}

void election_count_vote(struct world *world, uint32_t id, uint32_t sender, uint64_t epoch)
{
    struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *voter = node_at(world, cluster, sender);
    if (!node_is(voter, NODE_MASTER) || voter->slot_count == 0 || epoch < cluster->election.epoch)
        return;
    cluster->election.votes++;
    cluster->todo |= TODO_ELECTION;
}

/* --- The masters' side ------------------------------------------------------------------------ */

static const char *vote_denial_reason(struct world *world, uint32_t id, uint32_t sender,
                                      const struct bus_header *request)
{
    const struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *node = node_at(world, cluster, sender);
    if (request->epoch < cluster->epoch)
        return ": its epoch is older than the current one";
    if (cluster->vote_epoch == cluster->epoch)
        return ": already voted for this epoch";
    if (node_is(node, NODE_MASTER))
        return ": it is a master node";
    if (node->master_index == 0)
        return ": I don't know its master";
    const struct cluster_node *master = node_at(world, cluster, node->master_index);
    if (!node_is(master, NODE_FAIL) && request->forced == 0)
        return ": its master is up";
    if (cluster_ms(world) - master->voted_ms < 2 * cluster_node_timeout_ms(world, id))
        return ": can't vote about this master so soon again";
    for (uint32_t slot = 0; slot < SLOTS; slot++)
        if (slot_is_set(request->slots, slot) && cluster->owner[slot] != 0 &&
            node_at(world, cluster, cluster->owner[slot])->config_epoch > request->config_epoch)
            return ": a slot of it has a newer epoch";
    return NULL;
}

void election_vote(struct world *world, uint32_t id, uint32_t sender,
                   const struct bus_header *request)
{
    struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *self = node_self(world, cluster);
    if (!node_is(self, NODE_MASTER) || self->slot_count == 0)
        return;
    const char *reason = vote_denial_reason(world, id, sender, request);
    if (reason != NULL) {
        redis_log_warning(world, id, "Failover auth denied to %s%s", REPL_ID(request->name),
                          reason);
        return;
    }
    redis_log_warning(world, id, "Failover auth granted to %s for epoch %" PRIu64,
                      REPL_ID(request->name), cluster->epoch);
    cluster->vote_epoch = cluster->epoch;
    node_at(world, cluster, node_at(world, cluster, sender)->master_index)->voted_ms =
        cluster_ms(world);
    trace(world, id, TRACE_NODE_VOTED, node_at(world, cluster, sender)->component, cluster->epoch);
    bus_send(world, id, sender, BUS_AUTH_ACK);
}
