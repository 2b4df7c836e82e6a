/* Declares the page that Guess, Watch and a replay share, and the layout of a run on it. */
#ifndef LAB_MODES_LESSON_STEPS_FRAME_H
#define LAB_MODES_LESSON_STEPS_FRAME_H

#include "lab/modes/lesson/steps/charts.h"
#include "lab/tui/ui/controls.h"

/* The header and the buttons are fixed, and the content between them scrolls if it must. */
struct frame_page {
    int min_rows; /* The content's least height. */
    /* `body` includes the row of buttons, which the function leaves free. */
    void (*draw)(struct frame_context *context, struct canvas *canvas, struct rect body,
                 const void *user);
    const void *user;
    struct ui_button buttons[2]; /* A button without a label is left out. */
    bool must_be_read;           /* The main button only scrolls until the end is in view. */
};

void frame_draw_page(struct frame_context *context, struct canvas *canvas,
                     const struct frame_page *page);
/* Returns the rows between the header and the buttons. */
int frame_count_rows(const struct canvas *canvas);
void frame_scroll(struct model *model, int delta); /* PgDn and PgUp. */
void frame_reveal_end(struct model *model);        /* It affects only a phone. */

/* A run looks like a topic's: the caption, the picture, a card, a footer and the buttons. */
struct frame_run {
    const char *caption, *footer;     /* Styled text. The footer may be NULL. */
    const struct lesson_chart *chart; /* Without one, the status bar is shown. */
    struct ui_button buttons[2];
};

void frame_draw_run(struct frame_context *context, struct canvas *canvas,
                    const struct frame_run *run);
/* Copies a drawn picture into the area without its leading blank rows, and releases it. */
void frame_place_picture(struct canvas *canvas, struct rect area, struct canvas *picture);

/* These return lesson prose with its {placeholders} filled in. The strings last as long as the
 * frame context. */
const char *frame_prose(struct frame_context *context, const char *prose);
const char *frame_facts(struct frame_context *context); /* The facts of Guess. */

/* --- timeline.c ------------------------------------------------------------------------------- */

/* Gives a panel whose window is set the clock, the outages and the events of the open script. */
void timeline_fill_panel(struct frame_context *frame, struct panel *panel);
/* Returns the caption of Watch at the current time, or that of the result. */
const char *timeline_caption(struct frame_context *frame);

#endif
