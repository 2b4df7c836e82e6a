/*
 * `tell MACHINE WORDS` runs the shell tools of Debian 12. They never touch the real machine.
 * Trailing --cwd=DIRECTORY and --as=USER replace /root and root.
 */
#ifndef SIM_SHELL_TOOLS_TOOLS_H
#define SIM_SHELL_TOOLS_TOOLS_H

#include "sim/engine/world.h"

bool tools_tell(struct world *world, uint32_t machine, const struct command *args,
                struct text *output, struct error *error);

#endif
