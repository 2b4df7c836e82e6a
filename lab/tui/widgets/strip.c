/* Phrases one behind the other: names along a way, a letter for each message or thread. */
#include "lab/tui/widgets/table.h"

#include <string.h>

#include "sim/engine/text.h"

#define COUNT_BYTES 32

struct pen {
    int row, column;
};

/* Blanks at the end of a phrase need no room. */
static int ink_of(const char *words)
{
    int width = canvas_width(words);
    for (size_t bytes = strlen(words); bytes > 0 && words[bytes - 1] == ' '; bytes--)
        width--;
    return width;
}

static struct pen place_of(struct pen pen, const char *words, int columns)
{
    return pen.column > 0 && pen.column + ink_of(words) > columns ? (struct pen){pen.row + 1, 0}
                                                                  : pen;
}

int strip_rows(const struct strip *strip, int columns)
{
    struct pen pen = {0, 0};
    for (int i = 0; i < strip->count; i++) {
        pen = place_of(pen, strip->phrases[i].words, columns);
        pen.column += canvas_width(strip->phrases[i].words);
    }
    return strip->count ? pen.row + 1 : 0;
}

/* " +1,200" when so many are drawn; "" when that is all. */
static const char *rest_of(char words[COUNT_BYTES], const struct strip *strip, int drawn)
{
    struct text text = {.at = words, .bytes = COUNT_BYTES};
    int64_t rest = strip->beyond + (strip->count - drawn) * strip->each;
    text_clear(&text);
    if (strip->each && rest > 0) {
        text_add(&text, " +");
        text_add_grouped(&text, (uint64_t)rest);
    }
    return words;
}

void strip_draw(struct canvas *canvas, const void *what)
{
    const struct strip *strip = what;
    bool all = strip->beyond <= 0 && strip_rows(strip, canvas->columns) <= canvas->rows;
    struct pen pen = {0, 0};
    char rest[COUNT_BYTES];
    int drawn = 0;
    for (; drawn < strip->count; drawn++) {
        const struct phrase *phrase = &strip->phrases[drawn];
        struct pen at = place_of(pen, phrase->words, canvas->columns);
        bool counts = !all && strip->each && at.row == canvas->rows - 1;
        int end = at.column + canvas_width(phrase->words);
        if (at.row >= canvas->rows ||
            (counts && end + (int)strlen(rest_of(rest, strip, drawn + 1)) > canvas->columns))
            break;
        canvas_write(canvas, at.row, at.column, 0, phrase->style, phrase->words);
        pen = (struct pen){at.row, end};
    }
    pen = place_of(pen, rest_of(rest, strip, drawn), canvas->columns);
    canvas_write(canvas, pen.row, pen.column, 0, STYLE_DIM, rest);
}

void shortened_draw(struct canvas *canvas, const void *what)
{
    const struct phrase *phrase = what;
    int end = canvas->columns - 4;
    if (canvas_width(phrase->words) <= canvas->columns || end < 1) {
        canvas_write(canvas, 0, 0, 0, phrase->style, phrase->words);
        return;
    }
    canvas_write(canvas, 0, 0, end, phrase->style, phrase->words);
    canvas_write(canvas, 0, end, 0, phrase->style, " ...");
}
