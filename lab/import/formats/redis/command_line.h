/*
 * The command line of redis-server, whose options are lines of redis.conf: --name value.
 */
#ifndef LAB_IMPORT_COMMAND_LINE_H
#define LAB_IMPORT_COMMAND_LINE_H

#include "lab/import/formats/redis/settings.h"

/* A word as a shell reads it, and where it stands. */
struct flag {
    char *words;
    uint32_t line, column;
};

/* Is this word redis-server or redis-sentinel (or valkey-), with or without its folder? */
bool command_line_is(const char *word);

/* The words of a program's arguments (NULL ends them) as one line, quoted where needed; the caller
 * frees it. */
char *command_line_join(char **words, size_t *bytes);

/* Splits as a shell does, up to the command's end: quotes, backslashes, comments.  `line` and
 * `column` are those of the first letter.  The caller frees all with flags_free. */
struct flag *flags_split(const char *text, uint32_t line, uint32_t column, uint32_t *count);
void flags_free(struct flag *flags, uint32_t count);

/* What redis-server makes of the words behind its name: a file, then --name value ... */
void settings_take_flags(struct settings *settings, const struct flag *flags, uint32_t count);

#endif
