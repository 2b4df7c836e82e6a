/*
 * Presents a tour as a lesson, whose only question is the tour's first guess, if it has one.
 *
 * Meetings can therefore collect, store and summarize its guesses like any others. The lesson has
 * neither a world nor any prose. Its id is EXPERIMENT.TOUR, except that an experiment's first tour
 * with a guess has only the experiment's name, as in the links and meetings of 0.12.0.
 */
#ifndef LAB_COURSE_EXPERIMENT_TOPIC_LESSON_H
#define LAB_COURSE_EXPERIMENT_TOPIC_LESSON_H

#include "lab/course/experiment/experiment.h"
#include "lab/course/lesson/lesson.h"

#define TOPIC_LESSONS_MAX (2 * EXPERIMENTS_BUILT_IN_MAX)

static inline bool lesson_is_topic(const struct lesson *lesson)
{
    return lesson && lesson->whole && !lesson->world_path;
}

/* Returns NULL if the names are too long for an id. Free the result with lesson_close(). */
struct lesson *topic_lesson_make(const struct experiment *experiment,
                                 const struct experiment_tour *tour, struct words title);
/* Both return a name. */
const char *topic_lesson_get_experiment(const struct lesson *topic);
const char *topic_lesson_get_tour(const struct lesson *topic);
/* Reads the topic's experiment again. Returns NULL if it is unreadable, or if the tour or its guess
 * has been removed. */
struct experiment *topic_lesson_open_experiment(const struct lesson *topic,
                                                const struct experiment_tour **tour,
                                                enum language language);

#endif
