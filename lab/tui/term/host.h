/*
 * Abstracts the environment in which the program runs: a terminal, or a browser page, which has its
 * own host.c.
 */
#ifndef LAB_TUI_TERM_HOST_H
#define LAB_TUI_TERM_HOST_H

#include "sim/engine/language.h"

bool host_is_page(void);
void host_link(const char *url);    /* Sets the page's URL. */
void host_copy(const char *text);   /* Copies to the clipboard, if the host allows it. */
void host_mouse(bool is_selecting); /* Leaves the mouse to the terminal, for selecting text. */
void host_file_written(const char *path); /* The page offers the closed file as a download. */
void host_unsaved(bool unsaved);          /* Makes the page ask before its tab is closed. */
/* Lets the page choose a font that fits `min_columns` and switch to the same language. */
void host_screen(int min_columns, enum language language);
/* Sends a frame's description to the page. Output printed between the two calls is the frame's
 * text. */
void host_state_begin(void);
void host_state(const char *json);

#endif
