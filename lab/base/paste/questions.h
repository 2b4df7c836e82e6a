/* Cleans up questions that were pasted from a chat, a list or a table. */
#ifndef LAB_BASE_PASTE_QUESTIONS_H
#define LAB_BASE_PASTE_QUESTIONS_H

#include "lab/base/paste/chat.h"

/* Returns the length of the first of the `|`-separated phrases with which the text starts, or 0.
 * It ignores ASCII case, and an English phrase must end where a word ends. */
size_t phrase_list_prefix(const char *list, const char *text);

/* Also recognizes a question without a question mark, such as "...인지 궁금합니다". */
bool question_is_asked(const char *text);
/* Returns whether a text that asks nothing is a sentence, unlike a topic such as "Redis AOF". */
bool question_is_statement(const char *text);
/* Copies a name without what surrounds it, as in "@Mina" or "민수님의 질문". Returns false if the
 * text cannot be a name. */
bool question_read_name(char name[CHAT_NAME_BYTES], const char *text, size_t length);
/* Applies a stricter test, for places where a name is only one of several possibilities. */
bool question_is_likely_name(const char *name);
/* Sets the line's text to `raw` without list markers, emphasis, link targets and tags. Returns true
 * if it had a label such as "Q1." */
bool question_strip_markup(struct chat_line *line, const char *raw);

/* Removes the markup, which may leave the text empty, and moves the asker's name out of the text.
 * A truncated line is shortened to its last whole sentence, and no longer counts as truncated. */
void chat_line_tidy_question(struct chat_line *line);
/* Moves a supposed author's name back to the start of the text, as in "SPOF: what is it?". */
void chat_line_move_name_into_text(struct chat_line *line);
/* Does nothing if the text does not fit. */
void chat_line_append(struct chat_line *line, const char *text);

#endif
