/*
 * Declares the screens for design briefs: their list, and the design that the user builds for one.
 * A brief with levels has the same design screen, but with its own keys and a layout for phones.
 */
#ifndef LAB_MODES_BRIEF_SCREEN_H
#define LAB_MODES_BRIEF_SCREEN_H

#include "lab/app/model/screens.h"

extern const struct screen briefs_screen, design_screen, level_screen;
#define PLACE_BRIEFS (&briefs_screen)
#define PLACE_DESIGN (&design_screen)
#define PLACE_LEVEL  (&level_screen)

/* Opens the brief in this folder, restoring the stored design if there is one. Returns false
 * with the reason in model->message. */
bool design_screen_open(struct model *model, const char *folder);

/* If the open brief has levels, goes to the level of a link, unless that is 0. `changes` is the
 * link's design, or NULL. The user's own design stays stored until they change the link's. */
void level_follow_link(struct model *model, uint32_t level, const char *changes);
/* Appends the address of the open level without its `#`. Only the brief's name is appended unless
 * `with_design` is set. */
void level_append_address(struct text *to, const struct model *model, bool with_design);
void level_append_title(struct text *to, const struct model *model);

#endif
