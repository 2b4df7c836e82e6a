/* Finds the drills, and says what a list shows of each, without building their worlds. */
#ifndef LAB_COURSE_DRILLS_LISTING_H
#define LAB_COURSE_DRILLS_LISTING_H

#include "lab/course/drills/types.h"

#define DRILLS_MAX 32

struct drill_listing {
    char id[48]; /* For example, "aof". */
    char title[LANGUAGES][160], goal[LANGUAGES][200];
    uint32_t minutes;
    const struct drill_type *type;
};

/* Lists the incidents and then the guided drills, in the order of the course. */
uint32_t drill_list(struct drill_listing *listings, uint32_t max_count);
/* Returns the folder for a name or a path, or NULL. The caller frees it. */
char *drill_find(const char *name);
/* Returns whether the name or path leads to a drill that `outage on-call` plays. */
bool drill_names_incident(const char *name);
bool drill_is_folder(const char *path);

#endif
