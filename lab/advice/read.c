/* Reads a block's file, and fills in its parameters. See advice.h. */
#include <stdlib.h>
#include <string.h>

#include "lab/advice/advice.h"
#include "lab/base/errors.h"
#include "lab/base/files/file_system.h"
#include "lab/base/paths/content_paths.h"
#include "lab/session/language/language.h"
#include "lab/session/language/text_file.h"

#define ADVICE_CODE_BYTES 8192
#define ADVICE_FENCE      "```"

struct advice_reader {
    const struct command *reference;
    /* The `checked` line, the `parameters` line, and the opening fence of the present step. */
    struct command checked, defaults, fence;
    char *rest; /* The lines that have not been read, or NULL. */
    uint32_t line;
};

/* Returns the value of `NAME=VALUE` among the words after the first, or NULL. */
static const char *advice_find_value(const struct command *words, const char *name, size_t bytes)
{
    for (unsigned i = 1; i < words->count; i++) {
        const char *word = command_word(words, i);
        if (strncmp(word, name, bytes) == 0 && word[bytes] == '=')
            return word + bytes + 1;
    }
    return NULL;
}

static const char *advice_next_line(struct advice_reader *reader)
{
    char *line = strsep(&reader->rest, "\n");
    reader->line++;
    if (line)
        line[strcspn(line, "\r")] = 0;
    return line;
}

/* Any other double braces stay, because they may belong to the real program's templates. */
static void advice_fill_line(struct text *to, const struct advice_reader *reader, const char *line)
{
    for (const char *open; (open = strstr(line, "{{"));) {
        const char *name = open + 2;
        size_t bytes = strcspn(name, "}");
        const char *value = advice_find_value(reader->reference, name, bytes);
        if (!value)
            value = advice_find_value(&reader->defaults, name, bytes);
        bool is_parameter = value && strncmp(name + bytes, "}}", 2) == 0;
        text_add_bytes(to, line, (size_t)(open - line));
        text_add(to, is_parameter ? value : "{");
        line = is_parameter ? name + bytes + 2 : open + 1;
    }
    text_printf(to, "%s\n", line);
}

/* Reads up to the closing fence. A comment that starts with `ko: ` translates the line above. */
static bool advice_read_code(struct advice_reader *reader, struct text *english,
                             struct text *korean)
{
    static const char mark[] = "ko: ";
    const char *line, *untranslated = NULL;
    while ((line = advice_next_line(reader))) {
        size_t prefix = strspn(line, " #/-<!");
        if (prefix && strncmp(line + prefix, mark, strlen(mark)) == 0) {
            text_add_bytes(korean, line, prefix);
            advice_fill_line(korean, reader, line + prefix + strlen(mark));
            untranslated = NULL;
            continue;
        }
        if (untranslated)
            advice_fill_line(korean, reader, untranslated);
        if (strcmp(line, ADVICE_FENCE) == 0)
            break;
        advice_fill_line(english, reader, line);
        untranslated = line;
    }
    /* Half of a command could do harm, so a step is never shortened. */
    return line && !english->cut && !korean->cut;
}

static bool advice_read_step(struct advice_reader *reader, struct advice *advice)
{
    char english[ADVICE_CODE_BYTES], korean[ADVICE_CODE_BYTES];
    struct advice_step step = {
        .block = command_word(reader->reference, 0),
        .syntax = command_word(&reader->fence, 0),
        .place = {command_word(&reader->fence, 1), advice_find_value(&reader->fence, "ko", 2)},
        .code = {english, korean},
        .program = command_word(&reader->checked, 2)};
    if (!step.place[LANGUAGE_KO])
        step.place[LANGUAGE_KO] = step.place[LANGUAGE_EN];
    for (enum advice_check check = 0; check < ADVICE_CHECKS; check++)
        if (strcmp(advice_get_check_name(check), command_word(&reader->checked, 1)) == 0)
            step.check = check;
    if (!advice_read_code(reader, &TEXT_CLEARED(english), &TEXT_CLEARED(korean)))
        return false;
    advice_add_step(advice, &step);
    return true;
}

static bool advice_read_lines(struct advice_reader *reader, struct advice *advice)
{
    struct command words;
    struct error ignored;
    for (const char *line; (line = advice_next_line(reader));) {
        if (strncmp(line, ADVICE_FENCE, strlen(ADVICE_FENCE)) == 0) {
            if (!language_split(&reader->fence, line + strlen(ADVICE_FENCE), 0, &ignored) ||
                !advice_read_step(reader, advice))
                return false;
            continue;
        }
        if (!language_split(&words, line, 0, &ignored))
            return false;
        if (strcmp(command_word(&words, 0), "checked") == 0)
            reader->checked = words;
        else if (strcmp(command_word(&words, 0), "parameters") == 0)
            reader->defaults = words;
        else if (words.count)
            return false;
    }
    return true;
}

static bool advice_check_arguments(const struct advice_reader *reader, struct error *error)
{
    for (unsigned i = 1; i < reader->reference->count; i++) {
        const char *word = command_word(reader->reference, i);
        size_t bytes = strcspn(word, "=");
        if (!word[bytes] || !advice_find_value(&reader->defaults, word, bytes))
            return error_set(error, ERROR_BLOCK_PARAMETER, 0, command_word(reader->reference, 0),
                             word);
    }
    return true;
}

/* The name may come from an untrusted file, so it cannot be a path. */
static bool advice_find_block(const char *name, struct text *path)
{
    char lessons[CONTENT_PATH_BYTES];
    if (name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-")] ||
        !content_paths_home(SHELF_LESSONS, lessons))
        return false;
    text_printf(path, "%s/blocks/%s.md", lessons, name);
    return file_type_of(path->at) == FILE_TYPE_REGULAR;
}

bool advice_add_block(struct advice *advice, const struct command *reference, struct error *error)
{
    const char *name = command_word(reference, 0);
    char path[CONTENT_PATH_BYTES] = "";
    if (!advice_find_block(name, &TEXT(path)))
        return error_set(error, ERROR_BLOCK_UNKNOWN, 0, name);
    char *source = text_file_read(path, &(size_t){0}, error);
    if (!source)
        return false;
    struct advice_reader reader = {.reference = reference, .rest = source};
    bool is_valid = advice_read_lines(&reader, advice);
    free(source);
    if (!is_valid)
        return error_set(error, ERROR_BLOCK_INVALID, 0, name, GROUPED(reader.line));
    return advice_check_arguments(&reader, error);
}
