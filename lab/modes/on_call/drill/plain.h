/* The line mode of drills. */
#ifndef LAB_MODES_ON_CALL_DRILL_PLAIN_H
#define LAB_MODES_ON_CALL_DRILL_PLAIN_H

#include "lab/modes/on_call/rules/drill/drill.h"

/* Plays the variant, or standard input if that is NULL. Returns whether the drill has passed. */
bool plain_drill_run(struct drill *drill, enum language language, const char *variant,
                     bool is_json);

#endif
