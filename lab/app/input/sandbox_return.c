/* Returns to the sandbox's list. See sandbox_return.h. */
#include "lab/app/input/sandbox_return.h"

#include "lab/app/input/keys.h"
#include "lab/app/model/screens.h"

struct list_return {
    bool came_from_list;
    bool is_pending;
};

static struct list_return *get_return_to_list_state(const struct model *model)
{
    static const struct state_type type = {sizeof(struct list_return)};
    return model_state(model, &type);
}

void enable_return_to_sandbox_list(struct model *model)
{
    get_return_to_list_state(model)->came_from_list = true;
}

void disable_return_to_sandbox_list(struct model *model)
{
    get_return_to_list_state(model)->came_from_list = false;
}

void return_to_sandbox_list_if_pending(struct model *model)
{
    struct list_return *state = get_return_to_list_state(model);
    bool is_home = model->screen == model->screens[0];
    bool has_stayed = (model->screen->shows & SHOWS_WORLD) && !model->asking;
    if (!state->is_pending || (!is_home && !has_stayed))
        return;
    state->is_pending = false;
    if (is_home)
        screen_enter(model, "sandbox", 0);
}

static bool was_opened_from_list(const struct model *model)
{
    return get_return_to_list_state(model)->came_from_list;
}

static void return_to_sandbox_list(struct model *model)
{
    get_return_to_list_state(model)->is_pending = true;
    keys_home(model);
    return_to_sandbox_list_if_pending(model);
}

const struct action list_return_keys[] = {{"Esc",
                                           ON_LINE,
                                           {"list", "목록"},
                                           .call = return_to_sandbox_list,
                                           .here = was_opened_from_list,
                                           .group = KEYS_GENERAL},
                                          {0}};
