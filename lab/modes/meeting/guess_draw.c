/* Draws Guess for a group: the lesson's question, with one field for each person. */
#include "lab/modes/meeting/guess_rounds.h"

#include "lab/app/view/live.h"
#include "lab/modes/explore/layout.h"
#include "lab/modes/lesson/steps/question.h"
#include "lab/modes/meeting/chat.h"

#define GROUP_FIELD_COLUMNS 26 /* This includes the gap to the next field. */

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

static struct ui_field make_person_field(struct frame_context *frame, uint32_t person)
{
    const struct model *model = frame->model;
    const struct flow *flow = flow_of(model);
    const bool has_turn = person == flow->person && !rounds_are_over(model);
    struct ui_field field = {.text = field_text(frame, person),
                             .focused = has_turn && !model_asks_line(model)};

    if (flow->people > 1)
        field.name = person_name(model, person);
    else
        field.unit = question_unit(model, flow->question);
    if (has_turn && flow_question(model)->form == QUESTION_NUMBER)
        field.placeholder = tr(model->language, "Type a number", "숫자 입력");
    else if (has_turn)
        field.placeholder = tr(model->language, "Choose", "번호 선택");
    return field;
}

static int count_fields_per_row(const struct model *model, const struct canvas *canvas)
{
    const int people = (int)flow_of(model)->people;
    return canvas->phone ? ui_min(people, 2) : people;
}

static bool has_guess_scale(const struct model *model)
{
    return flow_question(model)->form == QUESTION_NUMBER &&
           flow_scale(model, flow_of(model)->question) > 0;
}

/* A blank row separates the fields from what is above them. */
static int count_field_rows(const struct model *model, const struct canvas *canvas)
{
    const int per_row = count_fields_per_row(model, canvas);
    return 1 + ((int)flow_of(model)->people + per_row - 1) / per_row;
}

static void draw_group_fields(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    const struct model *model = frame->model;
    const struct flow *flow = flow_of(model);
    const int per_row = count_fields_per_row(model, canvas);
    const struct rect fields = live_take_rows(&area, count_field_rows(model, canvas));
    const int columns = ui_min(GROUP_FIELD_COLUMNS, (fields.columns + 1) / per_row);

    for (int i = 0; i < (int)flow->people; i++) {
        const struct ui_field field = make_person_field(frame, (uint32_t)i);
        const struct rect box = {fields.row + 1 + i / per_row,
                                 fields.column + i % per_row * columns, 1, columns - 1};
        ui_field(canvas, box, &field);
        canvas_spot(canvas, box.row, box.column, box.rows, box.columns,
                    spot_row(i - (int)flow->person));
    }
    if (has_guess_scale(model))
        question_draw_scale(frame, canvas, area);
}

/* The tour's stop supplies the facts and the picture. */
static void prepare_topic_page(struct frame_context *frame, const struct model *model,
                               const struct canvas *canvas, struct question_page *page)
{
    char caption[2 * EXPLORE_TEXT_BYTES] = "";
    frame_context_init(frame, model);
    frame->unanswered = true;

    explore_format_caption(&TEXT(caption), model, canvas, page_body(canvas).columns);
    page->facts = frame_context_print(frame, "%s", caption);
    page->draw_picture = explore_draw_preview;
}

void group_guess_draw(const struct model *model, struct canvas *canvas, const char *instruction,
                      const char *button)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct flow *flow = flow_of(model);
    struct question_page page = {.instruction = instruction, .buttons = {{.label = button}}};
    struct ui_field field;
    if (lesson_is_topic(flow->lesson))
        prepare_topic_page(&frame, model, canvas, &page);
    else
        flow_stage(&frame, model);

    if (flow->people > 1) {
        page.heading = tr(model->language, "Your guesses", "우리의 예측");
        page.extra_rows = count_field_rows(model, canvas);
        page.extra_rows += QUESTION_SCALE_ROWS * has_guess_scale(model);
        page.draw_extra = draw_group_fields;
    } else if (flow_question(model)->form == QUESTION_NUMBER) {
        field = make_person_field(&frame, 0);
        page.field = &field;
    }

    if (meeting_is_on(model) && !rounds_are_over(model))
        page.buttons[1] = chat_make_paste_button(model, canvas);
    question_draw(&frame, canvas, &page);
}

bool group_guess_compares(const struct model *)
{
    return true;
}
