/* Describes and restores the level and the stage of the path's brief. See path_position.h. */
#include "lab/modes/brief/resume.h"

#include <string.h>

#include "lab/modes/brief/state.h"

/* A level opens on its story or its review by itself, so only the other stages have a name. */
static const char *const level_stage_names[] = {[STAGE_STORY] = "",
                                                [STAGE_RUN] = "run",
                                                [STAGE_CHANGE] = "change",
                                                [STAGE_REVIEW] = "",
                                                [STAGE_ENDING] = "ending"};

static bool level_is_on_path(const struct model *model)
{
    return model->screen == PLACE_LEVEL && strcmp(design_of(model)->brief->id, PATH_BRIEF_ID) == 0;
}

bool level_get_position(struct path_position *position, const struct model *model)
{
    if (!level_is_on_path(model))
        return false;

    position->step = PATH_BRIEF_STEP;
    position->number = design_of(model)->levels.level;
    text_add(&TEXT(position->text), level_stage_names[design_of(model)->stage]);
    return true;
}

static bool level_was_left_at(const struct path_position *position, enum design_stage stage)
{
    return strcmp(position->text, level_stage_names[stage]) == 0;
}

void level_restore_position(struct model *model, const struct path_position *position)
{
    struct design *design = design_of(model);
    const uint32_t chosen_level = position->step % PATH_KIND_STEPS;
    if (!level_is_on_path(model))
        return;

    if (chosen_level && chosen_level != design->levels.level) {
        level_open(model, chosen_level);
        stored_design_save(model, false);
    } else if (chosen_level) {
        screen_enter(model, PATH_POSITION_SCREEN, PATH_BRIEF_STEP);
    }
    if (position->number != design->levels.level)
        return;

    if (level_was_left_at(position, STAGE_CHANGE))
        design_enter_stage(model, STAGE_CHANGE);
    else if (level_was_left_at(position, STAGE_RUN) && design->stage == STAGE_STORY)
        attempt_begin(model);
    else if (level_was_left_at(position, STAGE_ENDING) && design->stage == STAGE_REVIEW &&
             design->levels.level == design->brief->levels->count)
        level_continue(model);
}
