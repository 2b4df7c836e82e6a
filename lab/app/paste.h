/*
 * Text that was pasted: at the prompt it is carried out line by line, in a text field it is text,
 * where a chat is read it is gathered for that (chat_step.h), elsewhere it is nothing.  Never is it
 * a row of keys.
 */
#ifndef LAB_APP_PASTE_H
#define LAB_APP_PASTE_H

#include "lab/app/model.h"

void paste_begin(struct model *model);
/* A pasted key for the prompt; false: the paste did not begin there. */
bool paste_line(struct model *model, const struct key *key);
/* The next lines, once the run that a line before them began is over. */
void paste_go_on(struct model *model);
void paste_drop(struct model *model); /* a key was pressed: what waits is left out */

#endif
