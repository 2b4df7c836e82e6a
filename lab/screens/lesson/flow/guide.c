/* What the app asks of a lesson that is open: about its run, its questions and its world. */
#include "lab/screens/lesson/steps/screen.h"

#include <string.h>

#include "lab/app/guide.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/plain/lines.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/app/pictures/picture.h"

static enum guided_run run(const struct model *model)
{
    return !flow_script_runs(model)       ? GUIDED_NOT
           : flow_of(model)->script.begun ? GUIDED_BEGUN
                                          : GUIDED_AHEAD;
}

static uint64_t fault_ns(const struct model *model)
{
    return flow_of(model)->step == STEP_WATCH ? flow_of(model)->script.fault_ns : 0;
}

static void broken(struct model *model)
{
    flow_of(model)->script.broken = true; /* goals are about the lesson's own faults */
}

static bool restarts(struct model *model, bool now)
{
    bool before = flow_of(model)->script.begun;
    flow_of(model)->script.begun = now;
    return before;
}

static bool forks(struct model *model, const char *line)
{
    if (flow_guards(model, line))
        return false;
    if (model->screen == PLACE_VARY && flow_of(model)->tried)
        flow_again(model, true);
    return true;
}

/* The world's own metrics, its time above all, are no number of a part. */
static const char *metric(const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->question_count; i++) {
        const char *name = text->questions[i].answer, *colon = strchr(name, ':');
        name = colon ? colon + 1 : name;
        if (name[0] && flow_asks(model, i) && strncmp(name, "world.", 6) != 0)
            return name;
    }
    return NULL;
}

static const char *explains(const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    bool explained = flow_of(model)->step == STEP_EXPLAIN && text->question_count;
    return explained ? text->questions[flow_first_question(model)].answer : NULL;
}

static const char *unit(const struct model *model)
{
    static const char *const writes[] = {"orders", "messages", "requests"};
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->question_count; i++)
        for (size_t k = 0; k < sizeof writes / sizeof *writes; k++)
            if (strcmp(text->questions[i].unit, writes[k]) == 0)
                return writes[k];
    return NULL;
}

const struct guide lesson_guide = {.run = run,
                                   .due_ns = flow_script_time,
                                   .fault_ns = fault_ns,
                                   .turn = flow_script_turn,
                                   .idle = flow_script_end_here,
                                   .broken = broken,
                                   .halts = flow_halts,
                                   .halted = flow_halted,
                                   .restarts = restarts,
                                   .forks = forks,
                                   .changed = flow_changed,
                                   .asks = flow_open_question,
                                   .metric = metric,
                                   .explains = explains,
                                   .unit = unit,
                                   .answers = plain_answers,
                                   .draw_situation = draw_situation,
                                   .take_stage = live_stage_take};

static void left(struct model *model)
{
    meeting_leave(model);
    flow_leave(model);
    review_of(model)->lesson = NULL;
}

static void closed(struct model *model)
{
    look_release(&ended_of(model)->look);
    ended_of(model)->named_count = 0;
}

static void sampled(struct model *model)
{
    if (flow_script_runs(model) && flow_of(model)->step == STEP_VARY)
        flow_goals(model);
}

static bool guards(struct model *model, const char *line)
{
    flow_begin_for(model, line);
    model->message[0] = 0;
    return flow_guards(model, line);
}

const struct listener lesson_listener = {.left = left,
                                         .closed = closed,
                                         .went_back = flow_went_back,
                                         .sampled = sampled,
                                         .language = flow_language,
                                         .guards = guards};
