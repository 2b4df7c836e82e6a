/* Encodes and decodes base64. See base64.h. */
#include "lab/base/words/base64.h"

#include <string.h>

#include "sim/engine/ascii.h"

static const char *const base64_letters[] = {
    [BASE64_STANDARD] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/",
    [BASE64_URL] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"};

char *base64_encode(char *encoded, const void *bytes, size_t count, enum base64_alphabet alphabet)
{
    const char *letters = base64_letters[alphabet];
    char *to = encoded;
    unsigned accumulator = 0, bits = 0;
    for (size_t i = 0; i < count; i++) {
        accumulator = (accumulator & 0xff) << 8 | ((const unsigned char *)bytes)[i];
        for (bits += 8; bits >= 6; bits -= 6)
            *to++ = letters[accumulator >> (bits - 6) & 63];
    }
    if (bits)
        *to++ = letters[accumulator << (6 - bits) & 63];
    while (alphabet == BASE64_STANDARD && (to - encoded) % 4 != 0)
        *to++ = '=';
    *to = 0;
    return encoded;
}

size_t base64_decode(void *bytes, const char **at, const char *end, enum base64_alphabet alphabet)
{
    const char *letters = base64_letters[alphabet];
    unsigned accumulator = 0, bits = 0;
    size_t count = 0;
    for (; *at < end; ++*at) {
        if (ascii_is_space(**at))
            continue;
        const char *letter = memchr(letters, **at, 64);
        if (!letter)
            break;
        accumulator = (accumulator & 0xff) << 6 | (unsigned)(letter - letters);
        bits += 6;
        if (bits >= 8) {
            bits -= 8;
            ((unsigned char *)bytes)[count++] = (unsigned char)(accumulator >> bits);
        }
    }
    return count;
}
