/* Applies the corrections that the user makes in the preview of a pasted chat. */
#ifndef LAB_APP_MESSENGER_PASTE_EDIT_H
#define LAB_APP_MESSENGER_PASTE_EDIT_H

#include "lab/app/messenger/paste_preview.h"

/* Reduces the lines of each person to one answer, by joining them or by picking one. */
void paste_edit_combine(const struct model *model, struct paste_preview *preview);
/* Returns whether the key selected or changed a line. The lines must then be read again. */
bool paste_edit_key(struct paste_preview *preview, const struct key *key);
/* Selects the first unclear line, or else the first one that is used. */
void paste_edit_select_first(struct paste_preview *preview);
bool paste_edit_can_join(const struct paste_preview *preview); /* Refers to the selected line. */

#endif
