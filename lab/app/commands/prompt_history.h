/*
 * The prompt's history, which the Up key recalls. It holds typed commands and those that keys ran.
 */
#ifndef LAB_APP_PROMPT_HISTORY_H
#define LAB_APP_PROMPT_HISTORY_H

#include "lab/app/model/model.h"

#define HISTORY_LINES 64

struct prompt {
    char lines[HISTORY_LINES][LINE_BYTES];
    uint32_t count, at; /* `at` equals `count` while a new line is being edited. */
};

struct prompt *prompt_of(const struct model *model);
void prompt_history_append(struct model *model,
                           const char *line); /* Appends a line to the history. */

#endif
