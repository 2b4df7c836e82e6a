/* Declares what the screens of a lesson's steps share. */
#ifndef LAB_MODES_LESSON_STEPS_SCREEN_H
#define LAB_MODES_LESSON_STEPS_SCREEN_H

#include "lab/app/view/page.h"
#include "lab/modes/lesson/flow/flow.h"

extern const struct screen guess_screen, watch_screen, explain_screen, values_screen, review_screen,
    try_screen, explore_step_screen;
extern const struct screen guess_field; /* model->asking while a guess is being typed. */

/* Draws the title and the steps, and returns the body. On a wide screen, the body is centered. */
struct rect lesson_header(const struct model *model, struct canvas *canvas);
/* On a phone, every step has its main button at the start of this row, which is the last of the
 * screen. page_scroll_button() may shorten the row first. */
struct rect lesson_phone_row(const struct canvas *canvas);
/* The main button fills the row, except for a second one that has a label and room. */
void lesson_phone_buttons(struct canvas *canvas, struct rect row, struct ui_button first,
                          struct ui_button second);
/* Returns the label of the button that continues from Why. */
const char *lesson_next_label(const struct model *model);

extern const struct action lesson_keys[];   /* [ ] P Esc */
extern const struct action explore_keys[];  /* s i l m, once the answer is shown. */
extern const struct action playback_keys[]; /* < > ← → + -, for a screen with `seek`. */
extern const struct action hint_keys[];     /* h, for the current question. */

/* The --plain version of every step is implemented in a higher layer, so it is reached through
 * the table of screens. */
static inline enum plain_way step_plain(struct model *model)
{
    return screen_named(model, "try")->lines(model);
}

#endif
