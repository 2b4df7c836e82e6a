/*
 * `tell MACHINE WORDS`: top, free, df, ls, dmesg and ip, in the layout of procps 4.0,
 * coreutils 9.1, util-linux 2.38 and iproute2 6.1.
 */
#ifndef SIM_MACHINE_TOOLS_H
#define SIM_MACHINE_TOOLS_H

#include "sim/engine/world.h"

/* False: it is none of these, and nothing was said. */
bool machine_tools_tell(const struct world *world, uint32_t machine, const struct command *words,
                        struct text *answer);

#endif
