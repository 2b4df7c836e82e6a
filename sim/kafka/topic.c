/* Writes to a Kafka topic and reads all of its partitions without a consumer group. See topic.h. */
#include "sim/kafka/topic.h"

#include "sim/kafka/shared.h"
#include "sim/net/payload.h"
#include "sim/net/bus_message.h"
#include "sim/net/tcp/tcp.h"

#define ASSUME_TRUNCATED_NS                                                                        \
    (5 * SECOND_NS) /* A record that is not readable by then was truncated. */

void topic_begin(struct world *world, uint32_t id, struct topic_link *link, bool is_consumer)
{
    link->is_consumer = is_consumer;
    view_begin(world, id, &link->producer.view);
}

/* --- Records that the reader has yet to fetch ------------------------------------------------- */

static struct topic_pending_record *pending_record_at(const struct world *world,
                                                      const struct topic_link *link, uint32_t i)
{
    return vector_at(&world->region, &link->pending, i);
}

void topic_expect_record(struct world *world, struct topic_link *reader,
                         const struct topic_pending_record *pending)
{
    const struct fetcher_partition *state =
        fetcher_partition(world, &reader->fetcher, pending->partition);
    if (state == NULL || state->next_offset >= pending->end_offset)
        return;
    struct topic_pending_record *entry =
        vector_push(&world->region, &reader->pending, sizeof *entry);
    if (entry == NULL)
        return;
    *entry = *pending;
    bus_message_hold(world, log_record(world, pending->record)->chat_message);
}

/* Releases the partition's records that the reader has passed, or that were acknowledged before
 * `time_ns`. */
static void release_pending_records(struct world *world, struct topic_link *link,
                                    uint32_t partition, uint64_t time_ns)
{
    uint64_t next = fetcher_partition(world, &link->fetcher, partition)->next_offset;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < link->pending.count; i++) {
        const struct topic_pending_record entry = *pending_record_at(world, link, i);
        if (entry.partition == partition && (entry.end_offset <= next || entry.acked_ns < time_ns))
            bus_message_drop(world, log_record(world, entry.record)->chat_message);
        else
            *pending_record_at(world, link, kept++) = entry;
    }
    for (uint32_t i = kept; i < link->pending.count; i++)
        *pending_record_at(world, link, i) = (struct topic_pending_record){0};
    link->pending.count = kept;
}

static void topic_discard(struct world *world, struct topic_link *link, enum missed reason)
{
    for (struct producer_record record; producer_discard(world, &link->producer, &record);) {
        bus_message_fails(world, record.chat_message, reason);
        bus_message_drop(world, record.chat_message);
    }
}

void topic_reset(struct world *world, struct topic_link *link)
{
    topic_discard(world, link, MISSED_SERVER);
    for (uint32_t i = 0; i < link->pending.count; i++)
        bus_message_drop(
            world, log_record(world, pending_record_at(world, link, i)->record)->chat_message);
    vector_clear(&world->region, &link->pending);
    ref chat_message;
    while (topic_read(world, link, &chat_message))
        if (chat_message != 0)
            bus_message_drop(world, chat_message);
    producer_reset(world, &link->producer);
    fetcher_reset(world, &link->fetcher);
    vector_clear(&world->region, &link->records);
    link->next_unread = link->is_consumer = 0;
}

void topic_end(struct world *world, uint32_t id, struct topic_link *link)
{
    for (uint32_t i = 0; i < link->producer.view.links.count; i++) {
        const struct view_link *connection =
            vector_at(&world->region, &link->producer.view.links, i);
        if (connection->socket != 0)
            tcp_close(world, connection->socket, id);
    }
    topic_discard(world, link, MISSED_BUS);
    topic_reset(world, link);
}

/* --- Reading ---------------------------------------------------------------------------------- */

static bool has_read_all(const struct topic_link *link)
{
    return link->next_unread == link->records.count;
}

static void handle_broker_disconnect(struct world *world, struct topic_link *link, uint32_t broker)
{
    fetcher_on_disconnect(world, &link->fetcher, broker);
    fetcher_retry_position_lookups(world, &link->fetcher, &link->producer.view);
    producer_on_disconnect(world, &link->producer, broker);
}

void topic_poll(struct world *world, uint32_t id, struct topic_link *link,
                const char *bootstrap_brokers)
{
    for (uint32_t broker; (broker = view_close_timed_out(world, id, &link->producer.view)) != 0;)
        handle_broker_disconnect(world, link, broker);
    view_refresh_metadata(world, id, &link->producer.view, bootstrap_brokers);
    fetcher_assign(world, &link->fetcher, 1, view_partitions(&link->producer.view));
    if (link->is_consumer != 0)
        fetcher_send_requests(world, id, &link->fetcher, &link->producer.view,
                              FETCHER_LATEST | (has_read_all(link) ? FETCHER_FETCH_RECORDS : 0));
}

bool topic_is_ready(const struct world *world, const struct topic_link *link)
{
    for (uint32_t partition = 1; partition <= link->fetcher.partitions.count; partition++)
        if (fetcher_partition(world, &link->fetcher, partition)->position != POSITION_KNOWN)
            return false;
    return link->fetcher.partitions.count != 0;
}

static void accept_fetched_partition(struct world *world, struct topic_link *link,
                                     const struct kafka_fetch_result *result,
                                     const uint32_t *records)
{
    struct fetcher_partition *state = fetcher_partition(world, &link->fetcher, result->partition);
    if (state == NULL)
        return;
    if (fetcher_accept(world, state, &link->producer.view, result))
        for (uint32_t i = 0; i < result->count; i++, state->next_offset++) {
            uint32_t *entry = vector_push(&world->region, &link->records, sizeof *entry);
            if (entry == NULL)
                return;
            *entry = records[i];
            ref chat_message = log_record(world, records[i])->chat_message;
            if (chat_message != 0)
                bus_message_hold(world, chat_message);
        }
    fetcher_update_partition(world, &link->fetcher, &link->producer.view, result->partition);
}

static void topic_handle_fetch_response(struct world *world, struct topic_link *link, uint32_t from,
                                        const struct message *response)
{
    for (uint32_t at = 0; at < response->payload_bytes;) {
        const struct kafka_fetch_result *result =
            (const void *)((const unsigned char *)payload_of(world, response) + at);
        at += kafka_fetch_result_bytes(result->count);
        accept_fetched_partition(world, link, result, (const uint32_t *)(const void *)(result + 1));
        if (fetcher_partition(world, &link->fetcher, result->partition) != NULL)
            release_pending_records(world, link, result->partition, 0);
    }
    const struct partition_set *in_flight =
        fetcher_in_flight_partitions(world, &link->fetcher, from);
    /* The reader is fully caught up. */
    bool is_caught_up = response->payload_bytes == 0 && world->now_ns > ASSUME_TRUNCATED_NS;
    if (is_caught_up && in_flight != NULL && link->pending.count != 0)
        PARTITION_SET_EACH(partition, in_flight)
    release_pending_records(world, link, partition, world->now_ns - ASSUME_TRUNCATED_NS);
    fetcher_on_response(world, &link->fetcher, from);
}

static void topic_handle_offset_response(struct world *world, struct topic_link *link,
                                         const struct message *response)
{
    struct fetcher_partition *state =
        fetcher_partition(world, &link->fetcher, response->kafka.index);
    if (state == NULL || state->position != POSITION_REQUESTED)
        return;
    state->position = response->kafka.error == KAFKA_OK ? POSITION_KNOWN : POSITION_UNKNOWN;
    state->next_offset = response->kafka.offset;
    state->epoch = response->kafka.epoch;
    fetcher_update_partition(world, &link->fetcher, &link->producer.view, response->kafka.index);
    if (state->position == POSITION_UNKNOWN)
        view_mark_stale(world, &link->producer.view);
}

bool topic_read(struct world *world, struct topic_link *link, ref *chat_message)
{
    if (has_read_all(link))
        return false;
    const uint32_t *entry = vector_at(&world->region, &link->records, link->next_unread++);
    *chat_message = log_record(world, *entry)->chat_message;
    if (has_read_all(link)) { /* Keep the storage for reuse. */
        memset(vector_at(&world->region, &link->records, 0), 0,
               (size_t)link->records.count * link->records.item_bytes);
        link->records.count = link->next_unread = 0;
    }
    return true;
}

uint64_t topic_payloads(const struct world *world, const struct topic_link *link)
{
    uint64_t count = (uint64_t)link->pending.count + link->producer.buffered;
    for (uint32_t i = link->next_unread; i < link->records.count; i++)
        count += log_record(world, *(uint32_t *)vector_at(&world->region, &link->records, i))
                     ->chat_message != 0;
    return count;
}

/* --- Writing ---------------------------------------------------------------------------------- */

bool topic_accepts_message(struct world *world, uint32_t id, ref chat_message)
{
    const struct bus_message *p = bus_message_at(world, chat_message);
    return producing_check_record_size(world, id, p->room.first, p->body_bytes,
                                       PRODUCING_REQUEST_BYTES);
}

/* --- Sockets ---------------------------------------------------------------------------------- */

bool topic_on_socket(struct world *world, uint32_t id, struct topic_link *link, uint32_t socket,
                     enum socket_event event)
{
    uint32_t broker = 0;
    enum view_event result =
        view_on_socket(world, id, &link->producer.view, socket, event, &broker);
    if (result == VIEW_DOWN)
        handle_broker_disconnect(world, link, broker);
    return broker != 0;
}

void topic_receive(const struct sender *sender, struct topic_link *link, uint32_t socket)
{
    struct world *world = sender->world;
    uint32_t broker = tcp_peer(world, socket, sender->id);
    struct message response;
    while (view_socket_to(world, &link->producer.view, broker) == socket &&
           view_receive(world, sender->id, &link->producer.view, broker, &response)) {
        if (response.type == KAFKA_FETCH_RESPONSE)
            topic_handle_fetch_response(world, link, broker, &response);
        else if (response.type == KAFKA_LIST_OFFSETS_RESPONSE)
            topic_handle_offset_response(world, link, &response);
        if (response.type != KAFKA_PRODUCE_RESPONSE)
            continue;
        producer_handle_response(sender, broker, &response);
        producer_flush(sender);
    }
}
