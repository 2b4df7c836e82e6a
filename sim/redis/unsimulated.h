/* Lets a console that knows the reader's language explain what the simulated Redis lacks. */
#ifndef SIM_REDIS_UNSIMULATED_H
#define SIM_REDIS_UNSIMULATED_H

#include "sim/engine/command.h"
#include "sim/engine/error.h"

/* Returns false, with the explanation, if only a real Redis has this command or its setting. */
bool redis_simulates_command(const struct command *command, struct error *error);

struct query;
/* Returns the first such setting in a CONFIG GET or CONFIG SET, or NULL. */
const char *config_find_unsimulated(const struct query *query);

#endif
