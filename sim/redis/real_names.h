/*
 * What redis-server 7.0.15 has, whether it is simulated or not.
 */
#ifndef SIM_REDIS_REAL_NAMES_H
#define SIM_REDIS_REAL_NAMES_H

#include "sim/engine/world.h"

/* This command, or "client|caching". */
bool redis_has_command(const char *name);
/* What COMMAND DOCS counts it to: "string"; NULL: Redis has no such command. */
const char *redis_group(const char *name);
bool redis_has_setting(const char *name);
/* Why CONFIG SET never changes this setting; NULL: it may. */
const char *config_kept(const char *name);
/* Redis has it, the lab does not: says so in English and Korean. */
void answer_not_simulated(struct text *answer, const char *what, const char *here);

#endif
