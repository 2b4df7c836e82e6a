/*
 * The widgets shared by every screen that shows a running system: the sandbox, system design, the
 * inspector, on call and `serve`. Each widget draws from a frame context (see frame_context_init),
 * and draws nothing in an empty area. A typical screen makes these calls in order:
 * - body = live_header(&frame, canvas, &(struct live_header){.title = "Sandbox"});
 * - live_status_bar(&frame, canvas, &body);
 * - live_caption(canvas, &body, headline, detail);
 * - Draw a picture into live_take_rows(&body, rows).
 * - live_fault_bar(&frame, canvas, live_take_rows(&body, live_fault_bar_rows(canvas)), true);
 */
#ifndef LAB_APP_VIEW_LIVE_H
#define LAB_APP_VIEW_LIVE_H

#include "lab/app/view/page.h"
#include "lab/app/view/frame_context.h"
#include "lab/app/view/status_bar.h"

/* These remove rows from the top or the bottom of `area`, at most all of them, and return them. */
struct rect live_take_rows(struct rect *area, int rows);
struct rect live_take_last_rows(struct rect *area, int rows);

struct live_header {
    const char *title;
    const char *note;  /* NULL shows the file's name and the branch. */
    const char *right; /* Shown before the clock, if there is room. */
    bool cost;         /* Show the monthly cost in place of `right`. */
    bool omits_clock;  /* The line above the cards has it. */
};
/* Draws the title row with the clock and the speed, and returns page_body. */
struct rect live_header(struct frame_context *frame, struct canvas *canvas,
                        const struct live_header *header);
/* Formats the clock, as in "▶ 50.0 s  1× speed", for a screen that calls page_header itself. */
const char *live_clock(struct frame_context *frame);
/* Formats a simulated time as the clock shows it: "50.0 s" or "12:03:20". */
const char *live_time(struct frame_context *frame, uint64_t time_ns);

/* Draws a caption in the top two rows of `body`, and removes them and one blank row from it. The
 * detail uses the second row, or follows the bold headline if it needs more room. If it still
 * does not fit, its last sentences are dropped. */
void live_caption(struct canvas *canvas, struct rect *body, const char *headline,
                  const char *detail);

/* The fault bar shows the selected component's name and the buttons of `fault_keys` (keys.h).
 * With `primary`, recover is the violet primary button whenever it applies, and the screen must
 * also bind `recover_keys`. */
int live_fault_bar_rows(const struct canvas *canvas); /* 3 at 120x40 or larger, otherwise 1. */
void live_fault_bar(struct frame_context *frame, struct canvas *canvas, struct rect area,
                    bool primary);
/* Draws the same with only the most useful buttons. */
void live_draw_fault_buttons(struct frame_context *frame, struct canvas *canvas, struct rect area,
                             bool primary, int max_buttons);

/* Returns the status of the open system, for status_bar_draw. */
struct status_bar live_status(const struct frame_context *frame);
/* Returns the number of rows that the prompt and a message of up to three rows cover at the
 * bottom of the body. */
int live_foot_rows(const struct model *model, const struct canvas *canvas);
/* Draws the status bar above those rows, and removes both from the bottom of `body`. The bar has
 * 4 rows at 120x40 or larger, and otherwise 2. */
void live_status_bar(struct frame_context *frame, struct canvas *canvas, struct rect *body);

/* Draws a heading and one meter for each resource, the busiest first. Returns the number of rows
 * used. */
int live_utilization(struct frame_context *frame, struct canvas *canvas, struct rect area);

/* --- Events (live_events.c) ------------------------------------------------------------------- */

#define LIVE_EVENTS_MAX 256
struct live_event {
    uint64_t time_ns;
    /* `source` starts with "A " or "B " if only one variant had the event. */
    const char *source, *description;
    const char *command; /* The command that caused it, or "". */
    enum style style;    /* STYLE_BAD, STYLE_WARN, STYLE_GOOD or STYLE_TEXT. */
};
/* Lists at most `max` events up to the present, the newest first, and returns their number. */
int live_events_collect(struct frame_context *frame, struct live_event *events, int max);
/* Draws the newest events, folding repeats into one line and omitting startup events. `heading`
 * adds the heading "Events" if there are any, and `log_key` adds the hint that `l` opens the
 * full log. Returns the number of rows used. */
int live_events_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                     bool heading, bool log_key);
/* Returns whether an event has happened and may appear on the timeline. */
bool live_is_marked(const struct frame_context *frame, const struct news *record);

#endif
