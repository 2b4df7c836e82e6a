/*
 * Inside of checking an incident: what the files check_*.c share.
 */
#ifndef LAB_COURSE_INCIDENT_CHECK_H
#define LAB_COURSE_INCIDENT_CHECK_H

#include "lab/course/incident/incident.h"
#include "lab/course/lesson/check.h"

struct incident_check {
    struct check check; /* how failures are reported */
    const struct incident *incident;
};

/* A line of world.lab. */
struct spot incident_spot(const struct incident_check *check, uint32_t line, const char *word);

/* Both texts: whole, alike in their numbers, and none tells the cause (check_texts.c). */
void incident_check_texts(struct incident_check *check);
/* What world.lab has, without running it (check_world.c). */
void incident_check_world(struct incident_check *check);
/* The page, the signs and the ways, with one seed; 0: the world's own (check_runs.c). */
void incident_check_run(struct incident_check *check, uint64_t seed);

#endif
