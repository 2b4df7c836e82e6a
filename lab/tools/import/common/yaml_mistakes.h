/* Finds the invisible or pasted characters that libyaml's messages do not name. */
#ifndef LAB_TOOLS_IMPORT_COMMON_YAML_MISTAKES_H
#define LAB_TOOLS_IMPORT_COMMON_YAML_MISTAKES_H

#include "sim/engine/error.h"

/* Returns true, and sets the error with its line and column, if the text has such a mistake.
 * `failed_line` is where the parser has stopped, or 0 if it has accepted the text. */
bool yaml_mistake_find(const char *text, uint32_t failed_line, struct error *error);

#endif
