/* Formats numbers, sizes and dates for the columns of the shell tools. */
#include "sim/shell_tools/internal.h"

static void append_padded(struct text *text, const char *value, size_t width, char pad)
{
    text_add(text, pad == '-' ? value : "");
    for (size_t i = strlen(value); i < width; i++)
        text_add_char(text, pad == '0' ? '0' : ' ');
    text_add(text, pad == '-' ? "" : value);
}

void shell_format(struct text *text, const char *format, const struct shell_cell *cells)
{
    for (; *format != 0; format++) {
        if (*format != '{') {
            text_add_char(text, *format);
            continue;
        }
        char digits[32], pad = *++format;
        struct text number = TEXT_CLEARED(digits);
        size_t width = 0;
        for (format += pad == '-'; *format >= '0' && *format <= '9'; format++)
            width = width * 10 + (size_t)(*format - '0');
        if (*format == 'a')
            text_add_ip(&number, (uint32_t)cells->number);
        else if (*format == '.')
            text_add_fixed(&number, (int64_t)cells->number, (unsigned)(format[1] - '0'));
        else
            text_add_u64(&number, cells->number);
        append_padded(text, cells->words ? cells->words : digits, width, pad);
        format += strcspn(format, "}");
        cells++;
    }
}

void shell_append_size(struct text *text, unsigned width, uint64_t bytes, bool round_up,
                       const char *suffix)
{
    char buffer[24];
    struct text cell = TEXT(buffer);
    uint64_t unit = 1;
    unsigned power = 0;
    while (power < 5 && bytes / unit >= 1024) {
        unit *= 1024;
        power++;
    }
    uint64_t tenths = (bytes / unit * 10) + (bytes % unit * 10 + (round_up ? unit - 1 : 0)) / unit;
    text_add_u64(&cell, round_up && tenths > 100 ? (tenths + 9) / 10 : tenths / 10);
    if (power != 0 && tenths < 100)
        SAY(&cell, ".{}", N(tenths % 10));
    if (power != 0)
        text_add_char(&cell, "KMGTP"[power - 1]);
    text_add(&cell, power != 0 ? suffix : *suffix != 0 ? "B" : "");
    append_padded(text, buffer, width, ' ');
}
