/*
 * Uses Kafka as the bus of chat servers. Each server publishes to the topic and reads all of its
 * partitions.
 */
#include "sim/kafka/broker.h"
#include "sim/net/bus_message.h"
#include "sim/server/server_state.h"

#define TICK_NS (100 * MS_NS)

bool bus_is_topic(const struct world *world, const char *names)
{
    uint32_t first = component_named(world, names, 0);
    return first != 0 && component_at(world, first)->kind == KIND_KAFKA;
}

static const char *topic_names(const struct world *world, uint32_t id)
{
    return server_of(world, id)->topic.is_consumer != 0 ? subscription_names(world, id)
                                                        : bus_names(world, id);
}

static void schedule_tick(struct world *world, uint32_t id)
{
    static const struct payload empty_payload;
    server_of(world, id)->topic_event =
        world_after(world, TICK_NS, id, SERVER_EVENT_TOPIC, &empty_payload);
}

/* The subscription is active once the position in every partition is known, because no later
 * message can be missed. */
void bus_topic_poll(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    const char *names = topic_names(world, id);
    topic_poll(world, id, &server->topic, names);
    if (server->topic.is_consumer != 0 && server->subscription.state != SUBSCRIPTION_ACTIVE &&
        topic_is_ready(world, &server->topic))
        subscription_established(world, id, component_named(world, names, 0));
}

/* Records that every server that reads the topic is due to receive the message. */
static void expect_delivery_to_readers(struct world *world, uint32_t id,
                                       const struct topic_pending_record *record)
{
    uint32_t root = kafka_broker_root(world, component_named(world, topic_names(world, id), 0));
    for (uint32_t other = 0; (other = component_next(world, other, KIND_SERVER)) != 0;) {
        uint32_t subscribed = component_named(world, subscription_names(world, other), 0);
        struct server *server = server_of(world, other);
        if (server->subscription.state == SUBSCRIPTION_ACTIVE && server->topic.is_consumer != 0 &&
            subscribed != 0 && kafka_broker_root(world, subscribed) == root)
            topic_expect_record(world, &server->topic, record);
    }
}

static void on_records_completed(const struct sender *sender, struct producer_result *result)
{
    struct world *world = sender->world;
    uint32_t index = result->first;
    for (struct producer_record record; producer_pop(sender, result, &record); index++) {
        if (result->error != 0)
            bus_message_fails(world, record.chat_message, MISSED_BUS);
        else
            expect_delivery_to_readers(world, sender->id,
                                       &(struct topic_pending_record){index, record.partition,
                                                                      result->end_offset,
                                                                      world->now_ns});
        bus_message_drop(world, record.chat_message);
    }
}

static struct sender sender_of(struct world *world, uint32_t id)
{
    return sender_default(world, id, &server_of(world, id)->topic.producer, on_records_completed);
}

static void flush(struct world *world, uint32_t id)
{
    const struct sender sender = sender_of(world, id);
    producer_expire_older(&sender, parameter_get(world, id, SERVER_DELIVERY_TIMEOUT) * MS_NS);
    producer_flush(&sender);
}

void bus_topic_begin(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    if (server->topic_event != 0) {
        world_cancel(world, server->topic_event);
        topic_end(world, id, &server->topic);
    }
    server->topic_event = 0;
    const bool consumes = bus_is_topic(world, subscription_names(world, id));
    if (!component_at(world, id)->up || !(consumes || bus_is_topic(world, bus_names(world, id))))
        return;
    topic_begin(world, id, &server->topic, consumes);
    schedule_tick(world, id);
    bus_topic_poll(world, id);
}

void bus_topic_due(struct world *world, uint32_t id)
{
    schedule_tick(world, id);
    if (server_stands(world, id))
        return;
    bus_topic_poll(world, id);
    flush(world, id);
}

void bus_topic_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event)
{
    struct server *server = server_of(world, id);
    const struct sender sender = sender_of(world, id);
    if (server->topic_event == 0 || !topic_on_socket(world, id, &server->topic, socket, event))
        return;
    if (event == SOCKET_READABLE)
        topic_receive(&sender, &server->topic, socket);
    bus_topic_poll(world, id);
    if (event != SOCKET_READABLE)
        flush(world, id);
}

/* Returns false if send() would block, for metadata or for space in the buffer. */
static bool buffer_message(struct world *world, uint32_t id, ref message)
{
    const struct sender sender = sender_of(world, id);
    const struct producer_record record = {.value_bytes =
                                               bus_message_at(world, message)->body_bytes,
                                           .keyed = 1,
                                           .chat_message = message,
                                           .key = bus_message_at(world, message)->room.first,
                                           .since_ns = world->now_ns};
    if (view_partitions(&sender.producer->view) == 0 ||
        !producer_has_room(sender.producer, record.value_bytes))
        return false;
    bus_message_hold(world, message);
    producer_send(&sender, &record);
    producer_flush(&sender);
    return true;
}

/* The job is done once the producer has buffered its message. */
bool bus_topic_settle(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    const struct job *j = job_at(world, server, server->publishing.jobs.first);
    struct call_result result;
    if (!bus_is_topic(world, bus_names(world, id))) { /* `set` has replaced the bus. */
        call_cancel(world, id, j->call);
        bus_publish_job(world, id, job_pop(world, server, &server->publishing));
        return true;
    }
    bool fits = topic_accepts_message(world, id, j->post);
    if (fits && (server->topic_event == 0 || !buffer_message(world, id, j->post)))
        return false;
    server_target(world, id, POOL_BUS)->sent += fits;
    job_pop(world, server, &server->publishing);
    call_finish(world, id, j->call, fits ? 0 : REFUSED_ERROR, &result);
    job_at(world, server, result.caller)->call = 0;
    work_back(world, id, result.caller, fits ? 200 : server_failure_status(world, id, 502));
    return true;
}

/* A job that is still queued has timed out. It is nearly always the first, because all jobs have
 * the same timeout. */
void bus_topic_leave(struct world *world, uint32_t id, uint32_t job)
{
    struct server *server = server_of(world, id);
    bool is_first = server->publishing.jobs.first == job;
    for (uint32_t count = is_first ? 1 : server->publishing.count; count > 0; count--) {
        uint32_t other = job_pop(world, server, &server->publishing);
        if (other != job)
            job_push(world, server, &server->publishing, other);
        else
            producing_log_blocked_send(world, id,
                                       view_partitions(&server->topic.producer.view) != 0,
                                       server_target(world, id, POOL_BUS)->settings.timeout_ns);
    }
}

void bus_topic_end(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    world_cancel_timer(world, &server->topic_event);
    server->publishing = (struct job_queue){0};
    topic_reset(world, &server->topic);
}
