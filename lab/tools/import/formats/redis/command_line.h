/*
 * Parses a redis-server command line, whose --name value options are equivalent to lines of
 * redis.conf.
 */
#ifndef LAB_TOOLS_IMPORT_FORMATS_REDIS_COMMAND_LINE_H
#define LAB_TOOLS_IMPORT_FORMATS_REDIS_COMMAND_LINE_H

#include "lab/tools/import/formats/redis/settings.h"

/* A word after shell parsing, and its position. */
struct flag {
    char *text;
    uint32_t line, column;
};

/* Returns whether the word is redis-server, redis-sentinel or their valkey- equivalent, with or
 * without a folder. */
bool command_line_is(const char *word);

/* Joins a NULL-terminated argument list into one line, with quotes where necessary. The caller
 * frees it. */
char *command_line_join(char **words, size_t *bytes);

/* Splits the text up to the end of the command as a shell does, handling quotes, backslashes and
 * comments. `line` and `column` are the position of the first character. The caller frees the
 * result with flags_free. */
struct flag *flags_split(const char *text, uint32_t line, uint32_t column, uint32_t *count);
void flags_free(struct flag *flags, uint32_t count);

/* Applies the arguments after the program's name as redis-server does: an optional file, and
 * then --name value options. */
void settings_parse_flags(struct settings *settings, const struct flag *flags, uint32_t count);

#endif
