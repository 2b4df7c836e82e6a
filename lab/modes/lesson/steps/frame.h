/*
 * Declares the frame of Guess, Watch and the result: header, caption, picture, timeline, a card and
 * the status bar.
 */
#ifndef LAB_MODES_LESSON_STEPS_FRAME_H
#define LAB_MODES_LESSON_STEPS_FRAME_H

#include "lab/modes/lesson/steps/charts.h"

struct map_marks;

struct frame {
    const char *caption;   /* Styled text. It scrolls by model->scroll if it must. */
    bool optional_caption; /* A phone shows it only if rows are left over. */
    bool scrolls; /* A phone scrolls the frame instead of shortening its caption or picture. */
    const char *title, *tag; /* Shown in the card's border, which only a large screen has. */
    bool is_passive;         /* No input is expected, so the border and the buttons are grey. */
    int card_rows, min_card_rows;  /* The preferred and minimum height of the card's content. */
    const struct map_marks *marks; /* Checkboxes in the default picture. May be NULL. */
    /* If it is not NULL, it replaces the picture of the frame context. */
    void (*draw_picture)(const struct model *model, struct canvas *canvas);
    const struct lesson_chart *chart; /* It is drawn if rows are left over. May be NULL. */
    bool has_timeline;                /* This is set by frame_draw. */
};

/* Draws everything but the card's content, and returns the area for that. It has at least
 * min_card_rows rows, unless that exceeds frame_max_card_rows(). */
struct rect frame_draw(struct frame_context *context, struct canvas *canvas, struct frame *frame);
/* Returns the number of rows of the frame that do not fit above a phone's buttons. */
int frame_hidden_rows(struct frame_context *context, const struct canvas *canvas,
                      const struct frame *frame);
void frame_scroll(struct model *model, int delta); /* PgDn and PgUp. */
int frame_card_columns(const struct canvas *canvas);
int frame_max_card_rows(const struct canvas *canvas);

/* These return lesson prose with its {placeholders} filled in. The strings last as long as the
 * frame context. */
const char *frame_prose(struct frame_context *context, const char *prose);
const char *frame_facts(struct frame_context *context); /* The caption of Guess. */

/* --- timeline.c ------------------------------------------------------------------------------- */

/* Gives a panel whose window is set the clock, the outages and the events of the open script. */
void timeline_fill_panel(struct frame_context *frame, struct panel *panel);
/* Draws only the clock and the speed, at the end of a row that has room for them. */
void timeline_clock_draw(struct frame_context *frame, struct canvas *canvas, int row, int end);
/* Returns the caption of Watch at the current time, or that of the result. */
const char *timeline_caption(struct frame_context *frame);

#endif
