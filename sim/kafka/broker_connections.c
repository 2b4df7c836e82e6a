/*
 * Accepts a broker's inbound connections from producers, consumers and other brokers, and
 * dispatches their requests.
 */
#include "sim/engine/hot.h"
#include "sim/kafka/broker.h"
#include "sim/machine/machine.h"
#include "sim/net/payload.h"
#include "sim/net/tcp/tcp.h"

#define REQUEST_CPU_NS        (30 * US_NS) /* CPU time to process one request */
#define REQUESTS_PER_READ_MAX 64u

static bool kafka_channel_is_open(const struct world *world, const struct kafka_broker *b,
                                  uint32_t channel, uint32_t serial)
{
    return channel != 0 && channel <= b->channels.count &&
           kafka_broker_channel_at(world, b, channel)->socket != 0 &&
           kafka_broker_channel_at(world, b, channel)->serial == serial;
}

void kafka_broker_respond(struct world *world, uint32_t id, uint32_t channel, uint32_t serial,
                          const struct message *response)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    if (!kafka_channel_is_open(world, b, channel, serial))
        return;
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    if (c->unsent.count == 0 && tcp_send(world, c->socket, id, response))
        return;
    struct message *queued = vector_push(&world->region, &c->unsent, sizeof *queued);
    if (queued == NULL)
        return;
    *queued = *response;
    payload_keep(world, queued);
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
    vector_clear(&world->region, &c->fetch_positions);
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
            (struct kafka_broker_channel){.socket = socket, .serial = ++b->last_serial};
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

void kafka_broker_channels_clear(struct world *world, uint32_t id)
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
                                        const struct message *request)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_metadata *metadata = kafka_metadata(world, b->committed_version);
    struct message response = kafka_message(KAFKA_METADATA_RESPONSE);
    uint32_t partition_count = metadata->partition_count;
    while (partition_count > 1 &&
           kafka_partition_state_at(world, b->committed_version, partition_count - 1)->replicas ==
               0)
        partition_count--; /* The topic does not exist yet. */
    struct kafka_leader *leaders =
        partition_count == 0
            ? NULL
            : payload_write(world, &response,
                            partition_count * (uint32_t)sizeof(struct kafka_leader));
    for (uint32_t i = 0; leaders != NULL && i < partition_count; i++) {
        const struct kafka_partition_state *p =
            kafka_partition_state_at(world, b->committed_version, i);
        leaders[i].component =
            p->leader == 0 ? 0 : kafka_node_at(world, b->committed_version, p->leader)->component;
        leaders[i].epoch = p->epoch;
    }
    response.bytes += 40 * partition_count;
    response.kafka.tag = request->kafka.tag;
    kafka_broker_respond(world, id, channel, kafka_broker_channel_at(world, b, channel)->serial,
                         &response);
}

/* Looks up the node of the broker that fetches on this channel. */
static void identify_fetching_follower(const struct world *world, const struct kafka_broker *b,
                                       struct kafka_broker_channel *c, uint32_t from)
{
    uint32_t node = c->follower;
    c->flags |= KAFKA_BROKER_CHANNEL_BROKER;
    if (c->version == b->committed_version)
        return;
    c->version = b->committed_version;
    for (uint32_t i = 1; i <= kafka_metadata(world, b->committed_version)->node_count; i++)
        node = kafka_node_at(world, b->committed_version, i)->component == from ? i : node;
    if (node == c->follower)
        return;
    leader_follower_wake_all(world, b, c);
    c->follower = node;
    for (uint32_t partition = 0; partition < c->fetch_positions.count; partition++) {
        partition_set_add(&c->changed, partition);
        partition_set_add(&c->active, partition);
    }
}

static void dispatch_kafka_request(struct world *world, uint32_t id, uint32_t channel,
                                   const struct message *request)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t from = tcp_peer(world, c->socket, id);
    if (!is_kafka_message(request)) {
        kafka_broker_channels_close(world, id, channel);
        return;
    }
    switch ((enum kafka_type)request->type) {
    case KAFKA_METADATA:
        send_metadata_response(world, id, channel, request);
        break;
    case KAFKA_PRODUCE:
        leader_produce(world, id, channel, request);
        break;
    case KAFKA_FETCH:
        if (component_at(world, from)->kind == KIND_KAFKA)
            identify_fetching_follower(world, b, c, from);
        leader_fetch(world, id, channel, request);
        break;
    case KAFKA_LIST_OFFSETS:
        leader_list_offsets(world, id, channel, request);
        break;
    case KAFKA_VOTE:
    case KAFKA_APPEND:
        quorum_handle_request(world, id, channel, request);
        break;
    case KAFKA_BROKER_HEARTBEAT:
        controller_handle_heartbeat(world, id, from, request);
        break;
    case KAFKA_ALTER_PARTITION:
        controller_alter_partition(world, id, from, request);
        break;
    default:
        group_handle_request(world, id, channel, request);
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
    cpu_run(world, id, payload.u32[2] * REQUEST_CPU_NS, KAFKA_BROKER_EVENT_READ, &payload);
}

void kafka_broker_channels_read(struct world *world, uint32_t id, const struct payload *payload)
{
    uint32_t channel = payload->u32[0], serial = payload->u32[1];
    struct message request;
    for (uint32_t i = 0; i < payload->u32[2]; i++) {
        const struct kafka_broker *b =
            kafka_broker_of(world, id); /* A request may end the process. */
        if (!kafka_channel_is_open(world, b, channel, serial) ||
            !tcp_receive(world, kafka_broker_channel_at(world, b, channel)->socket, id, &request))
            break;
        dispatch_kafka_request(world, id, channel, &request);
    }
    if (!kafka_channel_is_open(world, kafka_broker_of(world, id), channel, serial))
        return;
    kafka_broker_channel_at(world, kafka_broker_of(world, id), channel)->flags &=
        ~(uint32_t)KAFKA_BROKER_CHANNEL_BUSY;
    channel_read(world, id, channel);
}

bool kafka_broker_channel_on_socket(struct world *world, uint32_t id, uint32_t socket,
                                    enum socket_event event)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t channel = (uint32_t)tcp_cookie(world, socket, id);
    if (channel == 0 || channel > b->channels.count ||
        kafka_broker_channel_at(world, b, channel)->socket != socket)
        return false;
    switch (event) {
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
        b->changed_partition = KAFKA_BROKER_MANY_CHANGED;
        break;
    default:
        break;
    }
    return true;
}
