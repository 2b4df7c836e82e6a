/* The last rows of every screen: the prompt or what was said, the last command, the key line. */
#include "lab/app/view/draw.h"

#include <stdio.h>
#include <string.h>
#include "lab/app/prompt.h"
#include "lab/session/shell.h"

/* The keys of this place in the order of the table, and which of them have room. */
struct key_line {
    struct actions all;
    bool shown[ACTIONS_MOST];
    int gap;
    uint32_t scroll_most; /* of the screen above */
};

static int width_of(const struct model *model, const struct key_line *keys, unsigned i)
{
    const struct action *action = &keys->all.rows[i];
    return canvas_width(action->label) + 1 +
           canvas_width(action_words(model, action, keys->scroll_most));
}

static int width_of_all(const struct model *model, const struct key_line *keys)
{
    int width = -keys->gap;
    for (unsigned i = 0; i < keys->all.count; i++)
        width += keys->shown[i] ? width_of(model, keys, i) + keys->gap : 0;
    return width;
}

/* What matters here is on the line whole, closer together where it is long; then what has room. */
static void choose_keys(const struct model *model, struct key_line *keys, int room)
{
    keys->gap = 3;
    for (unsigned i = 0; i < keys->all.count; i++)
        keys->shown[i] = keys->all.rows[i].line == ON_LINE;
    if (width_of_all(model, keys) > room)
        keys->gap = 2;
    for (unsigned i = keys->all.count; i-- > 0 && width_of_all(model, keys) > room;)
        if (strcmp(keys->all.rows[i].label, "?") != 0)
            keys->shown[i] = false;
    for (unsigned i = 0; i < keys->all.count; i++) {
        if (keys->all.rows[i].line != IF_ROOM)
            continue;
        keys->shown[i] = true;
        keys->shown[i] = width_of_all(model, keys) <= room;
    }
}

static void draw_keys(const struct model *model, struct canvas *canvas)
{
    struct key_line keys = {.scroll_most = canvas->scroll_most};
    int row = canvas->rows - 1, column = MARGIN;
    actions_listed(&keys.all, model, keys.scroll_most);
    choose_keys(model, &keys, canvas->columns - 2 * MARGIN);
    for (unsigned i = 0; i < keys.all.count; i++) {
        if (!keys.shown[i])
            continue;
        int first = column;
        column = canvas_write(canvas, row, column, 0, STYLE_ACTION, keys.all.rows[i].label);
        column = canvas_write(canvas, row, column + 1, 0, STYLE_PLAIN,
                              action_words(model, &keys.all.rows[i], keys.scroll_most));
        canvas_spot(canvas, row, first, 1, column - first, spot_key(keys.all.rows[i].label));
        column += keys.gap;
    }
}

void draw_status(const struct model *model, struct canvas *canvas, enum style style,
                 const char *words)
{
    if (model->message[0] || model_asks_line(model))
        return;
    int row = canvas->rows - 2;
    if (!draw_is_short(canvas)) {
        draw_blank(canvas, row, 1);
        canvas_write(canvas, row, MARGIN, 0, style, words);
        return;
    }
    /* Into the rule, which may say more at its right end. */
    int end = canvas_write(canvas, row, MARGIN, 0, style, words);
    canvas_write(canvas, row, MARGIN - 1, 0, STYLE_PLAIN, " ");
    canvas_write(canvas, row, end, 0, STYLE_PLAIN, " ");
}

void draw_blank(struct canvas *canvas, int row, int rows)
{
    for (int r = row; r < row + rows; r++)
        for (int i = 0; i < canvas->columns; i++)
            canvas_write(canvas, r, i, 0, STYLE_PLAIN, " ");
}

/* A line that is too long shows its end: the cursor is always seen.  Its first character shown. */
static const char *shown_from(const struct canvas *canvas, int column, const struct field *field,
                              int *cursor)
{
    char before[FIELD_BYTES];
    const char *text = field->text, *at = before;
    int room = canvas->columns - column - 1;
    memcpy(before, field->text, field->cursor);
    before[field->cursor] = 0;
    while (*at && canvas_width(at) > room) {
        do {
            at++;
            text++;
        } while (((unsigned char)*at & 0xc0) == 0x80);
    }
    *cursor = column + canvas_width(at);
    return text;
}

void draw_field(struct canvas *canvas, int row, int column, const struct field *field)
{
    int cursor;
    const char *text = shown_from(canvas, column, field, &cursor);
    canvas_write(canvas, row, column, 0, STYLE_STRONG, text);
    canvas->cursor_row = row;
    canvas->cursor_column = cursor;
}

/* The word in which an error is stands out, when the whole line is seen. */
static void draw_wrong_word(const struct model *model, struct canvas *canvas, int row, int column)
{
    const struct field *field = &model->field;
    int cursor;
    char before[FIELD_BYTES], word[FIELD_BYTES];
    if (model->asking != FIELD_COMMAND || !model->wrong || !model->message[0] ||
        shown_from(canvas, column, field, &cursor) != field->text)
        return;
    const char *at = field->text;
    for (uint32_t left = model->wrong - 1; *at && left; left--) {
        do {
            at++;
        } while (((unsigned char)*at & 0xc0) == 0x80);
    }
    snprintf(before, sizeof before, "%.*s", (int)(at - field->text), field->text);
    snprintf(word, sizeof word, "%.*s", (int)strcspn(at, " ="), at);
    canvas_write(canvas, row, column + canvas_width(before), 0, STYLE_SELECTED, word);
}

void draw_prompt(const struct model *model, struct canvas *canvas, int row, int column)
{
    const char *label = model->asking->label[model->language];
    if (label && canvas_width(label) > canvas->columns / 2)
        label = "";
    if (label)
        column = canvas_write(canvas, row, column, 0, STYLE_DIM, label) + 1;
    else if (model->asking == FIELD_COMMAND && model->session)
        column = canvas_write(canvas, row, column, 0, STYLE_ACTION, session_host(model->session));
    column = canvas_write(canvas, row, column, 0, STYLE_ACTION, label ? ">" : ":") + 1;
    draw_field(canvas, row, column, &model->field);
    draw_wrong_word(model, canvas, row, column);
}

struct said {
    struct canvas *canvas;
    int row;
};

static void say_line(void *user, const char *line)
{
    struct said *said = user;
    canvas_write(said->canvas, said->row++, MARGIN, 0, STYLE_RISK, line);
}

/* What was said is never cut: the rule goes up as far as it needs. */
static void draw_message(const struct model *model, struct canvas *canvas, bool prompt)
{
    const char *words = model->message[0] ? model->message : model->stale;
    int width = canvas->columns - 2 * MARGIN;
    int lines = canvas_wrap(words, width, NULL, NULL);
    int most = canvas->rows / 2, end = canvas->rows - 1 - prompt;
    struct said said = {canvas, end - (lines < most ? lines : most)};
    draw_blank(canvas, said.row - 1, end - said.row + 1);
    canvas_rule(canvas, said.row - 1);
    canvas_wrap(words, width, say_line, &said);
}

/* Text that goes on below says so in the rule; an explanation counts its pages there. */
static void draw_more(const struct model *model, struct canvas *canvas)
{
    const char *words = model_say(model, WORD_MORE_BELOW);
    bool scrolls = model->screen->step == scroll_step && !(model->screen->shows & SHOWS_PAGES);
    if (!scrolls || canvas->scroll_most <= model->scroll || model->asking != FIELD_NONE)
        return;
    int row = draw_body_end(canvas); /* the live form has no rule there, but words */
    const char *first = canvas->cells[row * canvas->columns].bytes;
    row = strcmp(first, " ") == 0 ? canvas->rows - 2 : row;
    canvas_print(canvas, row, canvas->columns - canvas_width(words) - 3, 0, STYLE_DIM, " %s ",
                 words);
}

void draw_foot(const struct model *model, struct canvas *canvas)
{
    bool prompt = model_asks_line(model);
    bool own = model->asking && model->asking->stands == FIELD_IN_ANSWER_LINE;
    draw_more(model, canvas);
    if (model->message[0] || model->stale[0])
        draw_message(model, canvas, prompt || own);
    if (prompt) {
        draw_blank(canvas, canvas->rows - 2, 1);
        if (draw_is_short(canvas))
            canvas_rule(canvas, canvas->rows - 3);
        draw_prompt(model, canvas, canvas->rows - 2, MARGIN);
    }
    draw_keys(model, canvas);
}

/* Its last words give way to " ...", not what is noted behind it after two blanks.  `to` has room
 * for four bytes more than the command. */
static void command_fit(char *to, const char *command, int columns)
{
    const char *note = strstr(command, "  (");
    size_t bytes = strlen(command) + 5, kept = note ? (size_t)(note - command) : strlen(command);
    snprintf(to, bytes, "%s", command);
    while (canvas_width(to) > columns && kept > 0) {
        do
            kept--;
        while (kept > 0 && command[kept] != ' ');
        snprintf(to, bytes, "%.*s ...%s", (int)kept, command, note ? note : "");
    }
}

void draw_last_command(const struct model *model, struct canvas *canvas)
{
    if (!model->session || !model->last_command[0] || draw_is_short(canvas))
        return;
    int row = canvas->rows - 2;
    int column =
        canvas_write(canvas, row, MARGIN, 0, STYLE_DIM, model_say(model, WORD_LAST_COMMAND));
    char words[sizeof model->last_command + 4];
    command_fit(words, model->last_command, canvas->columns - column - 3 - MARGIN);
    canvas_write(canvas, row, column + 3, 0, STYLE_PLAIN, words);
}
