/* Stores the open mode's position on the learning path, and restores it. See path_position.h. */
#include "lab/course/path/path_position.h"
#include "lab/main/modes.h"
#include "lab/main/screens.h"

static void position_store(struct model *model)
{
    const struct mode *mode = modes_find_shown(model);
    struct path_position position = {0};
    if (mode && mode->get_position && mode->get_position(&position, model))
        path_store_position(model, &position);
    else
        path_leave_position(model);
}

static void position_restore(struct model *model, uint64_t item)
{
    const uint32_t step = (uint32_t)item;
    const struct mode *mode = modes_find_shown(model);
    if (!mode || !mode->restore_position)
        return;

    const struct path_position *position =
        path_find_position(model, step, path_is_step_done(model, step));
    mode->restore_position(model, position ? position : &(struct path_position){.step = step});
}

static const struct listener position_listener = {.after_update = position_store};

const struct screen position_entry = {
    .name = PATH_POSITION_SCREEN, .open = position_restore, .listener = &position_listener};
