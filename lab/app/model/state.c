/* Keeps the states in a small hash table, because some are looked up for each trace record. */
#include "lab/app/model/state.h"

#include <stdint.h>
#include <stdlib.h>

#include "lab/app/model/screens.h"
#include "lab/base/files/alloc.h"

#define MODEL_STATE_SLOTS 127

struct keeper {
    const void *owner; /* NULL if the entry is free. */
    void *state;
};

static void *find_or_create_state(const struct model *model, const void *owner, size_t bytes)
{
    for (unsigned probe = 0; probe < MODEL_STATE_SLOTS; probe++) {
        struct keeper *state_slot = &model->keepers[((uintptr_t)owner + probe) % MODEL_STATE_SLOTS];
        if (state_slot->owner == NULL)
            *state_slot = (struct keeper){owner, xcalloc(1, bytes)};
        if (state_slot->owner == owner)
            return state_slot->state;
    }
    abort(); /* The program has more owners than MODEL_STATE_SLOTS. */
}

void *model_state(const struct model *model, const struct state_type *type)
{
    return find_or_create_state(model, type, type->bytes);
}

void *screen_state(const struct model *model, const struct screen *screen)
{
    if (screen == NULL || screen->bytes == 0)
        abort();
    return find_or_create_state(model, screen, screen->bytes);
}

void keepers_init(struct model *model)
{
    model->keepers = xcalloc(MODEL_STATE_SLOTS, sizeof *model->keepers);
}

void keepers_release(struct model *model)
{
    for (unsigned i = 0; i < MODEL_STATE_SLOTS; i++)
        free(model->keepers[i].state);
    free(model->keepers);
    model->keepers = NULL;
}
