/* What ends a program that serves without a screen: a signal, or the end of its input. */
#ifndef LAB_TUI_TERM_UNATTENDED_H
#define LAB_TUI_TERM_UNATTENDED_H

#include <stdbool.h>

/* True for a terminal, a pipe or a socket.  The end of a file or of /dev/null only means that there
 * are no more commands. */
bool ends_with_input(void);

/* Catches SIGINT, SIGTERM and SIGHUP, and SIGPIPE if asked.  Returns a descriptor from which each
 * signal's number can be read as a byte; -1 if it cannot make one. */
int signals_open(bool with_sigpipe);
/* Without `restore` the signals do nothing from now on: the program is about to exit. */
void signals_close(int descriptor, bool restore);

#endif
