/* Reads which tour and which answer a lesson shows, without opening its experiment. */
#ifndef LAB_COURSE_EXPERIMENT_LESSON_NAMES_H
#define LAB_COURSE_EXPERIMENT_LESSON_NAMES_H

struct lesson;

#define TRADEOFFS_OPTION "tradeoffs="

/* The words of `explore: EXPERIMENT [TOUR] [tradeoffs=EXPERIMENT] [question=NAME]`. An absent name
 * is empty, except that the answer is in the first experiment by default. */
struct experiment_lesson_names {
    char experiment[128], tour[128], answer_experiment[128], question[128];
};

struct experiment_lesson_names experiment_read_lesson_names(const struct lesson *lesson);

#endif
