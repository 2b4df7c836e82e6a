/* A line that is being typed. */
#include "lab/tui/widgets/field.h"

#include <stdio.h>

#define BEFORE_BYTES 1024

static size_t next_letter(const char *text, size_t at)
{
    do
        at++;
    while (((unsigned char)text[at] & 0xc0) == 0x80);
    return at;
}

void typed_draw(struct canvas *canvas, const void *what)
{
    const struct typed *typed = what;
    char before[BEFORE_BYTES];
    int column = canvas_write(canvas, 0, 0, 0, STYLE_ACTION, typed->sign) + 1;
    size_t first = 0;
    if (column >= canvas->columns)
        return;
    snprintf(before, sizeof before, "%.*s", (int)typed->cursor, typed->text);
    while (column + canvas_width(before + first) >= canvas->columns)
        first = next_letter(before, first);
    canvas_write(canvas, 0, column, 0, STYLE_STRONG, typed->text + first);
    canvas->cursor_row = 0;
    canvas->cursor_column = column + canvas_width(before + first);
}
