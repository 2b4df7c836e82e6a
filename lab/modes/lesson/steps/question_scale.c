/* Shows a group's numeric guesses on a scale, on which a click also enters a number. */
#include "lab/modes/lesson/steps/question.h"

#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/steps/close_guesses.h"

#define SCALE_STEPS      40
#define FIRST_SCALE_ITEM 10000 /* The picture's items have lower numbers. */

static int64_t get_scale_step(const struct model *model)
{
    return ui_round_up((flow_scale(model, flow_of(model)->question) + SCALE_STEPS - 1) /
                       SCALE_STEPS);
}

static void question_mark_scale(const struct model *model, struct canvas *canvas, struct rect bar)
{
    const int64_t steps = flow_scale(model, flow_of(model)->question) / get_scale_step(model);
    const int last = ui_max(1, bar.columns - 1);
    for (int i = 0; i < bar.columns; i++)
        canvas_spot(
            canvas, bar.row, bar.column + i, bar.rows, 1,
            (struct spot){SPOT_ITEM, FIRST_SCALE_ITEM + (int32_t)((i * steps + last / 2) / last)});
}

bool question_read_scale(const struct model *model, int32_t item, struct field *field)
{
    char number[24];
    if (item < FIRST_SCALE_ITEM || !flow_open_question(model) ||
        flow_question(model)->form != QUESTION_NUMBER)
        return false;
    text_add_i64(&TEXT(number), (item - FIRST_SCALE_ITEM) * get_scale_step(model));
    field_set(field, number);
    return true;
}

/* Adds a person's guess, and their first one if they have changed it. Returns the new count. */
static int question_add_markers(struct frame_context *context, uint32_t person,
                                struct ui_marker *markers, int count)
{
    const struct model *model = context->model;
    const struct flow *flow = flow_of(model);
    const struct guess *first = &flow->first[flow->question][person];
    const char *name = person_name(model, person);
    int64_t number;
    if (!question_guess(model, flow->question, person, &number))
        return count;

    const char *label =
        frame_context_print(context, "%s %s", name, frame_context_count(context, number));
    markers[count++] = (struct ui_marker){number, label, name, STYLE_YOU | STYLE_BOLD};
    if (!flow->second[flow->question] || !first->locked || first->number == number)
        return count;

    label = frame_context_print(context, tr(model->language, "%s at first", "%s 처음 예측"), name);
    markers[count++] = (struct ui_marker){first->number, label, NULL, STYLE_MUTED};
    return count;
}

void question_draw_scale(struct frame_context *context, struct canvas *canvas, struct rect area)
{
    const struct model *model = context->model;
    const struct flow *flow = flow_of(model);
    struct ui_marker markers[2 * PEOPLE_MAX];
    struct ui_guess_bar bar = {.value = UI_NO_VALUE,
                               .max = flow_scale(model, flow->question),
                               .unit = question_unit_suffix(context, flow->question),
                               .guesses = markers};
    for (uint32_t person = 0; person < flow->people; person++)
        bar.guess_count = question_add_markers(context, person, markers, bar.guess_count);
    merge_close_guesses(&bar, markers);

    ui_guess_bar(canvas, area.row, area.column, area.columns, &bar);
    if (flow_open_question(model))
        question_mark_scale(model, canvas, area);
}
