/*
 * The worlds that are there to be broken: the program's own and the user's, each with its title.
 *
 * A file's title is that of its `world` line; a line `# ko: ...` before it is the Korean one.
 * A line `# Listed last.` puts it behind the others.
 */
#ifndef LAB_SCREENS_SANDBOX_WORLDS_H
#define LAB_SCREENS_SANDBOX_WORLDS_H

#include "lab/screens/sandbox/state.h"

#define SANDBOX_FIRST_FILE 1 /* before it stands the empty world */

/* Reads them, the smallest first. */
void sandbox_read(struct sandbox *sandbox);
/* Opens the i-th; false with the reason in model->message. */
bool sandbox_open(struct model *model, uint32_t i);

void sandbox_step(struct model *model, int by); /* the cursor */

#endif
