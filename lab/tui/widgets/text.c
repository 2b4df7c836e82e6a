/* Words: wrapped, one a row, in two columns, or with a rule behind them. */
#include "lab/tui/widgets/widgets.h"

#include <stdio.h>
#include <string.h>

#define GOES_ON_COLUMNS 6
#define WRAPS_FROM      10 /* columns */

struct writing {
    struct canvas *canvas;
    int row;
    enum style style;
    int column;
};

static void write_line(void *user, const char *line)
{
    struct writing *writing = user;
    canvas_write(writing->canvas, writing->row++, writing->column, 0, writing->style, line);
}

void text_draw(struct canvas *canvas, const void *what)
{
    const struct phrase *phrase = what;
    struct writing writing = {canvas, 0, phrase->style, 0};
    if (phrase->words)
        canvas_wrap(phrase->words, canvas->columns, write_line, &writing);
}

/* How many bytes of a line fit: all of it, or up to a blank; at least one character. */
static size_t bytes_that_fit(const char *line, int width)
{
    char part[600];
    snprintf(part, sizeof part, "%s", line);
    size_t length = strlen(part);
    while (canvas_width(part) > width) {
        char *blank = strrchr(part, ' ');
        if (!blank || blank == part)
            break;
        *blank = 0;
        length = (size_t)(blank - part);
    }
    return length;
}

int text_lines(struct canvas *canvas, int row, int column, const struct phrase *lines)
{
    int used = 0;
    for (const char *words = lines->words; *words;) {
        char line[600], part[600];
        size_t length = strcspn(words, "\n");
        snprintf(line, sizeof line, "%.*s", (int)length, words);
        words += length + (words[length] == '\n');
        const char *rest = line;
        do {
            int at = column + (rest == line ? 0 : GOES_ON_COLUMNS);
            size_t fits = bytes_that_fit(rest, canvas->columns - at);
            snprintf(part, sizeof part, "%.*s", (int)fits, rest);
            canvas_write(canvas, row + used++, at, 0, lines->style, part);
            rest += fits;
            rest += strspn(rest, " ");
        } while (*rest);
    }
    return used;
}

void heading_draw(struct canvas *canvas, const void *what)
{
    const struct phrase *phrase = what;
    int column =
        phrase->words ? canvas_write(canvas, 0, 0, 0, phrase->style, phrase->words) + 1 : 0;
    while (column < canvas->columns)
        column = canvas_write(canvas, 0, column, 0, STYLE_DIM, "─");
}

int lines_step(const struct lines *lines, const struct canvas *canvas)
{
    return canvas->rows >= 2 * lines->count - 1 ? 2 : 1;
}

void lines_draw(struct canvas *canvas, const void *what)
{
    const struct lines *lines = what;
    int step = lines_step(lines, canvas);
    for (int i = 0; i < lines->count; i++)
        if (lines->rows[i].words)
            canvas_write(canvas, i * step, 0, 0, lines->rows[i].style, lines->rows[i].words);
}

static int width_of(const struct phrase *phrase)
{
    return phrase->words ? canvas_width(phrase->words) : 0;
}

static int first_width(const struct pairs *pairs)
{
    int width = 0;
    for (int i = 0; i < pairs->count; i++)
        width = width_of(&pairs->rows[i].first) > width ? width_of(&pairs->rows[i].first) : width;
    return width;
}

int pairs_width(const struct pairs *pairs)
{
    int width = 0;
    for (int i = 0; i < pairs->count; i++)
        width = width_of(&pairs->rows[i].second) > width ? width_of(&pairs->rows[i].second) : width;
    return pairs->count ? first_width(pairs) + 1 + width : 0;
}

/* Words that are too long go on below; a pair is whole or not there, but for the first. */
void pairs_draw(struct canvas *canvas, const void *what)
{
    const struct pairs *pairs = what;
    int first = first_width(pairs), left = canvas->columns - pairs_width(pairs);
    int column = pairs->right && left > 0 ? left : 0;
    int room = canvas->columns - column - first - 1;
    for (int i = 0, row = 0, rows; i < pairs->count; i++, row += rows) {
        const struct pair *pair = &pairs->rows[i];
        struct writing writing = {canvas, row, pair->second.style, column + first + 1};
        bool wraps = width_of(&pair->second) > room && room >= WRAPS_FROM;
        rows = wraps ? canvas_wrap(pair->second.words, room, NULL, NULL) : 1;
        if (i > 0 && row + rows > canvas->rows)
            return;
        if (pair->first.words)
            canvas_write(canvas, row, column, 0, pair->first.style, pair->first.words);
        if (wraps)
            canvas_wrap(pair->second.words, room, write_line, &writing);
        else if (pair->second.words)
            write_line(&writing, pair->second.words);
        if (pair->first.words && pair->first.style == STYLE_ACTION)
            canvas_spot(canvas, row, column, rows, first + 1 + width_of(&pair->second),
                        spot_key(pair->first.words));
    }
}

/* In equal columns; one that is longer moves the others aside. */
void facts_draw(struct canvas *canvas, const void *what)
{
    const struct fact *facts = what;
    int widths[FACTS_MOST], behind = 0, free = 0;
    for (int i = 0; i < FACTS_MOST; i++) {
        widths[i] = canvas_width(facts[i].label) + 2 + width_of(&facts[i].value);
        behind += widths[i] + (i > 0) * 2;
    }
    for (int i = 0; i < FACTS_MOST; i++) {
        int column = i * (canvas->columns / FACTS_MOST), last = canvas->columns - behind;
        column = column < last ? column : last;
        column = column > free ? column : free;
        column = canvas_write(canvas, 0, column, 0, STYLE_DIM, facts[i].label) + 2;
        free = canvas_write(canvas, 0, column, 0, facts[i].value.style, facts[i].value.words) + 2;
        behind -= widths[i] + 2;
    }
}
