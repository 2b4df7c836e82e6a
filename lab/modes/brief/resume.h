/* The members of struct mode with which the path's brief resumes where it was left. */
#ifndef LAB_MODES_BRIEF_RESUME_H
#define LAB_MODES_BRIEF_RESUME_H

#include "lab/course/path/path_position.h"

bool level_get_position(struct path_position *position, const struct model *model);
/* A step that names a level opens that level. */
void level_restore_position(struct model *model, const struct path_position *position);

#endif
