/*
 * For authors of incidents: what `outage check` and `outage new` do for them.
 */
#ifndef LAB_COURSE_INCIDENT_AUTHORING_H
#define LAB_COURSE_INCIDENT_AUTHORING_H

#include "lab/course/incident/incident.h"

/* Every rule of an incident; its runs with the world's seed and `seeds` - 1 others, until one finds
 * something.  Lines "FILE:LINE:COLUMN: ..." to `report`; how many failed. */
uint32_t incident_check(const char *folder, unsigned seeds, enum language language,
                        void (*report)(void *user, const char *line), void *user);

#endif
