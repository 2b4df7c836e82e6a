/* The goals of Vary, a row each: what is wanted, what it is now, and whether that holds. */
#ifndef LAB_SCREENS_LESSON_FIX_GOALS_H
#define LAB_SCREENS_LESSON_FIX_GOALS_H

#include "lab/app/view/stage.h"

int goals_rows(struct stage *stage, int columns);
void goals_draw(struct canvas *canvas, const void *what); /* points to a pointer to the stage */

#endif
