/*
 * Stores a learner's place in a brief with levels. Each fact about each level is a result of its
 * own, so two windows, or two imported files, keep each other's levels.
 */
#ifndef LAB_PROGRESS_LEVELS_H
#define LAB_PROGRESS_LEVELS_H

#include "lab/progress/progress.h"

#define SAVED_LEVELS_MAX    9
#define SAVED_CHANGES_BYTES 1536

enum level_fact {
    LEVEL_CURRENT, /* The learner is at this level. */
    LEVEL_DESIGN,  /* These changes are the learner's last design there. */
    LEVEL_PASSED,  /* These changes are the last design that passed there. */
    LEVEL_HINTED   /* A hint named a change before the level's first pass. */
};

/* Levels count from 1. Bit N of a set, and index N of an array, belong to level N. */
struct saved_levels {
    uint32_t current; /* 0 if the brief has never been started. */
    uint32_t designed, passed, hinted;
    char designs[SAVED_LEVELS_MAX + 1][SAVED_CHANGES_BYTES];
    char passing_designs[SAVED_LEVELS_MAX + 1][SAVED_CHANGES_BYTES];
};

/* `changes` lists their names with commas, and is "" for a fact without a design. */
bool progress_level_store(struct progress *progress, const char *brief, enum level_fact fact,
                          uint32_t level, const char *changes, uint64_t now_ms);
/* The caller frees the result, which is never NULL. */
struct saved_levels *progress_levels_read(struct progress *progress, const char *brief);

#endif
