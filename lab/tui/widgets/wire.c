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
