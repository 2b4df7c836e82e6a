/* Draws Guess for a group: the lesson's card, with one field for each person. */
#include "lab/modes/meeting/guess_rounds.h"

#include <string.h>

#include "lab/modes/explore/layout.h"
#include "lab/modes/lesson/steps/card.h"
#include "lab/modes/meeting/chat.h"
#include "lab/pictures/map/map.h"

#define BUTTON_COLUMNS     27 /* The fields keep their width when the button's label changes. */
#define TALL_FIELD_COLUMNS 26
#define DIGITS_COLUMNS     16 /* Five large digits and a comma. */

struct fields {
    int per_row, columns; /* The columns include the gap to the next field. */
    int rows;             /* The height of one field. */
    int top;              /* The first row of the fields within the card's control. */
    bool names_above;     /* A name inside the field would leave no room for large digits. */
    struct card list; /* Its control is the list of choices above the fields, if there is one. */
};

/* Returns the text of a person's field. A choice and marked components are shown as their
 * numbers. */
static const char *field_text(struct frame_context *frame, uint32_t person)
{
    const struct model *model = frame->model;
    enum question_form form = flow_question(model)->form;
    const char *text = "";
    int64_t number;
    if (form == QUESTION_NUMBER)
        return question_echo(frame, flow_of(model)->question, &rounds_guess(model, person)->field);
    if (!rounds_read(model, person, &number))
        return text;
    for (unsigned i = 0; i < LESSON_MARKS; i++)
        if (form == QUESTION_MAP ? number >> i & 1 : number == i)
            text = frame_context_print(frame, "%s%s%u", text, text[0] ? "," : "", i + 1);
    return text;
}

static void draw_field(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       const struct fields *fields, uint32_t person)
{
    const struct model *model = frame->model;
    const struct flow *flow = flow_of(model);
    bool focused = person == flow->person && !rounds_are_over(model), is_tall = area.rows > 1;
    bool is_number = flow_question(model)->form == QUESTION_NUMBER;
    struct ui_field field = {
        .text = field_text(frame, person),
        .name = flow->people > 1 && !fields->names_above ? person_name(model, person) : NULL,
        .placeholder = !focused    ? NULL
                       : is_number ? tr(model->language, "Type a number", "숫자 입력")
                                   : tr(model->language, "Choose", "번호 선택"),
        .unit = flow->people == 1 ? question_unit(model, flow->question) : NULL,
        .focused = focused && !model_asks_line(model),
        .padded = is_tall};
    ui_field(canvas, area, &field);
    if (fields->names_above) {
        ui_fill_panel(canvas, (struct rect){area.row - 1, area.column, 1, area.columns},
                      STYLE_SURFACE, false);
        ui_text(canvas, area.row - 1, area.column + 2, 0,
                focused ? STYLE_YOU | STYLE_BOLD : STYLE_STRONG, person_name(model, person));
    }
    if (flow->people > 1)
        canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                    spot_row((int)person - (int)flow->person));
}

static void draw_fields(struct frame_context *frame, struct canvas *canvas, struct rect area,
                        const void *user)
{
    const struct fields *fields = user;
    const struct card *list = &fields->list;
    int participant_count = (int)flow_of(frame->model)->people;
    if (list->draw_control)
        list->draw_control(frame, canvas, area, list->user);
    for (int i = 0; i < participant_count; i++)
        draw_field(frame, canvas,
                   (struct rect){area.row + fields->top + i / fields->per_row,
                                 area.column + i % fields->per_row * fields->columns, fields->rows,
                                 fields->columns - 1},
                   fields, (uint32_t)i);
}

static void add_fields(const struct model *model, const struct canvas *canvas, struct card *card,
                       struct fields *fields)
{
    int participant_count = (int)flow_of(model)->people, columns = frame_card_columns(canvas) + 1;
    int name_columns = 0;
    bool is_list = card->control == CONTROL_LIST;
    if (is_list && participant_count == 1)
        return;
    *fields = (struct fields){
        .list = *card, .per_row = canvas->phone ? ui_min(participant_count, 2) : participant_count};
    for (int i = 0; i < participant_count; i++)
        name_columns = ui_max(name_columns, ui_width(person_name(model, (uint32_t)i)));
    fields->rows = !is_list && (canvas->large || participant_count == 1) ? UI_DIGIT_ROWS : 1;
    int min = fields->rows > 1 ? DIGITS_COLUMNS + 6 : ui_max(2 * name_columns + 3, 14);
    int beside_button = (columns - 3 - BUTTON_COLUMNS) / participant_count;
    fields->columns = beside_button >= min && !is_list ? beside_button : columns / fields->per_row;
    if (!canvas->phone)
        fields->columns = ui_min(fields->columns, participant_count > 1 ? TALL_FIELD_COLUMNS : 33);
    card->control = is_list ? CONTROL_LIST : CONTROL_FIELD;
    fields->names_above = fields->rows > 1 && participant_count > 1 &&
                          name_columns + DIGITS_COLUMNS + 7 > fields->columns;
    fields->top = card->control_rows + (is_list ? canvas->large : fields->names_above);
    card->control_rows =
        fields->top + fields->rows * ((participant_count + fields->per_row - 1) / fields->per_row);
    card->control_columns = is_list ? columns - 1 : fields->columns * fields->per_row - 1;
    card->draw_control = draw_fields;
    card->user = fields;
}

/* Moves the question's last sentence onto the previous line if it fits, to free a row for the
 * instruction. */
static const char *join_if_fits(struct frame_context *frame, const char *text, int columns)
{
    const char *newline = ui_width(text) < columns ? strchr(text, '\n') : NULL;
    return newline ? frame_context_print(frame, "%.*s %s", (int)(newline - text), text, newline + 1)
                   : text;
}

/* The tour's stop supplies the facts and the picture. */
static void prepare_topic_card(struct frame_context *frame, const struct model *model,
                               const struct canvas *canvas, struct card *card)
{
    char caption[2 * EXPLORE_TEXT_BYTES] = "";
    frame_context_init(frame, model);
    frame->unanswered = true;
    question_card(frame, canvas, card);
    explore_format_caption(&TEXT(caption), model, canvas, frame_card_columns(canvas));
    card->frame.caption = frame_context_print(frame, "%s", caption);
    card->frame.draw_picture = explore_draw_preview;
}

void group_guess_draw(const struct model *model, struct canvas *canvas, const char *instruction,
                      const char *button)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct flow *flow = flow_of(model);
    const char *names[LESSON_MARKS];
    struct map_marks marks = {.names = names, .cursor = (int)flow->map_cursor};
    struct fields fields;
    struct card card;
    int64_t marked = 0;
    if (lesson_is_topic(flow->lesson)) {
        prepare_topic_card(&frame, model, canvas, &card);
    } else {
        flow_stage(&frame, model);
        question_card(&frame, canvas, &card);
    }
    if (meeting_is_on(model) && !rounds_are_over(model))
        card.buttons[1] = chat_make_paste_button(model, canvas);
    if (flow->people > 1)
        card.lines[0].text = join_if_fits(&frame, card.lines[0].text, frame_card_columns(canvas));
    card_add_line(&card, (struct card_line){.text = instruction});
    add_fields(model, canvas, &card, &fields);
    if (button)
        card.buttons[0].label = button;
    if (flow_question(model)->form == QUESTION_MAP && !rounds_are_over(model)) {
        marks.count = flow_marks(model, flow->question, names);
        marks.marked = rounds_read(model, flow->person, &marked) ? (uint64_t)marked : 0;
        card.frame.marks = &marks;
    }
    card_draw(&frame, canvas, &card);
}

bool group_guess_compares(const struct model *model)
{
    (void)model;
    return true;
}
