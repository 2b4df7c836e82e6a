/* The fields that a lesson opens: a guess, marks on the parts, what was seen. */
#include "lab/screens/lesson/steps/screen.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/home.h"
#include "lab/app/drive.h"
#include "lab/app/keys.h"
#include "lab/screens/lesson/meeting/chat.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/lesson/flow/prose_words.h"
#include "lab/screens/lesson/flow/save.h"
#include "lab/screens/lesson/words.h"
#include "lab/screens/lesson/meeting/guest.h"

static void press_watch_it(struct model *model)
{
    model->asking = FIELD_NONE;
    drive_play(model, true); /* as after any other guess */
}

static bool press_mark(struct model *model, const struct key *key)
{
    const char *names[LESSON_MARKS];
    uint32_t mark = key->letter == ' ' ? flow_of(model)->mark : key->letter - '1';
    if (mark >= flow_marks(model, flow_of(model)->question, names))
        return false;
    flow_mark(model, mark);
    return true;
}

static void click_mark(struct model *model, const struct part *part)
{
    const char *names[LESSON_MARKS];
    unsigned count = flow_marks(model, flow_of(model)->question, names);
    for (unsigned i = 0; i < count; i++)
        if (strcmp(names[i], part->name) == 0)
            flow_mark(model, i);
}

static void press_mark_up(struct model *model)
{
    flow_of(model)->mark -= flow_of(model)->mark > 0;
}

static void press_mark_down(struct model *model)
{
    const char *names[LESSON_MARKS];
    flow_of(model)->mark +=
        flow_of(model)->mark + 1 < flow_marks(model, flow_of(model)->question, names);
}

static void press_not_yet(struct model *model)
{
    if (invited_left(model))
        return;
    model->asking = FIELD_NONE;
    model->message[0] = 0;
    if (model->screen == PLACE_PREDICT && flow_of(model)->act)
        flow_previous(model);
    else if (model->screen == PLACE_PREDICT)
        flow_step(model, STEP_TRY);
    flow_of(model)->by_hand = false;
}

static void press_saw(struct model *model)
{
    if (!model->field.used && flow_over_meanwhile(model))
        return;
    if (meeting_of(model)->on) {
        if (!meeting_said(model))
            flow_step(model, STEP_EXPLAIN);
        return;
    }
    snprintf(flow_of(model)->saw, sizeof flow_of(model)->saw, "%s", model->field.text);
    save_saw(model);
    model->asking = FIELD_NONE;
    flow_step(model, STEP_EXPLAIN);
}

static void press_saw_later(struct model *model)
{
    if (meeting_of(model)->on)
        meeting_keep(model);
    else
        snprintf(flow_of(model)->saw, sizeof flow_of(model)->saw, "%s", model->field.text);
    model->asking = FIELD_NONE;
}

static void say_hint(struct model *model, const char *hint)
{
    struct text to = TEXT(model->message);
    text_add(&to, model_say(model, WORD_HINT_IS));
    text_add_char(&to, ' ');
    prose_add(&to, model, hint);
    model->redraw = true;
}

/* Each question has its own hints: h shows one after the other, then begins again.  In vary the
 * hints stay on the screen; a presented screen has no room for them and shows each hint once. */
static void press_hint(struct model *model)
{
    struct flow *flow = flow_of(model);
    uint32_t count = flow_hints(model);
    bool guessing = model->asking == FIELD_GUESS;
    if (count == 0 || (!guessing && flow->hints >= count)) {
        model_tell(model, "%s", model_say(model, count ? WORD_NO_MORE_HINTS : WORD_NO_HINT));
        return;
    }
    uint32_t *shown = guessing ? &flow->guess_hints : &flow->hints;
    if (guessing || lessons_of(model)->present)
        say_hint(model, flow_hint(model, *shown % count));
    ++*shown;
}

/* --- typing a guess --------------------------------------------------------------------------- */

/* A choice is the letter that was typed last, in either layout of the keyboard, and never pasted.
 * Any other guess takes any text: what is no guess is seen, and refused with an example. */
void guess_type(struct model *model, const struct question *question, struct field *field,
                const struct key *key)
{
    char letter[2] = {(char)(key->letter | 0x20), 0};
    int64_t number;
    if (!question || question->form != QUESTION_CHOICE || key->code != KEY_CODE_TEXT)
        field_key(field, key);
    else if (!key->pasted && key->letter < 0x80 && lesson_guess_read(question, letter, &number))
        field_set(field, letter);
    else
        model_tell(model, "%s", model_say(model, WORD_WRITE_CHOICE));
}

static void type(struct model *model, struct field *field, const struct key *key)
{
    guess_type(model, flow_question(model), field, key);
}

static struct field *open_guess(struct model *model)
{
    return &flow_of(model)->guesses[flow_of(model)->question][flow_of(model)->person].field;
}

static const struct screen *marks_instead(const struct model *model)
{
    return flow_on_map(model) ? FIELD_MARKS : NULL;
}

static uint64_t marked(const struct model *model)
{
    return flow_of(model)->mark;
}

/* --- the rows --------------------------------------------------------------------------------- */

static const char *lock_words(const struct model *model, uint32_t scroll_most)
{
    const struct flow *flow = flow_of(model);
    (void)scroll_most;
    for (uint32_t i = 0; i < flow->people; i++)
        if (i != flow->person && !flow->guesses[flow->question][i].locked)
            return tr(model->language, "lock, next person", "잠그고 다음 사람");
    return flow->by_hand ? model_say(model, WORD_LOCK_AND_PULL) : NULL;
}

static const char *person_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    return flow_of(model)->people == 1 && !meeting_of(model)->on ? model_say(model, WORD_ADD_PERSON)
                                                                 : NULL;
}

static const char *not_yet_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    return flow_of(model)->by_hand || flow_of(model)->shown
               ? NULL
               : model_say(model, flow_of(model)->act ? WORD_PREVIOUS_STEP : WORD_TO_TRY);
}

/* At a meeting another person has not locked a guess yet. */
static bool has_other_person(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    uint32_t open = 0;
    for (uint32_t i = 0; i < flow->people; i++)
        open += !flow->guesses[flow->question][i].locked;
    return !flow->shown && (!meeting_of(model)->on || open > 1);
}

static bool has_hints(const struct model *model)
{
    return flow_hints(model) > 0;
}

static bool takes_no_letter(const struct model *model)
{
    return !flow_takes_letter(model);
}

const struct action hint_keys[] = {
    {"h", ON_LINE, {"hint", "힌트"}, .call = press_hint, .useful = has_hints}, {0}};

static const struct action help_keys[] = {{"?", IN_HELP, {"help", "도움말"}, .call = keys_help},
                                          {0}};
/* `1` and Enter at home open the lesson at its beginning, however long the Enter took. */
static bool came_by_plug(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    return model->home.pulled && flow->by_hand && flow->people == 1 &&
           !flow->guesses[flow->question][0].field.used;
}

/* `1`, a long pause and `2` at home may mean lesson 12: its place; false: it is a guess. */
static bool may_mean_lesson(const struct model *model, uint32_t *at)
{
    const struct flow *flow = flow_of(model);
    const char *typed = flow->guesses[flow->question][0].field.text;
    return model->home.pulled && flow->by_hand && flow->people == 1 && typed[0] >= '0' &&
           typed[0] <= '9' && !typed[1] &&
           home_numbered(model, flow->lesson->number * 10 + (uint32_t)(typed[0] - '0'), at);
}

static bool is_unsure(const struct model *model)
{
    uint32_t at;
    return may_mean_lesson(model, &at);
}

static void press_lock(struct model *model)
{
    const struct flow *flow = flow_of(model);
    const char *typed = flow->guesses[flow->question][0].field.text;
    if (!is_unsure(model) || model->home.asked_back) {
        flow_lock(model);
        return;
    }
    model->home.asked_back = true;
    model_tell(
        model,
        model->language == LANGUAGE_KO
            ? "예측이 %s 맞으면 Enter를 한 번 더 누르세요. 강의 %u%s번을 열려면 o를 누르세요."
            : "Enter again locks the guess %s. If you meant lesson %u%s, press o.",
        typed, flow->lesson->number, typed);
}

static void press_that_lesson(struct model *model)
{
    uint32_t at;
    if (!may_mean_lesson(model, &at))
        return;
    field_clear(&flow_of(model)->guesses[flow_of(model)->question][0].field);
    model_home(model);
    model->message[0] = 0;
    model->home.cursor = at;
    flow_open(model, at);
}

static bool was_asked_back(const struct model *model)
{
    return model->home.asked_back && is_unsure(model);
}

static bool has_a_lock(const struct model *model)
{
    return !came_by_plug(model);
}

static void press_from_the_start(struct model *model)
{
    model->home.pulled = false;
    drive_begin(model, 0);
    flow_step(model, STEP_BRIEF);
}

static const struct action lock_keys[] = {{"Enter",
                                           ON_LINE,
                                           {"read first", "상황부터 읽기"},
                                           .call = press_from_the_start,
                                           .here = came_by_plug},
                                          {"Enter",
                                           ON_LINE,
                                           {"lock", "예측 잠그기"},
                                           .call = press_lock,
                                           .useful = has_a_lock,
                                           .says = lock_words},
                                          {"o",
                                           ON_LINE,
                                           {"that lesson", "그 강의 열기"},
                                           .call = press_that_lesson,
                                           .here = was_asked_back},
                                          {0}};
static const struct action around_keys[] = {{"b",
                                             ON_LINE,
                                             {"the situation", "상황 다시 보기"},
                                             .call = press_situation,
                                             .here = takes_no_letter},
                                            {"Space",
                                             ON_LINE,
                                             {"the situation", "상황 다시 보기"},
                                             .call = press_situation,
                                             .here = flow_takes_letter},
                                            {.also = note_keys},
                                            {.also = help_keys},
                                            {0}};
static const struct action people_keys[] = {
    {"Tab",
     ON_LINE,
     {"next person", "다음 사람"},
     .call = flow_person,
     .useful = has_other_person,
     .says = person_words},
    {.also = hint_keys},
    {.also = around_keys},
    {"Esc", ON_LINE, {"not yet", "나중에 하기"}, .call = press_not_yet, .says = not_yet_words},
    {0}};

static const struct action guess_keys[] = {{.also = lock_keys}, {.also = people_keys}, {0}};
const struct screen guess_field = {.keys = guess_keys,
                                   .chat = &guesses_reader,
                                   .stands = FIELD_IN_ANSWER_LINE,
                                   .field = open_guess,
                                   .type = type,
                                   .instead = marks_instead};

/* A guess on the parts: model->asking stays the guess, the keys are others. */
static const struct action marks_keys[] = {
    {.also = lock_keys},
    {"Space 1-9", ON_LINE, {"mark", "표시"}, .act = press_mark},
    {"Up", IN_HELP, {"part above", "위 부품"}, .call = press_mark_up, .second = 'k', .moves = true},
    {"Down",
     IN_HELP,
     {"part below", "아래 부품"},
     .call = press_mark_down,
     .second = 'j',
     .moves = true},
    {.also = people_keys},
    {0}};
const struct screen marks_field = {
    .keys = marks_keys, .stands = FIELD_WITHOUT_TEXT, .cursor = marked, .clicks = click_mark};

/* The guesses differ: a second round, or not. */
static const struct action differ_keys[] = {
    {"Enter", ON_LINE, {"second guess", "두 번째 예측"}, .call = flow_second},
    {.also = around_keys},
    {"Esc", ON_LINE, {"watch without it", "그대로 관찰하기"}, .call = flow_stay},
    {0}};
const struct screen differ_field = {
    .keys = differ_keys, .chat = &guesses_reader, .stands = FIELD_WITHOUT_TEXT};

/* The guess is right: watch it, or skip to Vary. */
static const struct action skip_keys[] = {
    {"Enter", ON_LINE, {"watch it", "관찰하기"}, .call = press_watch_it},
    {"Esc", IN_HELP, {"watch it", "관찰하기"}, .call = press_watch_it},
    {"v", ON_LINE, {"skip to vary", "바꾸기로"}, .call = flow_skip},
    {.also = help_keys},
    {0}};
const struct screen skip_field = {.keys = skip_keys, .stands = FIELD_WITHOUT_TEXT};

static const struct action saw_keys[] = {
    {"Enter", ON_LINE, {"go on", "설명으로"}, .call = press_saw},
    {.also = other_person_keys},
    {.also = note_keys},
    {"Esc", ON_LINE, {"look again first", "더 보기"}, .call = press_saw_later},
    {0}};
const struct screen saw_field = {
    .keys = saw_keys, .chat = &sentences_reader, .stands = FIELD_IN_ANSWER_LINE};
