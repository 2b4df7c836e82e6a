/* What travels between two parts: requests as dots, writes as cells, messages one a row. */
#include "lab/tui/widgets/widgets.h"

#include <string.h>

#define DOTS_APART 3

static void write_centred(struct canvas *canvas, int row, enum style style, const char *words)
{
    int column = (canvas->columns - canvas_width(words)) / 2;
    canvas_write(canvas, row, column > 0 ? column : 0, 0, style, words);
}

void wire_draw(struct canvas *canvas, const void *what)
{
    const struct wire *wire = what;
    int row = (canvas->rows - 1) / 2, last = canvas->columns - 1;
    if (canvas->columns < 2)
        return;
    for (int i = 0; i < last; i++) {
        bool dot =
            wire->flows && ((unsigned)i + DOTS_APART - wire->beat % DOTS_APART) % DOTS_APART == 0;
        canvas_write(canvas, row, wire->back ? last - i : i, 0, dot ? STYLE_MOVES : STYLE_DIM,
                     dot ? "●" : "─");
    }
    const char *arrow = wire->back ? "<" : ">";
    if (wire->fails || wire->flows)
        canvas_write(canvas, row, wire->back ? 0 : last, 0, wire->fails ? STYLE_GONE : STYLE_MOVES,
                     wire->fails ? "x" : arrow);
    else
        canvas_write(canvas, row, wire->back ? 0 : last, 0, STYLE_DIM, "─");
    if (wire->above && row > 0)
        write_centred(canvas, row - 1, wire->words, wire->above);
    if (wire->below && row + 1 < canvas->rows)
        write_centred(canvas, row + 1, wire->words, wire->below);
}

void line_draw(struct canvas *canvas, const void *what)
{
    const struct line *line = what;
    int middle = (canvas->rows - 1) / 2, rows = canvas->rows >= 5 ? 3 : 1;
    int cells = line->cells < canvas->columns ? (int)line->cells : canvas->columns;
    int left = (canvas->columns - cells) / 2;
    for (int i = 0; i < canvas->columns; i++)
        canvas_write(canvas, middle, i, 0, STYLE_DIM, "─");
    for (int r = 0; r < rows; r++)
        for (int i = 0; i < cells; i++) {
            bool bright = line->beat && ((unsigned)i + 10 - line->beat % 10) % 10 == 0;
            canvas_write(canvas, middle - rows / 2 + r, left + i, 0,
                         bright ? STYLE_STRONG : fill_style(line->fill),
                         bright ? "█" : fill_sign(line->fill));
        }
    if (line->above && middle - rows / 2 > 0)
        write_centred(canvas, middle - rows / 2 - 1, fill_style(line->fill), line->above);
}

/* A message that is under way ends at its dot; one that arrived, at an arrow. */
static void draw_crossing(struct canvas *canvas, int row, const struct crossing *crossing)
{
    int last = canvas->columns - 1;
    int end = crossing->thousandth * last / 1000;
    bool arrived = crossing->thousandth >= 1000 && !crossing->lost;
    for (int i = 0; i < end; i++)
        canvas_write(canvas, row, crossing->back ? last - i : i, 0, STYLE_DIM, "─");
    canvas_write(canvas, row, crossing->back ? last - end : end, 0,
                 crossing->lost ? STYLE_GONE : crossing->style,
                 crossing->lost   ? "x"
                 : !arrived       ? "●"
                 : crossing->back ? "<"
                                  : ">");
    int width = canvas_width(crossing->words) + 2, column = (canvas->columns - width) / 2;
    if (crossing->back ? last - end >= column : end < column + width) /* it has not passed there */
        column = crossing->back ? last - end - width - 1 : end + 2;
    if (column < 0 || column + width > canvas->columns)
        column = crossing->back ? last - end + 2 : end - width - 1;
    if (column >= 0 && column + width <= canvas->columns)
        canvas_print(canvas, row, column, 0, crossing->style, " %s ", crossing->words);
}

void crossings_draw(struct canvas *canvas, const void *what)
{
    const struct crossings *crossings = what;
    int step = canvas->rows >= 2 * crossings->count - 1 ? 2 : 1;
    int first = crossings->count > canvas->rows ? crossings->count - canvas->rows : 0;
    for (int i = first; i < crossings->count; i++)
        draw_crossing(canvas, (i - first) * step, &crossings->rows[i]);
}
