/*
 * Handles a broker's connections: incoming frames, deliveries, confirms and heartbeats.
 *
 * Each connection is read by its own Erlang process, which takes the messages waiting in its socket
 * as a batch. During an alarm, connections that have published are not read (rabbit.alarm.1). A
 * consumer that sends nothing for two consecutive heartbeat checks is disconnected
 * (rabbit_heartbeat; rabbit.consumer-dies.1).
 */
#include "sim/rabbitmq/broker.h"

#include "sim/engine/hot.h"
#include "sim/machine/machine.h"
#include "sim/net/payload.h"
#include "sim/net/tcp/tcp.h"

/* The CPU time to publish a message, and to deliver or ack one. The latter is taken to be the
 * cost of one additional queue (rabbit.fanout.1: 88 us with one queue, 13 us for each further
 * one). */
#define PUBLISH_NS             (88 * US_NS)
#define DELIVER_NS             (13 * US_NS)
#define CHANNEL_READ_BATCH_MAX 64u
#define TICK_NS                (60 * SECOND_NS) /* channel_tick_interval */
#define MISSED_HEARTBEATS_MAX  2u

/* --- Opening and closing ---------------------------------------------------------------------- */

static struct payload channel_event_payload(const struct channel *c, uint32_t channel)
{
    return (struct payload){.u32 = {channel, c->serial}};
}

static bool channel_is_current(const struct world *world, const struct broker *b, uint32_t channel,
                               uint32_t serial)
{
    return channel != 0 && channel <= b->channels.count &&
           channel_at(world, b, channel)->socket != 0 &&
           channel_at(world, b, channel)->serial == serial;
}

COLD static void channel_open(struct world *world, uint32_t id, uint32_t socket)
{
    struct broker *b = broker_of(world, id);
    uint32_t channel = 1;
    while (channel <= b->channels.count && channel_at(world, b, channel)->socket != 0)
        channel++;
    if (channel > b->channels.count &&
        vector_push(&world->region, &b->channels, sizeof(struct channel)) == NULL)
        return;
    *channel_at(world, b, channel) = (struct channel){.socket = socket, .serial = ++b->last_serial};
    tcp_set_cookie(world, socket, id, channel);
    tcp_set_option(world, socket, id, TCP_OPTION_NODELAY, 1);
}

/* Releases the held message, which stays valid until the end of the current event. */
static void release_held_message(struct world *world, struct channel *c)
{
    if ((c->flags & CHANNEL_HAS_HELD_MESSAGE) != 0)
        payload_drop(world, &c->held_message);
    c->flags &= ~(uint32_t)CHANNEL_HAS_HELD_MESSAGE;
}

uint64_t channels_payload_count(const struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    uint64_t count = b->exclusive_payloads;
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        const struct channel *c = channel_at(world, b, i);
        count += (c->flags & CHANNEL_HAS_HELD_MESSAGE) != 0 && c->held_message.payload != 0;
    }
    return count;
}

/* Cleans up a channel whose socket is closed or about to be closed. */
COLD static void channel_cleanup(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    message_tracking_reader_closed(world, c->socket, MESSAGE_TRACKING_TO_BROKER);
    queue_requeue_unacked(world, id, channel);
    exclusive_delete_queue(world, id, channel);
    release_held_message(world, c);
    remote_close_relay(world, id, channel);
    *c = (struct channel){0};
}

COLD static void channel_close(struct world *world, uint32_t id, uint32_t channel)
{
    uint32_t socket = channel_at(world, broker_of(world, id), channel)->socket;
    channel_cleanup(world, id, channel);
    tcp_close(world, socket, id);
}

void channels_close_from(struct world *world, uint32_t id, uint32_t component, uint16_t port)
{
    const struct broker *b = broker_of(world, id);
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        uint32_t socket = channel_at(world, b, i)->socket;
        if (socket != 0 && (component == 0 || tcp_peer(world, socket, id) == component) &&
            (port == 0 || tcp_port(world, socket, id) == port))
            channel_close(world, id, i);
    }
    queue_process(world, id);
}

uint32_t channels_client_count(const struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    uint32_t count = 0;
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        uint32_t socket = channel_at(world, b, i)->socket;
        uint32_t peer = socket == 0 ? 0 : tcp_peer(world, socket, id);
        count += peer != 0 && component_at(world, peer)->kind != KIND_RABBITMQ;
    }
    return count;
}

void channels_clear(struct world *world, uint32_t id)
{
    struct broker *b = broker_of(world, id);
    exclusive_clear(world, id);
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        release_held_message(world, channel_at(world, b, i));
        vector_clear(&world->region, &channel_at(world, b, i)->unacked_counts);
        if (channel_at(world, b, i)->socket != 0)
            message_tracking_reader_closed(world, channel_at(world, b, i)->socket,
                                           MESSAGE_TRACKING_TO_BROKER);
    }
    vector_clear(&world->region, &b->channels);
    vector_clear(&world->region, &b->requeue_records);
}

/* --- Sending ---------------------------------------------------------------------------------- */

void channels_send_confirm(struct world *world, uint32_t id, const struct confirm *confirm,
                           enum amqp_type type)
{
    struct broker *b = broker_of(world, id);
    struct message reply = amqp_message(type);
    if (!channel_is_current(world, b, confirm->channel, confirm->serial))
        return;
    reply.flags = type == AMQP_NACK ? REFUSED_ERROR : 0;
    reply.amqp.key = confirm->key;
    reply.amqp.write = confirm->write;
    reply.amqp.tag = confirm->tag;
    tcp_send(world, channel_at(world, b, confirm->channel)->socket, id, &reply);
}

bool channels_deliver(struct world *world, uint32_t id, uint32_t socket, uint32_t entry)
{
    const struct entry *e = entry_at(world, broker_of(world, id), entry);
    const struct message deliver = {
        .bytes = amqp_deliver_bytes(e->body_bytes),
        .type = AMQP_DELIVER,
        .flags = e->flags & (uint8_t)~AMQP_HAS_DEATHS,
        .amqp = {e->key, e->write, e->body_bytes, (uint64_t)e->consumer << 32 | entry}};
    if (!tcp_send(world, socket, id, &deliver))
        return false;
    message_tracking_copy(world, e->write);
    message_tracking_sent(world, socket, MESSAGE_TRACKING_TO_WORKER, e->write);
    trace(world, id, TRACE_HANDED_OUT, e->write, tcp_peer(world, socket, id));
    return true;
}

/* Writes pending deliveries until the send buffer is full. */
static void channel_write(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    while (c->first_unsent != 0 && tcp_writable(world, c->socket, id)) {
        uint32_t entry = c->first_unsent;
        if (!channels_deliver(world, id, c->socket, entry))
            return;
        const struct entry *e = entry_at(world, b, entry);
        c->first_unsent = e->next;
        if (e->state != ENTRY_WRITING)
            continue;
        row_list_take_out(entry_links(world, b), &c->unacked, entry);
        queue_settle(world, id, entry);
    }
}

void channels_assign_delivery(struct world *world, uint32_t id, uint32_t channel, uint32_t entry)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    struct entry *e = entry_at(world, b, entry);
    e->channel = channel;
    e->delivered_ns = world->now_ns;
    b->redelivered += (e->flags & AMQP_REDELIVERED) != 0;
    b->deferred_cpu_ns += DELIVER_NS;
    index_record_delivery(world, id, e);
    if ((c->flags & CHANNEL_NO_ACK) != 0) {
        e->state = ENTRY_WRITING;
    } else {
        c->unacked_count++;
        b->unacked_count++;
    }
    row_list_put_last(entry_links(world, b), &c->unacked, entry);
    if (c->first_unsent == 0)
        c->first_unsent = entry;
    channel_write(world, id, channel);
}

/* --- Receiving -------------------------------------------------------------------------------- */

/* Starts processing the messages that are waiting in the socket. */
static void channel_read(struct world *world, uint32_t id, uint32_t channel)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    bool is_publisher = (c->flags & CHANNEL_PUBLISHED) != 0;
    if ((c->flags & (CHANNEL_BUSY | CHANNEL_BLOCKED)) != 0 ||
        (is_publisher && c->exchange == 0 && b->flow_blocked != 0))
        return;
    uint32_t waiting = tcp_waiting(world, c->socket, id);
    if (waiting == 0) {
        if ((c->flags & CHANNEL_PEER_CLOSED) != 0) {
            channel_close(world, id, channel);
            queue_process(world, id);
        }
        return;
    }
    struct payload payload = channel_event_payload(c, channel);
    payload.u32[2] = waiting < CHANNEL_READ_BATCH_MAX ? waiting : CHANNEL_READ_BATCH_MAX;
    c->flags |= CHANNEL_BUSY;
    cpu_run(world, id,
            payload.u32[2] * (is_publisher ? PUBLISH_NS : DELIVER_NS) + b->deferred_cpu_ns,
            BROKER_EVENT_READ, &payload);
    b->deferred_cpu_ns = 0;
}

/* Returns the component that consumes from a socket. This is the peer, unless the peer is a
 * relaying broker, in which case it is that broker's consumer. */
static uint32_t find_final_consumer(const struct world *world, uint32_t peer, uint32_t socket)
{
    if (peer == 0 || component_at(world, peer)->kind != KIND_RABBITMQ)
        return peer;
    const struct broker *relay_broker = broker_of(world, peer);
    for (uint32_t i = 1; i <= relay_broker->channels.count; i++)
        if (channel_at(world, relay_broker, i)->relay_socket == socket)
            return channel_at(world, relay_broker, i)->consumer;
    return 0;
}

COLD static void channel_handle_consume(struct world *world, uint32_t id, uint32_t channel,
                                        const struct message *message)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    struct payload payload = channel_event_payload(c, channel);
    c->consumer = find_final_consumer(world, tcp_peer(world, c->socket, id), c->socket);
    queue_record_requeue(world, id, c->consumer, 0);
    c->flags |= CHANNEL_CONSUMES | ((message->flags & AMQP_NO_ACK) != 0 ? CHANNEL_NO_ACK : 0);
    c->prefetch = (c->flags & CHANNEL_NO_ACK) != 0 ? 0 : (uint32_t)message->amqp.tag;
    c->consumer_count = message->amqp.key != 0 ? (uint16_t)message->amqp.key : 1;
    world_after(world, TICK_NS, id, BROKER_EVENT_TICK, &payload);
    if (raft_is_quorum_node(world, id)) {
        raft_consume(world, id, channel);
    } else if (remote_hosts_queue(world, id)) {
        remote_consume(world, id, channel);
    } else if (c->consumer_count > 1) {
        c->flags |= CHANNEL_SUBSCRIBING;
        b->has_new_consumers = 1;
    }
}

static void channel_handle_publish(struct world *world, uint32_t id, uint32_t channel,
                                   const struct message *message)
{
    struct broker *b = broker_of(world, id);
    struct channel *c = channel_at(world, b, channel);
    c->flags |= CHANNEL_PUBLISHED;
    if (b->alarms != 0) { /* The message has been read, but is held until the alarm clears. */
        c->held_message = *message;
        payload_keep(world, message);
        c->flags |= CHANNEL_BLOCKED | CHANNEL_HAS_HELD_MESSAGE;
        tcp_set_reading(world, c->socket, id, false);
        return;
    }
    if ((message->flags & AMQP_FANOUT) != 0) {
        exclusive_publish(world, id, channel, message);
        return;
    }
    bool tracked = message_tracking_received(world, c->socket, MESSAGE_TRACKING_TO_BROKER,
                                             message->amqp.write);
    if (raft_is_quorum_node(world, id))
        raft_publish(world, id, channel, message, tracked);
    else if (remote_hosts_queue(world, id))
        remote_publish(world, id, channel, message, tracked);
    else
        queue_post_publish(world, id, channel, message, tracked);
}

static void channel_handle_message(struct world *world, uint32_t id, uint32_t channel,
                                   const struct message *message)
{
    static const uint16_t replies[] = {[AMQP_HEADER & 0xff] = AMQP_START,
                                       [AMQP_START_OK & 0xff] = AMQP_TUNE,
                                       [AMQP_TUNE_OK & 0xff] = AMQP_OPEN_OK,
                                       [AMQP_CHANNEL_OPEN & 0xff] = AMQP_CHANNEL_OPEN_OK};
    struct channel *c = channel_at(world, broker_of(world, id), channel);
    const struct payload payload = channel_event_payload(c, channel);
    uint64_t heartbeat_ns = parameter_get(world, id, BROKER_HEARTBEAT);
    struct message reply;
    c->received++;
    if (!amqp_is(message))
        return;
    if (amqp_is_cluster_message(message)) {
        mesh_handle_message(world, id, tcp_peer(world, c->socket, id), message);
        return;
    }
    switch ((enum amqp_type)message->type) {
    case AMQP_HEADER:
    case AMQP_START_OK:
    case AMQP_TUNE_OK:
    case AMQP_CHANNEL_OPEN:
        reply = amqp_message((enum amqp_type)replies[message->type & 0xff]);
        reply.amqp.tag = heartbeat_ns;
        tcp_send(world, c->socket, id, &reply);
        if (message->type == AMQP_CHANNEL_OPEN && heartbeat_ns != 0)
            world_after(world, heartbeat_ns / 2, id, BROKER_EVENT_HEARTBEAT, &payload);
        break;
    case AMQP_SELECT:
        c->flags |= CHANNEL_CONFIRMS;
        break;
    case AMQP_CONSUME:
        channel_handle_consume(world, id, channel, message);
        break;
    case AMQP_PUBLISH:
        channel_handle_publish(world, id, channel, message);
        break;
    case AMQP_ACK:
    case AMQP_REJECT:
        if (raft_is_quorum_node(world, id))
            raft_propose_ack(world, id, channel, message);
        else if (remote_hosts_queue(world, id))
            remote_forward_ack(world, id, channel, message);
        else
            queue_post_ack(world, id, channel, message);
        break;
    case AMQP_CLOSE: /* The peer closes the channel. */
        reply = amqp_message(AMQP_CLOSE);
        c->flags |= CHANNEL_CLOSED;
        queue_requeue_unacked(world, id, channel);
        exclusive_delete_queue(world, id, channel);
        remote_close_relay(world, id, channel);
        tcp_send(world, c->socket, id, &reply);
        break;
    case AMQP_DELIVER:
    case AMQP_EXCHANGE_DECLARE:
    case AMQP_QUEUE_DECLARE:
    case AMQP_QUEUE_BIND:
        exclusive_handle_message(world, id, channel, message);
        break;
    default:
        break;
    }
}

void channels_read(struct world *world, uint32_t id, const struct payload *payload)
{
    struct broker *b = broker_of(world, id);
    uint32_t channel = payload->u32[0];
    struct message message;
    if (!channel_is_current(world, b, channel, payload->u32[1]))
        return;
    struct channel *c = channel_at(world, b, channel);
    c->flags &= ~(uint32_t)CHANNEL_BUSY;
    for (uint32_t i = 0; i < payload->u32[2] && (c->flags & CHANNEL_BLOCKED) == 0 &&
                         (b->host_socket == 0 || b->flow_blocked == 0);
         i++)
        if (tcp_receive(world, c->socket, id, &message))
            channel_handle_message(world, id, channel, &message);
    queue_process(world, id);
    if (channel_is_current(world, b, channel, payload->u32[1]))
        channel_read(world, id, channel);
}

void channels_resume_reading(struct world *world, uint32_t id)
{
    const struct broker *b = broker_of(world, id);
    for (uint32_t i = 1; i <= b->channels.count; i++)
        if (channel_at(world, b, i)->socket != 0)
            channel_read(world, id, i);
}

void channels_block(struct world *world, uint32_t id, bool block)
{
    struct broker *b = broker_of(world, id);
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        struct channel *c = channel_at(world, b, i);
        bool is_blocked = (c->flags & CHANNEL_BLOCKED) != 0;
        if (c->socket == 0 || (c->flags & CHANNEL_PUBLISHED) == 0 || is_blocked == block)
            continue;
        c->flags ^= CHANNEL_BLOCKED;
        bool had_held_message = (c->flags & CHANNEL_HAS_HELD_MESSAGE) != 0;
        release_held_message(world, c);
        if (had_held_message)
            channel_handle_publish(world, id, i, &c->held_message);
        tcp_set_reading(world, c->socket, id, !block);
    }
    queue_process(world, id);
    if (!block)
        channels_resume_reading(world, id);
}

bool channels_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event)
{
    const struct broker *b = broker_of(world, id);
    if (event == SOCKET_ACCEPTABLE) {
        for (uint32_t next; (next = tcp_accept(world, id)) != 0;)
            channel_open(world, id, next);
        return true;
    }
    uint32_t channel = (uint32_t)tcp_cookie(world, socket, id);
    if (channel == 0 || channel > b->channels.count ||
        channel_at(world, b, channel)->socket != socket)
        return false;
    switch (event) {
    case SOCKET_READABLE:
        channel_read(world, id, channel);
        break;
    case SOCKET_CLOSED:
        channel_at(world, b, channel)->flags |= CHANNEL_PEER_CLOSED;
        channel_read(world, id, channel);
        break;
    case SOCKET_RESET:
        channel_cleanup(world, id, channel);
        queue_process(world, id);
        break;
    case SOCKET_WRITABLE:
        if (raft_is_quorum_node(world, id))
            raft_send_deliveries(world, id, channel);
        else
            channel_write(world, id, channel);
        exclusive_write(world, id, channel);
        remote_relay_deliveries(world, id, channel);
        queue_process(world, id);
        break;
    default:
        break;
    }
    return true;
}

/* --- Heartbeats and ack timeouts -------------------------------------------------------------- */

/* Sends a heartbeat every half interval, and checks every full interval whether the peer has
 * sent anything. */
void channels_heartbeat(struct world *world, uint32_t id, const struct payload *payload)
{
    struct broker *b = broker_of(world, id);
    uint32_t channel = payload->u32[0];
    uint64_t heartbeat_ns = parameter_get(world, id, BROKER_HEARTBEAT);
    if (!channel_is_current(world, b, channel, payload->u32[1]) || heartbeat_ns == 0)
        return;
    struct channel *c = channel_at(world, b, channel);
    const struct message heartbeat = amqp_message(AMQP_HEARTBEAT);
    tcp_send(world, c->socket, id, &heartbeat);
    /* A blocked channel is not read, so it is not checked. */
    if (c->heartbeats_sent++ % 2 != 0 && (c->flags & CHANNEL_BLOCKED) == 0) {
        c->missed_heartbeats =
            c->received == c->received_at_last_check ? c->missed_heartbeats + 1 : 0;
        c->received_at_last_check = c->received;
    }
    if (c->missed_heartbeats == MISSED_HEARTBEATS_MAX) {
        trace(world, id, TRACE_PEER_SILENT, tcp_peer(world, c->socket, id), 0);
        channel_close(world, id, channel);
        queue_process(world, id);
        return;
    }
    world_after(world, heartbeat_ns / 2, id, BROKER_EVENT_HEARTBEAT, payload);
}

/* Closes the channel, and notifies the consumer, if a delivery has been unacked for longer than
 * consumer_timeout (rabbit.ack-timeout.1). */
void channels_tick(struct world *world, uint32_t id, const struct payload *payload)
{
    struct broker *b = broker_of(world, id);
    uint32_t channel = payload->u32[0];
    if (!channel_is_current(world, b, channel, payload->u32[1]))
        return;
    struct channel *c = channel_at(world, b, channel);
    uint64_t timeout_ns = parameter_get(world, id, BROKER_CONSUMER_TIMEOUT);
    const struct entry *oldest = c->unacked.first ? entry_at(world, b, c->unacked.first) : NULL;
    uint64_t delivered_ns =
        oldest == NULL || oldest->state != ENTRY_UNACKED ? 0 : oldest->delivered_ns;
    if (raft_is_quorum_node(world, id))
        delivered_ns = raft_oldest_unacked_ns(world, id, channel);
    if (delivered_ns == 0 || delivered_ns + timeout_ns >= world->now_ns) {
        world_after(world, TICK_NS, id, BROKER_EVENT_TICK, payload);
        return;
    }
    const struct message close = amqp_message(AMQP_CLOSE);
    trace(world, id, TRACE_ACK_TIMEOUT, tcp_peer(world, c->socket, id), 0);
    c->flags |= CHANNEL_CLOSED;
    tcp_send(world, c->socket, id, &close);
    queue_requeue_unacked(world, id, channel);
    queue_process(world, id);
}
