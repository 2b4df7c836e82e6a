/*
 * How wide a terminal draws the signs of frames and bars: asked, not guessed.
 */
#ifndef LAB_TUI_TERM_PROBE_H
#define LAB_TUI_TERM_PROBE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Prints each sign of grapheme_signs on the cursor's row, asks for the cursor (CPR), and wipes the
 * row; waits until the terminal has been silent for 100 ms.  *wide gets those that do not take one
 * cell, a bit each.  Returns false when the terminal does not say where its cursor is.
 * The terminal reads key by key without echo; `input` is non-blocking.  What was typed meanwhile is
 * kept: *count bytes of at most `bytes` in `typed`. */
bool probe_signs(int input, int output, uint64_t *wide, char *typed, size_t bytes, size_t *count);

#endif
