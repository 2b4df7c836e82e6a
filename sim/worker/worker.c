/*
 * Implements a worker's process lifecycle, its RabbitMQ connection and heartbeats, and its
 * component definition.
 */
#include "sim/worker/worker.h"

#include "sim/engine/hot.h"
#include <string.h>

#include "sim/engine/depend.h"
#include "sim/kafka/broker.h"
#include "sim/net/process.h"
#include "sim/net/tcp/tcp.h"
#include "sim/rabbitmq/broker.h"
#include "sim/route/process_routes.h"

/* Half intervals without received data, which equals 2 heartbeat intervals. */
#define MAX_MISSED_HEARTBEATS 4u
#define HANDSHAKE_NS          (10 * SECOND_NS) /* DEFAULT_HANDSHAKE_TIMEOUT of the Java client */

/* --- Connection ------------------------------------------------------------------------------- */

static void worker_schedule_event(struct world *world, uint32_t id, uint64_t delay_ns,
                                  enum worker_event what, uint32_t number)
{
    const struct payload payload = {.u32 = {(uint32_t)what, number, component_at(world, id)->life}};
    world_after(world, delay_ns, id, (uint8_t)what, &payload);
}

COLD static void worker_connect(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    const struct connecting by = {.component = id,
                                  .to = parameter_text(world, id, WORKER_FROM),
                                  .via = "",
                                  .route = &w->discovery,
                                  .open = connector_connect};
    w->state = by.to[0] != 0 ? WORKER_CONNECTING : WORKER_DISCONNECTED;
    w->connections++;
    if (w->state == WORKER_DISCONNECTED)
        return; /* It only runs a schedule. */
    w->beats = 0;
    connector_open(world, &by, &w->on);
    if (w->on.socket != 0) {
        message_tracking_open(world, w->on.socket);
        worker_schedule_event(world, id, HANDSHAKE_NS, WORKER_EVENT_HANDSHAKE, w->connections);
    } else {
        worker_schedule_event(world, id, parameter_get(world, id, WORKER_RECOVERY),
                              WORKER_EVENT_CONNECT, w->connections);
    }
}

COLD static void worker_continue_shutdown(struct world *world, uint32_t id);

/* Handles a closed or lost socket. If connecting failed, the worker tries the next broker at
 * once; otherwise, or after trying every broker, it waits for recovery_interval. */
COLD static void worker_handle_disconnect(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    const char *from = parameter_text(world, id, WORKER_FROM);
    w->discovery.turn++;
    bool more = w->state == WORKER_CONNECTING && component_named(world, from, ++w->tried) != 0;
    if (w->state == WORKER_CONSUMING)
        trace(world, id, TRACE_CONNECTION_LOST, w->on.to, 0);
    message_tracking_reader_closed(world, w->on.socket, MESSAGE_TRACKING_TO_WORKER);
    w->on.socket = 0;
    tasks_on_disconnect(world, id);
    if (w->state == WORKER_STOPPING) {
        worker_continue_shutdown(world, id);
        return;
    }
    w->state = WORKER_DISCONNECTED;
    w->tried = more ? w->tried : 0;
    worker_schedule_event(world, id, more ? 0 : parameter_get(world, id, WORKER_RECOVERY),
                          WORKER_EVENT_CONNECT, w->connections);
}

COLD static void worker_close_connection(struct world *world, uint32_t id)
{
    uint32_t socket = worker_of(world, id)->on.socket;
    tcp_close(world, socket, id);
    worker_handle_disconnect(world, id);
}

/* Starts consuming once the channel is open. */
COLD static void worker_start_consuming(struct world *world, uint32_t id,
                                        const struct message *opened)
{
    struct worker *w = worker_of(world, id);
    struct message consume = amqp_message(AMQP_CONSUME);
    consume.amqp.tag = parameter_get(world, id, WORKER_PREFETCH);
    consumers_reset(world, id);
    consume.amqp.key = w->consumers.count;
    consume.bytes *= w->consumers.count != 0 ? w->consumers.count : 1;
    consume.flags = parameter_get(world, id, WORKER_ACK) == ACK_NONE ? AMQP_NO_ACK : 0;
    w->heartbeat_ns = opened->amqp.tag;
    w->state = WORKER_CONSUMING;
    w->last_opened = w->connections;
    w->tried = 0;
    trace(world, id, TRACE_CONNECTED, w->on.to, 0);
    tcp_send(world, w->on.socket, id, &consume);
    if (w->heartbeat_ns != 0)
        worker_schedule_event(world, id, w->heartbeat_ns / 2, WORKER_EVENT_HEARTBEAT,
                              w->connections);
}

static void worker_receive_messages(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    struct message what, reply;
    while (w->on.socket != 0 && tcp_receive(world, w->on.socket, id, &what)) {
        w->beats = 0;
        if (what.type == AMQP_DELIVER)
            tasks_take(world, id, &what);
        else if (what.type == AMQP_CLOSE)
            worker_close_connection(world, id);
        else if (what.type < AMQP_CHANNEL_OPEN_OK &&
                 amqp_handshake_reply((enum amqp_type)what.type, &reply))
            tcp_send(world, w->on.socket, id, &reply);
        else if (what.type == AMQP_CHANNEL_OPEN_OK && w->state != WORKER_STOPPING)
            worker_start_consuming(world, id,
                                   &what); /* After SIGTERM, this would undo the shutdown. */
    }
    tasks_begin(world, id);
}

static void worker_socket(struct world *world, uint32_t id, uint32_t connection,
                          enum socket_event what)
{
    struct worker *w = worker_of(world, id);
    uint64_t cookie = tcp_cookie(world, connection, id);
    struct call_result result;
    if (cookie >> 32 == DEAD_LETTER_COOKIE >> 32) {
        publishers_socket(world, id, &w->dead_letters, (uint32_t)cookie, connection, what);
        dead_letters_settle(world, id);
        return;
    }
    if (calls_own_cookie(cookie) || pools_socket(world, id, connection, what)) {
        if (calls_own_cookie(cookie) && calls_socket(world, id, cookie, connection, what, &result))
            run_call_result(world, id, &result);
        handler_settle(world, id);
        return;
    }
    if (w->reads != 0) {
        reader_socket(world, id, connection, what);
        return;
    }
    if (connection != w->on.socket)
        return;
    switch (what) {
    case SOCKET_CONNECTED: {
        const struct message header = amqp_message(AMQP_HEADER);
        tcp_send(world, connection, id, &header);
        break;
    }
    case SOCKET_READABLE:
        worker_receive_messages(world, id);
        break;
    case SOCKET_WRITABLE:
        tasks_flush_acks(world, id);
        break;
    case SOCKET_CLOSED:
        worker_receive_messages(world, id);
        if (w->on.socket == connection)
            worker_close_connection(world, id);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        worker_handle_disconnect(world, id);
        break;
    default:
        break;
    }
}

/* Both sides send a heartbeat every half interval. A peer that is silent for two intervals is
 * considered dead. */
COLD static void beats(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    const struct message beat = amqp_message(AMQP_HEARTBEAT);
    if (++w->beats > MAX_MISSED_HEARTBEATS) {
        worker_close_connection(world, id);
        return;
    }
    tcp_send(world, w->on.socket, id, &beat);
    worker_schedule_event(world, id, w->heartbeat_ns / 2, WORKER_EVENT_HEARTBEAT, w->connections);
}

/* --- Process lifecycle ------------------------------------------------------------------------ */

static void gone(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    if (w->on.socket != 0)
        message_tracking_reader_closed(world, w->on.socket, MESSAGE_TRACKING_TO_WORKER);
    w->on = (struct connector){0};
    w->state = WORKER_DOWN;
    if (w->reads != 0)
        reader_on_exit(world, id);
    tasks_forget(world, id);
    publishers_gone(world, &w->dead_letters);
    w->dead_letters = (struct publishers){0};
    runs_gone(world, id);
    calls_gone(world, id);
    w->awaits_schedule = 0;
    vector_clear(&world->region, &w->missed);
}

/* Continues a graceful shutdown after SIGTERM. The worker takes no new messages, finishes those
 * in progress, and closes its channel, so that the broker receives all of its acks. */
COLD static void worker_continue_shutdown(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    const struct message close = amqp_message(AMQP_CLOSE);
    if (w->busy != 0 || (w->reads != 0 && w->waiting.first != 0))
        return; /* A Kafka consumer finishes all records of its last poll. */
    w->awaits_schedule = w->runs.scheduled_run != 0;
    if (w->awaits_schedule != 0)
        return;
    if (w->reads != 0 && w->reader.closing == 0)
        poll_close(world, id);
    if (w->reads != 0 && w->reader.closing == 1)
        return;
    if (w->on.socket != 0 && tcp_send(world, w->on.socket, id, &close))
        return;
    component_exit(world, id, 0);
    tcp_process_ended(world, id);
    gone(world, id);
}

void worker_try_exit(struct world *world, uint32_t id)
{
    if (worker_of(world, id)->state == WORKER_STOPPING)
        worker_continue_shutdown(world, id);
}

static void worker_begin_shutdown(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    if (!component_at(world, id)->up || w->state == WORKER_STOPPING)
        return;
    w->state = WORKER_STOPPING;
    worker_continue_shutdown(world, id);
}

void worker_proceed(struct world *world, uint32_t id)
{
    tasks_begin(world, id);
    if (worker_of(world, id)->reads != 0) {
        poll_next_batch(world, id);
        poll_fetch(world, id);
    }
    if (worker_of(world, id)->state == WORKER_STOPPING)
        worker_continue_shutdown(world, id);
}

static void worker_dispatch_event(struct world *world, uint32_t id, unsigned what,
                                  const struct payload *payload)
{
    struct worker *w = worker_of(world, id);
    uint32_t number = payload->u32[1];
    if (payload->u32[2] != component_at(world, id)->life || w->state == WORKER_DOWN)
        return;
    switch ((enum worker_event)what) {
    case WORKER_EVENT_TICK:
        if (w->reads == 0)
            break;
        reader_tick(world, id);
        publishers_poll(world, id, &w->dead_letters);
        dead_letters_settle(world, id);
        break;
    case WORKER_EVENT_RETRY:
        error_retry(world, id, number);
        break;
    case WORKER_EVENT_DONE:
        handler_begin(world, id, number);
        break;
    case WORKER_EVENT_CONNECT:
        if (number == w->connections && w->on.socket == 0 && w->state != WORKER_STOPPING)
            worker_connect(world, id);
        break;
    case WORKER_EVENT_HANDSHAKE:
        if (number == w->connections && number != w->last_opened && w->on.socket != 0)
            worker_close_connection(world, id);
        break;
    case WORKER_EVENT_HEARTBEAT:
        if (number == w->connections && w->on.socket != 0)
            beats(world, id);
        break;
    default:
        break;
    }
}

static void worker_event(struct world *world, uint32_t id, const struct event *event)
{
    struct call_result result;
    if (event_what(event) == WORKER_EVENT_CALL) {
        if (calls_event(world, id, event, component_at(world, id)->paused != 0, &result))
            run_call_result(world, id, &result);
    } else if (event_what(event) == WORKER_EVENT_RUN)
        runs_event(world, id, event);
    else if (event_what(event) == WORKER_EVENT_POOL)
        pools_event(world, id, event);
    else if (event_what(event) == WORKER_EVENT_MITIGATION)
        mitigations_event(world, id, event);
    else if (component_at(world, id)->paused != 0)
        late_keep(world, &worker_of(world, id)->missed, event);
    else
        worker_dispatch_event(world, id, event_what(event), &event->payload);
    handler_settle(world, id);
}

/* Handles the events that came due while the worker was paused. */
static void worker_resume_after_pause(struct world *world, uint32_t id)
{
    late_happen(world, id, &worker_of(world, id)->missed, worker_dispatch_event);
}

static void worker_start_process(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    mitigations_start(world, id);
    w->reads = worker_names_kafka(world, parameter_text(world, id, WORKER_FROM));
    if (w->reads == 0) {
        worker_connect(world, id);
        return;
    }
    w->state = WORKER_CONSUMING;
    reader_start(world, id);
}

static void worker_init(struct world *world, uint32_t id)
{
    pools_init(world, id, WORKER_POOL, WORKER_CONNECT_TIMEOUT, WORKER_EVENT_POOL);
    mitigations_init(world, id, WORKER_MITIGATIONS, WORKER_RETRY, WORKER_EVENT_MITIGATION);
    handler_init(world, id);
}

static void worker_settled(struct world *world, uint32_t id)
{
    struct reader *r = &worker_of(world, id)->reader;
    if (r->listeners.count != listeners_wanted(world, id))
        r->must_join = 1; /* Partitions move between threads only in a rebalance. */
    handler_configure(world, id);
    handler_settle(world, id);
}

static void worker_signal(struct world *world, uint32_t id, enum signal signal)
{
    static const struct process process = {
        .start = worker_start_process, .gone = gone, .thaw = worker_resume_after_pause};
    if (signal == SIGNAL_TERM)
        worker_begin_shutdown(world, id);
    else
        process_signal(world, id, signal, &process);
    worker_settled(world, id);
}

/* --- Settings --------------------------------------------------------------------------------- */

/* Applies a changed setting. The worker reconnects to send the broker any setting that the
 * broker must know. */
static void worker_changed(struct world *world, uint32_t id, unsigned parameter)
{
    struct worker *w = worker_of(world, id);
    bool uses_kafka = worker_names_kafka(world, parameter_text(world, id, WORKER_FROM));
    mitigations_changed(world, id, parameter);
    if (w->state == WORKER_DOWN || component_at(world, id)->paused != 0)
        return;
    if (uses_kafka || w->reads != 0) {
        if (parameter == WORKER_FROM || parameter == WORKER_GROUP) { /* This acts like a restart. */
            tcp_process_ended(world, id);
            gone(world, id);
            component_at(world, id)->life++; /* This invalidates its pending events. */
            worker_start_process(world, id);
        } else if (parameter == WORKER_SESSION_TIMEOUT &&
                   w->reader.stage >= READER_FETCHING_OFFSETS) {
            w->reader.must_join = 1; /* The group must learn the new timeout. */
        }
        tasks_begin(world, id);
        return;
    }
    if (parameter == WORKER_FROM || parameter == WORKER_PREFETCH || parameter == WORKER_ACK ||
        parameter == WORKER_CONCURRENCY) {
        if (w->on.socket != 0)
            worker_close_connection(world, id);
        if (w->state == WORKER_DISCONNECTED)
            worker_connect(world, id);
    }
    tasks_begin(world, id);
}

static void worker_removed(struct world *world, uint32_t id)
{
    vector_clear(&world->region, &worker_of(world, id)->missed);
    runs_gone(world, id);
    shorthand_removed(world, id);
    calls_removed(world, id);
}

/* Returns target `i` of the worker: its brokers, and then the target of `calls=` with its
 * standbys, unless a route replaces it. */
static uint32_t parameters_lead_to(const struct world *world, uint32_t id, uint32_t i)
{
    const char *from = parameter_text(world, id, WORKER_FROM);
    const char *calls = parameter_text(world, id, WORKER_CALLS);
    uint32_t queues = names_count(from);
    if (i < queues)
        return component_named(world, from, i);
    if (calls[0] == 0 || parameter_text(world, id, WORKER_ROUTE)[0] != 0)
        return 0;
    return i > queues && pools_of(world, id)->named != 0
               ? pools_standby(world, id, i - queues - 1)
               : component_named(world, calls, i - queues);
}

static uint32_t worker_leads_to(const struct world *world, uint32_t id, uint32_t i)
{
    for (uint32_t k = 0, to; (to = parameters_lead_to(world, id, k)) != 0; k++)
        if (i-- == 0)
            return to;
    const char *dead_letter = parameter_text(world, id, WORKER_DEAD_LETTER);
    for (uint32_t k = 0, to; (to = component_named(world, dead_letter, k)) != 0; k++)
        if (i-- == 0)
            return to;
    return routes_lead_to(world, id, &i);
}

static void worker_depends(const struct world *world, uint32_t id, struct dependencies *on)
{
    uint32_t queues = names_count(parameter_text(world, id, WORKER_FROM));
    bool reads = parameter_get(world, id, WORKER_CALLS_OP) == POOL_SELECT;
    for (uint32_t i = 0, part; (part = parameters_lead_to(world, id, i)) != 0; i++) {
        /* Any one of its brokers is enough, but it also needs the component that it calls. */
        uint16_t need =
            pools_of(world, id)->named != 0 && i >= queues ? (uint16_t)(i - queues + 1) : 0;
        bool unused = reads ? i == queues && pools_standby(world, id, 0) != 0 : i > queues;
        dependency_add(
            world, on,
            (struct dependency){
                .part = part,
                .need = need,
                .optional = (need != 0 && unused) ||
                            (i >= queues && parameter_get(world, id, WORKER_FALLBACK) != 0)});
    }
    routes_depend(world, id, on);
}

static const struct over_time worker_over_time[] = {
    {"done+done_twice", {"messages processed", "처리한 메시지"}},
    {"done_twice", {"duplicates", "중복 처리"}},
    {"lag", {"waiting messages", "대기 메시지"}},
    {NULL, {NULL, NULL}}};

static unsigned worker_asks(const struct world *world, uint32_t id)
{
    (void)world;
    (void)id;
    return ASKS_STAYS | ASKS_TAKES;
}

static const char *worker_metric_named(unsigned metric)
{
    return worker_metrics[metric].read == mitigation_read_state ? BREAKER_STATES : NULL;
}

const struct kind worker_kind = {
    .name = "worker",
    .also = "consumer",
    .en = "Consumer that processes and acknowledges messages from RabbitMQ or Kafka",
    .ko = "RabbitMQ나 Kafka의 메시지를 처리하고 ack하는 컨슈머",
    .role = ROLE_SERVICE,
    .taken_by = "kill",
    .state_bytes = sizeof(struct worker),
    .process = true,
    .buildable = true,
    .parameter_count = WORKER_PARAMETERS + RESTART_PARAMETERS,
    .metric_count = &worker_metric_count,
    .parameters = worker_parameters,
    .resources = worker_resources,
    .metrics = worker_metrics,
    .metric_named = worker_metric_named,
    .check = worker_check,
    .init = worker_init,
    .signal = worker_signal,
    .event = worker_event,
    .socket = worker_socket,
    .changed = worker_changed,
    .settled = worker_settled,
    .removed = worker_removed,
    .payloads = calls_payloads,
    .leads_to = worker_leads_to,
    .asks = worker_asks,
    .depends = worker_depends,
    .over_time = worker_over_time,
};
