/* Draws the rows below the prompt: a question, the words to click, or the common commands. */
#include "lab/modes/on_call/advanced/draw.h"

#include <string.h>

#include "lab/base/words/words.h"

enum { FOOTER_CHOICE_ROWS = 3 };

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
static void footer_draw_commands(const struct model *model, struct canvas *canvas, struct rect area)
{
    const char *more = tr(model->language, "all commands", "모든 명령");
    const int end = area.column + area.columns;
    const int more_column = ui_right(canvas, area.row, end, STYLE_MUTED, more);
    canvas_spot(canvas, area.row, more_column, 1, end - more_column, spot_row(LINK_MORE));

    int column = area.column;
    for (int i = 0; oncall_commands[i].name; i++) {
        const struct oncall_command *command = &oncall_commands[i];
        const int width = ui_width(command->name);
        if ((command->purpose != ONCALL_SHELL && !word_listed(command->name, "help")) ||
            !oncall_lists_command(on_call_of(model)->oncall, command) ||
            column + width + 2 > more_column)
            continue;

        ui_text(canvas, area.row, column, end, STYLE_CODE, command->name);
        canvas_spot(canvas, area.row, column, 1, width, spot_row(LINK_COMMAND + i));
        column += width + 2;
    }
}

/* Returns the choices for the line that is being typed, which are too large for the stack. */
static const struct choices *footer_collect_choices(const struct model *model)
{
    static struct choices choices;
    choices_collect(&choices, model);
    return &choices;
}

int footer_count_rows(const struct model *model, const struct canvas *canvas, int columns)
{
    char question[CONSOLE_TEXT_BYTES] = "";
    append_question(&TEXT(question), on_call_of(model)->oncall, model->language);
    if (*question)
        return ui_paragraph_rows(columns, question);
    if (footer_collect_choices(model)->count)
        return FOOTER_CHOICE_ROWS;
    return !canvas->phone; /* A single row is too low for a finger. */
}

int footer_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    char question[CONSOLE_TEXT_BYTES] = "";
    append_question(&TEXT(question), on_call_of(model)->oncall, model->language);
    if (*question) {
        ui_paragraph(canvas, area, 0, STYLE_TEXT, question);
        add_answer_targets(canvas, area);
        return area.rows;
    }

    const struct choices *choices = footer_collect_choices(model);
    if (choices->count)
        choices_draw(choices, canvas, area, model->language);
    else
        footer_draw_commands(model, canvas, area);
    return area.rows;
}
