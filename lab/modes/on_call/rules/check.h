/* Internal declarations shared by the incident checks in check_*.c. */
#ifndef LAB_MODES_ON_CALL_RULES_CHECK_H
#define LAB_MODES_ON_CALL_RULES_CHECK_H

#include "lab/course/lesson/check.h"
#include "lab/modes/on_call/rules/incident.h"

struct incident_check {
    struct check check; /* Reports and counts failures. */
    const struct incident *incident;
};

/* Returns the error location for a line of world.lab. */
struct spot incident_spot(const struct incident_check *check, uint32_t line, const char *word);

/* Checks that both texts are complete, have the same numbers, and do not reveal the cause
 * (check_texts.c). */
void incident_check_texts(struct incident_check *check);
/* Checks world.lab without running it (check_world.c). */
void incident_check_world(struct incident_check *check);
/* Runs the incident with one seed, and checks the page, the signs and the mitigations
 * (check_runs.c). Seed 0 selects the world's own. */
void incident_check_run(struct incident_check *check, uint64_t seed);

#endif
