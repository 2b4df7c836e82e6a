/* The terminal functions that host.c uses. They do nothing if no screen is open. */
#ifndef LAB_TUI_TERM_SCREEN_HOST_H
#define LAB_TUI_TERM_SCREEN_HOST_H

void screen_copy(const char *text); /* Uses OSC 52, which some terminals ignore. */
void screen_lend_mouse(bool lent);

#endif
