/*
 * Keeps a player from editing the simulation instead of the system. The CPU time of a request and
 * the latency of the network are settings here, but no engineer can set them at work.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_FIXED_COSTS_H
#define LAB_MODES_ON_CALL_RULES_PLAY_FIXED_COSTS_H

#include "lab/modes/on_call/rules/play/on_call_state.h"

/* Returns whether the command is allowed, or else prints the reason. `after` is the result of its
 * dry run. A new instance runs the same code as the others, so the settings that an `add` still
 * needs are appended to `inherited`. */
bool fixed_costs_check(struct oncall *oncall, const struct command *command,
                       const struct world *after, struct text *inherited);

#endif
