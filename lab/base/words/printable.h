/* Makes a user's text, such as a file name, safe to print and to paste into a shell. */
#ifndef LAB_BASE_WORDS_PRINTABLE_H
#define LAB_BASE_WORDS_PRINTABLE_H

#include "sim/engine/text.h"

/* Returns the size of the printable character at `at`, or 0 if there is none. */
size_t printable_bytes(const char *at);

/* Tests for a space or separator outside ASCII, such as a no-break space. */
bool is_unicode_space(uint32_t code);

/* Replaces each byte of a control character or of invalid UTF-8 with `?`, so that the text can
 * neither start a new line nor send escape sequences to a terminal.  Returns `text`. */
char *make_printable(char *text);

/* A printable copy, for %s.  It lives until the end of the statement, and may be truncated. */
#define PRINTABLE(string) (printable_copy(string).text)
struct printable {
    char text[4096];
};
struct printable printable_copy(const char *string);

/* Appends a word, quoted so that a shell parses it as the same word. Unprintable bytes are
 * written as $'\033'. */
void shell_word_append(struct text *text, const char *word);

#endif
