/* Draws a line of text that is being edited. */
#include "lab/app/view/text_field.h"

#include "lab/base/words/utf8.h"

void text_field_draw(struct canvas *canvas, struct rect area, const struct field *field)
{
    const char *start = field->text, *cursor = field->text + field->cursor;
    while (start < cursor && ui_width(start) - ui_width(cursor) > area.columns - 5)
        start = utf8_next(start);
    ui_field(canvas, area, &(struct ui_field){0});
    ui_text_ellipsis(canvas, area.row, area.column + 1, area.column + area.columns - 1, STYLE_YOU,
                     start);
    canvas->cursor_row = area.row;
    canvas->cursor_column = area.column + 1 + ui_width(start) - ui_width(cursor);
}
