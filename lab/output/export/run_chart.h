/*
 * A run as a chart over simulated time: what the script watches, else what the kinds of the parts
 * show over time (struct over_time); and on it what was done, at its time.
 *
 * All values are read from the worlds while they run.  Of a long run the least and the greatest
 * value of each pixel are kept, so that a short dip is seen.  The session calls it like the other
 * outputs (struct session_output): what a rewind took back is gone from it, too.
 */
#ifndef LAB_OUTPUT_EXPORT_RUN_CHART_H
#define LAB_OUTPUT_EXPORT_RUN_CHART_H

#include <stdio.h>

#include "lab/session/session.h"

struct run_chart;

/* Values are read each RUN_CHART_STEP_NS at first, and seldom enough in a long run, but at least
 * each RUN_CHART_MOST_NS. */
#define RUN_CHART_STEP_NS (10 * MS_NS)
#define RUN_CHART_MOST_NS (100 * MS_NS)
struct run_chart *run_chart_open(enum language language);
void run_chart_close(struct run_chart *chart); /* NULL is nothing */

/* Somebody else needs a sample each `every_ns`: returns how often the session has to sample for
 * both. */
uint64_t run_chart_share_samples(struct run_chart *chart, uint64_t every_ns);

void run_chart_sample(struct run_chart *chart, struct session *session);
void run_chart_record(struct run_chart *chart, int variant, const struct world *world,
                      const struct record *record);
void run_chart_acted(struct run_chart *chart, uint64_t time_ns, const struct command *command);
void run_chart_rewound(struct run_chart *chart, int variant, const struct world *world);
void run_chart_closed(struct run_chart *chart, int variant);

/* Draws it up to now.  The same run gives the same bytes. */
void run_chart_write(struct run_chart *chart, struct session *session, FILE *file);

/* The chart of a shared run: one more run of it, without a word.  False with the error: it is no
 * script.  `of` is where the run stands now: the chart ends there, and what its predictions hide is
 * left out.  NULL: all of the run is drawn. */
bool run_chart_again(const char *script, size_t bytes, enum language language,
                     const struct session *of, FILE *file, struct error *error);

/* The command `chart FILE`: the run so far. */
struct call;
bool act_chart(struct session *session, struct call *call);

#endif
