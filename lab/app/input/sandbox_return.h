/* Esc returns to the sandbox's list if a system or an experiment was opened from there. */
#ifndef LAB_APP_INPUT_SANDBOX_RETURN_H
#define LAB_APP_INPUT_SANDBOX_RETURN_H

#include "lab/app/model/actions.h"

void enable_return_to_sandbox_list(struct model *model);
void disable_return_to_sandbox_list(struct model *model);
/* Completes a return that had to wait for the question about unsaved work. */
void finish_return_to_sandbox_list(struct model *model);

/* These must be listed before the screen's own Esc binding. */
extern const struct action list_return_keys[];

#endif
