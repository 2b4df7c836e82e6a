/* Reads text files, enforces their size limit and converts them to UTF-8. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistr.h>

#include "lab/base/errors.h"
#include "lab/base/files/input_file.h"
#include "lab/base/words/words.h"
#include "lab/session/language/text_file.h"

/* --- UTF-16 --------------------------------------------------------------------------------- */

enum byte_order { ORDER_NONE, ORDER_LITTLE, ORDER_BIG };

/* Detects UTF-16 and its byte order from the byte-order mark, or from the NUL bytes in the first
 * two characters. */
static enum byte_order detect_utf16_order(const unsigned char *at, size_t bytes)
{
    if (bytes < 2 || bytes % 2 != 0)
        return ORDER_NONE;
    if (at[0] == 0xFF && at[1] == 0xFE)
        return ORDER_LITTLE;
    if (at[0] == 0xFE && at[1] == 0xFF)
        return ORDER_BIG;
    if (bytes < 4)
        return ORDER_NONE;
    if (at[0] && !at[1] && at[2] && !at[3])
        return ORDER_LITTLE;
    return !at[0] && at[1] && !at[2] && at[3] ? ORDER_BIG : ORDER_NONE;
}

/* Converts UTF-16 to UTF-8. Returns NULL if the conversion fails. */
static char *convert_utf16_to_utf8(const unsigned char *at, size_t *bytes,
                                   enum byte_order byte_order)
{
    size_t units = *bytes / 2, length = 0;
    uint16_t *wide = malloc(*bytes + 1);
    if (!wide)
        return NULL;
    for (size_t i = 0; i < units; i++) {
        unsigned first = at[2 * i], second = at[2 * i + 1];
        wide[i] =
            (uint16_t)(byte_order == ORDER_LITTLE ? second << 8 | first : first << 8 | second);
    }
    size_t bom_units = wide[0] == 0xFEFF;
    uint8_t *narrow = u16_to_u8(wide + bom_units, units - bom_units, NULL, &length);
    free(wide);
    char *text = narrow ? realloc(narrow, length + 1) : NULL;
    if (!text)
        return NULL;
    text[length] = 0;
    *bytes = length;
    return text;
}

/* --- Reading a file --------------------------------------------------------------------------- */

/* Converts CR-only line endings, which some spreadsheets and old editors write, to LF. */
static void normalize_cr_line_endings(char *text, size_t bytes)
{
    if (memchr(text, '\n', bytes))
        return;
    for (char *at = text; (at = memchr(at, '\r', bytes - (size_t)(at - text))) != NULL;)
        *at = '\n';
}

/* Returns the size limit for a file. A shared run may be larger because it contains everything
 * that an app sent. */
static size_t text_file_size_limit(const char *beginning)
{
    static const char shared[] = "made-with ";
    return (size_t)(strncmp(beginning, shared, sizeof shared - 1) == 0 ? 512 : 32) << 20;
}

bool text_file_check_no_nul(const char *text, size_t bytes, struct error *error)
{
    if (!memchr(text, 0, bytes))
        return true;
    error_set(error, ERROR_ZERO_BYTE, 0, NULL);
    error->line = error->column = 1;
    for (; *text; text++) {
        error->line += *text == '\n';
        error->column = *text == '\n' ? 1 : error->column + ((*text & 0xC0) != 0x80);
    }
    return false;
}

bool text_file_was_refused(const struct error *error)
{
    return error->id == ERROR_FILE_HUGE || error->id == ERROR_FILE_ZERO_BYTE;
}

char *text_file_read_with_nuls(const char *path, size_t *bytes, struct error *error)
{
    char limit[32];
    char *text = input_file_read(path, text_file_size_limit, bytes);
    if (!text && errno == EFBIG) {
        snprintf(limit, sizeof limit, "%zu MiB", *bytes >> 20);
        error_set(error, ERROR_FILE_HUGE, 0, limit);
        return NULL;
    }
    if (!text) {
        error_set(error, ERROR_NO_FILE, 0, path, strerror(errno));
        return NULL;
    }
    enum byte_order byte_order = detect_utf16_order((unsigned char *)text, *bytes);
    char *converted =
        byte_order ? convert_utf16_to_utf8((unsigned char *)text, bytes, byte_order) : NULL;
    if (converted)
        free(text);
    else if (*bytes >= 3 && memcmp(text, "\xEF\xBB\xBF", 3) == 0)
        memmove(text, text + 3, (*bytes -= 3) + 1);
    text = converted ? converted : text;
    normalize_cr_line_endings(text, *bytes);
    return text;
}

char *text_file_read(const char *path, size_t *bytes, struct error *error)
{
    struct error nul;
    char *text = text_file_read_with_nuls(path, bytes, error);
    if (!text || text_file_check_no_nul(text, *bytes, &nul))
        return text;
    /* The message names the file, because another file may have included it. */
    error_set(error, ERROR_FILE_ZERO_BYTE, 0, path, GROUPED(nul.line));
    error->line = nul.line;
    error->column = nul.column;
    free(text);
    return NULL;
}
