/* Keeps the origins of the open screen. See origin.h. */
#include "lab/app/model/origin.h"

#include <assert.h>

#define ORIGINS_MAX 8

struct origins {
    struct screen_origin items[ORIGINS_MAX];
    int count;
    struct screen_origin
        present; /* Its `open` is NULL unless the open screen has described itself. */
    const struct screen *asker; /* NULL unless a return waits for an answer. */
};

static struct origins *origin_get_state(const struct model *model)
{
    static const struct state_type type = {sizeof(struct origins)};
    return model_state(model, &type);
}

/* A screen keeps only one state, so an earlier visit and whatever followed it are forgotten. */
void origin_push(struct model *model, struct screen_origin origin)
{
    struct origins *origins = origin_get_state(model);
    int index = 0;
    assert(origin.open && origin.label);
    while (index < origins->count && origins->items[index].open != origin.open)
        index++;

    assert(index < ORIGINS_MAX);
    origins->items[index] = origin;
    origins->count = index + 1;
}

void origin_describe_screen(struct model *model, struct screen_origin origin)
{
    origin_get_state(model)->present = origin;
}

static const struct screen *origin_get_stacked_screen(const struct model *model, uint32_t depth)
{
    return depth < model->depth ? model->below[depth] : model->screen;
}

void origin_push_stack(struct model *model)
{
    struct origins *origins = origin_get_state(model);
    for (uint32_t depth = 0; depth <= model->depth; depth++) {
        const struct screen *screen = origin_get_stacked_screen(model, depth);
        if (!screen->origin_label.in[LANGUAGE_EN])
            continue;

        if (origins->present.open)
            origin_push(model, origins->present);
        origin_push(model, (struct screen_origin){screen->open, 0, &screen->origin_label});
    }
    origins->present = (struct screen_origin){0};
}

const struct words *origin_get_label(const struct model *model)
{
    const struct origins *origins = origin_get_state(model);
    for (uint32_t depth = model->depth; depth-- > 0;)
        if (model->below[depth]->origin_label.in[LANGUAGE_EN])
            return &model->below[depth]->origin_label;

    return origins->count ? origins->items[origins->count - 1].label : NULL;
}

void origin_return(struct model *model, const struct screen *asker)
{
    struct origins *origins = origin_get_state(model);
    origins->asker = asker;
    if (model->screen != model->screens[0] || !origins->count)
        return;

    const struct screen_origin origin = origins->items[--origins->count];
    origin.open(model, origin.item);
}

void origin_update(struct model *model)
{
    struct origins *origins = origin_get_state(model);
    if (origins->asker && model->screen == model->screens[0])
        origin_return(model, NULL);
    else if (model->screen == origins->asker && !model->asking)
        origins->asker = NULL;

    if (model->screen == model->screens[0] || (model->screen->shows & SHOWS_TAB))
        origins->count = 0;
}
