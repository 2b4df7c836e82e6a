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

enum handling { IGNORE, PAUSE_MINORITY, AUTOHEAL };

/* The steps of autoheal, sent in a message's tag. The key is a set of nodes. */
enum heal {
    HEAL_REQUEST, /* Asks the first node by name to choose the winner. */
    HEAL_WIN,     /* Tells a node of the winning partition which nodes must restart. */
    HEAL_STOP,    /* Tells each losing node to stop. */
    HEAL_START    /* Tells each losing node to start, once all of them have stopped. */
};

static bool uses_partition_handling(const struct world *world, uint32_t id, enum handling by)
{
    return parameter_get(world, id, BROKER_PARTITION_HANDLING) == (uint64_t)by;
}

/* --- Node sets, with one bit per node in the order of creation -------------------------------- */

static uint32_t member_at(const struct world *world, uint32_t id, unsigned index) /* 0 if none */
{
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        if (mesh_same_cluster(world, id, i) && index-- == 0)
            return i;
    return 0;
}

static uint64_t bit_of(const struct world *world, uint32_t id, uint32_t node)
{
    for (unsigned i = 0; i < CLUSTER_NODES_MAX && member_at(world, id, i) != 0; i++)
        if (member_at(world, id, i) == node)
            return 1ull << i;
    return 0;
}

uint64_t partition_of(const struct world *world, uint32_t id)
{
    const struct mesh_peer *peer;
    uint64_t parted = 0;
    for (uint32_t i = 0; (peer = mesh_peer_at(world, id, i)) != NULL; i++)
        if (peer->parted != 0)
            parted |= bit_of(world, id, peer->node);
    return parted;
}

bool partition_has(const struct world *world, uint32_t id, uint64_t nodes)
{
    return (nodes & bit_of(world, id, id)) != 0;
}

/* The number of nodes, how many are reachable (including this one), and how many are serving. */
struct view {
    unsigned nodes, reached, up;
};

static struct view view_of(const struct world *world, uint32_t id)
{
    struct view view = {1, 1, broker_serves(broker_of(world, id))};
    uint32_t node;
    for (unsigned i = 0; (node = member_at(world, id, i)) != 0; i++) {
        const struct mesh_peer *peer = mesh_peer(world, id, node);
        if (node == id)
            continue;
        view.nodes++;
        view.reached += peer != NULL && peer->linked != 0 && peer->says != 0;
        view.up += peer != NULL && peer->up != 0;
    }
    return view;
}

/* --- pause_minority --------------------------------------------------------------------------- */

static void stop_until(struct world *world, uint32_t id, enum broker_awaits awaits)
{
    broker_of(world, id)->awaits = awaits;
    broker_stop_app(world, id);
}

void partition_lost(struct world *world, uint32_t id)
{
    const struct view view = view_of(world, id);
    if (!broker_serves(broker_of(world, id)) ||
        !uses_partition_handling(world, id, PAUSE_MINORITY) || 2 * view.reached > view.nodes)
        return;
    component_log(world, id, "Cluster minority/secondary status detected - awaiting recovery");
    stop_until(world, id, AWAITS_MAJORITY);
}

bool partition_pause_if_configured(struct world *world, uint32_t id)
{
    if (!uses_partition_handling(world, id, PAUSE_MINORITY))
        return false;
    component_log(world, id, "We will therefore pause until the *entire* cluster recovers");
    stop_until(world, id, AWAITS_ALL);
    return true;
}

/* --- autoheal --------------------------------------------------------------------------------- */

static void handle_autoheal_step(struct world *world, uint32_t id, enum heal step, uint64_t nodes);

static void send_autoheal_step(struct world *world, uint32_t id, uint32_t node, enum heal step,
                               uint64_t nodes)
{
    const struct message outgoing = raft_make_message(AMQP_NODE_HEAL, nodes, 0, 0, step);
    if (node == id)
        handle_autoheal_step(world, id, step, nodes);
    else
        mesh_send(world, id, mesh_peer(world, id, node), &outgoing);
}

static void broadcast_autoheal_step(struct world *world, uint32_t id, uint64_t to, enum heal step)
{
    for (unsigned i = 0; i < CLUSTER_NODES_MAX; i++)
        if ((to >> i & 1) != 0)
            send_autoheal_step(world, id, member_at(world, id, i), step, to);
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
            score += 1 + ((uint64_t)(node == id ? channels_clients(world, id)
                                                : mesh_peer(world, id, node)->clients)
                          << 8);
    }
    return score;
}

/* Chooses the winning partition, on the first node by name. A node and the nodes from which it
 * is partitioned belong to different partitions. */
static void choose_autoheal_winner(struct world *world, uint32_t id)
{
    const struct view view = view_of(world, id);
    const uint64_t all = view.nodes < CLUSTER_NODES_MAX ? (1ull << view.nodes) - 1 : UINT64_MAX;
    uint64_t partitions[CLUSTER_NODES_MAX] = {all};
    unsigned count = 1, best = 0;
    if (view.up < view.nodes || view.nodes > CLUSTER_NODES_MAX)
        return;
    for (unsigned i = 0; i < view.nodes; i++) {
        uint32_t node = member_at(world, id, i);
        uint64_t unseen = node == id ? partition_of(world, id) : mesh_peer(world, id, node)->unseen;
        unsigned partition = 0;
        while ((partitions[partition] >> i & 1) == 0)
            partition++;
        if ((partitions[partition] & unseen) != 0) {
            partitions[count++] = partitions[partition] & unseen;
            partitions[partition] &= ~unseen;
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

static void handle_autoheal_step(struct world *world, uint32_t id, enum heal step, uint64_t nodes)
{
    struct broker *b = broker_of(world, id);
    switch (step) {
    case HEAL_REQUEST:
        choose_autoheal_winner(world, id);
        break;
    case HEAL_WIN:
        b->losers = nodes;
        broadcast_autoheal_step(world, id, nodes, HEAL_STOP);
        break;
    case HEAL_STOP:
        if (!broker_serves(b))
            break;
        component_log(world, id, "Autoheal: we were selected to restart");
        stop_until(world, id, AWAITS_START);
        break;
    case HEAL_START:
        if (b->state == BROKER_PAUSED)
            broker_start_app(world, id);
        break;
    }
}

void partition_handle_message(struct world *world, uint32_t id, const struct message *what)
{
    handle_autoheal_step(world, id, (enum heal)what->amqp.tag, what->amqp.key);
}

/* Returns true if any node that must restart is still running. */
static bool any_loser_is_running(const struct world *world, uint32_t id)
{
    bool run = false;
    for (unsigned i = 0; i < CLUSTER_NODES_MAX; i++) {
        uint32_t node = (broker_of(world, id)->losers >> i & 1) != 0 ? member_at(world, id, i) : 0;
        const struct mesh_peer *peer = node == 0 ? NULL : mesh_peer(world, id, node);
        run = run || (peer != NULL && (peer->says == BROKER_UP || peer->says == BROKER_STOPPING));
    }
    return run;
}

/* --- Polling ---------------------------------------------------------------------------------- */

void partition_poll(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    const struct view view = view_of(world, id);
    const bool can_resume[] = {[AWAITS_NOTHING] = false,
                               [AWAITS_MAJORITY] = 2 * view.reached > view.nodes,
                               [AWAITS_ALL] = view.reached == view.nodes,
                               [AWAITS_START] =
                                   b->stopped_ns + AUTOHEAL_TIMEOUT_NS <= world->now_ns};
    if (b->state == BROKER_PAUSED && can_resume[b->awaits])
        broker_start_app(world, id);
    if (b->losers != 0 && !any_loser_is_running(world, id)) {
        const uint64_t losers = b->losers;
        b->losers = 0;
        broadcast_autoheal_step(world, id, losers, HEAL_START);
    }
    if (uses_partition_handling(world, id, AUTOHEAL) && view.up == view.nodes &&
        partition_of(world, id) != 0)
        send_autoheal_step(world, id, first_by_name(world, id, UINT64_MAX), HEAL_REQUEST, 0);
}
