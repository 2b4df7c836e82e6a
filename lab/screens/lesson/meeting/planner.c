/* Matches questions to lessons, and adds a typed question to the plan. See planner.h. */
#include "lab/screens/lesson/meeting/planner.h"

#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/open/home_experiments.h"
#include "lab/app/search/search.h"
#include "lab/course/experiment/questions.h"
#include "lab/screens/lesson/meeting/agenda.h"
#include "lab/screens/lesson/meeting/chat.h"
#include "lab/screens/lesson/meeting/storage.h"
#include "sim/engine/hash.h"

#define CACHED_MATCHES 1024

/* The preview of a paste reads every line again after each key, so the search results are
 * cached. */
struct match_cache {
    struct cached_match {
        uint64_t hash;
        struct planner_match match;
    } slots[CACHED_MATCHES];
    struct found found;
};

/* The match names an answer only if that answer outranks the lesson. Otherwise the topic ends
 * with the lesson's default question. */
static struct planner_match pick_match(const struct model *model, const struct found *found)
{
    struct planner_match match = {PLANNER_NO_LESSON, .is_not_simulated = found->is_not_simulated};
    const struct found_row *row = found->rows, *end = row + found->count;
    while (row < end && row->kind != FOUND_LESSON)
        row++;
    if (row == end || !row->is_subject || found->is_not_simulated)
        return match;
    match.lesson = row->lesson;
    const struct found_row *first = &found->rows[0];
    const struct experiment *experiment = home_get_experiments(model)->items[first->experiment];
    if (first->kind == FOUND_ANSWER &&
        experiment_is_named_by_lesson(experiment, home_of(model)->lessons[row->lesson]))
        text_add(&TEXT(match.answer), questions_get_name(experiment, first->question));
    return match;
}

struct planner_match planner_match_question(const struct model *model, const char *question)
{
    static const struct state_type type = {sizeof(struct match_cache)};
    struct match_cache *cache = model_state(model, &type);
    uint64_t hash = hash_add_bytes(HASH_START, question, strlen(question));
    struct cached_match *slot = &cache->slots[hash % CACHED_MATCHES];
    if (slot->hash != hash) {
        /* The planner has read every lesson already, so the search changes nothing in the model. */
        search_lessons_and_answers((struct model *)model, question, &cache->found);
        *slot = (struct cached_match){hash, pick_match(model, &cache->found)};
    }
    return slot->match;
}

static bool add_discussion(struct discussions *discussions, const char *question)
{
    for (uint32_t i = 0; i < discussions->count; i++)
        if (strcmp(discussions->items[i].question, question) == 0)
            return true;
    if (discussions->count == DISCUSSIONS_MAX)
        return false;
    struct discussion *added = &discussions->items[discussions->count++];
    *added = (struct discussion){0};
    text_add(&TEXT(added->question), question);
    return true;
}

static const char *get_table_name(const struct topic_outline *outline, const char *name)
{
    return name[0] && outline->has_table ? name : outline->default_answer;
}

/* Returns the topic's answer that has this table, or else its first unused one. */
static struct planned_answer *find_planned_answer(struct planned_answer answers[TOPIC_ANSWERS_MAX],
                                                  const struct topic_outline *outline,
                                                  const char *name)
{
    uint32_t index = 0;
    while (index + 1 < TOPIC_ANSWERS_MAX && answers[index].question[0] &&
           strcmp(get_table_name(outline, answers[index].name), get_table_name(outline, name)) != 0)
        index++;
    return &answers[index];
}

bool planner_add_question(struct model *model, const char *question)
{
    struct agenda *plan = &meeting_of(model)->plan;
    struct planner_match match = planner_match_question(model, question);
    if (match.lesson == PLANNER_NO_LESSON)
        return add_discussion(&plan->discussions, question);
    const struct lesson *lesson = home_of(model)->lessons[match.lesson];
    uint32_t position = agenda_position(plan, lesson->id);
    meeting_of(model)->cursor = match.lesson;
    if (position == MEETING_LESSONS)
        return false;
    if (position == plan->lesson_count)
        agenda_append(plan, lesson);
    struct planned_answer *answer = find_planned_answer(
        plan->answers[position], &meeting_of(model)->outlines[match.lesson], match.answer);
    char *questions = answer->question;
    struct text text = {questions, ASKED_BYTES, strlen(questions), false};
    if (!text.used)
        memcpy(answer->name, match.answer, sizeof match.answer);
    if (!strstr(questions, question) && text.used + 1 + strlen(question) < ASKED_BYTES)
        text_printf(&text, "%s%s", text.used ? " " : "", question);
    return true;
}

void planner_clear(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    meeting->plan.lesson_count = meeting->plan.discussions.count = 0;
    meeting->is_proposal = false;
}

static void add_typed_question(struct model *model)
{
    char question[FIELD_BYTES] = "";
    text_add(&TEXT(question), model->field.text + strspn(model->field.text, " "));
    keys_leave_field(model);
    if (!question[0])
        return;
    if (meeting_of(model)->is_proposal)
        planner_clear(model);
    if (!planner_add_question(model, question))
        model_tell(model, "%s",
                   tr(model->language, "The agenda is full. Remove a question first.",
                      "모임이 가득 찼습니다. 질문을 먼저 빼세요."));
    else if (planner_match_question(model, question).lesson == PLANNER_NO_LESSON)
        model_tell(model, "%s",
                   tr(model->language, "No lesson covers this, so it is a topic to discuss.",
                      "맞는 강의가 없어 토론 주제로 넣었습니다."));
    store_plan(model);
}

static const struct action question_keys[] = {
    {"Enter", ON_LINE, {"add the question", "질문 넣기"}, .call = add_typed_question},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};

const struct screen question_field = {.keys = question_keys, .chat = &planner_reader};
