/*
 * The status bar, which shows lost data, failed requests, p99 latency, throughput and utilization
 * for up to three cases.
 */
#ifndef LAB_APP_VIEW_STATUS_BAR_H
#define LAB_APP_VIEW_STATUS_BAR_H

#include "lab/session/snapshot/status.h"
#include "lab/tui/ui/chart.h"

#define STATUS_BAR_CASES       3
#define STATUS_DEFAULT_GOAL_NS (200 * MS_NS)
/* A latency of this value or higher is amber. */
#define STATUS_SLOW_NS(goal_ns) ((goal_ns) / 5 * 4)

struct look;
struct frame_context;

struct status_bar {
    enum language language;
    struct status_case {
        const struct system_status *status;
        const struct status_history *history; /* Samples after status->now_ns are ignored. */
        const char *name;                     /* Shown only if there is more than one case. */
    } cases[STATUS_BAR_CASES];
    unsigned case_count;
    /* The case that is shown alone, with its name, if there are not enough rows for all. */
    unsigned main_case;
    /* The lesson layout, in which each value follows its label. */
    bool one_row;
    bool paused; /* The picture shows a single instant, so the utilization is instantaneous too. */
    bool measuring; /* The last second began before an event, so its throughput is withheld. */
    const struct frame_context *frame; /* If it is set, components are named as in its picture. */
    const char *lost_unit;       /* "orders" or "messages". NULL selects the system's own unit. */
    enum status_unit wrong_unit; /* If it is set, a zero appears as "wrong" in this unit. */
    uint64_t latency_goal_ns;    /* 0 means 200 ms. */
    bool shows_component_names;  /* Requires `frame`. Shows "web-1 CPU" rather than "server CPU". */
    unsigned omitted_fields;     /* A bit for each field that the screen shows elsewhere. */
};

/* Returns a bar for the frame's cases. The caller may then set the optional members. */
struct status_bar status_bar_of(const struct frame_context *frame);

/* Returns the number of rows that the bar uses at the bottom of page_body, including padding.
 * One case needs 2, or 4 at 120x40 or larger. */
int status_bar_case_rows(const struct canvas *screen, unsigned case_count);
/* For `one_row` bars. */
int status_bar_line_rows(const struct canvas *screen, unsigned case_count);
/* `area` has the body's columns and usually those rows.  Fewer rows give a smaller form,
 * down to 2, or to 1 with `one_row`. */
void status_bar_draw(struct canvas *screen, struct rect area, const struct status_bar *bar);

/* Appends a latency as the bar shows it, with three significant digits: "1.04 s". */
void status_duration_add(struct text *to, int64_t time_ns, enum language language);
/* Returns the text that follows a count of incorrect data, such as " lost updates". */
const char *status_wrong_suffix(enum status_unit unit, int64_t count, bool brief,
                                enum language language);
/* Returns the display name of a resource's owner. A host that runs a single process is shown
 * under that process's name. */
const char *status_component_name(const struct look *snapshot, uint32_t id);

/* --- Internal to the status bar's source files ------------------------------------------------ */

const char *status_label(enum status_field field, enum language language);
const char *status_bar_lost_label(const struct status_bar *bar); /* "lost" or "wrong". */
/* Returns the unit of a case's incorrect data, or 0. A case whose count is zero uses the unit of
 * the adjacent case. */
enum status_unit status_bar_wrong_unit(const struct status_bar *bar,
                                       const struct system_status *status);
/* Returns whether the clients track a location. Such clients count position updates, some of
 * which polling skips by design. */
bool status_bar_counts_updates(const struct status_bar *bar);
/* For a field too narrow for the resource's full name. */
const char *resource_abbreviation(enum resource_type type, enum language language);
/* Returns STYLE_STRONG if the field is healthy, and otherwise STYLE_WARN or STYLE_BAD. */
enum style status_style(const struct status_bar *bar, const struct system_status *status,
                        enum status_field field);
/* Draws the value in the longest form that fits, and returns the column after it. */
int status_value_draw(struct canvas *canvas, int row, int column, int columns,
                      const struct status_bar *bar, const struct system_status *status,
                      enum status_field field);

#endif
