/*
 * Is every text of a lesson seen whole on the smallest screen?  Drawing stands above the lessons:
 * who can tell is a row on top, in lab/screens.c.
 */
#ifndef LAB_COURSE_LESSON_PAGES_H
#define LAB_COURSE_LESSON_PAGES_H

#include "lab/course/lesson/lesson.h"

/* A text that no page shows whole: its line in the file of this language, and its words. */
typedef void lesson_cut(void *user, enum language language, uint32_t line, const char *words);
typedef void lesson_pages_check(struct lesson *lesson, lesson_cut *report, void *user);
extern lesson_pages_check *const lesson_pages;

#endif
