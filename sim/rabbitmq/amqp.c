/* The names and sizes of AMQP messages, and the steps of the AMQP handshake. */
#include "sim/rabbitmq/amqp.h"

#include "sim/net/protocol.h"

/* A frame adds 8 bytes to its payload, and a method payload begins with a 4-byte header (AMQP
 * 0-9-1, 4.2.3). */
#define FRAME                8u
#define METHOD_BYTES         (FRAME + 4u)
#define PROPERTIES_BYTES     (FRAME + 12u + 2u + 1u) /* A content header with a delivery mode. */
#define QUEUE_NAME_BYTES     5u                      /* A length byte and four characters. */
#define CONSUMER_TAG_BYTES   32u
#define GENERATED_NAME_BYTES 31u /* "amq.gen-" and 22 characters. */

uint32_t amqp_publish_bytes(uint64_t body_bytes)
{
    return (uint32_t)(METHOD_BYTES + 2 + 1 + QUEUE_NAME_BYTES + 1 + PROPERTIES_BYTES + FRAME +
                      body_bytes);
}

uint32_t amqp_deliver_bytes(uint64_t body_bytes)
{
    return (uint32_t)(METHOD_BYTES + CONSUMER_TAG_BYTES + 8 + 1 + 1 + QUEUE_NAME_BYTES +
                      PROPERTIES_BYTES + FRAME + body_bytes);
}

static const uint16_t lengths[] = {
    [AMQP_HEADER & 0xff] = 8,
    [AMQP_START & 0xff] = 500, /* The server's properties and capabilities. */
    [AMQP_START_OK & 0xff] = 350,
    [AMQP_TUNE & 0xff] = METHOD_BYTES + 8,
    [AMQP_TUNE_OK & 0xff] = METHOD_BYTES + 8 + METHOD_BYTES + 4,
    [AMQP_OPEN_OK & 0xff] = METHOD_BYTES + 1,
    [AMQP_CHANNEL_OPEN & 0xff] = METHOD_BYTES + 1,
    [AMQP_CHANNEL_OPEN_OK & 0xff] = METHOD_BYTES + 4,
    [AMQP_SELECT & 0xff] = METHOD_BYTES + 1,
    [AMQP_CONSUME & 0xff] =
        METHOD_BYTES + 7 + METHOD_BYTES + 2 + QUEUE_NAME_BYTES + CONSUMER_TAG_BYTES + 5,
    [AMQP_CONFIRM & 0xff] = METHOD_BYTES + 9,
    [AMQP_NACK & 0xff] = METHOD_BYTES + 9,
    [AMQP_ACK & 0xff] = METHOD_BYTES + 9,
    [AMQP_REJECT & 0xff] = METHOD_BYTES + 9,
    [AMQP_CLOSE & 0xff] = METHOD_BYTES + 180,
    [AMQP_HEARTBEAT & 0xff] = FRAME,
    [AMQP_NODE_ALIVE & 0xff] = 24,
    [AMQP_NODE_APPEND & 0xff] = 80,
    [AMQP_NODE_APPEND_REPLY & 0xff] = 60,
    [AMQP_NODE_VOTE & 0xff] = 70,
    [AMQP_NODE_VOTE_REPLY & 0xff] = 50,
    [AMQP_NODE_FORWARD & 0xff] = 90,
    [AMQP_NODE_SNAPSHOT & 0xff] = 200,
    [AMQP_NODE_TABLE & 0xff] = 300,
    [AMQP_NODE_CHECK_PARTITION & 0xff] = 90,
    [AMQP_NODE_AUTOHEAL & 0xff] = 90,
    [AMQP_EXCHANGE_DECLARE & 0xff] = METHOD_BYTES + 2 + QUEUE_NAME_BYTES + 7 + 1 + 4,
    [AMQP_EXCHANGE_OK & 0xff] = METHOD_BYTES,
    [AMQP_QUEUE_DECLARE & 0xff] = METHOD_BYTES + 2 + 1 + 1 + 4,
    [AMQP_QUEUE_OK & 0xff] = METHOD_BYTES + GENERATED_NAME_BYTES + 8,
    [AMQP_QUEUE_BIND & 0xff] = METHOD_BYTES + 2 + GENERATED_NAME_BYTES + QUEUE_NAME_BYTES + 1 + 1 +
                               4 + METHOD_BYTES + 2 + GENERATED_NAME_BYTES + 1 + 1 + 4,
    [AMQP_BIND_OK & 0xff] = METHOD_BYTES + METHOD_BYTES + CONSUMER_TAG_BYTES,
};

struct message amqp_message(enum amqp_type type)
{
    return (struct message){.bytes = lengths[type & 0xff], .type = (uint16_t)type};
}

bool amqp_handshake_reply(enum amqp_type received, struct message *reply)
{
    static const uint16_t replies[] = {[AMQP_START & 0xff] = AMQP_START_OK,
                                       [AMQP_TUNE & 0xff] = AMQP_TUNE_OK,
                                       [AMQP_OPEN_OK & 0xff] = AMQP_CHANNEL_OPEN};
    if (received > AMQP_OPEN_OK)
        return false;
    *reply = amqp_message((enum amqp_type)replies[received & 0xff]);
    return true;
}

/* --- Describing messages to the user ---------------------------------------------------------- */

static void describe_amqp_write(struct text *text, const struct message *message)
{
    if ((message->flags & AMQP_FANOUT) != 0)
        return;
    text_printf(text, " #%" PRIu64, message->amqp.write);
}

#define AMQP_REQUEST_ROW(type, name, more)                                                         \
    [(type) & 0xff] = {name, MESSAGE_IS_REQUEST, more, spelling_write_wire, ""}
#define AMQP_RESPONSE_ROW(type, name, more)                                                        \
    [(type) & 0xff] = {name, MESSAGE_IS_RESPONSE, more, spelling_write_wire, ""}

static const struct message_row message_types[] = {
    [AMQP_HEADER & 0xff] = {"AMQP 0-9-1", MESSAGE_IS_REQUEST, NULL, spelling_write_wire, "AMQP"},
    AMQP_RESPONSE_ROW(AMQP_START, "connection.start", NULL),
    AMQP_REQUEST_ROW(AMQP_START_OK, "connection.start-ok", NULL),
    AMQP_RESPONSE_ROW(AMQP_TUNE, "connection.tune", NULL),
    AMQP_REQUEST_ROW(AMQP_TUNE_OK, "connection.open", NULL),
    AMQP_RESPONSE_ROW(AMQP_OPEN_OK, "connection.open-ok", NULL),
    AMQP_REQUEST_ROW(AMQP_CHANNEL_OPEN, "channel.open", NULL),
    AMQP_RESPONSE_ROW(AMQP_CHANNEL_OPEN_OK, "channel.open-ok", NULL),
    AMQP_REQUEST_ROW(AMQP_SELECT, "confirm.select", NULL),
    AMQP_REQUEST_ROW(AMQP_CONSUME, "basic.consume", NULL),
    AMQP_REQUEST_ROW(AMQP_PUBLISH, "basic.publish", describe_amqp_write),
    AMQP_RESPONSE_ROW(AMQP_CONFIRM, "confirm", describe_amqp_write),
    AMQP_RESPONSE_ROW(AMQP_NACK, "nack", describe_amqp_write),
    AMQP_RESPONSE_ROW(AMQP_DELIVER, "basic.deliver", describe_amqp_write),
    AMQP_REQUEST_ROW(AMQP_ACK, "basic.ack", describe_amqp_write),
    [AMQP_CLOSE & 0xff] = {"channel.close", MESSAGE_EITHER, NULL, spelling_write_wire, ""},
    [AMQP_HEARTBEAT & 0xff] = {"heartbeat", MESSAGE_EITHER, NULL, spelling_write_wire, ""},
    AMQP_REQUEST_ROW(AMQP_NODE_ALIVE, "alive", NULL),
    AMQP_REQUEST_ROW(AMQP_NODE_APPEND, "append_entries", NULL),
    AMQP_REQUEST_ROW(AMQP_NODE_APPEND_REPLY, "append_entries reply", NULL),
    AMQP_REQUEST_ROW(AMQP_NODE_VOTE, "request_vote", NULL),
    AMQP_REQUEST_ROW(AMQP_NODE_VOTE_REPLY, "request_vote reply", NULL),
    AMQP_REQUEST_ROW(AMQP_NODE_FORWARD, "command", NULL),
    AMQP_REQUEST_ROW(AMQP_NODE_SNAPSHOT, "install_snapshot", NULL),
    AMQP_REQUEST_ROW(AMQP_NODE_TABLE, "mnesia commit", NULL),
    AMQP_REQUEST_ROW(AMQP_NODE_CHECK_PARTITION, "check_partial_partition", NULL),
    AMQP_REQUEST_ROW(AMQP_NODE_AUTOHEAL, "autoheal", NULL),
    AMQP_REQUEST_ROW(AMQP_EXCHANGE_DECLARE, "exchange.declare", NULL),
    AMQP_RESPONSE_ROW(AMQP_EXCHANGE_OK, "exchange.declare-ok", NULL),
    AMQP_REQUEST_ROW(AMQP_QUEUE_DECLARE, "queue.declare", NULL),
    AMQP_RESPONSE_ROW(AMQP_QUEUE_OK, "queue.declare-ok", NULL),
    AMQP_REQUEST_ROW(AMQP_QUEUE_BIND, "queue.bind, basic.consume", NULL),
    AMQP_RESPONSE_ROW(AMQP_BIND_OK, "queue.bind-ok, basic.consume-ok", NULL),
    AMQP_REQUEST_ROW(AMQP_REJECT, "basic.nack", describe_amqp_write),
};

const struct protocol amqp_protocol = {PROTOCOL_OF(KIND_RABBITMQ), false,
                                       sizeof message_types / sizeof *message_types, message_types};
