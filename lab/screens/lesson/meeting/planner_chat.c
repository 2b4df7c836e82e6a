/*
 * Turns the questions that are pasted into the planner into its agenda. A paste without questions
 * is read as the participants' names instead.
 */
#include <string.h>

#include "lab/base/paste/questions.h"
#include "lab/screens/lesson/meeting/agenda.h"
#include "lab/screens/lesson/meeting/chat.h"
#include "lab/screens/lesson/meeting/planner.h"
#include "lab/screens/lesson/meeting/storage.h"

static bool mentions_known_topic(const struct model *model, const char *text)
{
    return planner_match_question(model, text).relevance.is_technical;
}

static bool is_in_roster(const struct chat *chat, const char *name)
{
    for (uint32_t i = 0; i < chat->roster_count; i++)
        if (chat_name_similarity(chat->roster[i], name))
            return true;
    return false;
}

/* "SPOF: how do we find one?" has the form of a chat line, but nobody is called SPOF. */
static void read_question_asker(const struct model *model, struct chat *chat,
                                struct chat_line *line)
{
    if (!line->name[0] || is_in_roster(chat, line->name) ||
        !(line->is_question || chat->is_document))
        return;
    if (mentions_known_topic(model, line->name))
        chat_line_move_name_into_text(line);
    else
        chat_add_to_roster(chat, line->name);
}

/* In "Does Redis lose data? How do we prevent it?", the second question needs the first. */
static void prepare_questions(const struct model *model, struct chat *chat)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < chat->count; i++) {
        struct chat_line line = chat->lines[i];
        chat_line_tidy_question(&line);
        read_question_asker(model, chat, &line);
        if (line.shares_line && count && !mentions_known_topic(model, line.text))
            chat_line_append(&chat->lines[count - 1], line.text);
        else if (line.text[0])
            chat->lines[count++] = line;
    }
    chat->count = count;
}

/* One short line among others proves nothing, because a name such as Ha is a topic too. */
static bool has_pasted_questions(const struct model *model)
{
    const struct chat *chat = &paste_preview_of(model)->chat;
    uint32_t match_count_so_far = 0, question_count = 0;
    for (uint32_t i = 0; i < chat->count && !meeting_is_unfinished(model); i++) {
        const char *text = chat->lines[i].text;
        bool is_question = chat->lines[i].is_question;
        question_count += is_question;
        if (chat->is_document || model->asking == &question_field ||
            (is_question && !chat->lines[i].name[0]))
            return true;
        if (!mentions_known_topic(model, text))
            continue;
        match_count_so_far++;
        if (match_count_so_far > 1 || chat->count == 1 || is_question ||
            strchr(text, ' ') != strrchr(text, ' '))
            return true;
    }
    return question_count > 1 && question_count == chat->count;
}

/* A list may name its topics without asking, whereas a chat log also has replies. */
static bool is_planned_question(const struct model *model, const struct chat_entry *message)
{
    const struct chat *chat = &paste_preview_of(model)->chat;
    bool has_replies = false;
    if (message->picked || chat->is_document || question_is_asked(message->text))
        return true;
    for (uint32_t i = 0; i < chat->count; i++)
        has_replies |= chat->lines[i].has_timestamp && chat->lines[i].is_question;
    return (model->asking == &question_field && chat->count == 1) ||
           (!has_replies && mentions_known_topic(model, message->text));
}

static bool read_planner_line(const struct model *model, struct chat_entry *message)
{
    const enum language language = model->language;
    struct text summary = TEXT(message->summary);
    if (!has_pasted_questions(model))
        return names_reader.parse(model, message);
    if (!is_planned_question(model, message)) {
        text_add(&summary, tr(language, "not a question", "질문이 아님"));
        return false;
    }
    const struct planner_match match = planner_match_question(model, message->text);
    if (match.is_answered) {
        planner_append_own_question(&summary, model, &match, language);
        return true;
    }
    message->is_unanswered = true;
    message->has_related = match.subject != MEETING_NO_SUBJECT;
    text_add(&summary,
             tr(language, UI_STRONG("no answer: discuss it"), UI_STRONG("답변 없음: 토론 주제")));
    if (match.relevance.level == RELEVANCE_NONE)
        return true;

    text_printf(&summary, "\n%s ",
                message->adds_related && message->has_related
                    ? tr(language, UI_YOU("Also run:"), UI_YOU("함께 진행:"))
                    : tr(language, "Related:", "관련 질문:"));
    planner_append_own_question(&summary, model, &match, language);
    return true;
}

/* Not every participant asks a question, so only a document that has somebody new replaces the
 * names that are set. */
static bool should_use_roster(const struct agenda *plan, const struct chat *chat)
{
    if (plan->names[0][0] && !chat->is_document)
        return false;
    for (uint32_t i = 0; chat->roster_count > 1 && i < chat->roster_count; i++) {
        bool is_known = false;
        for (uint32_t k = 0; k < plan->people; k++)
            is_known |= chat_name_similarity(plan->names[k], chat->roster[i]) != 0;
        if (!is_known)
            return true;
    }
    return false;
}

/* A list replaces the agenda, whereas a single question joins those that were planned before. */
static void use_pasted_questions(struct model *model, const struct chat_entry *message,
                                 uint32_t count)
{
    uint32_t omitted_count = 0;
    if (count > 1 || meeting_of(model)->is_proposal)
        planner_clear(model);
    /* The questions that the lab answers get their rows first. */
    for (uint32_t i = 0; i < count; i++) {
        if (!message[i].is_unanswered)
            omitted_count += !planner_add_question(model, message[i].text, message[i].name);
        else if (message[i].has_related && message[i].adds_related)
            omitted_count += !planner_add_related(model, message[i].text);
    }
    for (uint32_t i = 0; i < count; i++)
        if (message[i].is_unanswered)
            omitted_count += !planner_add_question(model, message[i].text, message[i].name);
    const struct chat *chat = &paste_preview_of(model)->chat;
    if (should_use_roster(&meeting_of(model)->plan, chat)) {
        chat_use_roster(model, chat);
        if (chat->roster_count > PEOPLE_MAX)
            model_tell(model, "%s",
                       tr(model->language,
                          "Only the first four people guess. Press e to change them.",
                          "예측은 처음 4명만 합니다. e로 이름을 바꿀 수 있습니다."));
    }
    model->asking = FIELD_NONE;
    if (omitted_count)
        model_tell(model,
                   tr(model->language,
                      "A meeting has at most 4 runs and 8 items, so %u did not fit.",
                      "모임에는 실험 4개를 포함해 8개까지만 넣을 수 있어 %u개는 빠졌습니다."),
                   omitted_count);
    store_plan(model);
}

static void use_distinct_names(struct model *model, const struct chat_entry *message,
                               uint32_t count)
{
    struct chat_entry distinct[PEOPLE_MAX];
    uint32_t participant_count = 0;
    for (uint32_t i = 0; i < count && participant_count < PEOPLE_MAX; i++) {
        bool is_new = true;
        for (uint32_t k = 0; k < participant_count; k++)
            is_new = is_new && strcmp(distinct[k].value, message[i].value) != 0;
        if (is_new)
            distinct[participant_count++] = message[i];
    }
    names_reader.accept(model, distinct, participant_count);
}

static void use_planner_lines(struct model *model, const struct chat_entry *message, uint32_t count)
{
    if (has_pasted_questions(model))
        use_pasted_questions(model, message, count);
    else
        use_distinct_names(model, message, count);
}

const struct chat_reader planner_reader = {
    .prepare_questions = prepare_questions,
    .ignores_participants = has_pasted_questions,
    .parse = read_planner_line,
    .accept = use_planner_lines,
    .heading = {{"LAB'S QUESTION OR NAME", "답변할 질문 또는 이름"}},
    .button = {{"Add to the meeting", "모임에 넣기"}},
    .uses_every_line = true,
    .keeps_unassigned = true,
    .reads_single_line = true,
    .accepts_small_talk = true};
