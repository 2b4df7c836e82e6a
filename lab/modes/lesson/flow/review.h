/*
 * Declares reviews. A review asks one question of a finished lesson again, with other numbers and
 * another seed.
 */
#ifndef LAB_MODES_LESSON_FLOW_REVIEW_H
#define LAB_MODES_LESSON_FLOW_REVIEW_H

#include "lab/app/model/model.h"

/* Opens the review of a lesson in the home list. On failure, the message says why. */
bool lesson_review_open(struct model *model, uint32_t lesson_index);
char *review_script(const struct model *model); /* The caller frees it. */
/* Stores the outcome once, which moves the date of the next review. A skip counts as wrong. */
void review_record(struct model *model);

#endif
