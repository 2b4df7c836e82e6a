/*
 * What a person sees as one sign, as a terminal can show it.
 */
#ifndef LAB_TUI_CANVAS_GRAPHEME_H
#define LAB_TUI_CANVAS_GRAPHEME_H

#include <stdint.h>

enum { GRAPHEME_BYTES = 24 };

struct grapheme {
    char bytes[GRAPHEME_BYTES]; /* UTF-8, composed (NFC), the rest zero */
    uint8_t width;              /* cells: 1, 2; 0: nothing to draw */
};

/* Takes the next one off a NUL-ended text that is not empty and returns what follows it.  What
 * terminals disagree about or obey never comes out: control signs, invalid bytes and joined emoji
 * become "?", line ends and tabs a blank; signs without a picture (joiners, direction marks,
 * variation selectors) are dropped. */
const char *grapheme_next(const char *text, struct grapheme *grapheme);

/* The signs of frames, large digits and bars, which some terminals draw two cells wide, and what
 * stands for each there.  Frames and digits are made of the first ones. */
enum { GRAPHEME_SIGNS = 59, GRAPHEME_FRAME_SIGNS = 14 };
struct grapheme_sign {
    char sign[4], ascii[2];
};
extern const struct grapheme_sign grapheme_signs[GRAPHEME_SIGNS];

/* The same sign for terminals that draw those of frames two cells wide; the width stays. */
void grapheme_to_ascii(struct grapheme *grapheme);
/* What a terminal gets for a sign: `wide` has a bit for each of the table that is wide there. */
const char *grapheme_narrow(const char *sign, uint64_t wide);

/* Where a number that begins here ends, 42,298  1.1  00:30; `text` itself: none begins here. */
const char *grapheme_number_end(const char *text);

#endif
