/*
 * The one terminal: opened, shown canvases, put back.  There is one at a time, since crash handlers
 * must find it.
 */
#ifndef LAB_TUI_TERM_SCREEN_H
#define LAB_TUI_TERM_SCREEN_H

#include <stdbool.h>
#include <stddef.h>

#include "lab/tui/canvas/canvas.h"
#include "lab/tui/term/palette.h"
#include "sim/engine/error.h"

struct screen_options {
    bool ascii;    /* --ascii: do not ask the terminal */
    bool no_color; /* --no-color; a NO_COLOR that is not empty says the same */
    bool no_mouse; /* --no-mouse: the terminal keeps the mouse for itself */
};

enum screen_error {
    SCREEN_OPENED,
    SCREEN_NO_TERMINAL,  /* stdout is not a terminal */
    SCREEN_UNKNOWN_TERM, /* no description of TERM here */
    SCREEN_DUMB_TERM,    /* cannot place the cursor */
    SCREEN_CANNOT_OPEN,  /* the terminal's device, or no memory */
};

/* A UTF-8 LC_CTYPE, whatever the environment says (C, a locale that is not installed).  Returns
 * whether the environment's own locale was UTF-8.  screen_open calls it; programs without a screen
 * may. */
bool screen_set_locale(void);

/* Call after loop_open: signal handlers must stand before curses starts.  On an error nothing was
 * changed and the program says screen_error_text and leaves with status 2. */
enum screen_error screen_open(const struct screen_options *options);
void screen_error_text(enum screen_error error, enum language language, char *to, size_t bytes);

/* Puts the terminal back as it was, and drops keys that nobody read; may be called twice; also runs
 * at exit and, without curses, on a crash. */
void screen_close(void);

/* Whether canvases must be drawn in ASCII: asked for, or frames are not one cell wide here.  Other
 * signs that are not are replaced one by one when they are shown. */
bool screen_is_ascii(void);
bool screen_is_flat(void); /* There are no grey backgrounds, because it has at most 16 colors. */
/* Overrides the theme that the terminal's background suggests. It may be called before screen_open.
 */
void screen_set_theme(enum theme theme);
enum theme screen_theme(void); /* never THEME_AUTO */
bool screen_has_mouse(void);   /* the terminal was asked to report it */
void screen_size(int *rows, int *columns);

/* Shows what differs from the last canvas; a canvas of another size is cut or padded with blanks.
 */
void screen_show(const struct canvas *canvas);
void screen_redraw(void); /* Ctrl-L: the next screen_show sends everything */

/* For the loop. */
int screen_descriptor(
    void); /* of an own open of the terminal: non-blocking reads do not reach the shell */
int screen_read(char *to, size_t bytes); /* bytes typed, first those that came while the terminal
                                            was asked; 0: none now, -1: the terminal is gone */
bool screen_fit(void);                   /* takes over the terminal's size; whether it changed */
void screen_suspend(void);               /* before the process stops */
void screen_resume(void);                /* and after it; takes over the size */

#endif
