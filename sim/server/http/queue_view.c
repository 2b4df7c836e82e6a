/* Counts the requests of a server whose callers have disconnected. */
#include "sim/server/http/queue_view.h"

#include "sim/server/server_state.h"

void queue_view_take(const struct world *world, uint32_t server, struct queue_view *view)
{
    const struct server *v = server_of(world, server);
    uint64_t unseen = (uint64_t)v->queued + v->threads_busy;
    *view = (struct queue_view){0};
    for (uint32_t i = 1; i <= v->jobs.used && unseen > 0; i++) {
        const struct job *j = job_at(world, v, i);
        if (j->state == 0 || (j->state != JOB_WAITING && j->thread != THREAD_REQUEST))
            continue;
        unseen--;
        if (j->type != HTTP_REQUEST || j->channel == 0)
            continue;
        const struct channel *s = channel_at(world, v, j->channel);
        bool left = s->socket == 0 || (s->flags & CHANNEL_ENDED) != 0;
        view->working_left += left && j->thread;
        view->queued_left += left && !j->thread;
    }
}
