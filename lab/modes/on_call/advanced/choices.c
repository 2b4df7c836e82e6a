/*
 * Lists the words that may come next in a command, so that an incident can be handled by mouse
 * alone.
 */
#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/modes/on_call/advanced/draw.h"

#include <string.h>

#include "lab/base/words/words.h"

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
static void add_candidate(void *user, const char *word, const char *help)
{
    struct choices *choices = user;
    char name[NAME_BYTES] = "";
    size_t typed = strlen(choices->last_word), length = strcspn(word, ".");
    (void)help;
    text_add_bytes(&TEXT(name), word, length);
    bool is_component = oncall_has_component(choices->call->oncall, name);
    if (strncmp(word, choices->last_word, typed) != 0 || !word[typed] ||
        (is_component && known_component_index(choices->call, name) < 0))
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
    for (uint32_t i = 0; i < choices->call->component_count; i++)
        add_choice(choices, choices->call->components[i], "", 0);
}

void choices_collect(struct choices *choices, const struct model *model)
{
    const struct on_call *call = on_call_of(model);
    const struct field *field = &model->field;
    const char *space = strrchr(field->text, ' ');
    choices->call = call;
    choices->last_word = space ? space + 1 : field->text;
    choices->count = 0;
    if (!call->is_choosing || call->stage != ONCALL_WORKING ||
        oncall_prompt_state(call->oncall) != ONCALL_PROMPT_COMMAND ||
        field->cursor != field->used || field->text[0] == '#' || (!space && !call->first_choice))
        return;
    drill_complete(drill_of(call->oncall), field->text, add_candidate, choices);
    bool after_set = word_listed("SET", field->text) && strcmp(choices->last_word, "SET") != 0;
    if (!choices->count && (strchr(choices->last_word, '=') || after_set))
        add_value_tokens(choices, word_listed("CONFIG", field->text));
}

static int link_draw(struct canvas *canvas, int row, int end, const char *label, int link)
{
    int column = ui_right(canvas, row, end, STYLE_YOU, label);
    canvas_spot(canvas, row, column, 1, end - column, spot_row(link));
    return column - 2;
}

void choices_draw(const struct choices *choices, struct canvas *canvas, struct rect area,
                  enum language language)
{
    int first = choices->call->first_choice - 1, last_row = area.row + area.rows - 1;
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
        canvas_spot(canvas, row, column, 1, width, spot_row(LINK_CHOICE + i));
        column += width + 2;
    }
    if (first || i < choices->count)
        link_draw(canvas, last_row, more_end, more, LINK_MORE + (i < choices->count ? i : 0));
}
