/* Reads guesses, takeaways and names from the pasted chat of the meeting. */
#include "lab/modes/meeting/chat.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/input/paste.h"
#include "lab/base/words/amount.h"
#include "lab/base/paste/answers.h"
#include "lab/base/paste/choices.h"
#include "lab/course/lesson/run.h"
#include "lab/modes/meeting/guess_rounds.h"
#include "lab/modes/meeting/records.h"
#include "lab/modes/meeting/storage.h"
#include "lab/session/share/result_line.h"
#include "sim/engine/minmax.h"

static_assert(PEOPLE_MAX == CHAT_MAX_PARTICIPANTS, "everybody in a chat has a field");
static_assert(LESSON_CHOICES < CHAT_MAX_OPTIONS, "every choice can be assigned to a line");

const struct action paste_keys[] = {
    {PASTE_KEY, ON_LINE, {"paste the chat", "채팅 붙여 넣기"}, .call = paste_open_prompt}, {0}};

struct ui_button chat_make_paste_button(const struct model *model, const struct canvas *canvas)
{
    const char *label = canvas->phone ? tr(model->language, "Paste", "붙여 넣기")
                                      : tr(model->language, "Paste the chat", "채팅 붙여 넣기");
    return (struct ui_button){.key = PASTE_KEY, .label = label, .padded = canvas->large};
}

static uint32_t list_participants(const struct model *model,
                                  const char *names[CHAT_MAX_PARTICIPANTS])
{
    const struct agenda *agenda = &meeting_of(model)->agenda;
    for (uint32_t i = 0; i < agenda->people; i++)
        names[i] = agenda->names[i];
    return agenda->people;
}

/* A person who had only a letter takes the name from the chat, and a newcomer takes a seat. */
static void adopt_name(struct model *model, const struct chat_entry *message)
{
    struct meeting *meeting = meeting_of(model);
    struct agenda *agenda = &meeting->agenda;
    const uint32_t person = (uint32_t)message->person;
    if (!message->name[0] || (person < agenda->people && agenda->names[person][0]))
        return;

    text_add(&TEXT_CLEARED(agenda->names[person]), message->name);
    if (person >= agenda->people)
        flow_of(model)->people = agenda->people = person + 1;
    memcpy(flow_of(model)->names, agenda->names, sizeof agenda->names);
    memcpy(meeting->plan.names, agenda->names, sizeof agenda->names);
    if (meeting->plan.people) /* Otherwise, the plan is still to be loaded. */
        meeting->plan.people = agenda->people;
    store_agenda(model);
}

static bool reject_chat_line(struct chat_entry *message, const char *reason)
{
    snprintf(message->summary, sizeof message->summary, "%s", reason);
    return false;
}

/* --- Guesses ---------------------------------------------------------------------------------- */

/* Reads a choice or a set of components, and writes it in the form that a field holds. */
static enum chat_match match_options(const struct model *model, const char *text, struct text *out)
{
    const struct question *question = flow_question(model);
    const char *names[LESSON_MARKS];
    unsigned count = 0, index = 0;
    int64_t bits = 0;
    if (question->form == QUESTION_MAP) {
        count = flow_marks(model, flow_of(model)->question, names);
        enum chat_match match = chat_match_components(text, names, count, &bits);
        lesson_marks_add(out, names, count, bits);
        return match;
    }
    for (; count < LESSON_CHOICES && question->choices[count]; count++)
        names[count] = question->choices[count];
    enum chat_match match = chat_match_choice(text, names, count, &index);
    text_add_char(out, (char)('a' + index));
    return match;
}

static bool is_choice(const struct model *model, const char *text)
{
    char value[CHAT_TEXT_BYTES];
    return flow_question(model)->form != QUESTION_NUMBER &&
           match_options(model, text, &TEXT(value)) == CHAT_MATCH;
}

static bool is_guess(void *user, const char *text)
{
    const struct model *model = user;
    char value[CHAT_TEXT_BYTES];
    int64_t number;
    if (flow_question(model)->form != QUESTION_NUMBER)
        return match_options(model, text, &TEXT(value)) != CHAT_NO_MATCH;
    return flow_guess_read(model, flow_of(model)->question, text, &number);
}

static bool adds_components(const struct model *model, const char *text)
{
    return flow_question(model)->form == QUESTION_MAP && chat_is_addition(text) &&
           !chat_is_correction(text);
}

static bool unwrap_guess(const struct model *model, struct chat_line *line, struct text *reason)
{
    if (!guest_line_unwrap(model, line, reason))
        return false;
    chat_split_leading_name(line, is_guess, (void *)model);
    return true;
}

static enum chat_match match_all_or_none(const struct question *question,
                                         struct chat_entry *message)
{
    if (!question->all || (!chat_means_all(message->text) && !chat_means_none(message->text)))
        return CHAT_NO_MATCH;
    text_add_i64(&TEXT_CLEARED(message->value), chat_means_none(message->text) ? 0 : question->all);
    return CHAT_MATCH;
}

/* Determines the value for the person's input field, and stores it in the message. */
static enum chat_match find_guess(const struct model *model, struct chat_entry *message)
{
    const struct flow *flow = flow_of(model);
    bool is_revision = rounds_in_second(model) && message->person >= 0;
    const char *rest = message->text;
    char text[FIELD_BYTES + CHAT_TEXT_BYTES + 2];
    /* This result line was rejected, and the user then picked it manually. */
    if (result_line_next(&rest, &(struct result_line){0}))
        return CHAT_NO_MATCH;
    if (rounds_in_second(model) && chat_keeps_guess(message->text)) {
        if (is_revision)
            text_add(&TEXT(message->value),
                     flow->first[flow->question][message->person].field.text);
        return message->value[0] ? CHAT_MATCH : CHAT_NO_MATCH;
    }
    if (flow_question(model)->form == QUESTION_NUMBER) {
        if (!chat_extract_answer(message->text, is_guess, (void *)model, message->value))
            return match_all_or_none(flow_question(model), message);
        return chat_is_negated(message->text) ? CHAT_UNCLEAR : CHAT_MATCH;
    }
    enum chat_match match = match_options(model, message->text, &TEXT_CLEARED(message->value));
    if (match != CHAT_MATCH || !is_revision || message->is_continuation ||
        !adds_components(model, message->text))
        return match;
    text_printf(&TEXT(text), "%s,%s", rounds_guess(model, (uint32_t)message->person)->field.text,
                message->value);
    return match_options(model, text, &TEXT_CLEARED(message->value));
}

/* Lets the host say which choice an unread line means. Returns whether the host has chosen. */
static bool offer_guess_choices(const struct model *model, struct chat_entry *message)
{
    const struct question *question = flow_question(model);
    if (question->form != QUESTION_CHOICE || rounds_are_over(model))
        return false;

    uint32_t count = 0;
    while (count < LESSON_CHOICES && question->choices[count])
        count++;
    message->option_count = count + 1;
    if (!message->option)
        return false;

    text_add_char(&TEXT_CLEARED(message->value), (char)('a' + message->option - 1));
    return true;
}

static void append_guess_choice(struct text *to, const struct model *model,
                                const struct chat_entry *, uint32_t option)
{
    question_add_styled(to, flow_question(model)->choices[option - 1]);
}

static bool read_guess(const struct model *model, struct chat_entry *message)
{
    enum chat_match match = find_guess(model, message);
    if (match != CHAT_MATCH && offer_guess_choices(model, message))
        match = CHAT_MATCH;

    message->unclear = match == CHAT_UNCLEAR;
    if (message->unclear)
        return reject_chat_line(message,
                                tr(model->language, "which answer is it?", "어느 답인가요?"));
    if (match == CHAT_NO_MATCH && message->option_count)
        return reject_chat_line(message, tr(model->language, "no answer found", "답을 찾지 못함"));
    if (match == CHAT_NO_MATCH)
        return reject_chat_line(message, tr(model->language, "not a guess", "예측이 아님"));
    if (message->person < 0) /* A line without a name is read again once it has a person. */
        return true;
    if (rounds_are_over(model) || rounds_guess(model, (uint32_t)message->person)->locked)
        return reject_chat_line(message, tr(model->language, "already submitted", "이미 제출함"));
    return flow_guess_words(model, flow_of(model)->question, message->value,
                            &TEXT(message->summary));
}

static void use_guesses(struct model *model, const struct chat_entry *message, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        adopt_name(model, &message[i]);
        rounds_paste(model, (uint32_t)message[i].person, message[i].value);
    }
    rounds_finish_paste(model);
}

const struct chat_reader guesses_reader = {.list_participants = list_participants,
                                           .has_answered = rounds_has_first_guess,
                                           .offers_free_seat = true,
                                           .unwrap = unwrap_guess,
                                           .is_answer = is_choice,
                                           .is_continuation = adds_components,
                                           .parse = read_guess,
                                           .append_option = append_guess_choice,
                                           .accept = use_guesses,
                                           .heading = {{"GUESS", "예측"}},
                                           .button = {{"Use these guesses", "예측 가져오기"}}};

/* --- Takeaways -------------------------------------------------------------------------------- */

static bool read_takeaway(const struct model *model, struct chat_entry *message)
{
    int64_t number;
    const char *rest = message->text;
    /* A guess of several components, such as 1,4, is not a number. */
    bool is_numeric =
        lesson_guess_number(message->text, &number) || amount_has_misplaced_comma(message->text);
    bool is_old_guess = (is_numeric && !strchr(message->text, ' ')) ||
                        result_line_next(&rest, &(struct result_line){0}) ||
                        chat_keeps_guess(message->text);
    if (!message->picked && (is_old_guess || strlen(message->text) < 2))
        return reject_chat_line(message, tr(model->language, "not a sentence", "문장이 아님"));
    if (!message->picked && chat_is_pleasantry(message->text))
        return reject_chat_line(message, tr(model->language, "small talk", "잡담"));
    /* The first half of the sentence may have come with an earlier paste. */
    const char *earlier_text =
        message->person >= 0 ? meeting_of(model)->takeaways[message->person] : "";
    if (chat_is_unfinished(earlier_text) && !strstr(message->text, earlier_text) &&
        !chat_is_correction(message->text) &&
        strlen(earlier_text) + 1 + strlen(message->text) < sizeof message->value) {
        text_printf(&TEXT(message->value), "%s %s", earlier_text, message->text);
        text_add(&TEXT(message->summary), tr(model->language, "appended", "이어 붙임"));
    }
    return true;
}

/* A later message is appended to the sentence, unless it is worded as a correction. */
static bool continues_takeaway(const struct model *, const char *text)
{
    return !chat_is_correction(text);
}

static void use_takeaways(struct model *model, const struct chat_entry *message, uint32_t count)
{
    struct meeting *meeting = meeting_of(model);
    for (uint32_t i = 0; i < count; i++) {
        adopt_name(model, &message[i]);
        text_add(&TEXT(meeting->takeaways[message[i].person]), message[i].value);
        meeting_save_takeaway(model, (uint32_t)message[i].person);
        if ((uint32_t)message[i].person == flow_of(model)->person)
            field_set(&model->field, message[i].value);
    }
    takeaways_on_paste(model);
}

const struct chat_reader takeaways_reader = {
    .list_participants = list_participants,
    .offers_free_seat = true,
    .parse = read_takeaway,
    .is_continuation = continues_takeaway,
    .accept = use_takeaways,
    .heading = {{"", ""}},
    .button = {{"Use these takeaways", "한 줄 정리 가져오기"}}};

/* --- Names: everyone who wrote a message is a participant ------------------------------------- */

static bool read_name(const struct model *model, struct chat_entry *message)
{
    if (meeting_is_unfinished(model))
        return reject_chat_line(message,
                                tr(model->language, "the meeting has started", "이미 시작한 모임"));
    if (message->name[0])
        snprintf(message->value, sizeof message->value, "%s", message->name);
    else if (strlen(message->text) >= CHAT_NAME_BYTES || strchr(message->text, '?') ||
             chat_is_small_talk(message->text))
        return reject_chat_line(message, tr(model->language, "not a name", "이름이 아님"));
    memcpy(message->summary, message->value, sizeof message->summary);
    return true;
}

bool chat_set_people(struct model *model, const char *const names[], uint32_t count)
{
    char checked[PEOPLE_MAX][SAVED_NAME_BYTES] = {0};
    const uint32_t people = min_u32(count, PEOPLE_MAX);
    for (uint32_t i = 0; i < people; i++) {
        if (!chat_copy_bounded(checked[i], SAVED_NAME_BYTES, names[i], strlen(names[i]))) {
            model_tell(model,
                       tr(model->language,
                          "A name can have %d letters, or %d in Korean. Shorten: %s",
                          "이름은 영문 %d자, 한글 %d자까지입니다. 줄일 이름: %s"),
                       SAVED_NAME_BYTES - 1, (SAVED_NAME_BYTES - 1) / 3, names[i]);
            return false;
        }
        for (uint32_t k = 0; k < i; k++) {
            if (chat_name_similarity(names[k], names[i]) != 2)
                continue;
            model_tell(model,
                       tr(model->language, "Two people are called %s. Change one of the names.",
                          "%s 님이 두 명입니다. 한 명의 이름을 바꾸세요."),
                       names[i]);
            return false;
        }
    }

    struct agenda *plan = &meeting_of(model)->plan;
    memcpy(plan->names, checked, sizeof checked);
    plan->people = people;
    if (count > PEOPLE_MAX)
        model_tell(model, "%s",
                   tr(model->language, "Only the first four people guess. Press e to change them.",
                      "예측은 처음 4명만 합니다. e로 이름을 바꿀 수 있습니다."));
    return true;
}

/* A single name replaces only the first person. */
static void use_names(struct model *model, const struct chat_entry *message, uint32_t count)
{
    const struct agenda *plan = &meeting_of(model)->plan;
    const char *names[PEOPLE_MAX];
    for (uint32_t i = 0; i < PEOPLE_MAX; i++)
        names[i] = i < count ? message[i].value : plan->names[i];
    if (!chat_set_people(model, names, count > 1 ? count : plan->people))
        return;
    model->asking = FIELD_NONE;
    store_plan(model);
}

const struct chat_reader names_reader = {.parse = read_name,
                                         .accept = use_names,
                                         .heading = {{"NAME", "이름"}},
                                         .button = {{"Use these names", "이름 가져오기"}},
                                         .accepts_small_talk = true};
