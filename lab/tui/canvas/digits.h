/* Digits for a screen that is presented. */
#ifndef LAB_TUI_CANVAS_DIGITS_H
#define LAB_TUI_CANVAS_DIGITS_H

#include "lab/tui/canvas/canvas.h"

#define DIGITS_AFAR_ROWS 10

/* From the top left, twice as high as large digits; where they have no room, as canvas_digits, and
 * ending in the same row.  Returns the column after. */
int canvas_digits_afar(struct canvas *canvas, enum style style, const char *number);

#endif
