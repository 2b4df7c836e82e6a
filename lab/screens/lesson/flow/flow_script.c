/* The run that a step shows, and what was counted when it ended. */
#include "lab/screens/lesson/flow/flow.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/screens/lesson/flow/save.h"
#include "lab/screens/lesson/meeting/save_meeting.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/app/singles.h"
#include "lab/course/lesson/run.h"
#include "lab/screens/lesson/words.h"

#define AFTER_FAULT_NS                                                                             \
    (10 * SECOND_NS) /* a file without `run` is watched so long after its fault */

void flow_script_start(struct model *model, uint64_t fault_ns)
{
    struct script *script = &flow_of(model)->script;
    memset(script, 0, sizeof *script);
    script->running = true;
    script->fault_ns = fault_ns;
    script->fault_pending = flow_of(model)->fault[0] != 0;
    script->end_ns =
        session_state(model->session) == SESSION_WAITING ? fault_ns + AFTER_FAULT_NS : TIME_NEVER;
}

bool flow_script_runs(const struct model *model)
{
    return flow_active(model) && flow_of(model)->script.running;
}

uint64_t flow_script_time(const struct model *model)
{
    const struct script *script = &flow_of(model)->script;
    if (!flow_script_runs(model))
        return TIME_NEVER;
    if (script->call == CALL_AHEAD)
        return meeting_call_ns(model);
    if (script->searches)
        return session_now(model->session);
    if (script->losses_known_by_ns)
        return script->losses_known_by_ns;
    return script->fault_pending || !script->begun ? script->fault_ns : script->end_ns;
}

bool flow_redo(struct model *model, const char *line, struct error *error)
{
    model->drive.typing = true;
    bool done = session_line(model->session, line, error);
    model->drive.typing = false;
    if (done)
        snprintf(model->last_command, sizeof model->last_command, "%s", line);
    return done;
}

void flow_act(struct model *model, const char *line)
{
    struct error error = {0};
    if (!flow_redo(model, line, &error)) {
        struct text to = TEXT(model->message);
        language_error(&to, flow_text(model)->path, NULL, &error, model->language);
    }
}

static void count_answers(struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->question_count && i < QUESTIONS_MAX; i++)
        if (flow_asks(model, i))
            flow_of(model)->counted_known[i] =
                lesson_count(model->session, &text->questions[i], &flow_of(model)->counted[i]);
}

/* Keeps the result of the learner's run, if the question asks for a number. */
static void keep_tried(struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    struct tried *tried = &flow_of(model)->tried_run;
    memcpy(tried->with, flow_of(model)->watched_with, sizeof tried->with);
    tried->act = flow_of(model)->act;
    for (uint32_t i = 0; i < text->question_count && i < QUESTIONS_MAX; i++)
        tried->known[i] = flow_asks(model, i) && text->questions[i].form == QUESTION_NUMBER &&
                          lesson_count(model->session, &text->questions[i], &tried->counted[i]);
}

const struct value *flow_tried(const struct model *model, uint32_t question)
{
    const struct tried *tried = &flow_of(model)->tried_run;
    bool any = tried->with[0] && tried->act == flow_of(model)->act && tried->known[question];
    return any ? &tried->counted[question] : NULL;
}

bool flow_own_run(struct model *model)
{
    struct flow *flow = flow_of(model);
    if (flow->step != STEP_WATCH || !flow->watched_with[0])
        return false;
    flow_step(model, STEP_WATCH);
    flow->explains = true;
    flow_finish(model);
    model_tell(model, "%s", model_say(model, WORD_OWN_RUN));
    return true;
}

static void script_over(struct model *model)
{
    struct flow *flow = flow_of(model);
    flow->script.running = false;
    flow->script.done = true;
    drive_play(model, false);
    if (flow->shown)
        return;
    if (flow->step == STEP_WATCH) {
        if (flow->watched_with[0]) {
            keep_tried(model);
        } else if (!flow->ended) {
            flow->ended = true;
            count_answers(model);
            save_counted(model);
            flow_take_end(model);
            if (singles_question(model) >= 0)
                singles_find(model);
            save_run(model);
        }
        if (flow->explains && !flow->watched_with[0]) {
            flow_step(model, STEP_EXPLAIN);
            return;
        }
        model->screen = PLACE_WATCH; /* where it is asked */
        model->asking = FIELD_SAW;
        field_set(&model->field, flow->saw);
        if (meeting_of(model)->on)
            meeting_ask(model);
        return;
    }
    flow_check_goals(model);
}

/* Acked orders of a store that cannot answer yet: nobody has judged whether they are lost. */
static bool are_losses_unknown_in(struct world *world)
{
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        int row = metric_find(component_kind(world, id), "unreachable");
        struct value value = {0};
        if (row >= 0 && metric_read(world, id, (unsigned)row, &value) && value.number > 0)
            return true;
    }
    return false;
}

bool flow_losses_unknown(const struct model *model)
{
    for (uint32_t i = 0; i < session_variants(model->session); i++)
        if (are_losses_unknown_in(session_variant(model->session, i)->world))
            return true;
    return false;
}

/* What the learner changed may make a start longer: goals are looked at when the service answers
 * again. */
static bool waits_for_losses(struct model *model, uint64_t now_ns)
{
    struct script *script = &flow_of(model)->script;
    if (script->losses_known_by_ns == 0)
        script->losses_known_by_ns = now_ns + AFTER_FAULT_NS;
    if (flow_of(model)->step != STEP_VARY || !flow_losses_unknown(model))
        return false;
    if (now_ns < script->losses_known_by_ns)
        return true;
    script->broken = true;
    model_tell(model, "%s", model_say(model, WORD_NOT_BACK));
    return false;
}

/* What is counted at the end takes each part away. */
static bool needs_search(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; flow->step == STEP_VARY && i < text->goal_count; i++)
        if (strncmp(text->goals[i].condition, "spof.", 5) == 0)
            return true;
    return flow->step == STEP_WATCH && !flow->shown && !flow->ended && !flow->watched_with[0] &&
           singles_question(model) >= 0;
}

void flow_script_end_here(struct model *model)
{
    if (flow_script_runs(model) && !flow_of(model)->script.fault_pending)
        flow_of(model)->script.end_ns = session_now(model->session);
}

bool flow_script_turn(struct model *model)
{
    struct script *script = &flow_of(model)->script;
    if (!flow_script_runs(model))
        return false;
    uint64_t now_ns = session_now(model->session);
    if (script->call == CALL_AHEAD)
        return meeting_call(model);
    script->begun = script->begun || now_ns >= script->fault_ns;
    if (script->fault_pending && now_ns >= script->fault_ns) {
        script->fault_pending = false;
        if (!session_behind(model->session)) /* else it is gone through again */
            flow_act(model, flow_of(model)->fault);
        return true;
    }
    bool ended =
        script->end_ns != TIME_NEVER
            ? now_ns >= script->end_ns
            : now_ns > script->fault_ns && session_state(model->session) == SESSION_WAITING;
    if (script->losses_known_by_ns == 0 && (script->fault_pending || !ended))
        return false;
    if (waits_for_losses(model, now_ns))
        return false;
    /* After a search that was stopped the next Enter searches again, at the same instant. */
    script->searches = needs_search(model) && singles_search(model, script_over);
    if (!script->searches)
        script_over(model);
    return true;
}

void flow_finish(struct model *model)
{
    flow_of(model)->impatient = model->drive.rushing && model->drive.goal_ns == TIME_NEVER;
    if (flow_of(model)->script.running)
        drive_rush(model, TIME_NEVER);
}

bool flow_over_meanwhile(struct model *model)
{
    if (!flow_of(model)->impatient)
        return false;
    flow_of(model)->impatient = false;
    model_tell(model, "%s", model_say(model, WORD_OVER_MEANWHILE));
    return true;
}

/* A script stands at a place of the run: back before it, it begins again. */
void flow_went_back(struct model *model)
{
    struct flow *flow = flow_of(model);
    if (flow_active(model))
        flow_hide(model); /* a fault that was put off is ahead again */
    if (!flow_active(model) || !flow->script.begun)
        return;
    if (flow->step == STEP_WATCH)
        flow_step(model, STEP_WATCH);
    else if (flow->step == STEP_VARY)
        flow_again(model, true);
}
