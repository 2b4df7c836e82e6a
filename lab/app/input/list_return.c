/* Returns to the sandbox's list. See list_return.h. */
#include "lab/app/input/list_return.h"

#include "lab/app/input/keys.h"
#include "lab/app/model/screens.h"

struct list_return {
    bool came_from_list;
    bool is_pending;
};

static struct list_return *get_list_return_state(const struct model *model)
{
    static const struct state_type type = {sizeof(struct list_return)};
    return model_state(model, &type);
}

void list_return_enable(struct model *model)
{
    get_list_return_state(model)->came_from_list = true;
}

void list_return_disable(struct model *model)
{
    get_list_return_state(model)->came_from_list = false;
}

void list_return_complete_if_pending(struct model *model)
{
    struct list_return *state = get_list_return_state(model);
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
    return get_list_return_state(model)->came_from_list;
}

static void return_to_sandbox_list(struct model *model)
{
    get_list_return_state(model)->is_pending = true;
    keys_home(model);
    list_return_complete_if_pending(model);
}

const struct action list_return_keys[] = {{"Esc",
                                           ON_LINE,
                                           {"list", "목록"},
                                           .call = return_to_sandbox_list,
                                           .here = was_opened_from_list,
                                           .group = KEYS_GENERAL},
                                          {0}};
