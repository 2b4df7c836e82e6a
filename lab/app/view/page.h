/* The frame that home, lessons and meetings share: margins, the title row and its tabs. */
#ifndef LAB_APP_VIEW_PAGE_H
#define LAB_APP_VIEW_PAGE_H

#include "lab/tui/ui/controls.h"

#define PAGE_TEXT_COLUMNS 114 /* Prose is never wider. */

/* The area between the header and the key line, inside the margins: rows 3 to 38 of 120x40, rows 2
 * to 22 of 80x24, and on a phone everything below the header. */
struct rect page_body(const struct canvas *canvas, bool has_steps);

struct page_tab {
    const char *label;
    const char *key; /* A click presses it, and a tab that is not a step shows it.  May be NULL. */
};

struct page_header {
    const char *title; /* NULL shows the program's name alone. */
    const char *note;  /* After the title, if there is room: "question 1 of 2". */
    const char *right; /* In place of tabs. */
    const struct page_tab *tabs;
    int tab_count, current;
    bool steps; /* The tabs are steps in order, and get their own row on a phone. */
};
/* Draws the header, and returns page_body. */
struct rect page_header(struct canvas *canvas, const struct page_header *header);

#endif
