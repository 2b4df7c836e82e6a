/* Checks whether a chat server's route stores its messages where `history=` looks for them. */
#ifndef SIM_WARNINGS_STORED_ID_H
#define SIM_WARNINGS_STORED_ID_H

#include "sim/engine/world.h"

/* Returns false only if neither the route nor a route that it passes the request to can insert the
 * request's `id` as a key of the table. */
bool route_may_store_request_id(const struct world *world, uint32_t route, uint32_t table);

#endif
