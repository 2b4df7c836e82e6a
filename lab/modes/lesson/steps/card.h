/*
 * Declares the card of Guess and Watch, which has lines of text, a control, the guess bar and two
 * buttons.
 */
#ifndef LAB_MODES_LESSON_STEPS_CARD_H
#define LAB_MODES_LESSON_STEPS_CARD_H

#include "lab/modes/lesson/flow/state.h"
#include "lab/modes/lesson/steps/frame.h"
#include "lab/tui/ui/controls.h"

#define CARD_LINES 12

struct running_count;

enum card_control {
    CONTROL_NONE,
    CONTROL_FIELD,  /* Three padded rows, with the buttons beside them if there is room. */
    CONTROL_NUMBER, /* Three rows, with the buttons or the bar beside them. */
    CONTROL_LIST    /* The buttons are below it. */
};

struct card {
    struct frame frame; /* card_draw() fills in the rows. */
    struct card_line {
        const char *text;
        const char *badge; /* A verdict before the text. May be NULL. */
        bool is_correct;
    } lines[CARD_LINES];
    int line_count;

    enum card_control control;
    int control_rows, control_columns;
    void (*draw_control)(struct frame_context *context, struct canvas *canvas, struct rect area,
                         const void *user);
    const void *user;

    struct ui_guess_bar bar; /* The card has none if its `max` is 0. */
    struct ui_marker markers[2 * PEOPLE_MAX];
    struct ui_button buttons[2]; /* A button without a label is left out. */
};

/* Both functions skip a line whose text is NULL or empty. */
void card_add_line(struct card *card, struct card_line line);
void card_add_text(struct card *card, const char *text);
/* Draws the whole screen. Lines that do not fit into the card are appended to the scrolling
 * caption. */
void card_draw(struct frame_context *context, struct canvas *canvas, struct card *card);
/* Scrolls a phone to the card, which is at the end of its page. */
void card_reveal(struct model *model);

/* --- The parts of a question (question.c) ----------------------------------------------------- */

/* Returns the question with its last sentence in bold, on a separate line if that needs no extra
 * row. */
const char *question_text(struct frame_context *context, uint32_t index, int columns);
const char *question_tolerance(struct frame_context *context,
                               uint32_t index);                       /* "10%", "2 s", or NULL. */
const char *question_unit(const struct model *model, uint32_t index); /* For example, "orders". */
const char *question_value(struct frame_context *context, uint32_t index, int64_t number);
/* The result screen shows the worst moment, at which the count may not be final yet. Returns a
 * note that says so, or NULL if `current` already equals the answer. */
const char *question_final_note(const struct model *model, uint32_t index,
                                const struct running_count *current);
/* Prepares the card of the current question on Guess: the facts, the question, an open hint, a
 * group's bar and the button. The caller adds a field for a number. */
void question_card(struct frame_context *context, const struct canvas *canvas, struct card *card);
/* Gives the card the question's bar, if it has one, with a marker for every guess. */
void question_bar(struct frame_context *context, uint32_t index, struct card *card);
/* Makes each column of the open question's bar a click target for the nearest round number. */
void question_mark_scale(const struct model *model, struct canvas *canvas, struct rect bar);
/* Puts the number of such a target into the field. Returns false for any other item. */
bool question_read_scale(const struct model *model, int32_t item, struct field *field);
/* Makes the card's control the choices or components of a question, with everybody's guesses and,
 * once it is known, the answer. */
void question_list(struct frame_context *context, const struct canvas *canvas, uint32_t index,
                   struct card *card);
/* Reads a person's submitted guess or, while the question is open, what they have typed. */
bool question_guess(const struct model *model, uint32_t index, uint32_t person, int64_t *number);
/* Returns a field's text as it is echoed: "40k" and "40000" become "40,000". */
const char *question_echo(struct frame_context *context, uint32_t index, const struct field *field);

#endif
