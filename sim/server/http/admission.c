/*
 * Implements load shedding (concurrency_limit, queue_timeout) and the extra CPU cost of a cold
 * process.
 *
 * The limit counts a request from when it is read until its response is sent, including its wait
 * for a thread. Health checks are not counted.
 */
#include "sim/server/server_state.h"

void admit_begin(struct world *world, uint32_t id)
{
    struct admission *a = &server_of(world, id)->admission;
    a->worked = 0;
    gradient_begin(&a->gradient);
}

void admit_end(struct world *world, uint32_t id)
{
    struct admission *a = &server_of(world, id)->admission;
    world_cancel_timer(world, &a->timer);
    a->in_flight = 0;
}

uint64_t admit_limit(const struct world *world, uint32_t id)
{
    uint64_t limit = parameter_get(world, id, SERVER_CONCURRENCY_LIMIT);
    return limit == LIMIT_GRADIENT2 ? gradient_limit(&server_of(world, id)->admission.gradient)
                                    : limit;
}

bool admit_request(struct world *world, uint32_t id, struct job *job)
{
    struct admission *a = &server_of(world, id)->admission;
    if (job->type != HTTP_REQUEST || (job->flags & HTTP_FLAG_HEALTH) != 0)
        return true;
    uint64_t limit = admit_limit(world, id);
    if (limit != LIMIT_NONE && a->in_flight >= limit) {
        a->shed++;
        return false;
    }
    job->in_flight = (uint32_t)++a->in_flight;
    return true;
}

void admit_request_finished(struct world *world, uint32_t id, const struct job *job)
{
    struct admission *a = &server_of(world, id)->admission;
    if (job->in_flight == 0)
        return;
    a->in_flight--;
    if (job->worked && parameter_get(world, id, SERVER_CONCURRENCY_LIMIT) == LIMIT_GRADIENT2)
        gradient_sample(&a->gradient, world->now_ns - job->since_ns, job->in_flight);
}

static void arm_queue_timer(struct world *world, uint32_t id, uint64_t at_ns)
{
    static const struct payload nothing;
    struct admission *a = &server_of(world, id)->admission;
    if (a->timer != 0 && a->timer_ns <= at_ns)
        return;
    if (a->timer != 0)
        world_cancel(world, a->timer);
    a->timer_ns = at_ns;
    a->timer = world_at(world, at_ns, id, SERVER_EVENT_QUEUE, &nothing);
}

bool admit_expire_first(struct world *world, uint32_t id, struct job_queue *queue)
{
    struct server *v = server_of(world, id);
    uint64_t timeout_ns = parameter_get(world, id, SERVER_QUEUE_TIMEOUT);
    if (timeout_ns == 0 || queue->jobs.first == 0)
        return false;
    const struct job *j = job_at(world, v, queue->jobs.first);
    if (j->state != JOB_WAITING ||
        (channel_at(world, v, j->channel)->flags & (CHANNEL_WS | CHANNEL_BUS)) != 0)
        return false;
    if (world->now_ns < j->since_ns + timeout_ns) {
        arm_queue_timer(world, id, j->since_ns + timeout_ns);
        return false;
    }
    v->queued--;
    v->admission.shed++;
    answer_begin(world, id, job_pop(world, v, queue), 503);
    return true;
}

/* TRUTH cures.jvm.warmup: classes are loaded, and code is interpreted and then compiled twice. */
uint64_t warmup_cost(struct world *world, uint32_t id, uint64_t cost_ns)
{
    static const struct {
        uint64_t until, tenths;
    } stages[] = {{1, 3000}, {10, 250}, {100, 110}, {1000, 40}, {3000, 20}, {10000, 13}};
    uint64_t nth = ++server_of(world, id)->admission.worked;
    if (parameter_get(world, id, SERVER_WARMUP) == 0)
        return cost_ns;
    uint64_t max_cost_ns = 86400 * SECOND_NS; /* Prevents overflow. */
    for (size_t i = 0; i < sizeof stages / sizeof stages[0] && cost_ns < max_cost_ns; i++)
        if (nth <= stages[i].until)
            return cost_ns * stages[i].tenths / 10;
    return cost_ns;
}
