/* The drills that home, search and the On call list offer, and which of them have been passed. */
#ifndef LAB_COURSE_PATH_HOME_DRILLS_H
#define LAB_COURSE_PATH_HOME_DRILLS_H

#include "lab/app/model/model.h"
#include "lab/course/drills/listing.h"

struct home_drills {
    struct drill_listing items[DRILLS_MAX];
    bool is_passed[DRILLS_MAX], used_hints[DRILLS_MAX];
    bool is_started[DRILLS_MAX]; /* It has stored commands. */
    uint32_t count;
    bool is_read;
};

/* The first call reads the drills' files. */
const struct home_drills *home_get_drills(const struct model *model);
/* Returns the drill's index, or -1. */
int home_find_drill(const struct model *model, const char *id);
void home_append_drill_teaser(struct text *to, const struct drill_listing *drill,
                              enum language language);
void home_mark_drill_started(struct model *model, uint32_t index, bool is_started);
void home_mark_drill_passed(struct model *model, uint32_t index, bool used_hints);
/* Returns the key under which the drill's commands are stored. */
struct saved_result home_make_drill_work_key(const char *id);
void home_restore_drills(const struct model *model); /* Reads the stored passes. */

#endif
