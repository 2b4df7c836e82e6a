/*
 * The learner's own settings: behind an explanation, the learner edits a line with the lesson's
 * settings.  The lab runs the lesson's world with them and shows the number beside the lesson's
 * number and the guesses.
 *
 * The run has its own session and does not change the lesson.
 */
#ifndef LAB_SCREENS_LESSON_STEPS_OURS_RUN_H
#define LAB_SCREENS_LESSON_STEPS_OURS_RUN_H

#include "lab/app/model.h"
#include "lab/course/lesson/own.h"

/* What the explanation of the present act offers; its block is NULL when it offers nothing. */
struct own ours_offered(const struct model *model);

struct own ours_open(const struct model *model); /* that of ours_begin, also in a later act */

/* The line to edit, with the lesson's values; false with the reason in the message. */
bool ours_begin(struct model *model);
/* Counts with such a line.  False with the reason in the message, or while it is long work. */
bool ours_count(struct model *model, const char *line);

/* "3,901 orders", as it counts. */
void ours_value_add(struct text *to, const struct model *model, const struct value *value);
/* What is counted, in words. */
const char *ours_words(const struct model *model);
/* The settings of a line that are not the lesson's: "rate=300/s fsync=2s". */
void ours_changed_add(struct text *to, const struct model *model, const char *line);

void press_ours(struct model *model); /* the key that opens their screen */

#endif
