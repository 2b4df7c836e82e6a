/* What the tools ask of a store. */
#ifndef SIM_SHELL_TOOLS_REDIS_H
#define SIM_SHELL_TOOLS_REDIS_H

#include "sim/engine/world.h"

/* It is a store, and answers a read or a write with an error now. */
bool redis_refuses(const struct world *world, uint32_t id, bool writes);

struct shell_run;
/* --latency, --scan or --bigkeys, once it is connected. */
void redis_mode_run(const struct shell_run *run, uint32_t id, const char *mode, const char *pattern,
                    bool raw, const char *database);

#endif
