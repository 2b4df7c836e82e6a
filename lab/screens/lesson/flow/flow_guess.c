/* The questions of a lesson: fields, locks, what they hide, the fault that they guard. */
#include "lab/screens/lesson/flow/flow.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/session/language/commands.h"
#include "lab/screens/lesson/flow/aside.h"
#include "lab/screens/lesson/flow/save.h"
#include "lab/course/lesson/run.h"
#include "lab/screens/lesson/words.h"
#include "lab/screens/lesson/meeting/guest.h"

static uint32_t questions(const struct model *model)
{
    uint32_t count = flow_text(model)->question_count;
    return count < QUESTIONS_MAX ? count : QUESTIONS_MAX;
}

bool flow_open_question(const struct model *model)
{
    if (!flow_active(model))
        return false;
    for (uint32_t i = 0; i < questions(model); i++)
        if (!flow_of(model)->locked[i] && flow_asks(model, i))
            return true;
    return false;
}

/* A later act plays the same script as this one: its answer would be seen here. */
static bool is_same_run(const struct model *model, const struct question *question)
{
    const struct lesson_text *text = flow_text(model);
    const struct block *now = lesson_script_fence(text, STEP_PREDICT, flow_of(model)->act);
    const struct block *later = lesson_script_fence(text, STEP_PREDICT, question->part);
    return question->part > flow_of(model)->act && now && later &&
           strcmp(now->words, later->words) == 0;
}

void flow_hide(struct model *model)
{
    struct flow *flow = flow_of(model);
    uint32_t count = 0;
    model->drive.halt_ns = TIME_NEVER;
    for (uint32_t i = 0; i < questions(model); i++) {
        const struct question *question = &flow_text(model)->questions[i];
        if (flow->locked[i] || (!flow_asks(model, i) && !is_same_run(model, question)))
            continue;
        for (unsigned h = 0; question->hides[h]; h++)
            flow->hidden[count++] = question->hides[h];
        if (!flow_asks(model, i))
            continue;
        uint64_t fault_ns = session_first(model->session, &question->fault);
        if (fault_ns != TIME_NEVER && fault_ns && fault_ns - 1 < model->drive.halt_ns)
            model->drive.halt_ns = fault_ns - 1;
    }
    flow->hidden[count] = NULL;
    session_hide(model->session, count ? flow->hidden : NULL);
}

/* The next one whose guess is not locked; false when all are. */
static bool to_unlocked(struct model *model)
{
    struct flow *flow = flow_of(model);
    model->redraw = true;
    for (uint32_t i = 0; i < flow->people; i++) {
        if (!flow->guesses[flow->question][i].locked) {
            flow->person = i;
            return true;
        }
    }
    return false;
}

static void chat_rule_tell(struct model *model)
{
    if (meeting_of(model)->on && flow_of(model)->people > 1)
        model_tell(model, "%s",
                   tr(model->language,
                      "Write your guesses in the chat, send them together, and paste them here.",
                      "채팅창에 답을 쓰고 함께 보낸 뒤 여기에 붙여넣으세요."));
}

void flow_ask(struct model *model)
{
    struct flow *flow = flow_of(model);
    flow->guess_hints = 0;
    for (flow->question = 0; flow->question < questions(model); flow->question++) {
        if (!flow->locked[flow->question] && flow_asks(model, flow->question)) {
            model->asking = FIELD_GUESS;
            if (to_unlocked(model))
                chat_rule_tell(model);
            else
                flow_offer_second(model);
            model->redraw = true;
            return;
        }
    }
    flow->question = flow_first_question(model);
    model->asking = FIELD_NONE;
}

/* A question stands where its words have room: not over a brief, a ladder or a part's figures. */
static void to_question(struct model *model)
{
    if (flow_of(model)->step == STEP_BRIEF)
        flow_step(model, STEP_TRY);
    while (model->depth > 1 && model->screen != PLACE_TRY && model->screen != PLACE_PREDICT)
        model_back(model);
}

static void ask_by_hand(struct model *model, const char *line)
{
    to_question(model);
    drive_play(model, false);
    flow_of(model)->by_hand = true;
    snprintf(flow_of(model)->fault, sizeof flow_of(model)->fault, "%s", line);
    flow_of(model)->fault_ns = session_now(model->session);
    flow_ask(model);
    if (flow_on_map(model)) /* it needs room */
        flow_step(model, STEP_PREDICT);
    chat_rule_tell(model);
}

/* `at 30s COMMAND`, `after 1s COMMAND`, `every 1s COMMAND`, `variant b COMMAND`, `b: COMMAND`: the
 * command. */
static const char *carried_out(const char *line)
{
    static const char *const before[] = {"at", "after", "every", "variant"};
    const char *first = line + strspn(line, " ");
    size_t word = strcspn(first, " ");
    if (word > 1 && first[word - 1] == ':')
        return carried_out(first + word);
    for (size_t i = 0; i < sizeof before / sizeof *before; i++) {
        const char *at = first;
        size_t bytes = strlen(before[i]);
        if (strncmp(at, before[i], bytes) != 0 || at[bytes] != ' ')
            continue;
        at += bytes + strspn(at + bytes, " ");
        at += strcspn(at, " ");
        return carried_out(at);
    }
    return line;
}

bool flow_guards(struct model *model, const char *line)
{
    if (!flow_active(model))
        return false;
    line = carried_out(line);
    for (uint32_t i = 0; i < questions(model); i++) {
        char fault[COMMAND_BYTES];
        struct text text = TEXT(fault);
        const struct question *question = &flow_text(model)->questions[i];
        if (flow_of(model)->locked[i] || question->fault.count == 0)
            continue;
        language_join(&text, &question->fault);
        if (!lab_same_line(line, fault))
            continue;
        if (flow_asks(model, i))
            ask_by_hand(model, line);
        else /* a later act asks about it */
            model_tell(model, "%s", model_say(model, WORD_FAULT_LATER));
        return true;
    }
    return false;
}

bool flow_halts(struct model *model)
{
    if (flow_of(model)->put_off) /* by what is ahead, or was when the clock went back */
        flow_hide(model);
    return session_now(model->session) >= model->drive.halt_ns;
}

/* No question opens by itself: keys that were meant for the world would be typed into it.  It is
 * said why the clock stands, and Enter goes there.  A line that is being typed is left alone. */
void flow_halted(struct model *model)
{
    if (model->asking != FIELD_NONE)
        return;
    bool brief = flow_of(model)->step == STEP_BRIEF;
    if (!brief)
        to_question(model);
    model_tell(model, "%s", model_say(model, brief ? WORD_HALTED_BRIEF : WORD_HALTED));
}

/* --- guesses ---------------------------------------------------------------------------------- */

unsigned flow_marks(const struct model *model, uint32_t question, const char *names[LESSON_MARKS])
{
    return lesson_marks(&flow_text(model)->questions[question], model_world(model), names);
}

bool flow_on_map(const struct model *model)
{
    const struct question *question = flow_question(model);
    return question && question->form == QUESTION_MAP;
}

void flow_mark(struct model *model, uint32_t mark)
{
    struct flow *flow = flow_of(model);
    const char *names[LESSON_MARKS];
    char words[FIELD_BYTES];
    struct text text = TEXT(words);
    struct field *field = &flow->guesses[flow->question][flow->person].field;
    unsigned count = flow_marks(model, flow->question, names);
    int64_t bits;
    if (mark >= count || !lesson_marks_read(field->text, names, count, &bits))
        return;
    flow->mark = mark;
    text_clear(&text);
    lesson_marks_add(&text, names, count, bits ^ INT64_C(1) << mark);
    field_set(field, words);
}

bool flow_guess_read(const struct model *model, uint32_t at, const char *words, int64_t *number)
{
    const struct question *question = &flow_text(model)->questions[at];
    const char *names[LESSON_MARKS];
    if (question->form != QUESTION_MAP)
        return lesson_guess_read(question, words, number);
    return lesson_marks_read(words, names, flow_marks(model, at, names), number) && *number;
}

bool flow_understood(const struct model *model, uint32_t at, uint32_t person, struct text *to)
{
    return flow_guess_words(model, at, flow_of(model)->guesses[at][person].field.text, to);
}

bool flow_guess_words(const struct model *model, uint32_t at, const char *words, struct text *to)
{
    const struct question *question = &flow_text(model)->questions[at];
    int64_t number;
    if (!flow_guess_read(model, at, words, &number))
        return false;
    if (question->form == QUESTION_CHOICE)
        text_add(to, question->choices[number]);
    else if (question->form == QUESTION_MAP)
        text_add(to, words);
    else
        word_amount(to, model->language, number, question->unit);
    return true;
}

bool flow_takes_letter(const struct model *model)
{
    const struct question *question = flow_question(model);
    return model->asking == FIELD_GUESS && question && question->form == QUESTION_CHOICE;
}

const struct words *flow_how_to_write(const struct question *question)
{
    int64_t scale;
    if (question->form != QUESTION_NUMBER)
        return question->form == QUESTION_CHOICE ? WORD_WRITE_CHOICE : WORD_WRITE_MARKS;
    switch (lesson_unit(question, &scale)) {
    case UNIT_DURATION:
        return strcmp(question->unit, "s") == 0 ? WORD_WRITE_SECONDS : WORD_WRITE_TIME;
    case UNIT_SIZE:
        return WORD_WRITE_SIZE;
    case UNIT_PERCENT:
        return WORD_WRITE_PERCENT;
    default:
        return WORD_WRITE_NUMBER;
    }
}

static void skip_or_watch(struct model *model, struct session *session)
{
    if (flow_guessed_right(model, session))
        model->asking = FIELD_SKIP;
    else
        drive_play(model, true);
}

void flow_stay(struct model *model)
{
    struct flow *flow = flow_of(model);
    flow->locked[flow->question] = true;
    flow_hide(model);
    if (flow_open_question(model)) {
        flow_ask(model);
        return;
    }
    flow_step(model, STEP_WATCH);
    if (flow->knows && !meeting_of(model)->on)
        aside_run(model, flow_built(model, NULL),
                  singles_question(model) >= 0 ? "spof.parts" : NULL, skip_or_watch);
    else
        drive_play(model, true);
}

static void all_locked(struct model *model)
{
    const struct flow *flow = flow_of(model);
    bool agreed = flow->people > 1 && !flow->second[flow->question];
    if (flow_offer_second(model))
        return;
    flow_stay(model);
    if (agreed)
        model_tell(model, "%s", model_say(model, WORD_THEY_AGREE));
}

/* The person came by Tab at this question and has guessed nothing yet; a meeting names its people
 * before. */
static bool was_just_added(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    for (uint32_t i = 0; i < QUESTIONS_MAX; i++)
        if (flow->guesses[i][flow->person].locked)
            return false;
    return !meeting_of(model)->on && !flow->second[flow->question] && !flow->names[flow->person][0];
}

/* Whoever was added last and says nothing is not there. */
static bool leaves(struct model *model)
{
    struct flow *flow = flow_of(model);
    bool last = flow->people > 1 && flow->person + 1 == flow->people;
    if (!last || !was_just_added(model) || flow->guesses[flow->question][flow->person].field.used)
        return false;
    flow->people--;
    return true;
}

void flow_lock(struct model *model)
{
    struct flow *flow = flow_of(model);
    const struct question *question = flow_question(model);
    struct guess *guess = &flow->guesses[flow->question][flow->person];
    bool left = leaves(model);
    if (!left && !flow_keeps_first(model) &&
        !flow_guess_read(model, flow->question, guess->field.text, &guess->number)) {
        model_tell(model, "%s %s", model_say(model, WORD_NO_GUESS),
                   model_say(model, flow_how_to_write(question)));
        return;
    }
    model->message[0] = 0;
    if (!left && invited_locked(model))
        return;
    guess->locked = !left;
    if (!left)
        save_guess(model, flow->person);
    if (!to_unlocked(model))
        all_locked(model);
}

/* Nobody joins for the second round; at a meeting those are there who are. */
static uint32_t people_most(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    if (flow->second[flow->question] || flow->shown)
        return flow->people;
    return meeting_of(model)->on ? meeting_of(model)->people : PEOPLE_MAX;
}

void flow_person(struct model *model)
{
    struct flow *flow = flow_of(model);
    struct guess *guesses = flow->guesses[flow->question];
    model->redraw = true;
    if (leaves(model)) {
        to_unlocked(model);
        model_tell(model, "%s",
                   tr(model->language, "The empty field is gone. Tab after a guess adds a person.",
                      "빈 칸을 뺐습니다. 예측을 쓰고 Tab을 누르면 사람이 늘어납니다."));
        return;
    }
    if (flow->people == 1 && !guesses[0].field.used) {
        model_tell(model, "%s", model_say(model, WORD_GUESS_FIRST));
        return;
    }
    if (flow->person + 1 == flow->people && flow->people < people_most(model) &&
        guesses[flow->person].field.used)
        flow->people++;
    for (uint32_t i = 1; i <= flow->people; i++) {
        uint32_t next = (flow->person + i) % flow->people;
        if (!guesses[next].locked) {
            flow->person = next;
            break;
        }
    }
}

uint64_t flow_apart(const struct model *model, uint32_t at, int64_t number)
{
    int64_t counted = flow_of(model)->counted[at].number;
    uint64_t marks = (uint64_t)(number ^ counted), apart = 0;
    if (flow_text(model)->questions[at].form != QUESTION_MAP)
        return (uint64_t)(number > counted ? number - counted : counted - number);
    for (; marks; marks >>= 1)
        apart += marks & 1;
    return apart;
}

int flow_nearest(const struct model *model, uint32_t at)
{
    const struct flow *flow = flow_of(model);
    int nearest = -1;
    uint64_t least = 0;
    if (!flow->counted_known[at])
        return -1;
    for (uint32_t i = 0; i < flow->people; i++) {
        uint64_t distance = flow_apart(model, at, flow->guesses[at][i].number);
        if (flow->guesses[at][i].locked && (nearest < 0 || distance < least)) {
            nearest = (int)i;
            least = distance;
        }
    }
    return nearest;
}

/* Of a map the first belief that fits: a part that is marked, or that is left out. */
static bool believes(const struct model *model, uint32_t at, int64_t number,
                     const struct belief *belief)
{
    const char *names[LESSON_MARKS];
    int64_t bits = 0;
    if (!belief->mark)
        return number >= belief->from && number <= belief->to;
    bool out = belief->mark[0] == '-';
    lesson_marks_read(belief->mark + out, names, flow_marks(model, at, names), &bits);
    return bits && (out ? (number & bits) == 0 : (number & bits) == bits);
}

const struct belief *flow_belief(const struct model *model, uint32_t at, uint32_t person)
{
    const struct question *question = &flow_text(model)->questions[at];
    int64_t number = flow_of(model)->guesses[at][person].number;
    for (uint32_t i = 0; i < question->belief_count; i++)
        if (believes(model, at, number, &question->beliefs[i]))
            return &question->beliefs[i];
    return NULL;
}

const char *person_name(const struct model *model, uint32_t person)
{
    if (flow_of(model)->people == 1) /* alone one needs no letter */
        return model_say(model, WORD_MY_GUESS);
    const char *name = flow_of(model)->names[person];
    return name[0] ? name : model_say(model, WORDS_OF_PERSON + person);
}
