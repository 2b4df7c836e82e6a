/*
 * Relays data between the real sockets of the user's app and the app's connections in the
 * simulation.
 */
#include <string.h>

#include "lab/serve/serve_state.h"

#define OWED_BYTES_MAX (16u << 20) /* Maximum size of the unanswered requests on one connection.   \
                                    */
/* How long to wait for outstanding responses after the app has closed its sending side. */
#define LAST_ANSWER_NS (1 * SECOND_NS)

static bool input(struct serve *serve, uint32_t kind, uint32_t number)
{
    struct external_app_input input = {.kind = kind, .number = number};
    return session_input(serve->session, &input);
}

static void line_forget(struct serve *serve, uint32_t number)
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
static void line_close(struct serve *serve, uint32_t number)
{
    if (serve->lines[number].open)
        input(serve, is_answered(serve, number) ? EXTERNAL_APP_CLOSES : EXTERNAL_APP_LEAVES,
              number);
    line_forget(serve, number);
}

/* --- Input from the app ----------------------------------------------------------------------- */

static void on_opened(void *user, uint32_t number, uint32_t port)
{
    struct serve *serve = user;
    struct external_app_input opens = {
        .kind = EXTERNAL_APP_OPENS, .number = number, .to = serve->ports[port].part};
    serve->lines[number] = (struct line){.open = session_input(serve->session, &opens)};
    if (!serve->lines[number].open) {
        news_full(serve);
        sockets_reset(serve->sockets, number);
    }
}

/* Marks the connection as having work to do once all its requests have been answered. */
static void line_wait(struct serve *serve, uint32_t number)
{
    serve->waiting += !serve->lines[number].waits;
    serve->lines[number].waits = true;
}

static void line_answered(struct serve *serve, uint32_t number)
{
    struct line *line = &serve->lines[number];
    serve->waiting -= line->waits;
    line->waits = false;
    line->owed_bytes = 0;
    if (line->wrong) {
        sockets_say(serve->sockets, number, "-ERR ", 5);
        sockets_say(serve->sockets, number, line->split.error, strlen(line->split.error));
        sockets_say(serve->sockets, number, "\r\n", 2);
    }
    if (line->wrong || line->ended_ns != 0) {
        line_close(serve, number);
        sockets_finish(serve->sockets, number);
    } else {
        sockets_hear(serve->sockets, number, true);
    }
}

/* Sends the parsed request into the simulation. Returns false if the connection had to be
 * closed. */
static bool line_say(struct serve *serve, uint32_t number)
{
    struct line *line = &serve->lines[number];
    struct external_app_input says = {.kind = EXTERNAL_APP_SAYS,
                                      .number = number,
                                      .words = line->split.words,
                                      .bytes = line->split.bytes,
                                      .wire_bytes = line->split.wire_bytes};
    if (!session_input(serve->session, &says)) {
        news_full(serve);
        line_close(serve, number);
        sockets_reset(serve->sockets, number);
        return false;
    }
    line->owed_bytes += says.wire_bytes;
    return true;
}

/* Handles one result of the parser. Returns false if the connection was closed. */
static bool line_found(struct serve *serve, uint32_t number, enum resp_parser_found found)
{
    struct line *line = &serve->lines[number];
    if (found == RESP_PARSER_REQUEST)
        return line_say(serve, number);
    line->wrong = found == RESP_PARSER_ERROR;
    if (line->wrong)
        return true;
    line_close(serve, number);
    sockets_finish(serve->sockets, number);
    return false;
}

/* Handles data from the app. Requests that arrive together are sent together, because a pipeline
 * is one write(). */
static void on_said(void *user, uint32_t number, const char *at, size_t bytes)
{
    struct serve *serve = user;
    struct line *line = &serve->lines[number];
    const char *end = at + bytes;
    enum resp_parser_found found;
    bool many = false;
    if (is_answered(serve, number))
        line->owed_bytes = 0;
    while (line->open && !line->wrong &&
           (found = resp_parser_next(&line->split, &at, end)) != RESP_PARSER_MORE) {
        if (!many && at < end)
            many = input(serve, EXTERNAL_APP_PIPES, number);
        if (!line_found(serve, number, found))
            return;
    }
    if (many)
        input(serve, EXTERNAL_APP_PIPES, number);
    if (line->wrong || line->owed_bytes > OWED_BYTES_MAX) {
        sockets_hear(serve->sockets, number, false);
        line_wait(serve, number);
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
        line_close(serve, number);
        return;
    }
    line->ended_ns = session_now(serve->session) + 1;
    line_wait(serve, number);
}

static void on_rests(void *user, uint32_t number, bool rests)
{
    struct serve *serve = user;
    if (serve->lines[number].open)
        input(serve, rests ? EXTERNAL_APP_RESTS : EXTERNAL_APP_READS, number);
}

struct sockets_callbacks lines_callbacks(struct serve *serve)
{
    return (struct sockets_callbacks){
        .user = serve, .opened = on_opened, .said = on_said, .ended = on_ended, .rests = on_rests};
}

/* --- Output to the app ------------------------------------------------------------------------ */

void lines_hear(struct serve *serve, const struct external_app_output *output)
{
    struct line *line = output->number <= SOCKETS_MAX ? &serve->lines[output->number] : NULL;
    if (!line || !line->open)
        return;
    if (output->kind == EXTERNAL_APP_HEARS) {
        sockets_say(serve->sockets, output->number, output->at, output->bytes);
        return;
    }
    line_forget(serve, output->number);
    if (output->kind == EXTERNAL_APP_CLOSED)
        sockets_finish(serve->sockets, output->number);
    else
        sockets_reset(serve->sockets, output->number);
}

void lines_settle(struct serve *serve)
{
    uint64_t now_ns = session_now(serve->session);
    for (uint32_t number = 1; serve->waiting > 0 && number <= SOCKETS_MAX; number++) {
        const struct line *line = &serve->lines[number];
        if (!line->waits)
            continue;
        if (is_answered(serve, number)) {
            line_answered(serve, number);
        } else if (line->ended_ns != 0 && now_ns > line->ended_ns + LAST_ANSWER_NS) {
            line_close(serve, number);
            sockets_finish(serve->sockets, number);
        }
    }
}

void lines_reset(struct serve *serve)
{
    for (uint32_t number = 1; number <= SOCKETS_MAX; number++) {
        line_forget(serve, number);
        sockets_reset(serve->sockets, number);
    }
}

void lines_close(struct serve *serve)
{
    for (uint32_t number = 1; number <= SOCKETS_MAX; number++) {
        line_close(serve, number);
        sockets_reset(serve->sockets, number);
    }
}
