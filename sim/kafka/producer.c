/* The buffer of Kafka's producer, and the batches that it sends. */
#include "sim/kafka/batches.h"
#include "sim/engine/component_log.h"
#include "sim/kafka/broker.h"
#include "sim/net/bus_message.h"

#define BATCH_BYTES   16384u /* batch.size */
#define MAX_IN_FLIGHT 5u     /* max.in.flight.requests.per.connection */

struct sender sender_default(struct world *world, uint32_t id, struct producer *producer,
                             void (*on_completion)(const struct sender *, struct producer_result *))
{
    return (struct sender){.world = world,
                           .id = id,
                           .producer = producer,
                           .acks = KAFKA_ACKS_ALL,
                           .idempotent = true,
                           .max_request_bytes = PRODUCING_REQUEST_BYTES,
                           .on_completion = on_completion};
}

/* --- Records ---------------------------------------------------------------------------------- */

static struct producer_record *record_at(const struct world *world, const struct producer *p,
                                         uint32_t index)
{
    return rows_at(&world->region, &p->records, sizeof(struct producer_record), index);
}

#define RECORD_LINKS(world, p, member)                                                             \
    ROW_LINKS(struct producer_record, member, record_at(world, p, 1))

static uint32_t record_bytes(const struct producer_record *record)
{
    return record->value_bytes + KAFKA_RECORD_BYTES;
}

static bool record_remove(struct world *world, struct producer *p, uint32_t index,
                          struct producer_record *record)
{
    if (index == 0)
        return false;
    *record = *record_at(world, p, index);
    p->buffered--;
    p->buffered_bytes -= record_bytes(record);
    row_list_take_out(RECORD_LINKS(world, p, older), &p->by_age, index);
    rows_give(&world->region, &p->records, sizeof *record, index);
    return true;
}

bool producer_pop(const struct sender *s, struct producer_result *result,
                  struct producer_record *record)
{
    uint32_t index = row_queue_pop(RECORD_LINKS(s->world, s->producer, next), &result->records);
    return record_remove(s->world, s->producer, index, record);
}

static void record_fail(const struct sender *s, uint32_t index, enum producer_error error)
{
    s->on_completion(s, &(struct producer_result){.records = {index, index}, .error = error});
}

static void set_queue_active(struct world *world, struct producer *p, uint32_t partition,
                             bool is_active)
{
    struct row_links links =
        ROW_LINKS(struct partition_queue, prev, arena_at(&world->region, p->partition_queues.at));
    struct partition_queue *partition_queue = partition_queue_at(world, p, partition);
    if (is_active == (partition_queue->is_active != 0))
        return;
    partition_queue->is_active = is_active;
    if (is_active)
        row_list_put_last(links, &p->active_queues, partition + 1);
    else
        row_list_take_out(links, &p->active_queues, partition + 1);
}

/* Moves a record to the queue of its partition. Returns false if it has failed instead. */
static bool enqueue_record(const struct sender *s, uint32_t index)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    struct producer_record *record = record_at(world, p, index);
    if (!producing_check_record_size(world, s->id, record->key, record->value_bytes,
                                     s->max_request_bytes)) {
        record_fail(s, index, PRODUCER_REQUEST_TOO_LARGE);
        return false;
    }
    uint32_t partition = 1 + kafka_partition(record->key, view_partitions(&p->view));
    if (!vector_reach(&world->region, &p->partition_queues, partition,
                      sizeof(struct partition_queue)))
        return false;
    struct partition_queue *partition_queue = partition_queue_at(world, p, partition);
    record->partition = partition;
    if (partition_queue->unbatched.first == 0)
        partition_queue->linger_start_ns = world->now_ns;
    partition_queue->unbatched_bytes += record_bytes(record);
    row_queue_push(RECORD_LINKS(world, p, next), &partition_queue->unbatched, index);
    set_queue_active(world, p, partition, true);
    return true;
}

bool producer_has_room(const struct producer *p, uint32_t value_bytes)
{
    return p->buffered_bytes + value_bytes + KAFKA_RECORD_BYTES <= PRODUCING_MEMORY_BYTES;
}

uint32_t producer_send(const struct sender *s, const struct producer_record *record)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    uint32_t index = rows_take(&world->region, &p->records, sizeof *record);
    if (index == 0)
        return 0;
    *record_at(world, p, index) = *record;
    p->buffered++;
    p->buffered_bytes += record_bytes(record);
    row_list_put_last(RECORD_LINKS(world, p, older), &p->by_age, index);
    if (view_partitions(&p->view) != 0)
        return enqueue_record(s, index) ? index : 0;
    row_queue_push(RECORD_LINKS(world, p, next), &p->awaiting_metadata, index);
    return index;
}

/* --- Batches ---------------------------------------------------------------------------------- */

static struct row_links batch_links(const struct world *world, const struct producer *p)
{
    return ROW_LINKS(struct batch, prev, arena_at(&world->region, p->batches.at));
}

static void batch_serialize(struct world *world, const struct producer *p, struct batch *batch)
{
    batch->first_record = log_record_new(world, batch->count);
    for (uint32_t index = batch->records.first, i = 0; index != 0 && batch->first_record != 0;
         i++) {
        const struct producer_record *record = record_at(world, p, index);
        uint32_t bytes = record_bytes(record) + (i == 0 ? KAFKA_BATCH_BYTES : 0);
        *log_record(world, batch->first_record + i) =
            (struct log_record){.key = record->key,
                                .time_ns = world->now_ns,
                                .write = record->write,
                                .bytes = bytes,
                                .keyed = record->keyed,
                                .chat_message = record->chat_message,
                                .count = (uint32_t)((world->now_ns - record->since_ns) / MS_NS)};
        if (record->chat_message != 0)
            bus_message_keep(world, record->chat_message);
        batch->bytes += bytes;
        index = record->next;
    }
}

static uint32_t batch_new(struct world *world, struct producer *p, uint32_t partition)
{
    uint32_t index = rows_take(&world->region, &p->batches, sizeof(struct batch));
    if (index == 0)
        return 0;
    struct partition_queue *partition_queue = partition_queue_at(world, p, partition);
    struct batch *batch = batch_at(world, p, index);
    const struct row_links links = RECORD_LINKS(world, p, next);
    batch->partition = partition;
    batch->serial = ++p->last_serial;
    for (uint32_t bytes = KAFKA_BATCH_BYTES; partition_queue->unbatched.first != 0;
         batch->count++) {
        struct producer_record *record = record_at(world, p, partition_queue->unbatched.first);
        bytes += record_bytes(record);
        if (bytes > BATCH_BYTES && batch->count != 0)
            break; /* A large record gets a batch of its own. */
        partition_queue->unbatched_bytes -= record_bytes(record);
        record->batch = index;
        row_queue_push(links, &batch->records, row_queue_pop(links, &partition_queue->unbatched));
    }
    partition_queue->linger_start_ns = world->now_ns;
    row_list_put_last(batch_links(world, p), &partition_queue->batches, index);
    batch_serialize(world, p, batch);
    return index;
}

static void complete_batch(const struct sender *s, uint32_t index, struct producer_result result)
{
    struct producer *p = s->producer;
    const struct batch *batch = batch_at(s->world, p, index);
    struct partition_queue *partition_queue = partition_queue_at(s->world, p, batch->partition);
    result.records = batch->records;
    result.first = batch->first_record;
    partition_queue->in_flight -= batch->broker != 0;
    row_list_take_out(batch_links(s->world, p), &partition_queue->batches, index);
    rows_give(&s->world->region, &p->batches, sizeof(struct batch), index);
    s->on_completion(s, &result);
}

/* Schedules the batch to be sent again after retry.backoff.ms. */
static void batch_retry(struct world *world, struct producer *p, uint32_t index)
{
    struct batch *batch = batch_at(world, p, index);
    batch->broker = 0;
    batch->ready_ns = world->now_ns + view_backoff_ns(&p->view, batch->attempts);
    partition_queue_at(world, p, batch->partition)->in_flight--;
    set_queue_active(world, p, batch->partition, true);
}

/* --- Sending ---------------------------------------------------------------------------------- */

/* With acks=0, a record counts as acknowledged while it is still in the socket. */
static void complete_batch_without_ack(const struct sender *s, uint32_t index, uint32_t broker)
{
    struct world *world = s->world;
    const struct batch *batch = batch_at(world, s->producer, index);
    uint32_t socket = view_socket_to(world, &s->producer->view, broker);
    for (uint32_t i = 0; i < batch->count; i++) {
        uint32_t write = log_record(world, batch->first_record + i)->write;
        message_tracking_publish(world, kafka_broker_root(world, broker), write);
        message_tracking_sent(world, socket, MESSAGE_TRACKING_TO_BROKER, write);
    }
    complete_batch(s, index, (struct producer_result){.broker = broker});
}

/* Returns false if the batch has to wait. */
static bool batch_send(const struct sender *s, uint32_t index)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    struct batch *batch = batch_at(world, p, index);
    struct partition_queue *partition_queue = partition_queue_at(world, p, batch->partition);
    uint32_t leader = view_leader(world, &p->view, batch->partition);
    struct message produce = kafka_message(KAFKA_PRODUCE);
    if (leader == 0) {
        view_mark_stale(world, &p->view);
        return false;
    }
    if (batch->first_record == 0 || !sequences_assign(world, p, partition_queue, batch))
        return false; /* The region is full, so the simulation stops. */
    produce.bytes += batch->bytes;
    produce.flags = (uint16_t)(s->acks | (batch->attempts != 0 ? KAFKA_RETRY : 0));
    produce.kafka.index = batch->partition;
    produce.kafka.first = batch->first_record;
    produce.kafka.count = batch->count;
    produce.kafka.tag = index;
    produce.kafka.epoch = batch->serial;
    if (!view_send(world, s->id, &p->view, leader, &produce, s->acks != KAFKA_ACKS_NONE))
        return false;
    sequences_on_sent(partition_queue, batch);
    if (batch->attempts++ != 0 && s->retries != NULL) {
        *s->retries += batch->count;
        for (uint32_t i = 0; i < batch->count; i++)
            trace(world, s->id, TRACE_WRITE_RETRIED,
                  log_record(world, batch->first_record + i)->write, batch->attempts + 1);
    }
    batch->broker = leader;
    batch->sent_ns = world->now_ns;
    partition_queue->in_flight++;
    if (s->acks == KAFKA_ACKS_NONE)
        complete_batch_without_ack(s, index, leader);
    return true;
}

/* Returns the first batch to send, 0 if all are in flight, or UINT32_MAX if it has to wait.  A
 * batch that has failed is sent again only after all earlier batches have ended. */
static uint32_t next_batch_to_send(const struct world *world, const struct producer *p,
                                   const struct partition_queue *partition_queue)
{
    uint32_t index = partition_queue->batches.first;
    while (index != 0 && batch_at(world, p, index)->broker != 0)
        index = batch_at(world, p, index)->next;
    if (index == 0)
        return 0;
    const struct batch *batch = batch_at(world, p, index);
    bool must_wait =
        batch->has_sequence != 0 && p->id != 0 && index != partition_queue->batches.first;
    return must_wait || batch->ready_ns > world->now_ns ? UINT32_MAX : index;
}

static void send_partition_batches(const struct sender *s, uint32_t partition)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    for (;;) {
        struct partition_queue *partition_queue = partition_queue_at(world, p, partition);
        uint32_t index = partition_queue->in_flight < MAX_IN_FLIGHT
                             ? next_batch_to_send(world, p, partition_queue)
                             : UINT32_MAX;
        if (index == UINT32_MAX)
            return;
        if (index == 0 && partition_queue->unbatched.first == 0) {
            set_queue_active(world, p, partition, false);
            return;
        }
        if (index == 0 && partition_queue->unbatched_bytes < BATCH_BYTES &&
            partition_queue->linger_start_ns + s->linger_ns > world->now_ns)
            return;
        if ((index == 0 || batch_at(world, p, index)->has_sequence == 0) &&
            !sequences_can_assign(world, p, partition_queue))
            return;
        index = index != 0 ? index : batch_new(world, p, partition);
        if (index == 0 || !batch_send(s, index))
            return;
    }
}

void producer_flush(const struct sender *s)
{
    struct producer *p = s->producer;
    sequences_init_producer_id(s->world, p, s->idempotent);
    while (view_partitions(&p->view) != 0 && p->awaiting_metadata.first != 0)
        enqueue_record(s, row_queue_pop(RECORD_LINKS(s->world, p, next), &p->awaiting_metadata));
    for (uint32_t i = p->active_queues.first, next; i != 0; i = next) {
        next = partition_queue_at(s->world, p, i - 1)->next;
        send_partition_batches(s, i - 1);
    }
}

/* --- Timeouts --------------------------------------------------------------------------------- */

uint64_t producer_deadline(const struct world *world, const struct producer *p, uint64_t linger_ns,
                           uint64_t oldest_ns)
{
    uint64_t due_ns = view_next_deadline(world, &p->view);
    if (oldest_ns != TIME_NEVER) {
        uint64_t request_ns = oldest_ns + VIEW_REQUEST_NS;
        request_ns = request_ns > world->now_ns ? request_ns : world->now_ns + SECOND_NS;
        due_ns = request_ns < due_ns ? request_ns : due_ns;
    }
    for (uint32_t i = p->active_queues.first; i != 0;
         i = partition_queue_at(world, p, i - 1)->next) {
        const struct partition_queue *partition_queue = partition_queue_at(world, p, i - 1);
        uint64_t ready_ns = partition_queue->linger_start_ns + linger_ns;
        if (partition_queue->batches.first != 0) {
            const struct batch *first = batch_at(world, p, partition_queue->batches.first);
            ready_ns = first->broker != 0 ? TIME_NEVER : first->ready_ns;
        }
        if (ready_ns > world->now_ns && ready_ns < due_ns)
            due_ns = ready_ns;
    }
    return due_ns;
}

/* Retries the batches that are in flight to `broker`, or have been since `before_ns`. */
static void retry_in_flight(struct world *world, struct producer *p, uint32_t broker,
                            uint64_t before_ns)
{
    p->oldest_sent_ns = world->now_ns;
    for (uint32_t partition = 0; partition < p->partition_queues.count; partition++)
        for (uint32_t i = partition_queue_at(world, p, partition)->batches.first; i != 0;
             i = batch_at(world, p, i)->next) {
            const struct batch *batch = batch_at(world, p, i);
            if (batch->broker != 0 && (batch->broker == broker || batch->sent_ns <= before_ns))
                batch_retry(world, p, i);
            else if (batch->broker != 0 && batch->sent_ns < p->oldest_sent_ns)
                p->oldest_sent_ns = batch->sent_ns;
        }
}

void producer_on_disconnect(struct world *world, struct producer *p, uint32_t broker)
{
    retry_in_flight(world, p, broker, 0);
}

void producer_time_out(const struct sender *s)
{
    struct producer *p = s->producer;
    for (uint32_t broker; (broker = view_close_timed_out(s->world, s->id, &p->view)) != 0;)
        producer_on_disconnect(s->world, p, broker);
    if (s->world->now_ns >= p->oldest_sent_ns + VIEW_REQUEST_NS)
        retry_in_flight(s->world, p, 0, s->world->now_ns - VIEW_REQUEST_NS);
}

void producer_expire(const struct sender *s, uint32_t index)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    struct producer_record *record = record_at(world, p, index);
    struct partition_queue *partition_queue =
        record->partition == 0 ? NULL : partition_queue_at(world, p, record->partition);
    component_log_often_at(world, s->id, SEVERITY_ERROR,
                           "org.apache.kafka.common.errors.TimeoutException: Expiring 1 "
                           "record(s): delivery.timeout.ms has passed since batch creation");
    if (record->batch != 0) {
        sequences_on_expired(partition_queue, batch_at(world, p, record->batch));
        complete_batch(s, record->batch, (struct producer_result){.error = PRODUCER_EXPIRED});
        return;
    }
    /* Records expire in their order, so this one is at the front or close to it. */
    struct row_list *pending =
        partition_queue != NULL ? &partition_queue->unbatched : &p->awaiting_metadata;
    uint32_t previous = 0, *link = &pending->first;
    for (; *link != index; link = &record_at(world, p, previous)->next)
        previous = *link;
    *link = record->next;
    record->next = 0;
    pending->last = pending->last == index ? previous : pending->last;
    if (partition_queue != NULL)
        partition_queue->unbatched_bytes -= record_bytes(record);
    record_fail(s, index, partition_queue != NULL ? PRODUCER_EXPIRED : PRODUCER_NO_METADATA);
}

uint64_t producer_oldest_ns(const struct world *world, const struct producer *p)
{
    return p->by_age.first == 0 ? TIME_NEVER : record_at(world, p, p->by_age.first)->since_ns;
}

void producer_expire_older(const struct sender *s, uint64_t timeout_ns)
{
    struct producer *p = s->producer;
    while (p->buffered != 0 && producer_oldest_ns(s->world, p) + timeout_ns <= s->world->now_ns)
        producer_expire(s, p->by_age.first);
}

/* --- Responses -------------------------------------------------------------------------------- */

/* A single record fails.  Kafka 3.9 splits a larger batch into batches of batch.size, which gives
 * the same batch again, so it is sent until it expires. */
static void handle_batch_too_large(const struct sender *s, uint32_t index)
{
    struct producer *p = s->producer;
    struct batch *batch = batch_at(s->world, p, index);
    uint32_t partition = batch->partition;
    if (batch->count > 1) {
        batch_retry(s->world, p, index);
        batch->ready_ns = s->world->now_ns;
        batch->attempts = 0;
        return;
    }
    producing_log_rejected_record(s->world, s->id);
    complete_batch(s, index, (struct producer_result){.error = PRODUCER_MESSAGE_TOO_LARGE});
    sequences_on_rejected(s->world, p, partition_queue_at(s->world, p, partition));
}

void producer_handle_response(const struct sender *s, uint32_t broker,
                              const struct message *response)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    uint32_t index = response->kafka.tag, error = response->kafka.error;
    if (response->type != KAFKA_PRODUCE_RESPONSE || index == 0 || index > p->batches.used)
        return;
    const struct batch *batch = batch_at(world, p, index);
    if (batch->broker != broker || batch->serial != response->kafka.epoch)
        return; /* The batch has expired or was sent again. */
    struct partition_queue *partition_queue = partition_queue_at(world, p, batch->partition);
    if (error == KAFKA_OK) {
        sequences_on_acked(partition_queue, batch);
        complete_batch(
            s, index,
            (struct producer_result){.broker = broker, .end_offset = response->kafka.offset});
        return;
    }
    if (error == KAFKA_MESSAGE_TOO_LARGE) {
        handle_batch_too_large(s, index);
        return;
    }
    if (error == KAFKA_NOT_LEADER || error == KAFKA_UNKNOWN_TOPIC)
        view_mark_stale(world, &p->view);
    if (error == KAFKA_OUT_OF_ORDER_SEQUENCE)
        sequences_on_out_of_order(world, p, partition_queue, batch);
    batch_retry(world, p, index);
}

enum view_event producer_on_socket(const struct sender *s, uint32_t socket, enum socket_event event)
{
    uint32_t broker = 0;
    struct message response;
    enum view_event result =
        view_on_socket(s->world, s->id, &s->producer->view, socket, event, &broker);
    while (result == VIEW_READABLE &&
           view_receive(s->world, s->id, &s->producer->view, broker, &response))
        producer_handle_response(s, broker, &response);
    if (result == VIEW_DOWN)
        producer_on_disconnect(s->world, s->producer, broker);
    return result;
}

bool producer_discard(struct world *world, struct producer *p, struct producer_record *record)
{
    return record_remove(world, p, p->by_age.first, record);
}

void producer_reset(struct world *world, struct producer *p)
{
    rows_clear(&world->region, &p->records, sizeof(struct producer_record));
    rows_clear(&world->region, &p->batches, sizeof(struct batch));
    vector_clear(&world->region, &p->partition_queues);
    view_reset(world, &p->view);
    *p = (struct producer){
        .view = p->view, .last_serial = p->last_serial, .oldest_sent_ns = p->oldest_sent_ns};
}
