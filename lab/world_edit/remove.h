/*
 * Taking a part out of a world so that the rest still runs.
 */
#ifndef LAB_WORLD_EDIT_REMOVE_H
#define LAB_WORLD_EDIT_REMOVE_H

#include "lab/world_edit/plan.h"

/* Who asked it asks what takes its place (a replica, the server behind a balancer), or nobody.
 * What cannot be without it goes too: its machine, the users of the last server, the alerts of a
 * monitor.  A machine takes all its parts along. */
void plan_remove(struct plan *plan, const struct world *world, const char *name);

#endif
