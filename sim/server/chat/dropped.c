/* Counts the chat messages that a server has accepted, but whose handler never succeeded. */
#include "sim/net/sql.h"
#include "sim/server/server_state.h"

static bool dropped_lacks_database(const struct server *server)
{
    return server->pools.list.count != 0 && server->pools.connected == 0;
}

/* When a database dies, the first failures arrive while other connections still seem open. */
static bool dropped_blames_database(const struct world *world, const struct job *message)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (sql_is_spoken(component_at(world, id)->kind) &&
            message->cause == failure_cause_pack((struct failure_cause){REASON_UNAVAILABLE, id}))
            return true;
    return false;
}

void dropped_count_failure(struct world *world, uint32_t id, const struct job *message)
{
    struct server *server = server_of(world, id);
    server->messages_dropped++;
    server->messages_without_database +=
        dropped_lacks_database(server) || dropped_blames_database(world, message);
}

void dropped_count_unfinished(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    uint64_t count = 0;
    for (uint32_t i = server->stomp.inbound.waiting.jobs.first; i != 0;
         i = job_at(world, server, i)->next)
        count += job_at(world, server, i)->type == WS_TEXT;

    for (uint32_t i = 1; i <= server->jobs.used; i++) {
        const struct job *job = job_at(world, server, i);
        if (job->state != 0 && job->type == WS_TEXT &&
            (channel_at(world, server, job->channel)->flags & CHANNEL_BUS) == 0)
            count += job->thread == THREAD_INBOUND || job->state == JOB_WAITING ||
                     job->state == JOB_CALLS;
    }

    server->messages_dropped += count;
    if (dropped_lacks_database(server))
        server->messages_without_database += count;
}
