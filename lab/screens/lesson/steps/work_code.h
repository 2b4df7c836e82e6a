/* Provides the titles and the syntax highlighting of the code blocks in the At work step. */
#ifndef LAB_SCREENS_LESSON_STEPS_WORK_CODE_H
#define LAB_SCREENS_LESSON_STEPS_WORK_CODE_H

#include "lab/course/lesson/annotations.h"
#include "lab/tui/ui/text.h"

/* If the code fence has no tag or no title, they are derived from its language. */
struct code_heading code_heading_of(const struct block *block, enum language language);

/* Draws the block's lines from area.row on, wraps long ones, and returns the number of rows. */
int code_draw(struct canvas *canvas, struct rect area, const char *language, const char *code);

#endif
