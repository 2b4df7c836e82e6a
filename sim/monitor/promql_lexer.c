/* Splits a PromQL expression into tokens. */
#include "sim/engine/ascii.h"
#include "sim/monitor/promql_lexer.h"

const char *reader_here(struct reader *reader)
{
    const char *words = reader->to->words;
    while (words[reader->at] == ' ' || words[reader->at] == '\t' || words[reader->at] == '\n')
        reader->at++;
    return words + reader->at;
}

size_t word_length(const char *at)
{
    size_t n = 0;
    while (is_letter(at[n]) || (n > 0 && ascii_is_digit(at[n])))
        n++;
    return n;
}

struct piece reader_piece(struct reader *reader)
{
    const char *at = reader_here(reader);
    size_t n = 0;
    while (is_letter(at[n]) || ascii_is_digit(at[n]) || at[n] == '.')
        n++;
    if (n == 0 && at[0])
        for (n = 1; ((unsigned char)at[n] & 0xc0) == 0x80;)
            n++;
    return (struct piece){(uint16_t)reader->at, (uint16_t)n};
}

bool reader_take_sign(struct reader *reader, char sign)
{
    if (*reader_here(reader) != sign)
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

bool reader_take_word(struct reader *reader, const char *word)
{
    const char *at = reader_here(reader);
    size_t length = word_length(at);
    if (length == 0 || !word_is(at, length, word))
        return false;
    reader->at += (uint32_t)length;
    return true;
}

uint16_t reader_fail(struct reader *reader, const struct error_code *id, struct piece piece,
                     const char *second)
{
    expression_fail(reader->to, id, piece, second, reader->error);
    return 0;
}

uint16_t reader_fail_here(struct reader *reader, const struct error_code *id, const char *second)
{
    return reader_fail(reader, id, reader_piece(reader), second);
}

bool reader_at_unsupported_syntax(struct reader *reader)
{
    static const char *const words[] = {"without", "atan2"};
    const char *at = reader_here(reader);
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (word_length(at) && word_is(at, word_length(at), words[i]))
            return true;
    return at[0] && strchr("@%^", at[0]);
}

bool reader_need_sign(struct reader *reader, char sign)
{
    if (reader_take_sign(reader, sign))
        return true;
    const char wanted[] = {sign, 0};
    reader_fail_here(reader,
                     reader_at_unsupported_syntax(reader) ? ERROR_PROMQL_NOT_BUILT
                     : *reader_here(reader)               ? ERROR_PROMQL_SIGN
                                                          : ERROR_PROMQL_OPEN,
                     wanted);
    return false;
}
