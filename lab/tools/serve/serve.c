/*
 * Runs a session behind real ports: advances its clock and performs each iteration of the serve
 * loop. See serve.h.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/paths/content_paths.h"
#include "lab/tools/serve/serve_state.h"

#define SLICE_EVENTS 2000
/* Maximum wall-clock time to simulate before apps and user input are served again. */
#define CATCH_UP_MAX_NS (20 * MS_NS)

struct serve *serve_open(struct session *session, const struct serve_options *options,
                         struct error *error)
{
    struct serve *serve = calloc(1, sizeof *serve);
    memset(error, 0, sizeof *error);
    if (serve) {
        struct sockets_callbacks callbacks = app_connections_callbacks(serve);
        serve->session = session;
        serve->options = *options;
        serve->opened_ns = options->wall_ns();
        serve->sockets = sockets_open(&callbacks);
    }
    if (!serve || !serve->sockets) {
        free(serve);
        error_set(error, ERROR_NO_SOCKETS, 0, strerror(errno));
        return NULL;
    }
    if (!ports_open(serve, error)) {
        serve_close(serve);
        return NULL;
    }
    session_set_served(session, true);
    serve->now_ns = session_now(session);
    pace_begin(&serve->pace, options->wall_ns(), serve->now_ns);
    ports_update(serve);
    streams_wake(sockets_streams(serve->sockets), options->wall_ns());
    return serve;
}

void serve_close(struct serve *serve)
{
    if (!serve)
        return;
    app_connections_close(serve);
    session_set_served(serve->session, false);
    sockets_close(serve->sockets);
    free(serve);
}

void serve_handle_output(struct serve *serve, const struct external_app_output *output)
{
    app_connections_deliver(serve, output);
}

void serve_update_ports(struct serve *serve)
{
    ports_update(serve);
}

int serve_descriptor(const struct serve *serve)
{
    return streams_descriptor(sockets_streams(serve->sockets));
}

uint32_t serve_speed(const struct serve *serve)
{
    return pace_speed(&serve->pace);
}

void serve_set_paused(struct serve *serve, bool paused)
{
    if (serve->paused && !paused)
        pace_begin(&serve->pace, serve->options.wall_ns(), session_now(serve->session));
    serve->paused = paused;
}

/* Advances the simulation to the wall-clock time, or as far as it gets within CATCH_UP_MAX_NS. */
static bool catch_up(struct serve *serve)
{
    uint64_t start_ns = serve->options.wall_ns();
    uint64_t due_ns = pace_due_ns(&serve->pace, start_ns);
    if (serve->paused)
        return true;
    while (!session_advance(serve->session, due_ns, SLICE_EVENTS)) {
        enum session_state state = session_state(serve->session);
        if (state == SESSION_FAILED || state == SESSION_OVER)
            return false;
        if (serve->options.wall_ns() - start_ns > CATCH_UP_MAX_NS)
            break;
    }
    if (session_now(serve->session) < due_ns)
        pace_fell_behind(&serve->pace, session_now(serve->session));
    return true;
}

/* Handles a clock change made outside serve_turn. Apps cannot go back in time, so a rewind
 * resets their connections. */
static void handle_clock_change(struct serve *serve)
{
    uint64_t now_ns = session_now(serve->session);
    if (serve->connected && !session_connected(serve->session))
        app_connections_reset(serve);
    if (now_ns != serve->now_ns)
        pace_begin(&serve->pace, serve->options.wall_ns(), now_ns);
}

static void schedule_next_wakeup(struct serve *serve)
{
    uint64_t wakeup_ns = serve->options.wall_ns() + PACE_POLL_NS;
    for (uint32_t i = 0; !serve->paused && i < session_variants(serve->session); i++) {
        uint64_t next_ns = world_next(session_variant(serve->session, i)->world);
        uint64_t wall_ns = next_ns == TIME_NEVER ? wakeup_ns : pace_wall_ns(&serve->pace, next_ns);
        wakeup_ns = wall_ns < wakeup_ns ? wall_ns : wakeup_ns;
    }
    streams_wake(sockets_streams(serve->sockets), wakeup_ns);
}

/* The simulation catches up before the sockets are read, so that requests arrive at the current
 * time. Responses are flushed together. */
bool serve_turn(struct serve *serve)
{
    handle_clock_change(serve);
    bool running = catch_up(serve);
    streams_poll(sockets_streams(serve->sockets));
    running = running && catch_up(serve);
    app_connections_poll(serve);
    half_open_update(serve);
    sockets_flush(serve->sockets);
    ports_update(serve);
    app_events_check(serve);
    serve->now_ns = session_now(serve->session);
    serve->connected = session_connected(serve->session);
    schedule_next_wakeup(serve);
    return running;
}

void serve_world_path(char *path, size_t bytes)
{
    char worlds[CONTENT_PATH_BYTES] = "worlds";
    struct text to = {path, bytes, 0, false};
    content_paths_home(SHELF_WORLDS, worlds);
    text_clear(&to);
    text_printf(&to, "%s/your-redis.lab", worlds);
}
