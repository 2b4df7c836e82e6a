/*
 * The RabbitMQ workload of a client (op=publish). It uses one connection and publishes without
 * waiting for the previous confirm.
 *
 * Without publisher confirms, a message counts as acknowledged once the kernel has accepted it,
 * because that is when a client library's call returns. A confirm that times out does not close the
 * connection.
 */
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/broker.h"
#include "sim/client/client.h"

bool publish_op(uint64_t op)
{
    const struct operation *kind_operation = client_operation(op);
    return kind_operation != NULL && kind_operation->message == AMQP_PUBLISH;
}

bool publish_is_wanted(const struct world *world, uint32_t id)
{
    return publish_op(parameter_get(world, id, CLIENT_OP));
}

bool publish_is_blind(const struct world *world, uint32_t id)
{
    return client_publishes(world, id) && parameter_get(world, id, CLIENT_CONFIRMS) == 0;
}

void publish_connected(struct world *world, uint32_t id, const struct place *place)
{
    const struct message header = amqp_message(AMQP_HEADER);
    message_tracking_open(world, place->on.socket);
    tcp_send(world, place->on.socket, id, &header);
}

static struct message build_publish_message(const struct world *world, uint32_t id,
                                            uint32_t request)
{
    const struct request *r = request_at(world, request);
    bool keyed = parameter_get(world, id, CLIENT_KEYS) != CLIENT_KEYS_UNIQUE;
    bool persistent = parameter_get(world, id, CLIENT_PERSISTENT) != 0;
    return (struct message){
        .bytes = amqp_publish_bytes(r->value_bytes),
        .type = AMQP_PUBLISH,
        .flags = (uint16_t)((persistent ? AMQP_PERSISTENT : 0) | (keyed ? AMQP_KEYED : 0) |
                            (publish_is_blind(world, id) ? AMQP_NO_ACK : 0)),
        .amqp = {.key = r->key, .write = r->write, .body_bytes = r->value_bytes, .tag = request}};
}

bool publish_ask(struct world *world, uint32_t id, struct place *place, uint32_t request)
{
    const struct message message = build_publish_message(world, id, request);
    const struct message confirm_select = amqp_message(AMQP_SELECT);
    bool unconfirmed = publish_is_blind(world, id);
    if (!unconfirmed && (place->flags & PLACE_SELECTED) == 0) {
        place->flags |= PLACE_SELECTED;
        if (!tcp_send_more(world, place->on.socket, id, &confirm_select))
            return false;
    }
    if (!tcp_send(world, place->on.socket, id, &message))
        return false;
    if (unconfirmed && component_at(world, place->on.to)->kind == KIND_RABBITMQ) {
        message_tracking_publish(world, raft_root(world, place->on.to), message.amqp.write);
        message_tracking_sent(world, place->on.socket, MESSAGE_TRACKING_TO_BROKER,
                              message.amqp.write);
    }
    return true;
}

/* The broker announces its heartbeat interval. The connection is dropped if sent data remains
 * unacknowledged for two intervals. */
enum heard publish_hear(struct world *world, uint32_t id, const struct place *place,
                        const struct message *message)
{
    struct message reply;
    /* Echo each heartbeat, so that both sides send at the same interval. */
    if (message->type == AMQP_HEARTBEAT)
        tcp_send(world, place->on.socket, id, message);
    if (place->state == PLACE_OPEN)
        return message->type == AMQP_CONFIRM || message->type == AMQP_NACK ? HEARD_ANSWER
                                                                           : HEARD_NOTHING;
    if (amqp_handshake_reply((enum amqp_type)message->type, &reply)) {
        tcp_send(world, place->on.socket, id, &reply);
        return HEARD_NOTHING;
    }
    if (parameter_get(world, id, CLIENT_TCP_USER_TIMEOUT) == 0)
        tcp_set_option(world, place->on.socket, id, TCP_OPTION_USER_TIMEOUT, 2 * message->amqp.tag);
    return HEARD_SECURE;
}

uint32_t publish_answered(struct world *world, struct place *place, const struct message *answer)
{
    for (uint32_t i = place->asked.first; i != 0; i = request_at(world, i)->next)
        if (i == answer->amqp.tag && request_at(world, i)->write == answer->amqp.write) {
            request_take(world, &place->asked, i);
            return i;
        }
    return 0; /* The request has already been abandoned. */
}
