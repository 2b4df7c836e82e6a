/* Maps styles to terminal colors and detects the terminal's theme. See palette.h. */
#include "lab/tui/term/palette.h"

#include <stdlib.h>
#include <string.h>

enum { GREY = 8, WHITE = 7, BRIGHT = 8 }; /* Values in the 16-color palette. */

static const struct color {
    short dark, light, ansi;
    enum { NORMAL, BOLD, BOLD_WITHOUT_COLOR } weight;
} colors[STYLE_COUNT] = {
    [STYLE_TEXT] = {252, 236, DEFAULT_COLOR, NORMAL},
    [STYLE_STRONG] = {231, 232, DEFAULT_COLOR, BOLD},
    [STYLE_MUTED] = {247, 241, WHITE, NORMAL},
    [STYLE_YOU] = {141, 91, 13, BOLD_WITHOUT_COLOR},
    [STYLE_FLOW] = {80, 25, 14, NORMAL},
    [STYLE_GOOD] = {114, 22, 10, NORMAL},
    [STYLE_WARN] = {215, 130, 11, NORMAL},
    [STYLE_BAD] = {203, 160, 9, BOLD_WITHOUT_COLOR},
    [STYLE_CODE] = {152, 23, 6, NORMAL},
    [STYLE_LINE] = {240, 248, GREY, NORMAL},
    [STYLE_RAISED] = {237, 253, GREY, NORMAL},
    [STYLE_GRID] = {236, 254, GREY, NORMAL},
    [STYLE_FLOW_SOFT] = {66, 67, 6, NORMAL},
    [STYLE_WARN_SOFT] = {179, 172, 3, NORMAL},
    [STYLE_BAD_SOFT] = {131, 167, 1, NORMAL},
    [STYLE_BASE] = {233, 231, DEFAULT_COLOR, NORMAL},
    [STYLE_BAND] = {234, 255, DEFAULT_COLOR, NORMAL},
    [STYLE_SURFACE] = {235, 255, DEFAULT_COLOR, NORMAL},
};

static struct pen pen_of_256(bool light, const struct cell *cell)
{
    const struct color *foreground = &colors[cell->style], *background = &colors[cell->background];
    struct pen pen = {.foreground = (short)(light ? foreground->light : foreground->dark),
                      .background = (short)(light ? background->light : background->dark)};
    if (cell->style == STYLE_MUTED && cell->width != 1) /* Hangul has thinner strokes. */
        pen.foreground = light ? 239 : 250;
    if (light && cell->style == STYLE_WARN && cell->background != STYLE_BASE)
        pen.foreground = 94; /* The usual amber has too little contrast on grey. */
    return pen;
}

/* The terminal keeps its own background, so a colored fill becomes reverse video. */
static struct pen flat_pen(struct palette palette, const struct cell *cell)
{
    bool filled = cell->background != STYLE_BASE && cell->background != STYLE_BAND &&
                  cell->background != STYLE_SURFACE;
    short color = colors[filled ? cell->background : cell->style].ansi;
    if (palette.theme == THEME_LIGHT && color > GREY) /* Bright colors vanish on white. */
        color -= BRIGHT;
    else if (palette.theme == THEME_LIGHT && color == WHITE)
        color = GREY;
    if (palette.colors == 0 || (palette.colors < 16 && color == GREY))
        color = DEFAULT_COLOR;
    else if (palette.colors < 16 && color > GREY)
        color -= BRIGHT;
    return (struct pen){.foreground = color, .background = DEFAULT_COLOR, .reverse = filled};
}

struct pen palette_pen(struct palette palette, const struct cell *cell)
{
    const struct color *color = &colors[cell->style];
    struct pen pen = palette.colors == 256 ? pen_of_256(palette.theme == THEME_LIGHT, cell)
                                           : flat_pen(palette, cell);
    pen.bold = cell->bold || color->weight == BOLD ||
               (!palette.colors && color->weight == BOLD_WITHOUT_COLOR);
    return pen;
}

const char *palette_glyph(struct palette palette, const struct cell *cell)
{
    bool waiting_dot = cell->style == STYLE_WARN && strcmp(cell->bytes, "●") == 0;
    return waiting_dot && !palette.colors ? "▒" : cell->bytes;
}

enum theme theme_named(const char *name)
{
    if (name && strcmp(name, "dark") == 0)
        return THEME_DARK;
    return name && strcmp(name, "light") == 0 ? THEME_LIGHT : THEME_AUTO;
}

enum theme theme_of_color(const char *report)
{
    static const unsigned long luma_weights[] = {299, 587, 114};
    const char *next = report && strncmp(report, "rgb", 3) == 0 ? strchr(report, ':') : NULL;
    unsigned long luma = 0;
    for (int i = 0; i < 3; i++) {
        size_t digits = next && *next ? strspn(++next, "0123456789abcdefABCDEF") : 0;
        if (digits < 1 || digits > 4)
            return THEME_AUTO;
        luma += luma_weights[i] * strtoul(next, NULL, 16) / ((1UL << 4 * digits) - 1);
        next += digits;
    }
    return luma > 500 ? THEME_LIGHT : THEME_DARK;
}

enum theme theme_of_colorfgbg(const char *value)
{
    const char *background = value ? strrchr(value, ';') : NULL;
    if (!background || background[1] < '0' || background[1] > '9')
        return THEME_AUTO;
    long color = strtol(background + 1, NULL, 10);
    return color == WHITE || (color > GREY && color < 16) ? THEME_LIGHT : THEME_DARK;
}
