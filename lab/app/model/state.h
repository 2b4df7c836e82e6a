/*
 * Stores the state of a single screen or job for the lifetime of the model. The owner declares the
 * type and an accessor, so the model does not need to know either:
 *
 *     struct home *home_of(const struct model *model)
 *     {
 *         static const struct state_type type = {sizeof(struct home)};
 *         return model_state(model, &type);
 *     }
 */
#ifndef LAB_APP_STATE_H
#define LAB_APP_STATE_H

#include <stddef.h>

struct model;

/* Its address identifies the state, so it must be static. */
struct state_type {
    size_t bytes;
};

/* The state is zeroed when it is first asked for, and it never moves. */
void *model_state(const struct model *model, const struct state_type *type);

void keepers_init(struct model *model);
/* Frees the states.  Their owners must have released what they point to. */
void keepers_release(struct model *model);

#endif
