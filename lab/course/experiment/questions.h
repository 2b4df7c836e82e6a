/*
 * The questions that an experiment answers, and the fields whose numbers they use.
 *
 * A question is either one of the experiment's own trade-off tables, or the table of an included
 * file. That file is a whole experiment with its own world. It has its parent's name and title, and
 * it lives as long as its parent. These functions accept the parent or any of its included ones.
 */
#ifndef LAB_COURSE_EXPERIMENT_QUESTIONS_H
#define LAB_COURSE_EXPERIMENT_QUESTIONS_H

#include "lab/course/experiment/experiment.h"

#define QUESTION_WORD "question=" /* It names a question in a link and in a lesson. */

struct experiment *experiment_get_root(const struct experiment *experiment);

int questions_count(const struct experiment *experiment);
const char *questions_get_name(const struct experiment *experiment, int index);
const struct tradeoffs *questions_get_table(const struct experiment *experiment, int index);

/* Returns EXPERIMENT_NONE with an error that lists the valid names. */
int questions_parse_name(const struct experiment *experiment, const char *name,
                         struct error *error);
/* Returns the question that is in `experiment->tradeoffs`, or else the first. */
int questions_find_selected(const struct experiment *experiment);
/* Returns what `--tradeoffs` prints: the `default` question, or else the file's first own table. */
int questions_find_default(const struct experiment *experiment);
/* Returns the first question whose `when=` or `tab=` fits the root's plan, or else the first. */
int questions_find_matching(const struct experiment *experiment, const struct experiment_plan *plan,
                            int tab);
/* Returns the first question that takes the learner's numbers, or EXPERIMENT_NONE. */
int questions_find_with_fields(const struct experiment *experiment);

/* Returns the experiment that runs the question's cells, with the table in `tradeoffs`. */
struct experiment *questions_select(const struct experiment *experiment, int index);
/* Appends `question=NAME` unless it is the default, and the changed fields. Each follows a
 * `separator`. */
void questions_append_arguments(struct text *to, const struct experiment *experiment,
                                char separator);

#endif
