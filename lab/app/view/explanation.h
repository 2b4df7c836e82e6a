/*
 * Says why a system misbehaves: the root cause first, then what it leads to, then what else is
 * broken. Every generated caption takes its causes from here. The strings are valid as long as the
 * frame is.
 */
#ifndef LAB_APP_VIEW_EXPLANATION_H
#define LAB_APP_VIEW_EXPLANATION_H

#include "lab/app/view/fact_text.h"
#include "lab/app/view/problems.h"
#include "lab/session/snapshot/root_cause.h"

#define EXPLANATION_MAX_SENTENCES (ROOT_CAUSES_MAX + 2)

struct explanation {
    const char *sentences[EXPLANATION_MAX_SENTENCES]; /* There are none without a symptom. */
    int count;
    bool is_vague; /* The sentences say only where requests wait, but not why. */
    struct problems others;
};

/* Explains the symptom of `client`, or a consumer's backlog if `client` is NULL. */
struct explanation explanation_make(struct frame_context *frame, unsigned side,
                                    const struct part *client);

#endif
