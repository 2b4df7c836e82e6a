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

void bus_connect(struct world *world, uint32_t id, uint32_t row)
{
    static const struct tcp_options options = {.nodelay = true, .port = BUS_PORT};
    struct cluster_node *node = node_at(world, cluster_of(world, id), row);
    const struct component *peer = component_at(world, node->component);
    bool known = peer->kind == KIND_STORE && peer->machine == node->machine;
    node->link = known ? connector_connect_with(world, id, node->component, &options) : 0;
    node->linked = cluster_ms(world);
    if (node->link != 0)
        tcp_set_cookie(world, node->link, id, COOKIE_BUS);
    else if (node->ping_sent == 0)
        node->ping_sent = node->linked; /* Start the ping timeout even without a link. */
}

void bus_drop(struct world *world, uint32_t id, uint32_t row)
{
    struct cluster_node *node = node_at(world, cluster_of(world, id), row);
    uint32_t link = node->link;
    node->link = 0;
    if (link == 0)
        return;
    loop_forget(world, id, link);
    tcp_close(world, link, id);
}

/* --- Sending messages ------------------------------------------------------------------------- */

static struct bus_head *write_bus_header(struct world *world, uint32_t id, struct message *message,
                                         enum bus_type type, uint32_t rows)
{
    struct cluster *cluster = cluster_of(world, id);
    const uint64_t *slots = slots_of_messages(world, cluster);
    const struct cluster_node *self = node_self(world, cluster);
    const struct cluster_node *master = self->of != 0 ? node_at(world, cluster, self->of) : self;
    *message = (struct message){.type = (uint16_t)type, .bytes = HEAD_BYTES};
    struct bus_head *head =
        payload_write(world, message, (uint32_t)(sizeof *head + rows * sizeof(struct bus_gossip)));
    if (head == NULL)
        return NULL;
    *head = (struct bus_head){
        .name = self->name,
        .master = self->of != 0 ? master->name : 0,
        .epoch = cluster->epoch,
        .config_epoch = master->config_epoch,
        .offset = store_at(world, id)->repl.offset,
        .claim = cluster->claim,
        .component = id,
        .flags = self->flags,
        .paused = node_is(self, NODE_MASTER) && cluster->manual.end != 0,
        .rows = rows,
    };
    memcpy(head->slots, slots, sizeof head->slots);
    return head;
}

static bool may_gossip(const struct cluster_node *node, uint64_t number)
{
    return !node_is(node, NODE_PFAIL) && (node->link != 0 || node->slots != 0) &&
           node->gossip != number;
}

/* Chooses random nodes (a tenth of the cluster, but at least 3) and every node in PFAIL. */
static uint32_t gossip_choose(struct world *world, struct cluster *cluster, uint32_t *rows,
                              uint32_t max_count)
{
    uint32_t all = cluster->nodes.count, count = 0, fresh = all > 2 ? all - 2 : 0;
    uint32_t wanted = all / 10 > GOSSIP_ENTRIES_MIN ? all / 10 : GOSSIP_ENTRIES_MIN;
    uint64_t number = ++cluster->messages;
    wanted = wanted < fresh ? wanted : fresh;
    for (uint32_t tries = wanted * 3; tries > 0 && count < wanted && count < max_count; tries--) {
        uint32_t row = 1 + (uint32_t)stream_below(&cluster->draws, all);
        struct cluster_node *node = node_at(world, cluster, row);
        if (row == 1 || !may_gossip(node, number))
            continue;
        node->gossip = number;
        rows[count++] = row;
    }
    for (uint32_t row = 2; row <= all && count < max_count; row++)
        if (node_is(node_at(world, cluster, row), NODE_PFAIL))
            rows[count++] = row;
    return count;
}

#define GOSSIP_ENTRIES_MAX 256u

static void ping_send(struct world *world, uint32_t id, uint32_t connection, enum bus_type type)
{
    struct cluster *cluster = cluster_of(world, id);
    uint32_t rows[GOSSIP_ENTRIES_MAX];
    uint32_t count = gossip_choose(world, cluster, rows, GOSSIP_ENTRIES_MAX);
    struct message message;
    struct bus_head *head = write_bus_header(world, id, &message, type, count);
    if (head == NULL)
        return;
    struct bus_gossip *gossip = (struct bus_gossip *)(void *)(head + 1);
    for (uint32_t i = 0; i < count; i++) {
        const struct cluster_node *node = node_at(world, cluster, rows[i]);
        gossip[i] = (struct bus_gossip){.name = node->name,
                                        .pong_received = node->pong_received / 1000 * 1000,
                                        .component = node->component,
                                        .flags = node->flags};
    }
    message.bytes += count * GOSSIP_BYTES;
    tcp_send(world, connection, id, &message);
}

void bus_ping(struct world *world, uint32_t id, uint32_t row)
{
    struct cluster_node *node = node_at(world, cluster_of(world, id), row);
    node->ping_sent = cluster_ms(world);
    ping_send(world, id, node->link, BUS_PING);
}

void bus_pong(struct world *world, uint32_t id, uint32_t connection)
{
    ping_send(world, id, connection, BUS_PONG);
}

void bus_broadcast_pong(struct world *world, uint32_t id, bool siblings)
{
    const struct cluster *cluster = cluster_of(world, id);
    uint32_t of = node_self(world, cluster)->of;
    for (uint32_t row = 2; row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        bool sibling = node->of != 0 && (node->of == 1 || node->of == of);
        if (node->link != 0 && (!siblings || sibling))
            bus_pong(world, id, node->link);
    }
}

void bus_send(struct world *world, uint32_t id, uint32_t row, enum bus_type type)
{
    uint32_t link = node_at(world, cluster_of(world, id), row)->link;
    struct message message;
    if (link != 0 && write_bus_header(world, id, &message, type, 0) != NULL)
        tcp_send(world, link, id, &message);
}

static void broadcast_bus_message(struct world *world, uint32_t id, const struct message *message)
{
    const struct cluster *cluster = cluster_of(world, id);
    for (uint32_t row = 2; row <= cluster->nodes.count; row++)
        if (node_at(world, cluster, row)->link != 0)
            tcp_send(world, node_at(world, cluster, row)->link, id, message);
}

void bus_send_fail(struct world *world, uint32_t id, uint32_t about)
{
    struct message message;
    struct bus_head *head = write_bus_header(world, id, &message, BUS_FAIL, 0);
    if (head == NULL)
        return;
    head->about = node_at(world, cluster_of(world, id), about)->name;
    message.bytes += NAME_HEX_BYTES;
    broadcast_bus_message(world, id, &message);
}

void bus_publish(struct world *world, uint32_t id, ref post, uint32_t bytes)
{
    struct message message = {.bytes = HEAD_BYTES + bytes, .type = BUS_PUBLISH};
    const struct cluster *cluster = cluster_of(world, id);
    uint32_t of = node_self(world, cluster)->of, master = of != 0 ? of : 1;
    bool all = post == 0 || bus_message_at(world, post)->shard == 0;
    bus_message_carry(&message, post);
    for (uint32_t row = 2; row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        if (node->link != 0 && (all || row == master || node->of == master))
            tcp_send(world, node->link, id, &message);
    }
}

void bus_request_votes(struct world *world, uint32_t id)
{
    struct message message;
    struct bus_head *head = write_bus_header(world, id, &message, BUS_AUTH_REQUEST, 0);
    if (head == NULL)
        return;
    head->forced = cluster_of(world, id)->manual.end != 0;
    broadcast_bus_message(world, id, &message);
}

void bus_send_update(struct world *world, uint32_t id, uint32_t to, uint32_t about)
{
    const struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *node = node_at(world, cluster, about);
    uint32_t link = node_at(world, cluster, to)->link;
    struct message message;
    struct bus_head *head = link == 0 ? NULL : write_bus_header(world, id, &message, BUS_UPDATE, 0);
    if (head == NULL)
        return;
    head->about = node->name;
    head->about_epoch = node->config_epoch;
    slots_write(cluster, about, head->slots);
    message.bytes += UPDATE_BYTES;
    tcp_send(world, link, id, &message);
}

/* --- Socket events ---------------------------------------------------------------------------- */

static uint32_t row_of_link(const struct world *world, const struct cluster *cluster,
                            uint32_t connection)
{
    for (uint32_t row = 2; row <= cluster->nodes.count; row++)
        if (node_at(world, cluster, row)->link == connection)
            return row;
    return 0;
}

/* Sends a PING immediately. If an older PING is unanswered, its send time is kept. */
static void bus_connected(struct world *world, uint32_t id, uint32_t row)
{
    struct cluster_node *node = node_at(world, cluster_of(world, id), row);
    uint64_t before = node->ping_sent;
    bus_ping(world, id, row);
    if (before != 0)
        node->ping_sent = before;
}

/* A node that refuses the connection counts as unresponsive from the time of the attempt, as
 * when connect(2) fails immediately (createClusterLink). TRUTH redis.cluster-failover.*. */
static void handle_bus_link_closed(struct cluster_node *node, bool refused)
{
    node->link = 0;
    if (refused && node->ping_sent == 0)
        node->ping_sent = node->linked;
}

void bus_socket(struct world *world, uint32_t id, uint32_t connection, enum socket_event what)
{
    const struct cluster *cluster = cluster_of(world, id);
    uint32_t row = cluster == NULL ? 0 : row_of_link(world, cluster, connection);
    switch (what) {
    case SOCKET_CONNECTED:
        if (row != 0)
            bus_connected(world, id, row);
        break;
    case SOCKET_CLOSED:
    case SOCKET_FAILED:
    case SOCKET_RESET:
        if (row != 0)
            handle_bus_link_closed(node_at(world, cluster, row), what == SOCKET_FAILED);
        loop_forget(world, id, connection);
        if (what == SOCKET_CLOSED)
            tcp_close(world, connection, id);
        break;
    default:
        break;
    }
}

/* --- Describing messages to the user ---------------------------------------------------------- */

static void serialize_bus_message(struct spelling *to, const struct message *message,
                                  const char *wire)
{
    (void)message;
    text_add(&to->head, wire);
}

#define BUS_MESSAGE_ROW(type, name)                                                                \
    [(type)&0xff] = {name, MESSAGE_EITHER, NULL, serialize_bus_message, "RCmb"}
static const struct message_row rows[] = {
    BUS_MESSAGE_ROW(BUS_PING, "cluster PING"),
    BUS_MESSAGE_ROW(BUS_PONG, "cluster PONG"),
    BUS_MESSAGE_ROW(BUS_FAIL, "FAIL"),
    BUS_MESSAGE_ROW(BUS_AUTH_REQUEST, "FAILOVER_AUTH_REQUEST"),
    BUS_MESSAGE_ROW(BUS_AUTH_ACK, "FAILOVER_AUTH_ACK"),
    BUS_MESSAGE_ROW(BUS_UPDATE, "UPDATE"),
    BUS_MESSAGE_ROW(BUS_MFSTART, "MFSTART"),
    BUS_MESSAGE_ROW(BUS_PUBLISH, "cluster PUBLISH"),
};
const struct protocol cluster_protocol = {PROTOCOL_OF(KIND_STORE), true,
                                          sizeof rows / sizeof rows[0], rows};
