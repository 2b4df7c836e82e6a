/* Moves the selection through the components of the diagram. */
#ifndef LAB_APP_SYSTEM_H
#define LAB_APP_SYSTEM_H

#include "lab/app/model/model.h"

void diagram_select(struct model *model, const struct part *component);
/* Selects the first service, because faults can be injected there. */
void diagram_select_default(struct model *model);
/* Tab: selects the next component, which is an unhealthy one except in a small sandbox. */
void system_next(struct model *model, int by);
/* Up and Down: steps through all components, then machines and links. */
void diagram_move_selection(struct model *model, int by);

#endif
