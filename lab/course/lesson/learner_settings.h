/*
 * The learner's own settings in a lesson's world.  `own` in the lesson names the settings; here
 * they become a line to edit, and the edited line changes the lesson's script.
 */
#ifndef LAB_COURSE_LESSON_LEARNER_SETTINGS_H
#define LAB_COURSE_LESSON_LEARNER_SETTINGS_H

#include "lab/course/lesson/run.h"

#define OWN_EVENTS_MOST 20000000 /* a run with the learner's settings may take some seconds */

/* What an explanation offers. */
struct own {
    const struct block *block;       /* NULL: nothing */
    const struct question *question; /* whose answer is counted; NULL: the metric is */
    char metric[72];
};
/* `part`: of predict. */
struct own own_of(const struct lesson_text *text, uint32_t part);

/* The settings as a line: "set orders rate=500/s; set redis-1 fsync=1600ms", with the values of the
 * script.  False with the error of the first that is none. */
bool own_line(const struct lesson_run *run, const struct own *own, struct text *to,
              struct error *error);

/* own_built returns the line's session, which the caller runs to its end and closes, and
 * own_counted reads its result.  On failure, the error has a column if the line is wrong. */
struct session *own_built(const struct lesson_run *run, const struct own *own, const char *line,
                          struct error *error);
bool own_counted(struct session *session, const struct own *own, struct value *counted,
                 struct error *error);

/* One command of such a line, up to `;`: copies it and returns what follows, NULL at the end. */
const char *own_command(const char *line, char *command, size_t bytes);

#endif
