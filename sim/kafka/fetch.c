/*
 * Serves fetch requests. A follower or consumer sends the offsets that it wants to read from. The
 * broker responds as soon as there are records, or with nothing after 500 ms (fetch.max.wait.ms,
 * replica.fetch.wait.max.ms).
 *
 * A follower lists only the partitions whose end offset has changed since its last fetch (KIP-227).
 * For each connection, the broker tracks which partitions have changed and examines only those.
 */
#include "sim/kafka/broker.h"
#include "sim/net/payload.h"
#include "sim/net/tcp/tcp.h"

#define WAIT_NS (500 * MS_NS)
#define PARTITION_FETCH_MAX_BYTES                                                                  \
    (1u << 20) /* max.partition.fetch.bytes, replica.fetch.max.bytes */
#define FETCH_RESPONSE_MAX_BYTES (2u << 20)

/* Returns whether the consumer has read records that this log has lost since. The Java consumer
 * asks for the end of its epoch in a separate request after a leader change (KIP-320); here the
 * fetch response carries it. */
static inline bool consumer_diverges(const struct world *world, const struct replica *r,
                                     const struct kafka_fetch_position *position)
{
    return position->epoch != r->epoch && position->epoch != 0 &&
           replica_epoch_end(world, r, position->epoch).offset < position->offset;
}

/* Returns whether the requester does not fetch this partition or is fully caught up on it. */
static inline bool fetcher_is_caught_up(const struct world *world, const struct kafka_broker *b,
                                        const struct kafka_broker_channel *c, uint32_t place)
{
    const struct kafka_fetch_position *position = kafka_broker_fetch_position_at(world, c, place);
    const struct replica *r = place < b->replicas.count ? replica_at(world, b, place) : NULL;
    if (position->offset == KAFKA_NO_OFFSET)
        return true;
    if (r == NULL || r->role != REPLICA_LEADS)
        return false;
    if (c->follower == 0)
        return position->offset == r->high && r->high >= r->start &&
               !consumer_diverges(world, r, position);
    return position->offset == replica_end(r) && position->epoch == replica_last_epoch(world, r);
}

/* Determines what to return for a partition on which the requester is not caught up. Returns
 * false if there is nothing to return yet. */
static bool prepare_partition_response(const struct world *world, const struct kafka_broker *b,
                                       const struct kafka_broker_channel *c, uint32_t place,
                                       struct kafka_part *part, uint32_t *bytes)
{
    const struct kafka_fetch_position *position = kafka_broker_fetch_position_at(world, c, place);
    const struct replica *r = place < b->replicas.count ? replica_at(world, b, place) : NULL;
    *part = (struct kafka_part){.place = place, .offset = position->offset};
    *bytes = 30;
    if (r == NULL || r->role != REPLICA_LEADS) {
        part->error = KAFKA_NOT_LEADER;
        return true;
    }
    uint64_t end = c->follower != 0 ? replica_end(r) : r->high;
    const struct epoch_start same = replica_epoch_end(world, r, position->epoch);
    part->high = r->high;
    bool diverges = c->follower == 0
                        ? consumer_diverges(world, r, position)
                        : same.epoch != position->epoch || position->offset > same.offset;
    if (position->offset < r->start || (!diverges && position->offset > replica_end(r))) {
        part->error = KAFKA_OFFSET_OUT_OF_RANGE;
        part->offset = r->start;
        return true;
    }
    if (diverges) {
        part->error = KAFKA_DIVERGING;
        part->epoch = same.epoch;
        part->offset = same.offset;
        return true;
    }
    for (uint32_t i = r->epochs.count; i-- > 0;) { /* Find the leader epoch of these records. */
        const struct epoch_start *e = vector_at(&world->region, &r->epochs, i);
        part->epoch = e->epoch;
        if (e->offset <= position->offset)
            break;
        end = e->offset < end ? e->offset : end;
    }
    for (uint64_t at = position->offset; at < end && *bytes < PARTITION_FETCH_MAX_BYTES;
         at++, part->count++)
        *bytes += log_record(world, replica_record(world, r, at))->bytes;
    return part->count != 0;
}

/* Writes the changed partitions into the response, up to and including `last`. */
static void write_partition_responses(struct world *world, uint32_t id, uint32_t channel,
                                      struct message *answer, uint32_t room,
                                      const struct kafka_part *last)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t peer = c->follower == 0 ? tcp_peer(world, c->socket, id) : 0, bytes, used = 0;
    unsigned char *at = payload_write(world, answer, room);
    PARTITION_SET_EACH(place, &c->news)
    {
        struct kafka_part part = *last;
        if (at == NULL || place > last->place ||
            (place < last->place && !prepare_partition_response(world, b, c, place, &part, &bytes)))
            return;
        memcpy(at + used, &part, sizeof part);
        uint32_t *records = (uint32_t *)(void *)(at + used + sizeof part);
        used += kafka_part_bytes(part.count);
        for (uint32_t i = 0; i < part.count; i++) {
            records[i] = replica_record(world, replica_at(world, b, place), part.offset + i);
            uint32_t write = c->follower == 0 ? log_record(world, records[i])->write : 0;
            if (write != 0)
                trace(world, id, TRACE_LOG_FETCHED, write, peer);
        }
        if (part.error == KAFKA_NOT_LEADER &&
            (c->flags & KAFKA_BROKER_CHANNEL_BROKER) != 0) /* The error is reported only once. */
            kafka_broker_fetch_position_at(world, c, place)->offset = KAFKA_NO_OFFSET;
    }
}

/* Responds to the waiting fetch if there is data or its wait time has expired. */
static void try_complete_fetch(struct world *world, uint32_t id, uint32_t channel)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    struct message answer = kafka_message(KAFKA_FETCHED);
    struct kafka_part last = {0};
    uint32_t room = 0, bytes = 0;
    if (!tcp_writable(world, c->socket, id))
        return;
    PARTITION_SET_EACH(place, &c->news)
    {
        struct kafka_part part;
        if (fetcher_is_caught_up(world, b, c, place) ||
            !prepare_partition_response(world, b, c, place, &part, &bytes)) {
            partition_set_drop(&c->news, place);
            continue;
        }
        last = part;
        room += kafka_part_bytes(part.count);
        answer.bytes += bytes;
        if (answer.bytes >= FETCH_RESPONSE_MAX_BYTES)
            break;
    }
    if (room == 0 && c->until_ns > world->now_ns)
        return;
    if (room != 0)
        write_partition_responses(world, id, channel, &answer, room, &last);
    c = kafka_broker_channel_at(world, b, channel);
    c->flags &= ~(uint32_t)KAFKA_BROKER_CHANNEL_FETCHES;
    tcp_send(world, c->socket, id, &answer);
}

static void mark_fetch_partition_changed(const struct world *world, const struct kafka_broker *b,
                                         struct kafka_broker_channel *c, uint32_t place)
{
    partition_set_add(&c->news, place);
    if (c->follower != 0)
        leader_follower_wake(world, b, c, place);
}

void leader_changed(const struct world *world, const struct kafka_broker *b, uint32_t place,
                    enum kafka_broker_audience whom)
{
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, i);
        if (place < c->wishes.count &&
            (whom & (c->follower != 0 ? KAFKA_BROKER_FOR_FOLLOWERS : KAFKA_BROKER_FOR_CONSUMERS)) !=
                0)
            mark_fetch_partition_changed(world, b, c, place);
    }
}

void leader_serve(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t news = b->news;
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, i);
        if (c->unsent.count != 0)
            kafka_broker_channel_flush(world, id, i);
        if (c->socket == 0 || (c->flags & KAFKA_BROKER_CHANNEL_FETCHES) == 0)
            continue;
        bool is_affected =
            news == KAFKA_BROKER_NEWS_MANY ||
            (news != 0 && news <= c->wishes.count &&
             kafka_broker_fetch_position_at(world, c, news - 1)->offset != KAFKA_NO_OFFSET);
        if (is_affected || c->until_ns <= world->now_ns)
            try_complete_fetch(world, id, i);
    }
    kafka_broker_of(world, id)->news = 0;
}

void leader_fetch(struct world *world, uint32_t id, uint32_t channel, const struct message *what)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    const struct kafka_fetch_position *wishes = payload_of(world, what);
    uint32_t count = what->payload_bytes / (uint32_t)sizeof *wishes;
    if ((what->flags & KAFKA_ALL) != 0)
        leader_follower_wake_all(world, b, c);
    for (uint32_t i = 0; (what->flags & KAFKA_ALL) != 0 && i < c->wishes.count; i++)
        kafka_broker_fetch_position_at(world, c, i)->offset = KAFKA_NO_OFFSET;
    for (uint32_t i = 0; i < count; i++) {
        const struct kafka_fetch_position position = wishes[i];
        while (c->wishes.count <= position.place) {
            struct kafka_fetch_position *row = vector_push(&world->region, &c->wishes, sizeof *row);
            if (row == NULL)
                return;
            *row = (struct kafka_fetch_position){.place = c->wishes.count - 1,
                                                 .offset = KAFKA_NO_OFFSET};
        }
        *kafka_broker_fetch_position_at(world, c, position.place) = position;
        mark_fetch_partition_changed(world, b, c, position.place);
    }
    c->flags |= KAFKA_BROKER_CHANNEL_FETCHES;
    c->until_ns = world->now_ns + WAIT_NS;
    if (c->follower != 0)
        leader_update_follower(world, id, channel);
    c = kafka_broker_channel_at(world, b, channel);
    if (c->socket != 0 && (c->flags & KAFKA_BROKER_CHANNEL_FETCHES) != 0)
        try_complete_fetch(world, id, channel);
}

void leader_list(struct world *world, uint32_t id, uint32_t channel, const struct message *what)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct replica *r =
        what->kafka.place < b->replicas.count ? replica_at(world, b, what->kafka.place) : NULL;
    struct message answer = kafka_message(KAFKA_OFFSET);
    answer.kafka.place = what->kafka.place;
    answer.kafka.tag = what->kafka.tag;
    answer.kafka.epoch = r == NULL ? 0 : r->epoch;
    if (r == NULL || r->role != REPLICA_LEADS)
        answer.kafka.error = KAFKA_NOT_LEADER;
    else
        answer.kafka.offset = what->kafka.first != 0 ? r->high : r->start;
    kafka_broker_respond(world, id, channel, kafka_broker_channel_at(world, b, channel)->serial,
                         &answer);
}
