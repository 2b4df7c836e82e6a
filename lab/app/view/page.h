/*
 * The page frame shared by the home screen, lessons and meetings: margins, the title row and its
 * tabs.
 */
#ifndef LAB_APP_VIEW_PAGE_H
#define LAB_APP_VIEW_PAGE_H

#include "lab/tui/ui/controls.h"

#define PAGE_TEXT_COLUMNS 114 /* The maximum width of prose. */
#define TAP_ROWS          3   /* On a phone, a target of this size is 44 px high and wide. */
#define TAP_COLUMNS       5
#define SHORT_PHONE_ROWS  38 /* A phone with fewer rows omits background information. */

/* The area between the header and the key line, inside the margins: rows 3 to 38 of 120x40, rows 2
 * to 22 of 80x24, and on a phone everything below the header. */
struct rect page_body(const struct canvas *canvas);

/* Limits a body to PAGE_TEXT_COLUMNS and centers it. */
struct rect page_center_body(struct rect body);

struct page_tab {
    const char *label;
    /* The key that a click presses. It is displayed unless the tab is a step. May be NULL. */
    const char *key;
};

struct page_header {
    const char *title; /* NULL shows the program's name alone. */
    const char *note;  /* After the title, if there is room: "question 1 of 2". */
    const char *right; /* In place of tabs. */
    const struct page_tab *tabs;
    int tab_count, current;
    bool has_steps; /* The tabs are steps in order, and get their own row on a phone. */
};
/* Draws the header, and returns page_body. */
struct rect page_header(struct canvas *canvas, const struct page_header *header);

/* Shows content that is taller than the area, from its row `first` on. */
void page_draw_window(struct canvas *canvas, struct rect area, const struct canvas *content,
                      int first);
/* Draws a phone's scroll button at the end of a row of buttons, and shortens that row. */
void page_scroll_button(struct canvas *canvas, struct rect *buttons, const char *key, bool at_end);

#endif
