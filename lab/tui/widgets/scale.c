/* A logarithmic axis of loads.  See scale.h. */
#include "lab/tui/widgets/scale.h"

#include <string.h>

#include "sim/engine/text.h"

#define HIGHEST    INT64_C(1000000000000000)
#define SPAN_LEAST 100 /* from its left end to its right end, until something broke */
#define TICKS_FROM 32  /* columns of a power of ten: 2 and 5 get a tick, too */

struct axis {
    struct canvas *canvas;
    const struct scale *scale;
    int64_t low, high;
    int bar, ticks; /* rows: the first of the bar, and the one below its last */
};

static void reach(struct axis *axis, int64_t number)
{
    if (number <= 0)
        return;
    while (axis->low > 1 && axis->low >= number)
        axis->low /= 10;
    while (axis->high < HIGHEST && axis->high <= number)
        axis->high *= 10;
}

static void ends_take(struct axis *axis)
{
    const struct scale *scale = axis->scale;
    axis->low = HIGHEST;
    axis->high = 1;
    reach(axis, scale->before);
    for (int i = 0; i < scale->try_count; i++)
        reach(axis, scale->tries[i].at);
    for (int i = 0; i < scale->guess_count; i++)
        reach(axis, scale->guesses[i].at);
    if (axis->low > axis->high)
        axis->low = 1;
    while (axis->high / axis->low < (scale->broke ? 10 : SPAN_LEAST))
        axis->high *= 10;
}

/* To the base 2, bit by bit: each squaring doubles it.  The ratio is 1 at least. */
static double logarithm(double ratio)
{
    double sum = 0;
    while (ratio >= 2) {
        ratio /= 2;
        sum++;
    }
    for (int bit = 1; bit <= 16; bit++) {
        ratio *= ratio;
        if (ratio >= 2) {
            ratio /= 2;
            sum += 1.0 / (1 << bit);
        }
    }
    return sum;
}

static int column_of(const struct axis *axis, int64_t number)
{
    int last = axis->canvas->columns - 1;
    if (number <= axis->low || number >= axis->high)
        return number <= axis->low ? 0 : last;
    return (int)(0.5 + last * logarithm((double)number / (double)axis->low) /
                           logarithm((double)axis->high / (double)axis->low));
}

static bool is_free(const struct canvas *canvas, int row, int from, int to)
{
    for (int i = from < 0 ? 0 : from; i < to && i < canvas->columns; i++)
        if (strcmp(canvas->cells[row * canvas->columns + i].bytes, " ") != 0)
            return false;
    return true;
}

/* From `column` on, or as near as the canvas allows, with a blank on both sides.  False: other
 * words stand there. */
static bool put(struct canvas *canvas, int row, int column, const struct phrase *phrase)
{
    int width = canvas_width(phrase->words);
    column = column + width > canvas->columns ? canvas->columns - width : column;
    column = column < 0 ? 0 : column;
    if (width > canvas->columns || !is_free(canvas, row, column - 1, column + width + 1))
        return false;
    canvas_write(canvas, row, column, 0, phrase->style, phrase->words);
    return true;
}

/* What held ends at its sign and what broke begins there, so that both fit beside the limit. */
static void tries_draw(const struct axis *axis)
{
    const struct scale *scale = axis->scale;
    for (int i = scale->try_count; i-- > 0;) {
        const struct scale_try *try = &scale->tries[i];
        const char *sign = try->fill == FILL_SAFE ? "o" : try->fill == FILL_MOVES ? "v" : "x";
        canvas_write(axis->canvas, axis->bar - 1, column_of(axis, try->at), 0,
                     fill_style(try->fill), sign);
    }
    for (int i = 0; i < scale->try_count; i++) {
        const struct scale_try *try = &scale->tries[i];
        const struct phrase phrase = {try->words, fill_style(try->fill)};
        if (!try->words)
            continue;
        int column = column_of(axis, try->at), width = canvas_width(try->words);
        int first = try->fill == FILL_SAFE    ? column - width + 1
                    : try->fill == FILL_MOVES ? column - width / 2
                                              : column;
        if (!put(axis->canvas, 0, first, &phrase) && try->fill != FILL_SAFE &&
            !put(axis->canvas, 0, first + 1, &phrase))
            put(axis->canvas, 0, first + 2, &phrase);
    }
}

static void bar_draw(const struct axis *axis)
{
    const struct scale *scale = axis->scale;
    int held = scale->held ? column_of(axis, scale->held) : -1;
    int before = scale->before ? column_of(axis, scale->before) : -1;
    int broke = scale->broke ? column_of(axis, scale->broke) : axis->canvas->columns;
    for (int column = 0; column < axis->canvas->columns; column++) {
        enum fill fill = column > held ? FILL_WAITS : column <= before ? FILL_OVER : FILL_SAFE;
        for (int row = axis->bar; row < axis->ticks; row++)
            fill_row(axis->canvas, row, column, 1, column <= held || column >= broke, fill);
    }
}

static void tick_draw(const struct axis *axis, int64_t number)
{
    char words[40] = "";
    int column = column_of(axis, number);
    bool last = column == axis->canvas->columns - 1;
    struct text text = TEXT(words);
    text_add(&text, last ? "" : "└");
    text_add_grouped(&text, (uint64_t)number);
    text_add(&text, last ? "┘" : "");
    if (last || column + canvas_width(words) <= axis->canvas->columns)
        put(axis->canvas, axis->ticks, column, &(struct phrase){words, STYLE_DIM});
}

static void ticks_draw(const struct axis *axis)
{
    for (int64_t power = axis->low; power <= axis->high; power *= 10)
        tick_draw(axis, power);
    for (int64_t power = axis->low;
         power < axis->high && column_of(axis, axis->low * 10) >= TICKS_FROM; power *= 10) {
        tick_draw(axis, 2 * power);
        tick_draw(axis, 5 * power);
    }
}

/* Each name below its line, or aside as far as the names before and behind it need room. */
static void guesses_draw(const struct axis *axis)
{
    const struct scale *scale = axis->scale;
    struct canvas *canvas = axis->canvas;
    int free = 0, behind = 0;
    for (int i = 0; i < scale->guess_count; i++)
        behind += canvas_width(scale->guesses[i].words) + 2;
    for (int i = 0; i < scale->guess_count; i++) {
        const struct guess_mark *guess = &scale->guesses[i];
        enum style style = guess->nearest ? STYLE_GUESS : STYLE_GUESS_DIM;
        int line = column_of(axis, guess->at), width = canvas_width(guess->words);
        int column = line - width / 2, last = canvas->columns - behind + 2;
        for (int row = axis->bar; row < axis->ticks; row++)
            canvas_write(canvas, row, line, 0, style, "│");
        if (is_free(canvas, axis->ticks, line - 1, line + 2))
            canvas_write(canvas, axis->ticks, line, 0, style, "│");
        column = column < last ? column : last;
        column = column > free ? column : free;
        if (column + width <= canvas->columns)
            free = canvas_write(canvas, axis->ticks + 1, column, 0, style, guess->words) + 2;
        behind -= width + 2;
    }
}

void scale_draw(struct canvas *canvas, const void *what)
{
    struct axis axis = {.canvas = canvas, .scale = what, .bar = 2, .ticks = canvas->rows - 2};
    if (canvas->rows < SCALE_ROWS_LEAST || canvas->columns < 2)
        return;
    ends_take(&axis);
    tries_draw(&axis);
    bar_draw(&axis);
    ticks_draw(&axis);
    guesses_draw(&axis);
}

/* The first row is for what they measure, the second for the words of the highest. */
static int top_of(const struct axis *axis, const struct scale_try *try, int64_t most)
{
    int rows = axis->canvas->rows;
    return try->height == SCALE_ENDLESS ? 2 : rows - fill_cells(try->height, most, rows - 3);
}

void scale_heights_draw(struct canvas *canvas, const void *what)
{
    const struct scale *scale = what;
    struct axis axis = {.canvas = canvas, .scale = scale};
    int64_t most = 0;
    ends_take(&axis);
    for (int i = 0; i < scale->try_count; i++) {
        int64_t height = scale->tries[i].height * (scale->tries[i].fill == FILL_SAFE ? 2 : 1);
        most = height > most ? height : most;
    }
    for (int i = scale->try_count; i-- > 0;) {
        const struct scale_try *try = &scale->tries[i];
        int column = column_of(&axis, try->at), top = top_of(&axis, try, most);
        for (int row = top; row < canvas->rows; row++)
            fill_row(canvas, row, column, 1, 1, try->fill);
        if (try->height == SCALE_ENDLESS)
            canvas_write(canvas, top - 1, column, 0, fill_style(try->fill), "^");
    }
    for (int i = 0; i < scale->try_count; i++) {
        const struct scale_try *try = &scale->tries[i];
        if (try->height > 0)
            put(canvas, top_of(&axis, try, most) - 1,
                column_of(&axis, try->at) - canvas_width(try->height_words),
                &(struct phrase){try->height_words, fill_style(try->fill)});
    }
    if (scale->heights)
        canvas_write(canvas, 0, 0, 0, STYLE_DIM, scale->heights);
}
