/* Cleans up questions that were pasted from a chat, a list or a table. */
#ifndef LAB_BASE_PASTE_QUESTIONS_H
#define LAB_BASE_PASTE_QUESTIONS_H

#include "lab/base/paste/chat.h"

/* Removes list markers, check boxes, bold marks and table bars, which may leave the text empty.
 * A truncated line is shortened to its last whole sentence, and no longer counts as truncated. */
void chat_line_tidy_question(struct chat_line *line);
/* Moves a supposed author's name back to the start of the text, as in "SPOF: what is it?". */
void chat_line_move_name_into_text(struct chat_line *line);
/* Does nothing if the text does not fit. */
void chat_line_append(struct chat_line *line, const char *text);

#endif
