/*
 * Turns the questions that are pasted into the planner into a draft. A paste without questions is
 * read as the participants' names instead.
 */
#include <string.h>

#include "lab/base/paste/questions.h"
#include "lab/modes/meeting/agenda.h"
#include "lab/modes/meeting/chat.h"
#include "lab/modes/meeting/planner_draft.h"
#include "lab/modes/meeting/records.h"

/* Some entry has almost any short word, such as Redis's "OK", so small talk is ruled out first. */
static bool mentions_known_topic(const struct model *model, const char *text)
{
    return !chat_is_small_talk(text) && planner_find_candidates(model, text).is_technical;
}

/* A document may list "Minsu Kim" and then say "Minsu", whereas a chat has one name for each
 * person. */
static bool is_in_roster(const struct chat *chat, const char *name)
{
    for (uint32_t i = 0; i < chat->roster_count; i++)
        if (chat_name_similarity(chat->roster[i], name) > !chat->is_document)
            return true;
    return false;
}

/* Several words before a colon, as in "Which is better: A or B?", usually belong to the question.
 */
static bool starts_with_phrase(const struct chat_line *line)
{
    char name[CHAT_NAME_BYTES] = "";
    if (line->has_timestamp || !strchr(line->name, ' '))
        return false;
    if (!question_read_name(name, line->name, strcspn(line->name, "(")))
        return true;
    return strchr(name, ' ') && !question_is_likely_name(name);
}

/* "SPOF: how do we find one?" has the form of a chat line, but nobody is called SPOF. */
static void read_question_asker(const struct model *model, struct chat *chat,
                                struct chat_line *line)
{
    if (!line->name[0] || is_in_roster(chat, line->name) ||
        !(line->is_question || chat->is_document))
        return;

    /* A single letter is a person, although the B of "B-tree" is a known word. */
    bool is_letter = !line->name[1];
    if (starts_with_phrase(line) || (!is_letter && mentions_known_topic(model, line->name)))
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

/* A list may name its topics without asking. Beside a question, such a line is a heading. */
static bool is_planned_question(const struct model *model, const struct chat_entry *message)
{
    const struct chat *chat = &paste_preview_of(model)->chat;
    if (message->picked || question_is_asked(message->text))
        return true;
    if (chat->is_document)
        return !chat->has_only_topics || !question_is_statement(message->text);
    if (chat->count == 1)
        return model->asking == &question_field || mentions_known_topic(model, message->text);

    for (uint32_t i = 0; i < chat->count; i++)
        if (chat->lines[i].is_question)
            return false;
    return !question_is_statement(message->text) && mentions_known_topic(model, message->text);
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

    text_add(&summary, tr(language, "question", "질문"));
    return true;
}

/* The draft lists the questions anyway, so the preview is needed only to rescue a skipped line. */
static bool has_only_questions(const struct model *model, const struct chat_entry *, uint32_t count)
{
    return has_pasted_questions(model) && count == paste_preview_of(model)->chat.count;
}

/* Not every participant asks a question, and a chat may use nicknames. So a chat replaces only the
 * last meeting's people, and only if none of them wrote. */
static void compare_roster(const struct model *model, const struct chat *chat,
                           struct planner_draft *draft)
{
    const struct meeting *meeting = meeting_of(model);
    const struct agenda *plan = &meeting->plan;
    uint32_t new_count = 0;
    for (uint32_t i = 0; i < chat->roster_count; i++) {
        bool is_known = false;
        for (uint32_t k = 0; k < plan->people; k++)
            is_known |= chat_name_similarity(plan->names[k], chat->roster[i]) != 0;
        new_count += !is_known;
    }

    bool is_last_group = true;
    for (uint32_t i = 0; i < plan->people; i++)
        is_last_group &= strcmp(plan->names[i], meeting->agenda.names[i]) == 0;
    memcpy(draft->roster, chat->roster, sizeof draft->roster);
    draft->roster_count = new_count ? chat->roster_count : 0;
    draft->replaces_people =
        draft->roster_count > 1 && (!plan->names[0][0] || chat->is_document ||
                                    (is_last_group && new_count == chat->roster_count));
}

static void use_pasted_questions(struct model *model, const struct chat_entry *messages,
                                 uint32_t count)
{
    if (count > PLANNER_QUESTIONS_MAX) {
        model_tell(model,
                   tr(model->language, "The limit is %d questions. Paste fewer.",
                      "질문은 최대 %d개입니다. 줄여서 붙여 넣으세요."),
                   PLANNER_QUESTIONS_MAX);
        return;
    }

    compare_roster(model, &paste_preview_of(model)->chat, planner_draft_of(model));
    planner_draft_fill(model, messages, count);
    planner_review_begin(model);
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

const struct chat_reader planner_reader = {.prepare_questions = prepare_questions,
                                           .ignores_participants = has_pasted_questions,
                                           .parse = read_planner_line,
                                           .accepts_immediately = has_only_questions,
                                           .accept = use_planner_lines,
                                           .uses_every_line = true,
                                           .keeps_unassigned = true,
                                           .reads_single_line = true,
                                           .accepts_small_talk = true};
