/*
 * Accepts a broker's inbound connections from producers, consumers and other brokers, and
 * dispatches their requests.
 */
#include "sim/engine/hot.h"
#include "sim/kafka/broker.h"
#include "sim/machine/machine.h"
#include "sim/net/payload.h"
#include "sim/net/tcp/tcp.h"

#define REQUEST_NS            (30 * US_NS) /* CPU time to process one request */
#define REQUESTS_PER_READ_MAX 64u

static bool kafka_channel_is_open(const struct world *world, const struct kafka_broker *b,
                                  uint32_t channel, uint32_t serial)
{
    return channel != 0 && channel <= b->channels.count &&
           kafka_broker_channel_at(world, b, channel)->socket != 0 &&
           kafka_broker_channel_at(world, b, channel)->serial == serial;
}

void kafka_broker_respond(struct world *world, uint32_t id, uint32_t channel, uint32_t serial,
                          const struct message *answer)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    if (!kafka_channel_is_open(world, b, channel, serial))
        return;
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    if (c->unsent.count == 0 && tcp_send(world, c->socket, id, answer))
        return;
    struct message *kept = vector_push(&world->region, &c->unsent, sizeof *kept);
    if (kept == NULL)
        return;
    *kept = *answer;
    payload_keep(world, kept);
}

static struct message *unsent_at(const struct world *world, const struct kafka_broker_channel *c,
                                 uint32_t i)
{
    return vector_at(&world->region, &c->unsent, i);
}

COLD void kafka_broker_channel_flush(struct world *world, uint32_t id, uint32_t channel)
{
    struct kafka_broker_channel *c =
        kafka_broker_channel_at(world, kafka_broker_of(world, id), channel);
    uint32_t sent = 0;
    while (sent < c->unsent.count && tcp_send(world, c->socket, id, unsent_at(world, c, sent)))
        payload_drop(world, unsent_at(world, c, sent++));
    struct message *messages = unsent_at(world, c, 0);
    c->unsent.count -= sent;
    memmove(messages, messages + sent, c->unsent.count * sizeof *messages);
    memset(messages + c->unsent.count, 0, sent * sizeof *messages);
}

uint64_t kafka_broker_channels_payloads(const struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint64_t count = 0;
    for (uint32_t channel = 1; channel <= b->channels.count; channel++) {
        const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
        for (uint32_t i = 0; i < c->unsent.count; i++)
            count += unsent_at(world, c, i)->payload != 0;
    }
    return count;
}

/* --- Opening and closing ---------------------------------------------------------------------- */

COLD static void channel_clear(struct world *world, uint32_t id, struct kafka_broker_channel *c)
{
    leader_follower_wake_all(world, kafka_broker_of(world, id), c);
    for (uint32_t i = 0; i < c->unsent.count; i++)
        payload_drop(world, unsent_at(world, c, i));
    vector_clear(&world->region, &c->unsent);
    vector_clear(&world->region, &c->wishes);
    *c = (struct kafka_broker_channel){0};
}

void kafka_broker_channels_accept(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    for (uint32_t socket; (socket = tcp_accept(world, id)) != 0;) {
        uint32_t channel = 1, from = tcp_peer(world, socket, id);
        while (channel <= b->channels.count &&
               kafka_broker_channel_at(world, b, channel)->socket != 0)
            channel++;
        if (channel > b->channels.count &&
            vector_push(&world->region, &b->channels, sizeof(struct kafka_broker_channel)) == NULL)
            return;
        *kafka_broker_channel_at(world, b, channel) =
            (struct kafka_broker_channel){.socket = socket, .serial = ++b->serials};
        tcp_set_cookie(world, socket, id, channel);
        tcp_set_option(world, socket, id, TCP_OPTION_NODELAY, 1);
        peers_reconnect_if_stale(world, id, from);
    }
}

void kafka_broker_channels_close(struct world *world, uint32_t id, uint32_t channel)
{
    struct kafka_broker_channel *c =
        kafka_broker_channel_at(world, kafka_broker_of(world, id), channel);
    uint32_t socket = c->socket;
    message_tracking_reader_closed(world, socket, MESSAGE_TRACKING_TO_BROKER);
    channel_clear(world, id, c);
    tcp_close(world, socket, id);
}

void kafka_broker_channels_forget(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, i);
        if (c->socket != 0)
            message_tracking_reader_closed(world, c->socket, MESSAGE_TRACKING_TO_BROKER);
        channel_clear(world, id, c);
    }
    vector_clear(&world->region, &b->channels);
}

/* --- Requests --------------------------------------------------------------------------------- */

/* Responds with the leader of each partition, as far as this broker knows. */
COLD static void send_metadata_response(struct world *world, uint32_t id, uint32_t channel,
                                        const struct message *what)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata *v = kafka_metadata(world, b->now);
    struct message answer = kafka_message(KAFKA_METADATA_RESPONSE);
    uint32_t places = v->places;
    while (places > 1 && log_place_at(world, b->now, places - 1)->replicas == 0)
        places--; /* The topic does not exist yet. */
    struct kafka_leader *rows =
        places == 0 ? NULL
                    : payload_write(world, &answer, places * (uint32_t)sizeof(struct kafka_leader));
    for (uint32_t i = 0; rows != NULL && i < places; i++) {
        const struct log_place *p = log_place_at(world, b->now, i);
        rows[i].component = p->leader == 0 ? 0 : kafka_node_at(world, b->now, p->leader)->component;
        rows[i].epoch = p->epoch;
    }
    answer.bytes += 40 * places;
    answer.kafka.tag = what->kafka.tag;
    kafka_broker_respond(world, id, channel, kafka_broker_channel_at(world, b, channel)->serial,
                         &answer);
}

/* Looks up the node of the broker that fetches on this channel. */
static void identify_fetching_follower(const struct world *world, const struct kafka_broker *b,
                                       struct kafka_broker_channel *c, uint32_t from)
{
    uint32_t node = c->follower;
    c->flags |= KAFKA_BROKER_CHANNEL_BROKER;
    if (c->version == b->now)
        return;
    c->version = b->now;
    for (uint32_t i = 1; i <= kafka_metadata(world, b->now)->nodes; i++)
        node = kafka_node_at(world, b->now, i)->component == from ? i : node;
    if (node == c->follower)
        return;
    leader_follower_wake_all(world, b, c);
    c->follower = node;
    for (uint32_t place = 0; place < c->wishes.count; place++) {
        partition_set_add(&c->news, place);
        partition_set_add(&c->moving, place);
    }
}

static void dispatch_kafka_request(struct world *world, uint32_t id, uint32_t channel,
                                   const struct message *what)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t from = tcp_peer(world, c->socket, id);
    if (!kafka_is(what)) {
        kafka_broker_channels_close(world, id, channel);
        return;
    }
    switch ((enum kafka_type)what->type) {
    case KAFKA_METADATA:
        send_metadata_response(world, id, channel, what);
        break;
    case KAFKA_PRODUCE:
        leader_produce(world, id, channel, what);
        break;
    case KAFKA_FETCH:
        if (component_at(world, from)->kind == KIND_KAFKA)
            identify_fetching_follower(world, b, c, from);
        leader_fetch(world, id, channel, what);
        break;
    case KAFKA_LIST_OFFSETS:
        leader_list(world, id, channel, what);
        break;
    case KAFKA_VOTE:
    case KAFKA_APPEND:
        quorum_handle_request(world, id, channel, what);
        break;
    case KAFKA_BROKER_HEARTBEAT:
        controller_handle_heartbeat(world, id, from, what);
        break;
    case KAFKA_ALTER_PARTITION:
        controller_alter(world, id, from, what);
        break;
    default:
        group_handle_request(world, id, channel, what);
        break;
    }
}

/* Starts processing the requests that are waiting in the socket. */
static void channel_read(struct world *world, uint32_t id, uint32_t channel)
{
    struct kafka_broker_channel *c =
        kafka_broker_channel_at(world, kafka_broker_of(world, id), channel);
    uint32_t waiting = tcp_waiting(world, c->socket, id);
    if ((c->flags & KAFKA_BROKER_CHANNEL_BUSY) != 0 || waiting == 0)
        return;
    const struct payload payload = {
        .u32 = {channel, c->serial,
                waiting < REQUESTS_PER_READ_MAX ? waiting : REQUESTS_PER_READ_MAX}};
    c->flags |= KAFKA_BROKER_CHANNEL_BUSY;
    cpu_run(world, id, payload.u32[2] * REQUEST_NS, KAFKA_BROKER_EVENT_READ, &payload);
}

void kafka_broker_channels_read(struct world *world, uint32_t id, const struct payload *payload)
{
    uint32_t channel = payload->u32[0], serial = payload->u32[1];
    struct message what;
    for (uint32_t i = 0; i < payload->u32[2]; i++) {
        const struct kafka_broker *b =
            kafka_broker_of(world, id); /* A request may end the process. */
        if (!kafka_channel_is_open(world, b, channel, serial) ||
            !tcp_receive(world, kafka_broker_channel_at(world, b, channel)->socket, id, &what))
            break;
        dispatch_kafka_request(world, id, channel, &what);
    }
    if (!kafka_channel_is_open(world, kafka_broker_of(world, id), channel, serial))
        return;
    kafka_broker_channel_at(world, kafka_broker_of(world, id), channel)->flags &=
        ~(uint32_t)KAFKA_BROKER_CHANNEL_BUSY;
    channel_read(world, id, channel);
}

bool kafka_broker_channels_socket(struct world *world, uint32_t id, uint32_t socket,
                                  enum socket_event what)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t channel = (uint32_t)tcp_cookie(world, socket, id);
    if (channel == 0 || channel > b->channels.count ||
        kafka_broker_channel_at(world, b, channel)->socket != socket)
        return false;
    switch (what) {
    case SOCKET_READABLE:
        channel_read(world, id, channel);
        break;
    case SOCKET_CLOSED:
        kafka_broker_channels_close(world, id, channel);
        break;
    case SOCKET_RESET:
        message_tracking_reader_closed(world, socket, MESSAGE_TRACKING_TO_BROKER);
        channel_clear(world, id, kafka_broker_channel_at(world, b, channel));
        break;
    case SOCKET_WRITABLE:
        b->news = KAFKA_BROKER_NEWS_MANY;
        break;
    default:
        break;
    }
    return true;
}
