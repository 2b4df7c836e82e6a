/*
 * Manages a worker's membership in a Kafka consumer group: it joins, sends heartbeats, and rejoins
 * when members come or go.
 *
 * A separate thread sends the heartbeats, so a busy worker stays in its group until it has not
 * polled for max-poll-interval (kafka.group.1). A worker rejoins on its next poll, and no member
 * consumes until all of them have rejoined (kafka.rebalance.1).
 */
#include "sim/engine/hot.h"
#include "sim/kafka/broker.h"
#include "sim/worker/worker.h"

#define TICK_NS               (100 * MS_NS)
#define JOIN_MARGIN_NS        (5 * SECOND_NS) /* JOIN_GROUP_TIMEOUT_LAPSE of the Java client */
#define CONSUMER_HEARTBEAT_NS (3 * SECOND_NS) /* heartbeat.interval.ms */
#define CLOSE_NS              (30 * SECOND_NS) /* The maximum time that close() waits for a response. */

static struct reader *reader_of(const struct world *world, uint32_t id)
{
    return &worker_of(world, id)->reader;
}

static void reader_schedule_tick(struct world *world, uint32_t id)
{
    const struct payload payload = {.u32 = {WORKER_EVENT_TICK, 0, component_at(world, id)->life}};
    world_after(world, TICK_NS, id, WORKER_EVENT_TICK, &payload);
}

/* Sends a request to the group coordinator. */
bool reader_send_to_coordinator(struct world *world, uint32_t id, struct message *what,
                                bool expects_response)
{
    struct reader *r = reader_of(world, id);
    uint32_t coordinator = view_leader(world, &r->view, 0);
    what->kafka.place = r->group;
    what->kafka.epoch = r->generation;
    if (what->type != KAFKA_FETCH_COMMITTED)
        what->kafka.count = component_at(world, id)->life;
    if (coordinator == 0)
        view_mark_stale(world, &r->view);
    return coordinator != 0 && view_send(world, id, &r->view, coordinator, what, expects_response);
}

/* Models an exception from the consumer's constructor or from poll(): the application closes the
 * consumer and creates a new one after recovery_interval. */
static void reader_throw_exception(struct world *world, uint32_t id, const char *line,
                                   const char *cause)
{
    struct reader *r = reader_of(world, id);
    struct message leave = kafka_message(KAFKA_LEAVE);
    if (r->generation != 0)
        reader_send_to_coordinator(world, id, &leave, false);
    r->generation = 0;
    component_log_often(world, id, line);
    if (cause != NULL)
        component_log_often(world, id, cause);
    r->stage = READER_UNJOINED;
    r->join_ns = world->now_ns + parameter_get(world, id, WORKER_RECOVERY);
}

COLD static void reader_send_join(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    uint32_t coordinator = view_leader(world, &r->view, 0);
    struct message join = kafka_message(KAFKA_JOIN);
    if (r->join_ns > world->now_ns || view_partitions(&r->view) == 0)
        return;
    r->join_ns = world->now_ns + TICK_NS;
    if (parameter_get(world, id, WORKER_SESSION_TIMEOUT) <= CONSUMER_HEARTBEAT_NS) {
        reader_throw_exception(
            world, id, "org.apache.kafka.common.KafkaException: Failed to construct kafka consumer",
            "Caused by: java.lang.IllegalArgumentException: Heartbeat must be set lower than the "
            "session timeout");
        return;
    }
    join.kafka.place = r->group;
    join.kafka.count = component_at(world, id)->life;
    join.kafka.offset = parameter_get(world, id, WORKER_SESSION_TIMEOUT);
    join.kafka.epoch = r->partitions = view_partitions(&r->view);
    join.kafka.first = (uint32_t)(parameter_get(world, id, WORKER_MAX_POLL_INTERVAL) / MS_NS);
    if (coordinator == 0)
        view_mark_stale(world, &r->view);
    else if (view_send(world, id, &r->view, coordinator, &join, false))
        r->stage = READER_JOINING;
    r->coordinator = coordinator;
}

/* The coordinator may hold a JoinGroup for a whole rebalance, so that request has its own timeout.
 */
COLD static bool is_join_expired(const struct world *world, uint32_t id)
{
    uint64_t sent_ns = reader_of(world, id)->join_ns - TICK_NS;
    uint64_t timeout_ns = parameter_get(world, id, WORKER_MAX_POLL_INTERVAL) + JOIN_MARGIN_NS;
    return world->now_ns - sent_ns >= (timeout_ns > VIEW_REQUEST_NS ? timeout_ns : VIEW_REQUEST_NS);
}

/* Sends an OffsetFetch, unless the current coordinator is already answering one. */
COLD static void positions_request(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    uint32_t coordinator = view_leader(world, &r->view, 0);
    struct message request = kafka_message(KAFKA_FETCH_COMMITTED);
    if (r->coordinator != 0 && r->coordinator == coordinator)
        return;
    request.kafka.first = r->fetcher.first;
    request.kafka.count = r->parts.count;
    r->coordinator = reader_send_to_coordinator(world, id, &request, true) ? coordinator : 0;
}

/* Drops the assignment and the buffered records, which other members may then receive, and
 * prepares to rejoin. */
void reader_rejoin(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    poll_forget(world, id);
    r->stage = READER_UNJOINED;
    r->must_join = 0;
    r->join_ns = world->now_ns;
}

COLD static void reader_handle_join_response(struct world *world, uint32_t id,
                                             const struct message *what)
{
    struct reader *r = reader_of(world, id);
    if (r->stage != READER_JOINING)
        return;
    if (what->kafka.error == KAFKA_INVALID_SESSION_TIMEOUT) {
        reader_throw_exception(
            world, id,
            "JoinGroup failed due to fatal error: The session timeout is not within the range "
            "allowed by the broker (as configured by group.min.session.timeout.ms and "
            "group.max.session.timeout.ms).",
            NULL);
        return;
    }
    if (what->kafka.error != KAFKA_OK) {
        reader_rejoin(world, id);
        view_mark_stale(world, &r->view);
        return;
    }
    r->generation = what->kafka.epoch;
    r->beat_ns = r->commit_ns = r->polled_ns = world->now_ns;
    r->leads = what->flags;
    r->must_join = 0;
    trace(world, id, TRACE_GROUP_JOINED, what->kafka.count, r->generation);
    poll_assign(world, id, what->kafka.first, what->kafka.count);
    r->stage = what->kafka.count == 0 ? READER_CONSUMING : READER_FETCHING_OFFSETS;
    r->coordinator = 0;
    if (r->stage == READER_FETCHING_OFFSETS)
        positions_request(world, id);
}

/* Handles a group error: either the broker is no longer the coordinator, or the group has moved
 * on and this member must rejoin. */
static void reader_handle_group_error(struct world *world, uint32_t id, uint32_t error)
{
    struct reader *r = reader_of(world, id);
    if (error == KAFKA_NOT_COORDINATOR)
        view_mark_stale(world, &r->view);
    else if (error != KAFKA_OK && r->stage >= READER_FETCHING_OFFSETS)
        r->must_join = 1;
}

static void reader_handle_response(struct world *world, uint32_t id, uint32_t from,
                                   const struct message *what)
{
    struct reader *r = reader_of(world, id);
    switch ((enum kafka_type)what->type) {
    case KAFKA_FETCHED:
        poll_fetched(world, id, from, what);
        break;
    case KAFKA_OFFSET:
        poll_on_offset_reset(world, id, what);
        break;
    case KAFKA_JOINED:
        reader_handle_join_response(world, id, what);
        break;
    case KAFKA_POSITIONS:
        reader_handle_group_error(world, id, what->kafka.error);
        if (r->stage != READER_FETCHING_OFFSETS || from != r->coordinator)
            break;
        r->coordinator = 0; /* After an error, the next tick repeats the request. */
        if (what->kafka.error == KAFKA_OK)
            poll_positions(world, id, what);
        break;
    case KAFKA_COMMITTED:
        reader_handle_group_error(world, id, what->kafka.error);
        poll_committed(world, id, (enum kafka_error)what->kafka.error);
        break;
    case KAFKA_HEARTBEAT_RESPONSE:
        reader_handle_group_error(world, id, what->kafka.error);
        break;
    case KAFKA_LEFT:
        r->closing = r->closing != 0 ? 2 : 0;
        break;
    default:
        break;
    }
}

/* Handles a lost connection to a broker, whose pending requests will get no response. */
COLD static void reader_handle_disconnect(struct world *world, uint32_t id, uint32_t broker)
{
    struct reader *r = reader_of(world, id);
    r->recommit = 1; /* A broker that crashed may have lost committed offsets. */
    fetcher_disconnected(world, &r->fetcher, broker);
    fetcher_retry_position_lookups(world, &r->fetcher, &r->view);
    if (r->committing == broker)
        poll_uncommitted(world, id);
    if (view_leader(world, &r->view, 0) == broker)
        r->closing = r->closing != 0 ? 2 : 0;
    /* The metadata may already name another coordinator, or none. */
    if ((r->stage == READER_JOINING || r->stage == READER_FETCHING_OFFSETS) &&
        r->coordinator == broker)
        reader_rejoin(world, id);
}

void reader_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what)
{
    struct reader *r = reader_of(world, id);
    uint32_t broker = 0;
    struct message message;
    switch (view_socket(world, id, &r->view, socket, what, &broker)) {
    case VIEW_READS:
        while (view_receive(world, id, &r->view, broker, &message))
            reader_handle_response(world, id, broker, &message);
        break;
    case VIEW_DOWN:
        reader_handle_disconnect(world, id, broker);
        break;
    case VIEW_UP:
    case VIEW_NOTHING:
        break;
    }
    if (r->closing != 0 ||
        (r->stage == READER_UNJOINED && worker_of(world, id)->state == WORKER_STOPPING)) {
        worker_try_exit(world, id);
        return;
    }
    view_refresh_metadata(world, id, &r->view, parameter_text(world, id, WORKER_FROM));
    if (r->stage == READER_UNJOINED)
        reader_send_join(world, id);
    poll_next_batch(world, id);
    poll_fetch(world, id);
}

/* --- Process lifecycle ------------------------------------------------------------------------ */

void reader_start(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    uint32_t broker = component_named(world, parameter_text(world, id, WORKER_FROM), 0);
    const char *group = parameter_text(world, id, WORKER_GROUP);
    view_begin(world, id, &r->view);
    r->group = kafka_broker_group(world, broker == 0 ? "" : kafka_broker_cluster(world, broker),
                                  group[0] != 0 ? group : component_at(world, id)->name);
    r->stage = READER_UNJOINED;
    r->join_ns = r->polled_ns = world->now_ns;
    view_refresh_metadata(world, id, &r->view, parameter_text(world, id, WORKER_FROM));
    reader_schedule_tick(world, id);
}

void reader_on_exit(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    poll_forget(world, id);
    view_forget(world, &r->view);
    vector_clear(&world->region, &r->failed);
    const struct kafka_view view = r->view;
    *r = (struct reader){.view = view, .group = r->group};
}

bool reader_leave(struct world *world, uint32_t id)
{
    struct message leave = kafka_message(KAFKA_LEAVE);
    return reader_of(world, id)->stage != READER_UNJOINED &&
           reader_send_to_coordinator(world, id, &leave, false);
}

static void reader_send_heartbeat(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    struct message beat = kafka_message(KAFKA_HEARTBEAT);
    uint64_t max_interval_ns = parameter_get(world, id, WORKER_MAX_POLL_INTERVAL);
    if (r->stage < READER_FETCHING_OFFSETS || r->beat_ns + CONSUMER_HEARTBEAT_NS > world->now_ns)
        return;
    r->beat_ns = world->now_ns;
    if (r->polled_ns + max_interval_ns > world->now_ns) {
        reader_send_to_coordinator(world, id, &beat, true);
        return;
    }
    trace(world, id, TRACE_GROUP_LEFT, 0, 0);
    component_log(world, id, "consumer poll timeout has expired: max.poll.interval.ms");
    reader_leave(world, id);
    r->must_join = 1;
    r->beat_ns = TIME_NEVER - CONSUMER_HEARTBEAT_NS; /* It stays out of the group until it polls. */
}

void reader_tick(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    if (r->closing != 0) {
        r->closing = r->join_ns + CLOSE_NS > world->now_ns ? r->closing : 2;
        reader_schedule_tick(world, id);
        worker_try_exit(world, id);
        return;
    }
    for (uint32_t broker; (broker = view_close_timed_out(world, id, &r->view)) != 0;)
        reader_handle_disconnect(world, id, broker);
    view_refresh_metadata(world, id, &r->view, parameter_text(world, id, WORKER_FROM));
    if (r->stage >= READER_FETCHING_OFFSETS && r->leads != 0 &&
        r->partitions != view_partitions(&r->view))
        r->must_join = 1; /* The topic has new partitions. */
    if (r->stage == READER_JOINING && r->coordinator != view_leader(world, &r->view, 0))
        reader_rejoin(world, id); /* The coordinator has changed. */
    if (r->stage == READER_JOINING && is_join_expired(world, id)) {
        view_disconnect(world, id, &r->view, r->coordinator);
        reader_handle_disconnect(world, id, r->coordinator);
    }
    if (r->stage == READER_FETCHING_OFFSETS)
        positions_request(world, id);
    reader_send_heartbeat(world, id);
    if (r->stage == READER_UNJOINED)
        reader_send_join(world, id);
    poll_next_batch(world, id);
    poll_fetch(world, id);
    reader_schedule_tick(world, id);
}
