/* Which incidents there are: a name, and the one sentence of the page.  Nothing else tells. */
#ifndef LAB_COURSE_INCIDENT_PLAY_INCIDENT_LIST_H
#define LAB_COURSE_INCIDENT_PLAY_INCIDENT_LIST_H

#include "lab/course/incident/incident.h"

struct oncall_offer {
    uint32_t number;
    bool own; /* the user's */
    uint64_t seed;
    char id[48];                   /* place_id: opens it, too */
    char sentence[LANGUAGES][160]; /* "Nobody can log in." */
};
/* By number; those that cannot be read are left out. */
uint32_t oncall_offers(struct oncall_offer *offers, uint32_t most);

/* A number, a folder's name, or a path.  NULL with the sentence in `why`. */
struct incident *oncall_find(const char *name, enum language language, struct text *why);

#endif
