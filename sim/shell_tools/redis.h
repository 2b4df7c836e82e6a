/* The Redis functions that the shell tools share. */
#ifndef SIM_SHELL_TOOLS_REDIS_H
#define SIM_SHELL_TOOLS_REDIS_H

#include "sim/engine/world.h"

/* Returns whether the component is a Redis server that would now reject a read, or a write if
 * `is_write` is set. */
bool redis_refuses(const struct world *world, uint32_t id, bool is_write);
/* Returns whether it would reject a command that needs memory, such as SET. */
bool redis_refuses_for_memory(const struct world *world, uint32_t id);

struct shell_run;
/* Runs --latency, --scan or --bigkeys after redis-cli has connected. */
void redis_cli_run_mode(const struct shell_run *run, uint32_t id, const char *mode,
                        const char *pattern, bool raw, const char *database);

#endif
