/* Color pairs of ncurses. See color_pairs.h. */
#include "lab/tui/term/color_pairs.h"

#include <curses.h>
#include <unistr.h>

#include "lab/tui/canvas/grapheme.h"

#define MAX_PAIRS 256

static struct {
    struct palette palette;
    struct pen pairs[MAX_PAIRS];
    short count;
} pens;

/* Pair 0 is text on the screen's background, so erased cells have the right color, too. */
void color_pairs_reset(struct palette palette)
{
    pens.palette = palette;
    pens.pairs[0] = palette_pen(palette, &(struct cell){.width = 1, .background = STYLE_BASE});
    pens.count = 1;
    if (palette.colors)
        assume_default_colors(pens.pairs[0].foreground, pens.pairs[0].background);
}

static short pair_of(struct pen pen)
{
    for (short i = 0; i < pens.count; i++)
        if (pens.pairs[i].foreground == pen.foreground &&
            pens.pairs[i].background == pen.background)
            return i;
    if (pens.count == MAX_PAIRS || init_pair(pens.count, pen.foreground, pen.background) != OK)
        return 0;
    pens.pairs[pens.count] = pen;
    return pens.count++;
}

void color_pairs_draw(int row, int column, const struct cell *cell, uint64_t wide)
{
    wchar_t text[CCHARW_MAX + 1];
    size_t length = 0;
    const uint8_t *next = (const uint8_t *)grapheme_narrow(palette_glyph(pens.palette, cell), wide);
    while (*next && length < CCHARW_MAX) {
        ucs4_t code_point;
        next += u8_strmbtouc(&code_point, next);
        text[length++] = (wchar_t)code_point;
    }
    text[length] = L'\0';
    cchar_t glyph;
    struct pen pen = palette_pen(pens.palette, cell);
    setcchar(&glyph, text, (pen.bold ? A_BOLD : 0) | (pen.reverse ? A_REVERSE : 0), pair_of(pen),
             NULL);
    mvadd_wch(row, column, &glyph);
}
