/*
 * For authors: outage new, outage check.
 */
#ifndef LAB_COURSE_LESSON_AUTHORING_H
#define LAB_COURSE_LESSON_AUTHORING_H

#include "lab/cli/batch.h"
#include "lab/base/paths/content_paths.h"

/* What authors write: a folder with world.lab and a text in each language.  What stands above the
 * lessons has its row in lab/content_types.c, too. */
struct authored {
    const char *name;                    /* as `outage new` says it */
    enum shelf shelf;                    /* with its skeleton */
    bool (*is_folder)(const char *path); /* NULL: every folder that is none of the others */
    uint32_t (*check)(const char *folder, unsigned seeds, enum language language,
                      void (*report)(void *user, const char *line), void *user);
};
extern const struct authored authored[]; /* ends with a NULL name */

/* What a lesson or a world file may contain besides, checked by a layer above this one. */
struct authored_extra {
    uint32_t (*check_lesson)(const char *folder, uint32_t states, enum language language,
                             void (*report)(void *user, const char *line), void *user);
    uint32_t (*check_file)(const char *path, uint32_t states, enum language language,
                           void (*report)(void *user, const char *line), void *user);
    uint32_t (*check_topics)(const char *path, enum language language,
                             void (*report)(void *user, const char *line), void *user);
    uint32_t (*check_search_terms)(const char *content, enum language language,
                                   void (*report)(void *user, const char *line), void *user);
    uint32_t (*check_faq)(const char *content, enum language language,
                          void (*report)(void *user, const char *line), void *user);
};
extern const struct authored_extra authored_experiment;

/* Its own words (argv[0] is the subcommand's name); the exit status.  Writes FOLDER/NNN-NAME with
 * the next number from 101, FOLDER/NAME for a brief or FOLDER/NAME.lab for a world or an
 * experiment, and never replaces anything. By default FOLDER is the shelf's folder in the current
 * folder, and is created if needed. */
int authoring_new(int argc, char **argv, enum language language);

/* Checks lessons and incidents by their rules, and worlds by running them. */
int authoring_check(int argc, char **argv, enum language language);

#endif
