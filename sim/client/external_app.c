/* Relays the connections of a real app into the simulation. See external_app.h. */
#include "sim/client/downtime.h"
#include "sim/client/external_app_state.h"

#include "sim/ledger/ledger.h"
#include "sim/net/payload.h"
#include "sim/net/process.h"
#include "sim/net/redis_string.h"
#include "sim/net/resp_answer.h"
#include "sim/net/external_ports.h"
#include "sim/net/way.h"

/* --- Receiving replies ------------------------------------------------------------------------ */

static void output(struct world *world, const struct external_app_output *output)
{
    struct outside *outside = world->outside;
    if (outside != NULL && outside->guest != NULL)
        outside->guest(outside->guest_user, world, output);
}

/* Records the writes that a reply acknowledges. From now on, losing them counts as data loss. */
static void record_acknowledged_writes(struct world *world, uint32_t id, uint32_t to,
                                       const struct message *reply)
{
    for (uint64_t i = 0; i < reply->reply.position; i++) {
        uint64_t write = reply->reply.write + i;
        ledger_ack(world, write, to, ledger_place(world, write));
        trace(world, id, TRACE_WRITE_ACKED, write, 0);
        external_app_record_write(world, external_app_of(world, id), (uint32_t)write);
    }
}

static void handle_app_reply(struct world *world, uint32_t id, uint32_t number,
                             const struct message *reply)
{
    struct external_app *guest = external_app_of(world, id);
    struct external_app_connection_state *conn = external_app_connection_state(world, id, number);
    const char *bytes = resp_reply_content(world, reply);
    const struct string payload_text = {bytes,
                                        reply->payload != 0 ? reply->payload_bytes : reply->bytes};
    bool is_response = reply->flags == 0 && conn->replies_received < conn->requests_sent;
    bool expected_error = bytes != NULL && external_app_track_reply(guest, conn, payload_text);
    record_acknowledged_writes(world, id, conn->to, reply);
    if (is_response) { /* Otherwise it is a pub/sub message. */
        const uint64_t sent_ns = external_app_log_reply(world, id, number, payload_text);
        conn->replies_received++;
        guest->in_flight--;
        if (conn->blocked_requests > conn->requests_sent - conn->replies_received) {
            conn->blocked_requests--;
            guest->blocked_requests--;
        } else if (world->now_ns - sent_ns > SLOW_RESPONSE_NS && bytes != NULL && bytes[0] != '-') {
            downtime_state(world)->impact.slow++;
        }
        guest->acked += bytes != NULL && bytes[0] != '-';
        guest->refused += bytes == NULL || (bytes[0] == '-' && !expected_error);
    }
    guest->wait_start_ns = guest->in_flight == guest->blocked_requests ? 0 : world->now_ns;
    if (bytes != NULL)
        output(world,
               &(struct external_app_output){EXTERNAL_APP_DATA, number, payload_text.bytes, bytes});
}

/* --- Connections ------------------------------------------------------------------------------ */

static void release_app_connection(struct world *world, uint32_t id, uint32_t number,
                                   const char *reason)
{
    struct external_app *guest = external_app_of(world, id);
    struct external_app_connection_state *conn = external_app_connection_state(world, id, number);
    uint64_t pending = conn->requests_sent - conn->replies_received;
    external_app_log_connection_end(world, id, number, reason);
    for (uint32_t i = 0; i < conn->unsent.count; i++)
        payload_drop(world, vector_at(&world->region, &conn->unsent, i));
    if (conn->unsent.at != 0)
        vector_clear(&world->region, &conn->unsent);
    guest->timed_out += pending;
    guest->in_flight -= pending;
    guest->blocked_requests -= conn->blocked_requests;
    guest->connections--;
    guest->wait_start_ns = guest->in_flight == guest->blocked_requests ? 0 : guest->wait_start_ns;
    *conn = (struct external_app_connection_state){0};
}

/* Sends the buffered requests in one write(), like a pipelining client. */
static void flush_app_requests(struct world *world, uint32_t id,
                               struct external_app_connection_state *conn)
{
    if (conn->unsent.count == 0)
        return;
    struct message *messages = vector_at(&world->region, &conn->unsent, 0);
    uint32_t sent = tcp_send_kept(world, conn->connection, id, messages, conn->unsent.count);
    if (sent != 0)
        memmove(messages, messages + sent, (conn->unsent.count - sent) * sizeof *messages);
    conn->unsent.count -= sent;
}

static void close_app_connection(struct world *world, uint32_t id, uint32_t number)
{
    tcp_close(world, external_app_connection_state(world, id, number)->connection, id);
    release_app_connection(world, id, number, "closed by the app");
}

static void read_app_replies(struct world *world, uint32_t id, uint32_t number, uint32_t connection)
{
    struct message reply;
    while (external_app_connection_state(world, id, number)->connection == connection &&
           tcp_receive(world, connection, id, &reply))
        handle_app_reply(world, id, number, &reply);
}

/* Completes a close that the app requested, once all requests have been sent and answered. */
static void finish_deferred_close(struct world *world, uint32_t id, uint32_t number)
{
    const struct external_app_connection_state *conn =
        external_app_connection_state(world, id, number);
    if (conn->close_requested && conn->unsent.count == 0 &&
        conn->replies_received == conn->requests_sent)
        close_app_connection(world, id, number);
}

static void external_app_on_socket(struct world *world, uint32_t id, uint32_t connection,
                                   enum socket_event event)
{
    uint32_t number = (uint32_t)tcp_cookie(world, connection, id);
    struct external_app_connection_state *conn = external_app_connection_state(world, id, number);
    if (conn == NULL || conn->connection != connection)
        return;
    switch (event) {
    case SOCKET_READABLE:
        read_app_replies(world, id, number, connection);
        finish_deferred_close(world, id, number);
        break;
    case SOCKET_CONNECTED:
    case SOCKET_WRITABLE:
        if (!conn->is_in_pipeline)
            flush_app_requests(world, id, conn);
        finish_deferred_close(world, id, number);
        break;
    case SOCKET_CLOSED:
        tcp_close(world, connection, id);
        release_app_connection(world, id, number, "connection closed");
        output(world, &(struct external_app_output){.kind = EXTERNAL_APP_CLOSED, .number = number});
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        external_app_of(world, id)->broken++;
        release_app_connection(world, id, number,
                               event == SOCKET_FAILED ? "connection refused" : "connection reset");
        output(world, &(struct external_app_output){.kind = EXTERNAL_APP_BROKEN, .number = number});
        break;
    case SOCKET_ACCEPTABLE:
        break;
    }
}

/* --- Sending requests ------------------------------------------------------------------------- */

static bool grow_app_connections(struct world *world, struct external_app *guest, uint32_t number)
{
    while (guest->connection_states.count < number)
        if (vector_push(&world->region, &guest->connection_states,
                        sizeof(struct external_app_connection_state)) == NULL)
            return false;
    return true;
}

/* Moves a connection to a free number. The app has reused the old number, but the last reply is
 * still pending in this simulation. */
static bool renumber_app_connection(struct world *world, uint32_t id, uint32_t number)
{
    uint32_t to = 1;
    while (external_app_connection_state(world, id, to) != NULL &&
           external_app_connection_state(world, id, to)->connection != 0)
        to++;
    if (!grow_app_connections(world, external_app_of(world, id), to))
        return false;
    struct external_app_connection_state *from = external_app_connection_state(world, id, number);
    *external_app_connection_state(world, id, to) = *from;
    tcp_set_cookie(world, from->connection, id, to);
    external_app_log_renumber(world, id, number, to);
    *from = (struct external_app_connection_state){0};
    return true;
}

static bool open_app_connection(struct world *world, uint32_t id,
                                const struct external_app_input *input)
{
    static const struct tcp_options options = {.nodelay = true};
    struct external_app *guest = external_app_of(world, id);
    if (!component_is_process(world, input->to) ||
        !grow_app_connections(world, guest, input->number))
        return false;
    struct external_app_connection_state *conn =
        external_app_connection_state(world, id, input->number);
    if (conn->close_requested && !renumber_app_connection(world, id, input->number))
        return false;
    conn = external_app_connection_state(world, id, input->number);
    if (conn->connection != 0) /* It broke in the original run, but not in this one. */
        close_app_connection(world, id, input->number);
    uint32_t connection = tcp_connect(world, id, input->to, &options);
    if (connection == 0)
        return false;
    *conn = (struct external_app_connection_state){.connection = connection, .to = input->to};
    tcp_set_cookie(world, connection, id, input->number);
    guest->connections++;
    guest->last_to = input->to;
    return true;
}

/* Returns whether this request will get a reply, and tracks CLIENT REPLY ON, OFF and SKIP. */
static bool request_expects_reply(struct external_app_connection_state *conn,
                                  const struct external_app_request *request)
{
    bool replies_enabled = conn->reply_mode == EXTERNAL_APP_REPLIES_ON;
    conn->reply_mode =
        conn->reply_mode == EXTERNAL_APP_REPLIES_SKIP ? EXTERNAL_APP_REPLIES_ON : conn->reply_mode;
    if (request->verb != VERB_CLIENT || request->count < 3 || !string_is(request->args[1], "REPLY"))
        return replies_enabled;
    const struct string mode = request->args[2];
    if (string_is(mode, "ON")) {
        conn->reply_mode = EXTERNAL_APP_REPLIES_ON;
        return true;
    }
    if (string_is(mode, "OFF"))
        conn->reply_mode = EXTERNAL_APP_REPLIES_OFF;
    else if (string_is(mode, "SKIP") && conn->reply_mode == EXTERNAL_APP_REPLIES_ON)
        conn->reply_mode = EXTERNAL_APP_REPLIES_SKIP;
    else
        return replies_enabled;
    return false;
}

static bool send_app_request(struct world *world, uint32_t id,
                             struct external_app_connection_state *conn,
                             const struct external_app_input *input)
{
    struct external_app *guest = external_app_of(world, id);
    struct message *message = vector_push(&world->region, &conn->unsent, sizeof *message);
    if (message == NULL)
        return false;
    *message = (struct message){
        .bytes = input->wire_bytes, .type = RESP_QUERY, .command.tag = conn->is_in_pipeline != 0};
    char *to = payload_write_kept(world, message, input->bytes);
    if (to == NULL) {
        conn->unsent.count--;
        return false;
    }
    memcpy(to, input->packed_args, input->bytes);
    struct external_app_request request;
    external_app_request_read(&request, input);
    external_app_log_request(world, id, input->number, &request);
    external_app_track_request(conn, &request);
    guest->commands++;
    if (request_expects_reply(conn, &request)) {
        conn->requests_sent++;
        guest->in_flight++;
        conn->last_sent_ns = world->now_ns;
        if (conn->blocked_requests > 0 || request.verb == VERB_BLOCKING) {
            conn->blocked_requests++;
            guest->blocked_requests++;
        } else if (guest->wait_start_ns == 0) {
            guest->wait_start_ns = world->now_ns;
        }
    } else {
        external_app_log_no_reply(world, id);
    }
    if (conn->unsent.count == 1 && !conn->is_in_pipeline)
        flush_app_requests(world, id, conn);
    return true;
}

bool external_app_input(struct world *world, const struct external_app_input *input)
{
    uint32_t id = external_app_find(world);
    struct external_app_connection_state *conn =
        id == 0 ? NULL : external_app_connection_state(world, id, input->number);
    if (input->kind == EXTERNAL_APP_EXPOSE_PORT || input->kind == EXTERNAL_APP_DATE) {
        if (input->kind == EXTERNAL_APP_EXPOSE_PORT)
            external_ports_put(world, input->to, (uint16_t)input->port);
        else
            world->date_ms = input->date_ms;
        return true;
    }
    if (id == 0 || !component_at(world, id)->up)
        return false;
    if (input->kind == EXTERNAL_APP_CONNECT)
        return open_app_connection(world, id, input);
    if (conn == NULL || conn->connection == 0 || conn->close_requested)
        return false;
    switch (input->kind) {
    case EXTERNAL_APP_SEND:
        return send_app_request(world, id, conn, input);
    case EXTERNAL_APP_PIPELINE:
        conn->is_in_pipeline = !conn->is_in_pipeline;
        if (!conn->is_in_pipeline)
            flush_app_requests(world, id, conn);
        return true;
    case EXTERNAL_APP_RESUME_READING:
    case EXTERNAL_APP_STOP_READING:
        tcp_set_reading(world, conn->connection, id, input->kind == EXTERNAL_APP_RESUME_READING);
        return true;
    case EXTERNAL_APP_KEEPALIVE:
        external_app_send_keepalive(world, id, conn);
        return true;
    case EXTERNAL_APP_CLOSE:
        conn->close_requested = 1;
        finish_deferred_close(world, id, input->number);
        return true;
    default:
        close_app_connection(world, id, input->number);
        return true;
    }
}

uint32_t external_app_next_connection(const struct world *world, uint32_t after)
{
    uint32_t id = external_app_find(world);
    for (uint32_t number = after + 1;
         id != 0 && external_app_connection_state(world, id, number) != NULL; number++)
        if (external_app_connection_state(world, id, number)->connection != 0)
            return number;
    return 0;
}

uint64_t external_app_pending_replies(const struct world *world, uint32_t guest, uint32_t number)
{
    const struct external_app_connection_state *conn =
        external_app_connection_state(world, guest, number);
    return conn == NULL ? 0 : conn->requests_sent - conn->replies_received;
}

enum external_app_connect_result external_app_connect_result(const struct world *world,
                                                             uint32_t guest, uint32_t to)
{
    uint32_t from = component_at(world, guest)->machine, machine = component_at(world, to)->machine;
    uint32_t outbound = way_find(world, from, machine), inbound = way_find(world, machine, from);
    bool cut = (outbound != 0 && way_at(world, outbound)->cut != 0) ||
               (inbound != 0 && way_at(world, inbound)->cut != 0);
    if (cut || !component_at(world, machine)->up || !component_at(world, from)->up)
        return APP_CONNECT_NO_RESPONSE;
    return component_at(world, to)->up ? APP_CONNECT_ACCEPTED : APP_CONNECT_REFUSED;
}

uint32_t external_app_find(const struct world *world)
{
    return world->guest;
}

/* --- The component kind ----------------------------------------------------------------------- */

static void external_app_on_exit(struct world *world, uint32_t id)
{
    for (uint32_t number = 1; number <= external_app_of(world, id)->connection_states.count;
         number++) {
        if (external_app_connection_state(world, id, number)->connection == 0)
            continue;
        release_app_connection(world, id, number, "the app's machine is gone");
        output(world, &(struct external_app_output){.kind = EXTERNAL_APP_BROKEN, .number = number});
    }
}

static void external_app_init(struct world *world, uint32_t id)
{
    if (world->guest == 0 || id < world->guest)
        world->guest = id;
}

static void external_app_start(struct world *, uint32_t)
{
}

static void external_app_signal(struct world *world, uint32_t id, enum signal signal)
{
    static const struct process process = {.start = external_app_start,
                                           .gone = external_app_on_exit};
    process_signal(world, id, signal, &process);
}

static void external_app_removed(struct world *world, uint32_t id)
{
    struct external_app *guest = external_app_of(world, id);
    external_app_on_exit(world, id);
    vector_clear(&world->region, &guest->connection_states);
    client_impact_retain(world, id);
    vector_clear(&world->region, &guest->writes);
    if (world->guest == id)
        world->guest = component_next(world, id, KIND_GUEST);
}

static uint32_t external_app_target(const struct world *world, uint32_t id, uint32_t i)
{
    uint32_t to = external_app_of(world, id)->last_to;
    return i == 0 && component_is_process(world, to) ? to : 0;
}

static unsigned external_app_request_traits(const struct world *, uint32_t)
{
    return ASKS_WRITES | ASKS_STAYS;
}

static uint64_t external_app_count_payloads(const struct world *world, uint32_t id)
{
    uint64_t count = 0;
    for (uint32_t number = 1; number <= external_app_of(world, id)->connection_states.count;
         number++)
        count += external_app_connection_state(world, id, number)->unsent.count;
    return count;
}

static bool read_reply_wait_time(struct world *world, uint32_t id, struct value *value)
{
    uint64_t since_ns = external_app_of(world, id)->wait_start_ns;
    value->number = since_ns == 0 ? 0 : (int64_t)(world->now_ns - since_ns);
    return true;
}

static bool read_program(struct world *world, uint32_t id, struct value *value)
{
    (void)value;
    struct text text = TEXT(value->words);
    text_add(&text, external_app_of(world, id)->program);
    return text.used != 0;
}

#define COUNTER(name, ...)                                                                         \
    {#name, UNIT_COUNT, METRIC_COUNTER, offsetof(struct external_app, name), NULL, __VA_ARGS__}
#define GAUGE(name, ...)                                                                           \
    {#name, UNIT_COUNT, METRIC_GAUGE, offsetof(struct external_app, name), NULL, __VA_ARGS__}
static const struct metric external_app_metrics[] = {
    COUNTER(commands, "Commands sent by the app", "앱이 보낸 명령 수", .sense = SENSE_NEUTRAL),
    COUNTER(acked, "Successful replies", "정상 응답 수", .sense = SENSE_BENEFIT,
            .flags = METRIC_PROGRESS),
    COUNTER(refused, "Error replies", "에러 응답 수", .sense = SENSE_HARM),
    COUNTER(timed_out, "Commands whose connection closed before the reply",
            "응답을 받기 전에 연결이 끊긴 명령 수", .sense = SENSE_HARM),
    GAUGE(in_flight, "Commands awaiting a reply", "응답을 기다리는 명령 수",
          .sense = SENSE_BACKLOG),
    GAUGE(connections, "Open connections", "열려 있는 커넥션 수", .sense = SENSE_BENEFIT),
    COUNTER(broken, "Refused or broken connections", "거절되거나 끊긴 커넥션 수",
            .sense = SENSE_HARM),
    {"acked_lost", UNIT_COUNT, METRIC_GAUGE, 0, ledger_read_lost, "The same as `lost`",
     "`lost`와 같습니다", .sense = SENSE_HARM, .flags = METRIC_DATA_LOSS},
    {"lost", UNIT_COUNT, METRIC_GAUGE, 0, ledger_read_lost,
     "Acknowledged writes that are lost as of now, even if the store is still down",
     "현재까지 성공 응답 후 유실된 쓰기 수(스토어가 다운된 동안에도 집계)", .sense = SENSE_HARM},
    {"no_answer", UNIT_DURATION, METRIC_GAUGE, 0, read_reply_wait_time,
     "How long the app has been waiting for a reply", "앱이 응답을 기다린 시간",
     .sense = SENSE_BACKLOG},
    {"program", UNIT_TEXT, METRIC_GAUGE, 0, read_program, "Name reported by the app",
     "앱이 보고한 이름", .sense = SENSE_NEUTRAL},
};

static const struct over_time external_app_over_time[] = {
    {"commands", {"commands", "명령"}},
    {"connections", {"connections", "커넥션"}},
    {NULL, {NULL, NULL}}};

const struct kind guest_kind = {
    .name = "guest",
    .role = ROLE_USER,
    .en = "Your own application, connected through `outage serve`",
    .ko = "`outage serve`로 연결한 실제 애플리케이션",
    .state_bytes = sizeof(struct external_app),
    .process = true,
    .buildable = true,
    .metric_count = &(const unsigned){sizeof external_app_metrics / sizeof *external_app_metrics},
    .metrics = external_app_metrics,
    .asks = external_app_request_traits,
    .over_time = external_app_over_time,
    .init = external_app_init,
    .signal = external_app_signal,
    .socket = external_app_on_socket,
    .removed = external_app_removed,
    .leads_to = external_app_target,
    .payloads = external_app_count_payloads};
