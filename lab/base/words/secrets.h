/* Keeps passwords out of messages that quote a mistyped name, such as `--requirepass=VALUE`. */
#ifndef LAB_BASE_WORDS_SECRETS_H
#define LAB_BASE_WORDS_SECRETS_H

#include "sim/engine/text.h"

/* Appends a name from the user's input.  If a value is attached to it, `...` replaces the rest. */
void name_without_value_append(struct text *text, const char *name);

/* Returns the length of a single name, up to a space or an attached value. */
size_t name_length(const char *name);

#endif
