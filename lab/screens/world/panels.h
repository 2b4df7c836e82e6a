/* Declares the sandbox's panels, which world.c, compare.c and panels.c share. */
#ifndef LAB_SCREENS_WORLD_PANELS_H
#define LAB_SCREENS_WORLD_PANELS_H

#include "lab/app/view/live.h"

#define PANEL_CHART_ROWS                                                                           \
    6 /* A heading, three gridlines with a row between them, and the labels.                       \
       */

/* Draws the metrics, the latency and the events. With `tall`, which needs STATUS_CHART_ROWS
 * rows, the charts replace the status bar. */
void panels_draw(struct frame_context *frame, struct canvas *canvas, struct rect area, bool tall);
/* Returns the number of rows that panels_draw() can use well. The diagram gets any others. */
int panels_full_rows(const struct frame_context *frame);
/* Draws the panels in an area that has no room for headings. */
void panels_draw_compact(struct frame_context *frame, struct canvas *canvas, struct rect area);
/* Returns the rows that the compact form should get before the diagram takes the rest. */
int panels_compact_rows(const struct frame_context *frame);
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
