/* Moves the selection through the components of the diagram. */
#ifndef LAB_APP_SYSTEM_H
#define LAB_APP_SYSTEM_H

#include "lab/app/model/model.h"

void system_choose(struct model *model, const struct part *part);
/* Selects the first service, because faults can be injected there. */
void system_begin(struct model *model);
/* Tab: selects the next unhealthy component, or else the next component. */
void system_next(struct model *model, int by);
/* Up and Down: steps through all components, then machines and links. */
void system_step(struct model *model, int by);

#endif
