/*
 * Spring's open-in-view: a request keeps its first connection until it ends (TRUTH jpa.view.holds).
 *
 * Between the request's transactions, a lease without a caller holds the connection, so the rest
 * of the pool treats it like any other connection in use.
 */
#include "sim/pool/pool_state.h"

/* Returns NULL if the region is full. */
static uint32_t *kept_lease(struct world *world, uint32_t id, uint32_t view)
{
    struct vector *kept = &pools_of(world, id)->kept;
    while (kept->count < view)
        if (vector_push(&world->region, kept, sizeof(uint32_t)) == NULL)
            return NULL;
    return vector_at(&world->region, kept, view - 1);
}

bool open_in_view_keep(struct world *world, uint32_t id, uint32_t call, uint32_t line)
{
    const struct pool_call ended = *pool_call_at(world, id, call);
    uint32_t *kept = kept_lease(world, id, ended.view);
    if (kept == NULL || *kept != 0)
        return false;
    *kept = rows_take(&world->region, &pools_of(world, id)->calls, sizeof ended);
    if (*kept == 0)
        return false;
    *pool_call_at(world, id, *kept) =
        (struct pool_call){.pool = ended.pool,
                           .home = ended.home,
                           .line = line,
                           .state = line != 0 ? CALL_HAS_CONNECTION : CALL_IS_OVER,
                           .op = POOL_LEASE};
    if (line != 0) {
        pool_line_at(world, id, line)->call = *kept;
        driver_set_state(world, id, line, POOL_LINE_HELD);
    }
    return true;
}

bool open_in_view_reuse(struct world *world, uint32_t id, uint32_t call)
{
    struct pool_call *next = pool_call_at(world, id, call);
    uint32_t *kept = kept_lease(world, id, next->view);
    if (kept == NULL || *kept == 0)
        return false;
    const struct pool_call *holder = pool_call_at(world, id, *kept);
    if (holder->line != 0 && pool_line_at(world, id, holder->line)->pool == 0) {
        /* `set` has replaced the pool of the connection. */
        pools_release_kept(world, id, next->view);
        return false;
    }
    if (holder->home != next->home)
        return false;
    if (holder->line == 0) { /* Hibernate keeps even a closed connection (TRUTH jpa.view.broken). */
        transaction_end(world, id, call, REFUSED_BROKEN);
        return true;
    }
    /* Even a write gets a standby's connection if the request read first (TRUTH jpa.view.replica).
     */
    next->pool = holder->pool;
    next->line = holder->line;
    next->state = CALL_HAS_CONNECTION;
    pool_line_at(world, id, next->line)->call = call;
    rows_give(&world->region, &pools_of(world, id)->calls, sizeof *holder, *kept);
    *kept = 0;
    transaction_begin(world, id, next->line);
    return true;
}

void pools_release_kept(struct world *world, uint32_t id, uint32_t view)
{
    uint32_t *kept = vector_at(&world->region, &pools_of(world, id)->kept, view - 1);
    uint32_t lease = *kept;
    *kept = 0;
    if (lease != 0)
        pools_release(world, id, lease);
}
