/* A part as a frame that fills and drains; the same as a bar with a label, where two cases share
 * the screen. */
#include "lab/tui/widgets/widgets.h"

#include "lab/tui/widgets/nodes_draw.h"

#define LINE_BYTES_MOST 200

/* A line that is too long begins right at the frame, and then loses whole words. */
static int draw_lines(struct canvas *canvas, const struct tank *tank, int rows)
{
    int row = 1;
    for (int i = 0; i < TANK_LINES && row <= rows; i++) {
        char fit[LINE_BYTES_MOST];
        if (!tank->lines[i].words)
            continue;
        const char *words = words_fit(tank->lines[i].words, canvas->columns - 2, fit, sizeof fit);
        canvas_write(canvas, row++, canvas_width(words) > canvas->columns - 3 ? 1 : 2,
                     canvas->columns - 1, tank->lines[i].style, words);
    }
    return row;
}

static void draw_within(struct canvas *canvas, const struct tank *tank, int first, int rows)
{
    int width = canvas_width(tank->within) + 4, column = (canvas->columns - width) / 2;
    if (column < 3) /* what it holds is still seen beside the words */
        return;
    int row = first + (rows - 1) / 2;
    int after = canvas_write(canvas, row, column, 0, STYLE_PLAIN, "  ");
    after = canvas_write(canvas, row, after, 0, fill_style(tank->fill), tank->within);
    canvas_write(canvas, row, after, 0, STYLE_PLAIN, "  ");
}

void tank_draw(struct canvas *canvas, const void *what)
{
    const struct tank *tank = what;
    int columns = canvas->columns - 4, last = canvas->rows - 2;
    canvas_box(canvas, 0, 0, canvas->rows, canvas->columns, tank->frame, tank->title);
    if (tank->state) {
        int at = canvas->columns - canvas_width(tank->state) - 4;
        int name = tank->title ? canvas_width(tank->title) + 4 : 0;
        if (at > 0 && at >= name)
            canvas_print(canvas, 0, at, 0, tank->frame, " %s ", tank->state);
    }
    int row = draw_lines(canvas, tank, last - (tank->most > 0)), rows = last - row + 1;
    if (tank->most <= 0 || rows < 1 || columns < 1)
        return;
    int filled = fill_cells(tank->amount, tank->most, columns);
    for (int i = 0; i < rows; i++)
        fill_row(canvas, row + i, 2, columns, filled, tank->fill);
    if (tank->within)
        draw_within(canvas, tank, row, rows);
}

void level_draw(struct canvas *canvas, const void *what)
{
    const struct level *level = what;
    int first = level->label_columns ? level->label_columns + 1 : 0;
    int words = level->words ? canvas_width(level->words) + 1 : 0;
    first = first < canvas->columns ? first : 0; /* the bar comes before its words */
    int columns = canvas->columns - first - words;
    int filled = fill_cells(level->amount, level->most, columns > 1 ? columns : 1);
    if (first)
        canvas_write(canvas, 0, 0, first, STYLE_PLAIN, level->label ? level->label : "");
    for (int row = 0; row < canvas->rows; row++)
        for (int i = 0; i < filled; i++)
            canvas_write(canvas, row, first + i, 0, fill_style(level->fill),
                         fill_sign(level->fill));
    if (level->words)
        canvas_write(canvas, 0, first + filled + (filled > 0), 0, fill_style(level->fill),
                     level->words);
}
