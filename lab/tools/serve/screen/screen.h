/*
 * Declares the screen for the user's real app, which connects to the simulation through real ports.
 */
#ifndef LAB_TOOLS_SERVE_SCREEN_SCREEN_H
#define LAB_TOOLS_SERVE_SCREEN_SCREEN_H

#include "lab/tools/serve/screen/state.h"

extern const struct screen fault_guess_field;
#define PLACE_SERVED      (&served_screen)
#define FIELD_FAULT_GUESS (&fault_guess_field)

void view_served(const struct model *model, struct canvas *canvas);

#endif
