/*
 * Plots latency or a resource's utilization against load, with one bar for each run on a
 * logarithmic axis.
 */
#ifndef LAB_TOOLS_LIMIT_SCREEN_CHART_H
#define LAB_TOOLS_LIMIT_SCREEN_CHART_H

#include "lab/tools/limit/screen/findings.h"
#include "lab/tui/ui/chart.h"

const char *limit_chart_title(struct frame_context *frame, const struct finder *finder);
/* Needs at least 6 rows. */
void limit_chart_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                      const struct finder *finder);

#endif
