/* Lets the route editor change the stepper's code. Each edit is a step that can be undone. */
#include <string.h>

#include "lab/app/code/editor.h"
#include "lab/modes/explore/stepper/stepper.h"
#include "lab/world_edit/plan.h"

static const struct world *get_edited_world(const struct model *model)
{
    return session_variant(explore_get_state(model)->stepper->race.start, 0)->world;
}

static bool can_build_edited_race(struct model *model, const struct explore_position *position)
{
    const struct explore *explore = explore_get_state(model);
    const struct race_version version = stepper_get_race_version(explore, position);
    struct race race;
    struct error error;
    bool is_built = experiment_build_race(&race, explore->experiment, &version, &error);
    session_close(race.start);
    if (!is_built)
        error_add(&TEXT(model->message), &error, model->language);
    return is_built;
}

static bool apply_edit(struct model *model, const struct plan *plan)
{
    struct explore_position next = explore_get_state(model)->position;
    char line[COMMAND_BYTES];
    struct text edits = {next.edits, sizeof next.edits, next.uses_edits ? strlen(next.edits) : 0,
                         false};
    for (size_t at = 0; plan_next(plan, &at, line);)
        text_printf(&edits, "%s\n", line);
    if (edits.cut) {
        model_tell(model, "%s",
                   tr(model->language,
                      "This code has too many edits. Undo one, or start from another row.",
                      "수정이 너무 많습니다. 되돌리거나 다른 행에서 다시 시작하세요."));
        return false;
    }
    memcpy(next.edited_values, next.plan.values, sizeof next.edited_values);
    next.uses_edits = true;
    next.order[0] = 0;
    if (!can_build_edited_race(model, &next))
        return false;
    explore_move_to_position(model, &next);
    return true;
}

/* An earlier position may be one whose code cannot be built, and the editor then has no world. */
static void undo_edit(struct model *model)
{
    if (explore_get_state(model)->position.uses_edits)
        explore_undo(model);
    else
        model_tell(model, "%s",
                   tr(model->language, "There is nothing to undo.", "되돌릴 작업이 없습니다."));
    explore_get_state(model)->stepper->is_editing = !explore_get_state(model)->stepper->error.id;
}

void stepper_open_editor(struct model *model)
{
    static const struct code_host host = {get_edited_world, apply_edit, undo_edit, .reruns = true,
                                          .has_no_faults = true};
    struct stepper *stepper = explore_get_state(model)->stepper;
    struct code_editor *editor = code_editor_of(model);
    *editor = (struct code_editor){.host = &host};
    /* The world may have other routes, so the editor starts with that of request A. */
    while (editor->route + 1 < code_subject(model).route_count &&
           code_subject(model).definition->route != stepper->race.requests[0].route)
        editor->route++;
    stepper->autoplay_order[0] = 0;
    stepper->is_editing = true;
}
