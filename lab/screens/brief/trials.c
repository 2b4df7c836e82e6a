/* The key y: all trials in slices.  And the run in which a requirement broke, up to that second. */
#include <stdlib.h>

#include "lab/app/drive.h"
#include "lab/app/task.h"
#include "lab/screens/brief/state.h"

static char refusal[LINE_BYTES]; /* one check runs at a time */
static bool again;               /* this design was checked before */

/* The first from `from` on that broke, going round; need_count: none did. */
static uint32_t next_broken(const struct design *design, uint32_t from)
{
    uint32_t count = design->brief->need_count;
    for (uint32_t i = 0; i < count && design->tried; i++) {
        const struct brief_finding *finding = &design->result.needs[(from + i) % count];
        if (finding->done && !finding->held)
            return (from + i) % count;
    }
    return count;
}

static bool trying_step(struct model *model, void *trying)
{
    struct design *design = design_of(model);
    enum brief_step step = brief_trying_step(trying, TASK_EVENTS, &TEXT(refusal));
    design->broken = next_broken(design, 0);
    model->redraw = true;
    return step == BRIEF_MORE;
}

static void trying_end(struct model *model, void *trying, enum task_outcome how)
{
    struct design *design = design_of(model);
    brief_trying_close(trying);
    if (how == TASK_DROPPED)
        return;
    design->tried = design->result.done || trials_broke(model);
    if (how == TASK_DONE && again)
        model_tell(model, "%s",
                   tr(model->language, "The same design gives the same result.",
                      "설계가 같으면 결과도 같습니다."));
    if (*refusal)
        model_tell(model, "%s", refusal);
    if (design->result.done && design->result.passed && !design_is_known(design))
        kept_pass(model);
    drive_play(model, true);
}

void trials_begin(struct model *model)
{
    static const struct long_task task = {.step = trying_step, .end = trying_end};
    struct design *design = design_of(model);
    const struct brief_options options = {.language = model->language};
    if (design->replays)
        design_restart(model);
    refusal[0] = 0;
    again = design->tried && design->result.done;
    struct brief_trying *trying =
        brief_trying_open(design->brief, design->text, &options, &design->result, &TEXT(refusal));
    design->tried = trying != NULL;
    design->note = NOTE_USUAL;
    design->broken = design->brief->need_count;
    if (trying)
        task_begin(model, &task, trying);
    else
        model_tell(model, "%s", refusal);
}

bool trials_broke(const struct model *model)
{
    const struct design *design = design_of(model);
    return design->tried && design->broken < design->brief->need_count;
}

/* --- the second in which it broke ------------------------------------------------------------- */

static uint64_t broke_ns(const struct design *design)
{
    const struct brief_finding *finding = &design->result.needs[design->broken];
    return finding->since_ns != TIME_NEVER ? finding->since_ns
                                           : design->brief->needs[design->broken].when_ns;
}

static bool replay_step(struct model *model, void *state)
{
    (void)state;
    if (model->drive.since_look_ns >= SECOND_NS / DRAWS_PER_SECOND)
        model_look(model);
    return !session_approach(model->session, broke_ns(design_of(model)), TASK_EVENTS);
}

static void replay_end(struct model *model, void *state, enum task_outcome how)
{
    (void)state;
    if (how == TASK_DROPPED)
        return;
    if (how == TASK_DONE)
        session_advance(model->session, broke_ns(design_of(model)), 0);
    drive_play(model, false);
}

void trials_replay(struct model *model)
{
    static const struct long_task task = {.step = replay_step, .end = replay_end};
    struct design *design = design_of(model);
    if (design->replays)
        design->broken = next_broken(design, design->broken + 1);
    const struct brief_run *run = &design->result.runs[design->result.needs[design->broken].run];
    char *script = brief_replay(design->brief, design->text, run);
    design->note = NOTE_USUAL;
    if (script && design_show(model, script)) {
        design->replays = true;
        task_begin(model, &task, NULL);
    }
    free(script);
}
