/* The questions of a meeting that no lesson answers, and what the group concluded about each. */
#ifndef LAB_MODES_MEETING_SUMMARY_DISCUSSIONS_H
#define LAB_MODES_MEETING_SUMMARY_DISCUSSIONS_H

#include "lab/modes/meeting/summary/conclusion.h"

#define DISCUSSIONS_MAX 8

struct discussions {
    struct discussion {
        char question[ASKED_BYTES];
        char outcome[ASKED_BYTES]; /* Empty until the group writes one. */
        char askers[ASKERS_BYTES];
        bool is_beliefs; /* The group goes through the common beliefs instead. */
    } items[DISCUSSIONS_MAX];
    uint32_t count;
};

/* A `meeting_ms` of 0 means the next meeting. */
void discussions_store(struct progress *progress, uint64_t meeting_ms,
                       const struct discussions *discussions, uint64_t now_ms);
void discussions_load(struct progress *progress, uint64_t meeting_ms,
                      struct discussions *discussions);

#endif
