/* Plans the removal of a component so that the rest of the world keeps running. */
#ifndef LAB_WORLD_EDIT_REMOVE_H
#define LAB_WORLD_EDIT_REMOVE_H

#include "lab/world_edit/plan.h"

/* Plans a removal. The component's callers are redirected to its replacement (a replica, or the
 * server behind a balancer) if there is one. Anything that cannot exist without it is removed
 * too: its machine, the clients of the last server, or the alerts of a monitor. Removing a
 * machine removes all its components. */
void plan_remove(struct plan *plan, const struct world *world, const char *name);

#endif
