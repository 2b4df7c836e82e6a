/* Loads the built-in experiments, which the home screen lists above the lessons. */
#ifndef LAB_APP_OPEN_HOME_EXPERIMENTS_H
#define LAB_APP_OPEN_HOME_EXPERIMENTS_H

#include "lab/app/model/model.h"
#include "lab/course/experiment/experiment.h"

#define HOME_FIRST_EXPERIMENT 2000u /* home.cursor of the first one. The others follow it. */
#define HOME_ALL_QUESTIONS    1003u /* home.cursor of the row after the last one. */

struct home_experiments {
    struct experiment *items[EXPERIMENTS_BUILT_IN_MAX];
    /* Their indexes in the ordered list of experiment files, which also counts the unreadable
     * ones. */
    uint8_t built_in_indexes[EXPERIMENTS_BUILT_IN_MAX];
    uint32_t count;            /* The number that the home screen shows. They come first. */
    uint32_t searchable_count; /* The number of all items. */
    struct experiment *first_lesson_experiment; /* May be NULL. */
    const struct experiment_tour *first_tour;   /* May be NULL. */
};

struct home_experiments *home_get_experiments(const struct model *model);

/* Call it after the lessons have been read. An experiment with an error is left out. */
void home_read_experiments(struct model *model);
void home_release_experiments(struct model *model);

/* Returns NULL if the cursor is on another row. */
const struct experiment *home_get_selected_experiment(const struct model *model);
/* `index` is below `searchable_count`. On failure, the model's message has the reason. */
void home_open_experiment(struct model *model, uint32_t index);
/* Appends the first setting and as many of its values as fit: "Persistence: None · RDB · AOF". */
void home_append_experiment_teaser(struct text *to, const struct experiment *experiment,
                                   int max_columns, enum language language);

/* Until any lesson is begun or done, the first lesson's card shows the first stop of its tour.
 * Returns that stop while that lesson is selected, and otherwise NULL. */
const struct experiment_stop *home_get_first_tour_stop(const struct model *model);

#endif
