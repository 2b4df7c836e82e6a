/* What the files share that tell a lesson as lines. */
#ifndef LAB_SCREENS_LESSON_PLAIN_LINES_H
#define LAB_SCREENS_LESSON_PLAIN_LINES_H

#include "lab/app/plain/plain_say.h"

void plain_prose(const struct model *model, const char *words);
void plain_question(const struct model *model, const struct question *question);
void plain_blocks(const struct model *model, enum lesson_step step);
bool plain_answers(struct model *model, const char *line, bool letters); /* see struct guide */

/* The learner's own settings (lines_ours.c): offers them after an explanation; true: the line was
 * one with such settings, and was counted. */
void plain_offer_ours(struct model *model);
bool plain_ours(struct model *model, const char *line);

#endif
