/* What a frame holds: bars that run to a wall, or a field of people. */
#include "lab/tui/widgets/crowd.h"

void framed_draw(struct canvas *canvas, const void *what)
{
    const struct framed *framed = what;
    int lines = 0;
    tank_draw(canvas, &framed->tank);
    for (int i = 0; i < TANK_LINES; i++)
        lines += framed->tank.lines[i].words != NULL;
    int rows = canvas->rows - 2 - lines, columns = canvas->columns - 4;
    struct canvas inner;
    if (!framed->draw || rows < 1 || columns < 1 || !canvas_init(&inner, rows, columns))
        return;
    inner.ascii = canvas->ascii;
    inner.large = canvas->large;
    framed->draw(&inner, framed->what);
    canvas_paste(canvas, 1 + lines, 2, &inner);
    canvas_release(&inner);
}

/* --- bars ------------------------------------------------------------------------------------- */

struct gauge_place {
    int row, rows, first, wall;
    bool tight; /* no blank row between two: thinner bars do not run into each other */
};

static void gauge_draw(struct canvas *canvas, const struct gauge *gauge, struct gauge_place at)
{
    int columns = at.wall - at.first, middle = at.row + (at.rows - 1) / 2;
    int filled = gauge->full ? columns : fill_cells(gauge->amount, gauge->most, columns);
    enum style style = gauge->full ? STYLE_RISK : fill_style(gauge->fill);
    enum style words = gauge->full || gauge->fill == FILL_HIDDEN ? style : STYLE_PLAIN;
    const char *sign = at.tight && gauge->fill == FILL_MOVES ? "▆" : fill_sign(gauge->fill);
    canvas_write(canvas, middle, 0, 0, gauge->full ? style : STYLE_PLAIN, gauge->label);
    for (int row = at.row; row < at.row + at.rows && columns > 0; row++) {
        for (int i = 0; i < columns; i++)
            canvas_write(canvas, row, at.first + i, 0, i < filled ? style : STYLE_DIM,
                         i < filled ? sign : "·");
        if (!gauge->endless)
            canvas_write(canvas, row, at.wall, 0, gauge->full ? style : STYLE_PLAIN, "│");
    }
    canvas_write(canvas, middle, columns > 0 ? at.wall + 2 : at.first, 0, words, gauge->words);
}

static bool has_room(const struct gauges *gauges, int i, int rows)
{
    int before = 0;
    for (int k = 0; k < gauges->count; k++)
        before += gauges->rows[k].rank < gauges->rows[i].rank ||
                  (gauges->rows[k].rank == gauges->rows[i].rank && k < i);
    return before < rows;
}

void gauges_draw(struct canvas *canvas, const void *what)
{
    const struct gauges *gauges = what;
    int count = gauges->count < canvas->rows ? gauges->count : canvas->rows, labels = 0;
    if (count < 1)
        return;
    for (int i = 0; i < gauges->count; i++)
        if (canvas_width(gauges->rows[i].label) > labels)
            labels = canvas_width(gauges->rows[i].label);
    int step = (canvas->rows + 1) / count, blank = step > 1;
    struct gauge_place at = {(canvas->rows - step * count + blank) / 2, step - blank, labels + 1,
                             canvas->columns - gauges->words_columns - 2, count > 1 && !blank};
    for (int i = 0; i < gauges->count; i++) {
        if (!has_room(gauges, i, count))
            continue;
        gauge_draw(canvas, &gauges->rows[i], at);
        at.row += step;
    }
}

/* --- a field ---------------------------------------------------------------------------------- */

void throng_draw(struct canvas *canvas, const void *what)
{
    const struct throng *throng = what;
    const struct meter *meter = &throng->meter;
    int step = 1 + throng->apart, across = (canvas->columns + step - 1) / step;
    int cells = across * canvas->rows, cell = 0;
    int64_t sum = 0;
    for (int i = 0; i < METER_SPANS; i++) {
        const struct span *span = &meter->spans[i];
        if (span->amount <= 0)
            continue;
        sum += span->amount;
        int end = fill_cells(sum, meter->most, cells);
        for (end = end > cell ? end : cell + 1; cell < end; cell++)
            canvas_write(canvas, cell / across, cell % across * step, 0, span->sign.style,
                         span->sign.words);
    }
    for (; !meter->bare && cell < cells; cell++)
        canvas_write(canvas, cell / across, cell % across * step, 0, STYLE_DIM, "·");
}
