/* Records real Redis commands that are not simulated, so that an app's screen can list them. */
#ifndef SIM_REDIS_COMMANDS_UNSUPPORTED_H
#define SIM_REDIS_COMMANDS_UNSUPPORTED_H

#include "sim/engine/world.h"
#include "sim/net/redis_string.h"

/* Records an unknown command (one argument) or subcommand (two arguments), if the real Redis has
 * it. */
void unsupported_command_record(struct world *world, uint32_t id, const struct string *argv,
                                uint32_t argc);

#endif
