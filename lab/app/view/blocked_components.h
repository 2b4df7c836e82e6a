/*
 * Who cannot do its work, because something that it needs is dead or cut off: from what the parts
 * say that they need, along the whole chain.
 */
#ifndef LAB_APP_VIEW_BLOCKED_COMPONENTS_H
#define LAB_APP_VIEW_BLOCKED_COMPONENTS_H

#include "lab/session/snapshot/look.h"

struct needs {
    const struct look *look;
    bool broken[LOOK_PARTS]; /* dead itself, or without what it needs */
    /* Of each call: the place of the part that needs the other one.  LOOK_PARTS: it is none. */
    uint16_t by[LOOK_CALLS], of[LOOK_CALLS];
};
void needs_take(struct needs *needs, const struct look *look);

/* What it lacks, where that is dead or cut off from it; NULL: that lacks something in its turn. */
const struct part *needs_missing(const struct needs *needs, const struct part *part);

#endif
