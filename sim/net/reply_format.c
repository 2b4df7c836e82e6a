/*
 * Formats a reply as redis-cli 7.0.15 prints it on a terminal (cliFormatReplyTTY of redis-cli.c).
 */
#include "sim/net/reply.h"

#include <string.h>

#define REPLY_DEPTH_MAX 8u

struct reply_printer {
    struct text *text;
    const char *at, *end;
    bool plain;
};

/* Consumes the rest of a line and returns it without the CRLF. */
static struct string read_reply_line(struct reply_printer *reply_printer)
{
    const char *from = reply_printer->at, *c = from;
    while (c + 1 < reply_printer->end && !(c[0] == '\r' && c[1] == '\n'))
        c++;
    reply_printer->at = c + 2 < reply_printer->end ? c + 2 : reply_printer->end;
    return (struct string){from, (uint32_t)(c - from)};
}

static int64_t read_reply_number(struct reply_printer *reply_printer)
{
    int64_t number = 0;
    string_number(read_reply_line(reply_printer), &number);
    return number;
}

/* Quotes a string like sdscatrepr. */
static void append_quoted_string(struct text *text, struct string value)
{
    static const char letters[] = "\n\r\t\a\b\"\\", names[] = "nrtab\"\\";
    text_add_char(text, '"');
    for (uint32_t i = 0; i < value.bytes; i++) {
        unsigned char c = (unsigned char)value.at[i];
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
static void append_plain_lines(struct text *text, struct string value)
{
    if (value.bytes > 0 && value.at[value.bytes - 1] == '\n')
        value.bytes--;
    for (uint32_t i = 0; i < value.bytes; i++)
        if (value.at[i] != '\r')
            text_add_char(text, value.at[i]);
}

static void print_bulk_string(struct reply_printer *reply_printer, uint32_t bytes)
{
    uint32_t remaining = (uint32_t)(reply_printer->end - reply_printer->at);
    const struct string value = {reply_printer->at, bytes < remaining ? bytes : remaining};
    reply_printer->at = bytes + 2 < remaining ? reply_printer->at + bytes + 2 : reply_printer->end;
    if (reply_printer->plain)
        append_plain_lines(reply_printer->text, value);
    else
        append_quoted_string(reply_printer->text, value);
}

static void print_reply_value(struct reply_printer *reply_printer, unsigned indent, unsigned depth);

/* Prints each element after its number. The elements of a nested array are aligned with each
 * other. */
static void print_reply_array(struct reply_printer *reply_printer, int64_t count, unsigned indent,
                              unsigned depth)
{
    unsigned width = 1;
    if (count <= 0 || depth == REPLY_DEPTH_MAX) {
        text_add(reply_printer->text, count < 0 ? "(nil)" : "(empty array)");
        return;
    }
    for (int64_t rest = count; rest >= 10; rest /= 10)
        width++;
    for (int64_t i = 1; i <= count && reply_printer->at < reply_printer->end; i++) {
        text_add_repeated(reply_printer->text, ' ', i == 1 ? 0 : indent);
        text_printf(reply_printer->text, "%*" PRId64 ") ", (int)width, i);
        print_reply_value(reply_printer, indent + width + 2, depth + 1);
        text_add(reply_printer->text, i < count ? "\n" : "");
    }
}

static void print_reply_value(struct reply_printer *reply_printer, unsigned indent, unsigned depth)
{
    if (reply_printer->at >= reply_printer->end)
        return;
    switch (*reply_printer->at++) {
    case '+': {
        struct string line = read_reply_line(reply_printer);
        text_add_bytes(reply_printer->text, line.at, line.bytes);
        break;
    }
    case '-': {
        struct string line = read_reply_line(reply_printer);
        text_add(reply_printer->text, reply_printer->plain ? "" : "(error) ");
        text_add_bytes(reply_printer->text, line.at, line.bytes);
        break;
    }
    case ':':
        text_add(reply_printer->text, reply_printer->plain ? "" : "(integer) ");
        text_add_i64(reply_printer->text, read_reply_number(reply_printer));
        break;
    case '$': {
        int64_t bytes = read_reply_number(reply_printer);
        if (bytes < 0)
            text_add(reply_printer->text, reply_printer->plain ? "" : "(nil)");
        else
            print_bulk_string(reply_printer, (uint32_t)bytes);
        break;
    }
    default: /* An array (*), because `tell` uses RESP2. */
        print_reply_array(reply_printer, read_reply_number(reply_printer), indent, depth);
        break;
    }
}

void reply_format(struct text *text, const char *at, uint32_t bytes, bool plain)
{
    struct reply_printer reply_printer = {text, at, at + bytes, plain};
    print_reply_value(&reply_printer, 0, 0);
    while (reply_printer.at < reply_printer.end) { /* SUBSCRIBE replies once for each channel. */
        text_add_char(text, '\n');
        print_reply_value(&reply_printer, 0, 0);
    }
}

void reply_format_raw(struct text *text, const char *at, uint32_t bytes)
{
    struct reply_printer reply_printer = {text, at, at + bytes, true};
    while (reply_printer.at < reply_printer.end) {
        char type = *reply_printer.at;
        if (type == '*') {
            reply_printer.at++;
            if (read_reply_number(&reply_printer) > 0)
                continue;
        } else {
            print_reply_value(&reply_printer, 0, 0);
        }
        if (type == '-' || reply_printer.at < reply_printer.end)
            text_add_char(text, '\n');
    }
}
