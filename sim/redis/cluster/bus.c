/*
 * The cluster bus: a link from each node to every other node, and the messages sent on it.
 *
 * A node sends requests on the link that it opened, and receives the replies on the same link.
 * Every message identifies the sender and its slots. A PING or PONG also carries gossip about a few
 * other nodes. This follows clusterBuildMessageHdr and clusterSendPing of Redis 7.0.
 */
#include "sim/net/connector.h"
#include "sim/net/payload.h"
#include "sim/net/bus_message.h"
#include "sim/net/protocol.h"
#include "sim/redis/store_state.h"

#define HEAD_BYTES         2256u /* The size of clusterMsg without its data. */
#define GOSSIP_BYTES       104u
#define UPDATE_BYTES       2096u
#define NAME_HEX_BYTES     40u
#define GOSSIP_ENTRIES_MIN 3u

bool bus_is_message(const struct message *message)
{
    return message->type >= BUS_PING && message->type < BUS_END;
}

/* --- Links ------------------------------------------------------------------------------------ */

void bus_connect(struct world *world, uint32_t id, uint32_t node_index)
{
    static const struct tcp_options options = {.nodelay = true, .port = BUS_PORT};
    struct cluster_node *node = node_at(world, cluster_of(world, id), node_index);
    if (node->component == 0 || node_is(node, NODE_NOADDR))
        return;
    const struct component *peer = component_at(world, node->component);
    bool is_known_address = peer->kind == KIND_STORE && peer->machine == node->machine;
    node->link =
        is_known_address ? connector_connect_with(world, id, node->component, &options) : 0;
    node->link_created_ms = cluster_ms(world);
    if (node->link != 0)
        tcp_set_cookie(world, node->link, id, COOKIE_BUS);
    else if (node->ping_sent == 0)
        node->ping_sent = node->link_created_ms; /* Start the ping timeout even without a link. */
}

void bus_close_link(struct world *world, uint32_t id, uint32_t node_index)
{
    struct cluster_node *node = node_at(world, cluster_of(world, id), node_index);
    uint32_t link = node->link;
    node->link = 0;
    if (link == 0)
        return;
    loop_forget(world, id, link);
    tcp_close(world, link, id);
}

/* --- Sending messages ------------------------------------------------------------------------- */

static struct bus_header *write_bus_header(struct world *world, uint32_t id,
                                           struct message *message, enum bus_type type,
                                           uint32_t gossip_count)
{
    struct cluster *cluster = cluster_of(world, id);
    const uint64_t *slots = slots_advertised(world, cluster);
    const struct cluster_node *self = node_self(world, cluster);
    const struct cluster_node *master =
        self->master_index != 0 ? node_at(world, cluster, self->master_index) : self;
    *message = (struct message){.type = (uint16_t)type, .bytes = HEAD_BYTES};
    struct bus_header *header = payload_write(
        world, message, (uint32_t)(sizeof *header + gossip_count * sizeof(struct bus_gossip)));
    if (header == NULL)
        return NULL;
    *header = (struct bus_header){
        .name = self->name,
        .master = self->master_index != 0 ? master->name : 0,
        .epoch = cluster->epoch,
        .config_epoch = master->config_epoch,
        .offset = store_at(world, id)->repl.offset,
        .slots_hash = cluster->slots_hash,
        .component = id,
        .flags = self->flags,
        .paused = node_is(self, NODE_MASTER) && cluster->manual.deadline_ms != 0,
        .gossip_count = gossip_count,
    };
    memcpy(header->slots, slots, sizeof header->slots);
    return header;
}

static bool may_gossip(const struct cluster_node *node, uint64_t message_number)
{
    return !node_is(node, NODE_PFAIL | NODE_HANDSHAKE | NODE_NOADDR) &&
           (node->link != 0 || node->slot_count != 0) &&
           node->last_gossip_message != message_number;
}

/* Chooses random nodes (a tenth of the cluster, but at least 3) and every node in PFAIL. */
static uint32_t choose_gossip_nodes(struct world *world, struct cluster *cluster, uint32_t *chosen,
                                    uint32_t max_count)
{
    uint32_t node_count = cluster->nodes.count, count = 0,
             candidates = node_count > 2 ? node_count - 2 : 0;
    uint32_t wanted = node_count / 10 > GOSSIP_ENTRIES_MIN ? node_count / 10 : GOSSIP_ENTRIES_MIN;
    uint64_t message_number = ++cluster->message_count;
    wanted = wanted < candidates ? wanted : candidates;
    for (uint32_t tries = wanted * 3; tries > 0 && count < wanted && count < max_count; tries--) {
        uint32_t node_index = 1 + (uint32_t)stream_below(&cluster->random, node_count);
        struct cluster_node *node = node_at(world, cluster, node_index);
        if (node_index == 1 || !may_gossip(node, message_number))
            continue;
        node->last_gossip_message = message_number;
        chosen[count++] = node_index;
    }
    for (uint32_t row = 2; row <= node_count && count < max_count; row++)
        if (node_is(node_at(world, cluster, row), NODE_PFAIL) &&
            !node_is(node_at(world, cluster, row), NODE_NOADDR))
            chosen[count++] = row;
    return count;
}

#define GOSSIP_ENTRIES_MAX 256u

static void send_ping_or_pong(struct world *world, uint32_t id, uint32_t connection,
                              enum bus_type type)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t chosen[GOSSIP_ENTRIES_MAX];
    uint32_t count = choose_gossip_nodes(world, cluster, chosen, GOSSIP_ENTRIES_MAX);
    struct message message;
    struct bus_header *header = write_bus_header(world, id, &message, type, count);
    if (header == NULL)
        return;
    struct bus_gossip *gossip = (struct bus_gossip *)(void *)(header + 1);
    for (uint32_t i = 0; i < count; i++) {
        const struct cluster_node *node = node_at(world, cluster, chosen[i]);
        gossip[i] = (struct bus_gossip){.name = node->name,
                                        .pong_received = node->pong_received / 1000 * 1000,
                                        .component = node->component,
                                        .flags = node->flags};
    }
    message.bytes += count * GOSSIP_BYTES;
    tcp_send(world, connection, id, &message);
}

void bus_ping(struct world *world, uint32_t id, uint32_t node_index)
{
    struct cluster_node *node = node_at(world, cluster_of(world, id), node_index);
    node->ping_sent = cluster_ms(world);
    send_ping_or_pong(world, id, node->link, node_is(node, NODE_MEET) ? BUS_MEET : BUS_PING);
    node->flags &= ~(uint32_t)NODE_MEET;
}

void bus_pong(struct world *world, uint32_t id, uint32_t connection)
{
    send_ping_or_pong(world, id, connection, BUS_PONG);
}

void bus_broadcast_pong(struct world *world, uint32_t id, bool siblings_only)
{
    const struct cluster *cluster = cluster_of(world, id);
    uint32_t master_index = node_self(world, cluster)->master_index;
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        bool sibling = node->master_index != 0 &&
                       (node->master_index == 1 || node->master_index == master_index);
        if (node->link != 0 && (!siblings_only || sibling))
            bus_pong(world, id, node->link);
    }
}

void bus_send(struct world *world, uint32_t id, uint32_t node_index, enum bus_type type)
{
    uint32_t link = node_at(world, cluster_of(world, id), node_index)->link;
    struct message message;
    if (link != 0 && write_bus_header(world, id, &message, type, 0) != NULL)
        tcp_send(world, link, id, &message);
}

static void broadcast_bus_message(struct world *world, uint32_t id, const struct message *message)
{
    const struct cluster *cluster = cluster_of(world, id);
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++)
        if (node_at(world, cluster, node_index)->link != 0)
            tcp_send(world, node_at(world, cluster, node_index)->link, id, message);
}

void bus_send_fail(struct world *world, uint32_t id, uint32_t subject)
{
    struct message message;
    struct bus_header *header = write_bus_header(world, id, &message, BUS_FAIL, 0);
    if (header == NULL)
        return;
    header->subject = node_at(world, cluster_of(world, id), subject)->name;
    message.bytes += NAME_HEX_BYTES;
    broadcast_bus_message(world, id, &message);
}

void bus_publish(struct world *world, uint32_t id, ref published, uint32_t bytes)
{
    struct message message = {.bytes = HEAD_BYTES + bytes, .type = BUS_PUBLISH};
    const struct cluster *cluster = cluster_of(world, id);
    uint32_t master_index = node_self(world, cluster)->master_index,
             master = master_index != 0 ? master_index : 1;
    bool to_all_nodes = published == 0 || bus_message_at(world, published)->is_sharded == 0;
    bus_message_carry(&message, published);
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        if (node->link != 0 && !node_is(node, NODE_HANDSHAKE) &&
            (to_all_nodes || node_index == master || node->master_index == master))
            tcp_send(world, node->link, id, &message);
    }
}

void bus_request_votes(struct world *world, uint32_t id)
{
    struct message message;
    struct bus_header *header = write_bus_header(world, id, &message, BUS_AUTH_REQUEST, 0);
    if (header == NULL)
        return;
    header->forced = cluster_of(world, id)->manual.deadline_ms != 0;
    broadcast_bus_message(world, id, &message);
}

void bus_send_update(struct world *world, uint32_t id, uint32_t receiver, uint32_t subject)
{
    const struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *node = node_at(world, cluster, subject);
    uint32_t link = node_at(world, cluster, receiver)->link;
    struct message message;
    struct bus_header *header =
        link == 0 ? NULL : write_bus_header(world, id, &message, BUS_UPDATE, 0);
    if (header == NULL)
        return;
    header->subject = node->name;
    header->subject_epoch = node->config_epoch;
    slots_fill_bitmap(cluster, subject, header->slots);
    message.bytes += UPDATE_BYTES;
    tcp_send(world, link, id, &message);
}

/* --- Socket events ---------------------------------------------------------------------------- */

uint32_t bus_find_link(const struct world *world, const struct cluster *cluster,
                       uint32_t connection)
{
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++)
        if (node_at(world, cluster, node_index)->link == connection)
            return node_index;
    return 0;
}

/* Sends a PING immediately. If an older PING is unanswered, its send time is kept. */
static void handle_bus_connected(struct world *world, uint32_t id, uint32_t node_index)
{
    struct cluster_node *node = node_at(world, cluster_of(world, id), node_index);
    uint64_t previous_ping_sent = node->ping_sent;
    bus_ping(world, id, node_index);
    if (previous_ping_sent != 0)
        node->ping_sent = previous_ping_sent;
}

/* A node that refuses the connection counts as unresponsive from the time of the attempt, as
 * when connect(2) fails immediately (createClusterLink). TRUTH redis.cluster-failover.*. */
static void handle_bus_link_closed(struct cluster_node *node, bool refused)
{
    node->link = 0;
    if (refused && node->ping_sent == 0)
        node->ping_sent = node->link_created_ms;
}

void bus_socket(struct world *world, uint32_t id, uint32_t connection, enum socket_event event)
{
    const struct cluster *cluster = cluster_of(world, id);
    uint32_t node_index = cluster == NULL ? 0 : bus_find_link(world, cluster, connection);
    switch (event) {
    case SOCKET_CONNECTED:
        if (node_index != 0)
            handle_bus_connected(world, id, node_index);
        break;
    case SOCKET_CLOSED:
    case SOCKET_FAILED:
    case SOCKET_RESET:
        if (node_index != 0)
            handle_bus_link_closed(node_at(world, cluster, node_index), event == SOCKET_FAILED);
        loop_forget(world, id, connection);
        if (event == SOCKET_CLOSED)
            tcp_close(world, connection, id);
        break;
    default:
        break;
    }
}

/* --- Describing messages to the user ---------------------------------------------------------- */

#define BUS_MESSAGE_ROW(type, name)                                                                \
    [(type) & 0xff] = {name, MESSAGE_EITHER, NULL, spelling_write_wire, "RCmb"}
static const struct message_row rows[] = {
    BUS_MESSAGE_ROW(BUS_PING, "cluster PING"),
    BUS_MESSAGE_ROW(BUS_PONG, "cluster PONG"),
    BUS_MESSAGE_ROW(BUS_FAIL, "FAIL"),
    BUS_MESSAGE_ROW(BUS_AUTH_REQUEST, "FAILOVER_AUTH_REQUEST"),
    BUS_MESSAGE_ROW(BUS_AUTH_ACK, "FAILOVER_AUTH_ACK"),
    BUS_MESSAGE_ROW(BUS_UPDATE, "UPDATE"),
    BUS_MESSAGE_ROW(BUS_MFSTART, "MFSTART"),
    BUS_MESSAGE_ROW(BUS_PUBLISH, "cluster PUBLISH"),
    BUS_MESSAGE_ROW(BUS_MEET, "cluster MEET"),
};
const struct protocol cluster_protocol = {PROTOCOL_OF(KIND_STORE), true,
                                          sizeof rows / sizeof rows[0], rows};
