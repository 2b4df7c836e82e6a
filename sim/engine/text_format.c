/* printf for struct text, without stdio, and the width of text on a terminal. */
#include "sim/engine/text.h"

#include <assert.h>
#include <string.h>

/* --- Display width ---------------------------------------------------------------------------- */

/* sim/ cannot ask the locale, because a report must have the same bytes on every system.  These are
 * the blocks of Unicode's East Asian Width property that names and translations use. */
static const struct {
    uint32_t first, last;
    uint8_t cells;
} widths[] = {
    {0x0300, 0x036F, 0},   {0x1100, 0x115F, 2},   {0x1160, 0x11FF, 0},   {0x200B, 0x200F, 0},
    {0x2E80, 0x303E, 2},   {0x3041, 0xA4CF, 2},   {0xAC00, 0xD7A3, 2},   {0xF900, 0xFAFF, 2},
    {0xFE00, 0xFE0F, 0},   {0xFF01, 0xFF60, 2},   {0xFFE0, 0xFFE6, 2},   {0x1F300, 0x1F64F, 2},
    {0x1F680, 0x1F6FF, 2}, {0x1F900, 0x1FAFF, 2}, {0x20000, 0x3FFFD, 2},
};

static size_t code_point_cells(uint32_t code_point)
{
    for (size_t i = 0; i < sizeof widths / sizeof *widths && widths[i].first <= code_point; i++)
        if (code_point <= widths[i].last)
            return widths[i].cells;
    return 1;
}

size_t text_cells(const char *string, size_t bytes)
{
    size_t cells = 0;
    for (size_t at = 0; at < bytes;) {
        unsigned char lead = (unsigned char)string[at++];
        unsigned continuation_bytes = lead >= 0xF0 ? 3 : lead >= 0xE0 ? 2 : lead >= 0xC0 ? 1 : 0;
        uint32_t code_point = continuation_bytes ? lead & (0x3Fu >> continuation_bytes) : lead;
        for (; continuation_bytes && at < bytes && (string[at] & 0xC0) == 0x80;
             continuation_bytes--)
            code_point = code_point << 6 | ((unsigned char)string[at++] & 0x3Fu);
        cells += code_point_cells(code_point);
    }
    return cells;
}

void text_add_repeated(struct text *text, char c, size_t count)
{
    size_t room = text->bytes - 1 - text->used;
    if (count > room) {
        text->cut = true;
        count = room;
    }
    memset(text->at + text->used, c, count);
    text->used += count;
    text->at[text->used] = 0;
}

/* --- printf ----------------------------------------------------------------------------------- */

struct conversion {
    bool left_align, zero_pad, force_sign;
    size_t width, precision; /* The precision is SIZE_MAX if the format has none. */
    char length_modifier;    /* 0 for int, 'l' for long, 'L' for long long, 'z' for size_t. */
};

static size_t parse_digits(const char **format)
{
    size_t number = 0;
    for (; **format >= '0' && **format <= '9'; ++*format)
        number = number * 10 + (size_t)(**format - '0');
    return number;
}

/* Reads what is between the % and the conversion's letter, and returns that letter's address. */
static const char *parse_conversion(const char *format, va_list *arguments, struct conversion *c)
{
    *c = (struct conversion){.precision = SIZE_MAX};
    for (; *format == '-' || *format == '0' || *format == '+'; format++)
        *(*format == '-' ? &c->left_align : *format == '0' ? &c->zero_pad : &c->force_sign) = true;
    if (*format == '*') {
        int width = va_arg(*arguments, int);
        c->left_align = c->left_align || width < 0;
        c->width = width < 0 ? 0 - (size_t)width : (size_t)width;
        format++;
    } else {
        c->width = parse_digits(&format);
    }
    if (format[0] == '.' && format[1] == '*') {
        int precision = va_arg(*arguments, int);
        c->precision = precision < 0 ? SIZE_MAX : (size_t)precision;
        format += 2;
    } else if (*format == '.') {
        format++;
        c->precision = parse_digits(&format);
    }
    for (; *format == 'l' || *format == 'z'; format++)
        c->length_modifier = (char)(c->length_modifier == 'l' ? 'L' : *format);
    return format;
}

static void append_aligned(struct text *text, const struct conversion *c, const char *string,
                           size_t bytes)
{
    size_t cells = c->width ? text_cells(string, bytes) : 0;
    size_t padding = c->width > cells ? c->width - cells : 0;
    text_add_repeated(text, ' ', c->left_align ? 0 : padding);
    text_add_bytes(text, string, bytes);
    text_add_repeated(text, ' ', c->left_align ? padding : 0);
}

static void append_string(struct text *text, const struct conversion *c, const char *string)
{
    size_t bytes = 0;
    while (bytes < c->precision && string[bytes])
        bytes++;
    append_aligned(text, c, string, bytes);
}

static void append_integer(struct text *text, const struct conversion *c, uint64_t magnitude,
                           const char *sign, char letter)
{
    const char *alphabet = letter == 'X' ? "0123456789ABCDEF" : "0123456789abcdef";
    unsigned base = letter == 'x' || letter == 'X' ? 16 : 10;
    char digits[24];
    size_t first = sizeof digits;
    assert(c->precision == SIZE_MAX);
    do {
        digits[--first] = alphabet[magnitude % base];
        magnitude /= base;
    } while (magnitude);
    size_t count = sizeof digits - first, cells = count + strlen(sign);
    size_t padding = c->width > cells ? c->width - cells : 0;
    text_add_repeated(text, ' ', c->left_align || c->zero_pad ? 0 : padding);
    text_add(text, sign);
    text_add_repeated(text, '0', !c->left_align && c->zero_pad ? padding : 0);
    text_add_bytes(text, digits + first, count);
    text_add_repeated(text, ' ', c->left_align ? padding : 0);
}

/* The branches look identical where long has 64 bits, but it has 32 in the web build. */
/* NOLINTBEGIN(bugprone-branch-clone) */
static int64_t next_signed(va_list *arguments, char length_modifier)
{
    return length_modifier == 'L'   ? va_arg(*arguments, long long)
           : length_modifier == 'l' ? va_arg(*arguments, long)
           : length_modifier == 'z' ? va_arg(*arguments, ptrdiff_t)
                                    : va_arg(*arguments, int);
}

static uint64_t next_unsigned(va_list *arguments, char length_modifier)
{
    return length_modifier == 'L'   ? va_arg(*arguments, unsigned long long)
           : length_modifier == 'l' ? va_arg(*arguments, unsigned long)
           : length_modifier == 'z' ? va_arg(*arguments, size_t)
                                    : va_arg(*arguments, unsigned);
}
/* NOLINTEND(bugprone-branch-clone) */

/* Returns false for a conversion that is not supported. */
static bool append_argument(struct text *text, const struct conversion *c, char letter,
                            va_list *arguments)
{
    if (letter == 's') {
        append_string(text, c, va_arg(*arguments, const char *));
    } else if (letter == 'c' || letter == '%') {
        char character = (char)(letter == 'c' ? va_arg(*arguments, int) : '%');
        append_aligned(text, c, &character, 1);
    } else if (letter == 'd' || letter == 'i') {
        int64_t number = next_signed(arguments, c->length_modifier);
        const char *sign = number < 0 ? "-" : c->force_sign ? "+" : "";
        append_integer(text, c, number < 0 ? 0 - (uint64_t)number : (uint64_t)number, sign, letter);
    } else if (letter == 'u' || letter == 'x' || letter == 'X') {
        append_integer(text, c, next_unsigned(arguments, c->length_modifier), "", letter);
    } else {
        return false;
    }
    return true;
}

void text_vprintf(struct text *text, const char *format, va_list list)
{
    va_list arguments;
    va_copy(arguments, list);
    for (;;) {
        size_t literal = strcspn(format, "%");
        text_add_bytes(text, format, literal);
        if (!format[literal])
            break;
        struct conversion conversion;
        format = parse_conversion(format + literal + 1, &arguments, &conversion);
        if (!append_argument(text, &conversion, *format++, &arguments)) {
            /* The remaining arguments cannot be found without this one's type. */
            assert(false && "text_printf does not support this conversion");
            text->cut = true;
            break;
        }
    }
    va_end(arguments);
}

void text_printf(struct text *text, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    text_vprintf(text, format, arguments);
    va_end(arguments);
}

struct grouped_digits grouped_digits(uint64_t number)
{
    struct grouped_digits result;
    text_add_grouped(&TEXT(result.digits), number);
    return result;
}
