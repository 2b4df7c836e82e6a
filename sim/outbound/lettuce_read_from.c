/*
 * Chooses the node for a read, as Lettuce 6.6's ReadFrom and its connection providers do.
 *
 * The setting selects and orders the known nodes, which are sorted by latency. The read goes to the
 * first node whose connection is open, or with `any` and `any-replica` to a random one. So
 * `replica-preferred` does not spread the load, and a frozen replica keeps its reads, because its
 * connection stays open. If no connection is open, the read waits in the buffer of the first node.
 */
#include "sim/engine/component_log.h"
#include "sim/outbound/lettuce_state.h"
#include "sim/outbound/replica_reads.h"

#define EXCLUDED 0u

/* A lower rank is preferred. */
static const struct read_rule {
    uint8_t master_rank, replica_rank;
    bool is_random;
} read_rules[] = {[READ_FROM_UPSTREAM_PREFERRED] = {1, 2, false},
                  [READ_FROM_REPLICA_PREFERRED] = {2, 1, false},
                  [READ_FROM_REPLICA] = {EXCLUDED, 1, false},
                  [READ_FROM_LOWEST_LATENCY] = {1, 1, false},
                  [READ_FROM_ANY] = {1, 1, true},
                  [READ_FROM_ANY_REPLICA] = {EXCLUDED, 1, true}};

struct selection {
    uint32_t endpoint; /* The best one so far, or 0. */
    uint32_t rank;
    bool is_open;
    uint64_t order; /* It breaks ties, and is the latency or a random number. */
};

static void consider_endpoint(struct world *world, uint32_t id, uint32_t index,
                              struct selection *best)
{
    struct lettuce *lettuce = lettuce_of(world, id);
    const struct read_rule *rule = &read_rules[lettuce->settings[LETTUCE_READ_FROM]];
    if (index == 0)
        return; /* The region is full, so the simulation stops. */
    const struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
    /* Lettuce waits for a node's first connection attempt before it passes over that node. */
    const bool is_first_attempt = endpoint->last_peer == 0 && endpoint->attempts == 0;
    struct selection candidate = {.endpoint = index,
                                  .rank = endpoint->role == ENDPOINT_REPLICA ? rule->replica_rank
                                                                             : rule->master_rank,
                                  .is_open = endpoint->state == ENDPOINT_ACTIVE || is_first_attempt,
                                  .order = endpoint->latency_ns};
    if (candidate.rank == EXCLUDED || endpoint->state == ENDPOINT_NO_MASTER)
        return;
    if (rule->is_random && candidate.is_open)
        candidate.order = stream_next(&lettuce->read_random);

    bool is_better = candidate.order < best->order;
    if (best->endpoint == 0)
        is_better = true;
    else if (candidate.is_open != best->is_open)
        is_better = candidate.is_open;
    else if (candidate.rank != best->rank)
        is_better = candidate.rank < best->rank;
    if (is_better)
        *best = candidate;
}

/* With Sentinel, the last refresh has left an endpoint for each node that responded. */
static void consider_sentinel_nodes(struct world *world, uint32_t id, uint32_t target,
                                    struct selection *best)
{
    for (uint32_t index = 1; index <= lettuce_of(world, id)->endpoints.used; index++) {
        const struct lettuce_endpoint *endpoint = lettuce_endpoint_at(world, id, index);
        if (endpoint->target == target && !endpoint->is_retired &&
            endpoint->state != ENDPOINT_CLOSED &&
            (endpoint->role == ENDPOINT_COMMANDS || endpoint->role == ENDPOINT_REPLICA))
            consider_endpoint(world, id, index, best);
    }
}

static void consider_cluster_nodes(struct world *world, uint32_t id, const struct outgoing_call *c,
                                   uint32_t master, struct selection *best)
{
    const uint32_t target = c->request.target, slot = call_slot(c);
    if (read_rules[lettuce_of(world, id)->settings[LETTUCE_READ_FROM]].master_rank != EXCLUDED)
        consider_endpoint(world, id, lettuce_ensure(world, id, target, ENDPOINT_COMMANDS, master),
                          best);
    for (uint32_t i = 0, node;
         (node = replica_of_slot(world, call_target_at(world, id, target), slot, i)) != 0; i++)
        consider_endpoint(world, id, lettuce_ensure(world, id, target, ENDPOINT_REPLICA, node),
                          best);
}

uint32_t lettuce_route_read(struct world *world, uint32_t id, const struct outgoing_call *c,
                            uint32_t master)
{
    assert(lettuce_reads_replicas(world, id, call_target_at(world, id, c->request.target)));
    struct selection best = {0};
    if (master != 0)
        consider_cluster_nodes(world, id, c, master, &best);
    else
        consider_sentinel_nodes(world, id, c->request.target, &best);
    if (best.endpoint != 0)
        return best.endpoint;

    component_log_often_at(
        world, id, SEVERITY_ERROR,
        master != 0 ? "io.lettuce.core.cluster.PartitionSelectorException: Cannot determine a "
                      "partition to read"
                    : "io.lettuce.core.RedisException: Cannot determine a node to read");
    /* A closed endpoint fails the call after this function returns. */
    const uint32_t closed = lettuce_create(world, id, c->request.target, ENDPOINT_COMMANDS, 0);
    if (closed != 0)
        lettuce_close(world, id, closed, REFUSED_CONNECT);
    return closed;
}
