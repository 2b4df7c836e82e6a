/* Closes a client's HTTP connections that have been idle for maxIdleTime. */
#include "sim/client/pool_idle.h"

#include <assert.h>

#include "sim/client/places.h"
#include "sim/engine/hot.h"

/* An HTTP/2 or HTTP/3 connection is idle only while it has no stream. */
static bool pool_evict_if_expired(struct world *world, uint32_t id, uint32_t index)
{
    const struct place *conn = place_at(world, client_of(world, id), index);
    const uint64_t idle_ns = world->now_ns - conn->since_ns;
    if (conn->state != PLACE_OPEN || conn->outstanding != 0 ||
        idle_ns < parameter_get(world, id, CLIENT_HTTP_POOL + IDLE_MAX_TIME))
        return false;
    assert(conn->asked.first == 0);
    trace(world, id, TRACE_IDLE_EVICTED, conn->on.to, idle_ns);
    pool_close(world, id, index, REQUEST_BROKEN);
    return true;
}

static void pool_schedule_eviction(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    const uint64_t interval_ns =
        parameter_get(world, id, CLIENT_HTTP_POOL + IDLE_EVICT_IN_BACKGROUND);
    if (interval_ns != 0 && c->eviction == 0)
        c->eviction =
            world_after(world, interval_ns, id, CLIENT_EVENT_EVICTION, &(struct payload){0});
}

COLD bool pool_evict_idle_connection_on_acquire(struct world *world, uint32_t id, uint32_t index)
{
    pool_schedule_eviction(world, id);
    return pool_evict_if_expired(world, id, index);
}

COLD void pool_evict_idle_in_background(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    c->eviction = 0;
    if (!pool_limits_idle_time(world, id) ||
        parameter_get(world, id, CLIENT_HTTP_POOL + IDLE_EVICT_IN_BACKGROUND) == 0)
        return;
    for (uint32_t index = 1; c->state == CLIENT_RUNNING && index <= c->place_limit; index++)
        pool_evict_if_expired(world, id, index);
    pool_schedule_eviction(world, id);
}
