/*
 * Finds facts about a running system that its diagram does not make obvious. They are shown in the
 * caption.
 */
#ifndef LAB_APP_VIEW_FINDINGS_H
#define LAB_APP_VIEW_FINDINGS_H

#include "lab/app/view/frame_context.h"

enum suggested_action { SUGGEST_NOTHING, SUGGEST_COMMAND, SUGGEST_REDIRECT, SUGGEST_PUBSUB };

/* A change that the sandbox offers as a button. The strings are valid for the lifetime of the
 * frame. */
struct suggestion {
    enum suggested_action action;
    const char *label;
    const char *command;                 /* SUGGEST_COMMAND runs this line. */
    const char *component;               /* The caller to redirect, or a chat server. */
    const char *old_target, *new_target; /* Only for SUGGEST_REDIRECT. */
    bool can_wait; /* The change does not address a fault, so fault recovery takes priority. */
};

/* An observation and a sentence of advice. `fact` is NULL if nothing was found, and `advice` may
 * be NULL. */
struct finding {
    const char *fact, *advice;
    struct suggestion suggestion;
};
/* Returns the most urgent finding. */
struct finding finding_most_urgent(struct frame_context *frame, unsigned side);

#endif
