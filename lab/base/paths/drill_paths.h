/*
 * Locates drills, which are in the subfolder `drills` of each folder of incidents. Their names are
 * a separate namespace, because they repeat those of topics.
 */
#ifndef LAB_BASE_PATHS_DRILL_PATHS_H
#define LAB_BASE_PATHS_DRILL_PATHS_H

#include "lab/base/paths/content_paths.h"

#define DRILLS_SUBFOLDER "/drills"

/* Lists the bundled drills by name, and then the user's. The caller frees the list. */
struct content *content_paths_list_drills(uint32_t *count);
/* Returns the path of the drill NAME or NAME.drill, or NULL. The user's drills take precedence. */
char *content_paths_find_drill(const char *name);

#endif
