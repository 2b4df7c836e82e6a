/*
 * Imports the output of CONFIG GET * from redis-cli. In a pipe, each name and value is on its own
 * line. In all other forms, they are quoted strings, and whatever is between them is ignored: 1)
 * "name", 1# "name" => "value", --csv and --json.
 */
#include <string.h>

#include "lab/tools/import/formats/redis/conf.h"
#include "lab/tools/import/formats/redis/settings.h"
#include "sim/engine/command_append.h"
#include "sim/engine/minmax.h"
#include "sim/redis/real_names.h"

#define DETECTION_PAIRS 8u /* The number of pairs that format detection examines. */

struct reader {
    const char *at, *line; /* `line` is the start of the current line. */
    uint32_t line_number;  /* The current line number. */
    bool quoted;
    struct command pair; /* The most recently read pair. */
};

static void line_skip(struct reader *reader)
{
    const char *end = strchr(reader->at, '\n');
    reader->at = end ? end + 1 : reader->at + strlen(reader->at);
    reader->line = reader->at;
    reader->line_number++;
}

static void word_add(struct reader *reader, const char *at, size_t bytes, const char *from)
{
    const uint16_t column = (uint16_t)min_u64((size_t)(from - reader->line) + 1, UINT16_MAX);
    if (command_append_bytes(&reader->pair, at, bytes,
                             (struct command_word){.quoted = 1, .column = column}))
        reader->pair.line = reader->line_number;
}

/* Reads the next quoted string, with the escapes of redis-cli. */
static bool read_quoted_string(struct reader *reader)
{
    struct command string;
    struct error error;
    while (*reader->at && *reader->at != '"') {
        char c = *reader->at++;
        if ((c >= 'a' && c <= 'z') || c == '\'')
            return false; /* Words between the strings indicate a redis.conf with quotes. */
        if (c == '\n') {
            reader->line = reader->at;
            reader->line_number++;
        }
    }
    const char *start = reader->at, *end = start + (*start != 0);
    while (*end && *end != '"' && *end != '\n')
        end += *end == '\\' && end[1] && end[1] != '\n' ? 2 : 1;
    if (*end != '"')
        return false;
    reader->at = end + 1;
    if (!conf_words(&string, start, (size_t)(end + 1 - start), 1, &error))
        return false;
    word_add(reader, command_word(&string, 0), strlen(command_word(&string, 0)), start);
    return true;
}

static bool read_plain_line(struct reader *reader)
{
    size_t bytes = strcspn(reader->at, "\r\n");
    if (!*reader->at)
        return false;
    while (bytes > 0 && strchr(" \t", reader->at[bytes - 1]))
        bytes--;
    word_add(reader, reader->at, bytes, reader->at);
    line_skip(reader);
    return true;
}

static bool read_pair(struct reader *reader)
{
    bool (*next)(struct reader *) = reader->quoted ? read_quoted_string : read_plain_line;
    memset(&reader->pair, 0, sizeof reader->pair);
    /* Every setting has a name, so an empty line here was added by an editor or a chat program. */
    while (!reader->quoted && reader->at[strspn(reader->at, " \t\r")] == '\n')
        line_skip(reader);
    return next(reader) && next(reader);
}

/* Skips the empty lines and the prompt line that may precede the first pair. */
static void begin_config_get_reader(struct reader *reader, const struct import *import)
{
    *reader = (struct reader){.at = import->text, .line = import->text, .line_number = 1};
    for (;;) {
        size_t bytes = strcspn(reader->at, "\n"), name = strcspn(reader->at, " \"\r\n");
        bool is_prompt = name > 0 && strchr(">$#", reader->at[name - 1]) &&
                         reader->at[name] == ' ' &&
                         !(reader->at[name - 1] == '#' && reader->at[name + 1] == '"');
        reader->quoted = memchr(reader->at, '"', bytes) != NULL;
        if (!*reader->at || (!is_prompt && strspn(reader->at, " \r") < bytes))
            return;
        line_skip(reader);
    }
}

bool config_get_is(const struct import *import)
{
    struct reader reader;
    uint32_t pairs = 0;
    begin_config_get_reader(&reader, import);
    while (pairs < DETECTION_PAIRS && read_pair(&reader)) {
        if (!redis_has_setting(command_word(&reader.pair, 0)))
            return false;
        pairs++;
    }
    return pairs > 0;
}

void config_get_import(struct import *import)
{
    struct reader reader;
    struct settings *settings = settings_open(import, NULL, NULL);
    if (!settings)
        return;
    settings_mark_complete_dump(settings);
    begin_config_get_reader(&reader, import);
    while (read_pair(&reader))
        settings_parse_words(settings, &reader.pair);
    settings_write_world(settings);
    settings_close(settings);
}
