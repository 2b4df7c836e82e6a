/* What the old screens of Why and meetings still call. It goes with the last of them. */
#ifndef LAB_SCREENS_LESSON_STEPS_GUESSES_H
#define LAB_SCREENS_LESSON_STEPS_GUESSES_H

#include "lab/screens/lesson/flow/flow.h"
#include "lab/app/view/stage.h"

static inline void guesses_told_draw(struct canvas *canvas, const void *what) { (void)canvas, (void)what; }
#define guesses_told_rows(stage, canvas) ((void)(stage), (void)(canvas), 0)
#define guess_words(stage, question, number) stage_amount_of(stage, number, (question)->unit)
#define guess_unit(stage, unit, number) word_counted((stage)->model->language, unit, number)
#define guess_fill(question, number) FILL_MOVES
#define guess_mark_add(race, marks, ...) ((marks)[(race)->count++] = __VA_ARGS__)
#define beliefs_put(stage, prose) ((void)0)
#define beliefs_nearest(stage) NULL
#define live_question_words(stage) ""
#define tally_take(stage, side, tally) (*(tally) = flow_tally(stage, (stage)->asks[side].at))

#endif
