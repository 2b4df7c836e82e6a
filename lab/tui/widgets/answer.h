/* The answer on a screen that is presented. */
#ifndef LAB_TUI_WIDGETS_ANSWER_H
#define LAB_TUI_WIDGETS_ANSWER_H

#include "lab/tui/canvas/digits.h"

/* As answer_draw, in DIGITS_AFAR_ROWS rows. */
void answer_afar_draw(struct canvas *canvas, const void *what);

#endif
