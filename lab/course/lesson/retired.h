/* Questions that released lessons asked and current ones do not. Old records still name them. */
#ifndef LAB_COURSE_LESSON_RETIRED_H
#define LAB_COURSE_LESSON_RETIRED_H

#include "lab/course/lesson/lesson.h"
#include "sim/engine/language.h"

struct retired_question {
    const char *lesson, *name, *unit;
    const char *text[LANGUAGES][1 + LESSON_CHOICES]; /* The question, and then its choices. */
};

/* Returns NULL if unknown. */
const struct retired_question *retired_find(const char *lesson, const char *name);
/* Returns "" if unknown. */
const char *retired_find_scenario(const char *lesson, const char *name, enum language language);

#endif
