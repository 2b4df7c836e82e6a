/* Converts the text of a configuration file into a world. */
#ifndef LAB_TOOLS_IMPORT_CONVERT_H
#define LAB_TOOLS_IMPORT_CONVERT_H

#include "lab/tools/import/common/kinds.h"

/* Returns the world's text, which the caller frees, or NULL after printing the errors. The
 * caller sets the text and the options of `import`, uses it only once, and frees its facts.
 * `format` names the format, or is NULL to detect it. */
char *import_text_to_world(struct import *import, const char *format);

#endif
