/*
 * Parses route blocks. `route NAME` and the indented lines below it are one line of a script.
 *
 * The block becomes the command's third word. That word starts with a line break and keeps the
 * block's layout, so an offset into it gives the line and column of an error.
 */
#include <string.h>

#include "lab/session/language/language.h"
#include "sim/engine/controls.h"

size_t language_blank_bytes(const char *at)
{
    if (*at == ' ' || *at == '\t' || *at == '\r')
        return 1;
    if (at[0] == '\xC2' && at[1] == '\xA0')
        return 2;
    return at[0] == '\xE3' && at[1] == '\x80' && at[2] == '\x80' ? 3 : 0;
}

const char *language_skip_blanks(const char *at)
{
    while (language_blank_bytes(at))
        at += language_blank_bytes(at);
    return at;
}

static bool opens_block(const char *line)
{
    const char *at = language_skip_blanks(line);
    if (strncmp(at, "route", 5) != 0 || !language_blank_bytes(at + 5))
        return false;
    const char *name = language_skip_blanks(at + 5);
    for (at = name; !strchr("\n#\"", *at) && !language_blank_bytes(at);)
        at++;
    return at > name && strchr("\n#", *language_skip_blanks(at)) != NULL;
}

size_t language_line_bytes(const char *script)
{
    const char *end = script + strcspn(script, "\n");
    bool is_block = opens_block(script);
    for (const char *line = end; is_block && *line++ == '\n'; line += strcspn(line, "\n")) {
        const char *first = language_skip_blanks(line);
        if (strchr("\n#", *first))
            continue;
        if (first - line <= language_skip_blanks(script) - script)
            break;
        end = line + strcspn(line, "\n");
    }
    return (size_t)(end - script);
}

uint32_t language_line_count(const char *line, size_t bytes)
{
    uint32_t count = 1;
    for (const char *at = line; (at = memchr(at, '\n', bytes - (size_t)(at - line))); at++)
        count++;
    return count;
}

char *language_next_line(char **rest, uint32_t *count)
{
    char *line = *rest;
    if (!line)
        return NULL;
    size_t bytes = language_line_bytes(line);
    *count = language_line_count(line, bytes);
    *rest = line[bytes] ? line + bytes + 1 : NULL;
    line[bytes] = 0;
    return line;
}

const char *language_block_of(const char *line)
{
    return opens_block(line) ? strchr(line, '\n') : NULL;
}

bool language_fold(struct command *command, const char *block, struct error *error)
{
    struct text word = {command->bytes + command->used, sizeof command->bytes - command->used, 0,
                        false};
    uint32_t line = command->line, column = 0, blanks = 0;
    bool is_comment = false;
    size_t bytes = 1;
    for (const char *at = block; *at && bytes && word.bytes && !word.cut; at += bytes) {
        bytes = language_character_bytes(at);
        column = *at == '\n' ? 0 : column + 1;
        line += *at == '\n';
        is_comment = *at == '#' || (is_comment && *at != '\n');
        blanks = *at == '\n' ? 0 : blanks + (language_blank_bytes(at) != 0);
        if (!is_comment && !language_blank_bytes(at)) {
            text_add_repeated(&word, ' ', blanks);
            text_add_bytes(&word, at, bytes);
            blanks = 0;
        }
    }
    if (bytes == 0 || word.bytes == 0 || word.cut) {
        if (bytes == 0)
            error_set(error, ERROR_BAD_UTF8, 0, NULL);
        else
            language_too_long(error);
        error->line = line;
        error->column = column ? column : 1;
        return false;
    }
    mask_controls(word.at);
    command->words[command->count++] =
        (struct command_word){.start = command->used, .column = 1, .quoted = 1};
    command->used = (uint16_t)(command->used + word.used + 1);
    return true;
}

void language_unfold(struct text *text, const char *word)
{
    for (const char *separator = ""; *(word += strspn(word, " \n")); separator = "; ") {
        text_add(text, separator);
        text_add_bytes(text, word, strcspn(word, "\n"));
        word += strcspn(word, "\n");
    }
}

uint32_t language_line(const struct command *command, const struct error *error)
{
    uint32_t line = error->line ? error->line : command ? command->line : 0;
    const char *word = command ? command_word(command, error->word) : "";
    if (word[0] != '\n' || line != command->line)
        return line;
    return line - 1 + language_line_count(word, strnlen(word, error->byte));
}
