/* A number over time, in eighths of a cell, with what happened and what people guessed. */
#include "lab/tui/widgets/widgets.h"

#include <string.h>

struct plot {
    struct canvas *canvas;
    const struct curve *curve;
    int rows, columns; /* above the axis; left of the guesses' names */
};

/* The largest of the samples that a column stands for; -1: none is known. */
static int most_in(const struct plot *plot, int column)
{
    const struct curve *curve = plot->curve;
    int last = ((column + 1) * curve->span - 1) / plot->columns, most = -1;
    for (int i = column * curve->span / plot->columns; i <= last && i < curve->count; i++)
        if (curve->samples[i] > (most < 0 ? -1 : curve->samples[most]))
            most = i;
    return most;
}

static void draw_column(const struct plot *plot, int column)
{
    static const char *const eighths[] = {"·", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    const struct curve *curve = plot->curve;
    int at = most_in(plot, column), last = ((column + 1) * curve->span - 1) / plot->columns;
    int64_t top = curve->top > 0 ? curve->top : 1;
    enum fill fill = curve->fills && at >= 0 ? (enum fill)curve->fills[at] : curve->fill;
    fill = curve->fails_at > 0 && last >= curve->fails_at ? FILL_GONE : fill;
    bool fails = fill == FILL_GONE;
    int full = at < 0 ? -1 : fill_cells(curve->samples[at], top, plot->rows * 8);
    for (int row = 0; row < plot->rows && (full > 8 * row || full + row == 0); row++) {
        int part = full < 8 * row + 8 ? full - 8 * row : 8;
        canvas_write(plot->canvas, plot->rows - 1 - row, column, 0,
                     part || (fails && curve->fills) ? fill_style(fill) : STYLE_DIM,
                     fails && part ? fill_sign(fill) : eighths[part]);
    }
}

/* Only where nothing stands yet: a curve hides the lines behind it. */
static void put_behind(const struct plot *plot, int row, int column, enum style style,
                       const char *sign)
{
    const struct canvas *canvas = plot->canvas;
    if (strcmp(canvas->cells[row * canvas->columns + column].bytes, " ") == 0)
        canvas_write(plot->canvas, row, column, 0, style, sign);
}

static void draw_guesses(const struct plot *plot)
{
    int above = plot->rows; /* the lowest comes first: no two names share a row */
    for (int i = 0; i < plot->curve->guess_count; i++) {
        const struct guess_mark *guess = &plot->curve->guesses[i];
        enum style style = guess->nearest ? STYLE_GUESS : STYLE_GUESS_DIM;
        int cells = (fill_cells(guess->at, plot->curve->top, plot->rows * 8) + 7) / 8;
        int row = cells < plot->rows ? plot->rows - 1 - cells : 0; /* right above its amount */
        above = row < above ? row : above - 1;
        if (above < 0)
            return;
        for (int column = 0; column < plot->columns; column++)
            put_behind(plot, above, column, style, "─");
        canvas_write(plot->canvas, above, plot->columns + 1, 0, style, guess->words);
    }
}

static void draw_marks(const struct plot *plot)
{
    int axis = plot->rows, free = 0;
    for (int column = 0; column < plot->columns; column++)
        canvas_write(plot->canvas, axis, column, 0, STYLE_DIM, "─");
    for (int i = 0; i < plot->curve->mark_count; i++) {
        const struct curve_mark *mark = &plot->curve->marks[i];
        int column = mark->at * plot->columns / plot->curve->span;
        int width = mark->words ? canvas_width(mark->words) : 0,
            last = plot->canvas->columns - width;
        column = column < plot->columns ? column : plot->columns - 1;
        for (int row = 0; row < axis; row++)
            put_behind(plot, row, column, STYLE_DIM, "│");
        canvas_write(plot->canvas, axis, column, 0, STYLE_STRONG, "^");
        int at = column < last ? column : last;
        if (width && at >= free)
            free = canvas_write(plot->canvas, axis + 1, at, 0, STYLE_PLAIN, mark->words) + 2;
    }
}

void curve_draw(struct canvas *canvas, const void *what)
{
    const struct curve *curve = what;
    bool named = curve->mark_count > 0 && curve->marks[0].words;
    struct plot plot = {canvas, curve, canvas->rows - 1 - named, canvas->columns};
    for (int i = 0; i < curve->guess_count; i++) {
        int room = canvas->columns - canvas_width(curve->guesses[i].words) - 1;
        plot.columns = room < plot.columns ? room : plot.columns;
    }
    if (2 * plot.columns < canvas->columns) /* the curve comes before the names */
        plot.columns = canvas->columns;
    if (plot.rows < 1 || curve->span < 1)
        return;
    for (int column = 0; column < plot.columns; column++)
        draw_column(&plot, column);
    draw_guesses(&plot);
    draw_marks(&plot);
}
