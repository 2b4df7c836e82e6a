/* Decodes UTF-16 with iconv, which takes the byte order from the mark. */
#include "lab/base/files/utf16.h"

#include <iconv.h>
#include <stdint.h>
#include <stdlib.h>

#include "lab/base/files/alloc.h"

char *utf16_decode(char *text, size_t *bytes)
{
    iconv_t converter = iconv_open("UTF-8", "UTF-16");
    if ((intptr_t)converter == -1)
        return NULL;
    size_t unread = *bytes, room = *bytes / 2 * 3; /* Two bytes become at most three. */
    char *decoded = xcalloc(room + 1, 1), *end = decoded;
    iconv(converter, &text, &unread, &end, &room);
    iconv_close(converter);
    if (unread > 0) {
        free(decoded);
        return NULL;
    }
    *bytes = (size_t)(end - decoded);
    return decoded;
}
