/* Verifies a design in time slices, and replays the trial in which a requirement failed. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/clock/task.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/screens/brief/state.h"
#include "lab/session/language/script.h"

static char error_message[LINE_BYTES]; /* Only one verification runs at a time. */

enum requirement_verdict trials_verdict(const struct model *model, uint32_t requirement)
{
    const struct design *design = design_of(model);
    if (!requirement) { /* The budget needs no trial. */
        struct cost cost = design_monthly_cost(model);
        uint64_t amount = brief_is_in_won(design->brief) ? cost.monthly.won : cost.monthly.cents;
        return cost.too_large_count || amount > design->brief->budget ? FAILS : PASSES;
    }
    const struct brief_finding *finding = &design->result.requirements[requirement - 1];
    return !design->is_verified || !finding->done ? NOT_VERIFIED : finding->passed ? PASSES : FAILS;
}

/* Returns the next failed requirement after the selected one, wrapping around, or 0. */
static uint32_t next_failure(const struct model *model)
{
    uint32_t count = design_of(model)->brief->requirement_count;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t requirement = 1 + (design_of(model)->cursor + i) % count;
        if (trials_verdict(model, requirement) == FAILS)
            return requirement;
    }
    return 0;
}

void trials_select_failure(struct model *model)
{
    design_of(model)->cursor = next_failure(model);
}

enum design_step trials_next_step(const struct model *model)
{
    const struct design *design = design_of(model);
    if (!design->is_verified)
        return DESIGN_VERIFY;
    if (design->cursor && trials_verdict(model, design->cursor) == FAILS)
        return design->result.requirements[design->cursor - 1].since_ns != TIME_NEVER
                   ? DESIGN_REPLAY
                   : DESIGN_EDIT;
    if (!design->result.done)
        return DESIGN_VERIFY;
    return design->result.passed ? DESIGN_REVIEW
           : next_failure(model) ? DESIGN_NEXT_FAILURE
                                 : DESIGN_EDIT;
}

bool trials_are_running(const struct model *model)
{
    return task_is_on(model) && !design_of(model)->is_replaying;
}

bool trials_next_event(const char **lines, struct trial_event *event)
{
    struct script_line line;
    for (struct script_cursor cursor = {.rest = *lines}; script_next(&cursor, &line);) {
        const struct verb *verb = verb_find(command_word(&line.command, 0));
        if (line.timing != TIMING_AT || !verb)
            continue;
        *event =
            (struct trial_event){.at_ns = (int64_t)line.time_ns,
                                 .verb = verb,
                                 .is_recovery = command_effect(&line.command) == EFFECT_RECOVERY};
        *lines = cursor.rest;
        return true;
    }
    return false;
}

static bool verification_step(struct model *model, void *verification)
{
    model->redraw = true;
    return brief_evaluation_step(verification, TASK_EVENTS, &TEXT(error_message)) == BRIEF_MORE;
}

static void verification_end(struct model *model, void *verification, enum task_outcome outcome)
{
    struct design *design = design_of(model);
    brief_evaluation_close(verification);
    if (outcome == TASK_DROPPED)
        return;
    trials_select_failure(model);
    design->is_verified = design->result.done || design->cursor;
    if (*error_message)
        model_tell(model, "%s", error_message);
    if (design->result.done && design->result.passed && !design_is_reference(design))
        stored_design_save(model, true);
    drive_play(model, true);
}

void trials_begin(struct model *model)
{
    static const struct long_task task = {.step = verification_step, .end = verification_end};
    struct design *design = design_of(model);
    const struct brief_options options = {.language = model->language};
    if (design->is_replaying)
        design_restart(model);
    error_message[0] = 0;
    struct brief_trying *verification = brief_evaluation_open(
        design->brief, design->text, &options, &design->result, &TEXT(error_message));
    design->is_verified = verification != NULL;
    design->cursor = 0;
    if (verification)
        task_begin(model, &task, verification);
    else
        model_tell(model, "%s", error_message);
}

/* --- The replay, which pauses at the moment of the failure ------------------------------------ */

static uint64_t requirement_failure_ns(const struct design *design)
{
    return design->result.requirements[design->cursor - 1].since_ns;
}

static bool replay_step(struct model *model, void *state)
{
    (void)state;
    if (model->drive.since_look_ns >= SECOND_NS / DRAWS_PER_SECOND)
        model_look(model);
    return !session_approach(model->session, requirement_failure_ns(design_of(model)), TASK_EVENTS);
}

static void replay_end(struct model *model, void *state, enum task_outcome outcome)
{
    (void)state;
    if (outcome == TASK_DROPPED)
        return;
    if (outcome == TASK_DONE)
        session_advance(model->session, requirement_failure_ns(design_of(model)), 0);
    drive_play(model, false);
}

void trials_replay(struct model *model)
{
    static const struct long_task task = {.step = replay_step, .end = replay_end};
    struct design *design = design_of(model);
    design->replayed_run = design->result.requirements[design->cursor - 1].run;
    char *script =
        brief_replay(design->brief, design->text, &design->result.runs[design->replayed_run]);
    if (script && design_show(model, script)) {
        design->is_replaying = true;
        task_begin(model, &task, NULL);
    }
    free(script);
}
