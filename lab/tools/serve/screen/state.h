/* Declares the state of the screen for the user's real app. */
#ifndef LAB_TOOLS_SERVE_SCREEN_STATE_H
#define LAB_TOOLS_SERVE_SCREEN_STATE_H

#include "lab/app/model/screens.h"
#include "lab/tools/serve/serve.h"

/* See serving.h. */
struct serving {
    /* The user has asked for the ports, and the main loop opens them on its next iteration. */
    bool wanted;
    bool guessed;       /* The first guess was made, so the disk's contents are shown. */
    bool guess_skipped; /* No guess applies to the result. */
    bool hide_values;   /* Values are hidden, because others may be watching. */
    /* The user's guess, and the number of keys that the app had before the last fault. */
    uint32_t guess, keys_before_fault;
    uint32_t
        fault_count; /* The number of faults since the guess, which applies only to the first. */
    /* Counts of half-open connections, which the main loop keeps up to date. */
    struct serve_half_open deaf;
    /* The time of the last fault + 1, or 0 if there was none or its result was dismissed. */
    uint64_t fault_ns;
    uint64_t dismissed_ns;          /* When the last list of losses was dismissed. */
    char pending_fault[LINE_BYTES]; /* The fault command that waits for the guess. */
};

extern const struct screen served_screen;

static inline struct serving *serving_of(const struct model *model)
{
    return screen_state(model, &served_screen);
}

#endif
