/*
 * The screen of drills and incidents: a title, a caption and a picture, above a left column and the
 * console or its editor, and a row of buttons.
 *
 * It keeps no state. For each frame, a screen describes its content in a `struct console_page`.
 */
#ifndef LAB_MODES_ON_CALL_CONSOLE_CONSOLE_PAGE_H
#define LAB_MODES_ON_CALL_CONSOLE_CONSOLE_PAGE_H

#include "lab/app/view/console.h"
#include "lab/app/view/page.h"
#include "lab/modes/on_call/rules/play/on_call.h"

#define CONSOLE_PAGE_STEPS   8
#define CONSOLE_PAGE_BUTTONS 3

/* Draws a part of the page from the top of the area, and returns the number of rows that it used.
 */
typedef int console_page_part(const struct model *model, struct canvas *canvas, struct rect area);

/* Its texts may mark commands with backticks, as may those of the steps and the goal. */
struct console_caption {
    const char *headline, *detail;
    enum style style; /* Of the headline. */
};

struct console_step {
    const char *title;
    bool is_done, is_current, has_failed;
    const char *short_title; /* Only steps under a heading have one. */
};

struct console_button {
    const char *command; /* It is shown in place of a key. NULL leaves the button out. */
    const char *label, *phone_label;
    int item; /* A click calls the screen's `item_clicked` with it. */
    bool is_disabled;
};

struct console_page {
    struct page_header header;
    struct console_caption caption;
    console_page_part *draw_picture;

    /* The left column. Steps under a heading have no order, and a narrow screen has them in
     * one line if they fit. Of other steps it names the current one. */
    const char *heading, *short_heading;
    struct console_step steps[CONSOLE_PAGE_STEPS];
    int step_count;
    const char *goal; /* May be NULL. */
    /* If they are set, they replace the steps of a wide and of a narrow screen. */
    console_page_part *draw_column, *draw_summary;

    struct oncall *console;
    int *scroll; /* In lines from the position that the console chooses. Drawing limits it. */
    console_completer *complete;
    bool is_busy;
    bool shows_incomplete_command; /* For a transcript that gets a command only once it is whole. */
    bool is_reading; /* The last output is shown from its start, and may cover the picture. */
    console_page_part *draw_briefing; /* If it is set, it replaces the console. */
    /* If it is set, it fills the last rows of the console, below the prompt. */
    console_page_part *draw_footer;
    int (*count_footer_rows)(const struct model *model, const struct canvas *canvas, int columns);
    /* If it is set, it adds click targets to the drawn transcript. */
    void (*add_links)(const struct model *model, struct canvas *canvas, struct rect area);

    const char *enter_label;
    struct console_button buttons[CONSOLE_PAGE_BUTTONS];
};

void console_page_draw(const struct console_page *page, const struct model *model,
                       struct canvas *canvas);
/* Returns the number of rows. */
int console_page_draw_caption(const struct console_caption *caption, struct canvas *canvas,
                              struct rect area);

/* --- console_transcript.c --------------------------------------------------------------------- */

/* Draws the console's frame with its transcript and its prompt. */
void console_transcript_draw(const struct console_page *page, const struct model *model,
                             struct canvas *canvas, struct rect area);

#endif
