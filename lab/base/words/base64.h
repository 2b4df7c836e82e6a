/* Encodes and decodes base64 (RFC 4648). */
#ifndef LAB_BASE_WORDS_BASE64_H
#define LAB_BASE_WORDS_BASE64_H

#include <stddef.h>

/* The alphabet for URLs is written without padding. */
enum base64_alphabet { BASE64_STANDARD, BASE64_URL };

/* The caller frees the result. */
char *base64_encode(const void *bytes, size_t count, enum base64_alphabet alphabet);
/* Decodes up to `end` or the first character that is neither in the alphabet nor white space, and
 * moves `*at` there. Returns the number of bytes. `bytes` may be the text itself. */
size_t base64_decode(void *bytes, const char **at, const char *end, enum base64_alphabet alphabet);

#endif
