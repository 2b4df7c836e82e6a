/* Collects lines until they form a whole command, so that no part of it runs early. */
#ifndef LAB_SESSION_LANGUAGE_SHELL_READER_H
#define LAB_SESSION_LANGUAGE_SHELL_READER_H

#include "lab/session/language/language.h"

#define HERE_DOCUMENT_BYTES 8001

struct words;
struct shell;

struct shell_reader {
    char command[COMMAND_BYTES]; /* The lines so far, joined into one and without comments. */
    const struct words *refusal; /* Why none of the command may run, or NULL. */
    bool is_incomplete;

    char quote;          /* The open quote, or 0. */
    unsigned depth;      /* The open loops, conditionals and groups. */
    bool has_program;    /* The next word is an argument, so it cannot be a keyword. */
    bool needs_command;  /* The text ends with &&, || or |. */
    bool is_lab_command; /* Its quotes and keywords do not follow the shell's rules. */

    char documents[HERE_DOCUMENT_BYTES]; /* The here-documents, each ending with a NUL. */
    uint32_t document_start, document_count;
    char delimiter[NAME_BYTES]; /* It ends the open here-document. */
    bool is_in_document, is_literal, strips_tabs;
};

/* Adds a line, and returns true once shell->reader holds a whole command. */
bool shell_read_line(struct shell *shell, const char *line);
/* Returns the text for a word of the command such as `<<EOF`, or NULL if there is none. */
const char *shell_find_here_document(const struct shell *shell, const char *word);

#endif
