/*
 * Replicates partitions as a follower, with one fetch at a time to each leader.
 *
 * If the leader's log has diverged, the leader reports the offset up to which both logs may match,
 * and the follower truncates its own log there (KIP-101, KIP-595).
 */
#include "sim/engine/hot.h"
#include "sim/kafka/broker.h"
#include "sim/net/payload.h"

#define BACKOFF_NS (100 * MS_NS) /* after an error; replica.fetch.backoff.ms is 1 s */

/* Recomputes which partitions this broker follows from the peer. This is needed after a role or
 * log changes, and on a new connection. */
COLD static void collect_followed_partitions(const struct world *world,
                                             const struct kafka_broker *b,
                                             struct kafka_broker_peer *peer)
{
    partition_set_clear(&peer->unreported);
    for (uint32_t partition = 0; partition < b->replicas.count; partition++) {
        const struct replica *r = replica_at(world, b, partition);
        if (r->role == REPLICA_FOLLOWER && r->leader == peer->component)
            partition_set_add(&peer->unreported, partition);
    }
    peer->followed_count = peer->unreported.count;
    peer->is_follow_set_valid = 1;
}

/* Keeps only the partitions whose offset or epoch has changed since the last fetch. */
static void drop_unchanged_partitions(const struct world *world, const struct kafka_broker *b,
                                      struct kafka_broker_peer *peer)
{
    PARTITION_SET_EACH(partition, &peer->unreported)
    {
        const struct replica *r = replica_at(world, b, partition);
        if (r->fetch_offset == replica_end(r) && r->fetch_epoch == replica_last_epoch(world, r))
            partition_set_remove(&peer->unreported, partition);
    }
}

void follower_fetch(struct world *world, uint32_t id, uint32_t number)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_peer *peer = kafka_broker_peer_at(world, b, number);
    if (peer->up == 0 || peer->is_fetching != 0 || peer->next_fetch_ns > world->now_ns)
        return;
    if (peer->is_follow_set_valid == 0)
        collect_followed_partitions(world, b, peer);
    if (peer->followed_count == 0)
        return;
    if (peer->needs_full_fetch == 0)
        drop_unchanged_partitions(world, b, peer);
    struct message fetch = kafka_message(KAFKA_FETCH);
    uint32_t count = peer->unreported.count;
    struct kafka_fetch_position *entry =
        count == 0 ? NULL : payload_write(world, &fetch, count * (uint32_t)sizeof *entry);
    if (entry != NULL)
        PARTITION_SET_EACH(partition, &peer->unreported)
        {
            struct replica *r = replica_at(world, b, partition);
            r->fetch_offset = replica_end(r);
            r->fetch_epoch = replica_last_epoch(world, r);
            *entry++ = (struct kafka_fetch_position){
                .partition = partition, .epoch = r->fetch_epoch, .offset = r->fetch_offset};
        }
    partition_set_clear(&peer->unreported);
    fetch.bytes += 20 * count;
    fetch.flags = peer->needs_full_fetch != 0 ? KAFKA_FULL_FETCH : 0;
    peer->is_fetching = peers_send(world, id, number, &fetch);
    /* If the send buffer was full, the leader has missed these changes, so the next tick sends a
     * full fetch. */
    peer->needs_full_fetch = peer->is_fetching == 0;
    peer->is_follow_set_valid = peer->is_fetching;
}

/* Returns false if the process has exited. */
static bool append_replicated_records(struct world *world, uint32_t id,
                                      const struct kafka_fetch_result *result,
                                      const uint32_t *records)
{
    for (uint32_t i = 0; i < result->count; i++) {
        uint32_t write = log_record(world, records[i])->write;
        if (!replica_append(world, id, result->partition, records[i], result->epoch))
            return false;
        if (write == 0)
            continue;
        message_tracking_adjust_copies(world, write, 1, 1, LOST_CAUSES);
        trace(world, id, TRACE_LOG_COPIED, write, result->offset + i);
    }
    return true;
}

/* Returns false if the process has exited. */
static bool apply_partition_response(struct world *world, uint32_t id,
                                     struct kafka_broker_peer *peer,
                                     const struct kafka_fetch_result *result,
                                     const uint32_t *records)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, result->partition);
    if (r->role != REPLICA_FOLLOWER || r->leader != peer->component)
        return true;
    partition_set_add(&peer->unreported, result->partition);
    if (result->error == KAFKA_DIVERGING) {
        const struct epoch_start local_end = replica_epoch_end(world, r, result->epoch);
        replica_truncate(world, id, result->partition,
                         local_end.offset < result->offset ? local_end.offset : result->offset,
                         LOST_BEHIND);
        /* The leader has deleted those records. */
    } else if (result->error == KAFKA_OFFSET_OUT_OF_RANGE) {
        replica_remove(world, id, result->partition, LOST_TTL);
        r->start = r->high_watermark = result->offset;
    } else if (result->error != KAFKA_OK) {
        r->fetch_offset = KAFKA_NO_OFFSET;
        peer->next_fetch_ns = world->now_ns + BACKOFF_NS;
    } else if (result->offset != replica_end(r)) {
        r->fetch_offset = KAFKA_NO_OFFSET;
    } else {
        if (!append_replicated_records(world, id, result, records))
            return false;
        r->high_watermark =
            result->high_watermark < replica_end(r) ? result->high_watermark : replica_end(r);
    }
    return true;
}

void follower_handle_response(struct world *world, uint32_t id, uint32_t number,
                              const struct message *message)
{
    struct kafka_broker_peer *peer =
        kafka_broker_peer_at(world, kafka_broker_of(world, id), number);
    uint32_t at = 0;
    peer->is_fetching = 0;
    while (at < message->payload_bytes) {
        const struct kafka_fetch_result *result =
            (const void *)((const unsigned char *)payload_of(world, message) + at);
        at += kafka_fetch_result_bytes(result->count);
        if (!apply_partition_response(world, id, peer, result,
                                      (const uint32_t *)(const void *)(result + 1)))
            return;
    }
    follower_fetch(world, id, number);
}
