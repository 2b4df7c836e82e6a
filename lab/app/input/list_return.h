/* Esc returns to the sandbox's list if a system or an experiment was opened from there. */
#ifndef LAB_APP_INPUT_LIST_RETURN_H
#define LAB_APP_INPUT_LIST_RETURN_H

#include "lab/app/model/actions.h"

void list_return_enable(struct model *model);
void list_return_disable(struct model *model);
/* Completes a return that had to wait for the question about unsaved work. */
void list_return_complete_if_pending(struct model *model);

/* It must come before the screen's own Esc. */
extern const struct action list_return_keys[];

#endif
