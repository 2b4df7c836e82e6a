/* Matches questions to lessons, and adds a typed question to the plan. See planner.h. */
#include "lab/screens/lesson/meeting/planner.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/open/home_experiments.h"
#include "lab/app/search/passage.h"
#include "lab/app/search/search.h"
#include "lab/base/files/alloc.h"
#include "lab/course/experiment/questions.h"
#include "lab/screens/lesson/meeting/agenda.h"
#include "lab/screens/lesson/meeting/chat.h"
#include "lab/screens/lesson/meeting/scenarios.h"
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
};

/* A core topic plays its main answer. Its other answers need their lessons' runs. */
static struct planner_match pick_match(const struct model *model, struct relevance relevance)
{
    struct planner_match match = {relevance, MEETING_NO_SUBJECT, NO_TABLE_NAME, false};
    if (relevance.lesson == RELEVANCE_ABSENT)
        return match;
    match.subject = relevance.lesson;
    match.is_answered = relevance.level == RELEVANCE_ANSWERED;
    if (relevance.question == RELEVANCE_ABSENT)
        return match;
    const struct experiment *experiment = home_get_experiments(model)->items[relevance.experiment];
    if (relevance.question == 0 && lesson_is_topic(meeting_lesson(model, experiment->name)))
        match.subject = meeting_find_tour_subject(model, experiment->name, NULL);
    else if (!experiment_is_named_by_lesson(experiment, home_of(model)->lessons[relevance.lesson]))
        return match;
    text_add(&TEXT_CLEARED(match.answer), questions_get_name(experiment, (int)relevance.question));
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
        const struct relevance relevance = search_judge((struct model *)model, question);
        *slot = (struct cached_match){hash, pick_match(model, relevance)};
    }
    return slot->match;
}

static void add_asker(char askers[ASKERS_BYTES], const char *name)
{
    char list[ASKERS_BYTES + 4];
    char item[ASKERS_BYTES + 4];
    struct text text = {askers, ASKERS_BYTES, strlen(askers), false};
    text_printf(&TEXT(list), ", %s,", askers);
    text_printf(&TEXT(item), ", %s,", name);
    if (name[0] && !strstr(list, item) && text.used + strlen(item) <= ASKERS_BYTES)
        text_printf(&text, "%s%s", text.used ? ", " : "", name);
}

static bool add_discussion(struct model *model, const struct planner_match *match,
                           const char *question, const char *asker)
{
    struct agenda *plan = &meeting_of(model)->plan;
    struct discussions *discussions = &plan->discussions;
    for (uint32_t i = 0; i < discussions->count; i++) {
        if (strcmp(discussions->items[i].question, question) == 0) {
            add_asker(discussions->items[i].askers, asker);
            return true;
        }
    }
    _Static_assert(AGENDA_ROWS <= DISCUSSIONS_MAX, "every row can be a discussion");
    if (plan->lesson_count + discussions->count >= AGENDA_ROWS)
        return false;
    struct discussion *added = &discussions->items[discussions->count++];
    *added = (struct discussion){0};
    text_add(&TEXT(added->question), question);
    add_asker(added->askers, asker);
    for (enum language language = 0; language < LANGUAGES; language++)
        recap_append_prose(&TEXT(added->related[language]),
                           search_get_own_question(model, &match->relevance, language));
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

/* Returns the act whose Why has the passage that a search would open, or else the default one. */
static uint32_t find_explaining_act(struct model *model, uint32_t index, const char *question)
{
    const struct lesson *lesson = home_of(model)->lessons[index];
    const struct lesson_text *text = &lesson->text[model->language];
    struct found *found = xmalloc(sizeof *found);
    const char *passage = NULL;
    search(model, question, found);
    for (uint32_t i = 0; i < found->count; i++) {
        const struct found_row *row = &found->rows[i];
        if (row->kind == FOUND_LESSON && row->lesson == index && row->passage_number)
            passage =
                passages_list(model, row, model->language)->items[row->passage_number - 1].text;
    }
    free(found);
    for (uint32_t i = 0; passage && i < text->block_count[STEP_EXPLAIN]; i++) {
        const struct block *block = &text->blocks[STEP_EXPLAIN][i];
        const char *name = text->parts[STEP_EXPLAIN][block->part].name;
        if (block->words == passage && name[0])
            return act_find(lesson, name);
    }
    return act_default(lesson);
}

static bool add_answered_question(struct model *model, struct planner_match match,
                                  const char *question, const char *asker)
{
    struct agenda *plan = &meeting_of(model)->plan;
    const struct lesson *lesson = meeting_get_subject(model, match.subject);
    uint32_t position = agenda_position(plan, lesson->id);
    meeting_of(model)->cursor = match.relevance.lesson;
    if (position == plan->lesson_count && !agenda_has_room_for_lesson(plan))
        return false;
    if (position == plan->lesson_count) {
        agenda_append(plan, lesson);
        if (strcmp(match.answer, NO_TABLE_NAME) == 0)
            text_add(&TEXT_CLEARED(plan->acts[position]),
                     act_name(lesson, find_explaining_act(model, match.subject, question)));
    }
    struct planned_answer *answer = find_planned_answer(
        plan->answers[position], &meeting_of(model)->outlines[match.subject], match.answer);
    char *questions = answer->question;
    struct text text = {questions, ASKED_BYTES, strlen(questions), false};
    if (!text.used)
        memcpy(answer->name, match.answer, sizeof match.answer);
    if (!strstr(questions, question) && text.used + 1 + strlen(question) < ASKED_BYTES)
        text_printf(&text, "%s%s", text.used ? " " : "", question);
    add_asker(answer->askers, asker);
    answer->asks_definition |= match.relevance.asks_definition;
    return true;
}

bool planner_add_question(struct model *model, const char *question, const char *asker)
{
    const struct planner_match match = planner_match_question(model, question);
    return match.is_answered ? add_answered_question(model, match, question, asker)
                             : add_discussion(model, &match, question, asker);
}

bool planner_add_related(struct model *model, const char *question)
{
    const struct planner_match match = planner_match_question(model, question);
    char own[ASKED_BYTES] = "";
    recap_append_prose(&TEXT(own),
                       search_get_own_question(model, &match.relevance, model->language));
    return match.subject != MEETING_NO_SUBJECT && add_answered_question(model, match, own, "");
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
    const struct planner_match match = planner_match_question(model, question);
    /* The preview shows the related question, and lets the host add it. */
    if (!match.is_answered && match.subject != MEETING_NO_SUBJECT &&
        paste_preview_begin(model, question, strlen(question)))
        return;
    keys_leave_field(model);
    if (!question[0])
        return;
    if (meeting_of(model)->is_proposal)
        planner_clear(model);
    if (!planner_add_question(model, question, ""))
        model_tell(model, "%s",
                   tr(model->language, "The agenda is full. Remove a question first.",
                      "모임이 가득 찼습니다. 질문을 먼저 빼세요."));
    else if (!match.is_answered)
        model_tell(model, "%s",
                   tr(model->language, "The lab does not answer this, so it is a topic to discuss.",
                      "준비된 답변이 없어 토론 주제로 넣었습니다."));
    store_plan(model);
}

static const struct action question_keys[] = {
    {"Enter", ON_LINE, {"add the question", "질문 넣기"}, .call = add_typed_question},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};

const struct screen question_field = {.keys = question_keys, .chat = &planner_reader};
