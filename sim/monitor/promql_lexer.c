/* Splits a PromQL expression into tokens. */
#include "sim/engine/ascii.h"
#include "sim/monitor/promql_lexer.h"

const char *reader_peek(struct reader *reader)
{
    const char *source = reader->expression->source;
    while (source[reader->at] == ' ' || source[reader->at] == '\t' || source[reader->at] == '\n')
        reader->at++;
    return source + reader->at;
}

size_t word_length(const char *at)
{
    size_t n = 0;
    while (is_letter(at[n]) || (n > 0 && ascii_is_digit(at[n])))
        n++;
    return n;
}

struct source_span reader_token_span(struct reader *reader)
{
    const char *at = reader_peek(reader);
    size_t n = 0;
    while (is_letter(at[n]) || ascii_is_digit(at[n]) || at[n] == '.')
        n++;
    if (n == 0 && at[0])
        for (n = 1; ((unsigned char)at[n] & 0xc0) == 0x80;)
            n++;
    return (struct source_span){(uint16_t)reader->at, (uint16_t)n};
}

bool reader_accept_char(struct reader *reader, char c)
{
    if (*reader_peek(reader) != c)
        return false;
    reader->at++;
    return true;
}

bool word_is(const char *at, size_t length, const char *word)
{
    for (size_t i = 0; i < length; i++)
        if (!word[i] || (char)(at[i] | 0x20) != word[i])
            return false;
    return !word[length];
}

bool reader_accept_word(struct reader *reader, const char *word)
{
    const char *at = reader_peek(reader);
    size_t length = word_length(at);
    if (length == 0 || !word_is(at, length, word))
        return false;
    reader->at += (uint32_t)length;
    return true;
}

uint16_t reader_fail(struct reader *reader, const struct error_code *id, struct source_span span,
                     const char *detail)
{
    expression_fail(reader->expression, id, span, detail, reader->error);
    return 0;
}

uint16_t reader_fail_here(struct reader *reader, const struct error_code *id, const char *detail)
{
    return reader_fail(reader, id, reader_token_span(reader), detail);
}

bool reader_at_unsupported_syntax(struct reader *reader)
{
    static const char *const keywords[] = {"without", "atan2"};
    const char *at = reader_peek(reader);
    for (size_t i = 0; i < sizeof keywords / sizeof *keywords; i++)
        if (word_length(at) && word_is(at, word_length(at), keywords[i]))
            return true;
    return at[0] && strchr("@%^", at[0]);
}

bool reader_expect_char(struct reader *reader, char c)
{
    if (reader_accept_char(reader, c))
        return true;
    const char expected[] = {c, 0};
    reader_fail_here(reader,
                     reader_at_unsupported_syntax(reader) ? ERROR_PROMQL_NOT_BUILT
                     : *reader_peek(reader)               ? ERROR_PROMQL_SIGN
                                                          : ERROR_PROMQL_OPEN,
                     expected);
    return false;
}
