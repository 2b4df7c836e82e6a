/* Steps through UTF-8 with libunistring. See utf8.h. */
#include "lab/base/words/utf8.h"

#include <string.h>
#include <unistr.h>

const char *utf8_next(const char *at)
{
    const int bytes = u8_strmbtouc(&(ucs4_t){0}, (const uint8_t *)at);
    return at + (bytes > 0 ? bytes : 1);
}

size_t utf8_character_start(const char *text, size_t offset)
{
    while (offset > 0 && ((unsigned char)text[offset] & 0xC0) == 0x80)
        offset--;
    return offset;
}

uint32_t utf8_count(const char *text, size_t bytes)
{
    return (uint32_t)u8_mbsnlen((const uint8_t *)text, bytes);
}

void utf8_advance_position(const char *from, const char *to, uint32_t *line, uint32_t *column)
{
    for (const char *end; (end = memchr(from, '\n', (size_t)(to - from))); from = end + 1) {
        ++*line;
        *column = 1;
    }
    *column += utf8_count(from, (size_t)(to - from));
}
