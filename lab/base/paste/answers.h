/*
 * For readers of short answers, beside chat_answer.
 */
#ifndef LAB_BASE_PASTE_ANSWERS_H
#define LAB_BASE_PASTE_ANSWERS_H

#include "lab/base/paste/chat.h"

/* A line without a writer that is one word and an answer, "민수 4만": the word becomes its name. */
void chat_name_first(struct chat_line *line, chat_reads *reads, void *user);

#endif
