/* Draws cells with ncurses, and allocates a color pair for each combination that is used. */
#ifndef LAB_TUI_TERM_COLOR_PAIRS_H
#define LAB_TUI_TERM_COLOR_PAIRS_H

#include "lab/tui/term/palette.h"

/* Frees all pairs, so everything must be drawn again. The screen must be open. */
void color_pairs_reset(struct palette palette);
/* `wide` has a bit for each of grapheme_signs that must be replaced. */
void color_pairs_draw(int row, int column, const struct cell *cell, uint64_t wide);

#endif
