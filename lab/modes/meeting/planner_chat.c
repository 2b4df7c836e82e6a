/*
 * Turns the questions that are pasted into the planner into its agenda. A paste without questions
 * is read as the participants' names instead.
 */
#include <assert.h>
#include <string.h>

#include "lab/base/paste/questions.h"
#include "lab/course/faq/faq.h"
#include "lab/modes/meeting/agenda.h"
#include "lab/modes/meeting/chat.h"
#include "lab/modes/meeting/planner.h"
#include "lab/modes/meeting/records.h"
#include "lab/modes/meeting/storage.h"

/* Some entry has almost any short word, such as Redis's "OK", so small talk is ruled out first. */
static bool mentions_known_topic(const struct model *model, const char *text)
{
    return !chat_is_small_talk(text) && planner_find_candidates(model, text).is_technical;
}

static bool is_in_roster(const struct chat *chat, const char *name)
{
    for (uint32_t i = 0; i < chat->roster_count; i++)
        if (chat_name_similarity(chat->roster[i], name))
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
    if (starts_with_phrase(line) || mentions_known_topic(model, line->name))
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

    const struct search_candidates candidates = planner_find_candidates(model, message->text);
    message->option_count = 1 + candidates.count;
    message->option = candidates.is_clear ? 1 : 0;
    return true;
}

static void append_planner_option(struct text *to, const struct model *model,
                                  const struct chat_entry *message, uint32_t option)
{
    const struct search_candidates candidates = planner_find_candidates(model, message->text);
    if (option)
        question_add_styled(to, search_get_candidate_question(model, &candidates.items[option - 1],
                                                              model->language));
    else
        text_add(to, tr(model->language, "Discuss it", "토론하기"));
}

/* Adds the question if the host chose an answer of this sort. Returns whether it did. */
static bool add_chosen_answer(struct model *model, const struct chat_entry *message, bool with_run)
{
    if (!message->option)
        return false;

    const struct search_candidates candidates = planner_find_candidates(model, message->text);
    const struct search_candidate *chosen = &candidates.items[message->option - 1];
    const bool has_run = !chosen->entry || faq_has_run(chosen->entry);
    return has_run == with_run && planner_add_answer(model, chosen, message->text, message->name);
}

struct agenda_overflow {
    uint32_t discussed, omitted; /* The first counts only questions that had an answer. */
};

/* The runs get their rows first. A question whose answer finds no row is discussed instead. */
static struct agenda_overflow add_to_agenda(struct model *model, const struct chat_entry *messages,
                                            uint32_t count)
{
    bool is_added[CHAT_LINES] = {false};
    assert(count <= CHAT_LINES);
    for (uint32_t i = 0; i < count; i++)
        is_added[i] = add_chosen_answer(model, &messages[i], true);
    for (uint32_t i = 0; i < count; i++)
        is_added[i] |= add_chosen_answer(model, &messages[i], false);

    struct agenda_overflow overflow = {0};
    for (uint32_t i = 0; i < count; i++) {
        if (is_added[i])
            continue;
        if (planner_add_discussion(model, messages[i].text, messages[i].name))
            overflow.discussed += messages[i].option != 0;
        else
            overflow.omitted++;
    }
    return overflow;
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
    if (count > 1 || meeting_of(model)->is_proposal)
        planner_clear(model);
    const struct agenda_overflow overflow = add_to_agenda(model, message, count);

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
    if (overflow.omitted)
        model_tell(model,
                   tr(model->language,
                      "A meeting has at most 4 runs and 8 items, so %u did not fit.",
                      "모임에는 실험 4개를 포함해 8개까지만 넣을 수 있어 %u개는 빠졌습니다."),
                   overflow.omitted);
    else if (overflow.discussed)
        model_tell(model,
                   tr(model->language, "A meeting has at most 4 runs, so you discuss the other %u.",
                      "모임의 실험은 4개까지이므로 나머지 %u개는 토론 주제로 넣었습니다."),
                   overflow.discussed);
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

const struct chat_reader planner_reader = {.prepare_questions = prepare_questions,
                                           .ignores_participants = has_pasted_questions,
                                           .parse = read_planner_line,
                                           .append_option = append_planner_option,
                                           .accept = use_planner_lines,
                                           .heading = {{"NAME", "이름"}},
                                           .button = {{"Add to the meeting", "모임에 넣기"}},
                                           .uses_every_line = true,
                                           .keeps_unassigned = true,
                                           .reads_single_line = true,
                                           .accepts_small_talk = true};
