/* Draws the prompt line, in which the user types a command or a file name. */
#include "lab/app/view/chrome.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/input/prompt.h"
#include "lab/base/words/utf8.h"
#include "lab/session/shell.h"

/* Returns the first visible character. A long line scrolls so that the cursor stays visible. */
static const char *prompt_first_visible(const struct canvas *canvas, int column,
                                        const struct field *field, int *cursor)
{
    char before[FIELD_BYTES];
    const char *at = before;
    int available = canvas->columns - column - 1;
    memcpy(before, field->text, field->cursor);
    before[field->cursor] = 0;
    while (*at && canvas_width(at) > available)
        at = utf8_next(at);
    *cursor = column + canvas_width(at);
    return field->text + (at - before);
}

static void draw_field(struct canvas *canvas, int row, int column, const struct field *field)
{
    int cursor;
    const char *text = prompt_first_visible(canvas, column, field, &cursor);
    canvas_write(canvas, row, column, 0, STYLE_STRONG, text);
    canvas->cursor_row = row;
    canvas->cursor_column = cursor;
}

/* Highlights the word that an error refers to, unless the line has scrolled. */
static void highlight_error_word(const struct model *model, struct canvas *canvas, int row,
                                 int column)
{
    const struct field *field = &model->field;
    int cursor;
    char before[FIELD_BYTES], word[FIELD_BYTES];
    if (model->asking != FIELD_COMMAND || !model->wrong || !model->message[0] ||
        prompt_first_visible(canvas, column, field, &cursor) != field->text)
        return;
    const char *at = field->text;
    for (uint32_t remaining = model->wrong - 1; *at && remaining; remaining--)
        at = utf8_next(at);
    snprintf(before, sizeof before, "%.*s", (int)(at - field->text), field->text);
    snprintf(word, sizeof word, "%.*s", (int)strcspn(at, " ="), at);
    canvas_write(canvas, row, column + canvas_width(before), 0, STYLE_BAD | STYLE_BOLD, word);
}

/* Returns the column at which the field starts. */
static int draw_prompt_label(const struct model *model, struct canvas *canvas, int row, int column)
{
    const char *program = session_program_prompt(model->session);
    if (model->asking == FIELD_COMMAND && *program) {
        /* A long question loses its first words, to leave room for the answer. */
        while (column + canvas_width(program) + 5 > canvas->columns && strchr(program, ' '))
            program = strchr(program, ' ') + 1;
        return canvas_write(canvas, row, column, 0, STYLE_YOU | STYLE_BOLD, program);
    }
    const char *label = model->asking->label[model->language];
    if (label && canvas_width(label) > canvas->columns / 2)
        label = "";
    if (label)
        column = canvas_write(canvas, row, column, 0, STYLE_MUTED, label) + 1;
    else if (model->asking == FIELD_COMMAND && model->session)
        column = canvas_write(canvas, row, column, 0, STYLE_YOU | STYLE_BOLD,
                              session_host(model->session));
    return canvas_write(canvas, row, column, 0, STYLE_YOU | STYLE_BOLD, label ? ">" : ":") + 1;
}

void chrome_prompt(const struct model *model, struct canvas *canvas, int row, int column)
{
    column = draw_prompt_label(model, canvas, row, column);
    draw_field(canvas, row, column, &model->field);
    highlight_error_word(model, canvas, row, column);
}
