/* What a lesson adds to the stage: its questions, its cases and its picture. */
#include <string.h>

#include "lab/screens/lesson/flow/flow.h"
#include "lab/app/twins.h"
#include "lab/app/pictures/picture.h"
#include "lab/app/view/compare.h"

static struct asked asked_at(const struct model *model, uint32_t at)
{
    return (struct asked){&flow_text(model)->questions[at], at, !flow_of(model)->locked[at]};
}

/* While one is typed it is that one, else the first of this part of the lesson. */
static void take_question(struct stage *stage)
{
    const struct model *model = stage->model;
    if (!flow_active(model) || !flow_text(model)->question_count)
        return;
    bool typed = model->asking == FIELD_GUESS || model->asking == FIELD_DIFFER;
    stage->now = asked_at(model, typed ? flow_of(model)->question : flow_first_question(model));
    stage->asks[0] = stage->now;
    stage->open = flow_open_question(model);
}

/* "rdb" of "rdb:orders.acked_lost" names the case that a question is about. */
static int side_of(const struct stage *stage, const struct question *question)
{
    size_t bytes = strcspn(question->answer, ":");
    for (unsigned side = 0; question->answer[bytes] && side < stage->sides; side++) {
        uint32_t variant = twins_variant(stage->model, side);
        const char *name = session_variant(stage->model->session, variant)->name;
        if (strlen(name) == bytes && strncmp(name, question->answer, bytes) == 0)
            return (int)side;
    }
    return -1;
}

/* The first question is about its case; another one of the same part about the other case. */
static void take_questions(struct stage *stage)
{
    const struct model *model = stage->model;
    int first = stage->now.question ? side_of(stage, stage->now.question) : -1;
    if (first == 1) {
        stage->asks[1] = stage->asks[0];
        stage->asks[0] = (struct asked){0};
    }
    for (uint32_t i = 0; stage->now.question && i < flow_text(model)->question_count; i++)
        if (i != stage->now.at && flow_asks(model, i)) {
            stage->asks[first != 1] = asked_at(model, i);
            return;
        }
}

const char *live_question_words(struct stage *stage)
{
    const struct model *model = stage->model;
    if (meeting_of(model)->on) /* its clock counts the questions */
        return stage_say(stage, WORDS_OF_STEP + flow_of(model)->step);
    return stage_print(stage, tr(stage->model->language, "question %u of %u", "질문 %u/%u"),
                       stage->now.at + 1, flow_text(stage->model)->question_count);
}

/* What a file forks is compared from Watch on; in Vary only where it has two cases. */
static bool compares(const struct model *model)
{
    enum lesson_step step = flow_of(model)->step;
    if (step == STEP_WATCH || step == STEP_EXPLAIN)
        return true;
    if (!session_fork_of_file(model->session))
        return step == STEP_TRY || step == STEP_VARY;
    return step == STEP_VARY && session_variants(model->session) == STAGE_SIDES;
}

/* Of many cases Vary shows the first that misses a goal, once that is known. */
static void take_worst(struct stage *stage)
{
    const struct model *model = stage->model;
    uint32_t shown = twins_focus(model);
    for (uint32_t i = VARIANTS_MAX; flow_of(model)->tried && i-- > 0;)
        for (uint32_t k = 0; k < LESSON_GOALS; k++)
            if (flow_of(model)->goals[k].cases[i].now[0] && !flow_of(model)->goals[k].cases[i].met)
                shown = i;
    if (model->twins.looks[shown].now_ns != model->look.now_ns)
        shown = twins_focus(model);
    if (shown != twins_focus(model)) {
        stage->looks[0] = &model->twins.looks[shown];
        stage->variants[0] = shown;
        stage->before[0] = NULL;
    }
    stage->cases[0] = flow_case(model, session_variant(model->session, shown)->name);
}

void live_stage_take(struct stage *stage, const struct model *model)
{
    stage_take(stage, model);
    stage->picture = picture_named(flow_view(model));
    take_question(stage);
    const struct question *question = stage->now.question;
    int64_t scale;
    if (question && question->unit[0] && lesson_unit(question, &scale) == UNIT_COUNT)
        stage->unit = question->unit;
    if (stage->picture->unit)
        stage->unit = stage->picture->unit;
    if (compares(model))
        stage_take_twins(stage);
    else if (flow_of(model)->step == STEP_VARY && twins_exist(model) && !model->twins.large)
        take_worst(stage);
    if (stage->sides == 1)
        return;
    for (unsigned side = 0; side < stage->sides; side++) {
        const char *words = flow_case(model, stage->cases[side]);
        stage->cases[side] =
            strcmp(words, stage->cases[side]) != 0 ? words : compare_case(stage, side);
    }
    take_questions(stage);
}
