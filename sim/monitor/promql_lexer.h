/* The PromQL tokenizer, used by promql_parser.c. */
#ifndef SIM_MONITOR_PROMQL_LEXER_H
#define SIM_MONITOR_PROMQL_LEXER_H

#include "sim/monitor/promql_ast.h"

struct reader {
    struct expression *expression;
    struct error *error;
    uint32_t at;
    unsigned depth;
};

static inline bool is_letter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}
/* Skips whitespace and returns the current position. */
const char *reader_peek(struct reader *reader);
/* Returns the length of the identifier at `at` (letters, digits and _), or 0 if there is none. */
size_t word_length(const char *at);
/* Compares case-insensitively, because keywords and aggregations may be uppercase. */
bool word_is(const char *at, size_t length, const char *word);
/* Returns the current token for an error message: a word, a number or a single character. */
struct source_span reader_token_span(struct reader *reader);

/* These consume the given token if it is next. */
bool reader_accept_char(struct reader *reader, char c);
bool reader_accept_word(struct reader *reader, const char *word);
/* Like reader_accept_char, but sets the error if the character is not next. */
bool reader_expect_char(struct reader *reader, char c);

/* Returns whether the next token is valid PromQL that is not supported here. */
bool reader_at_unsupported_syntax(struct reader *reader);
/* These set the error and return 0, which means no node. */
uint16_t reader_fail(struct reader *reader, const struct error_code *id, struct source_span span,
                     const char *detail);
uint16_t reader_fail_here(struct reader *reader, const struct error_code *id, const char *detail);

#endif
