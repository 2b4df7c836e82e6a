/* Applies maxIdleTime to the HTTP connections of a server or worker.  See idle.h. */
#include "sim/outbound/idle.h"

#include <assert.h>

#include "sim/outbound/state.h"
#include "sim/engine/hot.h"

void call_configure_idle_eviction(struct world *world, uint32_t id, unsigned first)
{
    struct idle_eviction *eviction = &calls_of(world, id)->eviction;
    eviction->max_idle_ns = parameter_get(world, id, first + IDLE_MAX_TIME);
    eviction->interval_ns =
        eviction->max_idle_ns != 0 ? parameter_get(world, id, first + IDLE_EVICT_IN_BACKGROUND) : 0;
    if (eviction->interval_ns == 0)
        world_cancel_timer(world, &eviction->timer);
}

/* Returns true if it has closed the connection.  Connections to Redis and RabbitMQ belong to other
 * client libraries, so they never expire. */
static bool connection_evict_if_expired(struct world *world, uint32_t id, uint32_t index)
{
    const struct call_connection *connection = call_connection_at(world, id, index);
    const uint64_t idle_ns = world->now_ns - connection->released_ns;
    if (connection->state != CONNECTION_IS_IDLE || !connection->is_pooled || connection->is_redis ||
        idle_ns < calls_of(world, id)->eviction.max_idle_ns)
        return false;
    assert(connection->call == 0);
    trace(world, id, TRACE_IDLE_EVICTED, connection->connector.to, idle_ns);
    call_connection_close(world, id, index);
    return true;
}

static void idle_eviction_schedule(struct world *world, uint32_t id)
{
    struct calls *calls = calls_of(world, id);
    if (calls->eviction.interval_ns != 0 && calls->eviction.timer == 0)
        calls->eviction.timer =
            world_after(world, calls->eviction.interval_ns, id, (uint8_t)calls->event,
                        &(struct payload){.u32 = {0, 0, IDLE_TIMER_MARK}});
}

/* The background check starts with the first call, because Reactor Netty creates its pool then. */
COLD void call_evict_idle_connections_on_acquire(struct world *world, uint32_t id, uint32_t target)
{
    const uint32_t *next = &call_target_at(world, id, target)->first_idle;
    while (*next != 0 && connection_evict_if_expired(world, id, *next))
        continue;
    idle_eviction_schedule(world, id);
}

COLD void call_evict_idle_in_background(struct world *world, uint32_t id, bool stopped)
{
    struct calls *calls = calls_of(world, id);
    assert(calls->eviction.max_idle_ns != 0);
    calls->eviction.timer = 0;
    for (uint32_t index = 1; !stopped && index <= calls->connections.used; index++)
        connection_evict_if_expired(world, id, index);
    idle_eviction_schedule(world, id);
}
