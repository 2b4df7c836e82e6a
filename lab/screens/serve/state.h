/* What the screen of an app outside keeps. */
#ifndef LAB_SCREENS_SERVE_STATE_H
#define LAB_SCREENS_SERVE_STATE_H

#include "lab/app/model/screens.h"
#include "lab/serve/serve.h"

/* An app outside (serving.h). */
struct serving {
    bool wanted;            /* lab.c opens the ports at its next turn */
    bool guessed;           /* the first guess was made: what is on the disk is shown */
    bool skipped;           /* No guess applies to the result. */
    bool no_values;         /* others look on */
    uint32_t guess, keys;   /* keys: that the app had before the last fault */
    uint32_t faults;        /* since the guess: it is about the first */
    struct serve_deaf deaf; /* lab.c keeps it up to date */
    uint64_t pulled_ns;     /* the last fault + 1; 0 none, or what it took was seen */
    uint64_t seen_ns;       /* when its list of losses was closed */
    char line[LINE_BYTES];  /* the fault that waits for the guess */
};

extern const struct screen served_screen;

static inline struct serving *serving_of(const struct model *model)
{
    return screen_state(model, &served_screen);
}

#endif
