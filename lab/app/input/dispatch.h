/* Collects the key bindings of the open screen, and dispatches a key to them. */
#ifndef LAB_APP_DISPATCH_H
#define LAB_APP_DISPATCH_H

#include "lab/app/model/actions.h"

#define ACTIONS_MOST 96
struct actions {
    struct action rows[ACTIONS_MOST];
    unsigned count;
};

/* Collects the active bindings: those of the open field, or else those of the screen and those
 * that other screens offer on it. */
void actions_take(struct actions *actions, const struct model *model);
/* Collects only the bindings that the key line and the help list. `max_scroll` is how far the
 * screen can scroll. */
void actions_collect_listed(struct actions *actions, const struct model *model,
                            uint32_t max_scroll);
/* Runs the first binding that handles the key. Returns false if none does. */
bool actions_press(struct model *model, const struct key *key);

#endif
