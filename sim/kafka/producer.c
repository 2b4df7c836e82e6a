/* The buffer of Kafka's producer, and the batches that it sends. */
#include "sim/kafka/batches.h"
#include "sim/kafka/broker.h"
#include "sim/net/bus_message.h"

#define BATCH_BYTES   16384u /* batch.size */
#define MAX_IN_FLIGHT 5u     /* max.in.flight.requests.per.connection */

struct sender sender_default(struct world *world, uint32_t id, struct producer *producer,
                             void (*ended)(const struct sender *, struct producer_result *))
{
    return (struct sender){.world = world,
                           .id = id,
                           .producer = producer,
                           .acks = KAFKA_ACKS_ALL,
                           .idempotent = true,
                           .max_request_bytes = PRODUCING_REQUEST_BYTES,
                           .ended = ended};
}

/* --- Records ---------------------------------------------------------------------------------- */

static struct producer_record *record_at(const struct world *world, const struct producer *p,
                                         uint32_t row)
{
    return rows_at(&world->region, &p->records, sizeof(struct producer_record), row);
}

#define RECORD_LINKS(world, p, member)                                                             \
    ROW_LINKS(struct producer_record, member, record_at(world, p, 1))

static uint32_t record_bytes(const struct producer_record *record)
{
    return record->value_bytes + KAFKA_RECORD_BYTES;
}

static bool record_remove(struct world *world, struct producer *p, uint32_t row,
                          struct producer_record *record)
{
    if (row == 0)
        return false;
    *record = *record_at(world, p, row);
    p->buffered--;
    p->buffered_bytes -= record_bytes(record);
    row_list_take_out(RECORD_LINKS(world, p, older), &p->by_age, row);
    rows_give(&world->region, &p->records, sizeof *record, row);
    return true;
}

bool producer_pop(const struct sender *s, struct producer_result *result,
                  struct producer_record *record)
{
    uint32_t row = row_queue_pop(RECORD_LINKS(s->world, s->producer, next), &result->records);
    return record_remove(s->world, s->producer, row, record);
}

static void record_fail(const struct sender *s, uint32_t row, enum producer_error error)
{
    s->ended(s, &(struct producer_result){.records = {row, row}, .error = error});
}

static void lane_list(struct world *world, struct producer *p, uint32_t place, bool listed)
{
    struct row_links links = ROW_LINKS(struct lane, before, arena_at(&world->region, p->lanes.at));
    struct lane *lane = lane_at(world, p, place);
    if (listed == (lane->listed != 0))
        return;
    lane->listed = listed;
    if (listed)
        row_list_put_last(links, &p->busy, place + 1);
    else
        row_list_take_out(links, &p->busy, place + 1);
}

/* Moves a record to the queue of its partition. Returns false if it has failed instead. */
static bool lane_append(const struct sender *s, uint32_t row)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    struct producer_record *record = record_at(world, p, row);
    if (!producing_check_record_size(world, s->id, record->key, record->value_bytes,
                                     s->max_request_bytes)) {
        record_fail(s, row, PRODUCER_REQUEST_TOO_LARGE);
        return false;
    }
    uint32_t place = 1 + kafka_partition(record->key, view_partitions(&p->view));
    if (!vector_reach(&world->region, &p->lanes, place, sizeof(struct lane)))
        return false;
    struct lane *lane = lane_at(world, p, place);
    record->place = place;
    if (lane->waiting.first == 0)
        lane->since_ns = world->now_ns;
    lane->waiting_bytes += record_bytes(record);
    row_queue_push(RECORD_LINKS(world, p, next), &lane->waiting, row);
    lane_list(world, p, place, true);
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
    uint32_t row = rows_take(&world->region, &p->records, sizeof *record);
    if (row == 0)
        return 0;
    *record_at(world, p, row) = *record;
    p->buffered++;
    p->buffered_bytes += record_bytes(record);
    row_list_put_last(RECORD_LINKS(world, p, older), &p->by_age, row);
    if (view_partitions(&p->view) != 0)
        return lane_append(s, row) ? row : 0;
    row_queue_push(RECORD_LINKS(world, p, next), &p->unknown, row);
    return row;
}

/* --- Batches ---------------------------------------------------------------------------------- */

static struct row_links batch_links(const struct world *world, const struct producer *p)
{
    return ROW_LINKS(struct batch, before, arena_at(&world->region, p->batches.at));
}

static void batch_serialize(struct world *world, const struct producer *p, struct batch *batch)
{
    batch->first = log_record_new(world, batch->count);
    for (uint32_t row = batch->records.first, i = 0; row != 0 && batch->first != 0; i++) {
        const struct producer_record *record = record_at(world, p, row);
        uint32_t bytes = record_bytes(record) + (i == 0 ? KAFKA_BATCH_BYTES : 0);
        *log_record(world, batch->first + i) =
            (struct log_record){.key = record->key,
                                .time_ns = world->now_ns,
                                .write = record->write,
                                .bytes = bytes,
                                .keyed = record->keyed,
                                .post = record->post,
                                .count = (uint32_t)((world->now_ns - record->since_ns) / MS_NS)};
        if (record->post != 0)
            bus_message_keep(world, record->post);
        batch->bytes += bytes;
        row = record->next;
    }
}

static uint32_t batch_new(struct world *world, struct producer *p, uint32_t place)
{
    uint32_t row = rows_take(&world->region, &p->batches, sizeof(struct batch));
    if (row == 0)
        return 0;
    struct lane *lane = lane_at(world, p, place);
    struct batch *batch = batch_at(world, p, row);
    const struct row_links links = RECORD_LINKS(world, p, next);
    batch->place = place;
    batch->serial = ++p->serials;
    for (uint32_t bytes = KAFKA_BATCH_BYTES; lane->waiting.first != 0; batch->count++) {
        struct producer_record *record = record_at(world, p, lane->waiting.first);
        bytes += record_bytes(record);
        if (bytes > BATCH_BYTES && batch->count != 0)
            break; /* A large record gets a batch of its own. */
        lane->waiting_bytes -= record_bytes(record);
        record->batch = row;
        row_queue_push(links, &batch->records, row_queue_pop(links, &lane->waiting));
    }
    lane->since_ns = world->now_ns;
    row_list_put_last(batch_links(world, p), &lane->batches, row);
    batch_serialize(world, p, batch);
    return row;
}

static void batch_end(const struct sender *s, uint32_t row, struct producer_result result)
{
    struct producer *p = s->producer;
    const struct batch *batch = batch_at(s->world, p, row);
    struct lane *lane = lane_at(s->world, p, batch->place);
    result.records = batch->records;
    result.first = batch->first;
    lane->sent -= batch->to != 0;
    row_list_take_out(batch_links(s->world, p), &lane->batches, row);
    rows_give(&s->world->region, &p->batches, sizeof(struct batch), row);
    s->ended(s, &result);
}

/* Schedules the batch to be sent again after retry.backoff.ms. */
static void batch_retry(struct world *world, struct producer *p, uint32_t row)
{
    struct batch *batch = batch_at(world, p, row);
    batch->to = 0;
    batch->ready_ns = world->now_ns + view_backoff_ns(&p->view, batch->tries);
    lane_at(world, p, batch->place)->sent--;
    lane_list(world, p, batch->place, true);
}

/* --- Sending ---------------------------------------------------------------------------------- */

/* With acks=0, a record counts as acknowledged while it is still in the socket. */
static void batch_written(const struct sender *s, uint32_t row, uint32_t broker)
{
    struct world *world = s->world;
    const struct batch *batch = batch_at(world, s->producer, row);
    uint32_t socket = view_socket_to(world, &s->producer->view, broker);
    for (uint32_t i = 0; i < batch->count; i++) {
        uint32_t write = log_record(world, batch->first + i)->write;
        message_tracking_publish(world, kafka_broker_root(world, broker), write);
        message_tracking_sent(world, socket, MESSAGE_TRACKING_TO_BROKER, write);
    }
    batch_end(s, row, (struct producer_result){.broker = broker});
}

/* Returns false if the batch has to wait. */
static bool batch_send(const struct sender *s, uint32_t row)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    struct batch *batch = batch_at(world, p, row);
    struct lane *lane = lane_at(world, p, batch->place);
    uint32_t leader = view_leader(world, &p->view, batch->place);
    struct message produce = kafka_message(KAFKA_PRODUCE);
    if (leader == 0) {
        view_mark_stale(world, &p->view);
        return false;
    }
    if (batch->first == 0 || !sequences_assign(world, p, lane, batch))
        return false; /* The region is full, so the simulation stops. */
    produce.bytes += batch->bytes;
    produce.flags = (uint16_t)(s->acks | (batch->tries != 0 ? KAFKA_RETRY : 0));
    produce.kafka.place = batch->place;
    produce.kafka.first = batch->first;
    produce.kafka.count = batch->count;
    produce.kafka.tag = row;
    produce.kafka.epoch = batch->serial;
    if (!view_send(world, s->id, &p->view, leader, &produce, s->acks != KAFKA_ACKS_NONE))
        return false;
    sequences_sent(lane, batch);
    if (batch->tries++ != 0 && s->retries != NULL) {
        *s->retries += batch->count;
        for (uint32_t i = 0; i < batch->count; i++)
            trace(world, s->id, TRACE_WRITE_RETRIED, log_record(world, batch->first + i)->write,
                  batch->tries + 1);
    }
    batch->to = leader;
    batch->sent_ns = world->now_ns;
    lane->sent++;
    if (s->acks == KAFKA_ACKS_NONE)
        batch_written(s, row, leader);
    return true;
}

/* Returns the first batch to send, 0 if all are in flight, or UINT32_MAX if it has to wait.  A
 * batch that has failed is sent again only after all earlier batches have ended. */
static uint32_t lane_next(const struct world *world, const struct producer *p,
                          const struct lane *lane)
{
    uint32_t row = lane->batches.first;
    while (row != 0 && batch_at(world, p, row)->to != 0)
        row = batch_at(world, p, row)->after;
    if (row == 0)
        return 0;
    const struct batch *batch = batch_at(world, p, row);
    bool waits = batch->numbered != 0 && p->id != 0 && row != lane->batches.first;
    return waits || batch->ready_ns > world->now_ns ? UINT32_MAX : row;
}

static void lane_send(const struct sender *s, uint32_t place)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    for (;;) {
        struct lane *lane = lane_at(world, p, place);
        uint32_t row = lane->sent < MAX_IN_FLIGHT ? lane_next(world, p, lane) : UINT32_MAX;
        if (row == UINT32_MAX)
            return;
        if (row == 0 && lane->waiting.first == 0) {
            lane_list(world, p, place, false);
            return;
        }
        if (row == 0 && lane->waiting_bytes < BATCH_BYTES &&
            lane->since_ns + s->linger_ns > world->now_ns)
            return;
        if ((row == 0 || batch_at(world, p, row)->numbered == 0) &&
            !sequences_can_assign(world, p, lane))
            return;
        row = row != 0 ? row : batch_new(world, p, place);
        if (row == 0 || !batch_send(s, row))
            return;
    }
}

void producer_flush(const struct sender *s)
{
    struct producer *p = s->producer;
    sequences_identify(s->world, p, s->idempotent);
    while (view_partitions(&p->view) != 0 && p->unknown.first != 0)
        lane_append(s, row_queue_pop(RECORD_LINKS(s->world, p, next), &p->unknown));
    for (uint32_t i = p->busy.first, next; i != 0; i = next) {
        next = lane_at(s->world, p, i - 1)->after;
        lane_send(s, i - 1);
    }
}

/* --- Timeouts --------------------------------------------------------------------------------- */

uint64_t producer_deadline(const struct world *world, const struct producer *p, uint64_t linger_ns,
                           uint64_t oldest_ns)
{
    uint64_t due_ns = view_due(world, &p->view);
    if (oldest_ns != TIME_NEVER) {
        uint64_t request_ns = oldest_ns + VIEW_REQUEST_NS;
        request_ns = request_ns > world->now_ns ? request_ns : world->now_ns + SECOND_NS;
        due_ns = request_ns < due_ns ? request_ns : due_ns;
    }
    for (uint32_t i = p->busy.first; i != 0; i = lane_at(world, p, i - 1)->after) {
        const struct lane *lane = lane_at(world, p, i - 1);
        uint64_t lane_ns = lane->since_ns + linger_ns;
        if (lane->batches.first != 0) {
            const struct batch *first = batch_at(world, p, lane->batches.first);
            lane_ns = first->to != 0 ? TIME_NEVER : first->ready_ns;
        }
        if (lane_ns > world->now_ns && lane_ns < due_ns)
            due_ns = lane_ns;
    }
    return due_ns;
}

/* Retries the batches that are in flight to `broker`, or have been since `before_ns`. */
static void retry_in_flight(struct world *world, struct producer *p, uint32_t broker,
                            uint64_t before_ns)
{
    p->sent_ns = world->now_ns;
    for (uint32_t place = 0; place < p->lanes.count; place++)
        for (uint32_t i = lane_at(world, p, place)->batches.first; i != 0;
             i = batch_at(world, p, i)->after) {
            const struct batch *batch = batch_at(world, p, i);
            if (batch->to != 0 && (batch->to == broker || batch->sent_ns <= before_ns))
                batch_retry(world, p, i);
            else if (batch->to != 0 && batch->sent_ns < p->sent_ns)
                p->sent_ns = batch->sent_ns;
        }
}

void producer_disconnected(struct world *world, struct producer *p, uint32_t broker)
{
    retry_in_flight(world, p, broker, 0);
}

void producer_time_out(const struct sender *s)
{
    struct producer *p = s->producer;
    for (uint32_t broker; (broker = view_close_timed_out(s->world, s->id, &p->view)) != 0;)
        producer_disconnected(s->world, p, broker);
    if (s->world->now_ns >= p->sent_ns + VIEW_REQUEST_NS)
        retry_in_flight(s->world, p, 0, s->world->now_ns - VIEW_REQUEST_NS);
}

void producer_expire(const struct sender *s, uint32_t row)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    struct producer_record *record = record_at(world, p, row);
    struct lane *lane = record->place == 0 ? NULL : lane_at(world, p, record->place);
    component_log_often(world, s->id,
                        "org.apache.kafka.common.errors.TimeoutException: Expiring 1 "
                        "record(s): delivery.timeout.ms has passed since batch creation");
    if (record->batch != 0) {
        sequences_expired(lane, batch_at(world, p, record->batch));
        batch_end(s, record->batch, (struct producer_result){.error = PRODUCER_EXPIRED});
        return;
    }
    /* Records expire in their order, so this one is at the front or close to it. */
    struct row_list *queue = lane != NULL ? &lane->waiting : &p->unknown;
    uint32_t previous = 0, *link = &queue->first;
    for (; *link != row; link = &record_at(world, p, previous)->next)
        previous = *link;
    *link = record->next;
    record->next = 0;
    queue->last = queue->last == row ? previous : queue->last;
    if (lane != NULL)
        lane->waiting_bytes -= record_bytes(record);
    record_fail(s, row, lane != NULL ? PRODUCER_EXPIRED : PRODUCER_NO_METADATA);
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
static void batch_too_large(const struct sender *s, uint32_t row)
{
    struct producer *p = s->producer;
    struct batch *batch = batch_at(s->world, p, row);
    uint32_t place = batch->place;
    if (batch->count > 1) {
        batch_retry(s->world, p, row);
        batch->ready_ns = s->world->now_ns;
        batch->tries = 0;
        return;
    }
    producing_log_rejected_record(s->world, s->id);
    batch_end(s, row, (struct producer_result){.error = PRODUCER_MESSAGE_TOO_LARGE});
    sequences_refused(s->world, p, lane_at(s->world, p, place));
}

void producer_response(const struct sender *s, uint32_t broker, const struct message *response)
{
    struct world *world = s->world;
    struct producer *p = s->producer;
    uint32_t row = response->kafka.tag, error = response->kafka.error;
    if (response->type != KAFKA_PRODUCED || row == 0 || row > p->batches.used)
        return;
    const struct batch *batch = batch_at(world, p, row);
    if (batch->to != broker || batch->serial != response->kafka.epoch)
        return; /* The batch has expired or was sent again. */
    struct lane *lane = lane_at(world, p, batch->place);
    if (error == KAFKA_OK) {
        sequences_acked(lane, batch);
        batch_end(s, row,
                  (struct producer_result){.broker = broker, .end = response->kafka.offset});
        return;
    }
    if (error == KAFKA_MESSAGE_TOO_LARGE) {
        batch_too_large(s, row);
        return;
    }
    if (error == KAFKA_NOT_LEADER || error == KAFKA_UNKNOWN_TOPIC)
        view_mark_stale(world, &p->view);
    if (error == KAFKA_OUT_OF_ORDER_SEQUENCE)
        sequences_gap(world, p, lane, batch);
    batch_retry(world, p, row);
}

enum view_news producer_socket(const struct sender *s, uint32_t socket, enum socket_event what)
{
    uint32_t broker = 0;
    struct message response;
    enum view_news news = view_socket(s->world, s->id, &s->producer->view, socket, what, &broker);
    while (news == VIEW_READS &&
           view_receive(s->world, s->id, &s->producer->view, broker, &response))
        producer_response(s, broker, &response);
    if (news == VIEW_DOWN)
        producer_disconnected(s->world, s->producer, broker);
    return news;
}

bool producer_discard(struct world *world, struct producer *p, struct producer_record *record)
{
    return record_remove(world, p, p->by_age.first, record);
}

void producer_reset(struct world *world, struct producer *p)
{
    rows_clear(&world->region, &p->records, sizeof(struct producer_record));
    rows_clear(&world->region, &p->batches, sizeof(struct batch));
    vector_clear(&world->region, &p->lanes);
    view_forget(world, &p->view);
    *p = (struct producer){.view = p->view, .serials = p->serials, .sent_ns = p->sent_ns};
}
