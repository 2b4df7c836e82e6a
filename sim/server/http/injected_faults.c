/*
 * Implements the faults fail-answers and slow-answers, which fail or delay a share of a server's
 * responses.
 */
#include "sim/server/server_state.h"

void server_fail_answers(struct world *world, uint32_t id, uint64_t share, uint64_t status)
{
    server_of(world, id)->spoiled.fail_share = share;
    server_of(world, id)->spoiled.fail_status = status;
}

void server_slow_answers(struct world *world, uint32_t id, uint64_t share, uint64_t by_ns)
{
    server_of(world, id)->spoiled.slow_share = share;
    server_of(world, id)->spoiled.slow_ns = by_ns;
}

const struct spoiled *injected_faults_of(const struct world *world, uint32_t id)
{
    return &server_of(world, id)->spoiled;
}

static bool should_inject(struct spoiled *faults, uint64_t share)
{
    return share != 0 && stream_chance(&faults->draws, share, 100 * PERCENT_ONE);
}

uint32_t injected_fault_status(struct world *world, uint32_t id)
{
    struct spoiled *faults = &server_of(world, id)->spoiled;
    return should_inject(faults, faults->fail_share) ? (uint32_t)faults->fail_status : 200;
}

uint64_t injected_fault_delay(struct world *world, uint32_t id)
{
    struct spoiled *faults = &server_of(world, id)->spoiled;
    return should_inject(faults, faults->slow_share) ? faults->slow_ns : 0;
}
