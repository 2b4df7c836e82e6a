/*
 * The event loop of the browser build. The web worker calls in for each message and timer, and
 * nothing here blocks.
 */
#include "lab/tui/term/loop.h"

#include <emscripten.h>
#include <emscripten/eventloop.h>
#include <stdlib.h>

#include "lab/tui/term/page/page.h"
#include "lab/tui/term/screen.h"
#include "lab/tui/term/wall_clock.h"

enum { FRAME_MS = 33, TICK_MS = 500, HUNG_UP_STATUS = 129, INTERRUPTED_STATUS = 130 };
/* Caps a frame's elapsed time, so that a hidden tab does not jump ahead. */
#define FRAME_MAX_NS UINT64_C(100000000)

struct loop {
    struct loop_callbacks callbacks;
    struct keys keys;
    uint64_t last_frame_ns;
    bool frames_wanted, ticks_wanted, stopped;
    int status;
};

static struct loop *running; /* NULL before the loop starts and after it ends. */

struct loop *loop_open(const struct loop_callbacks *callbacks)
{
    struct loop *loop = calloc(1, sizeof *loop);
    if (loop)
        loop->callbacks = *callbacks;
    return loop;
}

void loop_close(struct loop *loop)
{
    free(loop);
}

void loop_stop(struct loop *loop, int status)
{
    if (!loop->stopped)
        loop->status = status;
    loop->stopped = true;
}

/* Draws one frame, or exits if the loop has stopped, before control returns to the worker. */
static void end_iteration(struct loop *loop)
{
    if (!loop->stopped && loop->callbacks.draw)
        loop->callbacks.draw(loop->callbacks.user);
    if (!loop->stopped)
        return;
    int status = loop->status;
    running = NULL;
    if (loop->callbacks.ended)
        loop->callbacks.ended(loop->callbacks.user);
    worker_exit(status);
}

/* Unwinding keeps the callers' variables on the stack, where callbacks may use them. */
int loop_run(struct loop *loop)
{
    running = loop;
    end_iteration(loop);
    emscripten_unwind_to_js_event_loop();
}

static void on_key(void *user, const struct key *key)
{
    struct loop *loop = user;
    if (loop->stopped)
        return;
    /* In a terminal, Ctrl-C would arrive as a signal. */
    if (key->code != KEY_CODE_CONTROL || key->letter != 'c')
        loop->callbacks.key(loop->callbacks.user, key);
    else if (loop->callbacks.interrupted)
        loop->callbacks.interrupted(loop->callbacks.user);
    else
        loop_stop(loop, INTERRUPTED_STATUS);
}

static void discard_key(void *, const struct key *)
{
}

void loop_drop_keys(struct loop *loop)
{
    if (!loop->keys.pasting)
        worker_drop_keys();
}

EMSCRIPTEN_KEEPALIVE void page_typed(const char *bytes, size_t count, bool dropped)
{
    struct loop *loop = running;
    if (!loop)
        return;
    keys_feed(&loop->keys, bytes, count, dropped ? discard_key : on_key, loop);
    /* The page sends whole keys, so an Esc never joins the next key as its Alt. */
    keys_flush(&loop->keys, dropped ? discard_key : on_key, loop);
    end_iteration(loop);
}

EMSCRIPTEN_KEEPALIVE void page_request(const char *request)
{
    struct loop *loop = running;
    if (!loop || !loop->callbacks.request)
        return;
    loop->callbacks.request(loop->callbacks.user, request);
    end_iteration(loop);
}

EMSCRIPTEN_KEEPALIVE void page_hang_up(void)
{
    if (!running)
        return;
    loop_stop(running, HUNG_UP_STATUS);
    end_iteration(running);
}

static void on_frame(struct loop *loop)
{
    uint64_t now_ns = wall_ns(), elapsed_ns = now_ns - loop->last_frame_ns;
    loop->last_frame_ns = now_ns;
    if (loop->callbacks.frame)
        loop->callbacks.frame(loop->callbacks.user,
                              elapsed_ns < FRAME_MAX_NS ? elapsed_ns : FRAME_MAX_NS);
}

EMSCRIPTEN_KEEPALIVE void page_timer(enum page_timer timer, bool defers_draw)
{
    struct loop *loop = running;
    if (!loop)
        return;
    if (timer == PAGE_FRAME)
        on_frame(loop);
    else if (loop->callbacks.tick)
        loop->callbacks.tick(loop->callbacks.user);
    if (defers_draw && loop->frames_wanted && !loop->stopped)
        return;
    end_iteration(loop);
}

EMSCRIPTEN_KEEPALIVE void page_size(int rows, int columns)
{
    struct loop *loop = running;
    screen_set_size(rows, columns);
    if (!loop)
        return;
    screen_size(&rows, &columns);
    if (loop->callbacks.resized)
        loop->callbacks.resized(loop->callbacks.user, rows, columns);
    end_iteration(loop);
}

void loop_want_frames(struct loop *loop, bool wanted)
{
    if (wanted == loop->frames_wanted)
        return;
    loop->frames_wanted = wanted;
    loop->last_frame_ns = wall_ns();
    worker_timer(PAGE_FRAME, wanted ? FRAME_MS : 0);
}

void loop_want_ticks(struct loop *loop, bool wanted)
{
    if (wanted == loop->ticks_wanted)
        return;
    loop->ticks_wanted = wanted;
    worker_timer(PAGE_TICK, wanted ? TICK_MS : 0);
}

/* The browser build has no descriptors to watch and no external editor that changes files. */

void loop_watch_descriptor(struct loop *, int, void (*readable)(void *user))
{
    (void)readable;
}

bool loop_watch_file(struct loop *, const char *)
{
    return false;
}

void loop_unwatch_file(struct loop *, const char *)
{
}
