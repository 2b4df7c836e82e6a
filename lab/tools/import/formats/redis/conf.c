/*
 * redis.conf's grammar: quotes of both kinds, escapes, comments.
 */
#include "lab/tools/import/formats/redis/conf.h"

#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/words/printable.h"
#include "lab/tools/import/common/line_reader.h"
#include "sim/engine/ascii.h"
#include "sim/redis/split_words.h"

static bool is_blank(char c)
{
    return ascii_is_space(c) || c == '\0';
}

/* A # behind a value is a value. */
static bool is_comment(const struct line_reader *reader)
{
    return reader->command->count == 0 && *reader->at == '#';
}

static bool word_take(struct line_reader *reader, struct error *error)
{
    char bytes[COMMAND_BYTES + 1];
    struct text text = TEXT(bytes);
    const struct redis_word word = redis_word_read(&text, reader->at, reader->end);
    if (word.result == REDIS_WORD_OPEN_QUOTE) {
        line_step(reader, (unsigned)(word.quote - reader->at));
        if (*word.quote == '"')
            return line_set_error(error, ERROR_OPEN_QUOTE, reader->column, NULL, NULL);
        return line_set_error(error, ERROR_MISSING_WORD, reader->column, "'", "'...'");
    }

    line_step(reader, (unsigned)(word.end - reader->at));
    if (word.result == REDIS_WORD_TEXT_AFTER_QUOTE)
        return line_set_error(error, ERROR_EXTRA_WORD, reader->column, "\"...\"", "NAME \"VALUE\"");

    /* An escape can produce any byte, but a world's text must be UTF-8. */
    for (size_t i = 0; word.quote && i < text.used; i += strlen(bytes + i) + 1)
        make_printable(bytes + i);
    for (size_t i = 0; i < text.used; i++)
        line_put(reader, bytes[i]);
    reader->command->words[reader->command->count].quoted = word.quote != NULL;
    return true;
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
    for (char *at = command->bytes; command->count > 0 && *at; at++)
        *at = ascii_lower(*at);
    return whole;
}
