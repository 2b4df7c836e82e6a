/* What the screen of an app outside shows. */
#ifndef LAB_SCREENS_SERVED_SEEN_H
#define LAB_SCREENS_SERVED_SEEN_H

#include "lab/app/panel.h"
#include "lab/app/view/inside.h"

struct served_seen {
    struct stage *stage;
    const struct look *pictured; /* without what is at risk until the first guess; NULL: no app */
    struct strip app, store;     /* what the picture does not say of both ends */
    struct table said, keys;     /* what the app said; its keys, or those that are gone */
    struct phrase told;          /* in place of both, or below them */
    struct phrase notes;         /* deaf connections, missing commands, a full disk */
    struct answer count;
    const char *question; /* while the guess is typed, in place of the count */
    struct pair actions[PANEL_MAX];
    int action_count;
    struct table again; /* in their place after the fault: the same with another setting */
};

void served_look(const struct model *model, struct served_seen *seen);

#endif
