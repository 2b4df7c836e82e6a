/* Bars of several pieces, lanes of them, a bell. */
#include "lab/tui/widgets/lanes.h"

#define APART      2  /* blank cells between two columns of words */
#define BAND_LEAST 10 /* columns of a lane's band */
#define LANE_ROWS  3  /* of a lane's band at most */

static int least_of(int a, int b)
{
    return a < b ? a : b;
}

static int most_of(int a, int b)
{
    return a > b ? a : b;
}

static int width_of(const char *words)
{
    return words ? canvas_width(words) : 0;
}

/* Draws a widget into a part of the canvas. */
static void within(struct canvas *canvas, int row, int column, int rows, int columns,
                   void (*draw)(struct canvas *canvas, const void *what), const void *what)
{
    struct canvas part;
    if (rows < 1 || columns < 1 || !canvas_init(&part, rows, columns))
        return;
    part.ascii = canvas->ascii;
    part.large = canvas->large;
    draw(&part, what);
    canvas_paste(canvas, row, column, &part);
    canvas_release(&part);
}

/* --- a band ---------------------------------------------------------------------------------- */

static enum style piece_style(const struct piece *piece)
{
    return piece->fill == FILL_NOTHING ? STYLE_DIM : fill_style(piece->fill);
}

/* Each under its piece, or aside as far as the others need room. */
static void band_words(struct canvas *canvas, const struct band *band)
{
    int free = 0, behind = 0;
    int64_t sum = 0;
    for (int i = 0; i < band->count; i++)
        behind += band->pieces[i].words ? width_of(band->pieces[i].words) + APART : 0;
    for (int i = 0; i < band->count; sum += band->pieces[i++].amount) {
        const struct piece *piece = &band->pieces[i];
        if (!piece->words)
            continue;
        int column = fill_cells(sum, band->most, canvas->columns);
        column = most_of(free, least_of(column, canvas->columns - behind + APART));
        behind -= width_of(piece->words) + APART;
        if (column + width_of(piece->words) <= canvas->columns)
            free = canvas_write(canvas, canvas->rows - 1, column, 0, piece_style(piece),
                                piece->words) +
                   APART;
    }
}

static void band_row(struct canvas *canvas, int row, const struct band *band)
{
    int64_t sum = 0;
    fill_row(canvas, row, 0, canvas->columns, 0, FILL_OVER);
    for (int i = 0, from = 0; i < band->count; i++) {
        const struct piece *piece = &band->pieces[i];
        sum += piece->amount;
        int end = fill_cells(sum, band->most, canvas->columns);
        if (piece->fill != FILL_NOTHING)
            fill_row(canvas, row, from, end - from, end - from, piece->fill);
        from = end;
    }
    bool apart = band->step > 0 && band->most / band->step * APART <= canvas->columns;
    for (sum = band->step; apart && sum < band->most; sum += band->step)
        canvas_write(canvas, row, fill_cells(sum, band->most, canvas->columns) - 1, 0, STYLE_PLAIN,
                     " ");
}

void band_draw(struct canvas *canvas, const void *what)
{
    const struct band *band = what;
    bool words = false;
    for (int i = 0; i < band->count && canvas->rows > 1; i++)
        words = words || band->pieces[i].words;
    for (int row = 0; row < canvas->rows - words; row++)
        band_row(canvas, row, band);
    if (words)
        band_words(canvas, band);
}

/* --- lanes ------------------------------------------------------------------------------------ */

struct lane_columns {
    int label, band, words, remark; /* where each begins */
};

/* The bands take what the words leave; remarks are cut before a band gets too short. */
static struct lane_columns lanes_share(const struct lanes *lanes, int columns)
{
    int label = 0, words = lanes->words_columns, remark = width_of(lanes->over_remarks);
    for (int i = 0; i < lanes->count; i++) {
        label = most_of(label, width_of(lanes->rows[i].label.words));
        words = most_of(words, width_of(lanes->rows[i].words.words));
        remark = most_of(remark, width_of(lanes->rows[i].remark.words));
    }
    struct lane_columns at = {.label = lanes->chosen ? APART : 0};
    at.band = at.label + (label ? label + 1 : 0);
    int room = columns - at.band - (words ? words + 1 : 0);
    int band = most_of(room - (remark ? remark + APART : 0), least_of(room, BAND_LEAST));
    at.words = at.band + most_of(band, 0) + 1;
    at.remark = at.words + words + APART;
    return at;
}

static void write_phrase(struct canvas *canvas, int row, int column, const struct phrase *phrase)
{
    if (phrase->words)
        canvas_write(canvas, row, column, 0, phrase->style, phrase->words);
}

void lanes_draw(struct canvas *canvas, const void *what)
{
    const struct lanes *lanes = what;
    const struct lane_columns at = lanes_share(lanes, canvas->columns);
    int head = lanes->heading && (canvas->rows > lanes->count || lanes->chosen);
    struct window window = window_around(lanes->count, canvas->rows - head, lanes->chosen - 1);
    int step = least_of((canvas->rows - head + 1) / most_of(lanes->count, 1), LANE_ROWS + 1);
    step = most_of(step, 1);
    if (head) {
        int end = canvas_write(canvas, 0, at.label, 0, STYLE_STRONG, lanes->heading);
        if (lanes->over_remarks && end < at.remark)
            canvas_write(canvas, 0, at.remark, 0, STYLE_DIM, lanes->over_remarks);
    }
    for (int i = 0; i < window.count; i++) {
        const struct lane *lane = &lanes->rows[window.first + i];
        int row = head + i * step;
        if (window.first + i + 1 == lanes->chosen)
            canvas_write(canvas, row, 0, 0, STYLE_ACTION, ">");
        write_phrase(canvas, row, at.label, &lane->label);
        within(canvas, row, at.band, most_of(step - 1, 1), at.words - 1 - at.band, band_draw,
               &lane->band);
        write_phrase(canvas, row, at.words, &lane->words);
        write_phrase(canvas, row, at.remark, &lane->remark);
    }
    window.first += lanes->before;
    window_rest_draw(canvas, head + window.count, window,
                     lanes->before + lanes->count + lanes->after);
}

/* --- a bell ----------------------------------------------------------------------------------- */
