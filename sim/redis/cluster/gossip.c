/*
 * Processes cluster bus messages, which update epochs, roles, slots and failure reports
 * (clusterProcessPacket, clusterProcessGossipSection of Redis 7.0).
 */
#include "sim/net/payload.h"
#include "sim/net/bus_message.h"
#include "sim/redis/store_state.h"

#define AHEAD_MS 500u /* How far another node's clock may be ahead. */

static void update_epochs_from_header(struct world *world, uint32_t id, uint32_t by,
                                      const struct bus_head *head)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *sender = node_at(world, cluster, by);
    if (head->epoch > cluster->epoch)
        cluster->epoch = head->epoch;
    if (head->config_epoch > sender->config_epoch)
        sender->config_epoch = head->config_epoch;
    sender->offset = head->offset;
    if (head->paused != 0 && node_self(world, cluster)->of == by)
        manual_offset(world, id, head->offset);
}

/* --- PING and PONG ---------------------------------------------------------------------------- */

static void record_pong_received(struct world *world, uint32_t id, uint32_t by)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *node = node_at(world, cluster, by);
    node->pong_received = cluster_ms(world);
    node->ping_sent = 0;
    if (node_is(node, NODE_PFAIL)) {
        node->flags &= ~(uint32_t)NODE_PFAIL;
        cluster->todo |= TODO_STATE;
    } else if (node_is(node, NODE_FAIL)) {
        fail_clear(world, id, by);
    }
}

static void update_sender_role(struct world *world, struct cluster *cluster, uint32_t by,
                               const struct bus_head *head)
{
    struct cluster_node *sender = node_at(world, cluster, by);
    if (head->master == 0) {
        cluster_mark_as_master(cluster, sender, false);
        return;
    }
    if (node_is(sender, NODE_MASTER)) {
        for (uint32_t slot = 0; slot < SLOTS && sender->slots != 0; slot++)
            if (cluster->owner[slot] == by)
                slot_assign(world, cluster, slot, 0);
        sender->flags &= ~(uint32_t)(NODE_MASTER | NODE_HAD_REPLICAS);
        sender->flags |= NODE_REPLICA;
        cluster->todo |= TODO_STATE;
    }
    uint32_t master = cluster_find(world, cluster, head->master);
    if (master == 0)
        return;
    sender->of = master;
    node_at(world, cluster, master)->flags |= NODE_HAD_REPLICAS;
}

/* Sends an UPDATE if the sender claims a slot whose owner has a newer epoch. */
static void notify_stale_slot_claim(struct world *world, uint32_t id, uint32_t by,
                                    const struct bus_head *head)
{
    const struct cluster *cluster = cluster_of(world, id);
    for (uint32_t slot = 0; slot < SLOTS; slot++) {
        uint32_t owner = cluster->owner[slot];
        if (!slot_in(head->slots, slot) || owner == by || owner == 0 ||
            node_at(world, cluster, owner)->config_epoch <= head->config_epoch)
            continue;
        bus_send_update(world, id, by, owner);
        return;
    }
}

/* If two masters have the same epoch, the one with the smaller ID takes a new one. */
static void resolve_epoch_collision(struct world *world, struct cluster *cluster, uint32_t by)
{
    struct cluster_node *self = node_self(world, cluster);
    const struct cluster_node *sender = node_at(world, cluster, by);
    if (node_is(self, NODE_MASTER) && node_is(sender, NODE_MASTER) &&
        sender->config_epoch == self->config_epoch && sender->name > self->name)
        self->config_epoch = ++cluster->epoch;
}

static void process_gossip_entry(struct world *world, uint32_t id, uint32_t by,
                                 const struct bus_gossip *gossip)
{
    struct cluster *cluster = cluster_of(world, id);
    bool down = (gossip->flags & (NODE_PFAIL | NODE_FAIL)) != 0;
    uint32_t row = cluster_find(world, cluster, gossip->name);
    if (row == 0) {
        cluster_add(world, cluster, gossip->name, gossip->component, gossip->flags);
        return;
    }
    if (row != 1 && node_is(node_at(world, cluster, by), NODE_MASTER)) {
        if (down) {
            report_add(world, id, row, by);
            fail_if_majority_agrees(world, id, row);
        } else {
            report_forget(world, id, row, by);
        }
    }
    struct cluster_node *node = node_at(world, cluster, row);
    if (!down && node->ping_sent == 0 && gossip->pong_received > node->pong_received &&
        gossip->pong_received <= cluster_ms(world) + AHEAD_MS && report_count(world, id, row) == 0)
        node->pong_received = gossip->pong_received;
}

static void process_ping_or_pong(struct world *world, uint32_t id, uint32_t by,
                                 const struct bus_head *head)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *sender = node_at(world, cluster, by);
    sender->flags =
        (sender->flags & ~(uint32_t)NODE_NO_FAILOVER) | (head->flags & NODE_NO_FAILOVER);
    update_sender_role(world, cluster, by, head);
    uint32_t master = node_is(sender, NODE_MASTER) ? by : sender->of;
    if (master != 0 && !slots_match_table(world, cluster, master, head->claim, head->slots)) {
        if (master == by)
            slots_claimed(world, id, by, head->config_epoch, head->slots);
        notify_stale_slot_claim(world, id, by, head);
    }
    resolve_epoch_collision(world, cluster, by);
    const struct bus_gossip *gossip = (const struct bus_gossip *)(const void *)(head + 1);
    for (uint32_t i = 0; i < head->rows; i++)
        process_gossip_entry(world, id, by, &gossip[i]);
}

/* --- Other messages --------------------------------------------------------------------------- */

static void process_fail_message(struct world *world, uint32_t id, uint32_t by,
                                 const struct bus_head *head)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t about = cluster_find(world, cluster, head->about);
    if (about <= 1 || node_is(node_at(world, cluster, about), NODE_FAIL))
        return;
    log_printf(world, id, "FAIL message received from %s about %s",
               REPL_ID(node_at(world, cluster, by)->name), REPL_ID(head->about));
    fail_set(world, id, about);
}

static void process_update_message(struct world *world, uint32_t id, const struct bus_head *head)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t about = cluster_find(world, cluster, head->about);
    if (about == 0 || node_at(world, cluster, about)->config_epoch >= head->about_epoch)
        return;
    cluster_mark_as_master(cluster, node_at(world, cluster, about), about == 1);
    node_at(world, cluster, about)->config_epoch = head->about_epoch;
    slots_claimed(world, id, about, head->about_epoch, head->slots);
}

void bus_handle_message(struct world *world, uint32_t id, uint32_t connection,
                        const struct message *message)
{
    struct cluster *cluster = cluster_of(world, id);
    if (message->type == BUS_PUBLISH) {
        pubsub_deliver_local(world, id, bus_message_of(message));
        return;
    }
    const struct bus_head *head = payload_of(world, message);
    if (cluster == NULL || head == NULL)
        return;
    uint32_t by = cluster_find(world, cluster, head->name);
    if (by > 1) {
        node_at(world, cluster, by)->data_received = cluster_ms(world);
        update_epochs_from_header(world, id, by, head);
    }
    if (message->type == BUS_PING && connection != 0)
        bus_pong(world, id, connection);
    if (by <= 1)
        return; /* The sender is unknown. */
    switch ((enum bus_type)message->type) {
    case BUS_PONG:
        if (connection != 0 && node_at(world, cluster, by)->link == connection)
            record_pong_received(world, id, by);
        process_ping_or_pong(world, id, by, head);
        break;
    case BUS_PING:
        process_ping_or_pong(world, id, by, head);
        break;
    case BUS_FAIL:
        process_fail_message(world, id, by, head);
        break;
    case BUS_AUTH_REQUEST:
        election_vote(world, id, by, head);
        break;
    case BUS_AUTH_ACK:
        election_count_vote(world, id, by, head->epoch);
        break;
    case BUS_MFSTART:
        manual_handle_request(world, id, by);
        break;
    case BUS_UPDATE:
        process_update_message(world, id, head);
        break;
    case BUS_PUBLISH: /* Handled above. */
    case BUS_END:
        break;
    }
}
