/* Guesses, sentences and names from the call's chat. */
#include "lab/screens/lesson/meeting/chat.h"

#include <stdio.h>
#include <string.h>

#include "lab/tui/canvas/canvas.h"
#include "lab/base/paste/answers.h"
#include "lab/course/lesson/run.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/meeting/guest.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/session/link_line.h"

#define NAME_CELLS 8 /* beside a bar */

_Static_assert(PEOPLE_MAX == CHAT_PEOPLE, "everybody of a chat has a field");

static uint32_t people(const struct model *model, const char *names[CHAT_PEOPLE])
{
    for (uint32_t i = 0; i < flow_of(model)->people; i++)
        names[i] = flow_of(model)->names[i];
    return flow_of(model)->people;
}

/* "Minsu Kim" has no room: it is Minsu from now on. */
static void name_fit(struct model *model, const char *name, char to[SAVED_NAME_BYTES])
{
    struct field field;
    field_set(&field, name);
    if (canvas_width(name) > NAME_CELLS)
        field.text[field.used = field.cursor = (uint32_t)strcspn(name, " ")] = 0;
    while (canvas_width(field.text) > NAME_CELLS || field.used >= SAVED_NAME_BYTES)
        field_key(&field, &(struct key){.code = KEY_CODE_BACKSPACE});
    memcpy(to, field.text, field.used + 1);
    if (strcmp(to, name) != 0)
        chat_step_remember(model, name, to);
}

/* Who had only a letter gets the chat's name. */
static void join(struct model *model, const struct chat_said *said)
{
    struct flow *flow = flow_of(model);
    uint32_t person = (uint32_t)said->person;
    flow->people = person < flow->people ? flow->people : person + 1;
    if (flow->names[person][0] || !said->name[0])
        return;
    name_fit(model, said->name, flow->names[person]);
    if (meeting_of(model)->on)
        memcpy(meeting_of(model)->names[person], flow->names[person], SAVED_NAME_BYTES);
}

/* --- guesses ---------------------------------------------------------------------------------- */

/* People join before the first guess of all is locked. */
static bool others_may_join(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    for (uint32_t i = 0; i < QUESTIONS_MAX; i++)
        if (flow->locked[i] || flow->second[i])
            return false;
    return !meeting_of(model)->on && model->asking == FIELD_GUESS;
}

static int choices(const struct question *question)
{
    int count = 0;
    while (count < LESSON_CHOICES && question->choices[count])
        count++;
    return count;
}

static bool reads(void *user, const char *words)
{
    const struct model *model = user;
    int64_t number;
    if (flow_question(model)->form == QUESTION_CHOICE)
        return chat_choice(words, choices(flow_question(model))) >= 0;
    return flow_guess_read(model, flow_of(model)->question, words, &number);
}

static bool unwrap(const struct model *model, struct chat_line *line, struct text *why)
{
    if (!invited_unwrap(model, line, why))
        return false;
    chat_name_first(line, reads, (void *)model);
    return true;
}

static bool refuse(struct chat_said *said, const char *why)
{
    snprintf(said->shown, sizeof said->shown, "%s", why);
    return false;
}

static bool understands_guess(const struct model *model, struct chat_said *said)
{
    const struct flow *flow = flow_of(model);
    const struct question *question = flow_question(model);
    int choice =
        question->form == QUESTION_CHOICE ? chat_choice(said->text, choices(question)) : -1;
    if (choice >= 0)
        snprintf(said->value, sizeof said->value, "%c", 'a' + choice);
    else if (question->form == QUESTION_CHOICE ||
             !chat_answer(said->text, reads, (void *)model, said->value))
        return refuse(said, tr(model->language, "no guess", "예측이 아님"));
    if (model->asking == FIELD_GUESS && said->person >= 0 &&
        flow->guesses[flow->question][said->person].locked)
        return refuse(said, tr(model->language, "locked already", "이미 잠근 예측"));
    return flow_guess_words(model, flow->question, said->value, &TEXT(said->shown));
}

/* The last lock may open the next question, so all fields are filled before the first. */
static void take_guesses(struct model *model, const struct chat_said *said, uint32_t count)
{
    struct flow *flow = flow_of(model);
    if (model->asking == FIELD_DIFFER)
        flow_second(model);
    for (uint32_t i = 0; i < count; i++) {
        join(model, &said[i]);
        field_set(&flow->guesses[flow->question][said[i].person].field, said[i].value);
    }
    for (uint32_t i = 0; i < count; i++) {
        flow->person = (uint32_t)said[i].person;
        flow_lock(model);
    }
}

const struct chat_reader guesses_reader = {.people = people,
                                           .open = others_may_join,
                                           .unwrap = unwrap,
                                           .understands = understands_guess,
                                           .take = take_guesses};

/* --- sentences -------------------------------------------------------------------------------- */

static bool understands_sentence(const struct model *model, struct chat_said *said)
{
    int64_t number;
    const char *rest = said->text;
    bool is_guess = (lesson_guess_number(said->text, &number) && !strchr(said->text, ' ')) ||
                    link_line_next(&rest, &(struct link_line){0});
    if (is_guess || strlen(said->text) < 2)
        return refuse(said, tr(model->language, "no sentence", "문장이 아님"));
    return true;
}

/* Outside a meeting all share one field. */
static void take_sentences(struct model *model, const struct chat_said *said, uint32_t count)
{
    struct meeting *meeting = meeting_of(model);
    if (meeting->on)
        meeting_keep(model);
    for (uint32_t i = 0; i < count; i++) {
        if (!meeting->on) {
            field_insert(&model->field, model->field.used ? " / " : "");
            field_insert(&model->field, said[i].name);
            field_insert(&model->field, said[i].name[0] ? ": " : "");
            field_insert(&model->field, said[i].value);
            continue;
        }
        join(model, &said[i]);
        meeting->person = (uint32_t)said[i].person;
        field_set(&model->field, said[i].value);
        meeting_keep(model);
    }
    if (!meeting->on || meeting_said(model))
        return;
    bool watched = model->asking == FIELD_SAW;
    model->asking = FIELD_NONE;
    if (watched)
        flow_step(model, STEP_EXPLAIN);
}

const struct chat_reader sentences_reader = {
    .people = people, .understands = understands_sentence, .take = take_sentences};

/* --- names: whoever wrote anything is there --------------------------------------------------- */

static bool understands_name(const struct model *model, struct chat_said *said)
{
    (void)model;
    if (said->name[0])
        snprintf(said->value, sizeof said->value, "%s", said->name);
    else if (strlen(said->text) >= CHAT_NAME_BYTES || chat_is_small_talk(said->text))
        return false;
    memcpy(said->shown, said->value, sizeof said->shown);
    return true;
}

static void take_names(struct model *model, const struct chat_said *said, uint32_t count)
{
    struct choosing *choosing = &meeting_of(model)->choosing;
    for (uint32_t i = 0; i < count; i++)
        name_fit(model, said[i].value, choosing->names[i]);
    choosing->people = count > 1 ? count : choosing->people;
    choosing->cursor = meeting_rows(model) - 1;
    model->asking = FIELD_NONE;
}

const struct chat_reader names_reader = {
    .understands = understands_name, .take = take_names, .talk = true};
