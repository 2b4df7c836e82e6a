/*
 * Divides a live screen among its caption, picture, cards, table and buttons.
 *
 * From LIVE_GAP_ROWS rows on, a blank row separates the sections. If space is short, the table
 * loses its spacing, then the plots shrink to three rows, then the picture becomes compact, and
 * last the cards are reduced to their titles. Spare rows make the plots taller.
 */
#ifndef LAB_APP_VIEW_LIVE_LAYOUT_H
#define LAB_APP_VIEW_LIVE_LAYOUT_H

#include "lab/app/panel/panel.h"

#define LIVE_GAP_ROWS 30

enum live_section {
    LIVE_CAPTION,
    LIVE_PICTURE,
    LIVE_CARDS,
    LIVE_TABLE,
    LIVE_BUTTONS,
    LIVE_SECTIONS
};

/* A section with a height of 0 is left out, together with its gap. */
struct live_content {
    int caption_rows;
    int compact_picture_rows, full_picture_rows;
    const struct panel *panel; /* May be NULL. */
    int table_rows, spaced_table_rows;
    bool has_buttons;     /* They get one row, or TAP_ROWS with their padding. */
    bool needs_table_gap; /* The gap above the table takes precedence over the plots. */
    int message_rows; /* These come from the sections below the picture, so that it stays still. */
};

struct live_layout {
    struct rect areas[LIVE_SECTIONS];
};

/* On a screen that is too small even for the compact sections, the table has to scroll. */
struct live_layout live_layout_divide(const struct canvas *canvas, struct rect body,
                                      const struct live_content *content);
/* Returns the rows that the other sections leave for a picture, with plots of `plot_rows` rows. */
int live_layout_find_picture_room(const struct canvas *canvas, struct rect body,
                                  const struct live_content *content, int plot_rows);
/* Returns the rows that a caption gets even if it is shorter, so that the picture stays still. */
int live_layout_get_caption_rows(const struct canvas *canvas);

#endif
