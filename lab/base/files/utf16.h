/* Decodes UTF-16. In the page, setup/page/imports.js provides this function. */
#ifndef LAB_BASE_FILES_UTF16_H
#define LAB_BASE_FILES_UTF16_H

#include <stddef.h>

/* Converts text that starts with a UTF-16 byte-order mark to NUL-terminated UTF-8 without one,
 * which the caller frees. Returns NULL and keeps `*bytes` if the text is not valid UTF-16. */
char *utf16_decode(char *text, size_t *bytes);

#endif
