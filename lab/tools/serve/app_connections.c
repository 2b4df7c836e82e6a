/*
 * Relays data between the real sockets of the user's app and the app's connections in the
 * simulation.
 */
#include <string.h>

#include "lab/tools/serve/serve_state.h"

#define UNANSWERED_BYTES_MAX                                                                       \
    (16u << 20) /* The limit of unanswered request bytes on one connection. */
/* How long to wait for outstanding responses after the app has closed its sending side. */
#define HALF_CLOSE_TIMEOUT_NS (1 * SECOND_NS)

static bool input(struct serve *serve, uint32_t kind, uint32_t number)
{
    struct external_app_input event = {.kind = kind, .number = number};
    return session_input(serve->session, &event);
}

static void app_connection_clear(struct serve *serve, uint32_t number)
{
    struct app_connection *connection = &serve->connections[number];
    serve->waiting -= connection->awaits_drain;
    resp_parser_release(&connection->parser);
    *connection = (struct app_connection){0};
}

static bool is_answered(const struct serve *serve, uint32_t number)
{
    return external_app_pending_replies(served_world(serve), serve->app, number) == 0;
}

/* Closes the connection in the simulation on behalf of the app. */
static void app_connection_close(struct serve *serve, uint32_t number)
{
    if (serve->connections[number].open)
        input(serve, is_answered(serve, number) ? EXTERNAL_APP_CLOSE : EXTERNAL_APP_CLOSE_NOW,
              number);
    app_connection_clear(serve, number);
}

/* --- Input from the app ----------------------------------------------------------------------- */

static void on_opened(void *user, uint32_t number, uint32_t port)
{
    struct serve *serve = user;
    struct external_app_input open_input = {
        .kind = EXTERNAL_APP_CONNECT, .number = number, .to = serve->ports[port].component};
    serve->connections[number] =
        (struct app_connection){.open = session_input(serve->session, &open_input)};
    if (!serve->connections[number].open) {
        app_events_report_input_full(serve);
        sockets_reset(serve->sockets, number);
    }
}

/* Marks the connection as having work to do once all its requests have been answered. */
static void app_connection_await_responses(struct serve *serve, uint32_t number)
{
    serve->waiting += !serve->connections[number].awaits_drain;
    serve->connections[number].awaits_drain = true;
}

static void app_connection_on_drained(struct serve *serve, uint32_t number)
{
    struct app_connection *connection = &serve->connections[number];
    serve->waiting -= connection->awaits_drain;
    connection->awaits_drain = false;
    connection->unanswered_bytes = 0;
    if (connection->has_protocol_error) {
        sockets_send(serve->sockets, number, "-ERR ", 5);
        sockets_send(serve->sockets, number, connection->parser.error,
                     strlen(connection->parser.error));
        sockets_send(serve->sockets, number, "\r\n", 2);
    }
    if (connection->has_protocol_error || connection->ended_ns != 0) {
        app_connection_close(serve, number);
        sockets_finish(serve->sockets, number);
    } else {
        sockets_set_reading(serve->sockets, number, true);
    }
}

/* Sends the parsed request into the simulation. Returns false if the connection had to be
 * closed. */
static bool app_connection_send_request(struct serve *serve, uint32_t number)
{
    struct app_connection *connection = &serve->connections[number];
    struct external_app_input request = {.kind = EXTERNAL_APP_SEND,
                                         .number = number,
                                         .packed_args = connection->parser.packed_args,
                                         .bytes = connection->parser.bytes,
                                         .wire_bytes = connection->parser.wire_bytes};
    if (!session_input(serve->session, &request)) {
        app_events_report_input_full(serve);
        app_connection_close(serve, number);
        sockets_reset(serve->sockets, number);
        return false;
    }
    connection->unanswered_bytes += request.wire_bytes;
    return true;
}

/* Handles one result of the parser. Returns false if the connection was closed. */
static bool handle_parser_result(struct serve *serve, uint32_t number,
                                 enum resp_parser_result result)
{
    struct app_connection *connection = &serve->connections[number];
    if (result == RESP_PARSER_REQUEST)
        return app_connection_send_request(serve, number);
    connection->has_protocol_error = result == RESP_PARSER_ERROR;
    if (connection->has_protocol_error)
        return true;
    app_connection_close(serve, number);
    sockets_finish(serve->sockets, number);
    return false;
}

/* Handles data from the app. Requests that arrive together are sent together, because a pipeline
 * is one write(). */
static void on_app_data(void *user, uint32_t number, const char *at, size_t bytes)
{
    struct serve *serve = user;
    struct app_connection *connection = &serve->connections[number];
    const char *end = at + bytes;
    enum resp_parser_result result;
    bool pipelined = false;
    if (is_answered(serve, number))
        connection->unanswered_bytes = 0;
    while (connection->open && !connection->has_protocol_error &&
           (result = resp_parser_next(&connection->parser, &at, end)) != RESP_PARSER_MORE) {
        if (!pipelined && at < end)
            pipelined = input(serve, EXTERNAL_APP_PIPELINE, number);
        if (!handle_parser_result(serve, number, result))
            return;
    }
    if (pipelined)
        input(serve, EXTERNAL_APP_PIPELINE, number);
    if (connection->has_protocol_error || connection->unanswered_bytes > UNANSWERED_BYTES_MAX) {
        sockets_set_reading(serve->sockets, number, false);
        app_connection_await_responses(serve, number);
    }
}

/* Handles the end of the app's input. A client such as `echo PING | nc` half-closes the
 * connection immediately but still expects the response. */
static void on_ended(void *user, uint32_t number, bool is_closed)
{
    struct serve *serve = user;
    struct app_connection *connection = &serve->connections[number];
    if (!connection->open)
        return;
    if (is_closed) {
        app_connection_close(serve, number);
        return;
    }
    connection->ended_ns = session_now(serve->session) + 1;
    app_connection_await_responses(serve, number);
}

static void on_app_read_paused(void *user, uint32_t number, bool is_paused)
{
    struct serve *serve = user;
    if (serve->connections[number].open)
        input(serve, is_paused ? EXTERNAL_APP_STOP_READING : EXTERNAL_APP_RESUME_READING, number);
}

struct sockets_callbacks app_connections_callbacks(struct serve *serve)
{
    return (struct sockets_callbacks){.user = serve,
                                      .on_open = on_opened,
                                      .on_data = on_app_data,
                                      .on_end = on_ended,
                                      .on_blocked = on_app_read_paused};
}

/* --- Output to the app ------------------------------------------------------------------------ */

void app_connections_deliver(struct serve *serve, const struct external_app_output *output)
{
    struct app_connection *connection =
        output->number <= SOCKETS_MAX ? &serve->connections[output->number] : NULL;
    if (!connection || !connection->open)
        return;
    if (output->kind == EXTERNAL_APP_DATA) {
        sockets_send(serve->sockets, output->number, output->at, output->bytes);
        return;
    }
    app_connection_clear(serve, output->number);
    if (output->kind == EXTERNAL_APP_CLOSED)
        sockets_finish(serve->sockets, output->number);
    else
        sockets_reset(serve->sockets, output->number);
}

void app_connections_poll(struct serve *serve)
{
    uint64_t now_ns = session_now(serve->session);
    for (uint32_t number = 1; serve->waiting > 0 && number <= SOCKETS_MAX; number++) {
        const struct app_connection *connection = &serve->connections[number];
        if (!connection->awaits_drain)
            continue;
        if (is_answered(serve, number)) {
            app_connection_on_drained(serve, number);
        } else if (connection->ended_ns != 0 &&
                   now_ns > connection->ended_ns + HALF_CLOSE_TIMEOUT_NS) {
            app_connection_close(serve, number);
            sockets_finish(serve->sockets, number);
        }
    }
}

void app_connections_reset(struct serve *serve)
{
    for (uint32_t number = 1; number <= SOCKETS_MAX; number++) {
        app_connection_clear(serve, number);
        sockets_reset(serve->sockets, number);
    }
}

void app_connections_close(struct serve *serve)
{
    for (uint32_t number = 1; number <= SOCKETS_MAX; number++) {
        app_connection_close(serve, number);
        sockets_reset(serve->sockets, number);
    }
}
