/*
 * A worker whose work ends with a transaction: calls= names a SQL database.  Its threads share a
 * pool.  After an error the message is done once more, as with any other call.
 */
#include "sim/worker/worker.h"

static uint32_t target_of(const struct world *world, uint32_t id)
{
    return component_find(world, parameter_text(world, id, WORKER_CALLS));
}

/* A database that was removed keeps its pool. */
void worker_sql_aim(struct world *world, uint32_t id)
{
    struct pool_target target = {.size = 0};
    struct text name = TEXT(target.name);
    uint32_t to = target_of(world, id);
    text_add(&name, parameter_text(world, id, WORKER_CALLS));
    bool stays = to == 0 && name.used != 0 && pools_of(world, id)->named != 0;
    if (worker_of(world, id)->state != WORKER_DOWN)
        pools_use(world, id, &target, stays || pools_can_ask(world, to));
}

bool worker_sql_begin(struct world *world, uint32_t id, uint32_t task)
{
    const struct pool_ask ask = {.caller = task,
                                 .op = (enum pool_op)parameter_get(world, id, WORKER_CALLS_OP),
                                 .keys = parameter_get(world, id, WORKER_CALLS_KEYS)};
    if (pools_of(world, id)->named == 0)
        return false;
    trace(world, id, TRACE_CALLED, tasks_write(world, id, task), target_of(world, id));
    pools_ask(world, id, &ask);
    return true;
}
