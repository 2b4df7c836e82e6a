/* See http_client.h. */
#include "sim/shell_tools/http_client.h"

#include "sim/balancer/access_log.h"
#include "sim/balancer/balancer_state.h"
#include "sim/ledger/requests.h"
#include "sim/net/ws.h"
#include "sim/server/http/handshake.h"

/* Without a deadline, the user presses Ctrl-C. The long wait exceeds TCP's connect timeout, and
 * three of the usual 60 s timeouts in a row. In a busy system it would be slow to simulate, so the
 * user stops after the short wait, which exceeds one such timeout. */
#define LONG_WAIT_NS    (200 * SECOND_NS)
#define SHORT_WAIT_NS   (70 * SECOND_NS)
#define BUSY_EVENTS     600000u
#define EVENTS_MAX      4000000u /* The simulator fires these in about a second. */
#define CLOSE_WAIT_NS   (500 * MS_NS)
#define ROTATION_PERIOD 840u /* Every number of backends up to 8 divides this. */

static const struct error_code no_memory_for_copy = {
    .message = {{"There is not enough memory for curl, which runs in a copy of the system",
                 "curl은 시스템의 복사본에서 실행되는데, 복사본을 만들 메모리가 부족합니다"}}};

/* --- Events of the copy ----------------------------------------------------------------------- */

static void client_send_tls(struct http_client *client, struct http_client_connection *connection,
                            enum tls_type type)
{
    const struct message message = {.bytes = tls_bytes(type, connection->tls, false),
                                    .type = (uint16_t)type,
                                    .flags = (uint16_t)connection->tls,
                                    .tls.http = HTTP_1_1};
    tcp_send(client->world, connection->socket, client->machine, &message);
}

static void client_receive(struct http_client *client, struct http_client_connection *connection)
{
    struct message message;
    while (tcp_receive(client->world, connection->socket, client->machine, &message)) {
        if (message.type == TLS_SERVER_HELLO) {
            connection->tls = (enum tls_version)message.flags;
            client_send_tls(client, connection, TLS_CLIENT_FINISHED);
            connection->is_ready = connection->tls == TLS_1_3;
        } else if (message.type == TLS_SERVER_FINISHED) {
            connection->is_ready = true;
        } else if (message.type == HTTP_RESPONSE || message.type == HTTP_BODY ||
                   message.type == WS_SWITCHED) {
            connection->response = message;
            connection->has_response = (message.flags & HTTP_FLAG_LAST) != 0;
        }
    }
}

static void client_disconnect(struct http_client *client, struct http_client_connection *connection)
{
    if (connection->socket != 0)
        tcp_close(client->world, connection->socket, client->machine);
    connection->socket = 0;
}

static void client_on_socket(void *user, uint32_t machine, uint32_t socket, enum socket_event what)
{
    struct http_client *client = user;
    struct http_client_connection *connection = client->connections;
    assert(machine == client->machine);
    (void)machine;
    while (connection < client->connections + client->connection_count &&
           connection->socket != socket)
        connection++;
    if (connection == client->connections + client->connection_count)
        return;

    if (what == SOCKET_CONNECTED && connection->tls != TLS_NO) {
        client_send_tls(client, connection, TLS_CLIENT_HELLO);
    } else if (what == SOCKET_CONNECTED) {
        connection->is_ready = true;
    } else if (what == SOCKET_READABLE) {
        client_receive(client, connection);
    } else if (what == SOCKET_CLOSED) {
        client_disconnect(client, connection);
    } else if (what == SOCKET_FAILED || what == SOCKET_RESET) {
        connection->failure = tcp_failure(client->world, socket);
        connection->socket = 0;
    }
}

/* A successful response does not carry the route's outcome, so it is taken from the trace. */
static void client_on_trace(void *user, struct world *, const struct record *record)
{
    struct http_client *client = user;
    if (record->what == TRACE_ROUTE_ENDED && record->a == client->request_id &&
        record->who == client->request.responder)
        client->outcome = (name_id)record->b;
}

/* Runs the copy until the flag is set or the connection ends. */
static enum http_result client_wait(struct http_client *client,
                                    struct http_client_connection *connection, const bool *is_done,
                                    uint64_t deadline_ns)
{
    struct world *world = client->world;
    const bool has_deadline = deadline_ns != TIME_NEVER;
    const uint64_t start_ns = world->now_ns, start_events = world->events;
    if (!has_deadline)
        deadline_ns = start_ns + LONG_WAIT_NS;

    while (!*is_done) {
        if (connection->socket == 0)
            return HTTP_FAILED;
        if (world->events >= client->last_event || world->region.full)
            return HTTP_INTERRUPTED;
        if (!has_deadline && world->events - start_events > BUSY_EVENTS &&
            world->now_ns - start_ns > SHORT_WAIT_NS)
            return HTTP_INTERRUPTED;
        if (!world_step(world, deadline_ns))
            return has_deadline ? HTTP_TIMED_OUT : HTTP_INTERRUPTED;
        if (!component_at(world, client->machine)->up) {
            client->last_event = 0; /* curl has died with its host, and so have its sockets. */
            connection->socket = 0;
            return HTTP_INTERRUPTED;
        }
    }
    return HTTP_DONE;
}

/* --- Requests --------------------------------------------------------------------------------- */

bool http_client_open(struct http_client *client, const struct shell_run *run)
{
    struct world *original = run->world;
    *client = (struct http_client){.outside = {.listener = client_on_trace,
                                               .host_socket = client_on_socket,
                                               .user = client,
                                               .request = &client->request},
                                   .machine = run->machine,
                                   .last_event = original->events + EVENTS_MAX,
                                   .request.original = original};
    client->world = world_fork(original, &client->outside);
    if (client->world == NULL)
        return error_set(run->error, &no_memory_for_copy, 0, NULL);
    return true;
}

void http_client_close(struct http_client *client)
{
    struct world *original = client->request.original;
    original->shell_requests += client->request.visitor.number;
    original->allocator->release(client->world, original->region.bytes);
}

struct http_client_connection *http_client_find(struct http_client *client, const char *host,
                                                uint64_t port)
{
    struct http_client_connection *connection = client->connections;
    for (; connection < client->connections + client->connection_count; connection++)
        if (connection->socket != 0 && connection->port == port &&
            str_equals(connection->host, host))
            return connection;

    assert(client->connection_count < COMMAND_WORDS);
    *connection =
        (struct http_client_connection){.port = port, .number = client->connection_count++};
    text_add(&TEXT(connection->host), host);
    return connection;
}

/* The requests of earlier commands went to other copies. They take their turns here, so that
 * repeating curl visits every backend even while the clock is stopped. */
static void client_skip_earlier_turns(struct http_client *client, uint32_t balancer)
{
    struct world *world = client->world;
    for (uint64_t turns = world->shell_requests % ROTATION_PERIOD; turns > 0; turns--) {
        struct front front = {.address = tcp_address(world, client->machine)};
        front.server = backend_pick(world, balancer, &front, 0);
        if (front.server != 0)
            backend_take(world, balancer, &front, (front.flags & FRONT_STUCK) != 0);
    }
    world->shell_requests = 0;
}

enum http_result http_client_connect(struct http_client *client,
                                     struct http_client_connection *connection,
                                     const struct shell_host *host, uint64_t port,
                                     uint64_t deadline_ns)
{
    struct world *world = client->world;
    assert(host->machine != 0 && port != 0 && port <= UINT16_MAX);

    /* If no process listens, the host's kernel refuses the connection. */
    uint32_t target = probe_find_listener(world, host, port);
    if (target == 0)
        target = host->machine;
    if (component_at(world, target)->kind == KIND_BALANCER)
        client_skip_earlier_turns(client, target);

    connection->listener = target;
    connection->socket =
        tcp_connect(world, client->machine, target,
                    &(struct tcp_options){.nodelay = true, .port = (uint16_t)port});
    const enum http_result result =
        client_wait(client, connection, &connection->is_ready, deadline_ns);
    if (result != HTTP_DONE)
        client_disconnect(client, connection);
    return result;
}

static struct message client_build_message(const struct http_client *client,
                                           const struct http_client_connection *connection)
{
    const struct shell_request *request = &client->request;
    struct message message = {.type = HTTP_REQUEST, .http.visitor = request->visitor};
    enum http_connection header = HTTP_NO_HEADER;
    if (text_same_key(request->typed.head.connection, "close")) {
        header = HTTP_CLOSE;
        message.flags |= HTTP_FLAG_CLOSE;
    }
    if (key_listed(request->method, "POST PATCH LOCK"))
        message.flags |= HTTP_FLAG_POST;

    message.bytes =
        (uint32_t)tls_record_bytes(connection->tls, http_request_bytes(HTTP_1_1, header, true));
    message.http.number = 1;
    http_set_request(&message, client->request_id, 0);
    return message;
}

enum http_result http_client_request(struct http_client *client,
                                     struct http_client_connection *connection, const char *method,
                                     const struct request_text *text, uint64_t deadline_ns)
{
    struct world *world = client->world;
    const struct ws_who visitor = {ws_client_key(world, client->machine),
                                   client->request.visitor.number + 1};
    client->request =
        (struct shell_request){.original = client->request.original,
                               .visitor = visitor,
                               .method = method,
                               .uses_loopback = connection->address >> 24 == TCP_LOOPBACK >> 24,
                               .typed = *text,
                               .forwarded = *text,
                               .responder = connection->listener};
    client->request_id = request_new(world, 0, 1, 0);
    client->outcome = NAME_NONE;
    connection->has_response = false;
    connection->response = (struct message){0};
    if (connection->socket == 0)
        return HTTP_FAILED;

    /* Other programs cannot parse a simulated HTTP message. They close the connection when they
     * read its end, as the real ones do when they read the request. */
    const unsigned kind = component_at(world, connection->listener)->kind;
    const struct message message = client_build_message(client, connection);
    if (kind == KIND_SERVER || kind == KIND_BALANCER)
        tcp_send(world, connection->socket, client->machine, &message);
    else
        tcp_shutdown(world, connection->socket, client->machine);
    return client_wait(client, connection, &connection->has_response, deadline_ns);
}

static void client_write_access_log(const struct http_client *client, uint32_t proxy,
                                    uint64_t body_bytes)
{
    const struct shell_request *request = &client->request;
    if (request->logged_status == 0 || !shell_request_can_log(request, client->world, proxy))
        return;

    char line[120];
    text_printf(&TEXT(line), "%.*s %.*s HTTP/1.1", 16, request->method, 90, request->typed.path);
    const struct access_entry entry = {.body_bytes = body_bytes,
                                       .address = tcp_address(client->world, client->machine),
                                       .status = request->logged_status};
    access_log_record_curl(request->original, proxy, entry, line);
}

static void client_write_handshake_log(const struct http_client *client, uint32_t status)
{
    const struct shell_request *request = &client->request;
    if (!request->is_handshake ||
        !shell_request_can_log(request, client->world, request->responder))
        return;

    const struct handshake_verdict verdict = handshake_judge(
        client->world, request->responder, request_head_flags(&request->forwarded.head));
    if (verdict.status == status)
        handshake_log(request->original, request->responder, &verdict);
}

void http_client_finish(struct http_client *client, struct http_client_connection *connection,
                        uint64_t body_bytes)
{
    struct world *world = client->world;
    const bool is_abandoned = !connection->has_response || connection->response.type == WS_SWITCHED;
    if (is_abandoned || (connection->response.flags & HTTP_FLAG_CLOSE) != 0)
        client_disconnect(client, connection);

    /* nginx logs a WebSocket, or a request without a response, only when it sees the close. */
    if (is_abandoned && balancer_is_nginx(world, connection->listener)) {
        const uint64_t deadline_ns = world->now_ns + CLOSE_WAIT_NS;
        while (client->request.logged_status == 0 && world->events < client->last_event &&
               world_step(world, deadline_ns))
            continue;
    }
    client_write_access_log(client, connection->listener, body_bytes);
    client_write_handshake_log(client, connection->response.http.status);
}
