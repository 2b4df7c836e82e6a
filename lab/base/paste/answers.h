/* A helper for parsers of short chat answers, used together with chat_extract_answer. */
#ifndef LAB_BASE_PASTE_ANSWERS_H
#define LAB_BASE_PASTE_ANSWERS_H

#include "lab/base/paste/chat.h"

/* If a line without an author consists of one word followed by an answer, as in "민수 4만", makes
 * that word the author's name. */
void chat_split_leading_name(struct chat_line *line, chat_answer_predicate *is_answer, void *user);

#endif
