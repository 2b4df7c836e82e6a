/*
 * Places for a client's connections: an array that doubles, and lists through it.
 */
#ifndef SIM_CLIENT_PLACES_H
#define SIM_CLIENT_PLACES_H

#include "sim/client/client.h"

static inline struct place *place_at(const struct world *world, const struct client *c,
                                     uint32_t place)
{
    return (struct place *)arena_at(&world->region, c->places) + (place - 1);
}

static inline struct row_links place_links(const struct world *world, const struct client *c)
{
    return ROW_LINKS(struct place, before, place_at(world, c, 1));
}
/* Of the queue that a request stands in: a target's, or a place's. */
static inline struct row_links request_queue_links(const struct world *world)
{
    return SLAB_LINKS(struct request, next, &world->region, SLAB_REQUEST);
}

void place_put_first(struct world *world, struct client *c, struct row_list *list, uint32_t place);
void place_put_last(struct world *world, struct client *c, struct row_list *list, uint32_t place);
void place_take_out(struct world *world, struct client *c, struct row_list *list, uint32_t place);
uint32_t place_take(struct world *world, uint32_t id); /* an unused one; 0 full */
/* Takes the place out of its list and makes it unused; its socket is the caller's to close. */
void place_clear(struct world *world, uint32_t id, uint32_t place);

/* Call this when a connection attempt has timed out. It may raise connections=auto. */
void pool_grow_after_lost_syn(struct world *world, uint32_t id, const struct place *attempt);
/* pool_limit.c, of the i-th target: another connection is opened; an idle one is closed. */
bool target_needs_more(const struct world *world, uint32_t id, uint32_t i);
bool target_has_too_many(const struct world *world, uint32_t id, uint32_t i);

/* Whether each place belongs to one HTTP user of the closed loop, who pauses between requests. */
bool places_are_visitors(const struct world *world, uint32_t id);

#endif
