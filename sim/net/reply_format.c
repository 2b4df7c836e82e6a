/*
 * Formats a reply as redis-cli 7.0.15 prints it on a terminal (cliFormatReplyTTY of redis-cli.c).
 */
#include "sim/net/reply.h"

#include <string.h>

#define DEPTH_MOST 8u

struct showing {
    struct text *text;
    const char *at, *end;
    bool plain;
};

/* Consumes the rest of a line and returns it without the CRLF. */
static struct string line_next(struct showing *showing)
{
    const char *from = showing->at, *c = from;
    while (c + 1 < showing->end && !(c[0] == '\r' && c[1] == '\n'))
        c++;
    showing->at = c + 2 < showing->end ? c + 2 : showing->end;
    return (struct string){from, (uint32_t)(c - from)};
}

static int64_t number_next(struct showing *showing)
{
    int64_t number = 0;
    string_number(line_next(showing), &number);
    return number;
}

/* Quotes a string like sdscatrepr. */
static void quoted_add(struct text *text, struct string word)
{
    static const char letters[] = "\n\r\t\a\b\"\\", names[] = "nrtab\"\\";
    text_add_char(text, '"');
    for (uint32_t i = 0; i < word.bytes; i++) {
        unsigned char c = (unsigned char)word.at[i];
        const char *special = c == 0 ? NULL : strchr(letters, c);
        if (special != NULL) {
            text_add_char(text, '\\');
            text_add_char(text, names[special - letters]);
        } else if (c < ' ' || c == 127) {
            text_add(text, "\\x");
            text_add_hex(text, c, 2);
            /* redis-cli escapes non-ASCII bytes as \xea..., but here Korean text stays readable. */
        } else {
            text_add_char(text, (char)c);
        }
    }
    text_add_char(text, '"');
}

/* Appends text without carriage returns, because INFO ends its lines with CRLF. */
static void lines_add(struct text *text, struct string word)
{
    if (word.bytes > 0 && word.at[word.bytes - 1] == '\n')
        word.bytes--;
    for (uint32_t i = 0; i < word.bytes; i++)
        if (word.at[i] != '\r')
            text_add_char(text, word.at[i]);
}

static void word_show(struct showing *showing, uint32_t bytes)
{
    uint32_t left = (uint32_t)(showing->end - showing->at);
    const struct string word = {showing->at, bytes < left ? bytes : left};
    showing->at = bytes + 2 < left ? showing->at + bytes + 2 : showing->end;
    if (showing->plain)
        lines_add(showing->text, word);
    else
        quoted_add(showing->text, word);
}

static void value_show(struct showing *showing, unsigned indent, unsigned depth);

/* Prints each element after its number. The elements of a nested array are aligned with each
 * other. */
static void array_show(struct showing *showing, int64_t count, unsigned indent, unsigned depth)
{
    unsigned width = 1;
    if (count <= 0 || depth == DEPTH_MOST) {
        text_add(showing->text, count < 0 ? "(nil)" : "(empty array)");
        return;
    }
    for (int64_t rest = count; rest >= 10; rest /= 10)
        width++;
    for (int64_t i = 1; i <= count && showing->at < showing->end; i++) {
        text_add_repeated(showing->text, ' ', i == 1 ? 0 : indent);
        text_printf(showing->text, "%*" PRId64 ") ", (int)width, i);
        value_show(showing, indent + width + 2, depth + 1);
        text_add(showing->text, i < count ? "\n" : "");
    }
}

static void value_show(struct showing *showing, unsigned indent, unsigned depth)
{
    if (showing->at >= showing->end)
        return;
    switch (*showing->at++) {
    case '+': {
        struct string line = line_next(showing);
        text_add_bytes(showing->text, line.at, line.bytes);
        break;
    }
    case '-': {
        struct string line = line_next(showing);
        text_add(showing->text, showing->plain ? "" : "(error) ");
        text_add_bytes(showing->text, line.at, line.bytes);
        break;
    }
    case ':':
        text_add(showing->text, showing->plain ? "" : "(integer) ");
        text_add_i64(showing->text, number_next(showing));
        break;
    case '$': {
        int64_t bytes = number_next(showing);
        if (bytes < 0)
            text_add(showing->text, showing->plain ? "" : "(nil)");
        else
            word_show(showing, (uint32_t)bytes);
        break;
    }
    default: /* An array (*), because `tell` uses RESP2. */
        array_show(showing, number_next(showing), indent, depth);
        break;
    }
}

void reply_show(struct text *text, const char *at, uint32_t bytes, bool plain)
{
    struct showing showing = {text, at, at + bytes, plain};
    value_show(&showing, 0, 0);
    while (showing.at < showing.end) { /* SUBSCRIBE replies once for each channel. */
        text_add_char(text, '\n');
        value_show(&showing, 0, 0);
    }
}
