/* Describes a lesson's runs to the live panel, for Watch, Why and Fix. */
#ifndef LAB_MODES_LESSON_STEPS_CHARTS_H
#define LAB_MODES_LESSON_STEPS_CHARTS_H

#include "lab/app/panel/panel.h"
#include "lab/app/view/frame_context.h"
#include "lab/course/lesson/annotations.h"

#define LESSON_CHART_MIN_NS (8 * LOOK_SAMPLE_NS) /* A shorter run has too few samples. */
#define LESSON_ALL_SIDES    3U                   /* One bit for each side of the frame context. */

/* A run's status, and one metric that was sampled along with it. */
struct lesson_series {
    struct panel_run status;
    const struct chart *metric;   /* NULL if the chart draws a field of the status. */
    const struct figure *present; /* The metric's value since its last sample. May be NULL. */
    struct figure table_count;    /* `present` points here if a table is charted. */
    int64_t limit;
};

/* The result points into `series`. */
struct panel_run lesson_chart_make_run(const struct lesson_series *series);

/* The chart of a run that the frame context shows. */
struct lesson_chart {
    struct panel_chart chart;
    struct lesson_series sides[FRAME_CONTEXT_SIDES];
};

/* `line` is a `chart` line of the act, and NULL chooses a chart for a lesson without such lines.
 * Both functions return false if there is nothing to draw. */
bool lesson_chart_choose_for_why(struct lesson_chart *to, struct frame_context *frame,
                                 const struct annotation *line);
bool lesson_chart_choose_for_watch(struct lesson_chart *to, struct frame_context *frame);
/* Draws the chart on the timeline of `panel`, for each side in `side_mask` and on one scale. */
void lesson_chart_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       struct panel *panel, const struct lesson_chart *chart, unsigned side_mask);
/* Draws the run up to the paused moment. `names_cases` is for a page without the picture. */
void lesson_chart_draw_still(struct frame_context *frame, struct canvas *canvas, struct rect area,
                             const struct lesson_chart *chart, unsigned side_mask,
                             bool names_cases);

#endif
