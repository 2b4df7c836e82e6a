/*
 * Processes cluster bus messages, which update epochs, roles, slots and failure reports
 * (clusterProcessPacket, clusterProcessGossipSection of Redis 7.0).
 */
#include "sim/net/payload.h"
#include "sim/net/bus_message.h"
#include "sim/redis/server_log.h"
#include "sim/redis/store_state.h"

#define MAX_CLOCK_SKEW_MS 500u /* How far another node's clock may be ahead. */

static void update_epochs_from_header(struct world *world, uint32_t id, uint32_t sender_index,
                                      const struct bus_header *header)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *sender = node_at(world, cluster, sender_index);
    if (header->epoch > cluster->epoch)
        cluster->epoch = header->epoch;
    if (header->config_epoch > sender->config_epoch)
        sender->config_epoch = header->config_epoch;
    sender->offset = header->offset;
    if (header->paused != 0 && node_self(world, cluster)->master_index == sender_index)
        manual_failover_set_offset(world, id, header->offset);
}

/* --- PING and PONG ---------------------------------------------------------------------------- */

static void record_pong_received(struct world *world, uint32_t id, uint32_t sender_index)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *node = node_at(world, cluster, sender_index);
    node->pong_received = cluster_ms(world);
    node->ping_sent = 0;
    if (node_is(node, NODE_PFAIL)) {
        node->flags &= ~(uint32_t)NODE_PFAIL;
        cluster->todo |= TODO_STATE;
    } else if (node_is(node, NODE_FAIL)) {
        clear_node_failure_if_needed(world, id, sender_index);
    }
}

/* Forgets the address of a link's node if another ID replies there. Returns true if it did. */
static bool drop_mismatched_address(struct world *world, uint32_t id, uint32_t connection,
                                    const struct bus_header *pong)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t node_index = bus_find_link(world, cluster, connection);
    if (node_index == 0 || node_at(world, cluster, node_index)->name == pong->name)
        return false;

    node_at(world, cluster, node_index)->flags |= NODE_NOADDR;
    bus_close_link(world, id, node_index);
    return true;
}

static void update_sender_role(struct world *world, struct cluster *cluster, uint32_t sender_index,
                               const struct bus_header *header)
{
    struct cluster_node *sender = node_at(world, cluster, sender_index);
    if (header->master == 0) {
        cluster_mark_as_master(cluster, sender, false);
        return;
    }
    if (node_is(sender, NODE_MASTER)) {
        for (uint32_t slot = 0; slot < SLOTS && sender->slot_count != 0; slot++)
            if (cluster->owner[slot] == sender_index)
                slot_assign(world, cluster, slot, 0);
        sender->flags &= ~(uint32_t)(NODE_MASTER | NODE_HAD_REPLICAS);
        sender->flags |= NODE_REPLICA;
        cluster->todo |= TODO_STATE;
    }
    uint32_t master = cluster_find_node(world, cluster, header->master);
    if (master == 0)
        return;
    sender->master_index = master;
    node_at(world, cluster, master)->flags |= NODE_HAD_REPLICAS;
}

/* Sends an UPDATE if the sender claims a slot whose owner has a newer epoch. */
static void notify_stale_slot_claim(struct world *world, uint32_t id, uint32_t sender_index,
                                    const struct bus_header *header)
{
    const struct cluster *cluster = cluster_of(world, id);
    for (uint32_t slot = 0; slot < SLOTS; slot++) {
        uint32_t owner = cluster->owner[slot];
        if (!slot_is_set(header->slots, slot) || owner == sender_index || owner == 0 ||
            node_at(world, cluster, owner)->config_epoch <= header->config_epoch)
            continue;
        bus_send_update(world, id, sender_index, owner);
        return;
    }
}

/* If two masters have the same epoch, the one with the smaller ID takes a new one. */
static void resolve_epoch_collision(struct world *world, struct cluster *cluster,
                                    uint32_t sender_index)
{
    struct cluster_node *self = node_self(world, cluster);
    const struct cluster_node *sender = node_at(world, cluster, sender_index);
    if (node_is(self, NODE_MASTER) && node_is(sender, NODE_MASTER) &&
        sender->config_epoch == self->config_epoch && sender->name > self->name)
        self->config_epoch = ++cluster->epoch;
}

static void process_gossip_entry(struct world *world, uint32_t id, uint32_t sender_index,
                                 const struct bus_gossip *gossip)
{
    struct cluster *cluster = cluster_of(world, id);
    bool down = (gossip->flags & (NODE_PFAIL | NODE_FAIL)) != 0;
    uint32_t node_index = cluster_find_node(world, cluster, gossip->name);
    if (node_index == 0) {
        if (!cluster_is_banned(world, cluster, gossip->name))
            cluster_add_node(world, cluster, gossip->name, gossip->component, gossip->flags);
        return;
    }
    if (node_index != 1 && node_is(node_at(world, cluster, sender_index), NODE_MASTER)) {
        if (down) {
            failure_report_add(world, id, node_index, sender_index);
            mark_failing_if_quorum(world, id, node_index);
        } else {
            failure_report_remove(world, id, node_index, sender_index);
        }
    }
    struct cluster_node *node = node_at(world, cluster, node_index);
    if (!down && node->ping_sent == 0 && gossip->pong_received > node->pong_received &&
        gossip->pong_received <= cluster_ms(world) + MAX_CLOCK_SKEW_MS &&
        failure_report_count(world, id, node_index) == 0)
        node->pong_received = gossip->pong_received;
}

static void process_ping_or_pong(struct world *world, uint32_t id, uint32_t sender_index,
                                 const struct bus_header *header)
{
    struct cluster *cluster = cluster_of(world, id);
    struct cluster_node *sender = node_at(world, cluster, sender_index);
    sender->flags =
        (sender->flags & ~(uint32_t)NODE_NO_FAILOVER) | (header->flags & NODE_NO_FAILOVER);
    update_sender_role(world, cluster, sender_index, header);
    uint32_t master = node_is(sender, NODE_MASTER) ? sender_index : sender->master_index;
    if (master != 0 &&
        !slots_match_table(world, cluster, master, header->slots_hash, header->slots)) {
        if (master == sender_index)
            slots_handle_claim(world, id, sender_index, header->config_epoch, header->slots);
        notify_stale_slot_claim(world, id, sender_index, header);
    }
    resolve_epoch_collision(world, cluster, sender_index);
    const struct bus_gossip *gossip = (const struct bus_gossip *)(const void *)(header + 1);
    for (uint32_t i = 0; i < header->gossip_count; i++)
        process_gossip_entry(world, id, sender_index, &gossip[i]);
}

/* --- Other messages --------------------------------------------------------------------------- */

static void process_fail_message(struct world *world, uint32_t id, uint32_t sender_index,
                                 const struct bus_header *header)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t subject = cluster_find_node(world, cluster, header->subject);
    if (subject <= 1 || node_is(node_at(world, cluster, subject), NODE_FAIL))
        return;
    redis_log_notice(world, id, "FAIL message received from %s about %s",
                     REPL_ID(node_at(world, cluster, sender_index)->name),
                     REPL_ID(header->subject));
    set_node_fail_flag(world, id, subject);
}

static void process_update_message(struct world *world, uint32_t id,
                                   const struct bus_header *header)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t subject = cluster_find_node(world, cluster, header->subject);
    if (subject == 0 || node_at(world, cluster, subject)->config_epoch >= header->subject_epoch)
        return;
    cluster_mark_as_master(cluster, node_at(world, cluster, subject), subject == 1);
    node_at(world, cluster, subject)->config_epoch = header->subject_epoch;
    slots_handle_claim(world, id, subject, header->subject_epoch, header->slots);
}

void bus_handle_message(struct world *world, uint32_t id, uint32_t connection,
                        const struct message *message)
{
    struct cluster *cluster = cluster_of(world, id);
    if (message->type == BUS_PUBLISH) {
        pubsub_deliver_local(world, id, bus_message_of(message));
        return;
    }
    const struct bus_header *header = payload_of(world, message);
    if (cluster == NULL || header == NULL)
        return;
    if (cluster->has_handshakes != 0 && message->type == BUS_PONG && connection != 0)
        cluster_handshake_finish(world, id, connection, header);
    uint32_t sender_index = cluster_find_node(world, cluster, header->name);
    if (sender_index > 1) {
        node_at(world, cluster, sender_index)->data_received = cluster_ms(world);
        update_epochs_from_header(world, id, sender_index, header);
    }
    if (message->type == BUS_PONG && connection != 0 &&
        drop_mismatched_address(world, id, connection, header))
        return;
    if (message->type == BUS_MEET && sender_index == 0)
        cluster_handshake_start(world, id, header->component,
                                cluster_address_of(world, header->component), false);
    if ((message->type == BUS_PING || message->type == BUS_MEET) && connection != 0)
        bus_pong(world, id, connection);
    if (sender_index <= 1)
        return; /* The sender is unknown. */
    switch ((enum bus_type)message->type) {
    case BUS_PONG:
        if (connection != 0 && node_at(world, cluster, sender_index)->link == connection)
            record_pong_received(world, id, sender_index);
        process_ping_or_pong(world, id, sender_index, header);
        break;
    case BUS_PING:
    case BUS_MEET:
        process_ping_or_pong(world, id, sender_index, header);
        break;
    case BUS_FAIL:
        process_fail_message(world, id, sender_index, header);
        break;
    case BUS_AUTH_REQUEST:
        election_vote(world, id, sender_index, header);
        break;
    case BUS_AUTH_ACK:
        election_count_vote(world, id, sender_index, header->epoch);
        break;
    case BUS_MFSTART:
        manual_failover_handle_request(world, id, sender_index);
        break;
    case BUS_UPDATE:
        process_update_message(world, id, header);
        break;
    case BUS_PUBLISH: /* Handled above. */
    case BUS_END:
        break;
    }
}
