/*
 * Presents a core topic as a lesson with one question, which is the first guess of its experiment.
 *
 * Meetings can therefore collect, store and summarize its guesses like any others. The lesson has
 * the experiment's name as its id, and it has neither a world nor any prose.
 */
#ifndef LAB_COURSE_EXPERIMENT_TOPIC_LESSON_H
#define LAB_COURSE_EXPERIMENT_TOPIC_LESSON_H

#include "lab/course/experiment/experiment.h"
#include "lab/course/lesson/lesson.h"

static inline bool lesson_is_topic(const struct lesson *lesson)
{
    return lesson && lesson->whole && !lesson->world_path;
}

/* Returns the first tour that has a guess, or NULL. */
const struct experiment_tour *topic_lesson_find_tour(const struct experiment *experiment);
/* A meeting offers no responses, so it plays an outage only if that answers the guess. */
int topic_lesson_find_last_stop(const struct experiment_tour *tour);
/* Returns NULL unless the experiment has a guess and an answer. Free it with lesson_close(). */
struct lesson *topic_lesson_make(const struct experiment *experiment, struct words title);
/* Reads the topic's experiment again. Returns NULL if it is unreadable or has lost its guess. */
struct experiment *topic_lesson_open_experiment(const struct lesson *topic, enum language language);

#endif
