/*
 * Keeping a built world among the user's own: NAME.lab in $XDG_DATA_HOME/outage/worlds.
 */
#ifndef LAB_WORLD_EDIT_SAVE_WORLD_H
#define LAB_WORLD_EDIT_SAVE_WORLD_H

#include "lab/base/paths/content_paths.h"

#define KEEP_NAME_BYTES 64

/* A name for a world that was opened from `file` ("": none) and is there as the recipe `kept`:
 * the file's own when it may be replaced, else one that no world has. */
void keep_name(char name[KEEP_NAME_BYTES], const char *file, const char *kept);

/* Writes the recipe with `name` as its title, which also says if the save was `automatic`.  A file
 * of that name is replaced only when it holds the recipe `kept` and nothing else.  False with the
 * reason in `why`: no file has changed. */
bool keep_write(const char *name, const char *recipe, const char *kept, bool automatic,
                char path[PLACE_BYTES], struct text *why, enum language language);

#endif
