/*
 * Who is wired to whom in a world, and the lines that put one more part into it.
 */
#ifndef LAB_WORLD_EDIT_WIRING_H
#define LAB_WORLD_EDIT_WIRING_H

#include "lab/world_edit/plan.h"

#define FOLLOWED_MOST 8 /* steps from a part to what it asks; calls may go in a circle */
#define LIST_BYTES    (COMMAND_BYTES / 2)

/* The first part that it asks, watches or takes from; 0: none. */
uint32_t asked_by(const struct world *world, uint32_t id);
bool names_part(const struct world *world, uint32_t id, const char *name);
/* The chosen part, or else one behind it, or one that asks it, or the first of the world. */
uint32_t nearest_of(const struct world *world, uint32_t chosen, enum kind_id kind);
uint32_t balancer_before(const struct world *world, uint32_t server);
/* Servers behind one balancer do the same work. */
bool is_peer(const struct world *world, uint32_t server, uint32_t other);
bool is_clustered(const struct world *world, uint32_t id);
/* Routes replace calls=, cache= and publish=, so a plan must not rely on those settings. */
bool runs_routes(const struct world *world, uint32_t id);
bool calls_nobody(const struct world *world, uint32_t id);
bool is_alone_on_host(const struct world *world, uint32_t id);
/* All brokers of a queue or a log, or all nodes of a Redis Cluster. */
void members_add(struct text *list, const struct world *world, uint32_t member);
/* A part on a new machine; returns its name. */
const char *put_part(struct plan *plan, const char *kind, const char *like, const char *on,
                     const char *settings);
/* The same with one setting that names other parts. */
const char *put_with(struct plan *plan, const char *kind, const char *like, const char *on,
                     const char *key, const char *list, const char *settings);
/* One more like it, on a machine like its own.  `more` begins with a blank. */
const char *put_like(struct plan *plan, uint32_t id, const char *but, const char *more);
/* Replaces a Redis that turns into a cache with an empty one.  Otherwise a later crash would report
 * its earlier writes as lost.  It does nothing if other components still use that Redis. */
void put_empty_again(struct plan *plan, uint32_t redis);
/* The part asks another one from now on.  A client would keep its connections, and a restart would
 * be a fault with failed requests: so one like it takes its place. */
void put_towards(struct plan *plan, uint32_t id, const char *key, const char *to);

#endif
