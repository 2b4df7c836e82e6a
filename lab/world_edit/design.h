/*
 * Plans edits to a design. A design's clients are fixed, so an addition brings no client, and each
 * machine has a price. A design is stored as text, into which these plans are merged by
 * world_writer_merge.
 */
#ifndef LAB_WORLD_EDIT_DESIGN_H
#define LAB_WORLD_EDIT_DESIGN_H

#include "lab/world_edit/add.h"
#include "lab/world_edit/edit.h"

/* Returns the sandbox's addition with the plan and the label that it has in a design. */
struct addition design_addition(const struct world *world, enum addition_id addition_id,
                                uint32_t chosen);
/* `host` receives everything that is added. With NULL, each component gets a new host. */
void design_add(struct plan *plan, const struct world *world, const char *design,
                enum addition_id addition_id, const char *chosen, const char *host);
/* Adapts a sandbox plan to a design: a new host gets 1 GiB unless it hosts a copy of a
 * component, and the clients are kept. A new server is a copy of the one nearest to `id`. */
void design_adapt(struct plan *plan, const char *design, uint32_t id, const char *host);
/* Moves a component to another machine, or to a new one if `to` is NULL. A machine that is left
 * empty is removed. */
void design_move(struct plan *plan, const struct world *world, const char *design, uint32_t id,
                 const char *to);

/* Lists the settings of a component that matter in a design, and returns their number. */
#define DESIGN_EDITS_MAX 12
unsigned design_edits(const struct world *world, uint32_t id, struct edit edits[DESIGN_EDITS_MAX]);
/* Changes a setting. Servers behind one balancer change together, as do a Redis master and its
 * replicas. */
void design_set(struct plan *plan, const struct world *world, uint32_t id, const char *key,
                const char *value);

#endif
