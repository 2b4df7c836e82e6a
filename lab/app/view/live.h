/*
 * The parts of every screen that shows a running system: the sandbox, a design, the inspector, on
 * call and `serve`.  Each draws from a stage (stage_take), and an empty area draws nothing.
 *
 *     struct rect body = live_header(&stage, canvas, &(struct live_header){.title = "Sandbox"});
 *     live_status_bar(&stage, canvas, &body);
 *     live_caption(canvas, &body, headline, detail);
 *     ... a picture into live_take_rows(&body, rows) ...
 *     live_fault_bar(&stage, canvas, live_take_rows(&body, live_fault_bar_rows(canvas)), true);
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
    const char *right; /* Before the clock, if there is room. */
    bool cost;         /* The monthly cost goes there instead. */
};
/* Draws the title row with the clock and the speed, and returns page_body. */
struct rect live_header(struct stage *stage, struct canvas *canvas,
                        const struct live_header *header);
/* "▶ 50.0 s  1× speed", for a screen that calls page_header itself. */
const char *live_clock(struct stage *stage);
/* "50.0 s", "12:03:20": a simulated time as the clock shows it. */
const char *live_time(struct stage *stage, uint64_t time_ns);

/* Takes two rows and a blank one from the top of `body`.  The detail gets the second row, or
 * follows the bold headline if it needs more room.  Its last sentences go if it still does not fit.
 */
void live_caption(struct canvas *canvas, struct rect *body, const char *headline,
                  const char *detail);

/* The selected component's name and the buttons of `fault_keys` (keys.h).  With `primary`, recover
 * is the violet button while it applies; the screen then also needs `recover_keys`. */
int live_fault_bar_rows(const struct canvas *canvas); /* 3 from 120x40, else 1 */
void live_fault_bar(struct stage *stage, struct canvas *canvas, struct rect area, bool primary);

/* The status of the open system, with its recent history and its faults as markers.  Pass it to
 * status_bar_draw for an area of your own: 4 rows leave out the sparklines. */
struct status_bar live_status(struct stage *stage, struct ui_marker markers[UI_MAX_MARKERS]);
/* The rows that the prompt and a message of up to three rows cover at the bottom of the body. */
int live_foot_rows(const struct model *model, const struct canvas *canvas);
/* Takes those rows and the status bar's (5 from 120x40, else 2) from the bottom of `body`. */
void live_status_bar(struct stage *stage, struct canvas *canvas, struct rect *body);

/* A heading and one meter for each resource, the busiest first.  Returns the rows that it used. */
int live_utilization(struct stage *stage, struct canvas *canvas, struct rect area);

/* --- Events (live_events.c) ------------------------------------------------------------------- */

#define LIVE_EVENTS_MAX 256
struct live_event {
    uint64_t time_ns;
    const char *who, *what; /* `who` starts with "A " or "B " if only one variant had the event. */
    const char *command;    /* The command that caused it, or "". */
    enum style style;       /* STYLE_BAD, STYLE_WARN, STYLE_GOOD or STYLE_TEXT. */
};
/* Lists at most `max` events up to the present, the newest first, and returns their number. */
int live_events_take(struct stage *stage, struct live_event *events, int max);
/* The newest events, with repeats folded into one line and without those of the startup.  `heading`
 * adds "Events" if there are any, and `log_key` the hint that `l` opens the full log.  Returns the
 * rows that it used. */
int live_events(struct stage *stage, struct canvas *canvas, struct rect area, bool heading,
                bool log_key);
/* The latest faults and commands from `start_ns` on, for a chart or a timeline. */
int live_markers(struct stage *stage, uint64_t start_ns, struct ui_marker markers[UI_MAX_MARKERS]);

#endif
