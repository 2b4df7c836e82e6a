/*
 * Remembers where the open screen was opened, so that Esc can return there.
 *
 * Opening a topic, a level or an incident discards the stack of screens. The lists that were on it
 * become origins, which are opened again on the way back. Moving on with Enter adds no origin, so
 * Esc still leads to the list in which the first of several incidents was chosen.
 */
#ifndef LAB_APP_MODEL_ORIGIN_H
#define LAB_APP_MODEL_ORIGIN_H

#include "lab/app/model/screens.h"

struct screen_origin {
    void (*open)(struct model *model, uint64_t item);
    uint64_t item;
    const struct words *label; /* The label of Esc. */
};

/* Adds an origin for the screen that is about to open. */
void origin_push(struct model *model, struct screen_origin origin);
/* Says how to reopen the present screen, in case a search that starts there replaces it. */
void origin_describe_screen(struct model *model, struct screen_origin origin);
/* The stack of screens is about to be discarded. */
void origin_push_stack(struct model *model);
/* Returns the label of the origin to which Esc leads, or NULL if it leads home. */
const struct words *origin_get_label(const struct model *model);

/* Opens the latest origin if home is shown. If the screen has stayed to ask a question first,
 * `asker` is that screen, and the origin opens once the answer has led home. */
void origin_return(struct model *model, const struct screen *asker);
/* Completes such a return, and forgets all origins once the user has arrived at home or a tab. */
void origin_update(struct model *model);

#endif
