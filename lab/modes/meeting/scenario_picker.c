/* Lists the questions of a lesson with their scenarios, so that the host can choose one. */
#include "lab/modes/meeting/agenda.h"

#include "lab/app/input/keys.h"
#include "lab/app/view/page.h"
#include "lab/course/lesson/recap.h"
#include "lab/modes/meeting/records.h"

static const struct lesson_text *picker_text(const struct model *model)
{
    return &home_of(model)->lessons[meeting_of(model)->cursor]->text[model->language];
}

static void select_pick(struct model *model, int index)
{
    meeting_of(model)->picked_act = (uint32_t)index;
}

static void accept_pick(struct model *model)
{
    keys_leave_field(model);
    agenda_plan_selected(model, meeting_of(model)->picked_act);
}

/* Only the selected act shows its scenario, unless the screen is large. */
static void describe_act(const struct model *model, int index, struct choice_row *row)
{
    const struct lesson_text *text = picker_text(model);
    const uint32_t act = (uint32_t)index;
    struct text label = TEXT(row->label);
    for (uint32_t i = 0; i < text->question_count; i++) {
        if (text->questions[i].part != act)
            continue;
        if (label.used)
            text_add_char(&label, '\n');
        question_add_styled(&label, text->questions[i].words);
    }

    if (act != meeting_of(model)->picked_act &&
        (model->columns < CANVAS_LARGE_COLUMNS || model->rows < CANVAS_LARGE_ROWS))
        return;
    struct recap recap;
    recap_from_lesson(&recap, text, act, NULL, NULL);
    question_add_styled(&TEXT(row->note), recap.parts[RECAP_SCENARIO]);
}

static bool get_act_choices(const struct model *model, struct choice_list *list)
{
    *list = (struct choice_list){
        .count = (int)picker_text(model)->part_count[STEP_PREDICT],
        .selected = (int)meeting_of(model)->picked_act,
        .describe = describe_act,
        .select = select_pick,
        .confirm = accept_pick,
        .click_confirms = true,
        .heading = tr(model->language, "Which question should the meeting ask?",
                      "모임에서 어떤 질문을 풀까요?"),
        .confirm_label = tr(model->language, "Ask this question", "이 질문으로")};
    return true;
}

const struct screen act_picker = {
    .keys = picker_keys, .stands = FIELD_WITHOUT_TEXT, .choices = get_act_choices};
