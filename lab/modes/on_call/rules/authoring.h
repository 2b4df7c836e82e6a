/* The checks that `outage check` runs for authors of incidents. */
#ifndef LAB_MODES_ON_CALL_RULES_AUTHORING_H
#define LAB_MODES_ON_CALL_RULES_AUTHORING_H

#include "lab/modes/on_call/rules/incident.h"

/* Checks every rule of an incident. It runs the incident with the world's seed and `seeds` - 1
 * others, and stops at the first seed that finds a problem. Passes each problem to `report` as
 * "FILE:LINE:COLUMN: ...", and returns the number of problems. */
uint32_t incident_check(const char *folder, unsigned seeds, enum language language,
                        void (*report)(void *user, const char *line), void *user);

#endif
