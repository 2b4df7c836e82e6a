/* The Redis functions that the shell tools share. */
#ifndef SIM_SHELL_TOOLS_REDIS_H
#define SIM_SHELL_TOOLS_REDIS_H

#include "sim/engine/world.h"

struct shell_run;
/* Runs --latency, --scan or --bigkeys after redis-cli has connected. */
void redis_cli_run_mode(const struct shell_run *run, uint32_t id, const char *mode,
                        const char *pattern, bool raw, const char *database);

#endif
