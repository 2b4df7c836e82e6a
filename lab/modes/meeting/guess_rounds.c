/* Implements the two rounds in which a group enters its guesses. See guess_rounds.h. */
#include "lab/modes/meeting/guess_rounds.h"

#include <string.h>

#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/steps/question.h"
#include "lab/modes/meeting/storage.h"

bool rounds_in_second(const struct model *model)
{
    return flow_of(model)->second[flow_of(model)->question];
}

struct guess *rounds_guess(const struct model *model, uint32_t person)
{
    return &flow_of(model)->guesses[flow_of(model)->question][person];
}

static struct guess *first_guess(const struct model *model, uint32_t person)
{
    return &flow_of(model)->first[flow_of(model)->question][person];
}

bool rounds_has_first_guess(const struct model *model, uint32_t person)
{
    return first_guess(model, person)->locked || rounds_guess(model, person)->locked;
}

struct field *rounds_field(struct model *model)
{
    return &rounds_guess(model, flow_of(model)->person)->field;
}

bool rounds_read(const struct model *model, uint32_t person, int64_t *number)
{
    const struct field *field = &rounds_guess(model, person)->field;
    return field->used && flow_guess_read(model, flow_of(model)->question, field->text, number);
}

/* The answer is not known yet, so a relative tolerance is taken from the largest guess. */
bool rounds_differ(const struct model *model)
{
    const struct question *question = flow_question(model);
    int64_t min = INT64_MAX, max = INT64_MIN, scale;
    for (uint32_t i = 0; i < flow_of(model)->people; i++) {
        const struct guess *guess = first_guess(model, i);
        min = guess->locked && guess->number < min ? guess->number : min;
        max = guess->locked && guess->number > max ? guess->number : max;
    }
    const struct value largest = {.unit = lesson_unit(question, &scale), .number = max};
    return min < max && !lesson_right(question, &largest, min);
}

uint32_t rounds_next_missing(const struct model *model)
{
    uint32_t person = flow_of(model)->person + 1;
    while (person < flow_of(model)->people && rounds_guess(model, person)->locked)
        person++;
    return person;
}

static void focus(struct model *model, uint32_t person)
{
    flow_of(model)->person = person;
    meeting_of(model)->overtype = rounds_in_second(model);
}

static uint32_t first_missing(const struct model *model)
{
    uint32_t person = 0;
    while (person < flow_of(model)->people && rounds_guess(model, person)->locked)
        person++;
    return person;
}

/* After a restart, some second guesses may have been stored, and others only drafted. */
static void begin_second_round(struct model *model)
{
    struct flow *flow = flow_of(model);
    for (uint32_t i = 0; i < flow->people; i++) {
        if (!rounds_in_second(model))
            *first_guess(model, i) = *rounds_guess(model, i);
        else if (!rounds_guess(model, i)->locked)
            *rounds_guess(model, i) = *first_guess(model, i);
        rounds_guess(model, i)->locked = false;
    }
    flow->second[flow->question] = true;
    load_drafts(model);
    focus(model, 0);
}

bool rounds_are_over(const struct model *model)
{
    return flow_of(model)->locked[flow_of(model)->question];
}

void rounds_open(struct model *model)
{
    if (meeting_is_on(model) && !rounds_are_over(model) && !rounds_in_second(model))
        load_drafts(model);
    if (rounds_are_over(model))
        focus(model, 0);
    else if (rounds_in_second(model) || first_missing(model) == flow_of(model)->people)
        begin_second_round(model);
    else
        focus(model, first_missing(model));
}

/* The list takes the digits and the arrows. A choice can also be typed as its letter. */
static void type_option(struct model *model, struct field *field, const struct key *key)
{
    const struct question *question = flow_question(model);
    const uint32_t index = (key->letter | 0x20) - 'a';
    if (key->code == KEY_CODE_BACKSPACE || key->code == KEY_CODE_DELETE)
        field_clear(field);
    else if (key->code == KEY_CODE_TEXT && !key->syllable && !key->pasted &&
             question->form == QUESTION_CHOICE && index < LESSON_CHOICES &&
             question->choices[index])
        field_set(field, (const char[]){(char)('a' + index), 0});
}

/* A number begins with a digit or a Korean numeral. Its echo is formatted, so only its end is
 * edited. */
static void type_number(struct model *model, struct field *field, const struct key *key)
{
    bool is_text = key->code == KEY_CODE_TEXT, *overtype = &meeting_of(model)->overtype;
    bool can_begin = (key->letter >= '0' && key->letter <= '9') || key->syllable;
    if (is_text && !can_begin && (*overtype || !field->used))
        return;
    if (is_text && *overtype)
        field_clear(field);
    *overtype = false;
    field->cursor = field->used;
    field_key(field, key);
}

static bool rounds_is_submitted(const struct model *model)
{
    return rounds_are_over(model) || rounds_guess(model, flow_of(model)->person)->locked;
}

static void rounds_refuse_change(struct model *model, int)
{
    if (rounds_are_over(model))
        model_tell(model, "%s",
                   tr(model->language, "The guesses are final.", "예측은 이미 확정되었습니다."));
    else
        model_tell(model, "%s",
                   tr(model->language,
                      "Already submitted. You can change your guess after discussion.",
                      "이미 제출한 예측입니다. 토론한 뒤에 바꿀 수 있습니다."));
}

void rounds_type(struct model *model, struct field *field, const struct key *key)
{
    if (rounds_is_submitted(model))
        rounds_refuse_change(model, 0);
    else if (flow_question(model)->form == QUESTION_NUMBER)
        type_number(model, field, key);
    else
        type_option(model, field, key);
}

bool rounds_get_choices(const struct model *model, struct choice_list *list)
{
    if (!question_get_choices(model, list))
        return false;

    if (rounds_is_submitted(model) && list->toggle)
        list->toggle = rounds_refuse_change;
    else if (rounds_is_submitted(model))
        list->select = rounds_refuse_change;
    return true;
}

void rounds_click_scale(struct model *model, int32_t item)
{
    if (!rounds_guess(model, flow_of(model)->person)->locked &&
        question_read_scale(model, item, rounds_field(model)))
        meeting_of(model)->overtype = true;
}

/* Returns false, with a message, if the focused field cannot be read. */
static bool accept_focused(struct model *model)
{
    uint32_t person = flow_of(model)->person;
    struct guess *guess = rounds_guess(model, person);
    int64_t number;
    model->message[0] = 0;
    if (rounds_are_over(model))
        return true;
    if (!rounds_in_second(model))
        return guess->locked || !guess->field.used || flow_lock_guess(model, person);
    if (!guess->field.used)
        guess->field = first_guess(model, person)->field;
    if (guess->field.used && !rounds_read(model, person, &number))
        return flow_lock_guess(model, person); /* This call fails and shows the expected format. */
    meeting_save_draft(model, person);
    return true;
}

void rounds_save(struct model *model)
{
    accept_focused(model);
}

void rounds_keep_draft(struct model *model)
{
    const struct flow *flow = flow_of(model);
    struct meeting *meeting = meeting_of(model);
    char draft[sizeof meeting->draft];
    int64_t number;
    if (model->screen != &group_guess_screen || !meeting_is_on(model) || rounds_are_over(model) ||
        rounds_guess(model, flow->person)->locked)
        return;
    /* A draft that cannot be read would replace a valid one, and block Enter after a restart. */
    if ((rounds_in_second(model) || rounds_field(model)->used) &&
        !rounds_read(model, flow->person, &number))
        return;
    text_printf(&TEXT(draft), "%u/%u/%u/%u/%s", meeting->at, flow->question, flow->person,
                (unsigned)rounds_in_second(model), rounds_field(model)->text);
    if (strcmp(draft, meeting->draft) == 0)
        return;
    bool was_typed_in = meeting->draft[0] != 0;
    meeting->draft[0] = 0;
    if (rounds_field(model)->used)
        memcpy(meeting->draft, draft, sizeof draft);
    if (rounds_field(model)->used || was_typed_in)
        meeting_save_draft_quietly(model, flow->person);
}

void rounds_focus(struct model *model, int delta)
{
    const struct flow *flow = flow_of(model);
    if (rounds_are_over(model) || !accept_focused(model))
        return;
    if (!rounds_in_second(model) && first_missing(model) == flow->people)
        begin_second_round(model);
    else
        focus(model, (flow->person + (delta < 0 ? flow->people - 1 : 1)) % flow->people);
}

/* If the group agreed and nobody has changed a guess, there was no second round to store. */
static void submit(struct model *model)
{
    struct flow *flow = flow_of(model);
    bool has_second_round = rounds_differ(model);
    int64_t number;
    for (uint32_t i = 0; i < flow->people; i++) {
        const struct guess *first = first_guess(model, i);
        has_second_round |=
            rounds_read(model, i, &number) && (!first->locked || number != first->number);
    }
    flow->second[flow->question] = has_second_round;
    for (uint32_t i = 0; i < flow->people; i++) {
        if (!has_second_round)
            *rounds_guess(model, i) = *first_guess(model, i);
        else if (rounds_read(model, i, &number))
            flow_lock_guess(model, i);
    }
    flow_submit(model);
}

/* In the first round, Enter in an empty field skips a person who is away. */
void rounds_enter(struct model *model)
{
    if (!accept_focused(model))
        return;
    if (rounds_are_over(model))
        flow_next(model);
    else if (rounds_in_second(model))
        submit(model);
    else if (rounds_next_missing(model) < flow_of(model)->people)
        focus(model, rounds_next_missing(model));
    else
        begin_second_round(model);
}

void rounds_paste(struct model *model, uint32_t person, const char *text)
{
    field_set(&rounds_guess(model, person)->field, text);
    if (!rounds_in_second(model)) {
        flow_lock_guess(model, person);
        return;
    }

    /* Somebody who is late makes a first guess during the second round. */
    if (!rounds_has_first_guess(model, person)) {
        struct flow *flow = flow_of(model);
        flow->second[flow->question] = false;
        flow_lock_guess(model, person);
        flow->second[flow->question] = true;
        *first_guess(model, person) = *rounds_guess(model, person);
        rounds_guess(model, person)->locked = false;
    }
    meeting_save_draft(model, person);
}

void rounds_finish_paste(struct model *model)
{
    if (rounds_in_second(model))
        focus(model, flow_of(model)->person);
    else
        rounds_open(model);
}
