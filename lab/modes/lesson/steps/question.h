/* Presents a lesson's question in the shared question box, to one learner or to a group. */
#ifndef LAB_MODES_LESSON_STEPS_QUESTION_H
#define LAB_MODES_LESSON_STEPS_QUESTION_H

#include "lab/app/input/choice_list.h"
#include "lab/modes/lesson/flow/state.h"
#include "lab/modes/lesson/steps/frame.h"

/* --- Texts and guesses (question.c) ----------------------------------------------------------- */

const char *question_tolerance(struct frame_context *context,
                               uint32_t index);                       /* "10%", "2 s", or NULL. */
const char *question_unit(const struct model *model, uint32_t index); /* For example, "orders". */
/* Returns the unit as it follows a number, such as " orders" or "%". Korean units have no space. */
const char *question_unit_suffix(struct frame_context *context, uint32_t index);
const char *question_value(struct frame_context *context, uint32_t index, int64_t number);
/* Returns a number with a label that begins with its unit, such as "1,200 orders lost". */
const char *question_label_count(struct frame_context *context, int64_t number, const char *label);
/* Reads a person's submitted guess or, while the question is open, what they have typed. */
bool question_guess(const struct model *model, uint32_t index, uint32_t person, int64_t *number);
/* Returns a field's text as it is echoed: "40k" and "40000" become "40,000". */
const char *question_echo(struct frame_context *context, uint32_t index, const struct field *field);

/* Describes the choices or components of the current question, with everybody's guesses. The list
 * changes the field of the person whose turn it is. Returns false for a numeric question. */
bool question_get_choices(const struct model *model, struct choice_list *list);
/* These are the list's keys, and those that scroll a page which is too long. */
extern const struct action question_keys[];

/* --- The scale of a group's numbers (question_scale.c) ---------------------------------------- */

#define QUESTION_SCALE_ROWS 3

/* Draws everybody's guess on the scale, each column of which is a click target for the nearest
 * round number. The question must have a flow_scale(). */
void question_draw_scale(struct frame_context *context, struct canvas *canvas, struct rect area);
/* Puts the number of such a target into the field. Returns false for any other item. */
bool question_read_scale(const struct model *model, int32_t item, struct field *field);

/* --- The screen (question_draw.c) ------------------------------------------------------------- */

/* All members may be NULL or 0. */
struct question_page {
    const char *instruction; /* It follows the answer, and may be styled. */
    const char *heading;     /* It replaces "Your guess" above a list. */
    const struct ui_field *field;
    /* A core topic has its own facts and picture. */
    const char *facts;
    void (*draw_picture)(const struct model *model, struct canvas *canvas);
    /* A group's fields follow the list, or take its place. */
    int extra_rows;
    void (*draw_extra)(struct frame_context *context, struct canvas *canvas, struct rect area);
    struct ui_button buttons[2]; /* By default, the first one starts the run. */
};

/* Draws the whole screen of Guess for the current question, with its open hint. */
void question_draw(struct frame_context *context, struct canvas *canvas,
                   const struct question_page *page);

#endif
