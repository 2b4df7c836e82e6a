/*
 * Declares the screens for design briefs: the list, a brief's text, and the design that the user
 * builds for it.
 */
#ifndef LAB_SCREENS_BRIEF_SCREEN_H
#define LAB_SCREENS_BRIEF_SCREEN_H

#include "lab/app/model/screens.h"

extern const struct screen briefs_screen, design_screen, reading_screen;
#define PLACE_BRIEFS  (&briefs_screen)
#define PLACE_DESIGN  (&design_screen)
#define PLACE_READING (&reading_screen)

/* Opens the brief in this folder, restoring the stored design if there is one. Returns false
 * with the reason in model->message. */
bool design_screen_open(struct model *model, const char *folder);

#endif
