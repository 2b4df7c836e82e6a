/* The PromQL tokenizer, used by promql_parser.c. */
#ifndef SIM_MONITOR_PROMQL_LEXER_H
#define SIM_MONITOR_PROMQL_LEXER_H

#include "sim/monitor/promql_ast.h"

struct reader {
    struct expression *to;
    struct error *error;
    uint32_t at;
    unsigned depth;
};

static inline bool is_letter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}
/* Skips whitespace and returns the current position. */
const char *reader_here(struct reader *reader);
/* Returns the length of the identifier at `at` (letters, digits and _), or 0 if there is none. */
size_t word_length(const char *at);
/* Compares case-insensitively, because keywords and aggregations may be uppercase. */
bool word_is(const char *at, size_t length, const char *word);
/* Returns the current token for an error message: a word, a number or a single character. */
struct piece reader_piece(struct reader *reader);

/* These consume the given token if it is next. */
bool reader_take_sign(struct reader *reader, char sign);
bool reader_take_word(struct reader *reader, const char *word);
/* Like reader_take_sign, but sets the error if the character is not next. */
bool reader_need_sign(struct reader *reader, char sign);

/* Returns whether the next token is valid PromQL that is not supported here. */
bool reader_at_unsupported_syntax(struct reader *reader);
/* These set the error and return 0, which means no node. */
uint16_t reader_fail(struct reader *reader, const struct error_code *id, struct piece piece,
                     const char *second);
uint16_t reader_fail_here(struct reader *reader, const struct error_code *id, const char *second);

#endif
