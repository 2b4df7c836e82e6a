/* Reads the progress of the current run from the search's only worker.  See progress.h. */
#include "lab/tools/limit/progress.h"

#include "lab/session/runner/runner.h"
#include "lab/tools/limit/worker.h"
#include "sim/client/client.h"

static void count_connected_users(struct limit_progress *progress, struct world *world)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT));)
        if (goals_has_ws_users(world, id)) {
            progress->connected += (uint64_t)metric_by_name(world, id, "connections");
            progress->users += parameter_get(world, id, CLIENT_CONNECTIONS);
        }
}

struct limit_progress limit_get_progress(const struct limit_search *search)
{
    const struct limit_worker *worker = search->runner ? runner_busy_worker(search->runner) : NULL;
    struct limit_progress progress = {.activity = LIMIT_STARTING};
    if (!worker || worker->phase == PHASE_NEW || worker->phase == PHASE_FINISHED)
        return progress;
    struct session *session = worker->session ? worker->session : worker->warm_up.session;
    uint64_t from_ns = 0;
    if (worker->phase == PHASE_COUNTS) {
        progress.activity = LIMIT_MEASURING;
        from_ns = worker->began_ns;
        progress.planned_ns = worker->planned_ns;
    } else if (worker->phase == PHASE_WARMING_UP) {
        progress.activity = LIMIT_WARMING_UP;
        from_ns = worker->warm_up.load_start_ns;
        progress.planned_ns = WARM_UP_MAX_NS;
    } else {
        count_connected_users(&progress, world_of(session));
        progress.activity = progress.users ? LIMIT_CONNECTING : LIMIT_WARMING_UP;
        from_ns = worker->session ? session_now(worker->warm_up.session) : 0;
        progress.planned_ns = worker->until_ns - from_ns;
    }
    progress.done_ns = session_now(session) - from_ns;
    if (progress.planned_ns < progress.done_ns)
        progress.planned_ns = (progress.done_ns / SECOND_NS + 1) * SECOND_NS;
    return progress;
}
