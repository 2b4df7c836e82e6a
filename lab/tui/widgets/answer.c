/* The answer, read from afar. */
#include "lab/tui/widgets/widgets.h"

struct beside {
    struct canvas *canvas;
    int row, column, end;
    enum style style;
};

static void write_beside(void *user, const char *line)
{
    struct beside *beside = user;
    if (beside->row < beside->end)
        canvas_write(beside->canvas, beside->row++, beside->column, 0, beside->style, line);
}

/* What it counts stands beside the number, who is nearest below that: each wraps where it must. */
static void words_draw(struct canvas *canvas, const struct answer *answer, int digits, int after)
{
    int rows = digits < canvas->rows ? digits : canvas->rows;
    struct beside beside = {canvas, 0, answer->number ? after + 2 : 0, rows, answer->unit.style};
    int width = canvas->columns - beside.column;
    int unit = answer->unit.words ? canvas_wrap(answer->unit.words, width, NULL, NULL) : 0;
    int who = answer->who.words ? canvas_wrap(answer->who.words, width, NULL, NULL) : 0;
    beside.row = rows - who - unit > 0 ? rows - who - unit : 0;
    beside.row -= beside.row > 0 && who && rows > ANSWER_ROWS_SMALL; /* a blank row between them */
    if (unit)
        canvas_wrap(answer->unit.words, width, write_beside, &beside);
    beside.row = beside.row < rows - who ? rows - who : beside.row;
    beside.style = answer->who.style;
    if (who)
        canvas_wrap(answer->who.words, width, write_beside, &beside);
}

void answer_draw(struct canvas *canvas, const void *what)
{
    const struct answer *answer = what;
    int after =
        answer->number ? canvas_digits(canvas, 0, 0, answer->unit.style, answer->number) : 0;
    words_draw(canvas, answer, canvas_digits_rows(canvas), after);
}
