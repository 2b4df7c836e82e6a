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

#define NODES_MOST  64u
#define PATIENCE_NS (60 * SECOND_NS) /* autoheal_state_transition_timeout */

enum handling { IGNORE, PAUSE_MINORITY, AUTOHEAL };

/* The steps of autoheal, sent in a message's tag. The key is a set of nodes. */
enum heal {
    HEAL_REQUEST, /* Asks the first node by name to choose the winner. */
    HEAL_WIN,     /* Tells a node of the winning partition which nodes must restart. */
    HEAL_STOP,    /* Tells each losing node to stop. */
    HEAL_START    /* Tells each losing node to start, once all of them have stopped. */
};

static bool handles_by(const struct world *world, uint32_t id, enum handling by)
{
    return parameter_get(world, id, BROKER_PARTITION_HANDLING) == (uint64_t)by;
}

/* --- Node sets, with one bit per node in the order of creation -------------------------------- */

static uint32_t member_at(const struct world *world, uint32_t id, unsigned place) /* 0 if none */
{
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        if (mesh_together(world, id, i) && place-- == 0)
            return i;
    return 0;
}

static uint64_t bit_of(const struct world *world, uint32_t id, uint32_t node)
{
    for (unsigned i = 0; i < NODES_MOST && member_at(world, id, i) != 0; i++)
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
    if (!broker_serves(broker_of(world, id)) || !handles_by(world, id, PAUSE_MINORITY) ||
        2 * view.reached > view.nodes)
        return;
    component_log(world, id, "Cluster minority/secondary status detected - awaiting recovery");
    stop_until(world, id, AWAITS_MOST);
}

bool partition_pauses(struct world *world, uint32_t id)
{
    if (!handles_by(world, id, PAUSE_MINORITY))
        return false;
    component_log(world, id, "We will therefore pause until the *entire* cluster recovers");
    stop_until(world, id, AWAITS_ALL);
    return true;
}

/* --- autoheal --------------------------------------------------------------------------------- */

static void heal_step(struct world *world, uint32_t id, enum heal step, uint64_t nodes);

static void heal_say(struct world *world, uint32_t id, uint32_t node, enum heal step,
                     uint64_t nodes)
{
    const struct message say = raft_note(AMQP_NODE_HEAL, nodes, 0, 0, step);
    if (node == id)
        heal_step(world, id, step, nodes);
    else
        mesh_say(world, id, mesh_peer(world, id, node), &say);
}

static void heal_say_all(struct world *world, uint32_t id, uint64_t to, enum heal step)
{
    for (unsigned i = 0; i < NODES_MOST; i++)
        if ((to >> i & 1) != 0)
            heal_say(world, id, member_at(world, id, i), step, to);
}

static uint32_t first_by_name(const struct world *world, uint32_t id, uint64_t nodes)
{
    uint32_t first = 0;
    for (unsigned i = 0; i < NODES_MOST; i++) {
        uint32_t node = (nodes >> i & 1) != 0 ? member_at(world, id, i) : 0;
        if (node != 0 && (first == 0 || strcmp(component_at(world, node)->name,
                                               component_at(world, first)->name) < 0))
            first = node;
    }
    return first;
}

/* Ranks a partition by its number of clients first, and then by its number of nodes. */
static uint64_t worth_of(const struct world *world, uint32_t id, uint64_t part)
{
    uint64_t worth = 0;
    for (unsigned i = 0; i < NODES_MOST; i++) {
        uint32_t node = (part >> i & 1) != 0 ? member_at(world, id, i) : 0;
        if (node != 0)
            worth += 1 + ((uint64_t)(node == id ? channels_clients(world, id)
                                                : mesh_peer(world, id, node)->clients)
                          << 8);
    }
    return worth;
}

/* Chooses the winning partition, on the first node by name. A node and the nodes from which it
 * is partitioned belong to different partitions. */
static void heal_decide(struct world *world, uint32_t id)
{
    const struct view view = view_of(world, id);
    const uint64_t all = view.nodes < NODES_MOST ? (1ull << view.nodes) - 1 : UINT64_MAX;
    uint64_t parts[NODES_MOST] = {all};
    unsigned count = 1, best = 0;
    if (view.up < view.nodes || view.nodes > NODES_MOST)
        return;
    for (unsigned i = 0; i < view.nodes; i++) {
        uint32_t node = member_at(world, id, i);
        uint64_t unseen = node == id ? partition_of(world, id) : mesh_peer(world, id, node)->unseen;
        unsigned part = 0;
        while ((parts[part] >> i & 1) == 0)
            part++;
        if ((parts[part] & unseen) != 0) {
            parts[count++] = parts[part] & unseen;
            parts[part] &= ~unseen;
        }
    }
    for (unsigned i = 1; i < count; i++)
        if (worth_of(world, id, parts[i]) > worth_of(world, id, parts[best]))
            best = i;
    if (count > 1)
        heal_say(world, id, first_by_name(world, id, parts[best]), HEAL_WIN, all & ~parts[best]);
}

static void heal_step(struct world *world, uint32_t id, enum heal step, uint64_t nodes)
{
    struct broker *b = broker_of(world, id);
    switch (step) {
    case HEAL_REQUEST:
        heal_decide(world, id);
        break;
    case HEAL_WIN:
        b->losers = nodes;
        heal_say_all(world, id, nodes, HEAL_STOP);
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

void partition_hear(struct world *world, uint32_t id, const struct message *what)
{
    heal_step(world, id, (enum heal)what->amqp.tag, what->amqp.key);
}

/* Returns true if any node that must restart is still running. */
static bool losers_run(const struct world *world, uint32_t id)
{
    bool run = false;
    for (unsigned i = 0; i < NODES_MOST; i++) {
        uint32_t node = (broker_of(world, id)->losers >> i & 1) != 0 ? member_at(world, id, i) : 0;
        const struct mesh_peer *peer = node == 0 ? NULL : mesh_peer(world, id, node);
        run = run || (peer != NULL && (peer->says == BROKER_UP || peer->says == BROKER_ENDS));
    }
    return run;
}

/* --- Polling ---------------------------------------------------------------------------------- */

void partition_look(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    const struct view view = view_of(world, id);
    const bool enough[] = {[AWAITS_NOTHING] = false,
                           [AWAITS_MOST] = 2 * view.reached > view.nodes,
                           [AWAITS_ALL] = view.reached == view.nodes,
                           [AWAITS_START] = b->stopped_ns + PATIENCE_NS <= world->now_ns};
    if (b->state == BROKER_PAUSED && enough[b->awaits])
        broker_start_app(world, id);
    if (b->losers != 0 && !losers_run(world, id)) {
        const uint64_t losers = b->losers;
        b->losers = 0;
        heal_say_all(world, id, losers, HEAL_START);
    }
    if (handles_by(world, id, AUTOHEAL) && view.up == view.nodes && partition_of(world, id) != 0)
        heal_say(world, id, first_by_name(world, id, UINT64_MAX), HEAL_REQUEST, 0);
}
