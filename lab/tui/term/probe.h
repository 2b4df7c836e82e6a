/*
 * Asks the terminal how wide it draws box glyphs, and for its background color.
 */
#ifndef LAB_TUI_TERM_PROBE_H
#define LAB_TUI_TERM_PROBE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct probe {
    bool asks_color;
    char color[32]; /* The background as the terminal reports it (OSC 11), or "". */
    uint64_t wide;  /* A bit for each of grapheme_signs that does not take one cell. */
    char *typed;    /* The caller's buffer for what is typed meanwhile. */
    size_t typed_bytes, typed_count;
};

/* Prints each of grapheme_signs on the cursor's row, asks for the cursor's position (CPR), and
 * erases the row. It gives up after 100 ms of silence, and returns false if no position came.
 * The terminal must be in cbreak mode without echo, and `input` must be non-blocking. */
bool probe_terminal(int input, int output, struct probe *probe);

#endif
