/* Runs a lesson's script to its end as the clock advances, for the Watch and Fix steps. */
#include "lab/modes/lesson/flow/run.h"

#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/commands/singles.h"
#include "lab/app/clock/slow.h"
#include "lab/course/lesson/run.h"

/* A script without `run` ends this long after its fault. */
#define GRACE_NS (10 * SECOND_NS)

void flow_rewind(struct model *model)
{
    flow_of(model)->script.running = false;
    drive_play(model, false);
    twins_undo(model);
    model->message[0] = 0;
    if (session_tip(model->session) > 0 || session_touched(model->session) != TIME_NEVER)
        drive_begin(model, 0);
}

void flow_run_start(struct model *model, const struct run_hooks *hooks)
{
    struct flow *flow = flow_of(model);
    uint64_t fault_ns = flow->fault_ns == TIME_NEVER ? 0 : flow->fault_ns, end_ns = TIME_NEVER;
    if (session_usual_end(model->session) != TIME_NEVER) /* The script has no `run`. */
        end_ns =
            flow->mode == FLOW_REVIEW ? session_usual_end(model->session) : fault_ns + GRACE_NS;
    flow->script = (struct script_run){.hooks = hooks,
                                       .fault_ns = fault_ns,
                                       .end_ns = end_ns,
                                       .fault_pending = flow->fault[0] != 0,
                                       .running = true};
}

void flow_finish(struct model *model)
{
    if (flow_of(model)->script.running)
        drive_rush(model, TIME_NEVER);
}

bool flow_pace(struct model *model, enum lesson_step step)
{
    const struct block *block = flow_block(model, step, BLOCK_PACE, NULL);
    struct pace pace;
    unsigned wrong_word;
    if (!block || !pace_read(block->words, &pace, &wrong_word))
        return false;
    slow_pace(&model->drive, &pace, session_now(model->session));
    return true;
}

bool flow_redo(struct model *model, const char *line, struct error *error)
{
    model->drive.typing = true;
    bool succeeded = lesson_apply(model->session, line, error);
    model->drive.typing = false;
    return succeeded;
}

/* --- Callbacks for the clock ------------------------------------------------------------------ */

/* The clock advances in small steps only while the exact end of a run is still unknown. */
enum guided_run run_state(const struct model *model)
{
    const struct script_run *script = &flow_of(model)->script;
    if (!script->running)
        return GUIDED_NONE;
    return script->reached_fault && !script->is_done ? GUIDED_AFTER_FAULT : GUIDED_BEFORE_FAULT;
}

uint64_t run_due(const struct model *model)
{
    const struct script_run *script = &flow_of(model)->script;
    if (!script->running)
        return TIME_NEVER;
    if (script->is_searching)
        return session_now(model->session);
    return script->fault_pending || !script->reached_fault ? script->fault_ns : script->end_ns;
}

void run_idle(struct model *model)
{
    struct script_run *script = &flow_of(model)->script;
    if (script->running && !script->fault_pending)
        script->end_ns = session_now(model->session);
}

static void inject_fault(struct model *model)
{
    struct error error = {0};
    flow_of(model)->script.fault_pending = false;
    if (!session_behind(model->session) && !flow_redo(model, flow_of(model)->fault, &error))
        language_error(&TEXT(model->message), flow_text(model)->path, NULL, &error,
                       model->language);
}

static void end_run(struct model *model)
{
    struct script_run *script = &flow_of(model)->script;
    script->running = script->is_searching = false;
    script->is_done = true;
    drive_play(model, false);
    script->hooks->on_ended(model);
}

bool run_turn(struct model *model)
{
    struct script_run *script = &flow_of(model)->script;
    if (!script->running)
        return false;
    uint64_t now_ns = session_now(model->session);
    script->reached_fault = script->reached_fault || now_ns >= script->fault_ns;
    if (script->fault_pending) {
        if (script->reached_fault)
            inject_fault(model);
        return script->reached_fault;
    }
    bool at_end =
        script->end_ns != TIME_NEVER
            ? now_ns >= script->end_ns
            : now_ns > script->fault_ns && session_state(model->session) == SESSION_WAITING;
    if (!at_end)
        return false;
    /* If Esc stops the search, the next turn starts it again at the same instant. */
    script->is_searching = script->hooks->needs_search && script->hooks->needs_search(model) &&
                           singles_search(model, end_run);
    if (!script->is_searching)
        end_run(model);
    return true;
}
