/*
 * redis.conf's grammar: quotes of both kinds, escapes, comments.
 */
#include "lab/tools/import/formats/redis/conf.h"

#include <string.h>

#include "lab/base/errors.h"
#include "lab/tools/import/common/line_reader.h"

static bool is_blank(char c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n' || c == '\v' || c == '\f' || c == '\0';
}

/* A # behind a value is a value. */
static bool is_comment(const struct line_reader *reader)
{
    return reader->command->count == 0 && *reader->at == '#';
}

static int hex_digit(char c)
{
    static const char digits[] = "0123456789abcdef";
    const char *found = memchr(digits, c >= 'A' && c <= 'F' ? c - 'A' + 'a' : c, 16);
    return found ? (int)(found - digits) : -1;
}

/* The character after a backslash between double quotes. */
static void escape_take(struct line_reader *reader)
{
    int high = hex_digit(line_peek(reader, 2)), low = hex_digit(line_peek(reader, 3));
    if (line_peek(reader, 1) == 'x' && high >= 0 && low >= 0) {
        int byte = high * 16 + low;
        line_put(reader, byte < 0x80 ? (char)byte : '?');
        line_step(reader, 1);
        line_step(reader, 1);
    } else {
        line_put(reader, strchr("nrtba", line_peek(reader, 1)) ? '\n' : line_peek(reader, 1));
    }
    line_step(reader, 1);
    line_step(reader, 1);
}

/* From the opening quote to behind the closing one; false when there is none. */
static bool quoted_take(struct line_reader *reader, char quote)
{
    line_step(reader, 1);
    while (reader->at < reader->end && *reader->at != quote) {
        if (quote == '"' && *reader->at == '\\' && reader->end - reader->at > 1) {
            escape_take(reader);
            continue;
        }
        if (quote == '\'' && *reader->at == '\\' && line_peek(reader, 1) == '\'')
            line_step(reader, 1);
        line_put(reader, *reader->at);
        line_step(reader, 1);
    }
    if (reader->at >= reader->end)
        return false;
    line_step(reader, 1);
    return true;
}

static bool word_take(struct line_reader *reader, struct error *error)
{
    while (reader->at < reader->end && !is_blank(*reader->at)) {
        char quote = *reader->at;
        uint32_t column = reader->column;
        if (quote != '"' && quote != '\'') {
            line_put(reader, quote);
            line_step(reader, 1);
            continue;
        }
        reader->command->words[reader->command->count].quoted = 1;
        if (!quoted_take(reader, quote))
            return quote == '"' ? line_set_error(error, ERROR_OPEN_QUOTE, column, NULL, NULL)
                                : line_set_error(error, ERROR_MISSING_WORD, column, "'", "'...'");
        if (reader->at < reader->end && !is_blank(*reader->at))
            return line_set_error(error, ERROR_EXTRA_WORD, reader->column, "\"...\"",
                                  "NAME \"VALUE\"");
    }
    return true;
}

static void lower(char *words)
{
    for (; *words; words++)
        if (*words >= 'A' && *words <= 'Z')
            *words = (char)(*words - 'A' + 'a');
}

bool conf_words(struct command *command, const char *line, size_t bytes, uint32_t line_number,
                struct error *error)
{
    static const struct line_grammar grammar = {is_blank, is_comment, word_take};
    return line_split(command, line, bytes, line_number, &grammar, error);
}

bool conf_split(struct command *command, const char *line, size_t bytes, uint32_t line_number,
                struct error *error)
{
    bool whole = conf_words(command, line, bytes, line_number, error);
    if (command->count > 0)
        lower(command->bytes + command->words[0].start);
    return whole;
}
