/* Finds the questions and the participants in pasted notes, such as Markdown or a Notion page. */
#ifndef LAB_BASE_PASTE_OUTLINE_H
#define LAB_BASE_PASTE_OUTLINE_H

#include "lab/base/paste/chat.h"

/* Adds the notes' questions to an empty chat, in three passes over the bytes. Returns false without
 * adding a line if the text is a chat log or a plain list. It fills in the roster in either case.
 */
bool outline_read(struct chat *chat, const char *bytes, size_t count);

#endif
