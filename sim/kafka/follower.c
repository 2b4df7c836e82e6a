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
    partition_set_clear(&peer->untold);
    for (uint32_t place = 0; place < b->replicas.count; place++) {
        const struct replica *r = replica_at(world, b, place);
        if (r->role == REPLICA_FOLLOWS && r->leader == peer->component)
            partition_set_add(&peer->untold, place);
    }
    peer->follows = peer->untold.count;
    peer->counted = 1;
}

/* Keeps only the partitions whose offset or epoch has changed since the last fetch. */
static void drop_unchanged_partitions(const struct world *world, const struct kafka_broker *b,
                                      struct kafka_broker_peer *peer)
{
    PARTITION_SET_EACH(place, &peer->untold)
    {
        const struct replica *r = replica_at(world, b, place);
        if (r->told == replica_end(r) && r->told_epoch == replica_last_epoch(world, r))
            partition_set_drop(&peer->untold, place);
    }
}

void follower_fetch(struct world *world, uint32_t id, uint32_t number)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_peer *peer = kafka_broker_peer_at(world, b, number);
    if (peer->up == 0 || peer->fetches != 0 || peer->fetch_ns > world->now_ns)
        return;
    if (peer->counted == 0)
        collect_followed_partitions(world, b, peer);
    if (peer->follows == 0)
        return;
    if (peer->all == 0)
        drop_unchanged_partitions(world, b, peer);
    struct message fetch = kafka_message(KAFKA_FETCH);
    uint32_t count = peer->untold.count;
    struct kafka_fetch_position *entry =
        count == 0 ? NULL : payload_write(world, &fetch, count * (uint32_t)sizeof *entry);
    if (entry != NULL)
        PARTITION_SET_EACH(place, &peer->untold)
        {
            struct replica *r = replica_at(world, b, place);
            r->told = replica_end(r);
            r->told_epoch = replica_last_epoch(world, r);
            *entry++ = (struct kafka_fetch_position){
                .place = place, .epoch = r->told_epoch, .offset = r->told};
        }
    partition_set_clear(&peer->untold);
    fetch.bytes += 20 * count;
    fetch.flags = peer->all != 0 ? KAFKA_ALL : 0;
    peer->fetches = peers_send(world, id, number, &fetch);
    /* If the send buffer was full, the leader has missed these changes, so the next tick sends a
     * full fetch. */
    peer->all = peer->fetches == 0;
    peer->counted = peer->fetches;
}

/* Returns false if the process has exited. */
static bool append_replicated_records(struct world *world, uint32_t id,
                                      const struct kafka_part *part, const uint32_t *records)
{
    for (uint32_t i = 0; i < part->count; i++) {
        uint32_t write = log_record(world, records[i])->write;
        if (!replica_append(world, id, part->place, records[i], part->epoch))
            return false;
        if (write == 0)
            continue;
        message_tracking_replica(world, write, 1, 1, LOST_CAUSES);
        trace(world, id, TRACE_LOG_COPIED, write, part->offset + i);
    }
    return true;
}

/* Returns false if the process has exited. */
static bool apply_partition_response(struct world *world, uint32_t id,
                                     struct kafka_broker_peer *peer, const struct kafka_part *part,
                                     const uint32_t *records)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, part->place);
    if (r->role != REPLICA_FOLLOWS || r->leader != peer->component)
        return true;
    partition_set_add(&peer->untold, part->place);
    if (part->error == KAFKA_DIVERGING) {
        const struct epoch_start own = replica_epoch_end(world, r, part->epoch);
        replica_cut(world, id, part->place, own.offset < part->offset ? own.offset : part->offset,
                    LOST_BEHIND);
        /* The leader has deleted those records. */
    } else if (part->error == KAFKA_OFFSET_OUT_OF_RANGE) {
        replica_remove(world, id, part->place, LOST_TTL);
        r->start = r->high = part->offset;
    } else if (part->error != KAFKA_OK) {
        r->told = KAFKA_NO_OFFSET;
        peer->fetch_ns = world->now_ns + BACKOFF_NS;
    } else if (part->offset != replica_end(r)) {
        r->told = KAFKA_NO_OFFSET;
    } else {
        if (!append_replicated_records(world, id, part, records))
            return false;
        r->high = part->high < replica_end(r) ? part->high : replica_end(r);
    }
    return true;
}

void follower_handle_response(struct world *world, uint32_t id, uint32_t number,
                              const struct message *what)
{
    struct kafka_broker_peer *peer =
        kafka_broker_peer_at(world, kafka_broker_of(world, id), number);
    uint32_t at = 0;
    peer->fetches = 0;
    while (at < what->payload_bytes) {
        const struct kafka_part *part =
            (const void *)((const unsigned char *)payload_of(world, what) + at);
        at += kafka_part_bytes(part->count);
        if (!apply_partition_response(world, id, peer, part,
                                      (const uint32_t *)(const void *)(part + 1)))
            return;
    }
    follower_fetch(world, id, number);
}
