/* Splits a line at `&&` into its commands. */
#ifndef LAB_SESSION_LANGUAGE_CHAIN_H
#define LAB_SESSION_LANGUAGE_CHAIN_H

#include "sim/engine/command.h"

/* Start with `struct command_chain chain = {.line = command}`. */
struct command_chain {
    const struct command *line;
    unsigned first, end;    /* The range of the last command's own words. */
    unsigned next;          /* The first word of the next command. */
    unsigned variant, time; /* The index + 1 of the `NAME:` and the `at` in effect, or 0. */
};

/* Reads the next command, and returns false after the last.  A command without a variant or a time
 * inherits them, so `a: at 5s kill x && kill y` kills both at 5 s in the variant `a`.  `variant`
 * takes the rest of the line.  The words keep their columns.  If a command is missing next to an
 * `&&`, the result has that word in its place. */
bool command_chain_next(struct command_chain *chain, struct command *command);
/* Converts the index of a word in the last command to its index in the line.  An inherited word
 * maps to the command's first own word. */
unsigned command_chain_word(const struct command_chain *chain, const struct command *command,
                            unsigned word);

/* Returns whether the word has the form `NAME:`. */
bool is_variant_prefix(const char *word);

#endif
