/* Tracks the acts of a lesson: which part of each step is shown, and which script is open. */
#include "lab/modes/lesson/flow/flow.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/open/open.h"
#include "lab/course/lesson/annotations.h"
#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/flow/review.h"

static_assert(SCHEDULE_MAX_QUESTIONS == QUESTIONS_MAX, "every question has a fault time");

const struct lesson_text *flow_text(const struct model *model)
{
    return &flow_of(model)->lesson->text[model->language];
}

uint32_t flow_acts(const struct model *model)
{
    return flow_of(model)->mode == FLOW_REVIEW ? 1 : flow_text(model)->part_count[STEP_PREDICT];
}

uint32_t flow_acts_guessed(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    uint32_t acts = 0;
    for (uint32_t i = 0; i < flow_question_count(model); i++)
        for (uint32_t person = 0; person < PEOPLE_MAX; person++)
            if (flow->guesses[i][person].locked || flow->second[i] || flow->locked[i])
                acts |= 1u << flow_question_at(model, i)->part;
    return acts;
}

uint32_t flow_act_after(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    for (uint32_t act = flow->act + 1; !flow->group && act < flow_acts(model); act++)
        if (!((flow->played | flow->covered) >> act & 1))
            return act;
    return NO_ACT;
}

uint32_t flow_act_before(const struct model *model)
{
    for (uint32_t act = flow_of(model)->act; !flow_of(model)->group && act-- > 0;)
        if ((flow_acts_guessed(model) | flow_of(model)->covered) >> act & 1)
            return act;
    return NO_ACT;
}

/* --- Text ------------------------------------------------------------------------------------- */

enum lesson_step flow_run_step(const struct model *model)
{
    return flow_of(model)->mode == FLOW_REVIEW ? STEP_REVIEW : STEP_WATCH;
}

uint32_t flow_part(const struct model *model, enum lesson_step step)
{
    if (flow_of(model)->mode == FLOW_REVIEW)
        return step == STEP_REVIEW ? flow_question_at(model, 0)->part : UINT32_MAX;
    const struct lesson_text *text = flow_text(model);
    uint32_t act = flow_of(model)->act;
    if (step != STEP_WATCH && step != STEP_EXPLAIN)
        return step == STEP_PREDICT ? act : 0;
    /* A step that has no named parts applies to every act. */
    uint32_t part = lesson_act_part(text, step, act);
    const char *name = text->parts[step][part].name;
    bool is_shared = text->part_count[step] == 1 && !name[0];
    return is_shared || strcmp(name, text->parts[STEP_PREDICT][act].name) == 0 ? part : UINT32_MAX;
}

bool flow_shows(const struct model *model, enum lesson_step step, const struct block *block)
{
    return block->part == flow_part(model, step);
}

const struct block *flow_block(const struct model *model, enum lesson_step step,
                               enum block_kind kind, const struct block *after)
{
    const struct lesson_text *text = flow_text(model);
    for (size_t i = after ? (size_t)(after - text->blocks[step]) + 1 : 0;
         i < text->block_count[step]; i++)
        if (text->blocks[step][i].kind == kind && flow_shows(model, step, &text->blocks[step][i]))
            return &text->blocks[step][i];
    return NULL;
}

static enum lesson_step step_with_picture(const struct model *model)
{
    return flow_of(model)->step == STEP_VARY ? STEP_VARY : flow_run_step(model);
}

/* A review may build any system, so the lesson's own picture might not fit it. */
const char *flow_view(const struct model *model)
{
    if (!flow_active(model))
        return NULL;
    const struct block *view = flow_block(model, step_with_picture(model), BLOCK_VIEW, NULL);
    if (view || flow_of(model)->mode == FLOW_REVIEW)
        return view ? view->words : NULL;
    return flow_text(model)->front[FRONT_VIEW].words;
}

const char *flow_case(const struct model *model, const char *variant)
{
    size_t length = strlen(variant);
    for (const struct block *block = NULL;
         flow_active(model) &&
         (block = flow_block(model, step_with_picture(model), BLOCK_CASE, block));)
        if (strncmp(block->words, variant, length) == 0 && block->words[length] == ' ')
            return block->words + length + 1;
    return variant;
}

/* --- Scripts ---------------------------------------------------------------------------------- */

char *flow_scene_script(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    return flow->mode == FLOW_REVIEW
               ? review_script(model)
               : lesson_script(flow->lesson, flow->scene, flow->scene_part, 0);
}

/* Closing a session drops the measurements of its run, but At work may still refer to them. */
static bool open_scene(struct model *model)
{
    char *script = flow_scene_script(model);
    struct ended *ended = ended_of(model), saved = *ended;
    uint64_t lost_write = model->life_write;
    memset(ended, 0, sizeof *ended);
    bool opened = script && model_open_script(model, flow_of(model)->lesson->world_path, script,
                                              strlen(script));
    free(script);
    *ended = saved;
    model->life_write = lost_write;
    return opened;
}

bool flow_scene(struct model *model, enum lesson_step step)
{
    struct flow *flow = flow_of(model);
    enum lesson_step scene = step >= STEP_VARY ? STEP_VARY : STEP_PREDICT, old_scene = flow->scene;
    uint32_t part = scene == STEP_PREDICT ? flow->act : 0, old_part = flow->scene_part;
    if (step < STEP_PREDICT || !lesson_script_fence(flow_text(model), scene, part)) {
        scene = STEP_BRIEF;
        part = 0;
    }
    if (flow->scene_open && scene == old_scene && part == old_part)
        return true;
    flow->scene = scene;
    flow->scene_part = part;
    if (!open_scene(model)) {
        flow->scene = old_scene;
        flow->scene_part = old_part;
        return false;
    }
    flow->scene_open = true;
    flow->fault_ns = TIME_NEVER;
    flow->fault[0] = 0;
    flow->script = (struct script_run){0};
    uint32_t count = flow_question_count(model);
    schedule_read(&flow->schedule, model->session, count ? flow_question_at(model, 0) : NULL,
                  count);
    flow_hide(model);
    return true;
}

struct session *flow_built(const struct model *model, const char *const *changes)
{
    char *script = flow_scene_script(model);
    struct lesson_run run = {.script = script ? script : "",
                             .file = flow_of(model)->lesson->world_path,
                             .language = model->language,
                             .changes = changes};
    struct session *session = lesson_run_built(&run, &(struct error){0});
    free(script);
    return session;
}
