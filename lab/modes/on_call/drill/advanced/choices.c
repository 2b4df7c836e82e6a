/*
 * Draws the rows below the prompt: an open question, the common commands, or the words that may
 * come next in a command. An incident can thus be handled by mouse alone.
 */
#include "lab/modes/on_call/drill/advanced/advanced.h"

#include <string.h>

#include "lab/base/words/words.h"

enum { CHOICE_ROWS = 3 };

struct choices {
    const struct word_picker *picker;
    const struct oncall *oncall;
    const char *last_word; /* The word that is being typed. */
    struct choice {
        char suffix[64];  /* A click appends it to the line. */
        int prefix_bytes; /* The number of bytes of `last_word` that are shown before it. */
    } items[MAX_CHOICES];
    int count;
};

static void add_choice(struct choices *choices, const char *rest, const char *suffix, int typed)
{
    struct choice choice = {.prefix_bytes = typed};
    text_printf(&TEXT(choice.suffix), "%s%s", rest, suffix);
    for (int i = 0; i < choices->count; i++)
        if (strcmp(choices->items[i].suffix, choice.suffix) == 0)
            return;
    if (choices->count < MAX_CHOICES)
        choices->items[choices->count++] = choice;
}

/* A component stays hidden until some output names it. A metric is chosen in two steps: first its
 * component, then its name. */
static void add_candidate(void *user, const char *word, const char *)
{
    struct choices *choices = user;
    char name[NAME_BYTES] = "";
    size_t typed = strlen(choices->last_word), length = strcspn(word, ".");
    text_add_bytes(&TEXT(name), word, length);
    bool is_component = oncall_has_component(choices->oncall, name);
    if (strncmp(word, choices->last_word, typed) != 0 || !word[typed] ||
        (is_component && links_find_component(choices->picker, name) < 0))
        return;
    bool is_metric = is_component && word[length];
    if (is_metric && typed <= length)
        add_choice(choices, name + typed, ".", (int)typed);
    else if (strchr(choices->last_word, '='))
        add_choice(choices, word + typed, " ", (int)strlen(strchr(choices->last_word, '=') + 1));
    else
        add_choice(choices, word + typed, strchr(word, '=') ? "" : " ",
                   (int)(is_metric ? typed - length - 1 : typed));
}

/* Numbers and lists have no completions, so they are put together from digits, units and names. */
static void add_value_tokens(struct choices *choices, bool is_redis_setting)
{
    const char *tokens =
        is_redis_setting ? "1 2 3 4 5 6 7 8 9 0 kb mb gb" : "1 2 3 4 5 6 7 8 9 0 ms s /s mb Mbit";
    char token[8];
    while (text_list_next(&tokens, token, sizeof token))
        add_choice(choices, token, "", 0);
    if (is_redis_setting)
        return;
    add_choice(choices, ",", "", 0);
    for (uint32_t i = 0; i < choices->picker->component_count; i++)
        add_choice(choices, choices->picker->components[i], "", 0);
}

static const struct choices *collect_choices(const struct model *model)
{
    static struct choices collected; /* It is too large for the stack. */
    struct choices *choices = &collected;
    const struct drill_view *view = drill_view_of(model);
    const struct field *field = &model->field;
    const char *space = strrchr(field->text, ' ');
    choices->picker = &view->picker;
    choices->oncall = drill_console(view->drill);
    choices->last_word = space ? space + 1 : field->text;
    choices->count = 0;
    if (!view->picker.is_choosing || oncall_stage(choices->oncall) != ONCALL_WORKING ||
        oncall_prompt_state(choices->oncall) != ONCALL_PROMPT_COMMAND ||
        field->cursor != field->used || field->text[0] == '#' ||
        (!space && !view->picker.first_choice))
        return choices;
    drill_complete(view->drill, field->text, add_candidate, choices);
    bool after_set = word_listed("SET", field->text) && strcmp(choices->last_word, "SET") != 0;
    if (!choices->count && (strchr(choices->last_word, '=') || after_set))
        add_value_tokens(choices, word_listed("CONFIG", field->text));
    return choices;
}

void choices_insert(struct model *model, int index)
{
    const struct choices *choices = collect_choices(model);
    if (index < choices->count)
        field_insert(&model->field, choices->items[index].suffix);
}

static int link_draw(struct canvas *canvas, int row, int end, const char *label, int link)
{
    int column = ui_right(canvas, row, end, STYLE_YOU, label);
    canvas_spot(canvas, row, column, 1, end - column, (struct spot){SPOT_ITEM, link});
    return column - 2;
}

static void draw_words(const struct choices *choices, struct canvas *canvas, struct rect area,
                       enum language language)
{
    int first = choices->picker->first_choice - 1, last_row = area.row + area.rows - 1;
    int row = area.row, column = area.column, end = area.column + area.columns;
    int more_end = link_draw(canvas, last_row, end, tr(language, "erase", "지우기"), LINK_ERASE);
    const char *more = tr(language, "more", "더 보기");
    int i = first = first > 0 && first < choices->count ? first : 0;
    for (; i < choices->count; i++) {
        const struct choice *choice = &choices->items[i];
        size_t bytes = strlen(choice->suffix);
        char label[2 * sizeof choice->suffix];
        text_printf(&TEXT(label), "%s%.*s",
                    choices->last_word + strlen(choices->last_word) - choice->prefix_bytes,
                    (int)bytes - (choice->suffix[bytes - 1] == ' '), choice->suffix);
        int width = canvas_width(label);
        if (column + width > end && row < last_row) {
            row++;
            column = area.column;
        }
        if (row == last_row && column + width > more_end - ui_width(more) - 1)
            break;
        canvas_write(canvas, row, column, end, STYLE_CODE, label);
        canvas_spot(canvas, row, column, 1, width, (struct spot){SPOT_ITEM, LINK_CHOICE + i});
        column += width + 2;
    }
    if (first || i < choices->count)
        link_draw(canvas, last_row, more_end, more, LINK_MORE + (i < choices->count ? i : 0));
}

/* Appends the open question, the predictions so far, and the number of queued pasted lines. */
static void append_question(struct text *to, const struct oncall *oncall, enum language language)
{
    const struct oncall_prediction *predictions;
    uint32_t count = oncall_open_predictions(oncall, &predictions),
             queued = oncall_chat_queued_count(oncall);
    if (oncall_prompt_state(oncall) == ONCALL_PROMPT_COMMAND)
        text_printf(to, *oncall_question(oncall) ? UI_MUTED("%s") : "%s", oncall_question(oncall));
    else
        text_printf(to, UI_STRONG("%s") "%s", oncall_question(oncall), count || queued ? "\n" : "");
    for (uint32_t i = 0; i < count; i++)
        text_printf(to, "%s%s → " UI_YOU("%u"), i ? ", " : tr(language, "Predictions: ", "예측: "),
                    *predictions[i].author ? predictions[i].author : tr(language, "you", "나"),
                    predictions[i].graph);
    if (queued)
        text_printf(to, tr(language, "%sQueued lines: %u", "%s대기 중인 줄: %u개"),
                    to->used && to->at[to->used - 1] != '\n' ? "   " : "", queued);
}

/* Makes each answer to a prediction, such as "1 (yes)", a click target that presses its digit. */
static void add_answer_targets(struct canvas *canvas, struct rect area)
{
    for (int row = area.row; row < area.row + area.rows; row++) {
        struct cell *cells = &canvas->cells[row * canvas->columns + area.column];
        for (int i = 0; i + 2 < area.columns; i++) {
            if (!strspn(cells[i].bytes, "01234") || cells[i + 2].bytes[0] != '(' ||
                (i && (i < 2 || !strspn(cells[i - 2].bytes, ",?"))))
                continue;
            int end = i;
            while (end < area.columns - 1 && cells[end].bytes[0] != ')')
                end++;
            cells[i].style = STYLE_YOU;
            canvas_spot(canvas, row, area.column + i, 1, end + 1 - i, spot_key(cells[i].bytes));
        }
    }
}

/* Real commands come first. A link to all commands follows. */
static void draw_commands(const struct model *model, struct canvas *canvas, struct rect area)
{
    const char *more = tr(model->language, "all commands", "모든 명령");
    const int end = area.column + area.columns;
    const int more_column = ui_right(canvas, area.row, end, STYLE_MUTED, more);
    canvas_spot(canvas, area.row, more_column, 1, end - more_column,
                (struct spot){SPOT_ITEM, LINK_MORE});

    int column = area.column;
    for (int i = 0; oncall_commands[i].name; i++) {
        const struct oncall_command *command = &oncall_commands[i];
        const int width = ui_width(command->name);
        if ((command->purpose != ONCALL_SHELL && !word_listed(command->name, "help")) ||
            !oncall_lists_command(advanced_get_console(model), command) ||
            column + width + 2 > more_column)
            continue;

        ui_text(canvas, area.row, column, end, STYLE_CODE, command->name);
        canvas_spot(canvas, area.row, column, 1, width, (struct spot){SPOT_ITEM, LINK_COMMAND + i});
        column += width + 2;
    }
}

int choices_count_rows(const struct model *model, const struct canvas *canvas, int columns)
{
    char question[CONSOLE_TEXT_BYTES] = "";
    append_question(&TEXT(question), advanced_get_console(model), model->language);
    if (*question)
        return ui_paragraph_rows(columns, question);
    if (collect_choices(model)->count)
        return CHOICE_ROWS;
    return !canvas->phone; /* A single row is too low for a finger. */
}

int choices_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    char question[CONSOLE_TEXT_BYTES] = "";
    append_question(&TEXT(question), advanced_get_console(model), model->language);
    if (*question) {
        ui_paragraph(canvas, area, 0, STYLE_TEXT, question);
        add_answer_targets(canvas, area);
        return area.rows;
    }

    const struct choices *choices = collect_choices(model);
    if (choices->count)
        draw_words(choices, canvas, area, model->language);
    else
        draw_commands(model, canvas, area);
    return area.rows;
}
