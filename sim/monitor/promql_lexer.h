/* Reading the words of an expression piece by piece: for promql_parser.c. */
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
/* Passes over blanks. */
const char *reader_here(struct reader *reader);
/* A word's letters, digits and _; 0: none stands there. */
size_t word_length(const char *at);
/* Keywords and aggregations may be written in capitals. */
bool word_is(const char *at, size_t length, const char *word);
/* What stands here, for an error: a word, a number, or one sign. */
struct piece reader_piece(struct reader *reader);

/* Go on behind it, if it stands here. */
bool reader_take_sign(struct reader *reader, char sign);
bool reader_take_word(struct reader *reader, const char *word);
/* The same; else with the error. */
bool reader_need_sign(struct reader *reader, char sign);

/* Prometheus knows what stands here, and it is not built. */
bool reader_knows(struct reader *reader);
/* These give 0, which is no node. */
uint16_t reader_fail(struct reader *reader, const struct error_code *id, struct piece piece,
                     const char *second);
uint16_t reader_fail_here(struct reader *reader, const struct error_code *id, const char *second);

#endif
