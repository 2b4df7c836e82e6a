/* Commands that Redis has and the lab has not: the screen of an app names them. */
#ifndef SIM_REDIS_COMMANDS_UNSUPPORTED_H
#define SIM_REDIS_COMMANDS_UNSUPPORTED_H

#include "sim/engine/world.h"
#include "sim/net/redis_string.h"

/* The store does not know this command (one word) or subcommand (two words). */
void missing_note(struct world *world, uint32_t id, const struct string *words, uint32_t count);

#endif
