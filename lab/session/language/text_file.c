/* Reads text files, enforces their size limit and converts them to UTF-8. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/input_file.h"
#include "lab/base/files/utf16.h"
#include "lab/session/language/text_file.h"

/* Takes ownership of the text. Invalid UTF-16 stays as it is, so its reader reports where it is not
 * UTF-8. */
static char *decode_by_byte_order_mark(char *text, size_t *bytes)
{
    if (strncmp(text, "\xEF\xBB\xBF", 3) == 0)
        return memmove(text, text + 3, (*bytes -= 3) + 1);
    if (strncmp(text, "\xFF\xFE", 2) != 0 && strncmp(text, "\xFE\xFF", 2) != 0)
        return text;
    char *decoded = utf16_decode(text, bytes);
    if (!decoded)
        return text;
    free(text);
    return decoded;
}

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
    text = decode_by_byte_order_mark(text, bytes);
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
