/* Counts the requests of a server whose callers have disconnected. */
#include "sim/server/http/queue_view.h"

#include "sim/server/server_state.h"

void queue_view_compute(const struct world *world, uint32_t id, struct queue_view *view)
{
    const struct server *state = server_of(world, id);
    uint64_t remaining = (uint64_t)state->queued + state->threads_busy;
    *view = (struct queue_view){0};
    for (uint32_t i = 1; i <= state->jobs.used && remaining > 0; i++) {
        const struct job *j = job_at(world, state, i);
        if (j->state == 0 || (j->state != JOB_WAITING && j->thread != THREAD_REQUEST))
            continue;
        remaining--;
        if (j->type != HTTP_REQUEST || j->channel == 0)
            continue;
        const struct channel *channel = channel_at(world, state, j->channel);
        bool is_abandoned = channel->socket == 0 || (channel->flags & CHANNEL_ENDED) != 0;
        view->working_abandoned += is_abandoned && j->thread;
        view->queued_abandoned += is_abandoned && !j->thread;
    }
}
