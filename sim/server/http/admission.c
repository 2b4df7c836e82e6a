/*
 * Implements load shedding (concurrency_limit, queue_timeout) and the extra CPU cost of a
 * cold process.
 *
 * The limit counts a request from when it is read until its response is sent, including its wait
 * for a thread. Health checks are not counted.
 */
#include "sim/server/server_state.h"

void admit_begin(struct world *world, uint32_t id)
{
    struct admission *admission = &server_of(world, id)->admission;
    admission->started = 0;
    gradient_init(&admission->gradient);
}

void admit_end(struct world *world, uint32_t id)
{
    struct admission *admission = &server_of(world, id)->admission;
    world_cancel_timer(world, &admission->timer);
    admission->in_flight = 0;
}

uint64_t admission_limit(const struct world *world, uint32_t id)
{
    uint64_t limit = parameter_get(world, id, SERVER_CONCURRENCY_LIMIT);
    return limit == LIMIT_GRADIENT2 ? gradient_limit(&server_of(world, id)->admission.gradient)
                                    : limit;
}

bool admit_request(struct world *world, uint32_t id, struct job *job)
{
    struct admission *admission = &server_of(world, id)->admission;
    if (job->type != HTTP_REQUEST || (job->flags & HTTP_FLAG_HEALTH) != 0)
        return true;
    uint64_t limit = admission_limit(world, id);
    if (limit != LIMIT_NONE && admission->in_flight >= limit) {
        admission->shed++;
        return false;
    }
    job->in_flight = (uint32_t)++admission->in_flight;
    return true;
}

void admit_request_finished(struct world *world, uint32_t id, const struct job *job)
{
    struct admission *admission = &server_of(world, id)->admission;
    if (job->in_flight == 0)
        return;
    admission->in_flight--;
    if (job->worked && parameter_get(world, id, SERVER_CONCURRENCY_LIMIT) == LIMIT_GRADIENT2)
        gradient_sample(&admission->gradient, world->now_ns - job->since_ns, job->in_flight);
}

static void arm_queue_timer(struct world *world, uint32_t id, uint64_t at_ns)
{
    static const struct payload empty_payload;
    struct admission *admission = &server_of(world, id)->admission;
    if (admission->timer != 0 && admission->timer_ns <= at_ns)
        return;
    if (admission->timer != 0)
        world_cancel(world, admission->timer);
    admission->timer_ns = at_ns;
    admission->timer = world_at(world, at_ns, id, SERVER_EVENT_QUEUE, &empty_payload);
}

bool admit_expire_first(struct world *world, uint32_t id, struct job_queue *queue)
{
    struct server *server = server_of(world, id);
    uint64_t timeout_ns = parameter_get(world, id, SERVER_QUEUE_TIMEOUT);
    if (timeout_ns == 0 || queue->jobs.first == 0)
        return false;
    const struct job *j = job_at(world, server, queue->jobs.first);
    if (j->state != JOB_WAITING ||
        (channel_at(world, server, j->channel)->flags & (CHANNEL_WS | CHANNEL_BUS)) != 0)
        return false;
    if (world->now_ns < j->since_ns + timeout_ns) {
        arm_queue_timer(world, id, j->since_ns + timeout_ns);
        return false;
    }
    server->queued--;
    server->admission.shed++;
    answer_begin(world, id, job_pop(world, server, queue), 503);
    return true;
}

/* TRUTH cures.jvm.warmup: classes are loaded, and code is interpreted and then compiled twice. */
uint64_t warmup_cost(struct world *world, uint32_t id, uint64_t cost_ns)
{
    static const struct {
        uint64_t max_requests, factor_tenths;
    } stages[] = {{1, 3000}, {10, 250}, {100, 110}, {1000, 40}, {3000, 20}, {10000, 13}};
    uint64_t request_number = ++server_of(world, id)->admission.started;
    if (parameter_get(world, id, SERVER_WARMUP) == 0)
        return cost_ns;
    uint64_t max_cost_ns = 86400 * SECOND_NS; /* Prevents overflow. */
    for (size_t i = 0; i < sizeof stages / sizeof stages[0] && cost_ns < max_cost_ns; i++)
        if (request_number <= stages[i].max_requests)
            return cost_ns * stages[i].factor_tenths / 10;
    return cost_ns;
}
