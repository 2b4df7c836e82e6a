/* Reads a block's file, and fills in its parameters. See advice.h. */
#include <stdlib.h>
#include <string.h>

#include "lab/advice/advice.h"
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/files/file_system.h"
#include "lab/base/paths/content_paths.h"
#include "lab/session/language/language.h"
#include "lab/session/language/script.h"
#include "lab/session/language/text_file.h"

#define ADVICE_CODE_BYTES 8192
#define ADVICE_MAX_DEPTH  4
#define ADVICE_FENCE      "```"

/* The lines whose words the reader keeps. The last two follow the fence that they describe. */
enum advice_line {
    ADVICE_LINE_CHECKED,
    ADVICE_LINE_PARAMETERS,
    ADVICE_LINE_CHECKLIST,
    ADVICE_LINE_COVERS,
    ADVICE_LINE_DOCS,
    ADVICE_LINE_REQUIRES,
    ADVICE_LINE_EXPECT,
    ADVICE_LINE_OTHERWISE,
    ADVICE_LINES
};

static const char *const advice_keywords[ADVICE_LINES] = {
    "checked", "parameters", "checklist", "covers", "docs", "requires", "expect", "otherwise"};

struct advice_reader {
    const struct command *reference;
    struct command lines[ADVICE_LINES], fence, required;
    char code[LANGUAGES][ADVICE_CODE_BYTES];
    char *rest; /* The lines that have not been read, or NULL. */
    uint32_t line;
    int step_count;
    int depth; /* The number of blocks that are waiting for this one. */
};

static bool advice_read_block(struct advice *advice, const struct command *reference, int depth,
                              struct error *error);

static const char *advice_find_value(const struct command *words, const char *name, size_t bytes)
{
    char key[COMMAND_BYTES];
    text_add_bytes(&TEXT(key), name, bytes);
    return command_value_of(words, key);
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
            value = advice_find_value(&reader->lines[ADVICE_LINE_PARAMETERS], name, bytes);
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

static bool advice_split_line(const struct advice_reader *reader, const char *line,
                              struct command *words)
{
    char filled[COMMAND_BYTES];
    struct text text = TEXT_CLEARED(filled);
    advice_fill_line(&text, reader, line);
    filled[strcspn(filled, "\n")] = 0;
    return !text.cut && language_split(words, filled, 0, &(struct error){0});
}

/* Keeps the line's words and returns its kind, or ADVICE_LINES if it is missing or invalid. */
static enum advice_line advice_keep_line(struct advice_reader *reader, const char *line)
{
    struct command words;
    if (!line || !advice_split_line(reader, line, &words))
        return ADVICE_LINES;

    for (enum advice_line kind = 0; kind < ADVICE_LINES; kind++) {
        if (strcmp(command_word(&words, 0), advice_keywords[kind]) == 0) {
            reader->lines[kind] = words;
            return kind;
        }
    }
    return ADVICE_LINES;
}

/* Reads `WORD "English" [ko="Korean"]`. */
static void advice_get_translations(const struct command *words, const char *to[LANGUAGES])
{
    to[LANGUAGE_EN] = command_word(words, 1);
    to[LANGUAGE_KO] = command_value_of(words, "ko");
    if (!to[LANGUAGE_KO])
        to[LANGUAGE_KO] = to[LANGUAGE_EN];
}

/* Reads the two lines after the fence of a checklist's step, without which it would be unsafe. */
static bool advice_read_conditions(struct advice_reader *reader, struct advice_step *step)
{
    if (advice_keep_line(reader, advice_next_line(reader)) != ADVICE_LINE_EXPECT ||
        advice_keep_line(reader, advice_next_line(reader)) != ADVICE_LINE_OTHERWISE)
        return false;

    advice_get_translations(&reader->lines[ADVICE_LINE_CHECKLIST], step->checklist.title);
    advice_get_translations(&reader->lines[ADVICE_LINE_COVERS], step->checklist.covers);
    advice_get_translations(&reader->lines[ADVICE_LINE_EXPECT], step->expect);
    advice_get_translations(&reader->lines[ADVICE_LINE_OTHERWISE], step->otherwise);
    step->checklist.docs = command_word(&reader->lines[ADVICE_LINE_DOCS], 1);
    step->checklist_number = ++reader->step_count;

    return step->checklist_number <= ADVICE_MAX_CHECKLIST_STEPS &&
           step->checklist.covers[LANGUAGE_EN][0] && step->checklist.docs[0];
}

static bool advice_read_step(struct advice_reader *reader, struct advice *advice)
{
    const struct command *checked = &reader->lines[ADVICE_LINE_CHECKED];
    struct advice_step step = {.block = command_word(reader->reference, 0),
                               .syntax = command_word(&reader->fence, 0),
                               .code = {reader->code[LANGUAGE_EN], reader->code[LANGUAGE_KO]},
                               .program = command_word(checked, 2)};
    advice_get_translations(&reader->fence, step.place);
    for (enum advice_check check = 0; check < ADVICE_UNSTATED; check++)
        if (strcmp(advice_get_check_name(check), command_word(checked, 1)) == 0)
            step.check = check;

    if (!advice_read_code(reader, &TEXT_CLEARED(reader->code[LANGUAGE_EN]),
                          &TEXT_CLEARED(reader->code[LANGUAGE_KO])))
        return false;
    if (reader->lines[ADVICE_LINE_CHECKLIST].count && !advice_read_conditions(reader, &step))
        return false;

    advice_add_step(advice, &step);
    return true;
}

static bool advice_add_required(struct advice_reader *reader, struct advice *advice)
{
    command_tail(&reader->required, &reader->lines[ADVICE_LINE_REQUIRES], 1);
    if (advice_has_block(advice, command_word(&reader->required, 0)))
        return true;

    /* The limit also ends a cycle of blocks that require each other. */
    if (reader->step_count || reader->depth == ADVICE_MAX_DEPTH)
        return false;
    return advice_read_block(advice, &reader->required, reader->depth + 1, &(struct error){0});
}

static bool advice_read_lines(struct advice_reader *reader, struct advice *advice)
{
    for (const char *line; (line = advice_next_line(reader));) {
        const char first = line[strspn(line, " \t")];
        if (!first || first == '#')
            continue;

        if (strncmp(line, ADVICE_FENCE, strlen(ADVICE_FENCE)) == 0) {
            if (!advice_split_line(reader, line + strlen(ADVICE_FENCE), &reader->fence) ||
                !advice_read_step(reader, advice))
                return false;
            continue;
        }

        const enum advice_line kind = advice_keep_line(reader, line);
        if (kind >= ADVICE_LINE_EXPECT)
            return false;
        if (kind == ADVICE_LINE_REQUIRES && !advice_add_required(reader, advice))
            return false;
    }
    return true;
}

static bool advice_check_arguments(const struct advice_reader *reader, struct error *error)
{
    for (unsigned i = 1; i < reader->reference->count; i++) {
        const char *word = command_word(reader->reference, i);
        size_t bytes = strcspn(word, "=");
        if (!word[bytes] || !advice_find_value(&reader->lines[ADVICE_LINE_PARAMETERS], word, bytes))
            return error_set(error, ERROR_BLOCK_PARAMETER, 0, command_word(reader->reference, 0),
                             word);
    }
    return true;
}

bool advice_append_folder(struct text *path)
{
    char lessons[CONTENT_PATH_BYTES];
    if (!content_paths_home(SHELF_LESSONS, lessons))
        return false;
    text_printf(path, "%s/blocks", lessons);
    return true;
}

/* The name may come from an untrusted file, so it cannot be a path. */
static bool advice_find_block(const char *name, struct text *path)
{
    if (name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-")] || !advice_append_folder(path))
        return false;
    text_printf(path, "/%s.md", name);
    return file_type_of(path->at) == FILE_TYPE_REGULAR;
}

static bool advice_read_block(struct advice *advice, const struct command *reference, int depth,
                              struct error *error)
{
    const char *name = command_word(reference, 0);
    char path[CONTENT_PATH_BYTES] = "";
    if (!advice_find_block(name, &TEXT(path)))
        return error_set(error, ERROR_BLOCK_UNKNOWN, 0, name);
    char *source = text_file_read(path, &(size_t){0}, error);
    if (!source)
        return false;

    /* Readers nest, and are too large for the web page's stack. */
    struct advice_reader *reader = xcalloc(1, sizeof *reader);
    reader->reference = reference;
    reader->rest = source;
    reader->depth = depth;

    bool is_valid = advice_read_lines(reader, advice);
    if (is_valid)
        is_valid = advice_check_arguments(reader, error);
    else
        error_set(error, ERROR_BLOCK_INVALID, 0, name, GROUPED(reader->line));

    free(reader);
    free(source);
    return is_valid;
}

bool advice_add_block(struct advice *advice, const struct command *reference, struct error *error)
{
    return advice_read_block(advice, reference, 0, error);
}

bool advice_add_blocks(struct advice *advice, const char *names, struct error *error)
{
    struct command reference;
    for (char name[NAME_BYTES]; text_list_next(&names, name, sizeof name);) {
        command_of(&reference, name, NULL);
        if (!advice_add_block(advice, &reference, error)) {
            advice_release(advice);
            return false;
        }
    }
    return true;
}

bool advice_add_link(struct advice *advice, const char *const text[LANGUAGES], const char *names,
                     struct error *error)
{
    char first[NAME_BYTES] = "", command[ADVICE_PROSE_BYTES], path[CONTENT_PATH_BYTES];
    struct text code = TEXT_CLEARED(command);
    const char *rest = names;

    text_add(&code, "outage checklist");
    for (char name[NAME_BYTES]; text_list_next(&rest, name, sizeof name);) {
        if (!advice_find_block(name, &TEXT_CLEARED(path)))
            return error_set(error, ERROR_BLOCK_UNKNOWN, 0, name);
        if (!first[0])
            text_add(&TEXT(first), name);
        text_printf(&code, " %s", name);
    }
    text_add(&code, "\n");
    if (!first[0] || code.cut)
        return error_set(error, ERROR_BLOCK_UNKNOWN, 0, names);

    advice_add_step(advice, &(struct advice_step){.block = first,
                                                  .syntax = "sh",
                                                  .place = {text[LANGUAGE_EN], text[LANGUAGE_KO]},
                                                  .code = {command, command},
                                                  .check = ADVICE_UNSTATED,
                                                  .targets = names});
    return true;
}
