/*
 * A picture drawn off screen, with a record of its elements. The modes in picture_modes.h inspect
 * it, modify it, and then copy it to the screen.
 */
#ifndef LAB_APP_VIEW_OFFSCREEN_PICTURE_H
#define LAB_APP_VIEW_OFFSCREEN_PICTURE_H

#include "lab/app/view/picture_modes.h"
#include "lab/tui/ui/picture_regions.h"

#define OFFSCREEN_ALL_SIDES    FRAME_CONTEXT_SIDES
#define OFFSCREEN_MIN_ROWS     4
#define OFFSCREEN_WIDE_COLUMNS 114 /* At this width, no picture leaves out a box. */

struct offscreen {
    struct canvas canvas;
    /* Each element's group is its side. Set `edit` before calling offscreen_draw. */
    struct ui_parts elements;
    int top, bottom; /* The first row that is not blank, and the row after the last one. */
};

/* Draws one side, or all sides with their headings, into `rows` by `columns` cells with the
 * display settings of `reference`. `offscreen` must be zeroed or previously drawn. Returns false
 * if allocation fails. */
bool offscreen_draw(struct offscreen *offscreen, struct frame_context *frame, unsigned side,
                    const struct canvas *reference, int rows, int columns);
void offscreen_release(struct offscreen *offscreen);
/* Returns the number of rows that a picture gets if `available` rows are free. */
int offscreen_rows(const struct frame_context *frame, unsigned side, int columns, int available);

/* Turns the cells of `area` grey, except red ones and those in one of the `highlights`. */
void offscreen_dim(struct canvas *canvas, struct rect area, const struct rect *highlights,
                   int count);
/* Copies the rows from `first` up to `end` to the top of `area`, as many as fit. */
void offscreen_copy(const struct offscreen *offscreen, int first, int end, struct canvas *canvas,
                    struct rect area);

bool offscreen_has_boxes(const struct offscreen *offscreen);
/* Whether one of the box's amounts is red or amber, or is compared with one that was. */
bool offscreen_box_has_alarm(const struct frame_context *frame, const struct ui_box *box);
bool offscreen_meter_has_alarm(const struct ui_meter *meter);
/* Draws a box as a single row, "title ──── most important line", for screens without room for
 * boxes. With `detailed`, the box's other lines follow. Returns the number of rows. If `canvas`
 * is NULL, it only counts them. */
int offscreen_row_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       const struct ui_box *box, bool detailed);

#endif
