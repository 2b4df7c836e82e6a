/*
 * Stores the steps of a recommended option in one text. The first byte of each line is its kind, so
 * that the steps can be escaped for Markdown when they are written.
 */
#include <string.h>

#include "lab/base/words/markdown.h"
#include "lab/modes/meeting/summary/conclusion.h"

enum settings_line {
    SETTINGS_PROSE = '#', /* The option's label in the first line, and a step's prose elsewhere. */
    SETTINGS_CODE = '|',
    SETTINGS_SYNTAX = '=' /* It ends a step, and names the language of its code. */
};

static void add_settings_lines(struct text *to, enum settings_line kind, const char *lines)
{
    while (*lines) {
        size_t length = strcspn(lines, "\n");
        text_printf(to, "%c%.*s\n", kind, (int)length, lines);
        lines += length + (lines[length] == '\n');
    }
}

void conclusion_set_settings(struct conclusion *conclusion, const char *option,
                             const struct advice *advice, enum language language)
{
    struct text text = TEXT_CLEARED(conclusion->settings);
    add_settings_lines(&text, SETTINGS_PROSE, option);
    for (int i = 0; i < advice->count; i++) {
        struct advice_parts parts;
        advice_make_parts(&parts, advice, i, language);
        for (int kind = 0; kind < ADVICE_PART_CHECK; kind++) {
            if (kind != ADVICE_PART_CODE) {
                add_settings_lines(&text, SETTINGS_PROSE, parts.texts[kind]);
            } else if (parts.texts[kind][0]) {
                add_settings_lines(&text, SETTINGS_CODE, parts.texts[kind]);
                text_printf(&text, "%c%s\n", SETTINGS_SYNTAX, advice->steps[i].syntax);
            }
        }
    }
    if (text.cut || !advice->count)
        text_clear(&text);
}

/* Appends the next line without its kind, and returns the kind, or 0 at the end. */
static char read_settings_line(const char **cursor, struct text *line)
{
    const char kind = **cursor;
    *cursor += kind != 0;
    size_t length = strcspn(*cursor, "\n");
    text_add_bytes(line, *cursor, length);
    *cursor += length + ((*cursor)[length] == '\n');
    return kind;
}

void conclusion_append_option(struct text *to, const struct conclusion *conclusion)
{
    const char *cursor = conclusion->settings;
    read_settings_line(&cursor, to);
}

static const char *find_first_settings_step(const struct conclusion *conclusion)
{
    const char *label_end = strchr(conclusion->settings, '\n');
    return label_end ? label_end + 1 : "";
}

void conclusion_append_settings(struct text *to, const struct conclusion *conclusion, int max_lines,
                                enum language language)
{
    char line[CONCLUSION_BYTES];
    int line_count = 0;
    conclusion_append_option(to, conclusion);
    for (const char *cursor = find_first_settings_step(conclusion); *cursor;)
        line_count += read_settings_line(&cursor, &TEXT_CLEARED(line)) != SETTINGS_SYNTAX;
    if (line_count > max_lines) {
        text_add(to, tr(language, " (the code is in the Markdown file)",
                        " (코드는 Markdown 파일에 있습니다)"));
        return;
    }
    for (const char *cursor = find_first_settings_step(conclusion); *cursor;)
        if (read_settings_line(&cursor, &TEXT_CLEARED(line)) != SETTINGS_SYNTAX)
            text_printf(to, "\n%s", line);
}

void conclusion_write_settings(FILE *file, const struct conclusion *conclusion)
{
    char line[CONCLUSION_BYTES];
    char code[CONCLUSION_SETTINGS_BYTES];
    struct text step = TEXT_CLEARED(code);
    for (const char *cursor = find_first_settings_step(conclusion); *cursor;) {
        const char kind = read_settings_line(&cursor, &TEXT_CLEARED(line));
        if (kind == SETTINGS_CODE) {
            text_printf(&step, "%s\n", line);
        } else if (kind == SETTINGS_SYNTAX) {
            line[strspn(line, "abcdefghijklmnopqrstuvwxyz")] = 0;
            markdown_write_fence(file, line, code);
            putc('\n', file);
            text_clear(&step);
        } else {
            markdown_write(file, line, MARKDOWN_BLOCK | MARKDOWN_BACKTICKS);
            fputs("\n\n", file);
        }
    }
}
