/* Writes the result line of Watch, which states the guesses and, after the run, judges them. */
#ifndef LAB_MODES_LESSON_STEPS_VERDICT_H
#define LAB_MODES_LESSON_STEPS_VERDICT_H

#include "lab/app/view/frame_context.h"

/* Appends styled lines for every question of the current act, without a newline at the end. It
 * appends nothing while the run plays if nobody has guessed. */
void verdict_append(struct text *to, struct frame_context *frame);

#endif
