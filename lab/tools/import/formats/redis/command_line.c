/*
 * Imports a command line such as `redis-server --appendonly yes --save ""`. It splits the words as
 * a shell does, and interprets them as redis-server does (main in server.c of 7.0.15).
 */
#include "lab/tools/import/formats/redis/command_line.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/utf8.h"
#include "lab/session/language/text_file.h"
#include "lab/tools/import/common/shell_words.h"
#include "lab/tools/import/formats/redis/conf.h"
#include "sim/engine/command_append.h"
#include "sim/engine/minmax.h"
#include "sim/engine/str.h"

/* Returns whether the base name of the path is one of `names`. */
static bool is_program(const char *word, const char *const *names)
{
    for (; *names; names++)
        if (strcmp(path_base(word), *names) == 0)
            return true;
    return false;
}

static bool is_sentinel(const char *word)
{
    static const char *const names[] = {"redis-sentinel", "valkey-sentinel", "--sentinel", NULL};
    return is_program(word, names);
}

bool command_line_is(const char *word)
{
    static const char *const names[] = {"redis-server", "valkey-server", NULL};
    return is_program(word, names) || (is_sentinel(word) && word[0] != '-');
}

char *command_line_join(char **words, size_t *bytes)
{
    char *text;
    FILE *file = or_abort(open_memstream(&text, bytes));
    for (char **word = words; *word; word++) {
        fputs(word == words ? "" : " ", file);
        if ((*word)[0] && !strpbrk(*word, " \t\n\"'\\#;&|<>")) {
            fputs(*word, file);
            continue;
        }
        fputc('"', file);
        for (const char *c = *word; *c; c++)
            fprintf(file, *c == '"' || *c == '\\' ? "\\%c" : "%c", *c);
        fputc('"', file);
    }
    if (fclose(file) != 0)
        abort();
    return text;
}

/* --- Shell words ------------------------------------------------------------------------------ */

struct flag *flags_split(const char *text, uint32_t line, uint32_t column, uint32_t *count)
{
    struct flag *flags = NULL;
    *count = 0;
    for (const char *at = text;;) {
        at = shell_skip_blanks(at, SHELL_SOURCE_COMMAND_LINE);
        if (strchr("\n;&|<>#", *at))
            return flags;
        utf8_advance_position(text, at, &line, &column);
        text = at;
        flags = xrealloc(flags, (*count + 1) * sizeof *flags);
        flags[(*count)++] =
            (struct flag){shell_word_read(&at, SHELL_SOURCE_COMMAND_LINE), line, column};
    }
}

void flags_free(struct flag *flags, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        free(flags[i].text);
    free(flags);
}

/* --- redis-server's options ------------------------------------------------------------------- */

static void append_word(struct command *line, const char *word, const struct flag *flag)
{
    const uint16_t start = line->used, column = (uint16_t)min_u32(flag->column, UINT16_MAX);
    if (!command_append_bytes(line, word, strlen(word), (struct command_word){.column = column}))
        return;
    for (char *at = line->bytes + start; *at; at++)
        if ((unsigned char)*at < ' ')
            *at = ' ';
}

/* Starts a configuration line from a word such as "--port" or "--port 7000". Returns true if the
 * word includes the value. */
static bool begin_option(struct command *line, const struct flag *flag)
{
    struct command words;
    struct error error;
    memset(line, 0, sizeof *line);
    line->line = flag->line;
    if (!conf_split(&words, flag->text + 2, strlen(flag->text + 2), flag->line, &error))
        return false;
    for (unsigned i = 0; i < words.count; i++)
        append_word(line, command_word(&words, i), flag);
    return words.count > 1;
}

static bool is_option(const struct flag *flags, uint32_t count, uint32_t i)
{
    return i < count && strncmp(flags[i].text, "--", 2) == 0;
}

void settings_parse_flags(struct settings *settings, const struct flag *flags, uint32_t count)
{
    struct command line = {0};
    bool has_value = true; /* The previous option has its value. */
    uint32_t i = 0;
    if (count > 0 && flags[0].text[0] != '-')
        settings_parse_file(settings, &flags[i++]);
    for (; i < count; i++) {
        if (!has_value || !is_option(flags, count, i)) {
            if (line.count == 0)
                line.line = flags[i].line;
            append_word(&line, flags[i].text, &flags[i]);
            has_value = true;
            continue;
        }
        settings_parse_words(settings, &line);
        has_value = begin_option(&line, &flags[i]);
        bool is_bare_save = !has_value && text_same_key(command_word(&line, 0), "save");
        if (!is_bare_save || (i + 1 < count && !is_option(flags, count, i + 1)))
            continue;
        append_word(&line, "", &flags[i]); /* In `--save --port 7000`, --save means --save "". */
        has_value = true;
    }
    settings_parse_words(settings, &line);
}

/* --- Detecting and importing the format ------------------------------------------------------- */

/* Skips what may precede the program in a shell, a script or a systemd unit. */
static const char *skip_command_prefix(const char *line)
{
    for (size_t bytes; (bytes = str_match_prefix(line, " |\t|$|exec |sudo |nohup |ExecStart="));)
        line += bytes;
    return line;
}

/* Finds the first line that starts redis-server, and returns the position of the program's name,
 * or NULL. */
static const char *find_program(const struct import *import, uint32_t *number)
{
    const char *at = import->text, *line;
    size_t bytes;
    for (*number = 1; (line = import_line(&at, &bytes)) != NULL; ++*number) {
        char word[256];
        const char *program = skip_command_prefix(line);
        size_t used = 0;
        while (program[used] && program[used] != '\n' &&
               shell_separator_bytes(program + used, SHELL_SOURCE_COMMAND_LINE) == 0)
            used++;
        snprintf(word, sizeof word, "%.*s", (int)(used < sizeof word ? used : 0), program);
        if (command_line_is(word))
            return program;
    }
    return NULL;
}

bool flags_is(const struct import *import)
{
    uint32_t number;
    return find_program(import, &number) != NULL;
}

/* Handles `redis-sentinel FILE` and `redis-server FILE --sentinel` by importing the file.
 * Returns false for any other command. */
static bool import_sentinel_command(struct import *import, const struct flag *flags, uint32_t count)
{
    bool starts_sentinel = false;
    struct error error;
    for (uint32_t i = 0; i < count; i++)
        starts_sentinel = starts_sentinel || is_sentinel(flags[i].text);
    if (!starts_sentinel || count < 2 || flags[1].text[0] == '-')
        return false;
    const struct flag *path = &flags[1];
    if (import_skips_link(import, path->text)) {
        import_reject(import, path->line, ERROR_IMPORT_LINK, path->text);
        return true;
    }
    char *text = text_file_read(path->text, &import->bytes, &error);
    if (!text) {
        import_report_error(import, path->line, path->column, &error);
        return true;
    }
    import->file = path->text;
    import->text = text;
    if (import_validate_text(import, text, import->bytes))
        sentinel_conf_import(import);
    free(text);
    return true;
}

void flags_import(struct import *import)
{
    uint32_t number = 1, count;
    const char *program = find_program(import, &number);
    const char *text = program ? program : import->text, *line = text, *file = import->file;
    while (line > import->text && line[-1] != '\n')
        line--;
    struct flag *flags =
        flags_split(text, program ? number : 1, (uint32_t)(text - line) + 1, &count);
    uint32_t first = count > 0 && command_line_is(flags[0].text);
    struct settings *settings =
        import_sentinel_command(import, flags, count) ? NULL : settings_open(import, NULL, NULL);
    if (settings) {
        settings_parse_flags(settings, flags + first, count - first);
        settings_write_world(settings);
        settings_close(settings);
    }
    import->file = file;
    flags_free(flags, count);
}
