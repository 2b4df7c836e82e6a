/*
 * Presents Redis persistence as a single choice that sets both `save` and `appendonly`, which are
 * easy to set to a combination that the user did not intend.
 */
#ifndef LAB_WORLD_EDIT_PERSISTENCE_H
#define LAB_WORLD_EDIT_PERSISTENCE_H

#include "lab/world_edit/plan.h"

/* The key of its `struct edit`.  It is not a parameter. */
#define PERSISTENCE_KEY "persistence"

/* Returns "none", "rdb", "aof" or "both". */
const char *persistence_get_mode(const struct world *world, uint32_t redis);
/* Appends the `set` line for the mode.  An existing snapshot interval is kept. */
void persistence_plan_mode_change(struct plan *plan, uint32_t redis, const char *mode);

/* Whether "none" deletes a dump.rdb, which Redis would load at startup even with `save ""`. */
bool persistence_can_delete_snapshot(const struct world *world, uint32_t redis);
/* Appends the lines that turn persistence off in a running system. */
void persistence_plan_disable(struct plan *plan, uint32_t redis);

#endif
