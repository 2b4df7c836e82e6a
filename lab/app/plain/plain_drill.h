/* The line mode of drills. */
#ifndef LAB_APP_PLAIN_PLAIN_DRILL_H
#define LAB_APP_PLAIN_PLAIN_DRILL_H

#include "lab/course/incident/drill/drill.h"

/* Plays the variant, or standard input if that is NULL. Returns whether the drill has passed. */
bool plain_drill_run(struct drill *drill, enum language language, const char *variant,
                     bool is_json);

#endif
