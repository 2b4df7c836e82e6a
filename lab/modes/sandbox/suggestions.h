/* Chooses the change that the sandbox offers as a button below its diagram. */
#ifndef LAB_MODES_SANDBOX_SUGGESTIONS_H
#define LAB_MODES_SANDBOX_SUGGESTIONS_H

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

/* Returns the most urgent one, whose action may be SUGGEST_NOTHING. */
struct suggestion suggestion_choose(struct frame_context *frame, bool shows_jobs);

#endif
