/* What host.c asks of a terminal.  Without an open screen nothing happens. */
#ifndef LAB_TUI_TERM_SCREEN_HOST_H
#define LAB_TUI_TERM_SCREEN_HOST_H

#include <stdbool.h>

void screen_copy(const char *text); /* OSC 52; a terminal that has none passes over it */
void screen_lend_mouse(bool lent);

#endif
