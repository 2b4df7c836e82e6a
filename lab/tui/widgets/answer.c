/* The answer, read from afar, and the bar that runs towards everybody's guess. */
#include "lab/tui/widgets/answer.h"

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

void answer_afar_draw(struct canvas *canvas, const void *what)
{
    const struct answer *answer = what;
    int after = answer->number ? canvas_digits_afar(canvas, answer->unit.style, answer->number) : 0;
    words_draw(canvas, answer, DIGITS_AFAR_ROWS, after);
}

/* --- the bar ---------------------------------------------------------------------------------- */

#define NAMES_MOST   8 /* further guesses have a line only */
#define NAMES_APART  2 /* blank cells between two names, and from a name to the line of another */
#define LEAST_BELOW  3 /* rows: names, the bar, and names below it where they need it */
#define ALWAYS_BELOW 4 /* from here on the last row is kept for names */

struct track {
    struct canvas *canvas;
    const struct race *race;
    int first; /* column of the bar: a guess of 0 stands before it */
};

/* A guess stands right behind the last cell of its amount, so that a guess of 1 does not hide a bar
 * of 1. */
static int line_of(const struct track *track, int guess)
{
    int cells = fill_cells(track->race->guesses[guess].at, track->race->most,
                           track->canvas->columns - track->first);
    return cells > 0 ? track->first + cells : track->first - 1;
}

static int name_width(const struct track *track, int guess)
{
    return canvas_width(track->race->guesses[guess].words);
}

/* Returns the column after it. */
static int write_name(const struct track *track, int guess, int row, int column)
{
    const struct guess_mark *mark = &track->race->guesses[guess];
    return canvas_write(track->canvas, row, column, 0,
                        mark->nearest ? STYLE_GUESS : STYLE_GUESS_DIM, mark->words);
}

/* Where a name has room in the first row: left of its line, else right of it; -1: nowhere.  Before
 * `free` stand the lines and names of smaller guesses. */
static int beside_line(const struct track *track, int guess, int free)
{
    int line = line_of(track, guess), width = name_width(track, guess), next = guess + 1;
    int end = track->canvas->columns;
    if (line - 1 - width >= free)
        return line - 1 - width;
    while (next < track->race->count && line_of(track, next) == line)
        next++;
    if (next < track->race->count)
        end = line_of(track, next) - NAMES_APART;
    return free <= line + 1 + NAMES_APART && line + 2 + width <= end ? line + 2 : -1;
}

/* Returns the names that found no room there, a bit each. */
static unsigned names_above(const struct track *track)
{
    unsigned below = 0;
    for (int i = 0, free = 0; i < track->race->count && i < NAMES_MOST; i++) {
        int column = beside_line(track, i, free), after = line_of(track, i) + 1;
        int end = column < 0 ? after : write_name(track, i, 0, column);
        below |= column < 0 ? 1u << i : 0;
        after = (end > after ? end : after) + NAMES_APART;
        free = after > free ? after : free;
    }
    return below;
}

/* Each below its line, or aside as far as the names behind it need room; one that has none is left
 * out. */
static void names_below(const struct track *track, unsigned below)
{
    int free = 0, behind = 0, columns = track->canvas->columns;
    for (int i = 0; below >> i; i++)
        behind += below >> i & 1 ? name_width(track, i) + NAMES_APART : 0;
    for (int i = 0; below >> i; i++) {
        if (!(below >> i & 1))
            continue;
        int width = name_width(track, i), column = line_of(track, i);
        behind -= width + NAMES_APART;
        int last = columns - behind - width;
        column = column < last ? column : last;
        column = column > free ? column : free;
        if (column + width <= columns)
            free = write_name(track, i, track->canvas->rows - 1, column) + NAMES_APART;
    }
}

/* The nearest guess comes last: others may have the same column. */
static void draw_lines(const struct track *track, int rows)
{
    for (int nearest = 0; nearest < 2; nearest++)
        for (int i = 0; i < track->race->count; i++)
            for (int row = 0; row < rows && track->race->guesses[i].nearest == nearest; row++)
                canvas_write(track->canvas, row, line_of(track, i), 0,
                             nearest ? STYLE_GUESS : STYLE_GUESS_DIM, "│");
}

void race_draw(struct canvas *canvas, const void *what)
{
    const struct race *race = what;
    bool zero = race->count > 0 && race->guesses[0].at <= 0 && canvas->columns > 1;
    struct track track = {canvas, race, zero};
    int columns = canvas->columns - track.first, rows = canvas->rows;
    unsigned below = rows > 1 ? names_above(&track) : 0;
    if (rows >= ALWAYS_BELOW || (below && rows >= LEAST_BELOW)) {
        names_below(&track, below);
        rows--;
    }
    for (int row = rows > 1; row < rows; row++)
        fill_row(canvas, row, track.first, columns, fill_cells(race->now, race->most, columns),
                 race->fill);
    draw_lines(&track, rows);
}
