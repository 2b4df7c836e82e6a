/* The code blocks of At work: their titles and their syntax colors. */
#ifndef LAB_SCREENS_LESSON_STEPS_WORK_CODE_H
#define LAB_SCREENS_LESSON_STEPS_WORK_CODE_H

#include "lab/course/lesson/annotations.h"
#include "lab/tui/ui/text.h"

/* A fence without a tag or a title gets them from its language. */
struct code_heading code_heading_of(const struct block *block, enum language language);

/* Draws the block's lines from area.row on, wraps long ones, and returns the number of rows. */
int code_draw(struct canvas *canvas, struct rect area, const char *language, const char *code);

#endif
