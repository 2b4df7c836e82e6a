/* Handles typographic quotes, which word processors and blogs substitute for straight ones. */
#ifndef LAB_TOOLS_IMPORT_COMMON_QUOTES_H
#define LAB_TOOLS_IMPORT_COMMON_QUOTES_H

#include "lab/tools/import/common/kinds.h"

/* Removes the typographic quotes around a value, or around the VALUE of NAME=VALUE, in place.
 * Returns whether there were any. */
bool typographic_quotes_strip(char *text);
/* Does the same for each line of a .env or .properties file, and adds the note if needed. */
void typographic_quotes_strip_lines(struct import *import, struct source_line start, char *text);
/* Adds a note that names the quotes.  It omits the value, which may be a secret. */
void typographic_quotes_add_note(struct import *import, struct source_line first);

#endif
