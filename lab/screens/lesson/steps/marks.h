/* A question about the parts themselves: which take everything down? */
#ifndef LAB_SCREENS_LESSON_STEPS_MARKS_H
#define LAB_SCREENS_LESSON_STEPS_MARKS_H

#include "lab/app/view/stage.h"

/* Before the guess what may be marked, by digit; after it what users get without each part. */
void marks_draw(struct stage *stage, struct canvas *canvas);

#endif
