/* Builds the lines of the result card that judge the guesses. */
#ifndef LAB_MODES_LESSON_STEPS_VERDICT_H
#define LAB_MODES_LESSON_STEPS_VERDICT_H

#include "lab/modes/lesson/steps/card.h"

/* Adds the verdicts on every question of the current act, whose run has ended. */
void verdict_lines(struct frame_context *frame, int columns, struct card *card);
/* Returns "within 10% counts as right", or NULL if the verdict already states the tolerance or
 * nobody has guessed. */
const char *verdict_tolerance(struct frame_context *frame, uint32_t index);
/* Returns the number of questions that the current run answers. */
uint32_t verdict_count(const struct model *model);
/* While questions share a run, adds the guesses for those other than `shown_index`. */
void verdict_other_guesses(struct frame_context *frame, uint32_t shown_index, struct card *card);

#endif
