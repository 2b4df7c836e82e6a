/* Looks up screens in the table, and implements the default scrolling for Up and Down. */
#include "lab/app/model/screens.h"

#include <string.h>

const struct screen *screen_named(const struct model *model, const char *name)
{
    const struct screen *const *screen = model->screens;
    while (*screen && strcmp((*screen)->name, name) != 0)
        screen++;
    return *screen;
}

const struct screen *screen_that_shows(const struct model *model, unsigned flags)
{
    const struct screen *const *screen = model->screens;
    while (*screen && !((*screen)->shows & flags))
        screen++;
    return *screen;
}

void screen_enter(struct model *model, const char *name, uint64_t item)
{
    const struct screen *screen = screen_named(model, name);
    if (screen && screen->open)
        screen->open(model, item);
    else if (screen)
        model_show(model, screen);
}

bool screen_records(const struct model *model, unsigned flags)
{
    return model->session && model->screen->records && model->screen->records(model) & flags;
}

const struct listener *listener_next(const struct model *model, unsigned *index)
{
    while (model->screens[*index] && !model->screens[*index]->listener)
        ++*index;
    return model->screens[*index] ? model->screens[(*index)++]->listener : NULL;
}

uint32_t step_within(uint32_t at, int by, uint32_t last)
{
    if (by < 0)
        return at > (uint32_t)-by ? at - (uint32_t)-by : 0;
    return at + (uint32_t)by < last ? at + (uint32_t)by : last;
}

void scroll_step(struct model *model, int by)
{
    model->scroll = step_within(model->scroll, by, model->scroll_most);
}

void screen_step(struct model *model, int by)
{
    model->screen->step(model, by);
}
