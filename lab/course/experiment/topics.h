/* Relates the entries of lessons/order to experiments, and checks that each topic is complete. */
#ifndef LAB_COURSE_EXPERIMENT_TOPICS_H
#define LAB_COURSE_EXPERIMENT_TOPICS_H

#include "lab/base/paths/content_paths.h"
#include "lab/course/experiment/check.h"

struct topic_target {
    const struct experiment_tour *tour; /* NULL for an answer, and for free play. */
    int question;                       /* EXPERIMENT_NONE if the experiment has none. */
};

/* Returns false if the experiment lacks the tour or the question that the entry names. */
bool topics_resolve_entry(struct topic_target *target, const struct experiment *experiment,
                          const struct topic_entry *entry);
/* Returns the question on which the tour ends, or else the first. `tour` may be NULL. */
int topics_find_tour_answer(const struct experiment *experiment,
                            const struct experiment_tour *tour);
/* Experiments that include the same file share its question, whatever they call it. */
bool topics_is_same_question(const struct experiment *first, int first_question,
                             const struct experiment *second, int second_question);
/* `tour covers` names a built-in lesson as 04-copy, copy or 4. */
bool topics_names_lesson(const char *name, const struct lesson *lesson);

#define TOPICS_MAX_ITEMS 64 /* Home has room for this many tours and answers together. */

/* Reports what each topic of the bundled lessons/order lacks, and each built-in question that no
 * topic or group leads to. It runs nothing. Returns the number of errors. */
uint32_t topics_check(const char *path, enum language language, experiment_report *report,
                      void *user);

#endif
