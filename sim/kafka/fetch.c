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

#define FETCH_MAX_WAIT_NS (500 * MS_NS)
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
                                        const struct kafka_broker_channel *c, uint32_t partition)
{
    const struct kafka_fetch_position *position =
        kafka_broker_fetch_position_at(world, c, partition);
    const struct replica *r =
        partition < b->replicas.count ? replica_at(world, b, partition) : NULL;
    if (position->offset == KAFKA_NO_OFFSET)
        return true;
    if (r == NULL || r->role != REPLICA_LEADER)
        return false;
    if (c->follower == 0)
        return position->offset == r->high_watermark && r->high_watermark >= r->start &&
               !consumer_diverges(world, r, position);
    return position->offset == replica_end(r) && position->epoch == replica_last_epoch(world, r);
}

/* Determines what to return for a partition on which the requester is not caught up. Returns
 * false if there is nothing to return yet. */
static bool prepare_partition_response(const struct world *world, const struct kafka_broker *b,
                                       const struct kafka_broker_channel *c, uint32_t partition,
                                       struct kafka_fetch_result *entry, uint32_t *bytes)
{
    const struct kafka_fetch_position *position =
        kafka_broker_fetch_position_at(world, c, partition);
    const struct replica *r =
        partition < b->replicas.count ? replica_at(world, b, partition) : NULL;
    *entry = (struct kafka_fetch_result){.partition = partition, .offset = position->offset};
    *bytes = 30;
    if (r == NULL || r->role != REPLICA_LEADER) {
        entry->error = KAFKA_NOT_LEADER;
        return true;
    }
    uint64_t end = c->follower != 0 ? replica_end(r) : r->high_watermark;
    const struct epoch_start epoch_end = replica_epoch_end(world, r, position->epoch);
    entry->high_watermark = r->high_watermark;
    bool diverges = c->follower == 0
                        ? consumer_diverges(world, r, position)
                        : epoch_end.epoch != position->epoch || position->offset > epoch_end.offset;
    if (position->offset < r->start || (!diverges && position->offset > replica_end(r))) {
        entry->error = KAFKA_OFFSET_OUT_OF_RANGE;
        entry->offset = r->start;
        return true;
    }
    if (diverges) {
        entry->error = KAFKA_DIVERGING;
        entry->epoch = epoch_end.epoch;
        entry->offset = epoch_end.offset;
        return true;
    }
    for (uint32_t i = r->epochs.count; i-- > 0;) { /* Find the leader epoch of these records. */
        const struct epoch_start *e = vector_at(&world->region, &r->epochs, i);
        entry->epoch = e->epoch;
        if (e->offset <= position->offset)
            break;
        end = e->offset < end ? e->offset : end;
    }
    for (uint64_t at = position->offset; at < end && *bytes < PARTITION_FETCH_MAX_BYTES;
         at++, entry->count++)
        *bytes += log_record(world, replica_record(world, r, at))->bytes;
    return entry->count != 0;
}

/* Writes the changed partitions into the response, up to and including `last`. */
static void write_partition_responses(struct world *world, uint32_t id, uint32_t channel,
                                      struct message *response, uint32_t payload_bytes,
                                      const struct kafka_fetch_result *last)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t peer = c->follower == 0 ? tcp_peer(world, c->socket, id) : 0, bytes, used = 0;
    unsigned char *at = payload_write(world, response, payload_bytes);
    PARTITION_SET_EACH(partition, &c->changed)
    {
        struct kafka_fetch_result entry = *last;
        if (at == NULL || partition > last->partition ||
            (partition < last->partition &&
             !prepare_partition_response(world, b, c, partition, &entry, &bytes)))
            return;
        memcpy(at + used, &entry, sizeof entry);
        uint32_t *records = (uint32_t *)(void *)(at + used + sizeof entry);
        used += kafka_fetch_result_bytes(entry.count);
        for (uint32_t i = 0; i < entry.count; i++) {
            records[i] = replica_record(world, replica_at(world, b, partition), entry.offset + i);
            uint32_t write = c->follower == 0 ? log_record(world, records[i])->write : 0;
            if (write != 0)
                trace(world, id, TRACE_LOG_FETCHED, write, peer);
        }
        if (entry.error == KAFKA_NOT_LEADER &&
            (c->flags & KAFKA_BROKER_CHANNEL_BROKER) != 0) /* The error is reported only once. */
            kafka_broker_fetch_position_at(world, c, partition)->offset = KAFKA_NO_OFFSET;
    }
}

/* Responds to the waiting fetch if there is data or its wait time has expired. */
static void try_complete_fetch(struct world *world, uint32_t id, uint32_t channel)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    struct message response = kafka_message(KAFKA_FETCH_RESPONSE);
    struct kafka_fetch_result last = {0};
    uint32_t payload_bytes = 0, bytes = 0;
    if (!tcp_writable(world, c->socket, id))
        return;
    PARTITION_SET_EACH(partition, &c->changed)
    {
        struct kafka_fetch_result entry;
        if (fetcher_is_caught_up(world, b, c, partition) ||
            !prepare_partition_response(world, b, c, partition, &entry, &bytes)) {
            partition_set_remove(&c->changed, partition);
            continue;
        }
        last = entry;
        payload_bytes += kafka_fetch_result_bytes(entry.count);
        response.bytes += bytes;
        if (response.bytes >= FETCH_RESPONSE_MAX_BYTES)
            break;
    }
    if (payload_bytes == 0 && c->deadline_ns > world->now_ns)
        return;
    if (payload_bytes != 0)
        write_partition_responses(world, id, channel, &response, payload_bytes, &last);
    c = kafka_broker_channel_at(world, b, channel);
    c->flags &= ~(uint32_t)KAFKA_BROKER_CHANNEL_FETCHING;
    tcp_send(world, c->socket, id, &response);
}

static void mark_fetch_partition_changed(const struct world *world, const struct kafka_broker *b,
                                         struct kafka_broker_channel *c, uint32_t partition)
{
    partition_set_add(&c->changed, partition);
    if (c->follower != 0)
        leader_follower_wake(world, b, c, partition);
}

void leader_mark_changed(const struct world *world, const struct kafka_broker *b,
                         uint32_t partition, enum kafka_broker_audience audience)
{
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, i);
        if (partition < c->fetch_positions.count &&
            (audience &
             (c->follower != 0 ? KAFKA_BROKER_FOR_FOLLOWERS : KAFKA_BROKER_FOR_CONSUMERS)) != 0)
            mark_fetch_partition_changed(world, b, c, partition);
    }
}

void leader_complete_fetches(struct world *world, uint32_t id)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    uint32_t changed_partition = b->changed_partition;
    for (uint32_t i = 1; i <= b->channels.count; i++) {
        const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, i);
        if (c->unsent.count != 0)
            kafka_broker_channel_flush(world, id, i);
        if (c->socket == 0 || (c->flags & KAFKA_BROKER_CHANNEL_FETCHING) == 0)
            continue;
        bool is_affected =
            changed_partition == KAFKA_BROKER_MANY_CHANGED ||
            (changed_partition != 0 && changed_partition <= c->fetch_positions.count &&
             kafka_broker_fetch_position_at(world, c, changed_partition - 1)->offset !=
                 KAFKA_NO_OFFSET);
        if (is_affected || c->deadline_ns <= world->now_ns)
            try_complete_fetch(world, id, i);
    }
    kafka_broker_of(world, id)->changed_partition = 0;
}

void leader_fetch(struct world *world, uint32_t id, uint32_t channel, const struct message *message)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    const struct kafka_fetch_position *positions = payload_of(world, message);
    uint32_t count = message->payload_bytes / (uint32_t)sizeof *positions;
    if ((message->flags & KAFKA_FULL_FETCH) != 0)
        leader_follower_wake_all(world, b, c);
    for (uint32_t i = 0; (message->flags & KAFKA_FULL_FETCH) != 0 && i < c->fetch_positions.count;
         i++)
        kafka_broker_fetch_position_at(world, c, i)->offset = KAFKA_NO_OFFSET;
    for (uint32_t i = 0; i < count; i++) {
        const struct kafka_fetch_position position = positions[i];
        while (c->fetch_positions.count <= position.partition) {
            struct kafka_fetch_position *slot =
                vector_push(&world->region, &c->fetch_positions, sizeof *slot);
            if (slot == NULL)
                return;
            *slot = (struct kafka_fetch_position){.partition = c->fetch_positions.count - 1,
                                                  .offset = KAFKA_NO_OFFSET};
        }
        *kafka_broker_fetch_position_at(world, c, position.partition) = position;
        mark_fetch_partition_changed(world, b, c, position.partition);
    }
    c->flags |= KAFKA_BROKER_CHANNEL_FETCHING;
    c->deadline_ns = world->now_ns + FETCH_MAX_WAIT_NS;
    if (c->follower != 0)
        leader_update_follower(world, id, channel);
    c = kafka_broker_channel_at(world, b, channel);
    if (c->socket != 0 && (c->flags & KAFKA_BROKER_CHANNEL_FETCHING) != 0)
        try_complete_fetch(world, id, channel);
}

void leader_list_offsets(struct world *world, uint32_t id, uint32_t channel,
                         const struct message *message)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct replica *r = message->kafka.index < b->replicas.count
                                  ? replica_at(world, b, message->kafka.index)
                                  : NULL;
    struct message response = kafka_message(KAFKA_LIST_OFFSETS_RESPONSE);
    response.kafka.index = message->kafka.index;
    response.kafka.tag = message->kafka.tag;
    response.kafka.epoch = r == NULL ? 0 : r->epoch;
    if (r == NULL || r->role != REPLICA_LEADER)
        response.kafka.error = KAFKA_NOT_LEADER;
    else
        response.kafka.offset = message->kafka.first != 0 ? r->high_watermark : r->start;
    kafka_broker_respond(world, id, channel, kafka_broker_channel_at(world, b, channel)->serial,
                         &response);
}
