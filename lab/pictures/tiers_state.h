/* Groups a system into tiers of up to three components, and follows its requests through them. */
#ifndef LAB_PICTURES_TIERS_STATE_H
#define LAB_PICTURES_TIERS_STATE_H

#include "lab/app/view/frame_context.h"
#include "lab/tui/ui/text.h"

enum { MAX_TIERS = 5, TIER_MEMBERS = 3 };

struct tier_member {
    const struct part *component;
    const char *state; /* It is NULL while the component runs. */
    bool called;       /* Requests are sent to it. */
    bool ejected;      /* It runs, but the balancer has no backend that passes its checks. */
    bool is_cut_off;   /* The network drops the requests of one of its callers. */
    bool is_blocked;   /* It is an app whose own target is stopped or unreachable. */
    bool succeeds;     /* It runs, and so does a path from it to the last tier. */
    struct rect area;
};

struct tier {
    struct tier_member members[TIER_MEMBERS];
    int count;
    /* This is the previous tier, unless the same servers call both that tier and this one. */
    const struct tier *callers;
};

struct tiers {
    const struct look *snapshot;
    struct tier list[MAX_TIERS];
    int count, max_members, sentinels, live_sentinels;
};

/* Reads the frame's first case. Returns false if tiers of at most `max_members` cannot represent
 * that system. */
bool tiers_read_state(const struct frame_context *frame, int max_members, struct tiers *tiers);
bool tier_is_sending(const struct tier *tier);

#endif
