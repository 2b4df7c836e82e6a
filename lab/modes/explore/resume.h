/* Describes and restores the position within a topic's tour or answer. See path_position.h. */
#ifndef LAB_MODES_EXPLORE_RESUME_H
#define LAB_MODES_EXPLORE_RESUME_H

#include "lab/course/path/path_position.h"

/* These are members of struct mode. */
bool resume_get_position(struct path_position *position, const struct model *model);
void resume_restore_position(struct model *model, const struct path_position *position);
/* An address has a tour's stop but no guess, so a reloaded page adds what was stored there. */
void resume_complete_address(struct model *model);

#endif
