/* Encodes and decodes base64 (RFC 4648). */
#ifndef LAB_BASE_WORDS_BASE64_H
#define LAB_BASE_WORDS_BASE64_H

#include <stddef.h>

/* The alphabet for URLs is written without padding. */
enum base64_alphabet { BASE64_STANDARD, BASE64_URL };

#define BASE64_ENCODED_BYTES(count) ((count) / 3 * 4 + 5)

/* Returns `encoded`, which must have room for BASE64_ENCODED_BYTES(count). */
char *base64_encode(char *encoded, const void *bytes, size_t count, enum base64_alphabet alphabet);
/* Decodes up to `end` or the first character that is neither in the alphabet nor white space, and
 * moves `*at` there. Returns the number of bytes. `bytes` may be the text itself. */
size_t base64_decode(void *bytes, const char **at, const char *end, enum base64_alphabet alphabet);

#endif
