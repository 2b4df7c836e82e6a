/* Loads the experiments with which the core topics begin, and on demand the others and the user's.
 */
#ifndef LAB_COURSE_PATH_HOME_EXPERIMENTS_H
#define LAB_COURSE_PATH_HOME_EXPERIMENTS_H

#include "lab/app/model/model.h"
#include "lab/course/experiment/experiment.h"

struct home_experiments {
    struct experiment *items[EXPERIMENTS_BUILT_IN_MAX];
    /* Their indexes in the ordered list of experiment files, which also counts the unreadable
     * ones. */
    uint8_t built_in_indexes[EXPERIMENTS_BUILT_IN_MAX];
    uint32_t count;            /* Those that name a topic (struct topics) come first. */
    uint32_t searchable_count; /* The number of items that are loaded. */
    bool has_unloaded;
};

/* Home starts with only its own experiments. The first function also loads all others. */
struct home_experiments *home_get_experiments(const struct model *model);
struct home_experiments *home_get_loaded_experiments(const struct model *model);

/* An experiment with an error is left out. */
void home_read_experiments(struct model *model);
void home_release_experiments(struct model *model);

/* Returns an index into `items`, or EXPERIMENT_NONE. */
int home_find_experiment(const struct model *model, const char *name);
/* A question that several experiments include is listed only once: under the first that a lesson
 * uses, or else under the first. Returns true for the others. */
bool home_is_question_copy(const struct model *model, uint32_t experiment, int question);
/* `index` is below `searchable_count`. On failure, the model's message has the reason. */
void home_open_experiment(struct model *model, uint32_t index);

#endif
