/*
 * Spring's open-in-view: a request keeps its first connection until it ends (TRUTH jpa.view.holds).
 *
 * Between the request's transactions, a lease without a caller holds the connection, so the rest
 * of the pool treats it like any other connection in use.
 */
#include "sim/pool/pool_state.h"

/* Returns NULL if the region is full. */
static uint32_t *view_lease_slot(struct world *world, uint32_t id, uint32_t view)
{
    struct vector *leases = &pools_of(world, id)->view_leases;
    while (leases->count < view)
        if (vector_push(&world->region, leases, sizeof(uint32_t)) == NULL)
            return NULL;
    return vector_at(&world->region, leases, view - 1);
}

bool open_in_view_keep(struct world *world, uint32_t id, uint32_t call, uint32_t connection)
{
    const struct pool_call ended = *pool_call_at(world, id, call);
    uint32_t *slot = view_lease_slot(world, id, ended.view);
    if (slot == NULL || *slot != 0)
        return false;
    *slot = rows_take(&world->region, &pools_of(world, id)->calls, sizeof ended);
    if (*slot == 0)
        return false;
    *pool_call_at(world, id, *slot) =
        (struct pool_call){.pool = ended.pool,
                           .requested_pool = ended.requested_pool,
                           .connection = connection,
                           .state = connection != 0 ? CALL_HAS_CONNECTION : CALL_IS_FINISHED,
                           .op = POOL_LEASE};
    if (connection != 0) {
        pool_connection_at(world, id, connection)->call = *slot;
        driver_set_state(world, id, connection, POOL_CONN_HELD);
    }
    return true;
}

bool open_in_view_reuse(struct world *world, uint32_t id, uint32_t call)
{
    struct pool_call *next = pool_call_at(world, id, call);
    uint32_t *slot = view_lease_slot(world, id, next->view);
    if (slot == NULL || *slot == 0)
        return false;
    const struct pool_call *holder = pool_call_at(world, id, *slot);
    if (holder->connection != 0 && pool_connection_at(world, id, holder->connection)->pool == 0) {
        /* `set` has replaced the pool of the connection. */
        pools_release_view_connection(world, id, next->view);
        return false;
    }
    if (holder->requested_pool != next->requested_pool)
        return false;
    if (holder->connection ==
        0) { /* Hibernate keeps even a closed connection (TRUTH jpa.view.broken). */
        transaction_end(world, id, call, REFUSED_BROKEN);
        return true;
    }
    /* Even a write gets a standby's connection if the request read first (TRUTH jpa.view.replica).
     */
    next->pool = holder->pool;
    next->connection = holder->connection;
    next->state = CALL_HAS_CONNECTION;
    pool_connection_at(world, id, next->connection)->call = call;
    rows_give(&world->region, &pools_of(world, id)->calls, sizeof *holder, *slot);
    *slot = 0;
    transaction_begin(world, id, next->connection);
    return true;
}

void pools_release_view_connection(struct world *world, uint32_t id, uint32_t view)
{
    uint32_t *slot = vector_at(&world->region, &pools_of(world, id)->view_leases, view - 1);
    uint32_t lease = *slot;
    *slot = 0;
    if (lease != 0)
        pools_release(world, id, lease);
}
