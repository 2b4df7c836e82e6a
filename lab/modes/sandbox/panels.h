/* Declares the sandbox's panels, which world.c, compare.c and panels.c share. */
#ifndef LAB_MODES_SANDBOX_PANELS_H
#define LAB_MODES_SANDBOX_PANELS_H

#include "lab/app/view/live_panel.h"

/* Draws a lesson's suggestions and the watched metrics. The full height adds headings and events.
 */
void panels_draw(struct frame_context *frame, struct canvas *canvas, struct rect area);
int panels_count_compact_rows(const struct frame_context *frame);
int panels_count_full_rows(const struct frame_context *frame);
/* Draws the watched metrics that are not shown elsewhere on the screen, with a heading. Returns
 * the number of rows used. */
int panels_draw_watched(struct frame_context *frame, unsigned side, struct canvas *canvas,
                        struct rect area);
int panels_count_watched(const struct frame_context *frame);
/* Returns the metric's label, or its identifier if it has none. */
const char *watched_name(struct frame_context *frame, const struct look *snapshot,
                         const struct chart *chart);
const char *watched_value(struct frame_context *frame, const struct look *snapshot,
                          const struct chart *chart);

/* Draws both variants below the title row. */
void compare_draw(struct frame_context *frame, struct canvas *canvas, struct rect body);

#endif
