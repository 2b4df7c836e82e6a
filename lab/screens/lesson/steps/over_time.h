/* The number of a question as a curve over the whole run, with the faults marked. */
#ifndef LAB_SCREENS_LESSON_STEPS_OVER_TIME_H
#define LAB_SCREENS_LESSON_STEPS_OVER_TIME_H

#include "lab/app/view/stage.h"

#define OVER_TIME_ROWS 5 /* the least: its name, two of the curve, the axis, the marks */

/* The lesson's world watches a metric that belongs to the question. */
bool over_time_exists(const struct stage *stage);
void over_time_draw(struct canvas *canvas, const void *what); /* points to a pointer to the stage */

#endif
