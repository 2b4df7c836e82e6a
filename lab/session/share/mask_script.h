/* Masks a Lua script and its arguments in place, so that the script usually still runs. */
#ifndef LAB_SESSION_SHARE_MASK_SCRIPT_H
#define LAB_SESSION_SHARE_MASK_SCRIPT_H

#include "lab/session/share/placeholders.h"

/* `at` must be followed by a NUL. */
void mask_script(struct placeholders *table, char *at, size_t bytes);
/* Keeps keywords and round numbers, which a script uses as commands, limits and TTLs. */
void mask_script_argument(struct placeholders *table, char *at, size_t bytes);

#endif
