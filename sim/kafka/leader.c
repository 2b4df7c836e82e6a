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
static bool isr_meets_minimum(const struct world *world, uint32_t id, uint32_t place,
                              const struct replica *r)
{
    if (has_at_least(r->isr, place == 0 ? 1 : parameter_get(world, id, KAFKA_BROKER_MIN_INSYNC)))
        return true;
    uint32_t replica_set = log_place_at(world, kafka_broker_of(world, id)->now, place)->replicas;
    return has_at_least(r->isr, (uint64_t)__builtin_popcount(replica_set));
}

/* --- Delayed responses ------------------------------------------------------------------------ */

static void send_leader_response(struct world *world, uint32_t id, uint32_t place,
                                 const struct kafka_broker_wait *wait, enum kafka_error error)
{
    struct message answer = kafka_message((enum kafka_type)wait->type);
    answer.kafka.place = place;
    answer.kafka.tag = wait->tag;
    answer.kafka.epoch = wait->number;
    answer.kafka.offset = wait->end;
    answer.kafka.error = (uint32_t)error;
    kafka_broker_respond(world, id, wait->channel, wait->serial, &answer);
}

/* Sends all delayed responses up to offset `end`. */
static void complete_delayed_responses(struct world *world, uint32_t id, uint32_t place,
                                       uint64_t end, enum kafka_error error)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
    while (r->waits_first < r->waits.count) {
        const struct kafka_broker_wait wait =
            *(struct kafka_broker_wait *)vector_at(&world->region, &r->waits, r->waits_first);
        if (wait.end > end)
            return;
        r->waits_first++;
        send_leader_response(world, id, place, &wait, error);
    }
    if (r->waits.count != 0) { /* Keep the storage for reuse. */
        memset(vector_at(&world->region, &r->waits, 0), 0,
               (size_t)r->waits.count * r->waits.item_bytes);
        r->waits.count = r->waits_first = 0;
    }
}

static void delay_until_high_watermark(struct world *world, uint32_t id, uint32_t place,
                                       const struct kafka_broker_wait *wait)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
    struct kafka_broker_wait *row = vector_push(&world->region, &r->waits, sizeof *row);
    if (row == NULL)
        return;
    *row = *wait;
    row->end = replica_end(r);
    leader_update_high_watermark(world, id, place);
}

void leader_update_high_watermark(struct world *world, uint32_t id, uint32_t place)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, place);
    uint64_t high = replica_end(r);
    uint32_t others = (r->isr | r->asked) & ~(1u << (b->node - 1));
    if (!isr_meets_minimum(world, id, place, r)) {
        complete_delayed_responses(world, id, place, UINT64_MAX,
                                   KAFKA_NOT_ENOUGH_REPLICAS_AFTER_APPEND);
        return;
    }
    for (; others != 0; others &= others - 1) {
        const struct kafka_broker_follower *f =
            follower_at(world, r, 1 + (uint32_t)__builtin_ctz(others));
        high = f == NULL ? 0 : f->end < high ? f->end : high;
    }
    if (high > r->high) {
        r->high = high;
        kafka_broker_notify_fetchers(world, b, place, KAFKA_BROKER_FOR_CONSUMERS);
    }
    if (r->waits.count != 0)
        complete_delayed_responses(world, id, place, r->high, KAFKA_OK);
}

/* --- The in-sync replica set (ISR) ------------------------------------------------------------ */

static void request_isr_change(struct world *world, uint32_t id, uint32_t place, uint32_t set)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, place);
    struct message ask = kafka_message(KAFKA_ALTER_PARTITION);
    uint32_t peer = peers_find(world, id, b->controller);
    ask.kafka.place = place;
    ask.kafka.first = set;
    ask.kafka.count = r->version;
    r->asked = set;
    r->asked_ns = world->now_ns;
    if (b->controller == id)
        controller_alter(world, id, id, &ask);
    else if (peer != 0)
        peers_send(world, id, peer, &ask);
}

/* A follower rejoins the ISR once it has all committed records and all records from before this
 * leader's epoch. */
COLD static void isr_grow(struct world *world, uint32_t id, uint32_t place, uint32_t node)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, place);
    const struct kafka_broker_follower *f = follower_at(world, r, node);
    uint32_t bit = 1u << (node - 1);
    bool change_is_pending = r->asked != r->isr && r->asked_ns + ISR_RETRY_NS > world->now_ns;
    const struct epoch_start before = replica_epoch_end(world, r, r->epoch - 1);
    if (((r->isr | (change_is_pending ? r->asked : 0)) & bit) != 0 || f->end < r->high ||
        f->end < before.offset || kafka_node_at(world, b->now, node)->fenced != 0)
        return;
    request_isr_change(world, id, place, (change_is_pending ? r->asked : r->isr) | bit);
}

static void isr_shrink(struct world *world, uint32_t id, uint32_t place)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct replica *r = replica_at(world, b, place);
    uint64_t max_lag_ns = parameter_get(world, id, KAFKA_BROKER_LAG_TIME_MAX);
    uint32_t set = r->isr;
    for (uint32_t node = 1; node <= r->followers.count; node++) {
        const struct kafka_broker_follower *f = follower_at(world, r, node);
        if (node != b->node && f->end < replica_end(r) && f->caught_ns + max_lag_ns < world->now_ns)
            set &= ~(1u << (node - 1));
    }
    if (set != r->isr)
        request_isr_change(world, id, place, set);
}

/* --- Produce requests ------------------------------------------------------------------------- */

/* Checks that an idempotent producer's batch is the next in sequence, and sets *is_duplicate if
 * it was already appended. */
static enum kafka_error sequence_check(const struct world *world, const struct replica *r,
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
        const struct sequence *s = vector_at(&world->region, &r->sequences, i);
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
#define SLACK_NS (5 * SECOND_NS)

/* Returns whether an earlier attempt already appended this write. The search stops at records
 * that are older than the original request. */
COLD static bool log_contains_write(const struct world *world, const struct replica *r,
                                    uint32_t record)
{
    const struct log_record *what = log_record(world, record);
    uint64_t due_ns = what->time_ns - what->count * MS_NS;
    for (uint64_t offset = replica_end(r); offset-- > r->start;) {
        const struct log_record *other = log_record(world, replica_record(world, r, offset));
        if (other->write == what->write)
            return true;
        if (other->time_ns + SLACK_NS < due_ns)
            return false;
    }
    return false;
}

/* Returns false if the disk is full and the process has exited. */
static bool append_produced_records(struct world *world, uint32_t id, uint32_t socket,
                                    const struct message *what)
{
    uint32_t root = kafka_broker_root(world, id), place = what->kafka.place;
    for (uint32_t i = 0; i < what->kafka.count; i++) {
        uint32_t record = what->kafka.first + i;
        struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
        uint32_t write = log_record(world, record)->write;
        if (write == 0 && !replica_append(world, id, place, record, r->epoch))
            return false;
        if (write == 0) /* Chat messages are accounted for in sim/net/bus_message.h. */
            continue;
        bool is_duplicate = (what->flags & ~KAFKA_RETRY) != KAFKA_ACKS_NONE &&
                            ledger_times(world, write) != 0 && log_contains_write(world, r, record);
        if (!replica_append(world, id, place, record, r->epoch))
            return false;
        message_tracking_append(world, root, write, is_duplicate);
        trace(world, id, TRACE_LOG_APPENDED, write, replica_end(r) - 1);
        if (message_tracking_received(world, socket, MESSAGE_TRACKING_TO_BROKER, write))
            /* Drop the copy that was in the socket. */
            message_tracking_drop(world, write, LOST_SOCKET);
    }
    return true;
}

static bool is_too_large(const struct world *world, uint32_t id, const struct message *what)
{
    return what->bytes - kafka_message(KAFKA_PRODUCE).bytes >
           parameter_get(world, id, KAFKA_BROKER_MESSAGE_MAX);
}

void leader_produce(struct world *world, uint32_t id, uint32_t channel, const struct message *what)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t place = what->kafka.place, acks = what->flags & ~KAFKA_RETRY;
    const struct kafka_broker_wait wait = {.channel = channel,
                                           .serial = c->serial,
                                           .tag = what->kafka.tag,
                                           .number = what->kafka.epoch,
                                           .type = KAFKA_PRODUCED};
    const struct replica *r =
        place != 0 && place < b->replicas.count ? replica_at(world, b, place) : NULL;
    enum kafka_error error = r == NULL                  ? KAFKA_UNKNOWN_TOPIC
                             : r->role != REPLICA_LEADS ? KAFKA_NOT_LEADER
                                                        : KAFKA_OK;
    bool is_duplicate = false;
    if (error == KAFKA_OK && acks == KAFKA_ACKS_ALL && !isr_meets_minimum(world, id, place, r))
        error = KAFKA_NOT_ENOUGH_REPLICAS;
    if (error == KAFKA_OK && is_too_large(world, id, what))
        error = KAFKA_MESSAGE_TOO_LARGE;
    if (error == KAFKA_OK)
        error = sequence_check(world, r, what->kafka.first, &is_duplicate);
    if (error != KAFKA_OK && acks == KAFKA_ACKS_NONE) {
        /* With acks=0 there is no response, so the close signals the error. */
        kafka_broker_channels_close(world, id, channel);
        return;
    }
    if (error != KAFKA_OK) {
        send_leader_response(world, id, place, &wait, error);
        return;
    }
    if (!is_duplicate && !append_produced_records(world, id, c->socket, what))
        return;
    kafka_broker_notify_fetchers(world, b, place, KAFKA_BROKER_FOR_FOLLOWERS);
    if (acks == KAFKA_ACKS_LEADER)
        send_leader_response(world, id, place, &wait, KAFKA_OK);
    if (acks == KAFKA_ACKS_ALL)
        delay_until_high_watermark(world, id, place, &wait);
    else
        leader_update_high_watermark(world, id, place);
}

bool leader_append(struct world *world, uint32_t id, uint32_t place, uint32_t first, uint32_t count,
                   const struct kafka_broker_wait *wait)
{
    for (uint32_t i = 0; i < count; i++) {
        const struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
        if (!replica_append(world, id, place, first + i, r->epoch))
            return false;
    }
    kafka_broker_notify_fetchers(world, kafka_broker_of(world, id), place,
                                 KAFKA_BROKER_FOR_FOLLOWERS);
    if (wait != NULL)
        delay_until_high_watermark(world, id, place, wait);
    else
        leader_update_high_watermark(world, id, place);
    return true;
}

/* --- Gaining and losing leadership ------------------------------------------------------------ */

void leader_begin(struct world *world, uint32_t id, uint32_t place)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    struct replica *r = replica_at(world, b, place);
    while (r->followers.count < KAFKA_BROKER_NODES_MAX) {
        struct kafka_broker_follower *f = vector_push(&world->region, &r->followers, sizeof *f);
        if (f == NULL)
            return;
        *f = (struct kafka_broker_follower){.caught_ns = world->now_ns};
    }
    r->isr = r->asked = log_place_at(world, b->now, place)->isr;
    replica_limit_epochs(world, r);
    replica_set_serving(world, r, true);
    if (place == 0)
        group_reload(world, id);
}

void leader_end(struct world *world, uint32_t id, uint32_t place)
{
    struct replica *r = replica_at(world, kafka_broker_of(world, id), place);
    complete_delayed_responses(world, id, place, UINT64_MAX,
                               place == 0 ? KAFKA_NOT_COORDINATOR : KAFKA_NOT_LEADER);
    if (place == 0)
        group_resign(world, id);
    vector_clear(&world->region, &r->followers);
    replica_set_serving(world, r, false);
}

/* --- Follower progress ------------------------------------------------------------------------ */

void leader_follower_wake(const struct world *world, const struct kafka_broker *b,
                          struct kafka_broker_channel *c, uint32_t place)
{
    partition_set_add(&c->moving, place);
    if (!partition_set_has(&c->resting, place))
        return;
    struct kafka_broker_follower *f = follower_at(world, replica_at(world, b, place), c->follower);
    partition_set_drop(&c->resting, place);
    f->caught_ns = f->fetch_ns = c->fetch_ns;
}

void leader_follower_wake_all(const struct world *world, const struct kafka_broker *b,
                              struct kafka_broker_channel *c)
{
    PARTITION_SET_EACH(place, &c->resting)
    leader_follower_wake(world, b, c, place);
}

/* Updates a follower's progress in one partition. Its fetch offset implies that it has all
 * earlier records. */
static void update_follower_progress(struct world *world, uint32_t id,
                                     struct kafka_broker_channel *c, uint32_t place)
{
    const struct kafka_broker *b = kafka_broker_of(world, id);
    const struct kafka_fetch_position *position = kafka_broker_fetch_position_at(world, c, place);
    struct replica *r = place < b->replicas.count ? replica_at(world, b, place) : NULL;
    if (position->offset == KAFKA_NO_OFFSET || r == NULL || r->role != REPLICA_LEADS) {
        partition_set_drop(&c->moving, place);
        return;
    }
    struct kafka_broker_follower *f = follower_at(world, r, c->follower);
    const struct epoch_start same = replica_epoch_end(world, r, position->epoch);
    if (f == NULL || same.epoch != position->epoch || position->offset > same.offset)
        return; /* Its log has diverged, which the fetch response will report. */
    bool has_all = position->offset >= replica_end(r), more = position->offset != f->end;
    if (has_all)
        f->caught_ns = world->now_ns;
    else if (position->offset >= f->end_then && f->fetch_ns > f->caught_ns)
        f->caught_ns = f->fetch_ns;
    f->end = position->offset;
    f->fetch_ns = world->now_ns;
    f->end_then = replica_end(r);
    if ((r->isr & 1u << (c->follower - 1)) == 0) {
        isr_grow(world, id, place, c->follower);
    } else if (has_all) {
        partition_set_drop(&c->moving, place);
        partition_set_add(&c->resting, place);
    }
    if (more && r->high < replica_end(r))
        leader_update_high_watermark(world, id, place);
}

void leader_update_follower(struct world *world, uint32_t id, uint32_t channel)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    struct kafka_broker_channel *c = kafka_broker_channel_at(world, b, channel);
    uint32_t before = b->fetches_on[c->follower - 1];
    if (before != channel && before != 0 && before <= b->channels.count)
        leader_follower_wake_all(world, b, kafka_broker_channel_at(world, b, before));
    b->fetches_on[c->follower - 1] = channel;
    c->fetch_ns = world->now_ns;
    PARTITION_SET_EACH(place, &c->moving)
    {
        update_follower_progress(world, id, c, place);
        if (channel > b->channels.count)
            return; /* The process has exited. */
    }
}

void leader_tick(struct world *world, uint32_t id)
{
    struct kafka_broker *b = kafka_broker_of(world, id);
    uint64_t interval_ns = parameter_get(world, id, KAFKA_BROKER_LAG_TIME_MAX) / 2;
    if (b->isr_ns + interval_ns > world->now_ns)
        return;
    b->isr_ns = world->now_ns;
    for (uint32_t place = 0; place < b->replicas.count; place++)
        if (replica_at(world, b, place)->role == REPLICA_LEADS)
            isr_shrink(world, id, place);
}
