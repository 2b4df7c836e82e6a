/*
 * The partition leader, which appends produced records and maintains the ISR and the high
 * watermark.
 *
 * The high watermark is the end offset of the slowest in-sync replica. Consumers read up to it, and
 * acks=all writes are acknowledged up to it (kafka.acks.1, kafka.visible.1). It does not advance
 * while the ISR is smaller than min.insync.replicas (kafka.min-insync.1).
 */
#include "sim/engine/hot.h"
#include "sim/kafka/broker.h"

#define ISR_RETRY_NS SECOND_NS

static struct kafka_broker_follower *follower_at(const struct world *world, const struct replica *r,
                                                 uint32_t node)
{
    return node > r->followers.count ? NULL : vector_at(&world->region, &r->followers, node - 1);
}

/* Returns whether the bit set has at least `count` members. */
static bool has_at_least(uint32_t set, uint64_t count)
{
    for (; set != 0 && count != 0; count--)
        set &= set - 1;
    return count == 0;
}

/* Returns whether the ISR has min.insync.replicas members, or contains all replicas. */
static bool isr_meets_minimum(const struct world *world, uint32_t id, uint32_t partition,
                              const struct replica *r)
{
    if (has_at_least(r->isr,
                     partition == 0 ? 1 : parameter_get(world, id, KAFKA_BROKER_MIN_INSYNC)))
        return true;
    uint32_t replica_set =
        kafka_partition_state_at(world, kafka_broker_of(world, id)->committed_version, partition)
            ->replicas;
    return has_at_least(r->isr, (uint64_t)__builtin_popcount(replica_set));
}

/* --- Delayed responses ------------------------------------------------------------------------ */

static void send_leader_response(struct world *world, uint32_t id, uint32_t partition,
                                 const struct kafka_delayed_response *delayed,
                                 enum kafka_error error)
{
    struct message response = kafka_message((enum kafka_type)delayed->type);
    response.kafka.index = partition;
    response.kafka.tag = delayed->tag;
    response.kafka.epoch = delayed->batch_serial;
    response.kafka.offset = delayed->end;
    response.kafka.error = (uint32_t)error;
    kafka_broker_respond(world, id, delayed->channel, delayed->serial, &response);
}

/* Sends all delayed responses up to offset `end`. */
static void complete_delayed_responses(struct world *world, uint32_t id, uint32_t partition,
                                       uint64_t end, enum kafka_error error)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
    while (r->first_delayed < r->delayed_responses.count) {
        const struct kafka_delayed_response delayed = *(struct kafka_delayed_response *)vector_at(
            &world->region, &r->delayed_responses, r->first_delayed);
        if (delayed.end > end)
            return;
        r->first_delayed++;
        send_leader_response(world, id, partition, &delayed, error);
    }
    if (r->delayed_responses.count != 0) { /* Keep the storage for reuse. */
        memset(vector_at(&world->region, &r->delayed_responses, 0), 0,
               (size_t)r->delayed_responses.count * r->delayed_responses.item_bytes);
        r->delayed_responses.count = r->first_delayed = 0;
    }
}

static void delay_until_high_watermark(struct world *world, uint32_t id, uint32_t partition,
                                       const struct kafka_delayed_response *delayed)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
    struct kafka_delayed_response *slot =
        vector_push(&world->region, &r->delayed_responses, sizeof *slot);
    if (slot == NULL)
        return;
    *slot = *delayed;
    slot->end = replica_end(r);
    leader_update_high_watermark(world, id, partition);
}

void leader_update_high_watermark(struct world *world, uint32_t id, uint32_t partition)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, partition);
    uint64_t watermark = replica_end(r);
    uint32_t others = (r->isr | r->pending_isr) & ~(1u << (b->node - 1));
    if (!isr_meets_minimum(world, id, partition, r)) {
        complete_delayed_responses(world, id, partition, UINT64_MAX,
                                   KAFKA_NOT_ENOUGH_REPLICAS_AFTER_APPEND);
        return;
    }
    for (; others != 0; others &= others - 1) {
        const struct kafka_broker_follower *f =
            follower_at(world, r, 1 + (uint32_t)__builtin_ctz(others));
        watermark = f == NULL ? 0 : f->end_offset < watermark ? f->end_offset : watermark;
    }
    if (watermark > r->high_watermark) {
        r->high_watermark = watermark;
        kafka_broker_notify_fetchers(world, b, partition, KAFKA_BROKER_FOR_CONSUMERS);
    }
    if (r->delayed_responses.count != 0)
        complete_delayed_responses(world, id, partition, r->high_watermark, KAFKA_OK);
}

/* --- The in-sync replica set (ISR) ------------------------------------------------------------ */

static void request_isr_change(struct world *world, uint32_t id, uint32_t partition, uint32_t set)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, partition);
    struct message request = kafka_message(KAFKA_ALTER_PARTITION);
    uint32_t peer = peers_find(world, id, b->controller);
    request.kafka.index = partition;
    request.kafka.first = set;
    request.kafka.count = r->version;
    r->pending_isr = set;
    r->isr_request_ns = world->now_ns;
    if (b->controller == id)
        controller_alter_partition(world, id, id, &request);
    else if (peer != 0)
        peers_send(world, id, peer, &request);
}

/* A follower rejoins the ISR once it has all committed records and all records from before this
 * leader's epoch. */
COLD static void maybe_expand_isr(struct world *world, uint32_t id, uint32_t partition,
                                  uint32_t node)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, partition);
    const struct kafka_broker_follower *f = follower_at(world, r, node);
    uint32_t bit = 1u << (node - 1);
    bool change_is_pending =
        r->pending_isr != r->isr && r->isr_request_ns + ISR_RETRY_NS > world->now_ns;
    const struct epoch_start previous_epoch_end = replica_epoch_end(world, r, r->epoch - 1);
    if (((r->isr | (change_is_pending ? r->pending_isr : 0)) & bit) != 0 ||
        f->end_offset < r->high_watermark || f->end_offset < previous_epoch_end.offset ||
        kafka_node_at(world, b->committed_version, node)->fenced != 0)
        return;
    request_isr_change(world, id, partition, (change_is_pending ? r->pending_isr : r->isr) | bit);
}

static void maybe_shrink_isr(struct world *world, uint32_t id, uint32_t partition)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct replica *r = replica_at(world, b, partition);
    uint64_t max_lag_ns = parameter_get(world, id, KAFKA_BROKER_LAG_TIME_MAX);
    uint32_t set = r->isr;
    for (uint32_t node = 1; node <= r->followers.count; node++) {
        const struct kafka_broker_follower *f = follower_at(world, r, node);
        if (node != b->node && f->end_offset < replica_end(r) &&
            f->caught_up_ns + max_lag_ns < world->now_ns)
            set &= ~(1u << (node - 1));
    }
    if (set != r->isr)
        request_isr_change(world, id, partition, set);
}

/* --- Produce requests ------------------------------------------------------------------------- */

/* Checks that an idempotent producer's batch is the next in sequence, and sets *is_duplicate if
 * it was already appended. */
static enum kafka_error check_sequence(const struct world *world, const struct replica *r,
                                       uint32_t first, bool *is_duplicate)
{
    const struct log_record *record = log_record(world, first);
    /* An unknown producer's sequence is accepted if old records have been deleted. */
    uint32_t next = record->sequence;
    if (record->producer == 0)
        return KAFKA_OK;
    if (r->start == 0)
        next = 0;
    for (uint32_t i = 0; i < r->sequences.count; i++) {
        const struct producer_sequence *s = vector_at(&world->region, &r->sequences, i);
        if (s->producer != record->producer)
            continue;
        /* This request is stale, and its records may have been resent. */
        if (record->epoch < s->epoch)
            return KAFKA_INVALID_PRODUCER_EPOCH;
        next = record->epoch == s->epoch ? s->next : 0;
    }
    *is_duplicate = record->sequence < next;
    return record->sequence > next ? KAFKA_OUT_OF_ORDER_SEQUENCE : KAFKA_OK;
}

/* Records are not stored in exact timestamp order. */
#define TIMESTAMP_SLACK_NS (5 * SECOND_NS)

/* Returns whether an earlier attempt already appended this write. The search stops at records
 * that are older than the original request. */
COLD static bool log_contains_write(const struct world *world, const struct replica *r,
                                    uint32_t record)
{
    const struct log_record *candidate = log_record(world, record);
    uint64_t due_ns = candidate->time_ns - candidate->count * MS_NS;
    for (uint64_t offset = replica_end(r); offset-- > r->start;) {
        const struct log_record *other = log_record(world, replica_record(world, r, offset));
        if (other->write == candidate->write)
            return true;
        if (other->time_ns + TIMESTAMP_SLACK_NS < due_ns)
            return false;
    }
    return false;
}

/* Returns false if the disk is full and the process has exited. */
static bool append_produced_records(struct world *world, uint32_t id, uint32_t socket,
                                    const struct message *request)
{
    uint32_t root = kafka_broker_root(world, id), partition = request->kafka.index;
    for (uint32_t i = 0; i < request->kafka.count; i++) {
        uint32_t record = request->kafka.first + i;
        struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
        uint32_t write = log_record(world, record)->write;
        if (write == 0 && !replica_append(world, id, partition, record, r->epoch))
            return false;
        if (write == 0) /* Chat messages are accounted for in sim/net/bus_message.h. */
            continue;
        bool is_duplicate = (request->flags & ~KAFKA_RETRY) != KAFKA_ACKS_NONE &&
                            ledger_times(world, write) != 0 && log_contains_write(world, r, record);
        if (!replica_append(world, id, partition, record, r->epoch))
            return false;
        message_tracking_append(world, root, write, is_duplicate);
        trace(world, id, TRACE_LOG_APPENDED, write, replica_end(r) - 1);
        if (message_tracking_received(world, socket, MESSAGE_TRACKING_TO_BROKER, write))
            /* Drop the copy that was in the socket. */
            message_tracking_drop(world, write, LOST_SOCKET);
    }
    return true;
}

static bool is_too_large(const struct world *world, uint32_t id, const struct message *request)
{
    return request->bytes - kafka_message(KAFKA_PRODUCE).bytes >
           parameter_get(world, id, KAFKA_BROKER_MESSAGE_MAX);
}

void leader_produce(struct world *world, uint32_t id, uint32_t channel,
                    const struct message *message)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t partition = message->kafka.index, acks = message->flags & ~KAFKA_RETRY;
    const struct kafka_delayed_response delayed = {.channel = channel,
                                                   .serial = c->serial,
                                                   .tag = message->kafka.tag,
                                                   .batch_serial = message->kafka.epoch,
                                                   .type = KAFKA_PRODUCE_RESPONSE};
    const struct replica *r =
        partition != 0 && partition < b->replicas.count ? replica_at(world, b, partition) : NULL;
    enum kafka_error error = r == NULL                   ? KAFKA_UNKNOWN_TOPIC
                             : r->role != REPLICA_LEADER ? KAFKA_NOT_LEADER
                                                         : KAFKA_OK;
    bool is_duplicate = false;
    if (error == KAFKA_OK && acks == KAFKA_ACKS_ALL && !isr_meets_minimum(world, id, partition, r))
        error = KAFKA_NOT_ENOUGH_REPLICAS;
    if (error == KAFKA_OK && is_too_large(world, id, message))
        error = KAFKA_MESSAGE_TOO_LARGE;
    if (error == KAFKA_OK)
        error = check_sequence(world, r, message->kafka.first, &is_duplicate);
    if (error != KAFKA_OK && acks == KAFKA_ACKS_NONE) {
        /* With acks=0 there is no response, so the close signals the error. */
        kafka_broker_channels_close(world, id, channel);
        return;
    }
    if (error != KAFKA_OK) {
        send_leader_response(world, id, partition, &delayed, error);
        return;
    }
    if (!is_duplicate && !append_produced_records(world, id, c->socket, message))
        return;
    kafka_broker_notify_fetchers(world, b, partition, KAFKA_BROKER_FOR_FOLLOWERS);
    if (acks == KAFKA_ACKS_LEADER)
        send_leader_response(world, id, partition, &delayed, KAFKA_OK);
    if (acks == KAFKA_ACKS_ALL)
        delay_until_high_watermark(world, id, partition, &delayed);
    else
        leader_update_high_watermark(world, id, partition);
}

bool leader_append(struct world *world, uint32_t id, uint32_t partition, uint32_t first,
                   uint32_t count, const struct kafka_delayed_response *delayed)
{
    for (uint32_t i = 0; i < count; i++) {
        const struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
        if (!replica_append(world, id, partition, first + i, r->epoch))
            return false;
    }
    kafka_broker_notify_fetchers(world, kafka_broker_of(world, id), partition,
                                 KAFKA_BROKER_FOR_FOLLOWERS);
    if (delayed != NULL)
        delay_until_high_watermark(world, id, partition, delayed);
    else
        leader_update_high_watermark(world, id, partition);
    return true;
}

/* --- Gaining and losing leadership ------------------------------------------------------------ */

void leader_begin(struct world *world, uint32_t id, uint32_t partition)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, partition);
    while (r->followers.count < KAFKA_BROKER_NODES_MAX) {
        struct kafka_broker_follower *f = vector_push(&world->region, &r->followers, sizeof *f);
        if (f == NULL)
            return;
        *f = (struct kafka_broker_follower){.caught_up_ns = world->now_ns};
    }
    r->isr = r->pending_isr = kafka_partition_state_at(world, b->committed_version, partition)->isr;
    replica_limit_epochs(world, r);
    replica_set_serving(world, r, true);
    if (partition == 0)
        group_reload(world, id);
}

void leader_end(struct world *world, uint32_t id, uint32_t partition)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), partition);
    complete_delayed_responses(world, id, partition, UINT64_MAX,
                               partition == 0 ? KAFKA_NOT_COORDINATOR : KAFKA_NOT_LEADER);
    if (partition == 0)
        group_resign(world, id);
    vector_clear(&world->region, &r->followers);
    replica_set_serving(world, r, false);
}

/* --- Follower progress ------------------------------------------------------------------------ */

void leader_follower_wake(const struct world *world, const struct kafka_broker *b,
                          struct kafka_broker_channel *c, uint32_t partition)
{
    partition_set_add(&c->active, partition);
    if (!partition_set_has(&c->idle, partition))
        return;
    struct kafka_broker_follower *f =
        follower_at(world, replica_at(world, b, partition), c->follower);
    partition_set_remove(&c->idle, partition);
    f->caught_up_ns = f->fetch_ns = c->fetch_ns;
}

void leader_follower_wake_all(const struct world *world, const struct kafka_broker *b,
                              struct kafka_broker_channel *c)
{
    PARTITION_SET_EACH(partition, &c->idle)
    leader_follower_wake(world, b, c, partition);
}

/* Updates a follower's progress in one partition. Its fetch offset implies that it has all
 * earlier records. */
static void update_follower_progress(struct world *world, uint32_t id,
                                     struct kafka_broker_channel *c, uint32_t partition)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_fetch_position *position =
        kafka_broker_fetch_position_at(world, c, partition);
    struct replica *r = partition < b->replicas.count ? replica_at(world, b, partition) : NULL;
    if (position->offset == KAFKA_NO_OFFSET || r == NULL || r->role != REPLICA_LEADER) {
        partition_set_remove(&c->active, partition);
        return;
    }
    struct kafka_broker_follower *f = follower_at(world, r, c->follower);
    const struct epoch_start epoch_end = replica_epoch_end(world, r, position->epoch);
    if (f == NULL || epoch_end.epoch != position->epoch || position->offset > epoch_end.offset)
        return; /* Its log has diverged, which the fetch response will report. */
    bool is_caught_up = position->offset >= replica_end(r),
         has_advanced = position->offset != f->end_offset;
    if (is_caught_up)
        f->caught_up_ns = world->now_ns;
    else if (position->offset >= f->leader_end_at_fetch && f->fetch_ns > f->caught_up_ns)
        f->caught_up_ns = f->fetch_ns;
    f->end_offset = position->offset;
    f->fetch_ns = world->now_ns;
    f->leader_end_at_fetch = replica_end(r);
    if ((r->isr & 1u << (c->follower - 1)) == 0) {
        maybe_expand_isr(world, id, partition, c->follower);
    } else if (is_caught_up) {
        partition_set_remove(&c->active, partition);
        partition_set_add(&c->idle, partition);
    }
    if (has_advanced && r->high_watermark < replica_end(r))
        leader_update_high_watermark(world, id, partition);
}

void leader_update_follower(struct world *world, uint32_t id, uint32_t channel)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t previous_channel = b->fetch_channels[c->follower - 1];
    if (previous_channel != channel && previous_channel != 0 &&
        previous_channel <= b->channels.count)
        leader_follower_wake_all(world, b, kafka_broker_channel_at(world, b, previous_channel));
    b->fetch_channels[c->follower - 1] = channel;
    c->fetch_ns = world->now_ns;
    PARTITION_SET_EACH(partition, &c->active)
    {
        update_follower_progress(world, id, c, partition);
        if (channel > b->channels.count)
            return; /* The process has exited. */
    }
}

void leader_tick(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint64_t interval_ns = parameter_get(world, id, KAFKA_BROKER_LAG_TIME_MAX) / 2;
    if (b->isr_check_ns + interval_ns > world->now_ns)
        return;
    b->isr_check_ns = world->now_ns;
    for (uint32_t partition = 0; partition < b->replicas.count; partition++)
        if (replica_at(world, b, partition)->role == REPLICA_LEADER)
            maybe_shrink_isr(world, id, partition);
}
