/*
 * Draws a world's final state below a run's curves: LOST, LATENCY, THROUGHPUT and the components,
 * as they appear on the screen.
 */
#ifndef LAB_OUTPUT_EXPORT_RUN_CHART_WORLD_H
#define LAB_OUTPUT_EXPORT_RUN_CHART_WORLD_H

#include "lab/tui/canvas/canvas.h"
#include "lab/output/export/svg.h"
#include "lab/session/session.h"

#define CHART_VITALS        3
#define CHART_WORLD_COLUMNS 108
/* The limit for one world. Components that do not fit are collapsed. */
#define CHART_WORLD_ROWS 20

struct chart_world {
    char heading[160];
    struct {
        char label[32], value[96];
        enum style style;
    } vitals[CHART_VITALS];
    struct canvas canvas; /* Has no cells if there is nothing to show. */
};

/* Captures what the screen would show of a world. `hiding_session` is the session whose open
 * predictions must stay hidden, or NULL. The caller releases the canvas. */
typedef void chart_world_capture_fn(struct chart_world *out, struct world *world,
                                    enum language language, const struct session *hiding_session,
                                    int rows);
/* The exports cannot depend on the screens, which are a higher layer, so the program sets this
 * hook at startup. If it is NULL, charts have only their curves. */
extern chart_world_capture_fn *chart_world_capture;

double chart_world_height(const struct chart_world *world);
void chart_world_draw(const struct chart_world *world, struct svg *svg, double top);

#endif
