/* Words a question's values, and describes its choices and hints. See question.h. */
#include "lab/modes/lesson/steps/question.h"

#include <string.h>

#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/screen.h"

static_assert(LESSON_MARKS <= CHOICE_ROWS_MAX, "each component has a row");

const char *question_unit(const struct model *model, uint32_t index)
{
    const char *unit = flow_question_at(model, index)->unit;
    if ((flow_question_at(model, index)->metric.flags & METRIC_THROUGHPUT) && !strchr(unit, '/'))
        return model->language == LANGUAGE_KO  ? "건/초"
               : strcmp(unit, "messages") == 0 ? "messages/s"
               : strcmp(unit, "requests") == 0 ? "requests/s"
                                               : "per second";
    return strcmp(unit, "s") == 0 ? tr(model->language, "s", "초")
                                  : word_counted(model->language, unit, 2);
}

static const char *question_get_gap_before(const char *unit)
{
    const bool is_attached = !unit[0] || unit[0] == '%' || (unit[0] & 0x80);
    return is_attached ? "" : " ";
}

const char *question_unit_suffix(struct frame_context *context, uint32_t index)
{
    const char *unit = question_unit(context->model, index);
    return frame_context_print(context, "%s%s", question_get_gap_before(unit), unit);
}

const char *question_label_count(struct frame_context *context, int64_t number, const char *label)
{
    return frame_context_print(context, "%s%s%s", frame_context_count(context, number),
                               question_get_gap_before(label), label);
}

const char *question_value(struct frame_context *context, uint32_t index, int64_t number)
{
    const struct question *question = flow_question_at(context->model, index);
    const char *unit = question->unit;
    char value[512] = "";
    if (question->form == QUESTION_NUMBER && (!unit[0] || unit[0] == '%' || strcmp(unit, "s") == 0))
        return frame_context_print(context, "%s%s", frame_context_count(context, number),
                                   question_unit_suffix(context, index));
    flow_value_add(&TEXT(value), context->model, index, number);
    return frame_prose(context, value);
}

const char *question_tolerance(struct frame_context *context, uint32_t index)
{
    const struct question *question = flow_question_at(context->model, index);
    const char *tolerance = question->within;
    int64_t amount;
    if (question->form != QUESTION_NUMBER || !tolerance[0] || strcmp(tolerance, "0") == 0)
        return NULL;
    int64_t scale;
    const struct value answer = {.unit = lesson_unit(question, &scale)};
    if (strchr(tolerance, '%') || !lesson_within(question, &answer, &amount) || amount == 0)
        return tolerance;
    return question->unit[0] == '%'
               ? frame_context_print(context, tr(context->model->language, "%s points", "%s%%p"),
                                     tolerance)
               : question_value(context, index, amount);
}

bool question_guess(const struct model *model, uint32_t index, uint32_t person, int64_t *number)
{
    const struct guess *guess = &flow_of(model)->guesses[index][person];
    *number = guess->number;
    return guess->locked || (!flow_of(model)->locked[index] && guess->field.used &&
                             flow_guess_read(model, index, guess->field.text, number));
}

const char *question_echo(struct frame_context *context, uint32_t index, const struct field *field)
{
    const char *text = field->text;
    int64_t number;
    /* A fraction is rounded, which would hide the digits that are still being typed. */
    bool is_fraction = strchr(text, '.') && !text[strspn(text, "0123456789,.")];
    if (!field->used || is_fraction || !flow_guess_read(context->model, index, text, &number))
        return text;
    return frame_context_print(context, "%s", GROUPED((uint64_t)number));
}

/* --- The list --------------------------------------------------------------------------------- */

static unsigned question_list_items(const struct model *model, const char *items[LESSON_MARKS])
{
    const struct question *question = flow_question(model);
    unsigned count = 0;
    if (question->form == QUESTION_MAP)
        return flow_marks(model, flow_of(model)->question, items);

    for (; count < LESSON_CHOICES && question->choices[count]; count++)
        items[count] = question->choices[count];
    return count;
}

static bool question_is_chosen_by(const struct model *model, uint32_t person, int item)
{
    int64_t number;
    if (!question_guess(model, flow_of(model)->question, person, &number))
        return false;
    if (flow_question(model)->form == QUESTION_MAP)
        return number >> item & 1;
    return number == item;
}

/* The names of those who chose the item follow its label, with which they wrap. */
static void question_describe_choice(const struct model *model, int item, struct choice_row *row)
{
    const struct flow *flow = flow_of(model);
    const char *items[LESSON_MARKS], *gap = "  ";
    struct text label = TEXT(row->label);
    question_list_items(model, items);
    prose_format(&label, model, items[item]);
    row->is_checked = question_is_chosen_by(model, flow->person, item);

    for (uint32_t person = 0; flow->people > 1 && person < flow->people; person++) {
        if (!question_is_chosen_by(model, person, item))
            continue;
        text_printf(&label, UI_YOU("%s%s"), gap, person_name(model, person));
        gap = ", ";
    }
}

static struct field *question_get_field(const struct model *model)
{
    struct flow *flow = flow_of(model);
    return &flow->guesses[flow->question][flow->person].field;
}

/* A choice is stored as its letter, as in the lesson file. */
static void question_select_choice(struct model *model, int item)
{
    if (!flow_open_question(model))
        return;
    field_set(question_get_field(model), (const char[]){(char)('a' + item), 0});
    frame_reveal_end(model);
}

static void question_select_component(struct model *model, int item)
{
    flow_of(model)->map_cursor = (uint32_t)item;
}

static void question_toggle_component(struct model *model, int item)
{
    const char *names[LESSON_MARKS];
    char list[FIELD_BYTES] = "";
    struct field *field = question_get_field(model);
    const unsigned count = flow_marks(model, flow_of(model)->question, names);
    if (!flow_open_question(model))
        return;

    lesson_marks_add(&TEXT(list), names, count,
                     lesson_marks_among(field->text, names, count) ^ INT64_C(1) << item);
    field_set(field, list);
}

bool question_get_choices(const struct model *model, struct choice_list *list)
{
    const struct flow *flow = flow_of(model);
    const struct question *question = flow_question(model);
    const char *items[LESSON_MARKS];
    int64_t choice;
    if (!question || question->form == QUESTION_NUMBER)
        return false;

    *list = (struct choice_list){.count = (int)question_list_items(model, items),
                                 .selected = CHOICE_NONE,
                                 .describe = question_describe_choice,
                                 .select = question_select_choice};
    if (question->form == QUESTION_MAP) {
        list->selected = (int)flow->map_cursor;
        list->select = question_select_component;
        list->toggle = question_toggle_component;
        list->toggle_label = tr(model->language, "mark", "표시");
    } else if (question_guess(model, flow->question, flow->person, &choice) &&
               choice < list->count) {
        list->selected = (int)choice;
    }
    return list->count > 0;
}

/* A swipe arrives as an arrow key, and must not change the answer. */
static bool question_scrolls_by_arrows(const struct model *model)
{
    struct choice_list list;
    return (model->columns < CANVAS_PHONE_COLUMNS && model->scroll_most > 0) ||
           !question_get_choices(model, &list);
}

static void question_scroll_line(struct model *model, int by)
{
    model->scroll = step_within(model->scroll, 0, model->scroll_most);
    scroll_step(model, by);
}

const struct action question_keys[] = {
    {"Up", UNLISTED, .step = question_scroll_line, .by = -1, .here = question_scrolls_by_arrows},
    {"Down", UNLISTED, .step = question_scroll_line, .by = 1, .here = question_scrolls_by_arrows},
    {"PgDn", UNLISTED, {"read more", "더 읽기"}, .step = frame_scroll, .by = 1},
    {"PgUp", UNLISTED, {"back to the start", "처음으로"}, .step = frame_scroll, .by = -1},
    {.also = choice_list_keys},
    {0}};

/* --- Hints ------------------------------------------------------------------------------------ */

static uint32_t hint_count(const struct model *model)
{
    uint32_t count = 0;
    while (flow_question_hint(model, count))
        count++;
    return count;
}

static bool has_hints(const struct model *model)
{
    return flow_of(model)->step == STEP_PREDICT && hint_count(model) > 0;
}

static void next_hint(struct model *model)
{
    flow_of(model)->hints_shown = (flow_of(model)->hints_shown + 1) % (hint_count(model) + 1);
    frame_reveal_end(model);
}

static const char *hint_label(const struct model *model, uint32_t)
{
    uint32_t shown = flow_of(model)->hints_shown;
    return shown == 0                   ? NULL
           : shown == hint_count(model) ? tr(model->language, "hide the hint", "힌트 닫기")
                                        : tr(model->language, "next hint", "다음 힌트");
}

const struct action hint_keys[] = {
    {"h", ON_LINE, {"hint", "힌트"}, .call = next_hint, .here = has_hints, .says = hint_label},
    {0}};
