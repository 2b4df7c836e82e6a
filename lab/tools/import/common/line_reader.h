/* Splits a line of a configuration file into words. Each format supplies its own grammar. */
#ifndef LAB_TOOLS_IMPORT_COMMON_LINE_READER_H
#define LAB_TOOLS_IMPORT_COMMON_LINE_READER_H

#include "lab/base/errors.h"
#include "sim/sim.h"

struct line_reader {
    struct command *command;
    const char *at, *end;
    uint32_t column; /* The column of `at`, in characters from 1. */
    bool full;
};

struct line_grammar {
    bool (*is_blank)(char c);
    bool (*is_comment)(const struct line_reader *reader); /* Whether a comment starts at `at`. */
    /* Appends the bytes of one word and advances past it. On failure, returns false and sets the
     * error with its column. */
    bool (*read_word)(struct line_reader *reader, struct error *error);
};

/* Returns the byte at this offset from the current position, or NUL past the end. */
char line_peek(const struct line_reader *reader, ptrdiff_t ahead);
void line_step(struct line_reader *reader, unsigned bytes);
/* Appends a byte to the current word. A control character becomes `?`. */
void line_put(struct line_reader *reader, char c);

/* Splits a line into words. `count` is 0 for an empty line or a comment. On failure, returns
 * false and sets the error with its position. After ERROR_LINE_TOO_LONG, the words that fit are
 * still available. */
bool line_split(struct command *command, const char *line, size_t bytes, uint32_t line_number,
                const struct line_grammar *grammar, struct error *error);

/* Sets the error and returns false. */
bool line_set_error(struct error *error, const struct error_code *id, uint32_t column,
                    const char *a, const char *b);
bool line_too_long(struct error *error);

#endif
