/* The colors of each style, shared by the terminal and the web page. */
#ifndef LAB_TUI_TERM_PALETTE_H
#define LAB_TUI_TERM_PALETTE_H

#include "lab/tui/canvas/canvas.h"

enum theme { THEME_AUTO, THEME_DARK, THEME_LIGHT };

struct palette {
    enum theme theme; /* THEME_AUTO is drawn as dark. */
    int colors;       /* 256, 16, 8 or 0 */
};

#define DEFAULT_COLOR (-1) /* the terminal's own foreground or background */

struct pen {
    short foreground, background;
    bool bold, reverse;
};

struct pen palette_pen(struct palette palette, const struct cell *cell);
/* Without colors, a waiting dot needs another shape than a healthy one. */
const char *palette_glyph(struct palette palette, const struct cell *cell);

/* Each returns THEME_AUTO if its text names no theme. The text may be NULL. */
enum theme theme_named(const char *name);         /* "dark" or "light" */
enum theme theme_of_color(const char *report);    /* "rgb:ffff/ffff/ffff", from OSC 11 */
enum theme theme_of_colorfgbg(const char *value); /* "0;15" */

#endif
