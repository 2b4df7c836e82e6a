/* Builds a command word by word. */
#ifndef SIM_ENGINE_COMMAND_APPEND_H
#define SIM_ENGINE_COMMAND_APPEND_H

#include "sim/engine/command.h"

/* Appends `bytes` bytes as a word with the column and quoting of `place`. Returns false if the
 * word does not fit, and then changes nothing. */
bool command_append_bytes(struct command *command, const char *word, size_t bytes,
                          struct command_word place);
bool command_append(struct command *command, const char *word, bool is_quoted);

#endif
