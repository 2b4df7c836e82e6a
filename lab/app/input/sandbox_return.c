/* Returns to the sandbox's list. See sandbox_return.h. */
#include "lab/app/input/sandbox_return.h"

#include "lab/app/input/keys.h"
#include "lab/app/model/screens.h"

struct list_return {
    bool came_from_list;
    bool is_pending;
};

static struct list_return *list_return_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct list_return)};
    return model_state(model, &type);
}

void enable_return_to_sandbox_list(struct model *model)
{
    list_return_of(model)->came_from_list = true;
}

void disable_return_to_sandbox_list(struct model *model)
{
    list_return_of(model)->came_from_list = false;
}

void finish_return_to_sandbox_list(struct model *model)
{
    struct list_return *state = list_return_of(model);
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
    return list_return_of(model)->came_from_list;
}

static void return_to_sandbox_list(struct model *model)
{
    list_return_of(model)->is_pending = true;
    keys_home(model);
    finish_return_to_sandbox_list(model);
}

const struct action list_return_keys[] = {{"Esc",
                                           ON_LINE,
                                           {"list", "목록"},
                                           .call = return_to_sandbox_list,
                                           .here = was_opened_from_list,
                                           .group = KEYS_GENERAL},
                                          {0}};
