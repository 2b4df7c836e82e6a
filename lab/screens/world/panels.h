/* Declares the sandbox's panels, which world.c, compare.c and panels.c share. */
#ifndef LAB_SCREENS_WORLD_PANELS_H
#define LAB_SCREENS_WORLD_PANELS_H

#include "lab/app/view/live_panel.h"

/* Draws the live panel, with the metrics and the events above it, or beside it with `tall`. */
void panels_draw(struct frame_context *frame, struct canvas *canvas, struct rect area, bool tall);
/* Returns the number of rows in which panels_draw() shows the metrics and one chart. */
int panels_min_rows(const struct frame_context *frame);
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
