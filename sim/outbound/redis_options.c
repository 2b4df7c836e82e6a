/* Applies a process's parameters to its Redis client. */
#include "sim/outbound/redis_options.h"

#include "sim/outbound/lettuce_state.h"
#include "sim/outbound/replica_reads.h"

void redis_client_configure(struct world *world, uint32_t id,
                            struct redis_client_parameters parameters, uint64_t calls_timeout_ns)
{
    struct calls *calls = calls_of(world, id);
    const uint64_t read_mode =
        parameter_get(world, id, parameters.options + REDIS_OPTION_READ_MODE);
    /* A connection to a cluster sends READONLY only when it opens. */
    for (uint32_t index = 1; read_mode != calls->read_mode && index <= calls->targets.count;
         index++)
        if (call_target_at(world, id, index)->settings.lookup == LOOKUP_CLUSTER)
            call_target_reconnect(world, id, index);
    calls->read_mode = (uint8_t)read_mode;
    calls->resends_max = parameter_get(world, id, parameters.retry_attempts);
    calls->uses_redisson = calls->resends_max != 0 || read_mode != READ_MODE_MASTER ||
                           parameter_is_written(world, id, parameters.retry_attempts);
    calls->redis_timeout_ns = parameter_get(world, id, parameters.options + REDIS_OPTION_TIMEOUT);
    if (calls_timeout_ns == 0)
        calls_timeout_ns = LETTUCE_TIMEOUT_NS;
    lettuce_configure(world, id, parameters, calls_redis_timeout(world, id, calls_timeout_ns));
}
