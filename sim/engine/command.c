/* A command as a value. */
#include "sim/engine/command.h"

#include <stdarg.h>
#include <string.h>

#include "sim/engine/command_append.h"

bool command_append_bytes(struct command *command, const char *word, size_t bytes,
                          struct command_word place)
{
    if (command->count == COMMAND_WORDS || command->used + bytes >= COMMAND_BYTES)
        return false;
    place.start = command->used;
    memcpy(command->bytes + command->used, word, bytes);
    command->bytes[command->used + bytes] = '\0';
    command->words[command->count++] = place;
    command->used = (uint16_t)(command->used + bytes + 1);
    return true;
}

bool command_append(struct command *command, const char *word, bool is_quoted)
{
    return command_append_bytes(command, word, strlen(word),
                                (struct command_word){.quoted = is_quoted});
}

void command_tail(struct command *to, const struct command *from, unsigned skip)
{
    memset(to, 0, sizeof *to);
    to->line = from->line;
    for (unsigned i = skip; i < from->count; i++)
        command_append_bytes(to, command_word(from, i), strlen(command_word(from, i)),
                             from->words[i]);
}

void command_of(struct command *command, const char *first, ...)
{
    va_list more;
    memset(command, 0, sizeof *command);
    va_start(more, first);
    for (const char *word = first; word; word = va_arg(more, const char *))
        if (!command_append(command, word, false))
            break;
    va_end(more);
}

uint64_t command_packed_bytes(uint16_t count, uint16_t used)
{
    return sizeof(struct command_packed) + count * sizeof(struct command_word) + used;
}

void command_pack(struct command_packed *to, const struct command *from)
{
    *to = (struct command_packed){.line = from->line, .count = from->count, .used = from->used};
    memcpy(to->words, from->words, from->count * sizeof *from->words);
    memcpy(to->words + from->count, from->bytes, from->used);
}

void command_unpack(struct command *to, const struct command_packed *from)
{
    memset(to, 0, sizeof *to);
    to->line = from->line;
    to->count = from->count;
    to->used = from->used;
    memcpy(to->words, from->words, from->count * sizeof *from->words);
    memcpy(to->bytes, from->words + from->count, from->used);
}
