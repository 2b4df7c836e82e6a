/* Executes a Redis step with `pipeline=yes`, which runs all iterations of its `for` as one call. */
#include "sim/outbound/pipeline.h"

#include "sim/outbound/target.h"
#include "sim/route/redis.h"

/* The run stays at the last iteration, so the loop ends with this step, and a `catch` runs once. */
void redis_pipeline_start(struct world *world, struct run *run, const struct route_step *step)
{
    const struct route_line *line = run_line(world, run);
    const struct sql_value list = run->variables[line->list.number];
    const int64_t *keys = arena_at(&world->region, (ref)list.source);
    const uint32_t count = (uint32_t)list.number;
    struct call_request request = run_call_request(world, run, step);
    if (request.target == 0)
        return; /* The region is full, so the simulation stops. */
    /* The parser rejects a cluster, but the target may have been replaced by one since then. */
    if (call_target_at(world, run->process, request.target)->settings.lookup == LOOKUP_CLUSTER) {
        run->origin.iteration = (uint16_t)(count - 1);
        run_trace(world, run, (struct request_event){.kind = REQUEST_STEP_STARTED});
        run_fail(world, run, REFUSED_MOVED, NAME_NONE);
        return;
    }
    const ref pipeline = call_pipeline_create(world, count);
    if (pipeline == 0)
        return;
    for (uint32_t i = 0; i < count; i++) {
        run->origin.iteration = (uint16_t)i;
        run->variables[line->iterator - 1] = sql_number(keys[i]);
        request = redis_step_request(world, run, step);
        call_pipeline_add(world, pipeline, &request);
    }
    call_pipeline_start(world, run->process, pipeline, request);
}
