/*
 * Relays data between the real sockets of the user's app and the app's connections in the
 * simulation.
 */
#include <string.h>

#include "lab/serve/serve_state.h"

#define UNANSWERED_BYTES_MAX                                                                       \
    (16u << 20) /* The limit of unanswered request bytes on one connection. */
/* How long to wait for outstanding responses after the app has closed its sending side. */
#define HALF_CLOSE_TIMEOUT_NS (1 * SECOND_NS)

static bool input(struct serve *serve, uint32_t kind, uint32_t number)
{
    struct external_app_input input = {.kind = kind, .number = number};
    return session_input(serve->session, &input);
}

static void app_connection_clear(struct serve *serve, uint32_t number)
{
    struct line *line = &serve->lines[number];
    serve->waiting -= line->waits;
    resp_parser_release(&line->split);
    *line = (struct line){0};
}

static bool is_answered(const struct serve *serve, uint32_t number)
{
    return external_app_unanswered(served_world(serve), serve->guest, number) == 0;
}

/* Closes the connection in the simulation on behalf of the app. */
static void app_connection_close(struct serve *serve, uint32_t number)
{
    if (serve->lines[number].open)
        input(serve, is_answered(serve, number) ? EXTERNAL_APP_CLOSES : EXTERNAL_APP_LEAVES,
              number);
    app_connection_clear(serve, number);
}

/* --- Input from the app ----------------------------------------------------------------------- */

static void on_opened(void *user, uint32_t number, uint32_t port)
{
    struct serve *serve = user;
    struct external_app_input opens = {
        .kind = EXTERNAL_APP_OPENS, .number = number, .to = serve->ports[port].part};
    serve->lines[number] = (struct line){.open = session_input(serve->session, &opens)};
    if (!serve->lines[number].open) {
        app_events_report_input_full(serve);
        sockets_reset(serve->sockets, number);
    }
}

/* Marks the connection as having work to do once all its requests have been answered. */
static void app_connection_await_responses(struct serve *serve, uint32_t number)
{
    serve->waiting += !serve->lines[number].waits;
    serve->lines[number].waits = true;
}

static void app_connection_on_drained(struct serve *serve, uint32_t number)
{
    struct line *line = &serve->lines[number];
    serve->waiting -= line->waits;
    line->waits = false;
    line->owed_bytes = 0;
    if (line->wrong) {
        sockets_send(serve->sockets, number, "-ERR ", 5);
        sockets_send(serve->sockets, number, line->split.error, strlen(line->split.error));
        sockets_send(serve->sockets, number, "\r\n", 2);
    }
    if (line->wrong || line->ended_ns != 0) {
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
    struct line *line = &serve->lines[number];
    struct external_app_input says = {.kind = EXTERNAL_APP_SENDS,
                                      .number = number,
                                      .words = line->split.words,
                                      .bytes = line->split.bytes,
                                      .wire_bytes = line->split.wire_bytes};
    if (!session_input(serve->session, &says)) {
        app_events_report_input_full(serve);
        app_connection_close(serve, number);
        sockets_reset(serve->sockets, number);
        return false;
    }
    line->owed_bytes += says.wire_bytes;
    return true;
}

/* Handles one result of the parser. Returns false if the connection was closed. */
static bool handle_parser_result(struct serve *serve, uint32_t number, enum resp_parser_found found)
{
    struct line *line = &serve->lines[number];
    if (found == RESP_PARSER_REQUEST)
        return app_connection_send_request(serve, number);
    line->wrong = found == RESP_PARSER_ERROR;
    if (line->wrong)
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
    struct line *line = &serve->lines[number];
    const char *end = at + bytes;
    enum resp_parser_found found;
    bool pipelined = false;
    if (is_answered(serve, number))
        line->owed_bytes = 0;
    while (line->open && !line->wrong &&
           (found = resp_parser_next(&line->split, &at, end)) != RESP_PARSER_MORE) {
        if (!pipelined && at < end)
            pipelined = input(serve, EXTERNAL_APP_PIPES, number);
        if (!handle_parser_result(serve, number, found))
            return;
    }
    if (pipelined)
        input(serve, EXTERNAL_APP_PIPES, number);
    if (line->wrong || line->owed_bytes > UNANSWERED_BYTES_MAX) {
        sockets_set_reading(serve->sockets, number, false);
        app_connection_await_responses(serve, number);
    }
}

/* Handles the end of the app's input. A client such as `echo PING | nc` half-closes the
 * connection immediately but still expects the response. */
static void on_ended(void *user, uint32_t number, bool gone)
{
    struct serve *serve = user;
    struct line *line = &serve->lines[number];
    if (!line->open)
        return;
    if (gone) {
        app_connection_close(serve, number);
        return;
    }
    line->ended_ns = session_now(serve->session) + 1;
    app_connection_await_responses(serve, number);
}

static void on_app_read_paused(void *user, uint32_t number, bool rests)
{
    struct serve *serve = user;
    if (serve->lines[number].open)
        input(serve, rests ? EXTERNAL_APP_STOPS_READING : EXTERNAL_APP_READS, number);
}

struct sockets_callbacks app_connections_callbacks(struct serve *serve)
{
    return (struct sockets_callbacks){.user = serve,
                                      .opened = on_opened,
                                      .said = on_app_data,
                                      .ended = on_ended,
                                      .rests = on_app_read_paused};
}

/* --- Output to the app ------------------------------------------------------------------------ */

void app_connections_deliver(struct serve *serve, const struct external_app_output *output)
{
    struct line *line = output->number <= SOCKETS_MAX ? &serve->lines[output->number] : NULL;
    if (!line || !line->open)
        return;
    if (output->kind == EXTERNAL_APP_RECEIVES) {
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
        const struct line *line = &serve->lines[number];
        if (!line->waits)
            continue;
        if (is_answered(serve, number)) {
            app_connection_on_drained(serve, number);
        } else if (line->ended_ns != 0 && now_ns > line->ended_ns + HALF_CLOSE_TIMEOUT_NS) {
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
