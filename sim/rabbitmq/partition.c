/*
 * Handles network partitions in a RabbitMQ cluster (cluster_partition_handling).
 *
 * With ignore, nothing happens. With pause_minority, RabbitMQ stops on any node that can reach at
 * most half of the nodes, and starts again when it reaches a majority. With autoheal, as soon as
 * all nodes can reach each other again, RabbitMQ restarts everywhere except in the partition with
 * the most clients (rabbit_node_monitor.erl, rabbit_autoheal.erl).
 */
#include <string.h>

#include "sim/rabbitmq/broker.h"

#define CLUSTER_NODES_MAX   64u
#define AUTOHEAL_TIMEOUT_NS (60 * SECOND_NS) /* autoheal_state_transition_timeout */

enum partition_handling { IGNORE, PAUSE_MINORITY, AUTOHEAL };

/* The steps of autoheal, sent in a message's tag. The key is a set of nodes. */
enum autoheal_step {
    HEAL_REQUEST, /* Asks the first node by name to choose the winner. */
    HEAL_WIN,     /* Tells a node of the winning partition which nodes must restart. */
    HEAL_STOP,    /* Tells each losing node to stop. */
    HEAL_START    /* Tells each losing node to start, once all of them have stopped. */
};

static bool uses_partition_handling(const struct world *world, uint32_t id,
                                    enum partition_handling mode)
{
    return parameter_get(world, id, BROKER_PARTITION_HANDLING) == (uint64_t)mode;
}

/* --- Node sets, with one bit per node in the order of creation -------------------------------- */

static uint32_t member_at(const struct world *world, uint32_t id, unsigned index) /* 0 if none */
{
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        if (mesh_same_cluster(world, id, i) && index-- == 0)
            return i;
    return 0;
}

static uint64_t node_bit(const struct world *world, uint32_t id, uint32_t node)
{
    for (unsigned i = 0; i < CLUSTER_NODES_MAX && member_at(world, id, i) != 0; i++)
        if (member_at(world, id, i) == node)
            return 1ull << i;
    return 0;
}

uint64_t partition_lost_nodes(const struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    uint64_t lost_nodes = 0;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (peer->went_down != 0)
            lost_nodes |= node_bit(world, id, peer->node);
    return lost_nodes;
}

bool partition_contains_node(const struct world *world, uint32_t id, uint64_t nodes)
{
    return (nodes & node_bit(world, id, id)) != 0;
}

/* The number of nodes, how many are reachable (including this one), and how many are serving. */
struct view {
    unsigned nodes, reachable, up;
};

static struct view cluster_counts(const struct world *world, uint32_t id)
{
    struct view view = {1, 1, broker_is_serving(broker_of(world, id))};
    uint32_t node;
    for (unsigned i = 0; (node = member_at(world, id, i)) != 0; i++) {
        const struct mesh_peer *peer = mesh_peer(world, id, node);
        if (node == id)
            continue;
        view.nodes++;
        view.reachable += peer != NULL && peer->connected != 0 && peer->reported_state != 0;
        view.up += peer != NULL && peer->up != 0;
    }
    return view;
}

/* --- pause_minority --------------------------------------------------------------------------- */

static void pause_until(struct world *world, uint32_t id, enum broker_resume_condition condition)
{
    broker_of(world, id)->resume_condition = condition;
    broker_stop_app(world, id);
}

void partition_on_node_lost(struct world *world, uint32_t id)
{
    const struct view view = cluster_counts(world, id);
    if (!broker_is_serving(broker_of(world, id)) ||
        !uses_partition_handling(world, id, PAUSE_MINORITY) || 2 * view.reachable > view.nodes)
        return;
    component_log(world, id, "Cluster minority/secondary status detected - awaiting recovery");
    pause_until(world, id, RESUME_ON_MAJORITY);
}

bool partition_pause_if_configured(struct world *world, uint32_t id)
{
    if (!uses_partition_handling(world, id, PAUSE_MINORITY))
        return false;
    component_log(world, id, "We will therefore pause until the *entire* cluster recovers");
    pause_until(world, id, RESUME_ON_ALL_NODES);
    return true;
}

/* --- autoheal --------------------------------------------------------------------------------- */

static void handle_autoheal_step(struct world *world, uint32_t id, enum autoheal_step step,
                                 uint64_t nodes);

static void send_autoheal_step(struct world *world, uint32_t id, uint32_t node,
                               enum autoheal_step step, uint64_t nodes)
{
    const struct message outgoing = raft_make_message(AMQP_NODE_AUTOHEAL, nodes, 0, 0, step);
    if (node == id)
        handle_autoheal_step(world, id, step, nodes);
    else
        mesh_send(world, id, mesh_peer(world, id, node), &outgoing);
}

static void broadcast_autoheal_step(struct world *world, uint32_t id, uint64_t nodes,
                                    enum autoheal_step step)
{
    for (unsigned i = 0; i < CLUSTER_NODES_MAX; i++)
        if ((nodes >> i & 1) != 0)
            send_autoheal_step(world, id, member_at(world, id, i), step, nodes);
}

static uint32_t first_by_name(const struct world *world, uint32_t id, uint64_t nodes)
{
    uint32_t first = 0;
    for (unsigned i = 0; i < CLUSTER_NODES_MAX; i++) {
        uint32_t node = (nodes >> i & 1) != 0 ? member_at(world, id, i) : 0;
        if (node != 0 && (first == 0 || strcmp(component_at(world, node)->name,
                                               component_at(world, first)->name) < 0))
            first = node;
    }
    return first;
}

/* Ranks a partition by its number of clients first, and then by its number of nodes. */
static uint64_t partition_score(const struct world *world, uint32_t id, uint64_t partition)
{
    uint64_t score = 0;
    for (unsigned i = 0; i < CLUSTER_NODES_MAX; i++) {
        uint32_t node = (partition >> i & 1) != 0 ? member_at(world, id, i) : 0;
        if (node != 0)
            score += 1 + ((uint64_t)(node == id ? channels_client_count(world, id)
                                                : mesh_peer(world, id, node)->clients)
                          << 8);
    }
    return score;
}

/* Chooses the winning partition, on the first node by name. A node and the nodes from which it
 * is partitioned belong to different partitions. */
static void choose_autoheal_winner(struct world *world, uint32_t id)
{
    const struct view view = cluster_counts(world, id);
    const uint64_t all = view.nodes < CLUSTER_NODES_MAX ? (1ull << view.nodes) - 1 : UINT64_MAX;
    uint64_t partitions[CLUSTER_NODES_MAX] = {all};
    unsigned count = 1, best = 0;
    if (view.up < view.nodes || view.nodes > CLUSTER_NODES_MAX)
        return;
    for (unsigned i = 0; i < view.nodes; i++) {
        uint32_t node = member_at(world, id, i);
        uint64_t partitioned_from = node == id ? partition_lost_nodes(world, id)
                                               : mesh_peer(world, id, node)->partitioned_from;
        unsigned partition = 0;
        while ((partitions[partition] >> i & 1) == 0)
            partition++;
        if ((partitions[partition] & partitioned_from) != 0) {
            partitions[count++] = partitions[partition] & partitioned_from;
            partitions[partition] &= ~partitioned_from;
        }
    }
    for (unsigned i = 1; i < count; i++)
        if (partition_score(world, id, partitions[i]) >
            partition_score(world, id, partitions[best]))
            best = i;
    if (count > 1)
        send_autoheal_step(world, id, first_by_name(world, id, partitions[best]), HEAL_WIN,
                           all & ~partitions[best]);
}

static void handle_autoheal_step(struct world *world, uint32_t id, enum autoheal_step step,
                                 uint64_t nodes)
{
    struct broker *b = broker_of(world, id);
    switch (step) {
    case HEAL_REQUEST:
        choose_autoheal_winner(world, id);
        break;
    case HEAL_WIN:
        b->autoheal_losers = nodes;
        broadcast_autoheal_step(world, id, nodes, HEAL_STOP);
        break;
    case HEAL_STOP:
        if (!broker_is_serving(b))
            break;
        component_log(world, id, "Autoheal: we were selected to restart");
        pause_until(world, id, RESUME_ON_START);
        break;
    case HEAL_START:
        if (b->state == BROKER_PAUSED)
            broker_start_app(world, id);
        break;
    }
}

void partition_handle_message(struct world *world, uint32_t id, const struct message *message)
{
    handle_autoheal_step(world, id, (enum autoheal_step)message->amqp.tag, message->amqp.key);
}

/* Returns true if any node that must restart is still running. */
static bool any_loser_is_running(const struct world *world, uint32_t id)
{
    bool any_running = false;
    for (unsigned i = 0; i < CLUSTER_NODES_MAX; i++) {
        uint32_t node =
            (broker_of(world, id)->autoheal_losers >> i & 1) != 0 ? member_at(world, id, i) : 0;
        const struct mesh_peer *peer = node == 0 ? NULL : mesh_peer(world, id, node);
        any_running = any_running || (peer != NULL && (peer->reported_state == BROKER_UP ||
                                                       peer->reported_state == BROKER_STOPPING));
    }
    return any_running;
}

/* --- Polling ---------------------------------------------------------------------------------- */

void partition_poll(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    const struct view view = cluster_counts(world, id);
    const bool can_resume[] = {[RESUME_NOT_PAUSED] = false,
                               [RESUME_ON_MAJORITY] = 2 * view.reachable > view.nodes,
                               [RESUME_ON_ALL_NODES] = view.reachable == view.nodes,
                               [RESUME_ON_START] =
                                   b->stopped_ns + AUTOHEAL_TIMEOUT_NS <= world->now_ns};
    if (b->state == BROKER_PAUSED && can_resume[b->resume_condition])
        broker_start_app(world, id);
    if (b->autoheal_losers != 0 && !any_loser_is_running(world, id)) {
        const uint64_t losers = b->autoheal_losers;
        b->autoheal_losers = 0;
        broadcast_autoheal_step(world, id, losers, HEAL_START);
    }
    if (uses_partition_handling(world, id, AUTOHEAL) && view.up == view.nodes &&
        partition_lost_nodes(world, id) != 0)
        send_autoheal_step(world, id, first_by_name(world, id, UINT64_MAX), HEAL_REQUEST, 0);
}
