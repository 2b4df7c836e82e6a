/* The SQL workload of a client: op=select, insert, update and transfer. */
#ifndef SIM_CLIENT_QUERY_H
#define SIM_CLIENT_QUERY_H

#include "sim/net/sql.h"
#include "sim/client/client.h"

bool query_op(uint64_t op);
static inline bool client_queries(const struct world *world, uint32_t id)
{
    return client_of(world, id)->queries != 0;
}
bool query_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);
void query_configure(struct world *world,
                     uint32_t id); /* Call at startup and after a setting changes. */
void query_settle(struct world *world, uint32_t id);
/* Called when the request times out. */
void query_give_up(struct world *world, uint32_t id, uint32_t request);

#endif
