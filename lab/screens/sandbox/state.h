/* The worlds to choose from. */
#ifndef LAB_SCREENS_SANDBOX_STATE_H
#define LAB_SCREENS_SANDBOX_STATE_H

#include "lab/app/screens.h"

#define SANDBOX_MAX   256
#define SANDBOX_PARTS 48

/* The worlds of the sandbox (sandbox.h). */
struct sandbox_world {
    char name[40], path[LINE_BYTES], title[LANGUAGES][96];
    bool last;      /* its file says so */
    bool own;       /* the user's */
    uint32_t parts; /* that are added in it */
};

struct sandbox_part {
    char name[32], asks[64];
    uint16_t kind;
};

struct sandbox {
    struct sandbox_world worlds[SANDBOX_MAX];
    uint32_t count, cursor;
    struct sandbox_part shown[SANDBOX_PARTS]; /* of the world at the cursor */
};

extern const struct screen sandbox_screen;

static inline struct sandbox *sandbox_of(const struct model *model)
{
    return screen_state(model, &sandbox_screen);
}

#endif
