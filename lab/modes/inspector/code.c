/*
 * Implements the Code tab, in which the user edits the routes of a server or a worker while the
 * system runs.
 */
#include "lab/app/building/building.h"
#include "lab/app/menus/menu.h"
#include "lab/app/view/code.h"
#include "lab/modes/inspector/tab.h"

static const struct world *running_world(const struct model *model)
{
    return model_world(model);
}

/* A changed design is rebuilt, which may give the process a different ID. */
static void follow_selection(struct model *model)
{
    if (inspected(model))
        code_editor_of(model)->process = inspected(model)->id;
}

/* In a brief, an edit changes the design, but a fault affects only the running system. */
static bool apply(struct model *model, const struct plan *plan)
{
    const struct menu_design *design = &menu_of(model)->design;
    bool changes_design = design->brief && code_editor_of(model)->mode != CODE_BREAKING;
    bool succeeded = (changes_design ? design->apply : building_apply_plan)(model, plan);
    follow_selection(model);
    return succeeded;
}

static void undo(struct model *model)
{
    const struct menu_design *design = &menu_of(model)->design;
    (design->brief ? design->undo : building_undo)(model);
    follow_selection(model);
}

static const struct code_host *host_of(const struct model *model)
{
    static const struct code_host sandbox = {running_world, apply, undo, .reruns = false},
                                  brief = {running_world, apply, undo, .reruns = true};
    return menu_of(model)->design.brief ? &brief : &sandbox;
}

static bool applies(const struct model *model, const struct part *component)
{
    return (component->kind == KIND_SERVER || component->kind == KIND_WORKER) &&
           code_subject_of(model_world(model), &(struct code_editor){.process = component->id})
               .definition_ref;
}

static void open_tab(struct model *model, const struct part *component)
{
    *code_editor_of(model) = (struct code_editor){.host = host_of(model), .process = component->id};
}

bool code_tab_is_open(const struct model *model)
{
    return code_editor_of(model)->host == host_of(model) && inspected(model) &&
           code_editor_of(model)->process == inspected(model)->id &&
           inspector_tab(model) == INSPECT_CODE;
}

static void draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                 const struct part *)
{
    if (code_tab_is_open(frame->model))
        code_editor_live_draw(frame, canvas, area, inspector_can_change(frame->model));
}

static void step(struct model *model, int delta)
{
    if (code_tab_is_open(model))
        code_editor_step(model, delta);
}

const struct tab code_tab = {{"Code", "코드"}, applies, open_tab, draw, step, .edits_code = true};
