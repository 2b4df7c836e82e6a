/*
 * Is every text of a lesson seen whole on the smallest screen?
 */
#ifndef LAB_SCREENS_LESSON_STEPS_CHECK_CUT_H
#define LAB_SCREENS_LESSON_STEPS_CHECK_CUT_H

#include "lab/app/screens.h"
#include "lab/course/lesson/pages.h"

/* Goes through a whole lesson at 80x23 and turns every page; a text of which no page shows all is
 * reported with its line in the file. */
void view_cut(const struct screen *const *screens, struct lesson *lesson, lesson_cut *report,
              void *user);

#endif
