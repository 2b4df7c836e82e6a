/*
 * Runs a lesson's world with the learner's own settings. The lesson's `own` line names the
 * settings. They are presented as an editable line of commands, and the edited line is applied to
 * the lesson's script.
 */
#ifndef LAB_COURSE_LESSON_LEARNER_SETTINGS_H
#define LAB_COURSE_LESSON_LEARNER_SETTINGS_H

#include "lab/course/lesson/run.h"

/* The event limit for a run with the learner's settings, which may take several seconds. */
#define LEARNER_RUN_MAX_EVENTS 20000000

/* The settings that an explanation offers for editing, and what is measured. */
struct own {
    const struct block *block; /* NULL if nothing is offered. */
    /* The question whose answer is measured, or NULL to measure `metric`. */
    const struct question *question;
    char metric[72];
};
/* `part` is a part of the Predict step. */
struct own own_of(const struct lesson_text *text, uint32_t part);

/* Formats the settings with the script's values, as in "set orders rate=500/s; set redis-1
 * fsync=1600ms". Returns false and sets `error` for the first setting that does not exist. */
bool own_line(const struct lesson_run *run, const struct own *settings, struct text *to,
              struct error *error);

/* learner_settings_build returns a session with the line applied, which the caller runs to its
 * end and closes. learner_settings_measure reads its result. On failure, the error has a column
 * if the line itself is invalid. */
struct session *learner_settings_build(const struct lesson_run *run, const struct own *settings,
                                       const char *line, struct error *error);
bool learner_settings_measure(struct session *session, const struct own *settings,
                              struct value *measured, struct error *error);

/* Copies the next command of such a line, up to `;`. Returns the rest of the line, or NULL at
 * the end. */
const char *learner_settings_next_command(const char *line, char *command, size_t bytes);

#endif
