/*
 * Logs the state of the STOMP pools, as Spring's WebSocketMessageBrokerStats does. Its line also
 * has counts of sessions and of the scheduler, which are left out.
 */
#include "sim/engine/minmax.h"
#include "sim/server/server_state.h"
#include "sim/server/spring_log.h"

#define STATS_FIRST_DELAY_NS (60 * SECOND_NS)
#define STATS_MIN_DELAY_NS   MS_NS /* setLoggingPeriod takes milliseconds. */
/* Each inbound frame is a task for the controllers, the broker and the user destinations. */
#define STATS_TASKS_PER_FRAME 3u

uint64_t stomp_pool_size(const struct world *world, uint32_t id, bool is_inbound)
{
    const struct stomp *stomp = &server_of(world, id)->stomp;
    if (is_inbound)
        return max_u64(stomp->inbound.started,
                       min_u64(stomp->inbound.taken * STATS_TASKS_PER_FRAME,
                               stomp_thread_count(world, id, SERVER_INBOUND_THREADS)));
    return max_u64(
        stomp->outbound.started,
        min_u64(stomp->outbound.taken, stomp_thread_count(world, id, SERVER_OUTBOUND_THREADS)));
}

static void stomp_stats_schedule(struct world *world, uint32_t id, uint64_t delay_ns)
{
    struct server *server = server_of(world, id);
    world_cancel_timer(world, &server->stomp.stats_timer);
    if (server->usual.stomp && parameter_get(world, id, SERVER_STATS_PERIOD) != 0)
        server->stomp.stats_timer = world_after(world, max_u64(delay_ns, STATS_MIN_DELAY_NS), id,
                                                SERVER_EVENT_STATS, &(struct payload){0});
}

void stomp_stats_start(struct world *world, uint32_t id)
{
    stomp_stats_schedule(world, id, STATS_FIRST_DELAY_NS);
}

static uint64_t stomp_stats_count_queued_deliveries(const struct world *world,
                                                    const struct server *server)
{
    const struct job_queue *queue = &server->stomp.outbound.waiting;
    uint64_t count = 0;
    for (uint32_t i = 0, job = queue->jobs.first; i < queue->count; i++) {
        const struct job *message = job_at(world, server, job);
        count += job_end(message) - message->at;
        job = message->next;
    }
    return count;
}

static void stomp_stats_append_pool(struct text *text, uint64_t size, const struct stomp_pool *pool,
                                    uint64_t queued_tasks, uint64_t taken_tasks)
{
    text_printf(text,
                "pool size = %" PRIu64 ", active threads = %" PRIu64 ", queued tasks = %" PRIu64
                ", completed tasks = %" PRIu64,
                size, pool->busy, queued_tasks, taken_tasks - min_u64(taken_tasks, pool->busy));
}

void stomp_stats_due(struct world *world, uint32_t id)
{
    struct server *server = server_of(world, id);
    const struct stomp *stomp = &server->stomp;
    server->stomp.stats_timer = 0;
    if (server_stands(world, id)) {
        stomp_stats_schedule(world, id, SECOND_NS); /* The task runs once the process resumes. */
        return;
    }

    char inbound[140], outbound[140];
    stomp_stats_append_pool(&TEXT(inbound), stomp_pool_size(world, id, true), &stomp->inbound,
                            (uint64_t)stomp->inbound.waiting.count * STATS_TASKS_PER_FRAME,
                            stomp->inbound.taken * STATS_TASKS_PER_FRAME);
    stomp_stats_append_pool(&TEXT(outbound), stomp_pool_size(world, id, false), &stomp->outbound,
                            stomp_stats_count_queued_deliveries(world, server),
                            stomp->outbound.taken);
    spring_log(world, id, SEVERITY_INFO, "o.s.w.s.c.WebSocketMessageBrokerStats",
               "inboundChannel[%s], outboundChannel[%s]", inbound, outbound);

    stomp_stats_schedule(world, id, parameter_get(world, id, SERVER_STATS_PERIOD));
}
