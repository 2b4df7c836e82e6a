/* Draws the state of a running search: its bounds, and the progress of the current run. */
#ifndef LAB_TOOLS_LIMIT_SCREEN_SEARCH_STATUS_H
#define LAB_TOOLS_LIMIT_SCREEN_SEARCH_STATUS_H

#include <stdint.h>

#include "lab/app/view/frame_context.h"
#include "lab/tools/limit/screen/bottleneck_rounds.h"
#include "lab/tui/ui/text.h"

/* Needs 3 rows. */
void search_status_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                        const struct finder *finder);
/* Draws a bar of simulated time in the first row of the area. */
void search_status_draw_meter(struct frame_context *frame, struct canvas *canvas, struct rect area,
                              uint64_t done_ns, uint64_t planned_ns);

#endif
