/* Writes to a Kafka topic and reads all of its partitions without a consumer group. See topic.h. */
#include "sim/kafka/topic.h"

#include "sim/kafka/shared.h"
#include "sim/net/payload.h"
#include "sim/net/bus_message.h"
#include "sim/net/tcp/tcp.h"

#define LOST_NS (5 * SECOND_NS) /* A record that is not readable by then was truncated. */

void topic_begin(struct world *world, uint32_t id, struct topic_link *link, bool reads)
{
    link->reads = reads;
    view_begin(world, id, &link->producer.view);
}

/* --- Records that the reader has yet to fetch ------------------------------------------------- */

static struct topic_owed *owed_at(const struct world *world, const struct topic_link *link,
                                  uint32_t i)
{
    return vector_at(&world->region, &link->owed, i);
}

void topic_expect_record(struct world *world, struct topic_link *reader,
                         const struct topic_owed *what)
{
    const struct fetcher_part *part = fetcher_part(world, &reader->fetcher, what->place);
    if (part == NULL || part->next >= what->end)
        return;
    struct topic_owed *row = vector_push(&world->region, &reader->owed, sizeof *row);
    if (row == NULL)
        return;
    *row = *what;
    bus_message_hold(world, log_record(world, what->record)->post);
}

/* Releases the partition's records that the reader has passed, or that were acknowledged before
 * `time_ns`. */
static void owed_release(struct world *world, struct topic_link *link, uint32_t place,
                         uint64_t time_ns)
{
    uint64_t next = fetcher_part(world, &link->fetcher, place)->next;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < link->owed.count; i++) {
        const struct topic_owed row = *owed_at(world, link, i);
        if (row.place == place && (row.end <= next || row.acked_ns < time_ns))
            bus_message_drop(world, log_record(world, row.record)->post);
        else
            *owed_at(world, link, kept++) = row;
    }
    for (uint32_t i = kept; i < link->owed.count; i++)
        *owed_at(world, link, i) = (struct topic_owed){0};
    link->owed.count = kept;
}

static void topic_discard(struct world *world, struct topic_link *link, enum missed why)
{
    for (struct producer_record record; producer_discard(world, &link->producer, &record);) {
        bus_message_fails(world, record.post, why);
        bus_message_drop(world, record.post);
    }
}

void topic_forget(struct world *world, struct topic_link *link)
{
    topic_discard(world, link, MISSED_SERVER);
    for (uint32_t i = 0; i < link->owed.count; i++)
        bus_message_drop(world, log_record(world, owed_at(world, link, i)->record)->post);
    vector_clear(&world->region, &link->owed);
    ref post;
    while (topic_read(world, link, &post))
        if (post != 0)
            bus_message_drop(world, post);
    producer_reset(world, &link->producer);
    fetcher_reset(world, &link->fetcher);
    vector_clear(&world->region, &link->records);
    link->first = link->reads = 0;
}

void topic_end(struct world *world, uint32_t id, struct topic_link *link)
{
    for (uint32_t i = 0; i < link->producer.view.links.count; i++) {
        const struct view_link *one = vector_at(&world->region, &link->producer.view.links, i);
        if (one->socket != 0)
            tcp_close(world, one->socket, id);
    }
    topic_discard(world, link, MISSED_BUS);
    topic_forget(world, link);
}

/* --- Reading ---------------------------------------------------------------------------------- */

static bool has_read_all(const struct topic_link *link)
{
    return link->first == link->records.count;
}

static void broker_lost(struct world *world, struct topic_link *link, uint32_t broker)
{
    fetcher_disconnected(world, &link->fetcher, broker);
    fetcher_retry_position_lookups(world, &link->fetcher, &link->producer.view);
    producer_disconnected(world, &link->producer, broker);
}

void topic_poll(struct world *world, uint32_t id, struct topic_link *link, const char *names)
{
    for (uint32_t broker; (broker = view_close_timed_out(world, id, &link->producer.view)) != 0;)
        broker_lost(world, link, broker);
    view_refresh_metadata(world, id, &link->producer.view, names);
    fetcher_assign(world, &link->fetcher, 1, view_partitions(&link->producer.view));
    if (link->reads != 0)
        fetcher_send_requests(world, id, &link->fetcher, &link->producer.view,
                              FETCHER_LATEST | (has_read_all(link) ? FETCHER_FETCHES : 0));
}

bool topic_is_ready(const struct world *world, const struct topic_link *link)
{
    for (uint32_t place = 1; place <= link->fetcher.parts.count; place++)
        if (fetcher_part(world, &link->fetcher, place)->position != POSITION_KNOWN)
            return false;
    return link->fetcher.parts.count != 0;
}

static void part_fetched(struct world *world, struct topic_link *link, const struct kafka_part *got,
                         const uint32_t *records)
{
    struct fetcher_part *part = fetcher_part(world, &link->fetcher, got->place);
    if (part == NULL)
        return;
    if (fetcher_accept(world, part, &link->producer.view, got))
        for (uint32_t i = 0; i < got->count; i++, part->next++) {
            uint32_t *row = vector_push(&world->region, &link->records, sizeof *row);
            if (row == NULL)
                return;
            *row = records[i];
            ref post = log_record(world, records[i])->post;
            if (post != 0)
                bus_message_hold(world, post);
        }
    fetcher_changed(world, &link->fetcher, &link->producer.view, got->place);
}

static void topic_handle_fetch_response(struct world *world, struct topic_link *link, uint32_t from,
                                        const struct message *what)
{
    for (uint32_t at = 0; at < what->payload_bytes;) {
        const struct kafka_part *got =
            (const void *)((const unsigned char *)payload_of(world, what) + at);
        at += kafka_part_bytes(got->count);
        part_fetched(world, link, got, (const uint32_t *)(const void *)(got + 1));
        if (fetcher_part(world, &link->fetcher, got->place) != NULL)
            owed_release(world, link, got->place, 0);
    }
    const struct partition_set *asked = fetcher_in_flight_partitions(world, &link->fetcher, from);
    /* The reader is fully caught up. */
    bool is_caught_up = what->payload_bytes == 0 && world->now_ns > LOST_NS;
    if (is_caught_up && asked != NULL && link->owed.count != 0)
        PARTITION_SET_EACH(place, asked)
    owed_release(world, link, place, world->now_ns - LOST_NS);
    fetcher_answered(world, &link->fetcher, from);
}

static void topic_handle_offset_response(struct world *world, struct topic_link *link,
                                         const struct message *what)
{
    struct fetcher_part *part = fetcher_part(world, &link->fetcher, what->kafka.place);
    if (part == NULL || part->position != POSITION_ASKED)
        return;
    part->position = what->kafka.error == KAFKA_OK ? POSITION_KNOWN : POSITION_UNKNOWN;
    part->next = what->kafka.offset;
    part->epoch = what->kafka.epoch;
    fetcher_changed(world, &link->fetcher, &link->producer.view, what->kafka.place);
    if (part->position == POSITION_UNKNOWN)
        view_mark_stale(world, &link->producer.view);
}

bool topic_read(struct world *world, struct topic_link *link, ref *post)
{
    if (has_read_all(link))
        return false;
    const uint32_t *row = vector_at(&world->region, &link->records, link->first++);
    *post = log_record(world, *row)->post;
    if (has_read_all(link)) { /* Keep the storage for reuse. */
        memset(vector_at(&world->region, &link->records, 0), 0,
               (size_t)link->records.count * link->records.item_bytes);
        link->records.count = link->first = 0;
    }
    return true;
}

uint64_t topic_payloads(const struct world *world, const struct topic_link *link)
{
    uint64_t count = (uint64_t)link->owed.count + link->producer.buffered;
    for (uint32_t i = link->first; i < link->records.count; i++)
        count +=
            log_record(world, *(uint32_t *)vector_at(&world->region, &link->records, i))->post != 0;
    return count;
}

/* --- Writing ---------------------------------------------------------------------------------- */

bool topic_accepts_message(struct world *world, uint32_t id, ref post)
{
    const struct bus_message *p = bus_message_at(world, post);
    return producing_check_record_size(world, id, p->room.first, p->body, PRODUCING_REQUEST_BYTES);
}

/* --- Sockets ---------------------------------------------------------------------------------- */

bool topic_socket(struct world *world, uint32_t id, struct topic_link *link, uint32_t socket,
                  enum socket_event what)
{
    uint32_t broker = 0;
    enum view_news news = view_socket(world, id, &link->producer.view, socket, what, &broker);
    if (news == VIEW_DOWN)
        broker_lost(world, link, broker);
    return broker != 0;
}

void topic_receive(const struct sender *sender, struct topic_link *link, uint32_t socket)
{
    struct world *world = sender->world;
    uint32_t broker = tcp_peer(world, socket, sender->id);
    struct message what;
    while (view_socket_to(world, &link->producer.view, broker) == socket &&
           view_receive(world, sender->id, &link->producer.view, broker, &what)) {
        if (what.type == KAFKA_FETCHED)
            topic_handle_fetch_response(world, link, broker, &what);
        else if (what.type == KAFKA_OFFSET)
            topic_handle_offset_response(world, link, &what);
        if (what.type != KAFKA_PRODUCED)
            continue;
        producer_response(sender, broker, &what);
        producer_flush(sender);
    }
}
