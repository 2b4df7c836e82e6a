/*
 * Publishes messages the way KafkaTemplate and RabbitTemplate do by default. Both connect at first
 * use. Kafka's producer buffers and retries, whereas a RabbitMQ message fails if its connection
 * fails. A Kafka send() blocks until the topic's metadata is known (TRUTH
 * brokers.kafka.metadata.1).
 */
#include "sim/outbound/publisher.h"

#include "sim/kafka/producer.h"
#include "sim/net/connector.h"
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/broker.h"

#define BODY_BYTES   100u
#define POLL_NS      (100 * MS_NS)    /* retry.backoff.ms, while the producer has records. */
#define CONNECT_NS   (60 * SECOND_NS) /* DEFAULT_CONNECTION_TIMEOUT of RabbitMQ's Java client. */
#define HANDSHAKE_NS (10 * SECOND_NS) /* DEFAULT_HANDSHAKE_TIMEOUT */

enum publication_state { PUBLICATION_WAITING, PUBLICATION_SENT, PUBLICATION_ENDED };

struct publisher {
    struct producer producer;
    name_id brokers;
    uint8_t is_kafka, is_open;
    uint32_t index;
    struct row_list waiting; /* Waiting for a connection, metadata or buffer space. */
    struct row_list sent;    /* Waiting for an acknowledgment. */
    struct connector connection;
    struct discovery discovery;
    uint32_t failures; /* Consecutive brokers that did not accept a connection. */
    uint32_t selected; /* confirm.select was sent. */
    uint64_t connect_deadline_ns;
};

/* The context of one operation on a publisher. The sender comes first, so that its callback can
 * find the rest. */
struct context {
    struct sender sender;
    struct publishers *all;
    struct publisher *publisher;
};

static struct publisher *publisher_at(const struct world *world, const struct publishers *all,
                                      uint32_t index)
{
    return vector_at(&world->region, &all->publishers, index);
}

static struct publisher *publisher_find(const struct world *world, const struct publishers *all,
                                        name_id brokers, bool is_kafka)
{
    for (uint32_t i = 0; i < all->publishers.count; i++)
        if (publisher_at(world, all, i)->brokers == brokers &&
            publisher_at(world, all, i)->is_kafka == is_kafka)
            return publisher_at(world, all, i);
    return NULL;
}

/* --- Publications ----------------------------------------------------------------------------- */

static struct publication *publication_at(const struct world *world, const struct publishers *all,
                                          uint32_t row)
{
    return rows_at(&world->region, &all->publications, sizeof(struct publication), row);
}

static struct row_links links_of(const struct world *world, const struct publishers *all)
{
    return ROW_LINKS(struct publication, before, publication_at(world, all, 1));
}

static void publication_move(const struct context *c, uint32_t row, enum publication_state state)
{
    const struct world *world = c->sender.world;
    struct row_list *lists[] = {&c->publisher->waiting, &c->publisher->sent, &c->all->ended};
    struct publication *publication = publication_at(world, c->all, row);
    row_list_take_out(links_of(world, c->all), lists[publication->state], row);
    row_list_put_last(links_of(world, c->all), lists[state], row);
    publication->state = (uint8_t)state;
}

/* `broker` has acknowledged the message, or is 0 if the message has failed. */
static void publication_end(const struct context *c, uint32_t row, uint32_t broker, unsigned why)
{
    struct world *world = c->sender.world;
    struct publication *publication = publication_at(world, c->all, row);
    if (broker != 0)
        ledger_ack(world, publication->write, broker, 0);
    else
        ledger_end(world, publication->write,
                   why == REFUSED_TIMED_OUT ? LEDGER_TIMED_OUT : LEDGER_REFUSED);
    publication->acked = broker != 0;
    publication->why = (uint8_t)why;
    publication->pending = 0;
    publication_move(c, row, PUBLICATION_ENDED);
}

static void publications_fail(const struct context *c, const struct row_list *list, unsigned why)
{
    while (list->first != 0)
        publication_end(c, list->first, 0, why);
}

/* --- Kafka ------------------------------------------------------------------------------------ */

/* A record has a tag only if its publication waits for the acknowledgment. */
static void records_ended(const struct sender *sender, struct producer_result *result)
{
    bool expired = result->error == PRODUCER_EXPIRED || result->error == PRODUCER_NO_METADATA;
    unsigned why = result->error == 0 ? 0 : expired ? REFUSED_TIMED_OUT : REFUSED_ERROR;
    for (struct producer_record record; producer_pop(sender, result, &record);) {
        if (record.tag != 0)
            publication_end((const struct context *)sender, record.tag, result->broker, why);
        else if (why == 0)
            ledger_ack(sender->world, record.write, result->broker, 0);
        else
            ledger_end(sender->world, record.write, expired ? LEDGER_TIMED_OUT : LEDGER_REFUSED);
    }
}

static void kafka_proceed(const struct context *c)
{
    struct world *world = c->sender.world;
    struct publisher *p = c->publisher;
    while (p->waiting.first != 0 && view_partitions(&p->producer.view) != 0 &&
           producer_has_room(&p->producer, BODY_BYTES)) {
        uint32_t row = p->waiting.first;
        const struct publication message = *publication_at(world, c->all, row);
        publication_at(world, c->all, row)->pending = message.confirms;
        publication_move(c, row, PUBLICATION_ENDED);
        producer_send(&c->sender, &(struct producer_record){.tag = message.confirms ? row : 0,
                                                            .write = message.write,
                                                            .value_bytes = BODY_BYTES,
                                                            .keyed = message.keyed,
                                                            .key = message.key,
                                                            .since_ns = world->now_ns});
    }
    view_refresh_metadata(world, c->sender.id, &p->producer.view, name_text(world, p->brokers));
    producer_flush(&c->sender);
}

/* Returns the time at which the longest-blocked send() throws. */
static uint64_t block_deadline(const struct world *world, const struct publishers *all,
                               const struct publisher *p)
{
    return p->waiting.first == 0
               ? TIME_NEVER
               : publication_at(world, all, p->waiting.first)->since_ns + all->max_block_ns;
}

static void blocked_expire(const struct context *c)
{
    struct world *world = c->sender.world;
    while (block_deadline(world, c->all, c->publisher) <= world->now_ns) {
        struct text line = TEXT((char[192]){0});
        text_printf(&line,
                    view_partitions(&c->publisher->producer.view) == 0
                        ? "org.apache.kafka.common.errors.TimeoutException: Topic topic not "
                          "present in metadata after %llu ms."
                        : "BufferExhaustedException: Failed to allocate 16384 bytes within the "
                          "configured max blocking time %llu ms.",
                    (unsigned long long)(c->all->max_block_ns / MS_NS));
        component_log_often(world, c->sender.id, line.at);
        publication_end(c, c->publisher->waiting.first, 0, REFUSED_TIMED_OUT);
    }
}

/* --- RabbitMQ --------------------------------------------------------------------------------- */

static void amqp_connect(const struct context *c)
{
    struct world *world = c->sender.world;
    struct publisher *p = c->publisher;
    const struct connecting by = {.component = c->sender.id,
                                  .to = name_text(world, p->brokers),
                                  .via = "",
                                  .route = &p->discovery,
                                  .open = connector_connect,
                                  .cookie = c->all->cookie + p->index};
    p->connect_deadline_ns = world->now_ns + CONNECT_NS;
    connector_open(world, &by, &p->connection);
    if (p->connection.socket != 0)
        message_tracking_open(world, p->connection.socket);
}

/* Messages that wait for a connection fail once every broker has been tried. */
static void amqp_disconnected(const struct context *c, unsigned why)
{
    struct world *world = c->sender.world;
    struct publisher *p = c->publisher;
    trace(world, c->sender.id, p->is_open ? TRACE_CONNECTION_LOST : TRACE_CONNECT_FAILED,
          p->connection.to, 0);
    publications_fail(c, &p->sent, REFUSED_BROKEN);
    if (p->is_open || ++p->failures >= names_count(name_text(world, p->brokers))) {
        component_log_often(
            world, c->sender.id,
            p->is_open ? "com.rabbitmq.client.ShutdownSignalException: connection error"
            : why == REFUSED_TIMED_OUT ? "org.springframework.amqp.AmqpIOException: "
                                         "java.net.SocketTimeoutException: Connect timed out"
                                       : "org.springframework.amqp.AmqpConnectException: "
                                         "java.net.ConnectException: Connection refused");
        publications_fail(c, &p->waiting, p->is_open ? REFUSED_BROKEN : why);
        p->failures = 0;
    }
    p->discovery.turn++;
    p->connection = (struct connector){0};
    p->connect_deadline_ns = p->selected = p->is_open = 0;
}

/* Returns false if the socket's buffer is full, as it becomes during a resource alarm. */
static bool amqp_publish(const struct context *c, uint32_t row)
{
    struct world *world = c->sender.world;
    struct publisher *p = c->publisher;
    const struct publication *message = publication_at(world, c->all, row);
    const struct message select = amqp_message(AMQP_SELECT);
    const struct message publish = {
        .bytes = amqp_publish_bytes(BODY_BYTES),
        .type = AMQP_PUBLISH,
        .flags = (uint16_t)(AMQP_PERSISTENT | (message->keyed ? AMQP_KEYED : 0) |
                            (message->confirms ? 0 : AMQP_NO_ACK)),
        .amqp = {
            .key = message->key, .write = message->write, .body_bytes = BODY_BYTES, .tag = row}};
    if (message->confirms && p->selected == 0)
        p->selected = tcp_send_more(world, p->connection.socket, c->sender.id, &select);
    if ((message->confirms && p->selected == 0) ||
        !tcp_send(world, p->connection.socket, c->sender.id, &publish))
        return false;
    if (message->confirms) {
        publication_move(c, row, PUBLICATION_SENT);
        return true;
    }
    /* The application considers the message published, so the ledger tracks it while it is in
     * the socket. */
    bool exists = component_at(world, p->connection.to)->kind == KIND_RABBITMQ;
    if (exists) {
        message_tracking_publish(world, raft_root(world, p->connection.to), message->write);
        message_tracking_sent(world, p->connection.socket, MESSAGE_TRACKING_TO_BROKER,
                              message->write);
    }
    publication_end(c, row, exists ? p->connection.to : 0, 0);
    return true;
}

static void amqp_proceed(const struct context *c)
{
    struct publisher *p = c->publisher;
    if (p->waiting.first != 0 && !p->is_open && p->connect_deadline_ns == 0)
        amqp_connect(c);
    while (p->is_open && p->waiting.first != 0 && amqp_publish(c, p->waiting.first)) {
    }
}

static void amqp_receive(const struct context *c, const struct message *message)
{
    struct world *world = c->sender.world;
    struct publisher *p = c->publisher;
    uint32_t id = c->sender.id, socket = p->connection.socket;
    struct message response;
    if (message->type == AMQP_HEARTBEAT) {
        tcp_send(world, socket, id, message);
    } else if (message->type == AMQP_CONFIRM || message->type == AMQP_NACK) {
        uint32_t row = (uint32_t)message->amqp.tag;
        bool confirmed = message->type == AMQP_CONFIRM;
        if (row - 1 < c->all->publications.used &&
            publication_at(world, c->all, row)->write == message->amqp.write &&
            publication_at(world, c->all, row)->state == PUBLICATION_SENT)
            publication_end(c, row, confirmed ? p->connection.to : 0,
                            confirmed ? 0 : REFUSED_ERROR);
    } else if (message->type == AMQP_CHANNEL_OPEN_OK) {
        /* The connection is closed if the broker accepts no data for two heartbeat intervals. */
        tcp_set_option(world, socket, id, TCP_OPTION_USER_TIMEOUT, 2 * message->amqp.tag);
        trace(world, id, TRACE_CONNECTED, p->connection.to, 0);
        p->connect_deadline_ns = p->failures = 0;
        p->is_open = 1;
    } else if (amqp_is(message) && amqp_handshake_reply((enum amqp_type)message->type, &response)) {
        tcp_send(world, socket, id, &response);
    }
}

static void amqp_socket(const struct context *c, uint32_t socket, enum socket_event what)
{
    struct world *world = c->sender.world;
    struct message message = amqp_message(AMQP_HEADER);
    if (what == SOCKET_CONNECTED) {
        c->publisher->connect_deadline_ns = world->now_ns + HANDSHAKE_NS;
        tcp_send(world, socket, c->sender.id, &message);
    }
    while ((what == SOCKET_READABLE || what == SOCKET_CLOSED) &&
           tcp_receive(world, socket, c->sender.id, &message))
        amqp_receive(c, &message);
    if (what == SOCKET_CLOSED)
        tcp_close(world, socket, c->sender.id);
    if (what == SOCKET_CLOSED || what == SOCKET_RESET || what == SOCKET_FAILED)
        amqp_disconnected(c, REFUSED_CONNECT);
}

/* --- The owner's interface -------------------------------------------------------------------- */

static struct context context_of(struct world *world, uint32_t id, struct publishers *all,
                                 struct publisher *p)
{
    return (struct context){sender_default(world, id, &p->producer, records_ended), all, p};
}

static void proceed(const struct context *c)
{
    (c->publisher->is_kafka ? kafka_proceed : amqp_proceed)(c);
}

uint32_t publishers_send(struct world *world, uint32_t id, struct publishers *all,
                         const struct publication *publication)
{
    struct publisher *p = publisher_find(world, all, publication->brokers, publication->is_kafka);
    if (p == NULL) {
        if ((p = vector_push(&world->region, &all->publishers, sizeof *p)) == NULL)
            return 0;
        p->brokers = publication->brokers;
        p->index = all->publishers.count - 1;
        p->is_kafka = publication->is_kafka;
        p->producer.view.cookie = all->cookie + p->index;
        view_begin(world, id, &p->producer.view);
    }
    uint32_t row = rows_take(&world->region, &all->publications, sizeof *publication);
    if (row == 0)
        return 0;
    *publication_at(world, all, row) = *publication;
    publication_at(world, all, row)->since_ns = world->now_ns;
    row_list_put_last(links_of(world, all), &p->waiting, row);
    const struct context c = context_of(world, id, all, p);
    proceed(&c);
    return row;
}

void publishers_abandon(struct world *world, uint32_t id, struct publishers *all, uint32_t row)
{
    struct publication *publication = publication_at(world, all, row);
    const struct context c = context_of(
        world, id, all, publisher_find(world, all, publication->brokers, publication->is_kafka));
    publication->caller = 0;
    if (publication->state == PUBLICATION_WAITING)
        publication_end(&c, row, 0, REFUSED_TIMED_OUT);
}

bool publishers_next(struct world *world, struct publishers *all, struct publication *ended)
{
    for (uint32_t row; (row = all->ended.first) != 0;) {
        *ended = *publication_at(world, all, row);
        if (ended->pending) {
            const struct context c =
                context_of(world, 0, all, publisher_find(world, all, ended->brokers, true));
            publication_move(&c, row, PUBLICATION_SENT);
        } else {
            row_list_take_out(links_of(world, all), &all->ended, row);
            rows_give(&world->region, &all->publications, sizeof *ended, row);
        }
        if (ended->caller != 0)
            return true;
    }
    return false;
}

void publishers_socket(struct world *world, uint32_t id, struct publishers *all, uint32_t index,
                       uint32_t socket, enum socket_event what)
{
    const struct context c = context_of(world, id, all, publisher_at(world, all, index));
    if (c.publisher->is_kafka)
        producer_socket(&c.sender, socket, what);
    else if (socket == c.publisher->connection.socket)
        amqp_socket(&c, socket, what);
    proceed(&c);
}

void publishers_poll(struct world *world, uint32_t id, struct publishers *all)
{
    for (uint32_t i = 0; i < all->publishers.count; i++) {
        struct publisher *p = publisher_at(world, all, i);
        const struct context c = context_of(world, id, all, p);
        if (p->is_kafka) {
            producer_time_out(&c.sender);
            producer_expire_older(&c.sender, all->delivery_ns);
            blocked_expire(&c);
        } else if (p->connect_deadline_ns != 0 && p->connect_deadline_ns <= world->now_ns) {
            if (p->connection.socket != 0)
                tcp_close(world, p->connection.socket, id);
            amqp_disconnected(&c, REFUSED_TIMED_OUT);
        }
        proceed(&c);
    }
}

uint64_t publishers_deadline(const struct world *world, const struct publishers *all)
{
    uint64_t deadline_ns = TIME_NEVER;
    for (uint32_t i = 0; i < all->publishers.count; i++) {
        const struct publisher *p = publisher_at(world, all, i);
        uint64_t due_ns = p->is_kafka ? producer_deadline(world, &p->producer, 0, TIME_NEVER)
                                      : p->connect_deadline_ns;
        if (p->is_kafka && (due_ns <= world->now_ns ||
                            (p->producer.buffered != 0 && due_ns > world->now_ns + POLL_NS)))
            due_ns = world->now_ns + POLL_NS;
        if (p->is_kafka && block_deadline(world, all, p) < due_ns)
            due_ns = block_deadline(world, all, p);
        deadline_ns = due_ns != 0 && due_ns < deadline_ns ? due_ns : deadline_ns;
    }
    return deadline_ns;
}

void publishers_gone(struct world *world, struct publishers *all)
{
    for (uint32_t i = 0; i < all->publishers.count; i++) {
        struct publisher *p = publisher_at(world, all, i);
        const struct context c = context_of(world, 0, all, p);
        publications_fail(&c, &p->waiting, REFUSED_TIMED_OUT);
        publications_fail(&c, &p->sent, REFUSED_TIMED_OUT);
        for (struct producer_record record; producer_discard(world, &p->producer, &record);)
            if (record.tag == 0)
                ledger_end(world, record.write, LEDGER_TIMED_OUT);
        producer_reset(world, &p->producer);
    }
    vector_clear(&world->region, &all->publishers);
    rows_clear(&world->region, &all->publications, sizeof(struct publication));
}
