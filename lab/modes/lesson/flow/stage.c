/* Adds a lesson's picture, questions and compared scenarios to the frame context. */
#include <string.h>

#include "lab/app/model/variants.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/pictures/picture.h"

static struct shown_question question_ref_at(const struct model *model, uint32_t index)
{
    return (struct shown_question){.question = flow_question_at(model, index), .index = index};
}

/* Returns the side whose scenario a metric such as "rdb:orders.acked_lost" names, or -1. */
static int named_side(const struct frame_context *frame, const struct question *question)
{
    const struct metric_name metric = flow_tally_metric(question);
    for (unsigned side = 0; metric.variants[0] && side < frame->sides; side++) {
        const char *name = session_variant(frame->model->session, frame->variants[side])->name;
        if (metric_name_applies_to(&metric, name))
            return (int)side;
    }
    return -1;
}

unsigned flow_side(const struct frame_context *stage, const struct question *question)
{
    return stage->sides > 1 && stage->questions[1].question == question;
}

/* The act's first question is about the scenario that it names, and its second question is about
 * the other scenario. */
static void assign_questions(struct frame_context *frame)
{
    const struct model *model = frame->model;
    uint32_t first = flow_first_question(model);
    bool on_right = named_side(frame, flow_question_at(model, first)) == 1;
    frame->questions[!on_right] = (struct shown_question){0};
    frame->questions[on_right] = question_ref_at(model, first);
    for (uint32_t i = flow_question_count(model); i-- > first + 1;)
        if (flow_asks(model, i))
            frame->questions[!on_right] = question_ref_at(model, i);
}

/* Fix has a column for each of more than two scenarios, so its picture shows only one. */
static bool compares_scenarios(const struct model *model)
{
    return flow_of(model)->step != STEP_VARY ||
           session_variants(model->session) == FRAME_CONTEXT_SIDES;
}

static const char *label_of(const struct model *model, const char *name)
{
    const struct annotation *label;
    for (uint32_t i = 0;
         (label = lesson_annotation(flow_text(model), ANNOTATION_LABEL, STEP_BRIEF, 0, i)); i++)
        if (strcmp(label->text, name) == 0)
            return label->detail;
    return NULL;
}

/* Returns whether the facts, the question or one of its choices mentions the name of a scenario. */
static bool mentions(const struct model *model, const struct question *question, const char *name)
{
    enum lesson_step step = flow_of(model)->mode == FLOW_REVIEW ? STEP_REVIEW : STEP_PREDICT;
    char buffer[PROSE_BYTES] = "";
    struct text text = TEXT(buffer);
    lesson_facts(&text, flow_text(model), step, flow_part(model, step));
    text_printf(&text, " %s", question->words);
    for (unsigned i = 0; i < LESSON_CHOICES && question->choices[i]; i++)
        text_printf(&text, " %s", question->choices[i]);
    return strcasestr(buffer, name) != NULL;
}

/* A second scenario would reveal that the first one fails, and its name would say how to prevent
 * that. Guess therefore shows both only if the question itself compares them. */
static void keep_question_scenario(struct frame_context *frame)
{
    const struct question *question = frame->current.question;
    int side = named_side(frame, question);
    bool mentions_second = mentions(frame->model, question, frame->case_names[1]);
    if (!question->metric.variants[0] && mentions_second &&
        mentions(frame->model, question, frame->case_names[0]))
        return;
    side = side < 0 ? mentions_second : side;
    frame->sides = 1;
    frame->looks[0] = frame->looks[side];
    frame->pre_fault[0] = frame->pre_fault[side];
    frame->variants[0] = frame->variants[side];
    frame->case_names[0] = frame->case_names[1] = "";
    frame->questions[0] = frame->current;
    frame->questions[1] = (struct shown_question){0};
}

void flow_stage(struct frame_context *stage, const struct model *model)
{
    const struct flow *flow = flow_of(model);
    const struct question *question = flow_question(model);
    int64_t scale;
    frame_context_init(stage, model);
    stage->picture = picture_named(flow_view(model));
    stage->label = label_of;
    stage->unanswered = flow_open_question(model);
    stage->ended = flow->step == STEP_VARY ? flow->script.is_done : flow->ended;
    if (question) {
        uint64_t fault_ns =
            flow->fault[0] ? flow->fault_ns : flow->schedule.question_ns[flow->question];
        stage->current = stage->questions[0] = question_ref_at(model, flow->question);
        stage->fault_ns = fault_ns == TIME_NEVER ? 0 : fault_ns;
    }
    if (question && question->unit[0] && lesson_unit(question, &scale) == UNIT_COUNT)
        stage->unit = question->unit;
    if (stage->picture->unit)
        stage->unit = stage->picture->unit;
    if (compares_scenarios(model))
        frame_context_init_comparison(stage);
    if (stage->sides == 1)
        return;
    for (unsigned side = 0; side < stage->sides; side++) {
        const char *label = flow_case(model, stage->case_names[side]);
        char variant[LINE_BYTES];
        twins_label_add(&TEXT(variant), stage->model, side);
        stage->case_names[side] =
            label != stage->case_names[side] ? label : frame_context_print(stage, "%s", variant);
    }
    if (question)
        assign_questions(stage);
    if (question && flow->step == STEP_PREDICT)
        keep_question_scenario(stage);
}
