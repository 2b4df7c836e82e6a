/* What people guess: the choices before they do, the answer and the bar after it. */
#ifndef LAB_SCREENS_LESSON_STEPS_GUESSES_H
#define LAB_SCREENS_LESSON_STEPS_GUESSES_H

#include "lab/screens/lesson/flow/state.h"
#include "lab/app/view/stage.h"

/* What they would like, and without which the bar would be missing. */
int guesses_rows(const struct stage *stage, bool large);
int guesses_least(const struct stage *stage, bool large);
void guesses_draw(struct stage *stage, struct canvas *canvas);
/* The answer line: one fixed row above the keys. */
void guesses_field_draw(struct stage *stage, struct canvas *canvas);
/* Everybody's field in one row (predict.c). */
void guesses_people_draw(const struct model *model, struct canvas *canvas, int row);

/* What may be marked on the map, one a row (predict.c); rows used. */
int draw_choice_of_marks(const struct model *model, struct canvas *canvas, int row, int end);

/* The counted numbers without a picture above them: two cases get their names.  `what` points to a
 * pointer to the stage. */
int guesses_told_rows(struct stage *stage, const struct canvas *canvas);
void guesses_told_draw(struct canvas *canvas, const void *what);

/* "40,000 orders", "b About 1,500"; of a person's guess also the marks on a map. */
const char *guess_words(struct stage *stage, const struct question *question, int64_t number);
const char *guess_said(struct stage *stage, uint32_t at, const struct guess *guess);
/* Beside digits that are read from afar a unit is a word. */
const char *guess_unit(const struct stage *stage, const char *unit, int64_t number);
/* The colour of an answer whose world is closed: harm is red, and so is nothing left. */
enum fill guess_fill(const struct question *question, int64_t number);
/* Keeps the marks in order, and the scale at least as long. */
void guess_mark_add(struct race *race, struct guess_mark *marks, struct guess_mark mark);

/* Two rounds (rounds.c): the guesses that differ; those of the first round during the second. */
void rounds_differ_draw(struct stage *stage, struct canvas *canvas);
void rounds_first_draw(struct stage *stage, struct canvas *canvas);

#endif
