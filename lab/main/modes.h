/* Declares the table of the lab's modes. */
#ifndef LAB_MAIN_MODES_H
#define LAB_MAIN_MODES_H

#include "lab/modes/beliefs/screen.h"
#include "lab/modes/brief/mode.h"
#include "lab/modes/embed/mode.h"
#include "lab/modes/explore/mode.h"
#include "lab/modes/home/mode.h"
#include "lab/modes/lesson/mode.h"
#include "lab/modes/meeting/mode.h"
#include "lab/modes/on_call/mode.h"
#include "lab/modes/sandbox/mode.h"
#include "lab/modes/search/mode.h"
#include "lab/tools/review/screen/mode.h"

extern const struct mode *const modes[]; /* It ends with NULL. */

/* Returns the mode that opens this path. `shelf` is where a name was found, or SHELVES. */
const struct mode *modes_find_by_path(const char *path, enum shelf shelf);
/* Returns the mode that lists the items of this shelf. */
const struct mode *modes_find_owner(enum shelf shelf);
/* Returns the mode with this `name`, or NULL. */
const struct mode *modes_find_by_name(const char *name);
/* Returns the mode of the open screen, or NULL. */
const struct mode *modes_find_shown(const struct model *model);

#endif
