/*
 * Building a design: its clients are given, so an addition brings none, and each machine has a
 * price.  A design is a text, and these plans are folded into it (world_writer_fold).
 */
#ifndef LAB_WORLD_EDIT_DESIGN_H
#define LAB_WORLD_EDIT_DESIGN_H

#include "lab/world_edit/add.h"
#include "lab/world_edit/edit.h"

/* Returns the sandbox's addition with the plan and the label that it has in a design. */
struct addition design_addition(const struct world *world, enum addition_id what, uint32_t chosen);
/* `on` is the host for everything that is added.  With NULL, each component gets a new host. */
void design_add(struct plan *plan, const struct world *world, const char *design,
                enum addition_id what, const char *chosen, const char *on);
/* Rewrites a plan of the sandbox: a new host gets 1 GiB unless it is for a copy, and the clients
 * stay.  A new server is a copy of the one nearest to `id`. */
void design_adapt(struct plan *plan, const char *design, uint32_t id, const char *on);
/* The part goes to another machine (NULL: a new one); one that is left empty goes. */
void design_move(struct plan *plan, const struct world *world, const char *design, uint32_t id,
                 const char *to);

/* The settings of a part that decide a design; returns how many. */
#define DESIGN_EDITS 12
unsigned design_edits(const struct world *world, uint32_t id, struct edit edits[DESIGN_EDITS]);
/* Servers behind one balancer, and a Redis and its replicas, change together. */
void design_set(struct plan *plan, const struct world *world, uint32_t id, const char *key,
                const char *value);

#endif
