/* Numbered commands: the digit shortcuts of --plain and the prompt, and a lesson's suggestions. */
#ifndef LAB_APP_PANEL_H
#define LAB_APP_PANEL_H

#include "lab/app/model/screens.h"

/* A row without a line adds a component.  One that has no words either is unused. */
unsigned panel_rows(const struct model *model, struct panel_row rows[PANEL_MAX]);
/* Only a sandbox that was opened from a lesson has suggestions. */
unsigned panel_suggestions(const struct model *model, struct panel_row rows[PANEL_MAX]);
/* Runs the row with this index.  Returns false if there is none. */
bool panel_press(struct model *model, unsigned index);
/* Appends the row "VERB NAME", if there is room and the verb exists. */
void panel_add_row(const struct model *model, struct panel_row *rows, unsigned *count,
                   const char *verb, const char *name);

#endif
