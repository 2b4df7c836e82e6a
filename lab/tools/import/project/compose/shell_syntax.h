/* Splits a shell script into simple commands with their redirections. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_SHELL_SYNTAX_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_SHELL_SYNTAX_H

#include <stdint.h>

#define SIMPLE_COMMAND_WORDS_MAX 256U

enum shell_operator {
    SHELL_OPERATOR_SEQUENCE, /* `;`, `&&`, a newline or the end of the script. */
    SHELL_OPERATOR_OR,
    SHELL_OPERATOR_PIPE,
    SHELL_OPERATOR_BACKGROUND
};

/* A group's opening or closing bracket is a command of one word. */
struct simple_command {
    char *words[SIMPLE_COMMAND_WORDS_MAX];
    uint32_t count;
    char *output_path, *input_path, *here_text; /* Each may be NULL. */
    bool appends;
    enum shell_operator next;
};

struct shell_cursor {
    const char *at;
    const char *next_line; /* Where the script continues after a here-document, or NULL. */
};

/* Frees the previous content of `command`, which starts zeroed, and reads the next command into it.
 * Returns false at the end of the script. */
bool simple_command_next(struct shell_cursor *cursor, struct simple_command *command);

#endif
