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

static bool has_lesson(const struct model *model, const char *text)
{
    return planner_match_question(model, text).lesson != PLANNER_NO_LESSON;
}

static bool mentions_known_topic(const struct model *model, const char *text)
{
    return has_lesson(model, text) || planner_match_question(model, text).is_not_simulated;
}

/* "SPOF: how do we find one?" has the form of a chat line, but nobody is called SPOF. */
static void restore_topic_prefix(const struct model *model, struct chat_line *line)
{
    if (!line->has_timestamp && line->name[0] && strchr(line->text, '?') &&
        mentions_known_topic(model, line->name))
        chat_line_move_name_into_text(line);
}

/* In "Does Redis lose data? How do we prevent it?", the second question needs the first. */
static void prepare_questions(const struct model *model, struct chat *chat)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < chat->count; i++) {
        struct chat_line line = chat->lines[i];
        restore_topic_prefix(model, &line);
        chat_line_tidy_question(&line);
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
        bool is_question = strchr(text, '?') != NULL;
        question_count += is_question;
        if (model->asking == &question_field || (is_question && !chat->lines[i].name[0]))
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

/* The author of a question need not attend, and the "Q1" of "Q1: ..." is not a person. */
static bool drop_question_author(const struct model *model, struct chat_line *line,
                                 struct text *reason)
{
    (void)reason;
    if (has_pasted_questions(model))
        line->name[0] = 0;
    return true;
}

static bool read_planner_line(const struct model *model, struct chat_entry *message)
{
    if (!has_pasted_questions(model))
        return names_reader.parse(model, message);
    struct planner_match match = planner_match_question(model, message->text);
    if (match.lesson != PLANNER_NO_LESSON) {
        text_add(&TEXT(message->summary),
                 home_of(model)->lessons[match.lesson]->text[model->language].title);
        return true;
    }
    bool is_question = message->picked || match.is_not_simulated || strchr(message->text, '?');
    text_add(&TEXT(message->summary),
             is_question ? tr(model->language, "no lesson: discuss it", "강의 없음: 토론 주제")
                         : tr(model->language, "not a question", "질문이 아님"));
    return is_question;
}

/* A list replaces the agenda, whereas a single question joins those that were planned before. */
static void use_pasted_questions(struct model *model, const struct chat_entry *message,
                                 uint32_t count)
{
    uint32_t omitted_count = 0;
    if (count > 1 || meeting_of(model)->is_proposal)
        planner_clear(model);
    for (uint32_t i = 0; i < count; i++)
        omitted_count += !planner_add_question(model, message[i].text);
    model->asking = FIELD_NONE;
    if (omitted_count)
        model_tell(model,
                   tr(model->language,
                      "A meeting has at most 4 lessons and 4 discussions, so %u did not fit.",
                      "모임에는 강의와 토론을 4개씩만 넣을 수 있어 %u개는 빠졌습니다."),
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

const struct chat_reader planner_reader = {.prepare_questions = prepare_questions,
                                           .unwrap = drop_question_author,
                                           .parse = read_planner_line,
                                           .accept = use_planner_lines,
                                           .heading = {{"LESSON OR NAME", "강의 또는 이름"}},
                                           .button = {{"Add to the meeting", "모임에 넣기"}},
                                           .uses_every_line = true,
                                           .keeps_unassigned = true,
                                           .reads_single_line = true,
                                           .accepts_small_talk = true};
