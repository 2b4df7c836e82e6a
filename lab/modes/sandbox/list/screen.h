/* Declares the screen with the list of sandbox worlds, which `s` opens from the home screen. */
#ifndef LAB_MODES_SANDBOX_LIST_SCREEN_H
#define LAB_MODES_SANDBOX_LIST_SCREEN_H

#include "lab/modes/sandbox/list/worlds.h"

extern const struct screen sandbox_screen;
#define PLACE_SANDBOX (&sandbox_screen)

static inline struct sandbox *sandbox_of(const struct model *model)
{
    return screen_state(model, &sandbox_screen);
}

void view_sandbox(const struct model *model, struct canvas *canvas);

#endif
