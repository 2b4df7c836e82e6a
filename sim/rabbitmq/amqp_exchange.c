/* The client side of a fanout exchange: connection setup, heartbeats, publishing and receiving. */
#include "sim/rabbitmq/amqp_exchange.h"

#include <string.h>

#include "sim/engine/hash.h"
#include "sim/net/bus_message.h"
#include "sim/net/tcp/tcp.h"

void exchange_open(struct world *world, const struct connecting *options, const char *exchange,
                   bool is_subscriber, struct exchange_link *link)
{
    *link = (struct exchange_link){.exchange = hash_string(exchange),
                                   .state = EXCHANGE_CONNECTING,
                                   .is_subscriber = is_subscriber};
    connector_open(world, options, &link->connector);
    if (link->connector.socket == 0)
        link->state = EXCHANGE_CLOSED;
}

void exchange_close(struct world *world, uint32_t id, struct exchange_link *link)
{
    if (link->connector.socket != 0)
        tcp_close(world, link->connector.socket, id);
    link->connector.socket = 0;
    link->state = EXCHANGE_CLOSED;
}

bool exchange_socket(struct world *world, uint32_t id, struct exchange_link *link,
                     enum socket_event event)
{
    const struct message header = amqp_message(AMQP_HEADER);
    switch (event) {
    case SOCKET_CONNECTED:
        tcp_send(world, link->connector.socket, id, &header);
        return true;
    case SOCKET_CLOSED:
        exchange_close(world, id, link);
        return false;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        link->connector.socket = 0;
        link->state = EXCHANGE_CLOSED;
        return false;
    default:
        return true;
    }
}

/* Sends the next setup step after this response. Returns false if the setup is complete. */
static bool send_next_setup_step(struct world *world, uint32_t id, struct exchange_link *link,
                                 const struct message *received)
{
    const struct message select = amqp_message(AMQP_SELECT);
    struct message step;
    if (received->type == AMQP_CHANNEL_OPEN_OK) {
        /* The tag is the broker's heartbeat timeout. The connection ends if sent data stays
         * unacknowledged for twice that time. */
        if (received->amqp.tag != 0)
            tcp_set_option(world, link->connector.socket, id, TCP_OPTION_USER_TIMEOUT,
                           2 * received->amqp.tag);
        link->heartbeat_ns = received->amqp.tag;
        link->sent_ns = world->now_ns;
        tcp_send(world, link->connector.socket, id, &select);
        step = amqp_message(AMQP_EXCHANGE_DECLARE);
    } else if (received->type == AMQP_EXCHANGE_OK && link->is_subscriber != 0) {
        step = amqp_message(AMQP_QUEUE_DECLARE);
    } else if (received->type == AMQP_QUEUE_OK) {
        step = amqp_message(AMQP_QUEUE_BIND);
    } else if (!amqp_handshake_reply((enum amqp_type)received->type, &step)) {
        return false;
    }
    step.amqp.key = link->exchange;
    tcp_send(world, link->connector.socket, id, &step);
    return true;
}

bool exchange_receive(struct world *world, uint32_t id, struct exchange_link *link,
                      struct exchange_link_event *event)
{
    struct message received;
    while (link->connector.socket != 0 &&
           tcp_receive(world, link->connector.socket, id, &received)) {
        link->received_ns = world->now_ns;
        event->message = (struct exchange_message){received.amqp.key, received.amqp.body_bytes,
                                                   bus_message_of(&received)};
        switch ((enum amqp_type)received.type) {
        case AMQP_HEARTBEAT:
            break;
        case AMQP_DELIVER:
            event->type = EXCHANGE_MESSAGE;
            return true;
        case AMQP_CONFIRM:
            event->type = EXCHANGE_CONFIRMED;
            return true;
        default:
            if (link->state == EXCHANGE_OPEN || send_next_setup_step(world, id, link, &received))
                break;
            link->state = EXCHANGE_OPEN;
            event->type = EXCHANGE_READY;
            return true;
        }
    }
    return false;
}

uint64_t exchange_heartbeat_due(const struct exchange_link *link)
{
    if (link->connector.socket == 0 || link->heartbeat_ns == 0)
        return TIME_NEVER;
    uint64_t send_ns = link->sent_ns + (link->heartbeat_ns + 1) / 2;
    uint64_t timeout_ns = link->received_ns + 2 * link->heartbeat_ns;
    return send_ns < timeout_ns ? send_ns : timeout_ns;
}

bool exchange_heartbeat(struct world *world, uint32_t id, struct exchange_link *link)
{
    const struct message heartbeat = amqp_message(AMQP_HEARTBEAT);
    if (exchange_heartbeat_due(link) > world->now_ns)
        return true;
    if (tcp_waiting(world, link->connector.socket, id) !=
        0) /* A slow consumer has unread frames. */
        link->received_ns = world->now_ns;
    if (world->now_ns >= link->received_ns + 2 * link->heartbeat_ns)
        return false;
    link->sent_ns = world->now_ns;
    tcp_send(world, link->connector.socket, id, &heartbeat);
    return true;
}

bool exchange_publish(struct world *world, uint32_t id, const struct exchange_link *link,
                      const struct exchange_message *message)
{
    struct message publish = {.bytes = amqp_publish_bytes(message->bytes),
                              .type = AMQP_PUBLISH,
                              .flags = AMQP_FANOUT,
                              .amqp = {.key = message->id, .body_bytes = message->bytes}};
    bus_message_carry(&publish, message->chat_message);
    return link->state == EXCHANGE_OPEN && tcp_send(world, link->connector.socket, id, &publish);
}
