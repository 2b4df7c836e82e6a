/* A picture that was drawn off the screen, with a record of its parts.  The modes of
 * picture_modes.h look at a sketch, change it, and then copy it to the screen. */
#ifndef LAB_APP_VIEW_OFFSCREEN_PICTURE_H
#define LAB_APP_VIEW_OFFSCREEN_PICTURE_H

#include "lab/app/view/picture_modes.h"
#include "lab/tui/ui/picture_regions.h"

#define OFFSCREEN_ALL_SIDES    STAGE_SIDES
#define OFFSCREEN_MIN_ROWS     4
#define OFFSCREEN_WIDE_COLUMNS 114 /* At this width, no picture leaves out a box. */

struct offscreen {
    struct canvas canvas;
    struct ui_parts parts; /* A part's group is its side.  Set `edit` before offscreen_draw. */
    int top, bottom;       /* The first row that is not blank, and the row after the last one. */
};

/* Draws one side, or all of them with their headings, into `rows` by `columns` with the traits of
 * `like`.  The sketch must be zeroed or drawn before.  Returns false if there is no memory. */
bool offscreen_draw(struct offscreen *sketch, struct stage *stage, unsigned side,
                    const struct canvas *like, int rows, int columns);
void offscreen_release(struct offscreen *sketch);
/* The rows that a picture gets if `available` are free. */
int offscreen_rows(const struct stage *stage, unsigned side, int columns, int available);

/* Turns the cells of `area` grey, except red ones and those in one of the `kept` areas. */
void offscreen_dim(struct canvas *canvas, struct rect area, const struct rect *kept, int count);
/* Copies the rows from `first` up to `end` to the top of `area`, as far as they fit. */
void offscreen_copy(const struct offscreen *sketch, int first, int end, struct canvas *canvas,
                    struct rect area);

bool offscreen_has_boxes(const struct offscreen *sketch);
/* Whether one of the box's amounts is red or amber, or is compared with one that was. */
bool offscreen_box_has_alarm(const struct stage *stage, const struct ui_box *box);
bool offscreen_meter_has_alarm(const struct ui_meter *meter);
/* Draws a box as "title ──── its most important line", for a screen without room for boxes.  With
 * `detailed`, its other lines follow.  Returns the rows; a NULL canvas only counts them. */
int offscreen_row_draw(struct stage *stage, struct canvas *canvas, struct rect area,
                       const struct ui_box *box, bool detailed);

#endif
