/*
 * A line of a configuration file as words: what all grammars share.
 */
#ifndef LAB_IMPORT_COMMON_LINE_READER_H
#define LAB_IMPORT_COMMON_LINE_READER_H

#include "lab/base/errors.h"
#include "sim/sim.h"

struct line_reader {
    struct command *command;
    const char *at, *end;
    uint32_t column; /* of `at`, in characters from 1 */
    bool full;
};

struct line_grammar {
    bool (*is_blank)(char c);
    bool (*is_comment)(const struct line_reader *reader); /* from `at` on */
    /* Puts the bytes of one word and stands behind it; false with the error and its column. */
    bool (*word)(struct line_reader *reader, struct error *error);
};

/* The byte so far ahead; NUL behind the end. */
char line_peek(const struct line_reader *reader, ptrdiff_t ahead);
void line_step(struct line_reader *reader, unsigned bytes);
/* Adds a byte to the present word; a control character becomes `?`. */
void line_put(struct line_reader *reader, char c);

/* Splits a line; count is 0 for an empty one and a comment.  False with the error and its place:
 * with ERROR_LINE_TOO_LONG the words that found room are there. */
bool line_split(struct command *command, const char *line, size_t bytes, uint32_t line_number,
                const struct line_grammar *grammar, struct error *error);

/* Fills in the error; returns false. */
bool line_wrong(struct error *error, const struct error_code *id, uint32_t column, const char *a,
                const char *b);
bool line_too_long(struct error *error);

#endif
