/* Declares the table of the lab's modes. */
#ifndef LAB_MODES_H
#define LAB_MODES_H

#include "lab/screens/brief/mode.h"
#include "lab/screens/drill/mode.h"
#include "lab/screens/embed/mode.h"
#include "lab/screens/explore/mode.h"
#include "lab/screens/found/mode.h"
#include "lab/screens/home/mode.h"
#include "lab/screens/lesson/meeting/mode.h"
#include "lab/screens/lesson/mode.h"
#include "lab/screens/on_call/mode.h"
#include "lab/screens/review/mode.h"
#include "lab/screens/world/mode.h"

extern const struct mode *const modes[]; /* It ends with NULL. */

/* Returns the mode that opens this path. `shelf` is where a name was found, or SHELVES. */
const struct mode *modes_find_by_path(const char *path, enum shelf shelf);
/* Returns the mode that lists the items of this shelf. */
const struct mode *modes_find_owner(enum shelf shelf);
/* Returns the mode with this `name`, or NULL. */
const struct mode *modes_find_by_name(const char *name);

#endif
