/* Finds what a request is waiting for inside a running server. */
#include "sim/server/blocker.h"

#include "sim/net/tcp/tcp_reachability.h"
#include "sim/outbound/blocker.h"
#include "sim/server/server_state.h"

uint64_t server_count_queued(const struct world *world, uint32_t id)
{
    const struct server *server = server_of(world, id);
    return server->queued + server->stomp.inbound.waiting.count +
           server->stomp.outbound.waiting.count;
}

/* Some call always awaits a response, so that alone explains nothing. */
struct failure_cause server_explain_calls(const struct world *world, uint32_t id)
{
    const struct failure_cause cause = calls_find_blocker(world, id, 0);
    if (cause.reason == REASON_NO_RESPONSE)
        return (struct failure_cause){0};
    return cause;
}

bool server_has_exhausted_bus_pool(const struct world *world, uint32_t id)
{
    if (!component_at(world, id)->up || !bus_publishes(world, id))
        return false;

    const struct call_target *bus = server_target(world, id, POOL_BUS);
    const uint32_t reason = server_explain_calls(world, id).reason;
    return bus->queued > bus->connection_count && (reason == REASON_NONE || reason == REASON_POOL);
}

struct failure_cause server_explain_queue(const struct world *world, uint32_t id)
{
    if (server_of(world, id)->heap.out != 0)
        return (struct failure_cause){REASON_HEAP, id};

    const struct failure_cause cause = server_explain_calls(world, id);
    if (cause.reason != REASON_NONE)
        return cause;
    if (pools_of(world, id)->pending > pools_of(world, id)->active)
        return (struct failure_cause){REASON_POOL, id};
    return (struct failure_cause){REASON_THREADS, id};
}

struct failure_cause server_find_blocker(const struct world *world, uint32_t id, uint64_t number)
{
    const struct server *server = server_of(world, id);
    if (server->heap.out != 0 || server->queued != 0)
        return server_explain_queue(world, id);

    for (uint32_t i = 1; number != 0 && i <= server->jobs.used; i++) {
        const struct job *job = job_at(world, server, i);
        if (job->state == 0 || job->number != number || job->type != HTTP_REQUEST)
            continue;
        if (job->state != JOB_CALLS)
            return (struct failure_cause){0};
        return calls_find_blocker(world, id, number);
    }

    if (server->files_full ||
        server->connections >= parameter_get(world, id, SERVER_MAX_CONNECTIONS))
        return (struct failure_cause){REASON_CONNECTION_LIMIT, id};
    return (struct failure_cause){0};
}

uint32_t server_count_dead_websockets(const struct world *world, uint32_t id)
{
    const struct server *server = server_of(world, id);
    uint32_t count = 0;
    for (uint32_t i = 1; i <= server->channels.used; i++) {
        const struct channel *channel = channel_at(world, server, i);
        count += channel->socket != 0 && (channel->flags & CHANNEL_WS) != 0 &&
                 tcp_has_lost_opener(world, channel->socket);
    }
    return count;
}
