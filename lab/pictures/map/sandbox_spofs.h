/*
 * Finds the single points of failure that the sandbox's diagram marks. The search of `outage spof`
 * runs in the background on the system as it would be saved, so faults and the clock do not affect
 * it.
 */
#ifndef LAB_PICTURES_MAP_SANDBOX_SPOFS_H
#define LAB_PICTURES_MAP_SANDBOX_SPOFS_H

#include "lab/app/model/model.h"

bool spof_marks_are_enabled(const struct model *model);
void spof_marks_start_search(struct model *model);
void spof_marks_clear(struct model *model);
/* Searches again if the system has been edited since the search began. */
void spof_marks_refresh(struct model *model);
/* Returns whether the search needs frames, which a paused clock does not ask for. */
bool spof_marks_are_searching(const struct model *model);
/* Does one slice of the search. Returns true while more is due. */
bool spof_marks_advance_search(struct model *model);

/* Returns false for every name until the search has ended. */
bool spof_marks_include_component(const struct model *model, const char *name);
/* Appends the progress or the result, which also names hosts and links. */
void spof_marks_append_status(struct text *to, const struct model *model);

#endif
