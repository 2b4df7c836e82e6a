/* The levels of the path's brief, for the screens that may not use its mode. */
#ifndef LAB_COURSE_PATH_PATH_BRIEF_H
#define LAB_COURSE_PATH_PATH_BRIEF_H

#include "lab/app/model/model.h"
#include "lab/progress/levels.h"

struct path_level {
    struct words title, teaser; /* The model owns these texts. */
    bool is_passed;
    bool used_hints; /* It was passed after a hint had named a change. */
};

struct path_levels {
    struct path_level levels[SAVED_LEVELS_MAX]; /* Level N has the index N - 1. */
    uint32_t count;                             /* 0 if the data lacks the brief. */
    uint32_t passed_count;
    /* The level that path_open(PATH_BRIEF_STEP) opens, from 1. If it is passed, that is on its
     * result. */
    uint32_t current;
    bool is_started;
};

/* This reads the progress file, so call it once in a frame. */
struct path_levels path_read_levels(const struct model *model);

#endif
