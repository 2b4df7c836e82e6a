/*
 * Explains errors that come from pasting: invisible characters, color codes and Markdown fences.
 *
 * These functions look only at input that has already failed, so they never reject anything.  They
 * replace the error's message and column, and leave it alone if they find nothing.
 */
#ifndef LAB_SESSION_LANGUAGE_PASTED_H
#define LAB_SESSION_LANGUAGE_PASTED_H

#include "sim/sim.h"

/* In commands, comments are ignored and a no-break space separates words.  In a Markdown file, a
 * fence is wrong only on the first line. */
enum pasted_syntax {
    PASTED_WORLD,    /* A world file, or a typed command. */
    PASTED_COMMANDS, /* Commands inside a Markdown file. */
    PASTED_MARKDOWN  /* The headings and front matter of that file. */
};

/* Examines the line of `source` that the error is about.  `command` is the one that failed, or NULL
 * if the error has its own line and column.  Returns whether it replaced the error. */
bool diagnose_paste_error_in_line(struct error *error, const struct command *command,
                                  const char *source, enum pasted_syntax syntax);

/* Examines the words that the error quotes, for input that has no line. */
bool diagnose_paste_error_in_arguments(struct error *error);

/* Returns the first special space or invisible character outside ASCII, or NULL.  It sets the error
 * to name that character. */
const char *pasted_find_invisible(struct error *error, const char *text, size_t bytes);

#endif
