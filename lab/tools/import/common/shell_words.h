/* Reads the words of a shell script or of a single command line. */
#ifndef LAB_TOOLS_IMPORT_COMMON_SHELL_WORDS_H
#define LAB_TOOLS_IMPORT_COMMON_SHELL_WORDS_H

#include <stddef.h>

enum shell_source {
    /* Parentheses and command substitutions are text, and pasted spaces separate words. */
    SHELL_SOURCE_COMMAND_LINE,
    /* A command substitution becomes the placeholder `$_`, because its output is unknown. */
    SHELL_SOURCE_SCRIPT
};

/* Returns the length of the blank at `at`, or 0. */
size_t shell_separator_bytes(const char *at, enum shell_source source);
/* Skips blanks and line continuations. */
const char *shell_skip_blanks(const char *at, enum shell_source source);
/* Returns the word at `*start` without its quotes and escapes, and advances. The caller frees it.
 */
char *shell_word_read(const char **start, enum shell_source source);
/* Returns the length of the command substitution at `at`, or 0. */
size_t shell_substitution_bytes(const char *at);

#endif
