/* Draws a console's messages, its input line and its completion. See console.h. */
#include "lab/app/view/console.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/utf8.h"
#include "sim/engine/minmax.h"

#define CONSOLE_TAB_COLUMNS   8
#define CONSOLE_TABLE_COLUMNS 160 /* A wider table cannot be narrowed enough. */
#define CONSOLE_WIDE_GAP      2

void console_style_code(char *text)
{
    bool code = false;
    for (char *tick = text; (tick = strchr(tick, '`')) && (code || strchr(tick + 1, '`'));) {
        code = !code;
        *tick = code ? '\x03' : '\x04';
    }
}

void console_write_message(struct document *document, enum style style, const char *message)
{
    char text[CONSOLE_TEXT_BYTES] = "";
    text_add(&TEXT(text), message);
    console_style_code(text);
    document_paragraph(document, 0, style, text);
}

char *console_expand_tabs(const char *output)
{
    size_t bytes = strlen(output) + 1;
    for (const char *tab = output; (tab = strchr(tab, '\t')) != NULL; tab++)
        bytes += CONSOLE_TAB_COLUMNS;

    struct text text = {.at = xcalloc(bytes, 1), .bytes = bytes};
    for (const char *line = text.at; *output; output++) {
        if (*output == '\t')
            text_add_repeated(&text, ' ',
                              CONSOLE_TAB_COLUMNS - (unsigned)ui_width(line) % CONSOLE_TAB_COLUMNS);
        else
            text.at[text.used++] = *output;
        if (*output == '\n')
            line = text.at + text.used;
    }
    return text.at;
}

/* Returns whether every line of the block has a space or has ended in this column and the next. */
static bool console_has_wide_gap(const char *block, const char *end, size_t column)
{
    for (const char *line = block; line < end; line += strcspn(line, "\n") + 1) {
        const size_t length = strcspn(line, "\n");
        for (size_t i = column; i < column + CONSOLE_WIDE_GAP && i < length; i++)
            if (line[i] != ' ')
                return false;
    }
    return true;
}

/* Copies the lines of a table, and narrows its gaps if that saves them from being wrapped. */
static void console_append_narrowed(struct text *to, const char *block, const char *end,
                                    size_t columns)
{
    size_t width = 0;
    for (const char *line = block; line < end; line += strcspn(line, "\n") + 1)
        width = max_u64(width, strcspn(line, "\n"));

    bool is_dropped[CONSOLE_TABLE_COLUMNS] = {false};
    size_t narrowed = width;
    for (size_t i = 0; width < CONSOLE_TABLE_COLUMNS && i < width && narrowed > columns; i++) {
        is_dropped[i] = console_has_wide_gap(block, end, i);
        narrowed -= is_dropped[i];
    }

    if (narrowed > columns || narrowed == width) {
        text_add_bytes(to, block, (size_t)(end - block));
        return;
    }

    for (const char *at = block, *line = block; at < end; at++) {
        if (*at == '\n' || !is_dropped[at - line])
            text_add_char(to, *at);
        if (*at == '\n')
            line = at + 1;
    }
}

/* A block of lines ends with an empty line, or with the output. */
static const char *console_find_block_end(const char *line)
{
    for (size_t length = 1; *line && length;) {
        length = strcspn(line, "\n");
        line += length + (line[length] != 0);
    }
    return line;
}

void console_narrow_tables(char *output, int columns)
{
    char *original = xstrdup(output);
    struct text text = {.at = output, .bytes = strlen(output) + 1};
    for (const char *block = original, *end; *block; block = end) {
        end = console_find_block_end(block);
        console_append_narrowed(&text, block, end, (size_t)columns);
    }
    free(original);
}

void console_write_output(struct document *document, const char *output)
{
    char *expanded = console_expand_tabs(output);
    console_narrow_tables(expanded, document->area.columns);
    document_paragraph(document, 0, STYLE_TEXT, expanded);
    free(expanded);
}

int input_draw(struct canvas *canvas, struct rect area, const char *prompt,
               const struct field *field)
{
    char before[FIELD_BYTES] = "";
    const char *visible = before;
    int end = area.column + area.columns - 1;
    ui_fill_panel(canvas, area, STYLE_SURFACE, canvas->large);
    int column = ui_text(canvas, area.row, area.column + 1, end, STYLE_YOU, prompt) + 1;
    text_add_bytes(&TEXT(before), field->text, field->cursor);
    while (*visible && ui_width(visible) > end - column - 3)
        visible = utf8_next(visible);
    canvas->cursor_row = area.row;
    canvas->cursor_column = ui_text(canvas, area.row, column, end, STYLE_STRONG, visible);
    return ui_text_ellipsis(canvas, area.row, canvas->cursor_column, end, STYLE_STRONG,
                            field->text + field->cursor);
}

struct console_completion {
    char word[NAME_BYTES * 2]; /* The common prefix of all candidates. */
    unsigned count;
};

static void merge_completion_candidate(void *user, const char *word, const char *)
{
    struct console_completion *completion = user;
    size_t common_length = 0;
    if (!completion->count++)
        text_printf(&TEXT(completion->word), "%s", word);
    while (completion->word[common_length] &&
           completion->word[common_length] == word[common_length])
        common_length++;
    completion->word[common_length] = 0;
}

int console_draw_completion(const struct model *model, struct canvas *canvas, int column, int end,
                            console_completer *complete)
{
    const struct field *field = &model->field;
    struct console_completion completion = {0};
    const char *space = strrchr(field->text, ' '), *last = space ? space + 1 : field->text;
    if (*last && field->cursor == field->used)
        complete(model, field->text, merge_completion_candidate, &completion);
    if (!completion.count || strncmp(completion.word, last, strlen(last)) != 0)
        return column;
    return ui_text(canvas, canvas->cursor_row, column, end, STYLE_MUTED,
                   UI_FIT(end - column, completion.word + strlen(last)));
}

void console_draw_scroll_hint(struct canvas *canvas, struct rect area, struct ui_frame frame,
                              enum language language)
{
    frame.tag = canvas->phone
                    ? tr(language, UI_YOU("↑") " earlier output", UI_YOU("↑") " 이전 출력")
                    : tr(language, UI_YOU("PgUp") " earlier output", UI_YOU("PgUp") " 이전 출력");
    ui_frame(canvas, area, 0, &frame);
    canvas_spot(canvas, area.row, area.column + area.columns - ui_width(frame.tag) - 3,
                1 + 2 * canvas->phone, ui_width(frame.tag), spot_key("PgUp"));
}
