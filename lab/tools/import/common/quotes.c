/* Removes typographic quotes from configuration values. */
#include "lab/tools/import/common/quotes.h"

#include <string.h>

#include "lab/base/files/alloc.h"

enum { QUOTE_BYTES = 3 };

/* U+2018 to U+201F are the single and double quotation marks. */
static bool is_typographic_quote(const char *at)
{
    const unsigned char *bytes = (const unsigned char *)at;
    return bytes[0] == 0xE2 && bytes[1] == 0x80 && bytes[2] >= 0x98 && bytes[2] <= 0x9F;
}

/* An editor may have replaced only the opening quote, so the closing one can be straight. */
static bool strip_value_quotes(char *value)
{
    size_t end = strlen(value);
    while (end > 0 && strchr(" \t\r", value[end - 1]))
        end--;
    if (end <= QUOTE_BYTES || !is_typographic_quote(value))
        return false;
    if (strchr("\"'", value[end - 1]))
        end--;
    else if (end - QUOTE_BYTES >= QUOTE_BYTES && is_typographic_quote(value + end - QUOTE_BYTES))
        end -= QUOTE_BYTES;
    else
        return false;
    memmove(value, value + QUOTE_BYTES, end - QUOTE_BYTES);
    value[end - QUOTE_BYTES] = 0;
    return true;
}

bool typographic_quotes_strip(char *text)
{
    char *separator = text + strcspn(text, "= ");
    return strip_value_quotes(text) || (*separator == '=' && strip_value_quotes(separator + 1));
}

void typographic_quotes_strip_lines(struct import *import, struct source_line start, char *text)
{
    bool has_note = false;
    char *to = text;
    for (const char *from = text; *from; start.line++) {
        const size_t bytes = strcspn(from, "\n");
        const bool has_newline = from[bytes] != 0;
        char *line = xstrndup(from, bytes), *value = line + strcspn(line, "=:#!");
        if ((*value == '=' || *value == ':') &&
            strip_value_quotes(value + 1 + strspn(value + 1, " \t")) && !has_note) {
            typographic_quotes_add_note(import, start);
            has_note = true;
        }
        from += bytes + has_newline;
        memcpy(to, line, strlen(line));
        to += strlen(line);
        if (has_newline)
            *to++ = '\n';
        free(line);
    }
    *to = 0;
}

void typographic_quotes_add_note(struct import *import, struct source_line first)
{
    import_note(import,
                tr(import->language,
                   "%s:%u: typographic quotes around values were ignored. The real program keeps "
                   "them in the value, so remove them.",
                   "%s:%u: 값을 감싼 둥근 따옴표는 무시했습니다. 실제 프로그램은 이 따옴표를 값의 "
                   "일부로 읽으므로 지우세요."),
                import_short_path(import, first.file), first.line);
}
