/* Splits a line of a configuration file into words, and tracks their columns. */
#include "lab/tools/import/common/line_reader.h"

#include <string.h>

#include "lab/session/language/language.h"

char line_peek(const struct line_reader *reader, ptrdiff_t ahead)
{
    if (reader->end - reader->at <= ahead)
        return '\0';
    return reader->at[ahead];
}

void line_step(struct line_reader *reader, unsigned bytes)
{
    for (; bytes > 0 && reader->at < reader->end; bytes--) {
        reader->at++;
        if (reader->at >= reader->end || ((unsigned char)*reader->at & 0xC0) != 0x80)
            reader->column++;
    }
}

void line_put(struct line_reader *reader, char c)
{
    struct command *command = reader->command;
    if ((unsigned char)c < ' ' || c == 0x7F)
        c = '?';
    if (command->used + 1u >= COMMAND_BYTES)
        reader->full = true;
    else
        command->bytes[command->used++] = c;
}

bool line_set_error(struct error *error, const struct error_code *id, uint32_t column,
                    const char *a, const char *b)
{
    error_set(error, id, 0, a, b);
    error->column = column;
    return false;
}

bool line_too_long(struct error *error)
{
    language_too_long(error);
    error->column = 1;
    return false;
}

static bool read_config_word(struct line_reader *reader, const struct line_grammar *grammar,
                             struct error *error)
{
    struct command *command = reader->command;
    if (command->count == COMMAND_WORDS) {
        reader->full = true;
        return true;
    }
    struct command_word *word = &command->words[command->count];
    *word = (struct command_word){.start = command->used};
    word->column = (uint16_t)(reader->column < UINT16_MAX ? reader->column : UINT16_MAX);
    if (!grammar->read_word(reader, error))
        return false;
    if (!reader->full) {
        command->bytes[command->used++] = '\0';
        command->count++;
    }
    return true;
}

bool line_split(struct command *command, const char *line, size_t bytes, uint32_t line_number,
                const struct line_grammar *grammar, struct error *error)
{
    struct line_reader reader = {.command = command, .at = line, .end = line + bytes, .column = 1};
    bool ok = true;
    memset(command, 0, sizeof *command);
    command->line = line_number;
    while (ok && !reader.full) {
        while (reader.at < reader.end && grammar->is_blank(*reader.at))
            line_step(&reader, 1);
        if (reader.at >= reader.end || grammar->is_comment(&reader))
            break;
        ok = read_config_word(&reader, grammar, error);
    }
    if (ok && reader.full)
        ok = line_too_long(error);
    if (!ok)
        error->line = line_number;
    return ok;
}
