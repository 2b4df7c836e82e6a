/* A bar of several amounts on one scale. */
#include "lab/tui/widgets/table.h"

struct span meter_span(enum fill fill, int64_t amount)
{
    return (struct span){amount, {fill_sign(fill), fill_style(fill)}};
}

/* Each ends where the sum so far does, so that a full meter has no hole; but what is there at all
 * has a cell. */
static int draw_spans(struct canvas *canvas, int row, const struct meter *meter)
{
    int column = 0, behind = 0;
    int64_t sum = 0;
    for (int i = 0; i < METER_SPANS; i++)
        behind += meter->spans[i].amount > 0;
    for (int i = 0; i < METER_SPANS && meter->most > 0; i++) {
        const struct span *span = &meter->spans[i];
        if (span->amount <= 0)
            continue;
        sum += span->amount;
        int end = fill_cells(sum, meter->most, canvas->columns), last = canvas->columns - --behind;
        end = end < last ? end : last;
        do
            canvas_write(canvas, row, column++, 0, span->sign.style, span->sign.words);
        while (column < end);
    }
    return column;
}

void meter_draw(struct canvas *canvas, const void *what)
{
    const struct meter *meter = what;
    const struct phrase *mark = &meter->mark.sign;
    for (int row = 0; row < canvas->rows; row++) {
        int column = draw_spans(canvas, row, meter);
        if (!meter->bare)
            fill_row(canvas, row, column, canvas->columns - column, 0, FILL_OVER);
    }
    if (!mark->words)
        return;
    int at =
        fill_cells(meter->mark.amount, meter->most, canvas->columns) - canvas_width(mark->words);
    canvas_write(canvas, canvas->rows - 1, at > 0 ? at : 0, 0, mark->style, mark->words);
}
