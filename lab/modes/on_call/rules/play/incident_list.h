/*
 * Lists the available incidents. Each has only a name and the one-sentence page, so the list
 * reveals nothing about the cause.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_INCIDENT_LIST_H
#define LAB_MODES_ON_CALL_RULES_PLAY_INCIDENT_LIST_H

#include "lab/modes/on_call/rules/incident.h"

struct oncall_listing {
    uint32_t number;
    bool user_owned; /* The incident is the user's own. */
    uint64_t seed;
    char id[48];                /* The result of content_id, which can also be used to open it. */
    char title[LANGUAGES][160]; /* For example, "Nobody can log in." */
};
/* Lists the incidents by number, and omits those that cannot be read. */
uint32_t oncall_list_incidents(struct oncall_listing *listings, uint32_t max_count);

/* Opens an incident by number, folder name or path. On failure, returns NULL and writes the
 * reason to `error_text`. */
struct incident *oncall_find(const char *name, enum language language, struct text *error_text);
/* A copy elsewhere has the same ID, but must neither resume nor tick the original. */
bool oncall_is_listed(const struct incident *incident);

#endif
